// The illustrated article: on its own page, during the download, and in Learn.

import type { App } from "./support/app";
import { PHONE, expect, test } from "./support/fixtures";
import { currentScreen } from "./support/stepping";

const TITLE = "One write, illustrated";
const section = (id: string) => `[data-section="${id}"]`;
const link = (id: string) => `${section(id)} .illustrated-open a:visible`;
const ON = '.illustrated-switch [value="encrypted"]';

/** Holds the downloads of a module until the returned function says what becomes of them and of later ones. */
async function hold(app: App, module: "page" | "engine") {
  let decide!: (action: "continue" | "abort") => void;
  let decision = new Promise<"continue" | "abort">((resolve) => (decide = resolve));
  await app.page.context().route(`**/${module}-*.wasm`, async (route) => route[await decision]());
  return (action: "continue" | "abort") => {
    decide(action);
    decision = Promise.resolve(action);
  };
}

/** Opens the article from the loading screen, switches encryption on, and returns where a section then is. */
async function read(app: App) {
  const offer = app.page.getByRole("link", { name: "Read while you wait" });
  await expect(offer).toBeInViewport();
  await offer.click();
  await app.page.check(ON);
  await app.element(section("disk")).scrollIntoViewIfNeeded();
  return position(app);
}

const position = async (app: App) => ({
  top: (await app.element(section("disk")).boundingBox())!.y,
  isEncrypted: await app.element(ON).isChecked(),
});

