// The Raft view: fault previews, stepping by message, and the three scenarios on the real cluster.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { close, enter, open, showTab, showView, soon, terminal } from "./browser.mjs";

after(close);

const shows = (page, selector, pattern) => soon(async () => assert.match(await page.textContent(selector), pattern));
const leader = (page) => page.locator('.mem[data-role="leader"]').getAttribute("data-member");

// Presses Next message, and waits until the cluster has paused at a later event.
async function nextMessage(page) {
  await shows(page, "#primary", /Next message/);
  const before = await page.getAttribute(".app", "data-event");
  await page.click("#primary");
  await page.waitForSelector(`.app:not([data-event="${before}"]):has(.clock[data-do="run"]) #primary[aria-disabled="false"]`);
}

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
  await page.click("#primary");
  await shows(page, ".scenario-bar", /Finished/);
  await page.click('[data-do="election"]');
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
  assert.deepEqual(errors, []);
  await context.close();
});

test("Next message steps through a write, and the Messages tab lists what is in flight", async () => {
  const { page, context, errors } = await open({ view: "raft" });
  const from = await leader(page);
  await showTab(page, "messages");
  await nextMessage(page);
  await enter(page, 1, "etcdctl put /a b");
  const stepUntil = async (pattern) => {
    for (let i = 0; i < 60 && !pattern.test(await page.textContent('[data-cell="now"]')); i++) await nextMessage(page);
    await shows(page, '[data-cell="now"]', pattern);
    return (await page.textContent('[data-cell="now"]')).match(pattern);
  };
  const [, index] = await stepUntil(new RegExp(`^Term 2 ${from} sends entry (\\d+) to m\\d, m\\d\\.$`));
  const appends = page.locator(".message-list li", { hasText: new RegExp(`${from} → m\\d MsgApp `) });
  await shows(page, '[data-tab="messages"]', /^Messages \([2-9]\)$/);
  await appends.nth(1).locator("button").click();
  await shows(page, ".message-details", new RegExp(`${from} sends entry ${index} to m\\d\\.`));
  await soon(async () => assert.deepEqual(await page.locator(".packet.current").allTextContents(), [`MsgApp ${index}`]));
  await stepUntil(new RegExp(`acknowledges entry ${index} to ${from}`));
  // Back returns to the previous message, and Play moves on from there.
  const event = async () => Number(await page.getAttribute(".app", "data-event"));
  const acknowledged = await event();
  await nextMessage(page);
  const furthest = await event();
  await page.click('[data-do="back"]');
  await soon(async () => assert.equal(await event(), acknowledged));
  await shows(page, '[data-cell="now"]', new RegExp(`^Looking back m\\d acknowledges entry ${index}`));
  await shows(page, "#primary", /Next message/);
  await page.click('[data-do="play"]');
  await soon(async () => assert.ok((await event()) > furthest));
  assert.deepEqual(errors, []);
  await context.close();
});

test("no label covers another, a member or a caption", async () => {
  const { page, context, errors } = await open({ view: "raft", width: 390, height: 844 });
  const overlaps = () => {
    const parts = [...document.querySelectorAll(".topology :is(.packet b, .mem > svg, .role, .wall b)")];
    const meet = (a, b) => a.left + 1 < b.right && b.left + 1 < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
    return parts.flatMap((a, i) => parts.slice(i + 1).filter((b) => meet(a.getBoundingClientRect(), b.getBoundingClientRect())).map((b) => [a.textContent, b.textContent]));
  };
  for (const partition of [false, true]) {
    if (partition) await page.click(`[data-do="isolate-${await leader(page)}"]`);
    for (let i = 0; i < 4; i++) {
      await nextMessage(page);
      await page.waitForSelector(".packet.current b");
      assert.deepEqual(await page.evaluate(overlaps), []);
    }
  }
  assert.deepEqual(errors, []);
  await context.close();
});
