// Steps through a write and a read by phase, in both directions.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { violations } from "./axe.mjs";
import { at, close, enter, hot, open, showView, soon, step, stepTo, terminal, withOptions } from "./browser.mjs";

after(close);

const label = (page) => page.innerText("#primary");
const back = (page) => step(page, () => page.click('[data-do="back"]'));
const event = async (page) => Number(await page.getAttribute(".app", "data-event"));

// Presses the primary button until it no longer says Next, and returns the phases that it named.
async function walk(page) {
  const named = [];
  while (/^Next/.test(await label(page))) {
    const name = (await label(page)).replace("Next: ", "");
    await step(page);
    assert.match(await page.innerText(".phase-name"), new RegExp(`${name}$`));
    named.push(name);
  }
  return named;
}

test("a first visit reaches the stored bytes and reads them back", async () => {
  const { page, context, errors } = await open({ width: 1366, height: 650 });
  await step(page);
  await stepTo(page, "storage");
  assert.deepEqual(await page.locator(".key-parts .part").allInnerTexts(), ["/registry", "pods", "default", "dnsutils"]);

  // Back rewinds the cluster, and Next runs it again to the same event.
  const atKey = await event(page);
  await back(page);
  await soon(async () => assert.ok((await event(page)) < atKey));
  await soon(async () => assert.equal(await label(page), "Next: Key"));
  await step(page);
  // The step is shown at once if the page still has it from before the rewind.
  await soon(async () => assert.equal(await event(page), atKey));

  assert.deepEqual(await walk(page), ["Encode", "Encrypt", "Replicate", "Store", "Notify", "Disk"]);
  await page.waitForSelector('.payload[data-stage="db-page"] .hexbox');
  assert.match(await page.innerText(".payload .placement"), /Page \d+\s+[\d,]+\sbytes at offset [\d,]+ of the page/);
  assert.equal(await label(page), "Read it back");
  await step(page);
  await stepTo(page, "range");
  const rangeResult = page.locator('.overview button:has-text("1 key found")');
  await rangeResult.waitFor();
  await back(page);
  await at(page, "read-index");
  await rangeResult.waitFor({ state: "detached" });
  await soon(async () => assert.equal(await label(page), "Next: Range"));
  assert.deepEqual(await walk(page), ["Range", "Decrypt", "Decode", "Respond"]);
  await page.click('#primary:has-text("Resume")');
  await terminal(page, 1, /kind: Pod|qosClass/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a typed read of an encrypted Secret is replayed without pausing the cluster", async () => {
  const { page, context, errors } = await open({ width: 1366, height: 650, view: "encryption" });
  await page.click('[data-do="encryption-on"]');
  await page.waitForSelector('.conf:has-text("aescbc")');
  await showView(page, "overview");
  await enter(page, 1, "until kubectl create secret generic s --from-literal=password=hunter2; do sleep 1; done");
  await terminal(page, 1, /secret\/s created/);
  await enter(page, 1, "kubectl get secret s -o yaml");
  await page.waitForSelector('#primary:has-text("Next: Route")');
  await page.waitForSelector('.inspector:has-text("kind: Secret")');
  await stepTo(page, "range");
  await page.waitForSelector(".key-index .chosen");
  assert.deepEqual(await violations(page), []);
  await step(page);
  assert.match(await page.innerText(".providers .used"), /aescbc/);
  // The plaintext opens on the password, which is highlighted together with its cipher blocks.
  await soon(async () => assert.equal((await hot(page, "After")).text, "hunter2"));
  await soon(async () => assert.ok([16, 32, 48].includes((await hot(page, "Before")).count)));
  assert.deepEqual(await violations(page), []);
  await back(page);
  await at(page, "range");
  assert.equal(await page.locator('.clock[data-do="pause"]').count(), 1);
  assert.equal(await page.locator(".app.past").count(), 0);

  // Play stops at the stage that fails.
  await enter(page, 1, "etcdctl get /none --rev=99999");
  await page.waitForSelector('#primary:has-text("Next: ReadIndex")');
  await page.click('[data-do="play"]');
  await page.waitForSelector('.payload.failed[data-stage="range"] .err:has-text("future revision")');
  await page.waitForSelector('[data-do="play"]:has-text("Play")');
  assert.deepEqual(errors, []);
  await context.close();
});

test("Step commands pauses a typed command, and Ctrl-C ends its walk", async () => {
  const { page, context, errors } = await open({ width: 390, height: 844 });
  await withOptions(page, () => page.click('[data-do="step-commands"]'));
  await step(page, () => enter(page, 1, "etcdctl put /a b"));
  assert.deepEqual([await label(page), await page.locator('.clock[data-do="run"]').count()], ["Next: Replicate", 1]);
  await page.keyboard.press("Control+c");
  await page.click("#primary");
  await soon(async () => {
    if (/^Next/.test(await label(page))) await page.click("#primary");
    assert.doesNotMatch(await label(page), /^Next|Stepping/);
  });
  assert.deepEqual(errors, []);
  await context.close();
});
