// Two terminals write one object. One request is held while the other completes: a replace fails with 409, and a patch is retried
// inside GuaranteedUpdate.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { at, clock, close, enter, open, showTab, soon, speed, step, stepTo, stepUntil, terminal, write } from "./browser.mjs";

after(close);

const MAP = `apiVersion: v1
kind: ConfigMap
metadata:
  name: cm
data:
  color: red
`;
const CONFLICT = 'Error from server (Conflict): error when replacing "q.yaml": Operation cannot be fulfilled on configmaps "cm": the object has been modified; please apply your changes to the latest version and try again';

const pause = (page) => page.locator('.transport [data-do="pause"]').click();

// Enters a command while paused, steps to its transaction and holds it there.
async function hold(page, line) {
  await pause(page);
  await enter(page, 1, line);
  await page.waitForFunction(() => /Follow the command/.test(document.querySelector("#primary").textContent));
  await step(page);
  await stepTo(page, "transformer");
  await page.click(".phase[data-phase=encrypt]");
  await page.click('[data-do="hold"]');
  await page.waitForFunction(() => /Held/.test(document.querySelector('[data-cell="now"]').textContent));
}

test("a replace conflicts and a patch is retried", async () => {
  const { page, context, errors } = await open();
  await terminal(page, 1, /\$/);
  await write(page, 1, "cm.yaml", MAP);
  await enter(page, 1, "kubectl create -f cm.yaml; kubectl get cm cm -o yaml | sed s/red/blue/ > q.yaml; echo ready");
  await terminal(page, 1, /\nready/);

  await hold(page, "kubectl replace -f q.yaml");
  await enter(page, 2, "kubectl label cm cm tier=one");
  await terminal(page, 2, /configmap\/cm labeled/);
  await soon(async () => assert.match(await page.textContent('[data-cell="held"]'), /PUT .*\/configmaps\/cm/));
  // Once released, it fails.
  await stepUntil(page, async () => (await page.locator(".status.bad").count()) > 0);
  assert.match(await page.textContent('[data-cell="now"]'), /Conflict: the request has resourceVersion \d+, but the object is at \d+/);
  await step(page);
  assert.match(await page.textContent('[data-cell="now"]'), /409 Conflict/);
  await page.click('#primary:has-text("Resume")');
  const shown = await terminal(page, 1, /please apply your changes to the latest version and try again\n~ \$$/);
  assert.ok(shown.replaceAll("\n", "").includes(CONFLICT), shown);

  // The finished request can still be inspected later.
  await speed(page, "100000");
  await soon(async () => assert.ok((await clock(page)) > 120));
  await speed(page, "1000");
  for (const [phase, stage] of [["request", "decode"], ["admission", "strategy"]]) {
    await page.click(`.phase[data-phase=${phase}]`);
    await page.click(`.stages [data-stage=${stage}]`);
    await page.waitForSelector(`.payload[data-stage=${stage}]`);
  }

  // A patch held at the same stage is retried on top of the other write.
  await hold(page, "kubectl annotate cm cm note=mine");
  await enter(page, 2, "kubectl label cm cm tier=two --overwrite");
  await terminal(page, 2, /labeled[^]*labeled/);
  await stepUntil(page, async () => (await page.getAttribute(".overview", "data-phase")) === "notify");
  await page.click(".phase[data-phase=key]");
  await page.click('.payload .seg button:text-is("Attempt 1")');
  await page.waitForSelector('.payload .result:has-text("Attempt 1 failed: the key was modified")');
  await page.locator('.transport [data-do="run"]').click();
  await terminal(page, 1, /configmap\/cm annotated/);
  await enter(page, 1, "kubectl get cm cm -o jsonpath='{.metadata.labels.tier} {.metadata.annotations.note}'; echo");
  await terminal(page, 1, /two mine/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("two commands can wait for the editor at once", async () => {
  const { page, context, errors } = await open();
  await terminal(page, 1, /\$/);
  await write(page, 1, "cm.yaml", MAP);
  await enter(page, 1, "kubectl create -f cm.yaml; kubectl edit cm cm");
  const type = async (word) => {
    await page.locator(".cm-content .cm-line", { hasText: "color: " }).click();
    await page.keyboard.press("End");
    await page.keyboard.type(word);
  };
  const save = page.locator('.bar [data-do="save"]');
  await page.waitForSelector('[data-do="save-follow"]');
  await type("dish");
  await enter(page, 2, "kubectl edit cm cm");
  // The first command's document stays available next to its terminal.
  await showTab(page, "terminal-1");
  await page.waitForSelector('[data-do="asked"]');
  await type("der");
  await save.click();
  await terminal(page, 2, /configmap\/cm edited/);
  await soon(async () => assert.match(await page.textContent(".cm-content"), /color: reddish/));
  await save.click();
  await terminal(page, 1, /configmap\/cm edited/);
  await soon(async () => assert.equal(await page.locator('[data-do="save-follow"]').count(), 0));
  assert.deepEqual(errors, []);
  await context.close();
});

test("kubectl edit opens the page's editor", async () => {
  const { page, context, errors } = await open();
  await terminal(page, 1, /\$/);
  await write(page, 1, "cm.yaml", MAP);
  await enter(page, 1, "kubectl create -f cm.yaml; kubectl edit cm cm");
  await page.waitForSelector('[data-do="save-follow"]');
  await page.locator(".cm-content .cm-line", { hasText: "color: red" }).click();
  await page.keyboard.press("End");
  await page.keyboard.type("dish");
  await page.click('[data-do="save-follow"]');
  await at(page, "kubectl");
  await soon(async () => assert.match(await page.textContent(".payload .result"), /^kubectl sends PATCH .*\/configmaps\/cm$/));
  await page.locator('.transport [data-do="run"]').click();
  await terminal(page, 1, /configmap\/cm edited/);
  await enter(page, 1, "kubectl get cm cm -o jsonpath='{.data.color}'; echo");
  await terminal(page, 1, /reddish/);
  assert.deepEqual(errors, []);
  await context.close();
});