test("without JavaScript, the switch and the fold work, and paper has both runs", async ({ browser, baseURL }) => {
  const page = await browser.newPage({ baseURL, javaScriptEnabled: false });
  await page.goto("./");
  await page.getByRole("link", { name: TITLE }).click();
  const disk = page.locator(`${section("disk")} figure:visible`);
  await expect(disk).toContainText("password");
  await page.getByRole("radio", { name: "On", exact: true }).check();
  await expect(disk).not.toContainText("password");
  await expect(page.locator(link("disk"))).toHaveAttribute("href", /#answer=one-write.disk.encrypted&/);
  await page.click("summary:visible");
  await expect(page.locator(".illustrated-bytes:visible")).toContainText("data.password");
  await page.emulateMedia({ media: "print" });
  await expect(disk).toHaveCount(2);
  await page.close();
});

for (const lang of ["en", "ko", "ja"]) {
  test(`it loads no application, fits 320 pixels and is accessible (${lang})`, async ({ newTab }) => {
    const app = await newTab({ width: 320, height: 568, dark: lang === "ko" });
    const requests: string[] = [];
    app.page.on("request", (request) => requests.push(request.url()));
    await app.page.goto(`learn/${lang}/one-write/`);
    await app.page.click("summary:visible");
    await app.expectAccessible();
    await app.page.check(ON);
    await app.expectAccessible();
    expect(await app.page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
    expect(requests.join()).not.toMatch(/\.wasm|\/(search|en|ko|ja|boot|worker)-/);
  });
}

test("it stays in place while the application loads, and a section opens its phase", async ({ newTab }) => {
  const app = await newTab(PHONE);
  const [page, engine] = [await hold(app, "page"), await hold(app, "engine")];
  await app.page.goto(app.baseUrl, { waitUntil: "domcontentloaded" });
  const before = await read(app);
  page("continue");
  await app.locator(".app").waitFor();
  await expect(app.locator(".reader progress")).toHaveAttribute("value", /^[1-9]\d?\./);
  await app.expectAccessible(".reader > header");
  engine("continue");
  await app.expectVisible(app.page.getByRole("button", { name: "The playground is ready" }));
  await app.settled();
  expect(await position(app)).toEqual(before);

  await app.click(link("encrypt"));
  await app.expectAbsent(".reader");
  await app.expectText(".scenario-bar", TITLE);
  expect(await currentScreen(app)).toBe("encrypt");
  await app.expectText(".main", "aescbc");
  await app.showTab("editor");
  await app.expectText(".cm-content", "password: aHVudGVyMg==");
  await app.page.goBack();
  await expect(app.locator(ON)).toBeChecked();
  await expect(app.locator(link("encrypt"))).toBeInViewport();
});

test("a section that is chosen before the application runs opens once it does", async ({ newTab }) => {
  const app = await newTab();
  const page = await hold(app, "page");
  await app.page.goto(`${app.baseUrl}#lang=ko`, { waitUntil: "domcontentloaded" });
  await app.page.click(".first-screen [data-to-learn]");
  await app.page.click(link("replicate"));
  await app.expectVisible(".first-screen.elsewhere progress");
  await app.page.click(".first-screen .loading [data-to-learn]:visible");
  await expect(app.locator(link("replicate"))).toBeInViewport();
  await app.page.click(link("replicate"));
  page("continue");
  await app.act(app.locator(".scenario-bar").waitFor());
  await app.expectText(".scenario-bar", "그림으로 보는");
  expect(await currentScreen(app)).toBe("replicate");
});

test("while a section of its own page is loading, the article opens at that section", async ({ newTab }) => {
  const app = await newTab(PHONE);
  await hold(app, "page");
  await app.page.goto(`${app.baseUrl}#answer=one-write.store.encrypted`, { waitUntil: "domcontentloaded" });
  await app.page.getByRole("link", { name: "Read while you wait" }).click();
  await expect(app.locator(ON)).toBeChecked();
  await expect(app.locator(`${section("store")} h2, ${section("store")} h3`)).toBeInViewport();
});

for (const module of ["page", "engine"] as const) {
  test(`if the download of the ${module} fails, it stays readable and offers to try again`, async ({ newTab }) => {
    const app = await newTab({ expectedErrors: /page-|engine-|fetch|ERR_FAILED/ });
    const decide = await hold(app, module);
    await app.page.goto(app.baseUrl, { waitUntil: "domcontentloaded" });
    if (module === "engine") await app.locator(".app").waitFor();
    const before = await read(app);
    decide("abort");
    await app.expectVisible('.reader [data-when="failed"]');
    expect(await position(app)).toEqual(before);
    decide("continue");
    await app.page.click('[data-reader="retry"]');
    await app.expectVisible('.reader [data-when="ready"]');
    expect(await position(app)).toEqual(before);
    await app.click('.reader [data-when="ready"]');
    await app.expectVisible('.app[data-ready="true"] .start');
  });
}

test("the single file has it in Learn, and every section opens what it shows", async ({ open }) => {
  const app = await open({ singleFile: true });
  await app.click(app.page.getByRole("link", { name: TITLE }));
  const [revision, page] = await Promise.all(
    [`${section("store")} dt:visible`, `${section("disk")} figcaption:visible`].map((s) => app.element(s).innerText()),
  );
  const phases = ["request", "admission", "key", "encode", "encrypt", "replicate", "store", "respond", "notify"];
  for (const id of [...phases, "read", "disk"]) {
    await app.click(link(id));
    if (id === "disk") await app.expectText(".storage .detail-panel h2", page.match(/Page \d+/)![0]);
    else expect(await currentScreen(app)).toBe(id === "read" ? "decode" : id);
    if (id === "store") await app.expectText(".outcome-line", `revision ${revision}`);
    await app.click(".scenario-bar b a");
    await expect(app.locator(link(id))).toBeFocused();
  }
  await app.click(ON);
  await app.click(link("store"));
  await app.click(".scenario-bar b a");
  await expect(app.locator(ON)).toBeChecked();
  await expect(app.locator(`${section("store")} h3`)).toBeInViewport();
});

test("its file leaves the editor with its cluster", async ({ app }) => {
  await app.click(app.page.getByRole("link", { name: TITLE }));
  await app.click(link("encode"));
  await app.expectText(".cm-content", "kind: Secret");
  await app.do("own");
  await app.expectText(".cm-content", "name: dnsutils");
});
