// Measures how far a page's content has moved by itself.

import type { Page } from "@playwright/test";

/** Returns the sum of the page's layout shifts, as Web Vitals defines them, up to the next frame. */
export const layoutShift = (page: Page) =>
  page.evaluate(async () => {
    await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type: "layout-shift", buffered: true });
    const shifts = observer.takeRecords() as (PerformanceEntry & { value: number })[];
    return shifts.reduce((sum, { value }) => sum + value, 0);
  });
