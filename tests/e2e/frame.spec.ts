// The frame: its sizes, the dock, presenter mode and the lesson layout.

import type { App } from "./support/app";
import { LAPTOP, PHONE, expect, test } from "./support/fixtures";
import { follow } from "./support/stepping";
import { PANEL_EXERCISE } from "./support/lessons";
import { pack } from "./support/teaching";

const ROWS = '[data-term="1"] .xterm-rows > div';

const scrollsSideways = (app: App, selector: string) =>
  app.element(selector).evaluate((e) => e.scrollWidth > e.clientWidth);

async function expectInside(app: App, inner: string, outer: string) {
  const [a, b] = [await app.box(inner), await app.box(outer)];
  const fits = a.x + a.width <= b.x + b.width + 1 && a.y + a.height <= b.y + b.height + 1;
  expect(a.x >= b.x && a.y >= b.y && fits, `${inner} is inside ${outer}`).toBe(true);
}

test("on a laptop the terminal wraps until it is widened, and the splitters are remembered", async ({ open }) => {
  const app = await open(LAPTOP);
  expect(await app.box(".main")).toEqual({ x: 0, y: 40, width: 950, height: 562 });
  await app.run("printf '%080d\\n' 7");
  await expect(app.locator(ROWS, /^0{79}7\s*$/)).toHaveCount(0);
  await expectInside(app, ".xterm-screen", ".terminal-scroll");
  expect(await app.locator(ROWS).count()).toBeGreaterThanOrEqual(12);
  // Both the output and a line that is being typed are wrapped again.
  await app.paste(`echo ${"x".repeat(60)}`);
  await app.do("widen");
  await expect(app.locator(ROWS, /^0{79}7\s*$/)).toHaveCount(1);
  await expect(app.locator(ROWS, /echo x{60}/)).toHaveCount(1);
  expect(await scrollsSideways(app, ".terminal-scroll")).toBe(false);
  await app.do("widen");
  expect(await app.terminal()).toMatch(/\n0{79}7\n~ \$ echo x{60}$/);

  const { mouse } = app.page;
  await mouse.move(951, 200);
  await app.act(mouse.down());
  await app.act(mouse.move(851, 200));
  await app.act(mouse.up());
  await app.press("ArrowUp", '.splitter[aria-orientation="horizontal"]');
  const sizes = async () => [(await app.box(".dock")).width, (await app.box(".dock-terminals")).height];
  expect(await sizes()).toEqual([516, 312]);
  await app.reload();
  expect(await sizes()).toEqual([516, 312]);
});

test("the side panel shows the object of the followed request", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.press("Space", "#region-main");
  await app.expectVisible('.clock[data-do="run"]');
  await app.resume();
  await follow(app, "kubectl create configmap other --from-literal=color=teal");
  await app.expectVisible('.detail [data-f="data.color"]');
});

test("presenter mode magnifies the view and hides the dock until it is requested", async ({ open }) => {
  const app = await open({ width: 1920, height: 1080, view: "keys" });
  await app.menu("present");
  await app.expectAbsent(".top");
  await app.expectHidden(".dock");
  expect(Math.round((await app.box(".key-row[role=row]")).height)).toBe(48);
  await app.press("`");
  await expect(app.locator('[data-term="1"] textarea')).toBeFocused();
  await app.type("sleep 2\n");
  await app.expectText(".presenter-bar", "$ sleep 2");
  await app.expectAccessible();
  await app.press("Escape", "#region-main");
  await app.expectVisible(".top");
});

for (const size of [LAPTOP, PHONE]) {
  test(`a lesson keeps a hint in view, and its terminal grows with the output, ${size.width} px`, async ({ open }) => {
    const app = await open({ ...size, path: pack(PANEL_EXERCISE) });
    await app.click('[data-offer="run"]');
    await app.do("hint");
    await expectInside(app, ".lesson .hint", ".lesson-body");
    await expect(app.locator(ROWS)).toHaveCount(4);
    await app.run("seq 20");
    await expect(app.locator(ROWS)).toHaveCount(size === LAPTOP ? 6 : 4);
    await app.expectAccessible();
  });
}
