// One journey through the page in WebKitGTK and in Firefox. tests/e2e checks the details, in Chromium.

import { fileURLToPath } from "node:url";
import { expect } from "@playwright/test";
import { PRIMARY } from "../e2e/support/app";
import { CONTINUE } from "../e2e/support/lessons";
import { CONTROL, type Tab, test } from "./tab";
import { BROWSERS } from "./webdriver";

const VIEWS = "changes keys bytes raft cache encryption storage metrics sizing overview".split(" ");
const SINGLE_FILE = new URL("../../dist/etcdscope.html", import.meta.url).href;
const SNAPSHOT = fileURLToPath(new URL("../golden/snapshots/kubernetes.db.zip", import.meta.url));
const SEARCH = ".top .search-field";

/** Steps through a command's request until the panel is about the phase `last`, and then lets it finish. */
async function stepThrough(tab: Tab, line: string, last: string) {
  for (const control of [".status", '[data-do="pause"]', '[data-do="close-panel"]']) await tab.click(control);
  await tab.enter(line);
  for (let steps = 0, phase = ""; phase !== last; steps++) {
    expect(steps, `steps to ${last}`).toBeLessThan(12);
    await tab.click(PRIMARY);
    phase = await tab.read(".detail-panel", "attribute", "data-screen");
    await tab.screenshot(`${line.split(" ")[1]}-${steps}-${phase}`);
  }
  for (const control of [".status", '.sheet [data-do="run"]', '[data-do="close-panel"]']) await tab.click(control);
  await tab.evaluate(() => etcdscope.advance(1000));
}

/** Returns the elements that have a horizontal scroll bar. */
function scrollingSideways() {
  const scrolls = (e: Element) => e.scrollWidth > e.clientWidth && /auto|scroll/.test(getComputedStyle(e).overflowX);
  const found = [...document.querySelectorAll("#region-main, #region-main *, .lesson, .lesson *")].filter(scrolls);
  return found.map((e) => `${e.className} by ${e.scrollWidth - e.clientWidth} px`);
}

async function openViews(tab: Tab, size: "wide" | "narrow") {
  await tab.resize(size === "wide" ? 1366 : 450, 850);
  for (const view of VIEWS) {
    if (size === "narrow") await tab.click("[data-do=views]");
    await tab.click(`[data-view=${view}]`);
    await tab.screenshot(`${size}-${view}`);
    expect(await tab.evaluate(() => location.hash)).toContain(`view=${view}`);
    expect.soft(await tab.evaluate(scrollingSideways), `${size} ${view}`).toEqual([]);
    if (view === "metrics") expect(await tab.shows(".metric canvas")).toBe(true);
  }
}

async function playTour(tab: Tab) {
  const run = '.lesson [data-offer="run"]';
  const [solution, option] = ['.lesson [data-do="solution"]', '.lesson [data-option="2"]'];
  // Scripts cannot type into the editor in every browser, so they use the buttons for a touch screen.
  const tap = () => tab.evaluate(() => document.querySelector<HTMLElement>('[data-offer="tap"]')!.click());
  const enter = () =>
    tab.evaluate(() => {
      const field = document.querySelector<HTMLInputElement>('[data-do="value"]')!;
      field.value = document.querySelector(".lesson .solution code")!.textContent!;
      field.dispatchEvent(new InputEvent("input", { bubbles: true }));
    });
  const steps = [
    [tap],
    [option, tap, solution, enter, '[data-do="check"]'],
    ['.picture [data-do="crash-m1"]', run],
    [option, run],
  ];
  await tab.click('[data-do="home"]');
  await tab.click('[data-do="start-lesson"]');
  for (const [index, clicks] of steps.entries()) {
    for (const target of clicks) {
      await (typeof target === "string" ? tab.click(target) : target());
      await tab.evaluate(() => etcdscope.advance(10_000));
    }
    await tab.screenshot(`tour-${index + 1}`);
    expect.soft(await tab.evaluate(scrollingSideways), `step ${index + 1}`).toEqual([]);
    await tab.click(CONTINUE);
  }
  expect(await tab.read(".recap .term", "css", "text-decoration-style"), "a glossary term").toBe("dotted");
}

async function expectStored(tab: Tab, marker: string) {
  await tab.enter(`kubectl get cm a -o jsonpath=${marker}-{.data.color}`);
  expect(await tab.terminal()).toContain(`${marker}-teal`);
}

/** Each browser has its own format of stack traces, by which the page recognizes its errors. */
async function expectErrorNotice(tab: Tab) {
  await tab.evaluate(() => {
    setTimeout(Reflect.get(etcdscope, "random"), 0, -1);
    return new Promise<void>((done) => addEventListener("error", () => done()));
  });
  expect(await tab.texts("#error-notice")).toEqual([expect.stringContaining("RangeError")]);
}

for (const engine of BROWSERS) {
  test.describe(() => {
    test.use({ engine });

    test(engine, async ({ tab }) => {
      await tab.goto("");
      await tab.resize(1366, 850);
      await tab.screenshot("start");

      await test.step("step through a write and a read", async () => {
        await stepThrough(tab, "kubectl create cm a --from-literal=color=teal", "store");
        expect(await tab.terminal()).toContain("configmap/a created");
        await stepThrough(tab, "kubectl get cm a", "decode");
      });
      await test.step("open every view", async () => {
        await tab.enter("kubectl create deployment a-name-that-is-wider-than-a-select --image=nginx");
        await tab.evaluate(() => etcdscope.advance(10_000));
        await openViews(tab, "narrow");
        await openViews(tab, "wide");
      });
      await test.step("reload", async () => {
        await tab.reload();
        await expectStored(tab, "reloaded");
      });
      const link = await test.step("share, and open the pasted link", async () => {
        await tab.click('[data-do="share"]');
        expect(await tab.texts("[data-link]")).toEqual([expect.stringContaining("Link copied")]);
        await tab.type(SEARCH, `${CONTROL}v`);
        const pasted = await tab.read(SEARCH, "property", "value");
        await tab.goto(pasted);
        await expectStored(tab, "shared");
        await tab.click('[data-do="own"]');
        await tab.click(".notice[role=alert] .button:last-of-type");
        return new URL(pasted);
      });
      await test.step("play the tour", () => playTour(tab));
      await test.step("search", async () => {
        await tab.type(SEARCH, "base64");
        await tab.click('.search-results a[href$="secrets-base64"]');
        await tab.screenshot("answer");
        expect(await tab.evaluate(() => document.title)).toContain("Are Secrets encrypted");
      });
      await test.step("provoke an error", () => expectErrorNotice(tab));
      await test.step("open the single file from the disk", async () => {
        await tab.goto(`${SINGLE_FILE}#view=keys`);
        expect(await tab.texts(".key-row")).toContainEqual(expect.stringContaining("configmaps"));
        await expectErrorNotice(tab);
      });
      await test.step("open a snapshot and a link in the single file", async () => {
        await tab.goto(`${SINGLE_FILE}#view=storage`);
        await tab.upload('[data-do="open-snapshot"]', SNAPSHOT);
        expect(await tab.texts('[data-cell="verdict"] h2')).toEqual(["This backup was not fully checked."]);
        await tab.goto(SINGLE_FILE + link.hash);
        expect(await tab.shows('[data-do="own"]')).toBe(true);
      });
    });
  });
}
