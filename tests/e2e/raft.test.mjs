// The Raft view: fault previews, and the three scenarios on the real cluster.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { close, enter, open, showView, soon, terminal, withOptions } from "./browser.mjs";

after(close);

const shows = (page, selector, pattern) => soon(async () => assert.match(await page.textContent(selector), pattern));
const leader = (page) => page.locator('.mem[data-role="leader"]').getAttribute("data-member");

// Starts a scenario and checks the fate of its write after each of its three steps.
async function play(page, name, fates) {
  await page.click('[data-do="scenarios"]');
  await page.click(`[data-scenario="${name}"]`);
  for (const [i, next] of [/Step 2 of 3/, /Step 3 of 3/, /Finished/].entries()) {
    if (i > 0) await page.click("#primary");
    await shows(page, ".scenario-bar", next);
    await shows(page, ".fate", fates[i]);
  }
}

test("a write accepted by an isolated leader is overwritten", async () => {
  const { page, context, errors } = await open({ view: "raft" });
  await play(page, "minority", [/on 1 of 3 members, not committed/, /on 1 of 3 members and will be lost/, /was overwritten/]);
  assert.deepEqual(await page.locator("td.pinned b").allTextContents(), ["term 3", "term 3", "term 3"]);
  await terminal(page, 1, /Error: /);
  await enter(page, 1, "etcdctl get /demo/minority --count-only -w fields");
  await terminal(page, 1, /"Count" : 0/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a committed write survives a leader crash, and a write without quorum times out", async () => {
  const { page, context, errors } = await open({ view: "raft" });
  await play(page, "crash", [/is committed.*received a success/, /is committed/, /committed, on 3 of 3/]);
  await play(page, "quorum", [/on 1 of 3 members, not committed/, /not committed.*received an error/, /still received an error|was overwritten/]);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a scenario continues in another view, follows a rewind, and ends with its timeline", async () => {
  const { page, context, errors } = await open({ view: "raft" });
  await page.click('[data-do="scenarios"]');
  await page.click('[data-scenario="minority"]');
  await shows(page, "#primary", /Next: Election/);
  await showView(page, "keys");
  await shows(page, '[data-cell="now"]', /isolated leader Step 2 of 3/);
  await page.click("#primary");
  await shows(page, "#primary", /Next: Heal/);
  await showView(page, "raft");
  await shows(page, ".scenario-bar", /Step 3 of 3/);
  // The second step ends after the election, with the new leader's first commit.
  await page.click('.raft .seg button:text("Sequence")');
  await page.click('[data-do="election"]');
  await shows(page, ".scenario-bar", /Step 2 of 3/);
  await shows(page, "#primary", /Return to now/);
  await page.click("#primary");
  await shows(page, "#primary", /Next: Heal/);
  await withOptions(page, () => page.click('[data-do="previous-event"]'));
  await shows(page, "#primary", /Return to now/);
  await page.locator('[data-do="link"]').first().click();
  await page.waitForSelector(".scenario-bar", { state: "detached" });
  assert.deepEqual(errors, []);
  await context.close();
});

test("previews count only reachable members", async () => {
  const { page, context, errors } = await open({ view: "raft" });
  const old = await leader(page);
  await shows(page, "#fault-preview", /a quorum elects a leader/);
  await page.click(`[data-do="isolate-${old}"]`);
  await shows(page, ".side.minority", /1 of 3✕ cannot commit/);
  await shows(page, ".side:not(.minority)", /2 of 3✓ can commit/);
  await page.hover('[data-action="crash"]');
  await shows(page, "#fault-preview", /If you crash m\d, no member can gather a quorum of 2/);
  await page.click('[data-do="heal"]');
  await shows(page, "#fault-preview", /a quorum elects a leader/);
  await page.click('[data-do="next-message"]');
  await shows(page, ".packet.in-flight", /^Msg/);
  assert.deepEqual(errors, []);
  await context.close();
});
