// The Watch cache view must agree with what commands in the terminal report.

import { RESTART_MS } from "./support/app";
import { JOURNEY, expect, test } from "./support/fixtures";

test("lists with different resourceVersions, and a 410", JOURNEY, async ({ open }) => {
  const app = await open({ view: "cache" });
  await app.expectVisible(".ring");
  await app.select(".wc select.pick", "namespaces");
  await app.expectText(".storetext", "kube-public");
  // A closed watch shows the reason. The cache is not updated while the reflectors are paused.
  await app.run("timeout 1 kubectl get ns -w");
  await app.advanceTo(".watcher.gone", /kubectl.*closed .* ago: client disconnected/s);
  await app.do("hold-reflector");
  expect(await app.run("kubectl create ns aaa")).toBe("namespace/aaa created");
  await app.advance(1000);
  expect(await app.text(".storetext")).not.toContain("aaa");
  await app.do("hold-reflector");
  await app.advanceTo(".storetext", /aaa/);

  const send = async (row: number) => {
    await app.click(app.locator(".read-variants .btn").nth(row));
    await app.finish();
  };
  // Without resourceVersion, the cache first gets the current revision from etcd. With 0, it responds immediately.
  await send(0);
  await app.expectText(
    ".read-detail .facts",
    "The namespaces watch cache. Only the current revision was read from etcd",
  );
  await send(1);
  await app.expectText(".read-detail .facts", /state at revision \d+, which may be stale/);

  // A future revision and one evicted from the ring return upstream's errors.
  await send(4);
  await app.expectText(".read-detail .err", /Too large resource version: 999999, current: \d+/);
  await app.do("restart-server");
  await app.advance(RESTART_MS);
  await send(5);
  await app.expectText(".read-detail .err", /too old resource version: \d+ \(\d+\)/);
  const [, oldest] = (await app.text(".read-detail .err code")).match(/\((\d+)\)/)!;
  await app.expectText(".wc .ph", `a watch can start at ${oldest}`);

  // The table has an event for each filled slot of the ring.
  await app.select(".wc select.pick", "configmaps");
  await app.expectText(".storetext", /defaul.*ca\.crt/);
  const slots = await app.locator(".ring .slot:not(.free)").count();
  await app.press("Escape");
  await app.click(app.locator(".wc .seg button").nth(1));
  await expect(app.element(".wcbody > section").locator("table").nth(1).locator("tbody tr")).toHaveCount(slots);
});
