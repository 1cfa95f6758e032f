// The Keys view: a key's history, the cursor that reads the past, and bringing an object back.

import { type App, PRIMARY, STATUS } from "./support/app";
import { JOURNEY, test as base, expect } from "./support/fixtures";

const test = base.extend({ app: async ({ open }, use) => use(await open({ view: "keys" })) });

const HEADLINE = ".keys-view .view-headline";
const ROW = ".key-row[role=row]";

async function readAt(app: App, revision: number) {
  await app.fill("#revision", String(revision));
  await app.press("Enter");
}

async function rewind(app: App, revision: number) {
  await readAt(app, revision);
  await app.tool("rewind");
}

test("the cursor reads the past, and a compaction drops what it marks", JOURNEY, async ({ app }) => {
  await app.run("etcdctl put /demo one; etcdctl put /demo two; etcdctl del /demo");
  await app.expectText(HEADLINE, "deleted /demo. Its last version stays until a compaction.");
  await app.expectAbsent(PRIMARY);
  await app.press("ArrowLeft", '[data-do="cursor-left"]');
  await app.expectText(HEADLINE, "stored version 2 of /demo.");
  await app.expectText(ROW, "demo");
  await expect(app.locator(".key-diff li code")).toHaveText(["one", "two"]);
  await app.tool("read-version");
  expect(await app.finish()).toBe("/demo\ntwo");

  await app.tool("preview-compaction");
  await expect(app.locator(".droppable code")).toHaveText(["one"]);
  await app.expectAccessible(".main");
  await app.do("compact");
  await app.advance(1000);
  await expect(app.locator(".version code:not(:empty)")).toHaveText(["two"]);
  await app.expectText(".whole-value", "two");
  await readAt(app, 99999);
  await app.expectText(".revision-error", "required revision is a future revision");
  await readAt(app, 2);
  await app.expectText(".view-figure", "etcdserver: mvcc: required revision has been compacted");
  await app.press("Escape");
  await app.expectText(HEADLINE, "deleted /demo.");
});

test("a deleted Deployment is found, and restored without replacing unapplied text", async ({ app }) => {
  await app.run("kubectl create deployment shop --image=nginx --replicas=2; sleep 5");
  await app.run("kubectl delete deployment shop --cascade=foreground; kubectl create configmap later");
  await app.fill('[data-do="search-keys"]', "deployments/default/shop");
  await app.click(".deleted-keys button");
  await app.do("open-old");
  await app.expectText(".old-object", "Press Apply in the editor");
  await app.type("# mine\n");
  await app.do("open-old");
  await app.expectText("dialog", /exists/);
  await app.press("Escape");
  await app.expectText(".cm-content", "# mine");
  await app.do("apply");
  expect(await app.finish()).toBe("deployment.apps/shop created");
  await app.expectText(HEADLINE, "stored version 1 of shop.");
  expect(await app.run("sleep 5; kubectl get deployment shop -o jsonpath={.status.readyReplicas}; echo")).toBe("2");
});

test("Keys opens on the command's version, and moves to the latest once that is compacted", async ({ app }) => {
  await app.run("kubectl create deployment shop --image=nginx");
  await app.advance(5000);
  await app.expectText(HEADLINE, /stored version 1 of shop\. \d+ later writes followed\./);
  await app.run(`etcdctl compaction ${await app.state("revision")}`);
  await app.advance(1000);
  await app.expectText(HEADLINE, "It is the current one.");
});

test("every view shows the past, and an abandoned timeline can be reopened", JOURNEY, async ({ app }) => {
  const before = await app.state("revision");
  await app.run("kubectl create cm first; kubectl create cm second");
  const now = await app.state("revision");
  await rewind(app, before);
  expect(await app.state("revision")).toBe(before);
  await app.expectText(STATUS, "Rewound");
  await app.showView("raft");
  await app.click('.raft .member[data-role="leader"] .member-name');
  await app.expectText('[data-cell="member-revision"]', new RegExp(`\\b${before}\\b`));
  await app.click(PRIMARY);
  expect(await app.state("revision")).toBe(now);

  // Fork the timeline before the two writes.
  await app.showView("keys");
  await rewind(app, before);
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
  await app.fill('[data-do="search-keys"]', "/");
  await app.expectAbsent(".key-row.group");
  await app.press("End", ".key-tree [role=grid]");
  await app.expectText(".key-row", "/services/specs/");
  await app.fill('[data-do="search-keys"]', "clusterroles");
  await app.expectText(".key-row", "/clusterroles/admin");
});
