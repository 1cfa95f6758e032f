// Presents lessons, answers and a recorded demonstration. With SLIDE_SHOTS set to a directory, it also saves a
// picture of each slide of each lesson.

import { PNG } from "pngjs";
import { parse } from "yaml";
import type { App } from "./support/app";
import { LAPTOP, PHONE, expect, test } from "./support/fixtures";
import { Learner, expectStep, readExercises } from "./support/lessons";
import { CAPTION, HALL, presentTo, presentToEnd, slideIndex, smallestText } from "./support/presenting";
import { openEditor, pack } from "./support/teaching";

/** Asserts that a slide works, and can be read from the back of a hall. */
async function expectLegible(app: App, name: string) {
  if (process.env.SLIDE_SHOTS) await app.page.screenshot({ path: `${process.env.SLIDE_SHOTS}/${name}.png` });
  expect.soft(await app.has('[data-cell="failure"]'), `${name}: a press has failed`).toBe(false);
  const overflows = (pane: Element) => pane.scrollHeight > pane.clientHeight + 1;
  for (const pane of await app.locator(`${CAPTION}, .snippets:visible, .picture-view:visible`).all()) {
    expect.soft(await pane.evaluate(overflows), `${name}: the caption or the figure is cut off`).toBe(false);
  }
  const outline = app.locator(".evidence[data-cut]");
  expect.soft(await outline.count(), `${name}: the marked element is cut off`).toBe(0);
  for (const [selector, least] of Object.entries({ [CAPTION]: 36, ".main": 24, ".snippets": 24 })) {
    const { text, size } = await smallestText(app, selector);
    expect.soft(size, `${name}: the size of "${text}"`).toBeGreaterThanOrEqual(least);
  }
}

for (const text of readExercises("lessons").values()) {
  const { id } = parse(text);
  test(`the forward key presents lesson ${id}`, async ({ open }) => {
    const app = await open({ ...HALL, path: `#lesson=${id}&present` });
    await presentToEnd(app, (index) => expectLegible(app, `${id}/${index}`));
  });
}

for (const id of ["apply", "revisions", "deployment", "leader", "bytes", "list-watch"]) {
  test(`the back key undoes each press of lesson ${id}`, async ({ open }) => {
    const app = await open({ ...HALL, path: `#lesson=${id}&present` });
    const screen = async () => [await app.state("event"), await app.text(CAPTION), await app.text(".main")];
    const screens: unknown[] = [];
    await presentToEnd(app, async () => screens.push(await screen()));
    for (let index = screens.length - 2; index >= 0; index--) {
      await app.press("PageUp");
      expect.soft(await screen(), `slide ${index}`).toEqual(screens[index]);
    }
    await app.press("PageUp");
    expect(await slideIndex(app)).toBe(0);
  });
}

test("a reload returns to the slide, B blanks the screen, and N shows the cues", async ({ open }) => {
  const app = await open({ ...HALL, path: "#teach=present" });
  await app.click('[data-present="revisions"]');
  await presentTo(app, "✓ 15");
  await app.expectText(".picture", "mug: 15");
  const screen = async () => [await slideIndex(app), await app.text(CAPTION), await app.text(".main")];
  const before = await screen();
  await app.reload();
  await app.expectVisible(CAPTION);
  expect(await screen()).toEqual(before);
  await app.press("b");
  await app.expectVisible(".slide-blank");
  await app.press("PageDown");
  await app.expectAbsent(".slide-blank");
  expect(await screen()).toEqual(before);
  await app.expectAbsent(".presenter-keys");
  await app.press("n");
  await presentTo(app, "Next: etcdctl get");
  await presentToEnd(app);
  await app.expectText('[data-cell="place"]', "Recap");
});

