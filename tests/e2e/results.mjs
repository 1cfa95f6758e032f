// Helpers for class results. ETCDSCOPE is the path of the native program, built from the same sources as the page.

import { execFile } from "node:child_process";
import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

// Runs the native program and returns its output.
export const etcdscope = async (...args) => (await promisify(execFile)(process.env.ETCDSCOPE, args, { maxBuffer: 64 << 20 })).stdout;

// Writes `{name: contents}` to a new directory and returns its path.
export async function directory(files) {
  const dir = await mkdtemp(join(tmpdir(), "etcdscope-"));
  for (const [name, contents] of Object.entries(files)) await writeFile(join(dir, name), contents);
  return dir;
}

// Returns the result file of a lesson's solution, under a learner's name.
export const solve = async (path, learner) => JSON.stringify({ ...JSON.parse(await etcdscope("lesson", "solve", path)), learner });

// Drops `{name: contents}` on the class results.
export async function drop(page, files) {
  const list = Object.entries(files).map(([name, contents]) => [name, Buffer.from(contents).toString("base64")]);
  await page.locator(".class-results").evaluate((target, list) => {
    const dataTransfer = new DataTransfer();
    for (const [name, base64] of list) dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))], name));
    target.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, list);
}

// Waits until `count` files have been graded.
export const graded = (page, count) => page.waitForSelector(`[data-cell="grading"]:has-text("${count} file")`, { timeout: 120_000 });

// Presses a button and returns the text of the file that it downloads.
export async function download(page, selector) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.click(selector)]);
  return readFile(await file.path(), "utf8");
}

// Returns the text of the cells of each row.
export const cells = (page, rows) => page.locator(rows).evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent.trim())));
