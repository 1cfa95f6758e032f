// The pages under learn/, with the site under a subdirectory.

import { sectionScenarios } from "../../web/site/illustrated/scenarios";
import { readIllustrated } from "../../web/site/illustrated/sources";
import { readAnswers } from "../../web/site/sources";
import { JOURNEY, PHONE, expect, test } from "./support/fixtures";
import { expectStep, readExercises } from "./support/lessons";

const ANSWERS = readAnswers();
const SITE = "sub/path/";

test("every internal link leads to a file, an answer or a lesson", JOURNEY, async ({ baseURL }) => {
  const root = new URL(SITE, baseURL).href;
  const lessons = [...readExercises("lessons").values()].map((text) => /^id: (.*)$/m.exec(text)![1]);
  const scenarios = ANSWERS.filter(({ scenario }) => scenario).map(({ id }) => id);
  scenarios.push(...Object.keys(sectionScenarios(readIllustrated())).map((name) => `one-write.${name}`));
  const [files, fragments] = [new Set([root]), new Set<string>()];
  for (const file of files) {
    const response = await fetch(file, { method: file.endsWith("/") ? "GET" : "HEAD" });
    expect([response.status, file.startsWith(root)], file).toEqual([200, true]);
    for (const [, link] of (await response.text()).matchAll(/ (?:href|src)="(?!https:|data:)([^"]*)"/g)) {
      const [target, fragment] = new URL(link.replaceAll("&amp;", "&"), file).href.split("#");
      files.add(target);
      if (target === root) for (const param of fragment?.split("&") ?? []) fragments.add(param);
    }
  }
  const known = new RegExp(`^(lang=(en|ko|ja)|lesson=(${lessons.join("|")})|answer=(${scenarios.join("|")}))$`);
  expect([...fragments].filter((param) => !known.test(param))).toEqual([]);
  expect([...files].filter((file) => file.includes("/learn/"))).toHaveLength(3 * (ANSWERS.length + 2));
});

test("on a phone, an error message leads to its answer, its cluster and its lesson", JOURNEY, async ({ newTab }) => {
  const app = await newTab(PHONE);
  const { page } = app;
  await page.goto(`${SITE}learn/ko/`);
  await page.fill(".search-field", "W0102 reflector.go:561] watch ended with: too old resource version: 1201 (3458)");
  await app.expectVisible(".search-results li");
  await app.expectAccessible();
  await app.element(".search-results a").click();
  await page.waitForURL(/learn\/ko\/too-old-resource-version\/$/);
  await app.expectText(".article samp", "too old resource version");
  await page.click(".article-open a");
  await app.act(page.waitForURL(/answer=/));
  await app.expectText(".scenario-bar", /\p{sc=Hangul}/u);
  await app.expectVisible(".evidence");
  expect(await app.terminal()).toContain("too old resource version");
  await app.expectAccessible();
  await app.click(".scenario-bar [data-lesson]");
  await expectStep(app, 1);
});

test("without JavaScript, an answer is readable, dark on screen and light on paper", async ({ browser, baseURL }) => {
  const page = await browser.newPage({ baseURL, javaScriptEnabled: false, colorScheme: "dark" });
  await page.goto(SITE);
  await page.getByRole("link", { name: "Learn", exact: true }).click();
  await page.getByRole("link", { name: "Are Secrets encrypted in etcd" }).click();
  await expect(page.locator("mark")).toHaveText("hunter2");
  await expect(page.locator(".search-field")).toBeHidden();
  await expect(page.locator("body")).toHaveCSS("background-color", "rgb(12, 15, 21)");
  await page.emulateMedia({ media: "print" });
  await expect(page.locator("body")).toHaveCSS("background-color", "rgb(255, 255, 255)");
  await page.close();
});

test("a page has the icons that it shows, and no others", async ({ request }) => {
  const html = await (await request.get("learn/en/secrets-base64/")).text();
  const names = (pattern: RegExp) => [...html.matchAll(pattern)].map(([, name]) => name).sort();
  expect(names(/\[data-icon=(\w+)\]/g)).toEqual(["GraduationCap", "Play"]);
  expect(names(/ data-icon="(\w+)"/g)).toEqual(["GraduationCap", "Play"]);
});

test("an answer loads its search on first use, and registers no service worker", async ({ newTab }) => {
  const app = await newTab({ serviceWorker: true });
  const { page } = app;
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  await page.goto(`${SITE}learn/en/secrets-base64/`);
  expect(requests.join()).not.toMatch(/\.wasm|\/(search|en|boot)-/);
  await page.fill(".search-field", "<zzz onzzz=zzz>".repeat(7000));
  await app.expectText(".search-results", "No results");
  await page.press(".search-field", "Enter");
  await expect(app.locator(".search-results a")).toBeFocused();
  expect([page.url(), ...requests].join()).not.toContain("zzz");
  expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([]);
});

for (const lang of ["en", "ko", "ja"]) {
  test(`every answer fits a phone and is accessible (${lang})`, async ({ newTab }) => {
    const app = await newTab({ ...PHONE, dark: lang === "ko" });
    for (const { id } of ANSWERS) {
      await app.page.goto(`learn/${lang}/${id}/`);
      expect.soft(await app.page.evaluate(() => document.documentElement.scrollWidth), id).toBe(PHONE.width);
      await app.expectAccessible();
    }
  });
}
