// The Raft view: faults and their previews, stepping by message, and the three scenarios on the real cluster.

import { type App, PRIMARY, POSITION, STATUS } from "./support/app";
import { JOURNEY, PHONE, test as base, expect } from "./support/fixtures";
import { nextMessage, repeatUntil } from "./support/stepping";

const test = base.extend({ app: async ({ open }, use) => use(await open({ view: "raft" })) });

const leaderOf = (app: App) => app.attribute('.member-card[data-role="leader"]', "data-member");
const showSequence = (app: App) => app.click('.raft .segmented button:text("Sequence")');

async function startScenario(app: App, name: string) {
  await app.do("scenarios");
  await app.click(`[data-scenario="${name}"]`);
}

/** Starts a scenario and checks the outcome of its write after each of its three steps. */
async function playScenario(app: App, name: string, outcomes: RegExp[]) {
  await startScenario(app, name);
  for (const [i, next] of [/Step 2 of 3/, /Step 3 of 3/, /Finished/].entries()) {
    if (i > 0) await app.click(PRIMARY);
    await app.advanceTo(".scenario-bar", next, 500);
    await expect(app.element(".write-outcome")).toHaveText(outcomes[i]);
  }
}

test("a write accepted by an isolated leader is overwritten", JOURNEY, async ({ app }) => {
  const outcomes = [/on 1 of 3 members, not committed/, /on 1 of 3 members and will be lost/, /was overwritten/];
  await playScenario(app, "minority", outcomes);
  // If a controller wrote to the isolated leader first, the new log has yet to reach the write's index.
  await app.advanceTo("td.pinned b");
  await expect(app.locator("td.pinned b")).toHaveText(["term 3", "term 3", "term 3"]);
  expect(await app.finish()).toContain("Error: ");
  expect(await app.run("etcdctl get /demo/minority --count-only -w fields")).toContain('"Count" : 0');
});

test("a committed write survives a leader crash, and a write without quorum times out", async ({ app }) => {
  await playScenario(app, "crash", [/is committed.*received a success/, /is committed/, /committed, on 3 of 3/]);
  await playScenario(app, "quorum", [
    /on 1 of 3 members, not committed/,
    /not committed.*received an error/,
    /still received an error|was overwritten/,
  ]);
});

test("a scenario continues in another view, follows a rewind, and ends with its timeline", async ({ app }) => {
  await startScenario(app, "minority");
  await app.advanceTo(PRIMARY, /Next: Election/, 500);
  await app.showView("keys");
  await expect(app.locator(POSITION)).toContainText("isolated leader Step 2 of 3");
  await app.click(PRIMARY);
  await app.advanceTo(PRIMARY, /Next: Heal/, 500);
  await app.showView("raft");
  await app.expectText(".scenario-bar", "Step 3 of 3");
  // The second step ends after the election, with the new leader's first commit.
  await showSequence(app);
  await app.do("election");
  await app.expectText(".scenario-bar", "Step 2 of 3");
  await app.click(`${PRIMARY}:has-text("Return to now")`);
  await app.click(`${PRIMARY}:has-text("Next: Heal")`);
  await app.advanceTo(".scenario-bar", /Finished/, 500);
  await app.do("election");
  await app.expectText(PRIMARY, "Return to now");
  await app.do("link");
  await app.expectAbsent(".scenario-bar");
});

test("previews count only reachable members", async ({ app }) => {
  await app.expectText("#fault-preview", "a quorum elects a leader");
  await app.do(`isolate-${await leaderOf(app)}`);
  await expect(app.element(".side.minority")).toContainText("1 of 3✕ cannot commit");
  await app.advanceTo(".side:not(.minority)", /2 of 3\s*✓ can commit/);
  await app.click(`.member-card[data-role="leader"]:has-text("term 3") .disc`);
  await app.hover('[data-do^="crash-"]');
  await app.expectText("#fault-preview", /If you crash m\d, no member can gather a quorum of 2/);
  await app.do("heal");
  await app.advanceTo("#fault-preview", /a quorum elects a leader/);
});

test("the status reports a leader crash, the election and the new leader", async ({ app }) => {
  const leader = await leaderOf(app);
  await app.do(`crash-${leader}`);
  await app.expectText(`.member-card[data-member="${leader}"] .role`, /crashed/i);
  await app.expectText(STATUS, "No leader");
  await app.clusterPanel();
  await app.expectText(".news", `${leader} has crashed`);
  await app.advanceTo(".news", /requests votes|There is no leader/, 100);
  await app.advanceTo(".news", /m\d is the leader of term \d+/, 500);
  await app.expectText(STATUS, `${leader} is down`);
  // The election can be revisited.
  await showSequence(app);
  await app.do("election");
  await expect(app.element(".space")).toContainText("Vote");
});

