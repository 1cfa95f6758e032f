// The Storage view of a running cluster.

import type { App } from "./support/app";
import { JOURNEY, LAPTOP, expect, test } from "./support/fixtures";

const bytes = async (app: App, cell: string) => Number(await app.attribute(`[data-cell="${cell}"]`, "data-bytes"));

const showTab = (app: App, name: string) => app.click(`.tabbed-detail .segmented :text("${name}")`);

/** Presses a button that types a command, and returns its output once the backend has committed the effect. */
async function maintain(app: App, selector: string) {
  await app.click(selector);
  const output = await app.finish();
  await app.advance(1000);
  return output;
}

test("the keyboard selects pages, and the buttons compact, defragment and save", JOURNEY, async ({ open }) => {
  const app = await open({ view: "storage" });
  expect(await app.run('for i in $(seq 10); do etcdctl put /app/big "$(seq 20000)"; done | wc -l; sleep 1')).toBe("10");
  expect(await bytes(app, "in-use")).toBeGreaterThan(1_080_000);
  await app.expectText(".view-headline", /Old revisions take 1\.\d\sMB of this [12]\.\d\sMB file/);
  await app.expectAccessible(".main");
  await showTab(app, "Space");
  expect(await app.text(".listing li")).toContain("app");

  await app.press("Home", ".page-grid");
  await app.expectVisible('.page-detail[data-page="0"]');
  await app.press("ArrowRight");
  await app.expectVisible('.page-grid[aria-valuetext="Page 1: meta"]');

  await showTab(app, "Maintenance");
  expect(await maintain(app, '[data-do="compact"]')).toMatch(/compacted revision \d+/);
  await app.advanceUntil(async () => (await bytes(app, "in-use")) < 1_000_000);
  expect(await bytes(app, "size")).toBeGreaterThan(1_080_000);
  await app.expectText(".view-headline", /^Free pages take/);
  await maintain(app, '[data-do="defragment"]');
  expect(await bytes(app, "size")).toBeLessThan(1_000_000);
  await app.expectText('[data-cell="earlier-size"]', /earlier size: \d\.\d\sMB/);

  const snapshot = await app.download(await app.viewMenuItem("save-snapshot"));
  expect(snapshot.name).toMatch(/^m1-revision-\d+\.db$/);
  expect(snapshot.bytes.length % 4096).toBe(32);

  await showTab(app, "Space");
  await app.select('[data-do="listing"]', { label: "Largest keys" });
  await app.click('.listing button:text-is("/app/big")');
  await app.expectText(".key-row.on", "big");
});

test("the buttons recover from NOSPACE", async ({ open }) => {
  const app = await open({ ...LAPTOP, view: "storage" });
  await app.run(
    "sed -i 's#^    - etcd$#&\\n    - --quota-backend-bytes=2000000#' /etc/kubernetes/manifests/etcd*.yaml",
  );
  // The members are healthy until the kubelet restarts them with the new quota.
  await app.advanceTo(".file-sizes", /Quota\s+2\.0\sMB/);
  await app.run("until etcdctl endpoint health --cluster; do sleep 1; done");
  await app.run('while etcdctl put /junk "$(seq 20000)" 2>/dev/null; do :; done | tail -1; sleep 1');
  await app.expectText('[data-cell="alarm"]', /NOSPACE on m\d/);

  expect(await maintain(app, '[data-do="compact"]')).toMatch(/compacted revision \d+/);
  for (const n of [1, 2, 3]) {
    await app.click(`.storage .segmented button:text-is("m${n}")`);
    const output = await maintain(app, `[data-do="defragment"][title$="etcd${n}:2379"]`);
    expect(output).toContain(`Finished defragmenting etcd member[https://etcd${n}`);
    if (n === 1) await app.expectText('[data-cell="larger"]', /m2 .*m3 /);
  }
  await maintain(app, '[data-do="disarm"]');
  await app.expectAbsent('[data-cell="alarm"]');
});
