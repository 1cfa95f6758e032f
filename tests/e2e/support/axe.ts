// Runs axe-core in the page.

import type { Page } from "@playwright/test";
import type * as Axe from "axe-core";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";

declare const axe: typeof Axe;

const SCRIPT = createRequire(import.meta.url).resolve("axe-core/axe.min.js");
const TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

/** Returns the rule and the first elements of each violation under `selector`. */
export async function violations(page: Page, selector: string, contrastOnly: boolean) {
  // The Content Security Policy blocks script tags, but not evaluation through the debugger.
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(await readFile(SCRIPT, "utf8"));
  const runOnly = contrastOnly ? ["color-contrast"] : TAGS;
  return page.evaluate(
    async ({ selector, runOnly }) => {
      const { violations } = await axe.run(selector, { resultTypes: ["violations"], runOnly });
      return violations.map(({ id, nodes }) => ({
        id,
        nodes: nodes.slice(0, 3).map((node) => `${node.html.slice(0, 160)}: ${node.failureSummary}`),
      }));
    },
    { selector, runOnly },
  );
}
