// Every view, in both themes on desktop and phone, has no axe violations.

import { PHONE, expect, test } from "./support/fixtures";
import { showStages, stepTo, stepToScreen, withOptions } from "./support/stepping";

for (const dark of [false, true]) {
  test(`desktop, ${dark ? "dark" : "light"}`, async ({ open }) => {
    const app = await open({ dark });
    // The two themes share their markup.
    const scan = (name: string, selector?: string) =>
      test.step(name, () => app.expectAccessible(selector, { contrastOnly: dark }));
    await app.expectVisible(".key-row, .start");
    await scan("first visit");
    await stepTo(app, "storage");
    await scan("key", ".main");
    await stepToScreen(app, "store");
    await showStages(app);
    await withOptions(app, () => scan("options", ".transport"));
    await app.press("f");
    await scan("stage");
    await app.showTab("detail");
    await scan("fields", ".dock");
    await app.showView("keys");
    await app.expectText(".key-row.on", "dnsutils");
    await scan("key tree", ".main");
    await app.fill('[data-do="search-keys"]', "/registry/pods/default/");
    await app.click(".key-row[role=row]");
    await app.expectVisible(".versions");
    await scan("keys");
    await app.showView("raft");
    await scan("raft");
    for (const view of ["bytes", "cache", "encryption", "storage", "sizing", "metrics"]) {
      await app.showView(view);
      await scan(view, ".main, .dock");
      await app.press("t");
      await scan(`${view} as a table`, ".main, .dock");
      await app.press("t");
    }
    await app.do("learn");
    await app.expectVisible("[data-lesson]");
    await scan("learn", ".learn");
    await app.press("Escape");
    await app.clusterPanel();
    await scan("cluster", ".sheet");
    for (const panel of ["files", "help"]) {
      await app.menu(panel);
      await scan(panel, ".sheet");
    }
    await app.click('[data-do="menu"]');
    await scan("menu", ".top");
  });
}

test("phone", async ({ open }) => {
  const app = await open(PHONE);
  await app.expectAccessible();
  for (const view of ["sizing", "bytes", "keys"]) {
    await app.showView(view);
    await test.step(view, () => app.expectAccessible());
  }
  for (const tab of ["terminal-1", "editor", "detail"]) {
    await app.showTab(tab);
    await test.step(tab, () => app.expectAccessible());
  }
  // Nothing is wider than the screen.
  await expect(app.locator("html")).toHaveJSProperty("scrollWidth", PHONE.width);
});

test("a window at a zoom of 200 %", async ({ open }) => {
  // Japanese has the widest names.
  const app = await open({ width: 720, height: 450, locale: "ja-JP" });
  const cutOff = await app
    .locator(".top *, .transport *, .bottom-bar *")
    .evaluateAll((all: HTMLElement[]) =>
      all.filter((e) => e.offsetParent && e.getBoundingClientRect().right > innerWidth).map((e) => e.outerHTML),
    );
  expect(cutOff).toEqual([]);
  await app.expectVisible("#primary");
  await app.showTab("editor");
  await app.expectVisible(".code-editor");
  await app.expectAccessible();
  await app.showTab("terminal-1");
  await app.expectVisible('[data-term="1"]');
  await app.expectAccessible();
});
