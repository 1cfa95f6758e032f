// The Metrics view must agree with /metrics.

import { JOURNEY, expect, test } from "./support/fixtures";

test("the view matches /metrics", JOURNEY, async ({ open }) => {
  const app = await open({ view: "metrics" });
  await app.advanceTo(".chart-legend", /p50\s+2.5\sms\s+p90\s+4.5\sms\s+p99\s+4.95\sms/);
  await app.expectText(".view-headline b", /^Latency of etcd requests: 99% take at most 4.95\sms\.$/);
  await app.click('[data-metric="apiserver_resource_objects"]');
  await app.expectText(".metric-definition", "apiserver_storage_objects, etcd_object_counts");
  // The definition's command prints the value in the legend.
  await app.click('.chart-controls button:text-is("Watch cache")');
  await app.click('[data-metric="etcd_debugging_mvcc_watcher_total"]');
  const output = await app.run(await app.text(app.locator(".metric-definition code").last()));
  const [, count] = output.match(/^etcd_debugging_mvcc_watcher_total (\d+)$/m)!;
  await app.expectText(".chart-legend", new RegExp(`m1\\s+${count}\\s`));
  await app.press("t", "#region-main");
  await app.expectText(".metric tr", new RegExp(`^m1\\s+${count}\\s`));
});

test("the chart has a cursor, marks a compaction and follows the theme", async ({ open }) => {
  const app = await open({ view: "metrics" });
  await app.run("sleep 2; etcdctl compact 2");
  await app.advanceTo(".chart-legend", /Compaction/);
  // In the first minute, a list takes the place of one chart.
  await app.click('[data-metric="apiserver_resource_objects"]');
  await app.expectText(".current-objects", /clusterroles\S*\s+\d+/);
  await app.click('[data-metric="etcd_requests_total"]');
  const plot = app.locator(".chart-plot:has(canvas)");
  await app.press("Home", plot);
  await expect(plot).toHaveAttribute("aria-valuenow", "0");
  await app.press("ArrowRight");
  await expect(plot).toHaveAttribute("aria-valuenow", "1");
  await app.act(plot.locator(".u-over").hover({ position: { x: 1, y: 20 } }));
  await expect(plot).toHaveAttribute("aria-valuenow", "0");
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
