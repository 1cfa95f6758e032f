// Measures how soon the page is visible and usable.

import type { Page } from "@playwright/test";

type Timings = { frame: number; usable: number };
declare let timings: Promise<Timings>;

/** Runs in the page. Records when the frame is painted, and when the main button and the prompt are ready. */
function recordTimings() {
  const terminal = () => document.querySelector<HTMLElement & { terminalText?(): string }>("[data-term]");
  const usable = () => document.querySelector("#primary:enabled") && terminal()?.terminalText?.().includes("$");
  const timings = new Promise<Timings>((resolve) => {
    const timer = setInterval(() => {
      const [paint] = performance.getEntriesByName("first-contentful-paint");
      if (!paint || !usable()) return;
      resolve({ frame: paint.startTime, usable: performance.now() });
      clearInterval(timer);
    }, 20);
  });
  Object.assign(globalThis, { timings });
}

/** Opens a URL, and returns the times in ms from the start of the navigation. */
export async function timeLoading(page: Page, url: string) {
  await page.addInitScript(recordTimings);
  await page.goto(url);
  return page.evaluate(() => timings);
}
