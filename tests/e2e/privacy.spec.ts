// What SECURITY.md promises: nothing that enters the decoder or the snapshot viewer is stored or exported, and a file
// with keys enters the simulated cluster only after a warning.

import { createCipheriv } from "node:crypto";
import { readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, inflateRawSync } from "node:zlib";
import type { App } from "./support/app";
import { JOURNEY, expect, test } from "./support/fixtures";
import { saveResult } from "./support/lessons";

const recording = (name: string) => readFileSync(new URL(`../golden/snapshots/${name}`, import.meta.url));
const SNAPSHOT = gunzipSync(recording("kubernetes.db.gz"));

// What must stay private. From `fileName` on, they belong to the snapshots.
const PRIVATE = {
  etcdKey: "/registry/configmaps/default/pasted-name",
  plaintext: "pasted-plaintext",
  aesKey: Buffer.from("pasted-aes-key-0123456789abcdefg"),
  fileName: "private-backup.db",
  secretKey: "/registry/secrets/shop/encrypted",
  secretUid: "4e5ce624-a796-4537-ba47-cb3e0eb85a3e",
  snapshotAesKey: "0123456789abcdef0123456789abcdef",
  objectName: "marker-of-a-name",
  password: "marker-of-the-password",
  resource: "widgets.example.com",
  backupAesKey: "marker-of-key1".padEnd(32),
};
const NONCE = Buffer.from("pasted-nonce");
const cipher = createCipheriv("aes-256-gcm", PRIVATE.aesKey, NONCE).setAAD(Buffer.from(PRIVATE.etcdKey));
const ciphertext = cipher.update(
  JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", data: { a: PRIVATE.plaintext } }),
);
const PREFIX = Buffer.from("k8s:enc:aesgcm:v1:k:");
const VALUE = Buffer.concat([PREFIX, NONCE, ciphertext, cipher.final(), cipher.getAuthTag()]).toString("hex");
// Decrypts both the snapshot's Secret and the value.
const CONFIGURATION = `${recording("encryption.yaml")}- resources: [configmaps]
  providers: [{aesgcm: {keys: [{name: k, secret: ${PRIVATE.aesKey.toString("base64")}}]}}]
`;

// Typed into a terminal, and so expected in every place that is searched. It shows that the search can read that place.
const typed = "typed-text";

const DIALOG = ".file-dialog[open]";
const VALUE_BOX = '[data-do="paste"]';
const CONFIG_BOX = '.own [data-do="config"]';
const DECRYPT_BOX = '[data-do="snapshot-config"]';

/** Returns the names of the inputs that occur in `bytes`: raw, in hex, in base64 or as a JSON array, in UTF-8 or 16. */
function found(bytes: Buffer) {
  const texts = (raw: Buffer) => [raw.toString("latin1"), raw.toString("hex"), raw.toString("base64"), raw.join(",")];
  const forms = (raw: Buffer) =>
    texts(raw).flatMap((text) => [Buffer.from(text, "latin1"), Buffer.from(text, "utf16le")]);
  return Object.entries({ ...PRIVATE, ciphertext, typed })
    .filter(([, input]) => forms(Buffer.from(input)).some((form) => bytes.includes(form)))
    .map(([name]) => name);
}

/** Returns the URL, the cookies, Web Storage and all strings and byte arrays in IndexedDB. */
async function browserStorage({ page }: App) {
  const parts = await page.evaluate(async () => {
    const done = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = reject;
      });
    const values = [decodeURIComponent(location.href), history.state, document.cookie];
    values.push({ ...localStorage }, { ...sessionStorage });
    for (const { name } of await indexedDB.databases()) {
      const db = await done(indexedDB.open(name!));
      for (const store of db.objectStoreNames) {
        values.push(await done(db.transaction(store).objectStore(store).getAll()));
      }
      db.close();
    }
    const text = (bytes: Uint8Array) => Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
    const leaves = (value: unknown): string[] => {
      if (value instanceof Uint8Array) return [text(value)];
      if (value instanceof ArrayBuffer) return [text(new Uint8Array(value))];
      return value && typeof value === "object" ? Object.values(value).flatMap(leaves) : [String(value)];
    };
    return leaves(values);
  });
  return Buffer.from(parts.join("\n"), "latin1");
}

/** Writes to the cluster, so that it is saved while the current view is in use. */
async function write(app: App) {
  expect(await app.run(`etcdctl put /typed ${typed}`)).toBe("OK");
}

