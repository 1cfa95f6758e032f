// Saving, resuming, exporting and merging lesson progress.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { close, enter, open, soon, terminal } from "./browser.mjs";

after(close);

const at = (page, step) => soon(async () => assert.equal(await page.locator(".lesson-progress").getAttribute("aria-valuenow"), step));
const list = async (page) => {
  await page.locator("body").press("l");
  await page.waitForSelector('[data-lesson="revisions"]');
};
const said = (page, pattern) =>
  page.waitForFunction((source) => new RegExp(source).test(document.querySelector('[data-lesson="revisions"]')?.textContent ?? ""), pattern.source);
const read = async (page, buffer) => {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click('[data-do="progressed"]')]);
  await chooser.setFiles({ name: "lessons.json", mimeType: "application/json", buffer });
};

test("a lesson resumes in the same and in another browser", async () => {
  const first = await open();
  let { page } = first;
  await list(page);
  await page.click('[data-lesson="revisions"]');
  await terminal(page, 1, /\$/);
  await page.click('.lesson .opt[data-option="2"]');
  await enter(page, 1, "for key in piyo piyo2 piyo3 piyo; do etcdctl put /test/$key $((n += 1)); done");
  await page.click('.lesson [data-do="on"]');
  await at(page, "2");
  await page.click('[data-do="leave"]');
  await said(page, /resume at step 2 of \d/);
  const [download] = await Promise.all([page.waitForEvent("download"), page.click('[data-do="progress"]')]);
  const file = await readFile(await download.path());
  assert.deepEqual(first.errors, []);
  await first.context.close();

  const second = await open();
  page = second.page;
  await list(page);
  await read(page, file.subarray(0, file.length >> 1));
  await page.waitForFunction(() => /not a lesson progress file, or it is damaged/.test(document.querySelector(".notice")?.textContent ?? ""));
  await read(page, file);
  await page.waitForSelector('[data-taken="1"]');
  await said(page, /resume at step 2 of \d/);

  // Importing older progress changes nothing.
  const less = JSON.parse(file);
  for (const claim of less.lessons[0].claims) claim.done = false;
  await read(page, Buffer.from(JSON.stringify(less)));
  await said(page, /resume at step 2 of \d/);

  // The cluster's state is restored.
  await page.click('[data-lesson="revisions"]');
  await page.waitForFunction(() => document.querySelector(".lesson-progress")?.getAttribute("aria-valuenow") === "2");
  await enter(page, 1, "etcdctl get /test/piyo --print-value-only");
  await terminal(page, 1, /\n4\n/);
  assert.deepEqual(second.errors, []);
  await second.context.close();
});

test("an answer given while controllers run survives leaving and resuming", async () => {
  const { page, context, errors } = await open();
  await list(page);
  await page.click('[data-lesson="conflict"]');
  await page.waitForSelector(".lesson-progress");
  await terminal(page, 1, /\$/);
  await enter(page, 1, "kubectl apply -f cm.yaml && kubectl get cm cm -o yaml | tee a.yaml > b.yaml");
  await page.click('.lesson [data-do="on"]');
  await page.click('.lesson .opt[data-option="2"]');
  await page.waitForSelector('.lesson .opt[data-option="2"][aria-pressed="true"]');
  await page.click('[data-do="leave"]');
  await page.click('[data-lesson="conflict"]');
  await page.waitForSelector('.lesson .opt[data-option="2"][aria-pressed="true"]');
  await at(page, "2");
  assert.deepEqual(errors, []);
  await context.close();
});

test("a reload stays at a completed step until the learner continues", async () => {
  const { page, context, errors } = await open({ width: 1366, height: 650, path: "#lesson=revisions" });
  await at(page, "1");
  await page.click('.lesson .opt[data-option="2"]');
  await enter(page, 1, "for key in piyo piyo2 piyo3 piyo; do etcdctl put /test/$key $((n += 1)); done");
  await page.waitForSelector('.lesson [data-do="on"]:enabled');
  await terminal(page, 1, /(OK\s+){4}.*\$$/);
  await page.reload();
  await page.waitForSelector('.lesson [data-do="on"]:enabled');
  await at(page, "1");
  await page.click('.lesson [data-do="on"]');
  await at(page, "2");
  assert.deepEqual(errors, []);
  await context.close();
});
