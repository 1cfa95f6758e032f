// The Guarantees panel. The native tests cover each safeguard and the verdicts.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { clock, showView, soon, speed, stepTo } from "./browser.mjs";
import { begin, lessonById } from "./lessons.mjs";

test("a stale read is drawn, links to its request, and the missing safeguard shows in every view", async () => {
  // The lesson opens the panel on a cluster without an API server, so the read is a client's of etcd.
  const { page, context, errors } = await begin(lessonById("stale-read"), "en-US");
  await speed(page, "1000");
  await page.click('[data-safeguard="read-index"]');
  await page.waitForSelector('[data-safeguard="read-index"]:not(:checked)');
  await page.click('[data-workload="start"]');
  await page.click('[data-do="isolate-m3"]');
  await page.waitForSelector('[data-do="reconnect-m3"]');
  const isolated = await clock(page);
  await soon(async () => assert.ok((await clock(page)) > isolated + 10), 90_000);
  await page.click('[data-workload="stop"]');

  await page.waitForSelector('[data-guarantee="linearizability"][data-verdict="violated"]', { timeout: 90_000 });
  assert.equal(await page.locator('[data-verdict="passed"]').count(), 5);
  assert.match(await page.innerText(".gt-operation.marked code"), /^get → /);
  assert.deepEqual(await violations(page), []);
  await page.click('[data-do="open-request"]');
  await page.waitForSelector('#primary:has-text("Next: ReadIndex")');
  await stepTo(page, "read-index");
  await page.waitForSelector('[data-cell="now"]:has-text("ReadIndex is switched off")');

  await showView(page, "keys");
  assert.match(await page.innerText('[data-cell="safeguards"]'), /Safeguards switched off: ReadIndex\./);
  await page.click('[data-do="restore-safeguards"]');
  await page.waitForSelector('[data-cell="safeguards"]', { state: "detached" });

  // The run began without ReadIndex.
  await showView(page, "raft");
  await page.click('[data-do="rewind-workload"]');
  await page.waitForSelector("[data-verdict]", { state: "detached" });
  await page.waitForSelector('[data-safeguard="read-index"]:not(:checked)');
  await page.waitForSelector('[data-workload="start"][aria-disabled="false"]');
  assert.deepEqual(errors, []);
  await context.close();
});
