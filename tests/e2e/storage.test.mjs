// The Storage view of a running cluster.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { close, enter, launch, open, soon, terminal } from "./browser.mjs";

before(launch);
after(close);

const bytes = async (page, cell) => Number(await page.getAttribute(`[data-cell="${cell}"]`, "data-bytes"));

test("storage: the keyboard selects pages, and the buttons compact, defragment and save", async () => {
  const { page, context, errors } = await open({ view: "storage" });
  await enter(page, 1, "for i in $(seq 10); do etcdctl put /app/big \"$(seq 20000)\"; done | wc -l");
  await terminal(page, 1, /^10$/m);
  await soon(async () => assert.ok((await bytes(page, "in-use")) > 1_080_000));
  await soon(async () => assert.match(await page.locator(".listing li").first().innerText(), /app/));

  await page.locator(".page-grid").press("Home");
  await page.waitForSelector('.page-detail[data-page="0"]');
  await page.locator(".page-grid").press("ArrowRight");
  await page.waitForSelector('.page-grid[aria-valuetext="Page 1: meta"]');

  await page.click('[data-do="compact"]');
  await terminal(page, 1, /compacted revision \d+\s+.*\$/);
  await soon(async () => assert.ok((await bytes(page, "in-use")) < 1_000_000));
  assert.ok((await bytes(page, "size")) > 1_080_000);
  await page.click('[data-do="defragment"]');
  await soon(async () => assert.ok((await bytes(page, "size")) < 1_000_000));

  const [download] = await Promise.all([page.waitForEvent("download"), page.click('[data-do="save-snapshot"]')]);
  assert.match(download.suggestedFilename(), /^m1-revision-\d+\.db$/);
  assert.equal((await readFile(await download.path())).length % 4096, 32);

  await page.selectOption('[data-do="listing"]', { label: "Largest keys" });
  await page.click('.listing button:text-is("/app/big")');
  await page.waitForSelector('.kr.on:has-text("big")');
  assert.deepEqual(errors, []);
  await context.close();
});

test("storage: the buttons recover from NOSPACE", async () => {
  const { page, context, errors } = await open({ width: 1366, height: 650, view: "storage" });
  const quota = "sed -i 's#^    - etcd$#&\\n    - --quota-backend-bytes=2000000#' /etc/kubernetes/manifests/etcd*.yaml";
  await enter(page, 1, `${quota}; until etcdctl endpoint health --cluster; do sleep 1; done 2>/dev/null | wc -l; echo ready-$?`);
  await terminal(page, 1, /ready-0\s+.*\$/, 60_000);
  await enter(page, 1, 'while etcdctl put /junk "$(seq 20000)" 2>/dev/null; do :; done | tail -1; sleep 1; echo full-$?');
  await terminal(page, 1, /full-0\s+.*\$/, 60_000);
  await soon(async () => assert.match(await page.innerText('[data-cell="alarm"]'), /NOSPACE on m\d/));
  assert.ok((await page.locator(".limits .space-meter i").boundingBox()).height < 30, "the quota's bar stays in its meter");

  await page.click('[data-do="compact"]');
  await terminal(page, 1, /compacted revision \d+\s+.*\$/);
  for (const n of [1, 2, 3]) {
    await page.click(`.storage .seg button:text-is("m${n}")`);
    await page.click(`[data-do="defragment"][title$="etcd${n}:2379"]`);
    await terminal(page, 1, new RegExp(`Finished defragmenting etcd member\\[https://etcd${n}[^$]*\\$`));
    if (n === 1) await soon(async () => assert.match(await page.innerText('[data-cell="larger"]'), /m2 .*m3 /));
  }
  await page.click('[data-do="disarm"]');
  await page.waitForSelector('[data-cell="alarm"]', { state: "detached" });
  assert.deepEqual(errors, []);
  await context.close();
});
