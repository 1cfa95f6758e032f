// Envelope encryption with the KMS plugin, storage formats, and tampering with stored values.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { violations } from "./axe.mjs";
import { at, close, enter, launch, open, showView, stepTo, terminal } from "./browser.mjs";

before(launch);
after(close);

// Opens the page, turns on KMS v2 and creates the Secret db.
async function withSecret() {
  const opened = await open({ view: "encryption" });
  const { page } = opened;
  await page.click('.enc .seg button:text("KMS")');
  await page.click('[data-do="kms-on"]');
  await page.waitForSelector('[data-cell="kms-seed"]:has-text("key-1")');
  await enter(page, 1, "until kubectl create secret generic db --from-literal=password=piyo; do sleep 1; done");
  await terminal(page, 1, /db created/);
  return opened;
}

test("a key is rotated, and writes outlast the plugin by at most three minutes", async () => {
  const { page, context, errors } = await withSecret();
  const seed = page.locator('[data-cell="kms-seed"]');
  let skips = 0;
  const skipMinute = async () => {
    await page.click('[data-do="kms-wait"]');
    await terminal(page, 1, new RegExp(`(sleep 60\\n[^]*){${++skips}}~ \\$ *\\s*$`), 60_000);
    // The prompt can appear before the step has ended. The cluster then pauses briefly and resumes.
    await page.waitForSelector('.app:has([data-do="pause"]) #primary[aria-disabled="false"]');
  };
  await page.click('[data-do="kms-rotate"]');
  await page.waitForSelector('[data-kek="key-1"]:has-text("1 value is lost")');
  await skipMinute();
  await seed.getByText("key-2").waitFor();
  await page.click('[data-do="kms-rewrite"]');
  await page.waitForSelector('[data-kek="key-2"] td.r:text-is("1")');
  assert.deepEqual(await violations(page), []);

  await page.click('[data-do="kms-toggle"]');
  await page.waitForSelector('[data-cell="kms-state"]:text("stopped")');
  for (let i = 0; i < 3; i++) await skipMinute();
  await seed.getByText("has expired").waitFor();
  await enter(page, 1, "kubectl get secret db -o jsonpath={.data.password}; echo");
  await terminal(page, 1, /cGl5bw==/);
  await showView(page, "overview");
  await page.waitForSelector('.payload .result:has-text("to get secrets")');
  await enter(page, 1, "kubectl create secret generic late");
  await terminal(page, 1, /encryptedDEKSource/);

  // The error contains a hash that is wider than its column.
  await page.waitForSelector('.payload .result:has-text("to create secrets")');
  await stepTo(page, "transformer");
  await page.waitForSelector('.payload .result:has-text("sha256")');
  assert.equal(await page.$eval(".payload .result", (p) => p.scrollWidth - p.clientWidth), 0);
  assert.deepEqual(errors, []);
  await context.close();
});

test("Encode compares the formats without scrolling", async () => {
  const { page, context, errors } = await open({ width: 1366, height: 650 });
  await stepTo(page, "codec");
  const summary = page.locator(".encodings summary");
  assert.match(await summary.textContent(), /^Compare formats protobuf [\d,]+ bytes · JSON [\d,]+ bytes · CBOR [\d,]+ bytes$/i);
  const [line, body] = [await summary.boundingBox(), await page.locator(".payload-body").boundingBox()];
  assert.ok(line.y >= body.y && line.y + line.height <= body.y + body.height);
  await summary.click();
  assert.match(await page.innerText(".encodings [aria-current]"), /6b 38 73 00[^]*by default/);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a tampered value fails at Decrypt until it is restored", async () => {
  const { page, context, errors } = await withSecret();
  await showView(page, "bytes");
  await page.click('.by .seg button:text("Stored key")');
  await page.fill(".by .prefix", "/registry/secrets/default/db");
  await page.press(".by .prefix", "Enter");
  await page.waitForSelector('.blocks .parts :text("keyID") + code:text-is("key-1")');
  await page.click('[data-do="tamper"]');
  assert.deepEqual(await violations(page), []);
  const offset = await page.inputValue('[data-do="tamper-offset"]');
  await page.click('[data-do="tamper-flip"]');
  await page.waitForSelector('[data-cell="tamper-effect"]:has-text("authentication tag")');
  assert.equal(await page.textContent('[data-cell="tamper-effect"] b'), `Changed the byte at ${offset}.`);

  await page.click('[data-do="tamper-read"]');
  await at(page, "authz");
  await stepTo(page, "decrypt");
  assert.equal(await page.textContent(".payload .err"), "cipher: message authentication failed");
  assert.match(await page.textContent(".key-chain"), /KEK key-1.*Seed [0-9a-f]{12}…Cache hit/);
  assert.deepEqual(await violations(page), []);

  await showView(page, "bytes");
  await page.click('.by .seg button:text("Stored key")');
  await page.click('[data-do="tamper-restore"]');
  await page.waitForSelector('[data-step="decode"]:has-text("v1 Secret")');
  assert.deepEqual(errors, []);
  await context.close();
});
