// Opening a snapshot of a real cluster: the views that show it, decryption, export, cancelling and damaged files.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { gunzipSync } from "node:zlib";
import { violations } from "./axe.mjs";
import { close, open, showView, soon } from "./browser.mjs";

after(close);

const recording = (name) => readFileSync(new URL(`../golden/snapshots/${name}`, import.meta.url));
const SNAPSHOT = gunzipSync(recording("kubernetes.db.gz"));
const SECRET = "/registry/secrets/shop/encrypted";

async function choose(page, buffer) {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click('[data-do="open-snapshot"]')]);
  await chooser.setFiles({ name: "backup.db", mimeType: "application/octet-stream", buffer });
}

const shows = (page, selector, hasText) => page.locator(selector, { hasText }).first().waitFor();

test("a snapshot is shown read-only, and its values can be decrypted and exported", async () => {
  const { page, context, errors } = await open({ view: "storage" });
  await choose(page, SNAPSHOT);
  await shows(page, '[data-cell="keys"]', "400");
  await shows(page, ".snapshot-bar", "Read-only");

  await showView(page, "keys");
  await page.fill(".ks .prefix", SECRET);
  await page.locator(".kr", { hasText: SECRET }).click();
  await shows(page, '[data-cell="snapshot-encrypted"]', "This value is encrypted");
  await page.click('[data-do="snapshot-decrypt"]');
  await page.fill('[data-do="snapshot-config"]', recording("encryption.yaml").toString());
  const [download] = await Promise.all([page.waitForEvent("download"), page.click('[data-do="snapshot-export"]')]);
  assert.equal(readFileSync(await download.path(), "utf8"), recording("secret.yaml").toString());
  assert.deepEqual(await violations(page, false, ".snapshot-bar"), []);

  await showView(page, "bytes");
  await shows(page, ".by", "k8s:enc:aesgcm:v1:key1:");
  assert.equal(await page.locator('[data-do="tamper"]').count(), 0);
  await soon(() => assert.match(page.url(), /#view=bytes$/));

  await showView(page, "raft");
  await shows(page, ".snapshot-bar", "shows the simulated cluster, not backup.db");
  await page.click('[data-do="snapshot-close"]');
  await showView(page, "keys");
  await page.fill(".ks .prefix", "/shop/");
  await shows(page, ".ks .ph", /(?<!\d)0 at revision [1-9]/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("reading can be cancelled, and a damaged file names its page", async () => {
  const { page, context, errors } = await open({ view: "storage" });
  // The file's worker never gets to start.
  await page.evaluate(() => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (...args) {
      if (args[0].type === "snapshot-open") Worker.prototype.postMessage = post;
      else post.apply(this, args);
    };
  });
  await choose(page, SNAPSHOT);
  await page.click('.snapshot-bar[data-state="reading"] [data-do="snapshot-close"]');
  await page.waitForSelector(".snapshot-bar", { state: "detached" });
  await choose(page, SNAPSHOT.subarray(0, 50_000));
  await shows(page, '.snapshot-bar[data-state="failed"]', "page 12: the file is truncated");
  assert.deepEqual(errors, []);
  await context.close();
});
