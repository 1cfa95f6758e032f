// The bundled fonts, when they arrive at once, late or never.

import type { Page } from "@playwright/test";
import type { App } from "./support/app";
import { LAPTOP, PHONE, expect, test } from "./support/fixtures";
import { layoutShift } from "./support/layout-shift";

const FONTS = "**/*.woff2";

const statuses = (page: Page) =>
  page.evaluate(() =>
    [...document.fonts].filter(({ family }) => /Inter|JetBrains/.test(family)).map(({ status }) => status),
  );

/** Holds the fonts. The returned function lets them through, and resolves when the page has them. */
async function holdFonts(page: Page) {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(FONTS, (route) => released.then(() => route.continue()));
  return async () => {
    release();
    await page.evaluate(async () => void (await document.fonts.ready));
    expect(await statuses(page)).toEqual(["loaded", "loaded"]);
  };
}

for (const singleFile of [false, true]) {
  test(`the ${singleFile ? "single file" : "site"} has both fonts`, async ({ open }) => {
    expect(await statuses((await open({ singleFile })).page)).toEqual(["loaded", "loaded"]);
  });
}

for (const [device, size] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  for (const path of ["./", "learn/en/one-write/"]) {
    test(`on a ${device}, ${path} is readable before the fonts arrive, and then barely moves`, async ({ newTab }) => {
      const { page } = await newTab(size);
      const release = await holdFonts(page);
      // Keeps the first screen.
      await page.route("**/*.wasm", () => {});
      await page.goto(path, { waitUntil: "domcontentloaded" });
      await page.waitForFunction(() => performance.getEntriesByName("first-contentful-paint").length > 0);
      const before = await layoutShift(page);
      await release();
      expect((await layoutShift(page)) - before).toBeLessThan(0.02);
    });
  }
}

test("a terminal that has opened before its font is fitted again", async ({ newTab, open }) => {
  const grid = async (app: App) => ({
    screen: await app.element(".xterm-screen").boundingBox(),
    row: await app.element(".xterm-rows > div").boundingBox(),
  });
  const expected = await grid(await open(LAPTOP));
  const app = await newTab(LAPTOP);
  const release = await holdFonts(app.page);
  await app.page.goto(app.baseUrl, { waitUntil: "domcontentloaded" });
  await app.element(".xterm-rows > div").waitFor();
  expect(await grid(app)).not.toEqual(expected);
  await release();
  await app.settled();
  expect(await grid(app)).toEqual(expected);
});

test("if the fonts fail to load, everything works without them", async ({ newTab }) => {
  const app = await newTab({ ...LAPTOP, expectedErrors: /\.woff2|Failed to fetch/ });
  await app.page.route(FONTS, (route) => route.abort());
  await app.goto("");
  expect(await statuses(app.page)).toEqual(["error", "error"]);
  await app.run("kubectl create configmap hello");
  expect(await app.terminal()).toContain("configmap/hello created");
  await app.expectText(".main", "default/hello");
  await app.expectAccessible();
  await app.click('[data-do="menu"]');
  expect((await app.download('[data-menu="picture"]')).name).toBe("etcdscope-overview.png");
});
