// The Metrics view must agree with /metrics.

import { JOURNEY, expect, test } from "./support/fixtures";

test("the view matches /metrics", JOURNEY, async ({ open }) => {
  const app = await open({ view: "metrics" });
  await app.advanceTo(
    '[data-metric="etcd_request_duration_seconds"]',
    /p50\s+2.5\sms\s+p90\s+4.5\sms\s+p99\s+4.95\sms/,
  );
  await app.click('[data-metric="apiserver_resource_objects"] button');
  await app.expectAbsent(".metric-definition");
  await app.showTab("detail");
  await app.expectText(".detail", "apiserver_storage_objects, etcd_object_counts");
  // The definition's command prints the value in the legend.
  await app.click('.metrics .segmented button:text-is("Watch cache")');
  const watchers = '[data-metric="etcd_debugging_mvcc_watcher_total"]';
  await app.click(`${watchers} button`);
  await app.expectText(".detail", "grep ^etcd_debugging_mvcc_watcher_total");
  const output = await app.run(await app.text(app.locator(".detail code").last()));
  const [, count] = output.match(/^etcd_debugging_mvcc_watcher_total (\d+)$/m)!;
  await app.expectText(`${watchers} .chart-legend`, new RegExp(`m1\\s+${count}\\s`));
  await app.press("t", "#region-main");
  await app.expectText(`${watchers} tr`, new RegExp(`^m1\\s+${count}\\s`));
});

test("the charts share a cursor, mark a compaction and follow the theme", async ({ open }) => {
  const app = await open({ view: "metrics" });
  await app.run("sleep 2; etcdctl compact 2");
  await app.advanceTo(".chart-legend", /Compaction/);
  // In the first minute, a list takes the place of one chart.
  await app.expectText(".current-objects", /clusterroles\S*\s+\d+/);
  const plots = app.locator(".chart-plot:has(canvas)");
  const cursors = () => plots.evaluateAll((all) => all.map((plot) => plot.ariaValueNow));
  await app.press("Home", plots.first());
  expect(await cursors()).toEqual(Array(6).fill("0"));
  await app.press("ArrowRight");
  expect(await cursors()).toEqual(Array(6).fill("1"));
  await app.act(
    plots
      .nth(1)
      .locator(".u-over")
      .hover({ position: { x: 1, y: 20 } }),
  );
  expect(await cursors()).toEqual(Array(6).fill("0"));
  const picture = () => app.element(".chart-plot canvas").evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  const light = await picture();
  await app.menu("theme");
  expect((await picture()) === light).toBe(false);
});

test("the charts load although the browser's language is not a valid tag", async ({ newTab }) => {
  const app = await newTab();
  await app.page.addInitScript(() => Object.defineProperty(Navigator.prototype, "language", { value: "C" }));
  await app.goto("#view=metrics");
  await app.advanceTo(".metric canvas");
});