/** Asserts which inputs are in the share link and in the exported cluster. */
async function expectShared(app: App, inLink: string[], inExport = inLink) {
  await app.clusterPanel("file");
  await app.do("share");
  const link = await app.attribute("[data-link]", "data-link");
  expect(found(Buffer.from(decodeURIComponent(link)))).toEqual([]);
  const payload = new URLSearchParams(new URL(link).hash.slice(1)).get("world")!;
  expect(found(inflateRawSync(Buffer.from(payload, "base64url")))).toEqual(inLink);
  expect(found((await app.download('[data-do="export"]')).bytes)).toEqual(inExport);
  await app.do("close-panel");
}

function drop(app: App, target: string, name: string, contents: string | Buffer) {
  const path = test.info().outputPath(name);
  writeFileSync(path, contents);
  return app.drop(target, [path]);
}

async function type(app: App, box: string, text: string) {
  await app.click(box);
  await app.type(text);
}

async function paste(app: App, box: string, text: string) {
  await app.page.evaluate((text) => navigator.clipboard.writeText(text), text);
  await app.press("ControlOrMeta+V", box);
}

/** How each input is supplied. Where a way does not apply to an input, another one stands in. */
type Way = Record<"snapshot" | "snapshotConfig" | "value" | "key" | "config", (app: App) => Promise<void>>;

const asText = (enter: typeof type): Way => ({
  snapshot: async (app) => app.upload(await app.viewMenuItem("open-snapshot"), PRIVATE.fileName, SNAPSHOT),
  snapshotConfig: async (app) => {
    await enter(app, DECRYPT_BOX, CONFIGURATION);
    if (enter === type) await app.do("use-keys");
  },
  value: (app) => enter(app, VALUE_BOX, VALUE),
  key: (app) => enter(app, ".own .more input", PRIVATE.etcdKey),
  config: (app) => enter(app, CONFIG_BOX, CONFIGURATION),
});
const dropping: Way = {
  ...asText(paste),
  snapshot: (app) => drop(app, ".storage", PRIVATE.fileName, SNAPSHOT),
  snapshotConfig: (app) => drop(app, DECRYPT_BOX, "keys.yaml", CONFIGURATION),
  value: (app) => drop(app, VALUE_BOX, "value.hex", VALUE),
  config: (app) => drop(app, CONFIG_BOX, "keys.yaml", CONFIGURATION),
};
const WAYS: Record<string, Way> = {
  typing: asText(type),
  pasting: asText(paste),
  "a paste too long for its box": { ...asText(paste), value: (app) => paste(app, VALUE_BOX, VALUE.padEnd(70_000)) },
  "the file chooser": {
    ...asText(paste),
    snapshotConfig: (app) => app.upload('[data-do="choose-keys"]', "keys.yaml", CONFIGURATION),
    value: (app) => app.upload(".own button", "value.hex", VALUE),
  },
  dropping,
  "a drop that misses its control": {
    ...dropping,
    snapshot: (app) => drop(app, ".dock-terminals", PRIVATE.fileName, SNAPSHOT),
    snapshotConfig: (app) => drop(app, ".key-tree", "keys.yaml", CONFIGURATION),
    value: (app) => drop(app, ".by .view-top", "value.hex", VALUE),
  },
};

/** Decrypts a Secret of the snapshot, and then the value in the decoder. */
async function decrypt(app: App, way: Way) {
  await app.showView("storage");
  await way.snapshot(app);
  await app.showView("keys");
  await app.fill('[data-do="search-keys"]', PRIVATE.secretKey);
  await app.click(app.locator(".key-row", PRIVATE.secretKey));
  await app.do("snapshot-decrypt");
  await way.snapshotConfig(app);
  expect((await app.download('[data-do="snapshot-export"]')).text).toContain(PRIVATE.secretUid);
  await app.expectAbsent(DECRYPT_BOX);
  await app.do("snapshot-close");
  await write(app);

  await app.showView("bytes");
  await app.tool("own");
  for (const supply of [way.value, way.key, way.config]) await supply(app);
  await app.expectText(".layer-bar", "Decrypted");
  await write(app);
}

for (const [name, way] of Object.entries(WAYS)) {
  const title = `what enters the decoder or the snapshot viewer by ${name} is in no link, export, result or storage`;
  test(title, way === dropping ? JOURNEY : {}, async ({ app }) => {
    await decrypt(app, way);
    await expectShared(app, ["typed"]);

    // Leaving the page also saves the terminals and the editor.
    await app.goto("#lesson=revisions");
    await decrypt(app, way);
    expect(found((await saveResult(app, "Ann")).bytes)).toEqual(["typed"]);
    expect(found(await browserStorage(app))).toEqual(["typed"]);
  });
}

