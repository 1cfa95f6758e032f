// The Raft view: faults and their previews, stepping by message, and the three scenarios on the real cluster.

import { type App, PRIMARY, POSITION, STATUS } from "./support/app";
import { JOURNEY, PHONE, test as base, expect } from "./support/fixtures";
import { nextMessage, repeatUntil } from "./support/stepping";
import { DETAIL, HEADLINE, leaderOf, memberFault, openLink, openTool, selectMember } from "./support/raft";

const test = base.extend({ app: async ({ open }, use) => use(await open({ view: "raft" })) });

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
    await expect(app.element(".raft")).toHaveText(outcomes[i]);
  }
}

test("a write accepted by an isolated leader is overwritten", JOURNEY, async ({ app }) => {
  const outcomes = [/has your write, but cannot commit it/, /on 1 of 3 members and will be lost/, /was overwritten/];
  await playScenario(app, "minority", outcomes);
  // If a controller wrote to the isolated leader first, the new log has yet to reach the write's index.
  await app.advanceTo(".log-entry s");
  await app.expectAbsent(".log-entry.yours");
  expect(await app.finish()).toContain("Error: ");
  expect(await app.run("etcdctl get /demo/minority --count-only -w fields")).toContain('"Count" : 0');
});

test("a committed write survives a leader crash, and a write without quorum times out", async ({ app }) => {
  await playScenario(app, "crash", [
    /and committed.*received a success/,
    /and committed/,
    /on 3 of 3 members, and committed/,
  ]);
  await playScenario(app, "quorum", [
    /cannot commit it. It cannot reach a majority/,
    /not decided yet.*received an error/,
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
  await openTool(app, "sequence");
  await app.do("election");
  await app.expectText(".scenario-bar", "Step 2 of 3");
  await app.click(`${PRIMARY}:has-text("Return to now")`);
  await app.click(`${PRIMARY}:has-text("Next: Heal")`);
  await app.advanceTo(".scenario-bar", /Finished/, 500);
  await app.do("election");
  await app.expectText(PRIMARY, "Return to now");
  await app.do("close-tool");
  await app.do("crash-m2");
  await app.expectAbsent(".scenario-bar");
});

test("a new write takes the detail from a selected member", async ({ app }) => {
  await selectMember(app, "m1");
  await app.run("etcdctl put /a b");
  await app.expectText(DETAIL, "Does it survive?");
});

test("previews count only reachable members", async ({ app }) => {
  const preview = ".member-previews .current";
  const old = await leaderOf(app);
  await selectMember(app, old);
  await app.expectText(preview, `If you crash ${old}, a quorum elects a leader`);
  await memberFault(app, old, "isolate");
  await expect(app.element(".raft-wall")).toContainText("Minority: 1 of 3");
  await app.advanceTo(HEADLINE, /m\d leads/);
  await selectMember(app, await leaderOf(app));
  await app.expectText(preview, /If you crash m\d, no member can gather a quorum of 2/);
  await app.do("heal");
  await app.advanceTo(preview, /a quorum elects a leader/);
});

test("the status reports a leader crash, the election and the new leader", async ({ app }) => {
  const leader = await leaderOf(app);
  await app.do(`crash-${leader}`);
  await app.expectText(`.member[data-member="${leader}"] .member-caption`, "crashed");
  await app.expectText(STATUS, "No leader");
  await app.clusterPanel();
  await app.expectText(".news", `${leader} has crashed`);
  await app.advanceTo(".news", /requests votes|There is no leader/, 100);
  await app.advanceTo(".news", /m\d is the leader of term \d+/, 500);
  await app.expectText(STATUS, `${leader} is down`);
  await expect(app.locator(".raft-speech")).toHaveText(["Elect me?", "Yes"]);
  // The election can be revisited.
  await openTool(app, "sequence");
  await app.do("election");
  await expect(app.element(".space")).toContainText("Elect me?");
});

test("Next message steps through a write, and the detail explains each message", JOURNEY, async ({ app }) => {
  const from = await leaderOf(app);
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
  await expect(app.locator('.raft-speech[aria-pressed="true"]')).toHaveText([`Append ${index}`]);
  await expect(app.locator(".raft-arrow.in-flight")).toHaveCount(2);
  await app.expectText(DETAIL, /MsgApp · term 2.*once a majority has it on disk/s);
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
  const followers = ["m1", "m2", "m3"].filter((member) => member !== leader);
  for (const follower of followers) {
    await openLink(app, leader, follower);
    await app.select(".raft-link .holds", "MsgApp");
  }
  await app.enter("etcdctl put /held yes");
  await app.do("held");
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
  await openLink(app, "m1", "m2");
  await app.select("select[aria-label^='Messages lost from m1 to m2']", "700");
  await openTool(app, "sequence");
  expect(await app.run("for i in 1 2 3 4 5; do etcdctl put /k $i; done")).toBe("OK\nOK\nOK\nOK\nOK");
  await app.advanceUntil(() => app.has(".raft-message.lost"), 100);
});

test("network links and the terminals can be reached by keyboard", async ({ app }) => {
  await openLink(app, "m1", "m2");
  await app.press("k", '[data-link="m1-m2"]');
  await expect(app.locator(".raft-arrow.broken")).toHaveText("m1 cannot send to m2.");
  await app.expectAccessible();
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

test("no label covers another, a member or a wall", async ({ open }) => {
  const app = await open({ ...PHONE, view: "raft" });
  for (const partition of [false, true]) {
    if (partition) await memberFault(app, await leaderOf(app), "isolate");
    for (let i = 0; i < 4; i++) {
      await nextMessage(app);
      await app.expectVisible('.raft-speech[aria-pressed="true"]');
      expect(await app.locator(".raft-figure :is(.raft-speech, .member, .raft-wall)").evaluateAll(overlaps)).toEqual(
        [],
      );
    }
  }
});
