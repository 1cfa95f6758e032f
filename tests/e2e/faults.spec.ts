// Kills the leader during an apply, at each stage from client txn to apply. The command must end as it could upstream,
// another member must become leader, and acknowledged writes must survive.

import { JOURNEY, expect, test } from "./support/fixtures";
import { stepByStage, stepTo } from "./support/stepping";

for (const stage of ["client-txn", "propose", "append", "quorum", "commit", "apply"]) {
  test(`the leader dies at ${stage}`, stage === "propose" ? JOURNEY : {}, async ({ app }) => {
    await stepByStage(app);
    await stepTo(app, stage);
    const [leader] = (await app.text('[data-do="crash-leader"]')).match(/m\d/)!;
    await app.do("crash-leader");
    await app.resume();
    const applied = await app.finish();
    expect(applied).toMatch(/pod\/dnsutils created|Error from server|error: /);
    await app.advanceTo('[data-cell="story"]', /is the leader of term \d+/);
    await app.expectText('[data-cell="story"]', `${leader} has crashed`);
    await app.advanceTo('[data-cell="kept"]', /^✓ /);

    // An acknowledged write is readable under the new leader.
    const read = await app.run("until kubectl get pod dnsutils -o name || kubectl create ns a; do sleep 1; done", 2);
    if (applied.includes("created")) expect(read).toContain("pod/dnsutils");
  });
}