test("a cluster on a snapshot leaves nothing in storage, links, files or requests", async ({ app, context }) => {
  const requests: string[] = [];
  context.on("request", (request) => requests.push(decodeURIComponent(request.url()), request.postData() ?? ""));
  const expectNoTrace = async () => expect(found(await browserStorage(app))).toEqual(["typed"]);
  await write(app);
  await app.showView("storage");
  await app.upload(await app.viewMenuItem("open-snapshot"), PRIVATE.fileName, recording("monday.db.gz"));
  await app.do("snapshot-decrypt");
  await paste(app, DECRYPT_BOX, recording("two-keys.yaml").toString());
  await app.do("snapshot-kubectl");
  await app.expectText('[data-cell="restored"]', `a copy of ${PRIVATE.fileName}`);
  await app.expectAccessible('[data-cell="restored"]');
  const password = "kubectl get secret db -n shop -o jsonpath={.data.password} | base64 -d | tee password; echo";
  expect(await app.run(password)).toBe(PRIVATE.password);
  expect(await app.run(`kubectl get ${PRIVATE.resource} -n shop -o name`)).toBe("widget.example.com/blue");
  await app.fill('[data-do="search-keys"]', PRIVATE.objectName);
  await app.click(app.locator(".key-row", PRIVATE.objectName));
  await expectNoTrace();
  await app.enter(`kubectl edit configmap ${PRIVATE.objectName} -n shop`);
  await app.expectText(".cm-content", PRIVATE.objectName);
  for (const action of ["share", "export"]) {
    await app.clusterPanel("file");
    await app.do(action);
    await app.expectText(".notices", "cannot be shared or exported");
    await app.do("close-panel");
  }
  await app.advance(60_000);
  await expectNoTrace();

  await app.enter("kubectl get configmaps -n shop -w", 2);
  await app.untilPrinted(PRIVATE.objectName, 2);
  await app.do("own");
  expect(found(Buffer.from((await app.page.content()).replaceAll(typed, "")))).toEqual([]);
  await app.expectAbsent(".notice");
  await write(app);
  await expectShared(app, ["typed"]);
  await app.reload();
  await expectNoTrace();
  expect(found(Buffer.from(requests.join("\n")))).toEqual([]);
});

test("undo does not bring back what was typed into the editor of a cluster on a snapshot", async ({ app }) => {
  await app.showView("storage");
  await app.upload(await app.viewMenuItem("open-snapshot"), PRIVATE.fileName, recording("monday.db.gz"));
  await app.do("snapshot-kubectl");
  await app.showTab("editor");
  await app.click(".cm-content");
  await app.type(PRIVATE.password);
  // Moving the cursor ends a step of the undo history.
  await app.press("ArrowLeft");
  await app.press("ArrowRight");
  for (const _ of PRIVATE.password) await app.press("Backspace");
  await app.do("own");
  await app.showTab("editor");
  await app.press("ControlOrMeta+z", ".cm-content");
  expect(await app.text(".cm-content")).not.toContain(PRIVATE.password);
});

/** Opens each place in which a cluster on a snapshot has text fields. */
const PLACES: Record<string, (app: App) => Promise<void>> = {
  "bytes, with tampering": async (app) => {
    await app.fill('[data-do="search-keys"]', PRIVATE.objectName);
    await app.click(app.locator(".key-row", PRIVATE.objectName));
    await app.showView("bytes");
    await app.tool("tamper");
  },
  decoder: async (app) => {
    await app.tool("own");
    await app.fill(VALUE_BOX, VALUE);
  },
  keys: (app) => app.showView("keys"),
  "encryption, with the choice of a value": async (app) => {
    await app.showView("encryption");
    await app.do("choose-value");
  },
  configuration: async (app) => {
    await app.do("configuration");
    await app.do("encryption-edit");
  },
  breakpoints: async (app) => {
    await app.showView("raft");
    await app.do("options");
  },
  "a new file": async (app) => {
    await app.menu("files");
    await app.click('.sheet [data-do="new-file"]');
  },
  sizing: async (app) => {
    await app.showView("sizing");
    await app.do("sizing-parameters");
  },
  glossary: (app) => app.menu("glossary"),
  palette: (app) => app.menu("palette"),
  learn: (app) => app.do("learn"),
};

/** Types into every text field on screen, and returns their number. */
async function fillEveryField(app: App, text: string) {
  // Outside Learn, its search would replace the view.
  const skipped = `[type=checkbox], [type=number], [readonly], .app:not(.in-learn) .search-field`;
  const fields = app.locator(`input:not(${skipped}):visible, textarea:not(.xterm *):visible`);
  const count = await fields.count();
  // What is typed can remove the fields below, as a search without results does.
  for (let index = count - 1; index >= 0; index--) {
    await fields.nth(index).focus();
    await app.act(app.page.keyboard.insertText(text));
  }
  return count;
}

