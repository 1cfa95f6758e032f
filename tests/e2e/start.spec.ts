// The start screen: its picture, its buttons and its examples.

import { type App, PRIMARY, STATUS } from "./support/app";
import { LAPTOP, PHONE, expect, test } from "./support/fixtures";
import { Learner, expectStep } from "./support/lessons";
import { expectRequest, currentScreen } from "./support/stepping";

async function chooseExample(app: App, name: string) {
  await app.do("start-examples");
  await app.click(`[data-example="${name}"]`);
}

/** Returns to the start screen and runs an example to its end. Returns the output of its last command. */
async function runExample(app: App, name: string, terminal = 1) {
  await app.do("home");
  await chooseExample(app, name);
  await app.advanceUntil(async () => !(await app.has(".start")));
  return app.finish(terminal);
}

test("each example ends on its request, also a second time and after another", async ({ open }) => {
  const app = await open(LAPTOP);
  for (const suffix of ["", "-2"]) {
    expect(await runExample(app, "crash")).toBe(`OK\n/demo/message${suffix}\nbefore`);
    await expectRequest(app, new RegExp(`/demo/message${suffix}`));
    expect(await app.run("etcdctl endpoint health --cluster")).toMatch(/is unhealthy|context deadline exceeded/);

    expect(await runExample(app, "deployment")).toBe(`deployment.apps/nginx${suffix} created`);
    await expectRequest(app, /POST.*deployments/);

    expect(await runExample(app, "secret")).toBe(`secret/login${suffix} created`);
    await expectRequest(app, /POST.*secrets/);
    expect(await currentScreen(app)).toBe("encrypt");
    const stored = `etcdctl get /registry/secrets/default/login${suffix} --print-value-only | head -c 23`;
    expect(await app.run(stored)).toBe("k8s:enc:aescbc:v1:key1:");

    expect(await runExample(app, "conflict")).toContain("Error from server (Conflict)");
    await expectRequest(app, new RegExp(`PUT.*settings${suffix}`));

    expect(await runExample(app, "finalizer")).toContain(`configmap "protected${suffix}" deleted`);
    await expectRequest(app, new RegExp(`DELETE.*protected${suffix}`));
    expect(await app.run(`kubectl get configmap protected${suffix} -o yaml`)).toContain("deletionTimestamp:");
  }
});

test("an example runs in a paused cluster with a stopped host, a busy terminal and a partial line", async ({
  open,
}) => {
  const app = await open(LAPTOP);
  await app.clusterPanel("processes");
  await app.click('[data-host="cp1"] button');
  await app.do("close-panel");
  await app.enter("sleep 3600");
  await app.paste("echo unfinished", 2);
  await app.pause();
  await chooseExample(app, "deployment");
  await app.advanceUntil(async () => !(await app.has(".start")));
  expect(await app.terminal(2)).toMatch(/deployment.apps\/nginx created\n\S+ \$ echo unfinished$/);
});

test("the Cluster panel lists the processes, and turns encryption on", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.clusterPanel("processes");
  await app.expectText(".processes tr", /kube-apiserver\s+ready/);
  await app.do("turn-on-encryption");
  await app.advanceTo(".sheet .facts", /secrets\s+k8s:enc:aescbc:v1:key1:/);
  await app.expectAbsent('[data-do="turn-on-encryption"]');
});

test("the buttons start a lesson, continue it, apply the manifest and open the decoder", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.expectText('[data-do="start-lesson"]', "Take the 5-minute tour");
  await app.do("start-lesson");
  await app.expectAbsent(".start");
  await new Learner(app, "tour").solveAll();
  await app.do("next");
  const learner = new Learner(app, "apply");
  await learner.solve(1);
  await learner.leave();
  await app.do("home");
  await app.reload();
  await app.expectText('[data-do="start-lesson"]', "Continue with lesson 1");
  await app.goto("");
  await app.do("start-own");
  await app.do("start-value");
  await app.expectVisible('[data-do="paste"]');
  await app.showView("overview");
  await app.do("start-explore");
  await app.expectText(PRIMARY, "Next: Admission");
  await app.goto("");
  await app.do("start-lesson");
  await expectStep(app, 2);
});

for (const locale of ["en-US", "ko-KR", "ja-JP"]) {
  test(`the start screen fits a laptop and has one filled button, ${locale}`, async ({ open }) => {
    const app = await open({ ...LAPTOP, locale });
    const overflow = () => app.element(".start").evaluate((e) => e.scrollHeight - e.clientHeight);
    expect(await overflow()).toBe(0);
    await expect(app.locator(".button.primary")).toHaveCount(1);
    await expect(app.locator(".start :is(button, a):not(.member *)")).toHaveCount(5);
    await app.expectAbsent('[data-do="back"], [data-do="play"]');
    await app.expectAccessible();
    await chooseExample(app, "secret");
    await app.expectText(".start-status", "kube-apiserver");
    expect(await overflow()).toBe(0);
  });
}

test("an embed's start screen offers only what the embed has", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#embed" });
  await expect(app.locator(".start-buttons")).toHaveText("Apply and follow");
  await app.expectAbsent(".start-tiles");
});

test("the start screen's picture follows the cluster", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.expectText(".picture .leads", /m1\s+leader\s*a copy of every object/);
  await app.clusterPanel("processes");
  await app.click('[data-host="cp1"] button');
  await app.do("close-panel");
  await app.advanceTo(".picture-title", /2 of 3 run, which is enough/);
  await app.expectText('.picture [data-member="m1"]', /stopped\s*its copy stays on its disk/);
});

for (const screen of [LAPTOP, PHONE]) {
  test(`selecting a member offers its faults (${screen.width})`, async ({ open }) => {
    const app = await open(screen);
    const [row, menu] = ['.member[data-member="m3"]', ".floating-menu"];
    await app.page.addStyleTag({ content: ".picture { zoom: 0.9 }" });
    await app.click(row);
    await app.expectText(`${menu} > p`, "m3 · follower · Host cp3");
    await expect(app.locator(menu)).toBeInViewport({ ratio: 1 });
    const [a, b] = [(await app.locator(row).boundingBox())!, (await app.locator(menu).boundingBox())!];
    expect(Math.min(Math.abs(b.y - a.y - a.height), Math.abs(a.y - b.y - b.height))).toBeLessThan(6);
    await app.expectAccessible();
    await app.press("ArrowDown");
    await app.expectText(`${menu} .current`, "If you crash m3, m1 leads 2 of 3 members and can commit writes.");
    await app.press("Enter");
    await app.advanceTo(`${row}.down`, /m3\s+crashed/);
    // The focus is back on the row.
    await app.press("Enter");
    await app.click('[data-fault="restart"]');
    await app.advanceTo(`${row}:not(.down)`, /m3\s+follower/);
  });
}

test("the outage example shows what stops, and the cluster recovers", async ({ open }) => {
  const app = await open(LAPTOP);
  const verdicts = app.locator(".works strong");
  await runExample(app, "outage");
  await expect(verdicts).toHaveText(["No", "No", "Yes", "No", "No", "Yes"]);
  await app.expectText(".works dl", /node-1\s*survivor/);
  await app.advance(8000);
  await app.expectText(".works", /kube-controller-manager restarts in \d+ s/);

  await app.do("recover-etcd");
  await app.do("close-panel");
  await app.expectText(STATUS, /No leader|No quorum|Writes|Not everything/);
  await app.advance(45_000);
  await app.clusterPanel();
  await expect(verdicts).toHaveText(Array(6).fill("Yes"));
});
