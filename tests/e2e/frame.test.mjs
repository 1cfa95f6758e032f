// The frame: its sizes, the dock, presenter mode and the lesson layout.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { violations } from "./axe.mjs";
import { close, enter, open, showTab, showView, soon, terminal } from "./browser.mjs";

after(close);

const LAPTOP = { width: 1366, height: 650 };
const box = (page, selector) => page.locator(selector).first().boundingBox();
const rows = (page) => page.locator('[data-term="1"] .xterm-rows > div').count();
const scrollsSideways = (page, selector) => page.locator(selector).first().evaluate((e) => e.scrollWidth > e.clientWidth);

// Asserts that an element is entirely inside another.
async function inside(page, inner, outer) {
  const [a, b] = [await box(page, inner), await box(page, outer)];
  assert.ok(a.x >= b.x && a.y >= b.y && a.x + a.width <= b.x + b.width + 1 && a.y + a.height <= b.y + b.height + 1, `${inner} is not inside ${outer}`);
}

test("on a laptop the terminal has 12 rows and 80 columns, and the splitters are remembered", async () => {
  const { page, context, errors } = await open(LAPTOP);
  assert.deepEqual(await box(page, ".main"), { x: 0, y: 40, width: 950, height: 562 });
  await enter(page, 1, "printf '%080d\\n' 7");
  await soon(async () => assert.equal(await page.locator(".xterm-rows > div", { hasText: /^0{79}7\s*$/ }).count(), 1));
  assert.ok((await rows(page)) >= 12);
  assert.ok(await scrollsSideways(page, ".terminal-scroll"));
  await page.click('[data-do="widen"]');
  await soon(async () => assert.ok(!(await scrollsSideways(page, ".terminal-scroll"))));
  await page.click('[data-do="widen"]');

  await page.mouse.move(951, 200);
  await page.mouse.down();
  await page.mouse.move(851, 200);
  await page.mouse.up();
  await page.locator('.splitter[aria-orientation="horizontal"]').press("ArrowUp");
  const sizes = async () => assert.deepEqual([(await box(page, ".dock")).width, (await box(page, ".dock-terminals")).height], [516, 312]);
  await soon(sizes);
  await page.reload();
  await soon(sizes);
  assert.deepEqual(errors, []);
  await context.close();
});

test("the side panel shows the object of the followed request", async () => {
  const { page, context, errors } = await open(LAPTOP);
  await terminal(page, 1, /\$/);
  await page.locator("#region-main").press("Space");
  await page.waitForSelector('.clock[data-do="run"]');
  await enter(page, 1, "kubectl create configmap other --from-literal=color=teal");
  await page.waitForSelector('#primary:has-text("Follow")');
  await page.click("#primary");
  await page.waitForSelector('.detail [data-f="data.color"]');
  assert.deepEqual(errors, []);
  await context.close();
});

test("presenter mode magnifies the view and hides the dock until it is requested", async () => {
  const { page, context, errors } = await open({ width: 1920, height: 1080, view: "keys" });
  await terminal(page, 1, /\$/);
  await page.click('[data-do="present"]');
  await page.waitForSelector(".top", { state: "detached" });
  assert.equal(await page.locator(".dock").isVisible(), false);
  assert.equal(Math.round((await box(page, ".kr[role=row]")).height), 41);
  await page.keyboard.press("`");
  await page.waitForSelector('[data-term="1"] textarea:focus');
  await page.keyboard.type("sleep 2\n");
  await page.waitForSelector('.caption:has-text("$ sleep 2")');
  assert.deepEqual(await violations(page), []);
  await page.locator("#region-main").press("Escape");
  await page.waitForSelector(".top");
  assert.deepEqual(errors, []);
  await context.close();
});

for (const size of [LAPTOP, { width: 390, height: 844 }]) {
  test(`a lesson keeps its hints and its subject in view, ${size.width} px`, async () => {
    const { page, context, errors } = await open({ ...size, path: "#lesson=encryption" });
    await page.waitForSelector('[data-do="hint"]');
    for (let n = 1; await page.locator('[data-do="hint"]').count(); n++) {
      await page.click('[data-do="hint"]');
      await page.waitForSelector(`.hints li:nth-child(${n})`);
      await soon(() => inside(page, ".hints li:last-child", ".lesson-body"));
    }
    await page.click('[data-do="type"]');
    await page.waitForSelector(".hex .asc");
    await inside(page, ".hex .asc", ".view");
    // The next step starts with a question, whose options need no scrolling.
    await page.click('.lesson [data-do="on"]');
    await page.waitForSelector(".opt");
    await soon(() => inside(page, ".opt:last-of-type", ".lesson-body"));
    await page.click('.opt[data-option="2"]');
    await page.waitForSelector(".opt.on");
    await soon(() => (size === LAPTOP ? inside(page, '[data-do="hint"]', ".lesson-body") : inside(page, '[data-do="next-help"]', ".lesson")));
    if (size !== LAPTOP) await showTab(page, "detail");
    await page.click('[data-do="encryption-on"]');
    await page.waitForSelector('.stored:has-text("○")');
    assert.ok(!(await scrollsSideways(page, ".enc-sections")));
    if (size === LAPTOP) assert.ok((await rows(page)) >= 12);
    assert.deepEqual(await violations(page), []);
    assert.deepEqual(errors, []);
    await context.close();
  });
}