test("Next message steps through a write, and Details lists what is in flight", JOURNEY, async ({ app }) => {
  const from = await leaderOf(app);
  await app.showTab("detail");
  await nextMessage(app);
  await app.enter("etcdctl put /a b");
  const stepToStatus = async (pattern: RegExp) => {
    const match = async () => pattern.exec((await app.locator(POSITION).textContent())!);
    await repeatUntil(
      async () => (await match()) !== null,
      () => nextMessage(app),
    );
    return (await match())!;
  };
  const [, index] = await stepToStatus(new RegExp(`^Term 2 ${from} sends entry (\\d+) to m\\d, m\\d\\.$`));
  await expect(app.locator(".message-list h3")).toHaveText(/^Messages \([2-9]\)$/);
  const appends = app.locator(".message-list li", new RegExp(`${from} → m\\d MsgApp `));
  await app.click(appends.nth(1).locator("button"));
  await app.expectText(".message-details", new RegExp(`${from} sends entry ${index} to m\\d\\.`));
  await expect(app.locator(".packet.current")).toHaveText([`MsgApp ${index}`]);
  await stepToStatus(new RegExp(`acknowledges entry ${index} to ${from}`));
  // Back returns to the previous message.
  const acknowledged = await app.state("event");
  await nextMessage(app);
  await app.do("back");
  expect(await app.state("event")).toBe(acknowledged);
  await expect(app.locator(POSITION)).toHaveText(new RegExp(`^Term 2 m\\d acknowledges entry ${index}`));
  await app.expectText(PRIMARY, "Next message");
});

test("a write waits for a held message", async ({ app }) => {
  const leader = await leaderOf(app);
  await showSequence(app);
  const followers = ["m1", "m2", "m3"].filter((member) => member !== leader);
  for (const follower of followers) await app.select(`[data-hold="${leader}-${follower}"]`, "MsgApp");
  await app.enter("etcdctl put /held yes");
  await app.expectText(".held-message", /MsgApp · term \d+ · entr/);
  const acknowledged = async () => (await app.terminal()).includes("OK");
  expect(await acknowledged()).toBe(false);
  // One of two followers is enough: with the leader that is a majority.
  await repeatUntil(acknowledged, async () => {
    await app.click(app.locator(".held-message", `${leader} → ${followers[0]}`).locator("button").first());
    await app.advance(50);
  });
});

test("writes succeed over a lossy link", async ({ app }) => {
  await showSequence(app);
  await app.select("select[aria-label^='Messages lost from m1 to m2']", "700");
  expect(await app.run("for i in 1 2 3 4 5; do etcdctl put /k $i; done")).toBe("OK\nOK\nOK\nOK\nOK");
  await app.advanceUntil(() => app.has(".raft-message.lost"), 100);
});

test("network links and the terminals can be reached by keyboard", async ({ app }) => {
  await showSequence(app);
  await app.press("k", ".raft tr [data-do=link]");
  await app.expectVisible(".raft .tag.bad");
  for (const n of [1, 2]) {
    await app.press("Control+`");
    await expect(app.locator(`[data-term="${n}"] textarea`)).toBeFocused();
  }
});

/** Returns the texts of each pair of overlapping elements. */
function overlaps(elements: Element[]) {
  const meet = (a: DOMRect, b: DOMRect) =>
    a.left + 1 < b.right && b.left + 1 < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
  const pairs = elements.flatMap((a, i) => elements.slice(i + 1).map((b) => [a, b]));
  const overlapping = pairs.filter(([a, b]) => meet(a.getBoundingClientRect(), b.getBoundingClientRect()));
  return overlapping.map(([a, b]) => [a.textContent, b.textContent]);
}

test("no label covers another, a member or a caption", async ({ open }) => {
  const app = await open({ ...PHONE, view: "raft" });
  for (const partition of [false, true]) {
    if (partition) await app.do(`isolate-${await leaderOf(app)}`);
    for (let i = 0; i < 4; i++) {
      await nextMessage(app);
      await app.expectVisible(".packet.current b");
      expect(
        await app.locator(".topology :is(.packet b, .member-card > svg, .role, .wall b)").evaluateAll(overlaps),
      ).toEqual([]);
    }
  }
});
