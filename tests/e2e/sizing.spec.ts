// The Sizing view. The runs are tiny; the figures themselves are tested natively.

import type { App } from "./support/app";
import { JOURNEY, expect, test } from "./support/fixtures";

const field = (name: string) => `.sizing-form [name="${name}"]`;

/** Waits for the outcome of a run, which `settled` does not. */
const outcome = (app: App, selector: string) => app.act(app.locator(selector).waitFor({ timeout: 300_000 }));
const finished = (app: App, run: number) => outcome(app, `[data-run="${run}"][data-done="true"]`);

test("a run is measured, projected, compared and exported", JOURNEY, async ({ open }) => {
  const app = await open({ path: "#view=sizing&nodes=10&pods=20&duration-minutes=1&compaction-minutes=0" });
  await app.expectText(".sizing-start", /10 nodes, 20 Pods, a 2.1\sGB quota, no compaction/);
  await app.do("sizing-parameters");
  await app.fill(field("members"), "6");
  await app.expectText(".sizing-form [role=alert]", "Enter a whole number from 1 to 5.");
  await app.do("sizing-run");
  await expect(app.locator(field("members"))).toBeFocused();
  await app.fill(field("members"), "1");
  await app.expectAbsent(".sizing-form [role=alert]");
  await app.press("Enter");
  await finished(app, 1);
  await app.expectText(".view-headline", /Without compaction, etcd would reach its 2.1\sGB quota in about [\d.]+ days/);
  const keys = (await app.cells(".sizing-detail tbody tr")).map(([name, count]) => `${name} ${count}`);
  expect(keys).toEqual(["nodes 10", "leases 10", "pods 20", "configmaps 1"]);
  await app.expectVisible(".sizing-charts canvas");

  const { text } = await app.download(await app.viewMenuItem("sizing-csv"));
  const rows = text
    .trim()
    .split("\n")
    .map((line) => line.split(","));
  const kilobytes = Math.round(Number(rows.at(-1)![rows[0].indexOf("db_size_bytes")]) / 1000);
  await app.expectText(".view-headline b", new RegExp(`^The database measures ${kilobytes}\\skB after 60 seconds`));

  await app.do("sizing-parameters");
  await app.fill(field("disk-latency-ms"), "50");
  await expect(app.page).toHaveURL(/disk-latency-ms=50/);
  await app.do("sizing-run");
  await finished(app, 2);
  await app.select('[name="compared"]', "1");
  await finished(app, 1);
  expect(await app.cells('[data-cell="differences"] tbody tr')).toEqual([["Disk latency, ms", "1", "50"]]);
  await app.expectAccessible(".main");
  // The charts share a cursor.
  const plots = app.locator(".chart-plot:has(canvas)");
  await app.press("Home", plots.first());
  await expect(plots.last()).toHaveAttribute("aria-valuenow", "0");
  // Ten nodes renew one Lease per second.
  const tabs = { Projected: /leases cause \d+%.*× \(1\s×\s\d+\sB \+/, Quoted: /Medium50–200≤ 5,0003416 GB100 GB/ };
  for (const [tab, text] of Object.entries(tabs)) {
    await app.click(`.sizing-detail .segmented button:text("${tab}")`);
    await expect(app.locator(".sizing-detail")).toHaveText(text);
    await app.expectAccessible(".main");
  }
});

test("a run that is too large, cancelled or out of memory leaves the user's cluster intact", async ({ app }) => {
  const { page } = app;
  await app.run("etcdctl put /mine kept");
  await app.showView("sizing");
  await app.do("sizing-parameters");
  await app.fill(field("pods"), "150000");
  await app.fill(field("pod-churn-percent"), "100");
  await app.expectVisible('[data-cell="offer"]');
  const started = page.waitForEvent("worker");
  await app.click('[data-do="sizing-run"]:text("Run smaller and project")');
  const closed = (await started).waitForEvent("close");
  await app.do("sizing-cancel");
  await app.expectText(".view-headline", "The run was cancelled.");
  await closed;
  expect(page.workers()).toHaveLength(1);

  // The next run gets 1 MB.
  await page.evaluate(() => {
    const { sizing } = etcdscope;
    etcdscope.sizing = (plan, _, listener) => {
      etcdscope.sizing = sizing;
      return sizing(plan, 1e6, listener);
    };
  });
  await app.tool("sizing-start");
  await app.click('[data-tier="small"]');
  await expect(page).toHaveURL(/tier=small$/);
  await app.do("sizing-parameters");
  await app.fill(field("pods"), "20");
  await app.fill(field("duration-minutes"), "1");
  await expect(page).toHaveURL(/duration-minutes=1/);
  await app.do("sizing-run");
  await outcome(app, '[data-do="sizing-smaller"]');
  await app.do("sizing-smaller");
  await finished(app, 3);
  expect(await app.text('[data-cell="scaled"]')).toBe("Measured on a smaller cluster: 13 nodes, 5 Pods.");
  expect(await app.run("etcdctl get /mine --print-value-only; kubectl get ns | grep -c load-")).toBe("kept\n0");
});

test("a question about latency is answered first", async ({ open }) => {
  const app = await open({ view: "sizing" });
  await app.click('[data-example="disk"]');
  await app.do("sizing-cancel");
  await app.do("sizing-parameters");
  await app.fill(field("pods"), "20");
  await app.fill(field("duration-minutes"), "1");
  await app.do("sizing-run");
  await finished(app, 2);
  await app.expectText(".view-headline b", /^A typical write takes \d{2,3}\.\d\sms\.$/);
  await app.expectText(".sizing-charts figcaption", "Commit latency");
});
