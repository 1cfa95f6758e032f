// The Guarantees panel. The native tests cover each safeguard and the verdicts.

import { PRIMARY } from "./support/app";
import { JOURNEY, expect, test } from "./support/fixtures";
import { CONCLUSION, stepTo } from "./support/stepping";
import { memberFault, openTool } from "./support/raft";
import { pack } from "./support/teaching";

test("a stale read is drawn and links to its request, and every view names the cause", JOURNEY, async ({ open }) => {
  // The cluster has no API server, so the read is that of an etcd client.
  const step = "{text: A, stage: {view: raft, tab: guarantees}, actions: [{control: {workload: start-with-faults}}]}";
  const app = await open({
    path: pack(`format: 1\nid: a\ntitle: A\nworld: {kube: false, members: 3}\nsteps: [${step}]\n`),
  });
  const readIndex = app.locator('[data-safeguard="read-index"]');
  await app.click(readIndex);
  await expect(readIndex).not.toBeChecked();
  await app.click('[data-workload="start"]');
  // A rewind to the start of the run undoes only the last input at that event.
  await app.advance(100);
  // The lesson's step offers no faults.
  await app.do("all-controls");
  await app.do("close-tool");
  await memberFault(app, "m3", "isolate");
  await openTool(app, "guarantees");
  await app.advance(10_000);
  await app.click('[data-workload="stop"]');

  await app.advanceTo('[data-guarantee="linearizability"][data-verdict="violated"]');
  await expect(app.locator('[data-verdict="passed"]')).toHaveCount(5);
  await app.expectText(".guarantees-operation.marked code", /^get → /);
  await app.expectAccessible();
  await app.do("open-request");
  await app.expectText(PRIMARY, "Next: ReadIndex");
  await stepTo(app, "read-index");
  await app.expectText(CONCLUSION, "switched off");

  await app.showView("keys");
  await app.expectText('[data-cell="safeguards"]', "Safeguards switched off: ReadIndex.");
  await app.do("restore-safeguards");
  await app.expectAbsent('[data-cell="safeguards"]');

  // The run began without ReadIndex.
  await app.showView("raft");
  await app.do("rewind-workload");
  await app.expectAbsent("[data-verdict]");
  await expect(readIndex).not.toBeChecked();
  await app.expectVisible('[data-workload="start"][aria-disabled="false"]');
});
