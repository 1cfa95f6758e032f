// Kills the leader during an apply, at each stage from client txn to apply. The command must end as it could upstream, another
// member must become leader, and acknowledged writes must survive.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { at, byStage, close, enter, open, soon, stepTo, terminal } from "./browser.mjs";

after(close);

for (const stage of ["client-txn", "propose", "append", "quorum", "commit", "apply"]) {
  test(`the leader dies at ${stage}`, async () => {
    const { page, context, errors } = await open();
    await page.waitForFunction(() => document.querySelectorAll(".tbl tr").length > 3);
    await byStage(page);
    await stepTo(page, stage);
    const leader = (await page.textContent('[data-do="crash-leader"]')).match(/m\d/)[0];
    await page.click('[data-do="crash-leader"]');
    await page.locator('.transport [data-do="run"]').click();
    const shown = await terminal(page, 1, /pod\/dnsutils created|Error from server|error: /, 60_000);
    await page.waitForFunction(() => /is the leader of term \d+/.test(document.querySelector('[data-cell="story"]')?.textContent ?? ""), undefined, { timeout: 60_000 });
    await soon(async () => {
      assert.match(await page.textContent('[data-cell="story"]'), new RegExp(`${leader} has crashed`));
      assert.match(await page.textContent('[data-cell="kept"]'), /^✓ /);
    });

    // An acknowledged write is readable under the new leader.
    await enter(page, 2, "until kubectl get pod dnsutils -o name || kubectl create ns probe; do sleep 1; done; echo asked");
    const answer = await terminal(page, 2, /\nasked/, 60_000);
    if (/created/.test(shown)) assert.match(answer, /pod\/dnsutils/);
    assert.deepEqual(errors, []);
    await context.close();
  });
}
