// The Keys view and its revision slider, which reads the past and rewinds the whole cluster.

import { type App, PRIMARY, STATUS } from "./support/app";
import { JOURNEY, test as base, expect } from "./support/fixtures";

const test = base.extend({ app: async ({ open }, use) => use(await open({ view: "keys" })) });

const ROW = ".kr[role=row]";

/** Drags the slider to a revision and releases it. */
const slide = (app: App, revision: number) => app.fill("#revision", String(revision));

test("the slider reads the past", JOURNEY, async ({ app }) => {
  await app.run("etcdctl put /demo one; etcdctl put /demo three");
  await app.fill(".prefix", "/demo");
  // Beside a history, the list has only the mod revision.
  await app.expectText(".hist .selr", /^\s*\d+\s+2\s+etcdctl\s.*\s5$/s);
  const newest = Number(await app.text(".hist .selr .mono"));
  const latest = new RegExp(`^/demo\\s+${newest}$`);
  await app.expectText(ROW, latest);
  const first = Number(await app.text(".hist .mono"));
  await slide(app, newest - 1);
  await app.expectText(ROW, new RegExp(`^/demo\\s+${first}$`));
  await app.click(app.locator(".axis button", "Return to now"));
  await app.expectText(ROW, latest);
  await app.resume();
  // A compacted revision shows upstream's error until the slider is released and the cluster rewinds.
  await app.click(ROW);
  expect(await app.run(`etcdctl compaction ${newest}`)).toBe(`compacted revision ${newest}`);
  await app.locator("#revision").evaluate((slider: HTMLInputElement) => (slider.value = "2"));
  await app.act(app.locator("#revision").dispatchEvent("input"));
  await app.expectText(".detail", "etcdserver: mvcc: required revision has been compacted");
  await app.press("Escape", "#revision");
  await app.expectText(ROW, latest);
});

test("every view shows the past, and an abandoned timeline can be reopened", JOURNEY, async ({ app }) => {
  const before = await app.state("revision");
  await app.run("kubectl create cm first; kubectl create cm second");
  const now = await app.state("revision");
  await slide(app, before);
  expect(await app.state("revision")).toBe(before);
  await app.expectText(`${STATUS} b`, "Looking back");
  expect(Number(await app.attribute("#revision", "max"))).toBe(now);
  await app.showView("raft");
  await app.click('.mem[data-role="leader"] .disc');
  await app.expectText('[data-cell="member-revision"]', new RegExp(`\\b${before}\\b`));
  await app.click(PRIMARY);
  expect(await app.state("revision")).toBe(now);

  // Fork the timeline before the two writes.
  await app.showView("keys");
  await slide(app, before);
  expect(await app.state("revision")).toBe(before);
  await app.enter("kubectl create cm other");
  await app.resume();
  expect(await app.finish()).toBe("configmap/other created");
  await app.expectText(".notice.left code", /^kubectl create cm first;/);
  await app.do("reopen");
  expect(await app.terminal()).toContain("configmap/second created");
  expect(await app.text(".notice.left code")).toBe("kubectl create cm other");
});

test("changing the search resets the scroll position", async ({ app }) => {
  await app.fill("input.prefix", "/");
  await app.expectAbsent(".kr.group");
  await app.press("End", ".ks [role=grid]");
  await app.expectText(".kr", "/services/specs/");
  await app.fill("input.prefix", "clusterroles");
  await app.expectText(".kr", "/clusterroles/admin");
});
