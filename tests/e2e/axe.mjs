// Runs axe-core in the page and reports each violation's rule and element.

import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";

const source = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

// Checks the elements under `where`. With `colours`, checks only contrast.
export async function violations(page, colours = false, where = "html") {
  // The Content Security Policy blocks script tags, but not evaluation through the debugger.
  await page.evaluate(source);
  // The page can change between axe's reads of foreground and background, so confirm violations with a second run.
  const found = await once(page, colours, where);
  return found.length === 0 ? found : once(page, colours, where);
}

function once(page, colours, where) {
  return page.evaluate(async ([colours, where]) => {
    const result = await window.axe.run(where, {
      resultTypes: ["violations"],
      runOnly: colours ? { type: "rule", values: ["color-contrast"] } : ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    });
    return result.violations.map((v) => `${v.id} (${v.impact}): ${v.help}\n    ${v.nodes.slice(0, 3).map((n) => n.html.slice(0, 160) + " — " + n.any.concat(n.all, n.none).map((c) => c.message).join("; ")).join("\n    ")}`);
  }, [colours, where]);
}
