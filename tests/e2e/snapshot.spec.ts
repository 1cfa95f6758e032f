// Opening a snapshot of a real cluster: its screen and its verdict, decryption, export, comparison and damaged files.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { App } from "./support/app";
import { localFiles } from "./support/files";
import { JOURNEY, expect, test } from "./support/fixtures";

const recording = (name: string) => readFileSync(new URL(`../golden/snapshots/${name}`, import.meta.url));
const SNAPSHOT = gunzipSync(recording("kubernetes.db.gz"));
const SECRET = "/registry/secrets/shop/encrypted";
const VERDICT = '[data-cell="verdict"]';
const OUTCOME = '[data-cell="snapshot-outcome"]';
const openItem = (app: App) => app.viewMenuItem("open-snapshot");

async function supplyKeys(app: App, name: string) {
  await app.do("snapshot-decrypt");
  await app.upload('[data-do="choose-keys"]', name, recording(name));
}

test("a snapshot opens on its verdict, and its values can be decrypted and exported", JOURNEY, async ({ open }) => {
  const app = await open({ view: "storage" });
  await app.upload(await openItem(app), "backup.db", SNAPSHOT);
  await app.expectText(
    VERDICT,
    /is damaged.*Pod shop\/damaged.*2 values are encrypted, and need the cluster's EncryptionConfiguration/s,
  );
  await expect(app.locator(".dock")).toBeHidden();
  await app.expectAccessible(".snapshot-screen");

  await app.showView("keys");
  await app.fill('[data-do="search-keys"]', SECRET);
  await app.click(app.locator(".key-row", SECRET));
  await app.expectText('[data-cell="snapshot-encrypted"]', "This value is encrypted");
  await app.do("snapshot-decrypt");
  await app.fill('[data-do="snapshot-config"]', recording("encryption.yaml").toString());
  await app.do("use-keys");
  await app.expectText(OUTCOME, "2 values were decrypted. 1 value cannot be read.");
  await app.expectAbsent('[data-do="snapshot-config"]');
  await expect(app.locator('[data-do="snapshot-decrypt"]')).toBeFocused();
  expect((await app.download('[data-do="snapshot-export"]')).text).toBe(recording("secret.yaml").toString());
  await app.expectAccessible(".snapshot-screen");

  await app.showView("bytes");
  await expect(app.locator(".by")).toContainText("k8s:enc:aesgcm:v1:key1:");
  await expect(app.page).toHaveURL(/#view=storage&file=bytes$/);

  await app.do("snapshot-close");
  await app.showView("keys");
  await app.fill('[data-do="search-keys"]', "/shop/");
  await app.expectText(".view-headline", /(?<!\d)0 keys match, at revision [1-9]/);
});

test("shortcuts and drops do not reach the hidden cluster, to which Back returns", async ({ open }) => {
  const app = await open({ view: "storage" });
  await app.run("echo still here");
  const editor = await app.text(".cm-content");
  await app.upload(await openItem(app), "monday.db.gz", recording("monday.db.gz"));
  await expect(app.locator("#region-main")).toBeFocused();
  for (const key of [" ", "p", "l", "?", "`", "0", "ControlOrMeta+k", "ControlOrMeta+Enter"]) await app.press(key);
  await app.drop(".snapshot-screen > .top", localFiles({ "pod.yaml": "kind: Pod" }));
  await app.expectVisible('.snapshot-config [role="alert"]');
  await expect(app.locator('[data-do="snapshot-config"]')).toBeFocused();
  await app.drop(VERDICT, localFiles({ "keys.yaml": recording("two-keys.yaml") }));
  await app.expectText(VERDICT, "This backup is good.");
  await app.do("snapshot-forget");
  await app.expectText(VERDICT, "not fully checked");

  await app.showView("keys");
  await app.act(app.page.goBack());
  await app.expectVisible(VERDICT);
  await app.act(app.page.goBack());
  await app.expectVisible(".app:not(.paused, .presenting) .storage");
  await app.expectAbsent(".sheet, dialog[open]");
  expect([await app.text(".cm-content"), await app.terminal()]).toEqual([
    editor,
    expect.stringContaining("still here"),
  ]);
});

test("reading can be cancelled, and only a damaged file that cannot be opened has a verdict", async ({ open }) => {
  const app = await open({ view: "storage" });
  // The next worker gets no messages, so the page cannot settle until the reading is cancelled.
  await app.page.evaluate(() => {
    const Real = Worker;
    globalThis.Worker = class extends Real {
      override postMessage() {
        globalThis.Worker = Real;
      }
    };
  });
  const item = await openItem(app);
  const [chooser] = await Promise.all([app.page.waitForEvent("filechooser"), app.click(item)]);
  await chooser.setFiles(localFiles({ "backup.db": SNAPSHOT }));
  await app.click('.snapshot-screen:has([data-state="reading"]) [data-do="snapshot-close"]');
  await app.expectAbsent(".snapshot-bar");
  await app.upload(await openItem(app), "backup.db", SNAPSHOT.subarray(0, 50_000));
  await app.expectText(VERDICT, /is damaged.*page 12: the file is truncated.*snapshot list backup.db --salvage/s);
  await app.expectAccessible(".snapshot-screen");
  await app.upload('[data-do="snapshot-another"]', "cut.zip", recording("kubernetes.db.zip").subarray(0, 9000));
  await app.expectText(VERDICT, /is damaged.*truncated or corrupt/s);
  await app.upload('[data-do="snapshot-another"]', "state.db", "SQLite format 3\0".padEnd(9000));
  await app.expectText(`${VERDICT}[data-state="failed"]`, "this is an SQLite database");
});

test("gzip and k3s's zip open", async ({ open }) => {
  const app = await open({ view: "storage" });
  await app.upload(await openItem(app), "cut.gz", recording("kubernetes.db.gz").subarray(0, -1));
  await app.expectText(VERDICT, "truncated or corrupt");
  for (const type of ["gz", "zip"]) {
    await app.drop(".snapshot-body", localFiles({ [`backup-${type}`]: recording(`kubernetes.db.${type}`) }));
    await app.expectText(".snapshot-bar", `backup-${type}`);
    await app.showView("storage");
    await app.expectText('[data-cell="keys"]', "400");
  }

  // The current value of this Secret is encrypted.
  await app.select('[data-do="listing"]', "Unencrypted Secrets");
  await expect(app.locator(".listing li", "shop/rewritten")).toContainText("old revisions only");
  await app.click(app.locator(".listing button", "shop/rewritten"));
  expect((await app.download('[data-do="snapshot-export"]')).text).toContain("name: rewritten");
});

test("plaintext in free pages is reported for a snapshot, and is unknown for a simulated member", async ({ open }) => {
  const app = await open({ view: "storage" });
  await app.click('.tabbed-detail .segmented :text("Space")');
  await app.select('[data-do="listing"]', "Unencrypted Secrets");
  await app.expectText(".unused-space", "The contents of free pages are not modelled here");

  await app.upload(await openItem(app), "backup.db.gz", recording("plaintext-in-free-pages.db.gz"));
  await app.showView("storage");
  await app.click(app.locator(".finding", "2 plaintext copies of Secrets in unused space"));
  await app.expectText(".listing", "None in the stored revisions");
  await app.expectText(".unused-space", "Searched: 4 free pages");
  await expect(app.locator(".listing li", "secrets/default/s11")).toContainText("Page 5");
  await app.expectAccessible(".listing");
});

/** Opens Tuesday's snapshot, in which the namespace shop has been deleted, with its keys. */
async function openTuesday(app: App) {
  await app.upload(await openItem(app), "tuesday.db.gz", recording("tuesday.db.gz"));
  await supplyKeys(app, "two-keys.yaml");
}

test("two snapshots are compared, and the deleted objects are exported", async ({ open }) => {
  const app = await open({ view: "storage" });
  await openTuesday(app);
  await app.do("snapshot-compare");
  await app.upload('[data-do="compare-file"]', "notes.txt", "not a database");
  await app.expectText(OUTCOME, "notes.txtCannot read this file");
  await app.do("snapshot-compare");
  await app.upload('[data-do="compare-file"]', "monday.db.gz", recording("monday.db.gz"));
  await app.expectText(".view-headline", /objects were deleted.*monday.db.gz, revision \d+ → tuesday.db.gz/s);
  await app.click(app.locator(".differences button", "data.password"));
  await app.expectText(".differences .fields", "*** (after)");
  await app.do("show-secrets");
  await app.expectText(".differences .fields", btoa("api-2"));
  await app.expectAccessible(".main");

  await app.click('[aria-label="Export ConfigMap app"]');
  const { text } = await app.download('[data-do="export-objects"]');
  expect(text.match(/^kind: .*/gm)).toHaveLength(20);
  expect(text).toContain("mode: fast");
  await app.expectText(OUTCOME, "A volume's data is not in etcd");

  await app.do("snapshot-compare");
  await app.fill("#compare-revision", "1");
  await app.do("compare-revision");
  await app.expectText(".view-headline", "0 objects were deleted, 0 changed");
  await app.do("end-comparison");
  await app.expectVisible(VERDICT);
});

test("a damaged value opens in Keys, a search finds deleted keys, and Encryption says which keys are in use", async ({
  open,
}) => {
  const app = await open({ view: "storage" });
  await openTuesday(app);
  await app.expectText(VERDICT, /is damaged.*1 value cannot be read/s);
  await app.click(app.locator(`${VERDICT} button`, "Secret keep/old"));
  await app.expectText(".keys-view .view-layout", "keep/old");
  await app.expectText('[data-do="show-damage"]', "This backup is damaged.");
  await app.fill('[data-do="search-keys"]', "secrets/shop");
  await app.expectText('[data-cell="deleted-keys"]', "3 deleted keys match");
  await app.click(app.locator(".deleted-keys button", "shop/db"));
  expect((await app.download('[data-do="snapshot-export"]')).text).toContain("resourceVersion");
  expect((await app.download('[data-do="export-objects"]')).text).not.toContain("resourceVersion:");
  await app.expectAccessible(".main");

  await app.showView("encryption");
  await expect(app.locator('[data-cell="census"] tr', "key1")).toContainText("Still needed. 1 cannot be read.");
  await app.expectText('[data-cell="stored-versions"]', "Rewrite 1 before you remove v1beta1.");
  await app.expectAccessible(".main");
});

/** Opens a snapshot with its keys in the Encryption view, and returns the row that has a text. */
async function keyRow(app: App, file: string, config: string, text: string) {
  await app.upload(await openItem(app), file, recording(file));
  await supplyKeys(app, config);
  await app.showView("encryption");
  await expect(app.locator('[data-cell="census"]')).not.toContainText("No value uses it.");
  return app.locator('[data-cell="census"] tr', text);
}

test("a key with colons in its name is still needed", async ({ open }) => {
  const app = await open({ view: "storage" });
  const row = await keyRow(app, "colons-in-key-name.zip", "colons-in-key-name.json", "aescbckey");
  await expect(row).toContainText(/aescbckey-2026-03-01T10:11:12Z.*Still needed\./s);
});

test("keys under a second etcd prefix are counted, and make an export incomplete", async ({ open }) => {
  const app = await open({ view: "storage" });
  const row = await keyRow(app, "two-prefixes.db.gz", "two-prefixes.yaml", "/openshift.io/");
  await expect(row).toContainText(/k8s:enc:aescbc:v1:1.*Still needed\./s);
  await app.expectText('[data-cell="census"]', "2 etcd keys are outside Kubernetes' prefix");

  await app.showView("keys");
  await app.fill('[data-do="search-keys"]', "shop");
  await app.download(app.locator('[data-do="export-objects"]', "Export the namespace shop"));
  await app.expectText(OUTCOME, /The export is incomplete: 2 values.*\/openshift\.io\/routes\/shop\//s);
});