test("a browser's profile has nothing of a snapshot, whichever field it was typed into", async ({
  newProfile,
  open,
}) => {
  const { context, directory } = await newProfile();
  const app = await open({ context });
  const markers = [PRIVATE.password, PRIVATE.objectName, Buffer.from(PRIVATE.backupAesKey).toString("base64")].join(
    " ",
  );
  await app.showView("storage");
  await app.upload(await app.viewMenuItem("open-snapshot"), PRIVATE.fileName, recording("monday.db.gz"));
  await app.do("snapshot-decrypt");
  await app.fill(DECRYPT_BOX, recording("two-keys.yaml").toString());
  await app.do("use-keys");
  await app.do("snapshot-kubectl");
  expect(await app.run("kubectl get secret db -n shop -o jsonpath={.data.password} | base64 -d; echo")).toBe(
    PRIVATE.password,
  );
  await app.type(markers);
  await app.showTab("editor");
  await app.fill(".cm-content", markers);
  // A field without the protection shows that the search reads the session file.
  await app.page.evaluate(() =>
    document.body.append(Object.assign(document.createElement("input"), { id: "control" })),
  );
  await app.locator("#control").evaluate((input) => (input.style.position = "fixed"));
  await app.fill("#control", typed);
  await app.locator("#control").evaluate((input) => input.setAttribute("readonly", ""));

  for (const [place, show] of Object.entries(PLACES)) {
    await show(app);
    expect(await fillEveryField(app, markers), place).toBeGreaterThan(0);
    // The browser records the state of a page's controls when it adds an entry to the history.
    await app.page.evaluate(() => history.pushState(null, ""));
    await app.press("Escape");
  }
  await context.close();

  const paths = readdirSync(directory, { recursive: true, encoding: "utf8" }).map((name) => join(directory, name));
  const files = paths.filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  const hits = files.flatMap((path) =>
    found(readFileSync(path)).map((name) => `${name} in ${path.slice(directory.length)}`),
  );
  // The site's own files, which are cached, have a resource of that name too.
  expect(hits.filter((hit) => !/^(typed|resource in .*Cache)/.test(hit))).toEqual([]);
  expect(hits).toContainEqual(expect.stringMatching(/^typed in .*Session_/));
});

test("the hint over a control says where a dragged file will go", async ({ open }) => {
  const app = await open({ view: "bytes" });
  await app.tool("own");
  const dataTransfer = await app.page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([], "keys.yaml"));
    return transfer;
  });
  for (const [target, hint] of [
    [VALUE_BOX, "decode as a stored value. It is not saved."],
    [CONFIG_BOX, "decoder's EncryptionConfiguration. It is not saved."],
    [".dock-terminals", "editor. The file is saved in this browser and included in share links."],
  ]) {
    await app.element(target).dispatchEvent("dragover", { dataTransfer });
    await app.expectText(".drop-hint", hint);
  }
  await app.element(".app").dispatchEvent("dragleave", { dataTransfer });
  await app.expectAbsent(".drop-hint");
});

test("a file with keys leaves no trace if the warning is cancelled", async ({ app }) => {
  const cancel = async (key: string) => {
    await app.expectText(DIALOG, /keys.yaml contains secret keys.*share links and exports, even after you delete/s);
    await expect(app.locator(`${DIALOG} button`, "Cancel")).toBeFocused();
    await app.expectAccessible(DIALOG);
    await app.press(key);
    await app.expectAbsent(DIALOG);
  };
  await drop(app, ".cm-scroller", "keys.yaml", `kind: Pod\n---\n${CONFIGURATION}`);
  await cancel("Enter");
  await app.do("open-file");
  await app.upload('[data-do="upload"]', "keys.yaml", CONFIGURATION);
  await cancel("Escape");
  await app.do("learn");
  await app.upload('[data-do="pick"]', "keys.yaml", CONFIGURATION);
  await cancel("Enter");
  await app.showView("overview");
  await write(app);
  await expectShared(app, ["typed"]);

  await app.goto("#teach=editor");
  await app.upload('[data-do="open-exercise"]', "keys.yaml", CONFIGURATION);
  await cancel("Enter");
  await drop(app, ".exercise-panes", "keys.yaml", CONFIGURATION);
  await cancel("Escape");
  expect(found(await browserStorage(app))).toEqual(["typed"]);
});

test("a file with keys is saved and shared once the warning is confirmed", async ({ app }) => {
  const all = ["aesKey", "snapshotAesKey", "typed"];
  await drop(app, ".cm-scroller", "keys.yaml", CONFIGURATION);
  await app.click(app.locator(`${DIALOG} button`, "Open and save"));
  await app.expectText(".cm-content", "kind: EncryptionConfiguration");
  await write(app);
  await expectShared(app, all);
  expect(found(await browserStorage(app))).toEqual(all);

  await app.run("rm keys.yaml");
  await expectShared(app, all, ["typed"]);
});
