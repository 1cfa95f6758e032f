// The timeline above the transport.

import type { App } from "./support/app";
import { LAPTOP, expect, test } from "./support/fixtures";

/** Drags the playhead by `dx` px while a virtual second passes. Returns the time on its label, in seconds. */
async function drag(app: App, dx: number) {
  const { mouse } = app.page;
  const { x, y, width } = await app.box(".playhead rect");
  await mouse.move(x + width / 2, y + 30);
  await app.act(mouse.down());
  await app.act(mouse.move(x + width / 2 + dx, y + 30));
  await app.advance(1000);
  const label = await app.element(".playhead text").textContent();
  await app.act(mouse.up());
  return Number.parseFloat(label!);
}

test("dragging the playhead moves a running cluster to the time on its label", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.do("timeline");
  await app.advance(15_000);
  const earlier = await drag(app, -300);
  await app.expectVisible(".app.past.paused");
  // The label is cut to tenths, and the cluster stops at an event, of which there is one every 100 ms.
  expect(Math.abs((await app.state("now")) / 1e9 - earlier)).toBeLessThanOrEqual(0.1);
  expect(await app.page.evaluate(() => getSelection()!.toString())).toBe("");

  const later = await drag(app, 100);
  expect(later).toBeGreaterThan(earlier + 1);
  expect(Math.abs((await app.state("now")) / 1e9 - later)).toBeLessThanOrEqual(0.1);
});
