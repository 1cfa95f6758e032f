// The frame: its sizes, the dock, presenter mode and the lesson layout.

import { type App, STATUS } from "./support/app";
import { LAPTOP, PHONE, expect, test } from "./support/fixtures";
import { PANEL_EXERCISE } from "./support/lessons";
import { pack } from "./support/teaching";

const ROWS = '[data-term="1"] .xterm-rows > div';

async function expectInside(app: App, inner: string, outer: string) {
  const [a, b] = [await app.box(inner), await app.box(outer)];
  const fits = a.x + a.width <= b.x + b.width + 1 && a.y + a.height <= b.y + b.height + 1;
  expect(a.x >= b.x && a.y >= b.y && fits, `${inner} is inside ${outer}`).toBe(true);
}

const row = (app: App, columns: number) => app.locator(ROWS, new RegExp(`^0{${columns - 1}}7\\s*$`));

for (const [width, columns] of [
  [1366, 68],
  [1600, 80],
  [1920, 80],
]) {
  test(`at ${width} px the terminal shows ${columns} columns`, async ({ open }) => {
    const app = await open({ width, height: 650 });
    await app.run(`printf '%0${columns}d\\n' 7`);
    await expect(row(app, columns)).toHaveCount(1);
    await expectInside(app, '[data-term="1"] .xterm-screen', ".dock-terminals");
  });
}

test("the Pods of the guestbook take a row each on a laptop", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.run("kubectl create deployment redis-replica --image=redis --replicas=2; clear");
  await app.advance(181_000);
  await app.run("kubectl get pods");
  await expect(app.locator(ROWS, /^redis-replica-\S+\s+1\/1\s+Running\s+0\s+3m\d+s\s*$/)).toHaveCount(2);
});

test("the expanded terminal covers the view without moving it, and the splitters are remembered", async ({ open }) => {
  const app = await open(LAPTOP);
  const main = { x: 84, y: 46, width: 754, height: 596 };
  const mainBox = () => app.element(".main").evaluate((e) => e.getBoundingClientRect().toJSON());
  expect(await mainBox()).toMatchObject(main);
  await app.run("printf '%0120d\\n' 7");
  await expect(row(app, 120)).toHaveCount(0);
  // Both the output and a line that is being typed are wrapped again.
  await app.paste(`echo ${"x".repeat(90)}`);
  await app.do("expand");
  await expect(row(app, 120)).toHaveCount(1);
  await expect(app.locator(ROWS, /echo x{90}/)).toHaveCount(1);
  expect(await mainBox()).toMatchObject(main);
  await app.press("Escape");
  await app.expectVisible(".main");
  expect(await app.terminal()).toMatch(/\n0{119}7\n~ \$ echo x{90}$/);

  const { mouse } = app.page;
  await mouse.move(842, 200);
  await app.act(mouse.down());
  await app.act(mouse.move(742, 200));
  await app.act(mouse.up());
  await app.press("ArrowUp", '.splitter[aria-orientation="horizontal"]');
  const sizes = async () => [(await app.box(".dock")).width, (await app.box(".dock-terminals")).height];
  expect(await sizes()).toEqual([612, 331]);
  await app.reload();
  expect(await sizes()).toEqual([612, 331]);
});

test("the status says what is wrong, and its panel rewinds and undoes a crash", async ({ open }) => {
  const app = await open({ ...LAPTOP, view: "raft" });
  await app.expectText(STATUS, "Everything works");
  await app.advance(1000);
  await app.run("kubectl create cm kept");
  await app.do("crash-m3");
  await app.advance(2000);
  await app.expectText(STATUS, "m3 is down");

  await app.clusterPanel();
  await app.fill("#rewind", "5");
  await app.expectAbsent('[data-cell="outcome"]');
  await app.fill("#rewind", "20");
  await app.expectText('[data-cell="outcome"]', "kubectl create cm kept");
  await expect(app.locator("#rewind")).toHaveAttribute("aria-valuetext", "Before: Crash: m3");
  await app.expectText(STATUS, /^Paused at revision \d+ · Rewound$/);
  await app.press("End", "#rewind");
  await app.expectText(STATUS, /^Paused · m3 is down$/);
  await app.expectAccessible();

  await app.resume();
  await app.controlTime("undo");
  await app.expectText(STATUS, "Everything works");
  await app.expectText('[data-cell="fork"]', /Undone.*Crash: m3/);
  await app.showView("overview");
  await app.expectText('[data-cell="outcome"]', "kubectl create cm kept");
  expect(await app.run("kubectl get cm kept -o name")).toBe("configmap/kept");
  await app.expectAbsent('[data-cell="fork"]');
});

test("a phone shows the view, the editor or the terminal, and keeps the status", async ({ open }) => {
  const app = await open({ width: 320, height: 640, locale: "ja-JP" });
  await app.pause();
  for (const [page, shown] of Object.entries({ editor: ".cm-content", terminal: ".xterm", view: ".start" })) {
    await app.click(`[data-page=${page}]`);
    await expect(app.locator(".cm-content:visible, .xterm:visible, .start:visible")).toHaveCount(1);
    await app.expectVisible(shown);
  }
  await app.expectText(STATUS, "一時停止中");
  await expectInside(app, STATUS, ".top");
  await expectInside(app, '[data-do="menu"]', ".app");
});

test("Playground leaves a lesson", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=revisions" });
  await app.expectText(".place[aria-current]", "Learn");
  await app.do("playground");
  await app.expectAbsent(".lesson");
  await app.expectText(".place[aria-current]", "Playground");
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