test("the teacher leaves the script and returns, and nobody's progress changes", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=tour" });
  await new Learner(app, "tour").solve(1);
  await expectStep(app, 2);
  await app.menu("present");
  await app.expectText('.presenter-bar [data-cell="place"]', "2 of 4");
  await app.expectAccessible();
  await app.press("ArrowRight");
  const [index, revision] = [await slideIndex(app), await app.state("revision")];
  await app.press("`");
  expect(await app.run("etcdctl put /aside 1")).toBe("OK");
  await app.expectVisible('[data-cell="off-script"]');
  await app.press("PageDown");
  expect([await slideIndex(app), await app.state("revision")]).toEqual([index, revision]);

  const size = async () => (await smallestText(app, CAPTION)).size;
  const usual = await size();
  await app.press("+");
  expect(await size()).toBeGreaterThan(usual);
  await app.press("-");
  expect(await size()).toBe(usual);
  await presentToEnd(app);
  await app.press("Escape");
  await app.do("end-presentation");
  await expectStep(app, 2);
});

test("fast presses count, and the terminal, another view and Esc work on a slide of output", async ({ open }) => {
  const app = await open({ ...HALL, path: "#lesson=tour&present", latency: 50 });
  for (const key of [...Array(13).fill("PageDown"), "PageUp"]) await app.page.keyboard.press(key);
  await app.settled();
  expect(await slideIndex(app)).toBe(12);
  await presentTo(app, "chose a leader again");
  const index = await slideIndex(app);
  await app.press("1");
  await app.expectVisible(".picture");
  await app.press("2");
  await app.expectVisible(".lanes");
  await app.press("`");
  await app.expectText(".xterm-rows", "uid:");
  await app.do("stop-presenting");
  await app.press("F5");
  expect(await slideIndex(app)).toBe(index);
  await app.expectText(".snippets mark", "color: orange");
});

test("an example and an answer are presented from the list, also on a phone", async ({ open }) => {
  const app = await open({ ...PHONE, path: "#teach=present" });
  await app.expectAccessible();
  for (const [id, text] of Object.entries({ "example-conflict": "Conflict", "answer-secrets-base64": "kubectl" })) {
    await app.click(`[data-present="${id}"]`);
    let shown = "";
    await presentToEnd(app, async () => (shown += await app.text(".app")));
    expect(shown).toContain(text);
    await app.press("Escape");
    await app.do("end-presentation");
  }
  await app.expectVisible(".scripts");
});

test("an arrow key returns to the script after a click in the view", async ({ open }) => {
  const app = await open({ path: "#lesson=leader&present" });
  await app.click(".view .member-name");
  await app.click('[data-fault="crash"]');
  await app.expectVisible('[data-cell="off-script"]');
  await app.press("ArrowRight");
  expect([await slideIndex(app), await app.text(".picture")]).toEqual([0, expect.not.stringContaining("crashed")]);
});

test("a lesson that starts in presenter mode is presented", async ({ app }) => {
  await app.menu("present");
  await app.do("start-lesson");
  await app.expectText(CAPTION, "Where does your file go?");
});

test("a step that fails says so, and the presentation goes on", async ({ open }) => {
  const steps = "[{text: A, actions: [{run: kubectl get pod gone}]}, {text: B}]";
  const app = await open({ path: `${pack(`{format: 1, id: a, title: A, steps: ${steps}}`)}&present` });
  await app.press("PageDown");
  await app.expectText('[data-cell="failure"]', "This command failed");
  await app.expectText(".snippets", 'pods "gone" not found');
  await app.press("PageDown");
  await app.expectText(CAPTION, /^B/);
});

