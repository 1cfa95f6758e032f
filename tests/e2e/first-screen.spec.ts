// The start screen in index.html, and how the application takes it over.

import type { App } from "./support/app";
import { LAPTOP, PHONE, expect, test } from "./support/fixtures";
import { expectStep } from "./support/lessons";

/** Opens the site, and holds the download of a module. Returns the function that lets it finish. */
async function openWithout(app: App, module: "page" | "engine", path = "") {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await app.page.context().route(`**/${module}-*.wasm`, (route) => released.then(() => route.continue()));
  await app.page.goto(app.baseUrl + path, { waitUntil: "domcontentloaded" });
  await app.expectVisible(module === "page" ? ".first-screen progress" : ".app");
  return () => {
    release();
    return app.act(app.locator(".app").waitFor());
  };
}

const SCREENS = [
  { ...LAPTOP, locale: "en" },
  { width: 1920, height: 1080, locale: "ja", dark: true },
  { width: 1024, height: 768, locale: "en" },
  { ...PHONE, locale: "ko" },
  { ...PHONE, locale: "en" },
];
for (const screen of SCREENS) {
  test(`the application takes over without a jump (${screen.width}, ${screen.locale})`, async ({ newTab }) => {
    const app = await newTab(screen);
    const layout = () =>
      app.locator(".start :is(h2, p, .button, .tile, .process > b, .picture-title > b)").evaluateAll((all) =>
        all.map((element) => {
          const { x, y } = element.getBoundingClientRect();
          return { text: element.textContent, x, y };
        }),
      );
    const finish = await openWithout(app, "page");
    await expect(app.locator("html")).toHaveAttribute("data-theme", screen.dark ? "dark" : "light");
    await app.expectAccessible();
    const before = await layout();
    expect(before).toHaveLength(11);
    await finish();
    // Within a pixel.
    const near = (value: number) => expect.closeTo(value, -0.3);
    expect(await layout()).toEqual(before.map(({ text, x, y }) => ({ text, x: near(x), y: near(y) })));
  });
}

for (const module of ["page", "engine"] as const) {
  test(`the last click during the download of the ${module} is remembered`, async ({ newTab }) => {
    const choose = async (...names: string[]) => {
      const app = await newTab();
      const finish = await openWithout(app, module);
      for (const name of names) await app.locator(".start button", name).click();
      await app.expectText(".start-status", "Starts after loading");
      await finish();
      return app;
    };
    await expectStep(await choose("Watch an example", "Conflict", "tour"), 1);
    await (await choose("tour", "Watch an example", "Conflict")).advanceTo(".outcome-line.failed");
  });
}

test("Learn needs no engine, and its lesson waits for one", async ({ newTab }) => {
  const app = await newTab();
  const finish = await openWithout(app, "engine", "#learn=secrets-base64");
  await app.page.click(".article [data-to-lesson]");
  await app.expectVisible('[data-cell="launch"]');
  await finish();
  await expectStep(app, 1);
});

test("a failed download of the page is reported", async ({ newTab }) => {
  const app = await newTab({ expectedErrors: /page-|fetch/ });
  await app.page.route("**/page-*.wasm", (route) => route.abort());
  await app.page.goto(app.baseUrl);
  await app.expectVisible(app.page.getByRole("alert").getByRole("button", { name: "Reload" }));
});
