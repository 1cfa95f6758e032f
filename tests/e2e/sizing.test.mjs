// The Sizing view. The runs are tiny; the figures themselves are tested natively.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { violations } from "./axe.mjs";
import { close, enter, open, showView, soon, terminal } from "./browser.mjs";

after(close);

const TINY = "#view=sizing&nodes=10&pods=20&duration-minutes=1&compaction-minutes=0";
const field = (name) => `.sz-form [name="${name}"]`;
const finished = (page, run) => page.waitForSelector(`[data-run="${run}"][data-done="true"]`, { timeout: 120_000 });
const cells = (page, selector) => page.$$eval(`${selector} tbody tr`, (rows) => rows.map((row) => [...row.cells].map((cell) => cell.textContent)));

test("a run is measured, projected, compared and exported", async () => {
  const { page, context, errors } = await open({ path: TINY });
  await page.fill(field("members"), "4");
  await page.waitForSelector('.sz-refusal:text("Enter an odd number from 1 to 5.")');
  await page.click('[data-do="sizing-run"]');
  await page.waitForSelector(`${field("members")}:focus`);
  await page.fill(field("members"), "1");
  await page.waitForSelector(".sz-refusal", { state: "detached" });
  await page.keyboard.press("Enter");
  await finished(page, 1);
  assert.match(await page.textContent('[data-cell="verdict"]'), /Without compaction, reaches the 2.15\sGB quota in about [\d.]+ days.*leases cause \d+%/);
  const keys = (await cells(page, '[data-cell="resources"]')).map(([name, count]) => `${name} ${count}`);
  assert.deepEqual(keys, ["nodes 10", "leases 10", "pods 20", "configmaps 1"]);
  await soon(async () => assert.equal(await page.locator(".sz-charts canvas").count(), 5));

  const [download] = await Promise.all([page.waitForEvent("download"), page.click('[data-do="sizing-csv"]')]);
  const rows = (await readFile(await download.path(), "utf8")).trim().split("\n").map((line) => line.split(","));
  assert.equal(rows.at(-1)[rows[0].indexOf("db_size_bytes")], await page.getAttribute('[data-cell="db-size"]', "data-bytes"));

  await page.fill(field("disk-latency-ms"), "50");
  await page.waitForURL(/disk-latency-ms=50/);
  await page.click('[data-do="sizing-run"]');
  await finished(page, 2);
  await page.selectOption('[name="compared"]', "1");
  await finished(page, 1);
  assert.deepEqual(await cells(page, '[data-cell="differences"]'), [["Disk latency, ms", "1", "50"]]);
  assert.deepEqual(await violations(page, false, ".main"), []);
  // Ten nodes renew one Lease per second.
  for (const [tab, text] of [["Projected", /× \(1\s×\s\d+\sB \+/], ["Quoted", /Medium50–200≤ 5,0003416 GB100 GB/]]) {
    await page.click(`.sz-tools .seg button:text("${tab}")`);
    await soon(async () => assert.match(await page.textContent(".sz-results"), text));
    assert.deepEqual(await violations(page, false, ".main"), []);
  }
  assert.deepEqual(errors, []);
  await context.close();
});

test("a run that is too large, cancelled or out of memory leaves the user's cluster intact", async () => {
  const { page, context, errors } = await open();
  await enter(page, 1, "etcdctl put /mine kept");
  await terminal(page, 1, /^OK/m);
  await showView(page, "sizing");
  await page.fill(field("pods"), "150000");
  await page.fill(field("pod-churn-percent"), "100");
  await page.waitForSelector('[data-cell="offer"]');
  await page.click('[data-do="sizing-run"]:text("Run smaller and project")');
  await soon(() => assert.equal(page.workers().length, 2));
  await page.click('[data-do="sizing-cancel"]');
  await page.waitForSelector('[data-cell="cancelled"]');
  await soon(() => assert.equal(page.workers().length, 1));

  // The next run gets 1 MB.
  await page.evaluate(() => {
    const { sizing } = etcdscope;
    etcdscope.sizing = (plan, _, listener) => ((etcdscope.sizing = sizing), sizing(plan, 1e6, listener));
  });
  await page.click('.sizing .seg button:text("Small")');
  await page.waitForURL(/tier=small$/);
  await page.fill(field("pods"), "20");
  await page.fill(field("duration-minutes"), "1");
  await page.waitForURL(/duration-minutes=1/);
  await page.click('[data-do="sizing-run"]');
  await page.click('[data-cell="out-of-memory"] [data-do="sizing-smaller"]');
  await finished(page, 3);
  assert.equal(await page.textContent('[data-cell="scaled"]'), "Measured on a smaller cluster: 13 nodes, 5 Pods.");

  await enter(page, 1, "etcdctl get /mine; kubectl get ns | grep -c load-");
  await terminal(page, 1, /^kept\n0$/m);
  assert.deepEqual(errors, []);
  await context.close();
});
