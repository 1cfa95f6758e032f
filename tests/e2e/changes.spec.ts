// The Changes view, and the ways into and out of it. What it says is tested natively.

import { type App, PRIMARY } from "./support/app";
import { JOURNEY, LAPTOP, PHONE, expect, test } from "./support/fixtures";
import { OUTCOME, selectPhase, showStages } from "./support/stepping";

const TITLE = "#write-title";

async function applyWeb(app: App) {
  await app.run("kubectl apply -f web.yaml");
  await app.advance(3000);
}

const binding = (app: App) => app.locator('.lanes .write[aria-label*="kube-scheduler assigned"]').first();

test("a command leads to its writes, and a write to its request and its key", JOURNEY, async ({ open }) => {
  const app = await open(LAPTOP);
  await applyWeb(app);
  await app.do("show-changes");
  await app.expectText(TITLE, /kubectl created Deployment web$/);
  await app.click(PRIMARY);
  await app.expectText(TITLE, /deployment-controller created ReplicaSet/);
  await app.click(binding(app));
  await app.expectText(".write-body .added", /nodeName: node-1/);
  const [, revision] = /Revision (\d+)/.exec(await app.text(TITLE))!;

  await app.do("step-write");
  await app.expectText(OUTCOME, new RegExp(`Bound Pod .* to node-1 at revision ${revision}`));
  await app.click('.phase[data-phase="notify"]');
  await app.do("open-changes");
  await app.expectText(TITLE, new RegExp(`Revision ${revision}`));

  await app.do("open-history");
  await app.expectText("#version-title", /kube-scheduler/);
  await app.expectText(".key-diff .added", /nodeName: node-1/);
});

test("a paused scheduler ends the chain until it resumes", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.showView("changes");
  await app.do("pause-menu");
  await app.click('[data-menu="kube-scheduler"]');
  await applyWeb(app);
  await app.expectText(".changes .stopped", /kube-scheduler is suspended, and has not received revisions \d+/);
  await expect(binding(app)).toHaveCount(0);
  await app.expectAccessible();
  await app.do("resume-process");
  await app.advance(1000);
  await app.expectAbsent(".changes .stopped");
  await expect(binding(app)).toHaveCount(1);
});

test("the keyboard moves through the writes, and a rewind leaves only the past", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.run("etcdctl put /a 1; etcdctl put /a 2");
  await app.do("show-changes");
  await app.press("ArrowRight");
  await app.expectText(TITLE, /etcdctl updated \/a$/);
  await app.press("ArrowLeft");
  await app.expectText(TITLE, /etcdctl created \/a$/);
  await app.click(app.locator(".lanes .write").first());
  await app.press("End");
  await expect(app.locator(".lanes .write").last()).toBeFocused();
  while ((await app.locator(".lanes .write").count()) > 1) await app.press(",");
  await app.expectText(".changes .view-headline", /^The command made 1 write\./);
});

test("Keys compares any two revisions", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.run("for value in one two three; do etcdctl put /a $value; done");
  await app.do("show-changes");
  await app.do("open-history");
  await app.select(
    app.locator("[data-do=compare-base]"),
    await app.attribute("[data-part=history] .current", "data-revision"),
  );
  await expect(app.locator(".key-diff code")).toHaveText(["one", "three"]);
});

test("a manifest fits a laptop, and its folded writes can be selected", async ({ open }) => {
  const app = await open(LAPTOP);
  const objects = "kubectl create service clusterip $n --tcp=80; kubectl create deployment $n --image=nginx";
  await app.run(`for n in a b c; do ${objects} --replicas=2; done`);
  await app.advance(15_000);
  await app.do("show-changes");
  await app.expectText(".changes .view-headline", /^Controllers wrote \d+ times in response\. 6 Pods are ready\.$/);
  await app.expectText(TITLE, /kubectl created Deployment a$/);
  await expect(app.locator(".lane", "3 Services")).toContainText("with endpoints");
  const overflow = (e: Element) => [e.scrollWidth - e.clientWidth, e.scrollHeight - e.clientHeight];
  expect(await app.element(".view-body").evaluate(overflow)).toEqual([0, 0]);

  const merged = app.locator(".lane", "Deployment c").locator('.write[aria-label*="Select again"]').last();
  await app.click(merged);
  const first = await app.text(TITLE);
  await app.click(merged);
  expect(await app.text(TITLE)).not.toBe(first);
  await app.click(app.locator(".lane-name", "Deployment c"));
  await app.expectText('.lane-name[aria-expanded="true"] >> nth=0', "Deployment c");
  await app.expectAccessible();

  await app.tool("table");
  await app.click(app.locator(".writes > .link", "Earlier"));
  await app.click(app.locator(".writes tr", "kube-scheduler assigned").last());
  await app.expectText(TITLE, /to node-1$/);
  await app.expectAccessible();
});

test("a phone has the figure", async ({ open }) => {
  const app = await open(PHONE);
  await app.showView("changes");
  await app.do("changes-example");
  await app.advance(3000);
  await app.click(binding(app));
  await app.expectText(TITLE, /to node-1$/);
  await app.expectAccessible();
});

test("on a phone, a stage keeps its button in view, and a token takes one line", async ({ open }) => {
  const app = await open(PHONE);
  await app.showView("changes");
  await app.do("changes-example");
  await app.advance(3000);
  await app.click(app.locator('.write[aria-label*="replicaset-controller created"]').first());
  await app.do("step-write");
  await selectPhase(app, "request");
  await showStages(app);
  for (const stage of ["decode", "http"]) {
    await app.click(`.stages [data-stage="${stage}"]`);
    await app.expectVisible(`.payload-body[data-stage="${stage}"]`);
    const [outcome, bar] = [await app.box(OUTCOME), await app.box(".stage-bar")];
    expect(bar.y).toBeGreaterThanOrEqual(outcome.y + outcome.height);
  }
  expect((await app.box(app.locator(".yaml-line", "authorization: Bearer"))).height).toBe(20);
});
