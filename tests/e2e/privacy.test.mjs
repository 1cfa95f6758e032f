// What SECURITY.md promises about the decoder: nothing that is pasted into it is stored or exported.

import assert from "node:assert/strict";
import { createCipheriv } from "node:crypto";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { inflateRawSync } from "node:zlib";
import { close, enter, open, saved, showView, terminal } from "./browser.mjs";

after(close);

const ETCD_KEY = "/registry/configmaps/default/pasted-name";
const PLAINTEXT = "pasted-plaintext";
const AES_KEY = Buffer.from("pasted-aes-key-0123456789abcdefg");
const NONCE = Buffer.from("pasted-nonce");
const cipher = createCipheriv("aes-256-gcm", AES_KEY, NONCE).setAAD(Buffer.from(ETCD_KEY));
const CIPHERTEXT = cipher.update(JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", data: { a: PLAINTEXT } }));
const VALUE = Buffer.concat([Buffer.from("k8s:enc:aesgcm:v1:k:"), NONCE, CIPHERTEXT, cipher.final(), cipher.getAuthTag()]);
const CONFIGURATION = `apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources: [{resources: [configmaps], providers: [{aesgcm: {keys: [{name: k, secret: ${AES_KEY.toString("base64")}}]}}]}]`;

// Typed into a terminal, and so expected in every place that is searched. Finding it shows that the search can read that place.
const TYPED = "typed-text";

// Returns the names of the inputs that occur in `bytes`: raw, in hex, in base64 or as a JSON array.
function found(bytes) {
  const inputs = { ETCD_KEY, PLAINTEXT, AES_KEY, CIPHERTEXT, TYPED };
  const forms = (raw) => [raw, raw.toString("hex"), raw.toString("base64"), raw.join(",")];
  return Object.keys(inputs).filter((name) => forms(Buffer.from(inputs[name])).some((form) => bytes.includes(form)));
}

// Decrypts the value in the decoder, then writes to the cluster, so that it is saved with the decoder in use.
async function pasteAndType(page) {
  await showView(page, "bytes");
  await page.locator(".by .seg button").nth(2).click();
  await page.fill('[data-do="paste"]', VALUE.toString("hex"));
  await page.fill(".own .more input", ETCD_KEY);
  await page.fill('.own [data-do="config"]', CONFIGURATION);
  await page.locator('[data-step="decode"]', { hasText: "v1 ConfigMap" }).waitFor();
  await enter(page, 1, `etcdctl put /typed ${TYPED}`);
  await terminal(page, 1, /^OK/m);
}

async function download(page, selector) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.click(selector)]);
  return readFile(await file.path());
}

// Returns the URL, the cookies, Web Storage and all strings and byte arrays in IndexedDB.
async function browserStorage(page) {
  const parts = await page.evaluate(async () => {
    const done = (request) => new Promise((resolve, reject) => Object.assign(request, { onsuccess: () => resolve(request.result), onerror: reject }));
    const values = [decodeURIComponent(location.href), history.state, document.cookie, { ...localStorage }, { ...sessionStorage }];
    for (const { name } of await indexedDB.databases()) {
      const db = await done(indexedDB.open(name));
      for (const store of db.objectStoreNames) values.push(await done(db.transaction(store).objectStore(store).getAll()));
      db.close();
    }
    const text = (bytes) => Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
    const leaves = (value) => {
      if (value instanceof Uint8Array || value instanceof ArrayBuffer) return [text(new Uint8Array(value))];
      return value && typeof value === "object" ? Object.values(value).flatMap(leaves) : [String(value)];
    };
    return leaves(values);
  });
  return Buffer.from(parts.join("\n"), "latin1");
}

test("what is pasted into the decoder is in no link, exported cluster, result or browser storage", async () => {
  const { page, context, errors } = await open();
  await pasteAndType(page);
  await saved(page);
  await page.click('[data-panel="cluster"]');
  await page.click('[data-do="share"]');
  const link = await page.getAttribute("p[data-link]", "data-link");
  assert.deepEqual(found(Buffer.from(decodeURIComponent(link))), []);
  const payload = new URLSearchParams(new URL(link).hash.slice(1)).get("world");
  assert.deepEqual(found(inflateRawSync(Buffer.from(payload, "base64url"))), ["TYPED"]);
  assert.deepEqual(found(await download(page, '[data-do="export"]')), ["TYPED"]);

  // Leaving the page also saves the terminals and the editor.
  await page.goto("about:blank");
  const { page: lesson, errors: lessonErrors } = await open({ context, path: "#lesson=revisions" });
  await lesson.waitForSelector(".lesson-progress");
  await pasteAndType(lesson);
  await lesson.fill('[data-do="learner"]', "Ann");
  assert.deepEqual(found(await download(lesson, '[data-do="result"]')), ["TYPED"]);
  assert.deepEqual(found(await browserStorage(lesson)), ["TYPED"]);
  // These include requests to other hosts.
  assert.deepEqual([...errors, ...lessonErrors], []);
  await context.close();
});