test("a demonstration is recorded, presented and embedded", async ({ open }) => {
  const app = await open(LAPTOP);
  await openEditor(app);
  await app.select('[data-do="draft-source"]', "demonstration");
  await app.do("new-draft");
  await app.do("record-steps");
  await app.expectVisible('[data-cell="recording"]');
  await app.run("kubectl create secret generic db --from-literal=password=hunter2");
  await app.run("kubectl get secret mistake");
  await app.controlTime("undo");
  await app.showView("bytes");
  await app.do("record-view");
  await app.expectAccessible();
  await app.showView("keys");
  await app.run("kubectl delete secret db");
  await app.do("stop-recording");
  const labels = await app.locator(".recorded-action .field > span").allInnerTexts();
  expect(labels).toEqual(["Step 1", "Step 2 · Overview", "Step 3 · Bytes", "Step 4 · Keys"]);
  await app.fill('[data-field="steps.0.text"]', "Where does a password go?");
  await app.fill('[data-field="steps.2.text"]', "The password is readable.");
  await app.do("check-exercise");
  await app.expectVisible('.exercise-problems[data-state="passed"]');
  await app.expectAccessible();

  await app.do("present-draft");
  await presentTo(app, "The password is readable.");
  await app.expectText(".main", "hunter2");
  await app.press("Escape");
  await app.do("end-presentation");
  await app.do("hand-out");
  await app.do("create-handout");
  await app.expectText('[data-cell="loopback"]', "only on your own computer");
  await app.do("copy-embed");
  await app.goto(
    (await app.page.evaluate(() => navigator.clipboard.readText())).match(/src="([^"]+)"/)![1].replace("&wait", ""),
  );
  await presentToEnd(app);
  await app.expectText(".snippets", "kubectl delete secret db");
});

/** Returns the blank space on the left of, above, on the right of and below what a picture shows, in pixels. */
function margins(png: Buffer) {
  const { width, height, data } = PNG.sync.read(png);
  const found = [width, height, width, height];
  for (let i = 0; i < width * height; i++) {
    if (data.readUInt32LE(4 * i) === data.readUInt32LE(0)) continue;
    const [x, y] = [i % width, Math.floor(i / width)];
    for (const [side, gap] of [x, y, width - 1 - x, height - 1 - y].entries()) found[side] = Math.min(found[side], gap);
  }
  return found;
}

/** Returns the height of the tallest band of a picture in which every row of pixels is the same, in pixels. */
function tallestGap(png: Buffer) {
  const { width, height, data } = PNG.sync.read(png);
  const row = (y: number) => data.subarray(4 * width * y, 4 * width * (y + 1));
  let [tallest, run] = [0, 0];
  for (let y = 1; y < height; y++) {
    run = row(y).equals(row(y - 1)) ? run + 1 : 0;
    tallest = Math.max(tallest, run);
  }
  return tallest;
}

test("the picture of each view is cropped", async ({ open }) => {
  const app = await open(HALL);
  await app.run("kubectl create deployment web --image=nginx --replicas=2");
  for (const view of "overview changes bytes encryption cache raft keys storage metrics sizing".split(" ")) {
    await app.showView(view);
    await app.click('[data-do="menu"]');
    const { bytes } = await app.download('[data-menu="picture"]');
    expect(margins(bytes), view).toEqual([24, 24, 24, 24]);
    expect(tallestGap(bytes), view).toBeLessThan(2 * 90);
  }
});

for (const singleFile of [false, true]) {
  test(`a view is saved as a picture${singleFile ? " in the single file" : ""}`, async ({ open }) => {
    const app = await open({ ...LAPTOP, singleFile, view: "raft", dark: true });
    await app.click('[data-do="menu"]');
    const { name, bytes } = await app.download('[data-menu="picture"]');
    const { width, height, data } = PNG.sync.read(bytes);
    expect([name, margins(bytes)]).toEqual(["etcdscope-raft.png", [24, 24, 24, 24]]);
    expect(height).toBeLessThan(2 * (await app.box(".view")).height);
    // Light text and lines on a dark ground.
    const light = data.filter((value: number, i: number) => i % 4 === 1 && value > 128).length / (width * height);
    expect([light > 0.005, light < 0.2]).toEqual([true, true]);
    await app.expectVisible('.view-tools [data-do="scenarios"]');
  });
}
