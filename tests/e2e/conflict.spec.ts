// Two terminals write one object. One request is held while the other completes: a replace fails with 409, and a patch
// is retried inside GuaranteedUpdate.

import { type App, PRIMARY, POSITION } from "./support/app";
import { expect, test } from "./support/fixtures";
import {
  expectRequest,
  OUTCOME,
  expectStage,
  follow,
  repeatUntil,
  selectPhase,
  showStages,
  step,
  stepTo,
} from "./support/stepping";

const CONFLICT =
  'Error from server (Conflict): error when replacing "q.yaml": Operation cannot be fulfilled on configmaps "cm": ' +
  "the object has been modified; please apply your changes to the latest version and try again";

test.beforeEach(async ({ app }) => {
  await app.writeFile("cm.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: cm\ndata:\n  color: red");
  await app.run("kubectl create -f cm.yaml");
});

/** Follows a command to its transaction and holds it there. */
async function hold(app: App, line: string) {
  await follow(app, line);
  await stepTo(app, "transformer");
  await showStages(app);
  await app.do("hold");
  await app.expectText(POSITION, "Held");
}

async function appendToColor(app: App, text: string) {
  await app.click(app.locator(".cm-content .cm-line", "color: "));
  await app.press("End");
  await app.type(text);
}

test("a replace conflicts and a patch is retried", async ({ app }) => {
  const stepUntil = (selector: string) =>
    repeatUntil(
      () => app.has(selector),
      () => step(app),
    );
  await app.run("kubectl get cm cm -o yaml | sed s/red/blue/ > q.yaml");
  await hold(app, "kubectl replace -f q.yaml");
  expect(await app.run("kubectl label cm cm tier=one", 2)).toBe("configmap/cm labeled");
  await app.expectText('[data-cell="held"]', /PUT .*\/configmaps\/cm/);
  // Once released, it fails.
  await stepUntil(".position.failed");
  await app.expectVisible('.phase.failed[data-phase="read"]');
  await step(app);
  await app.expectText(OUTCOME, "409");
  await app.click(`${PRIMARY}:has-text("Resume")`);
  expect(await app.finish()).toBe(CONFLICT);

  // The finished request can still be inspected later.
  await app.advance(120_000);
  for (const [phase, stage] of Object.entries({ request: "decode", read: "strategy" })) {
    await selectPhase(app, phase);
    await app.click(`.stages [data-stage=${stage}]`);
    await app.expectVisible(`.payload-body[data-stage=${stage}]`);
  }

  // A patch held at the same stage is retried on top of the other write.
  await hold(app, "kubectl annotate cm cm note=mine");
  expect(await app.run("kubectl label cm cm tier=two --overwrite", 2)).toBe("configmap/cm labeled");
  await stepUntil('.overview[data-phase="notify"]');
  await selectPhase(app, "encode");
  await app.click('.stages [data-stage="storage"]');
  await app.expectText(".payload-body .result", "Attempt 2: GuaranteedUpdate retries");
  await app.click(app.locator(".detail-panel button", "Attempt 1"));
  await app.expectText(".payload-body .result", "Attempt 1 failed");
  await app.resume();
  expect(await app.finish()).toBe("configmap/cm annotated");
  const both = "{.metadata.labels.tier} {.metadata.annotations.note}";
  expect(await app.run(`kubectl get cm cm -o jsonpath='${both}'`)).toBe("two mine");
});

test("two commands can wait for the editor at once", async ({ app }) => {
  await app.enter("kubectl edit cm cm");
  await app.expectVisible('[data-do="save-follow"]');
  await appendToColor(app, "dish");
  await app.enter("kubectl edit cm cm", 2);
  // The first command's document stays available next to its terminal.
  await app.showTab("terminal-1");
  await app.expectVisible('[data-do="asked"]');
  await appendToColor(app, "der");
  await app.click('.bar [data-do="save"]');
  expect(await app.finish(2)).toContain("configmap/cm edited");
  await app.expectText(".cm-content", "color: reddish");
  await app.click('.bar [data-do="save"]');
  expect(await app.finish()).toContain("configmap/cm edited");
  await app.expectAbsent('[data-do="save-follow"]');
});

test("kubectl edit opens the page's editor", async ({ app }) => {
  await app.enter("kubectl edit cm cm");
  await appendToColor(app, "dish");
  await app.do("save-follow");
  await expectStage(app, "kubectl");
  await expectRequest(app, /PATCH configmaps\/cm/);
  await app.resume();
  expect(await app.finish()).toContain("configmap/cm edited");
  expect(await app.run("kubectl get cm cm -o jsonpath='{.data.color}'")).toBe("reddish");
});
