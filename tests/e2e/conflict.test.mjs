// Two terminals write one object. One request is held while the other completes: a replace fails with 409, and a patch is retried
// inside GuaranteedUpdate.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { at, close, enter, open, showTab, soon, stepTo, stepUntil, terminal, write } from "./browser.mjs";

after(close);

const MAP = `apiVersion: v1
kind: ConfigMap
metadata:
  name: cm
data:
  color: red
`;
const CONFLICT = 'Error from server (Conflict): error when replacing "q.yaml": Operation cannot be fulfilled on configmaps "cm": the object has been modified; please apply your changes to the latest version and try again';

const next = (page) => () => page.click("#primary");
const pause = (page) => page.locator('.transport [data-do="pause"]').click();

// Enters a command while paused, steps to its transaction and holds it there.
async function hold(page, line) {
  await pause(page);
  await enter(page, 1, line);
  await page.waitForFunction(() => /Follow the command/.test(document.querySelector("#primary").textContent));
  await next(page)();
  await at(page, "kubectl");
  await stepTo(page, "transformer", next(page));
  await page.click('[data-do="hold"]');
  await page.waitForFunction(() => /Held/.test(document.querySelector('[data-cell="now"] .lab').textContent));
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
  await stepUntil(page, () => page.evaluate(() => /Ended with an error/.test(document.querySelector(".cell.bad")?.textContent ?? "")), next(page));
  await page.waitForFunction(() => /409 Conflict: Operation cannot be fulfilled/.test(document.querySelector('[data-cell="now"]').textContent));
  await next(page)();
  const shown = await terminal(page, 1, /please apply your changes to the latest version and try again\n~ \$$/);
  assert.ok(shown.replaceAll("\n", "").includes(CONFLICT), shown);

  // The finished request can still be inspected later.
  await page.selectOption("select.speed", "100000");
  await page.waitForFunction(() => /^0[2-9]:/.test(document.querySelector(".clock .t").textContent));
  await page.selectOption("select.speed", "1000");
  assert.equal(await page.textContent(".cell.just p"), "PUT configmaps/cm ended with 409 Conflict");
  for (const stage of ["decode", "strategy"]) {
    await page.click(`.rows .st[data-stage=${stage}]`);
    await page.waitForSelector(`.station h2:text-is("${stage}")`);
  }

  // A patch held at the same stage is retried on top of the other write.
  await hold(page, "kubectl annotate cm cm note=mine");
  await enter(page, 2, "kubectl label cm cm tier=two --overwrite");
  await terminal(page, 2, /labeled[^]*labeled/);
  await stepTo(page, "response", next(page));
  await page.locator(".rows .st[data-stage=storage]").click();
  await page.waitForFunction(() => /attempt 1attempt 2/.test(document.querySelector(".station .head .seg")?.textContent ?? ""));
  await soon(async () => assert.equal(await page.textContent(".rows .st[data-stage=storage] .o"), "attempt 2"));
  await page.locator(".station .head .seg button").first().click();
  await page.waitForFunction(() => /another write came first/.test(document.querySelector(".decided").textContent));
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
  await soon(async () => assert.match(await page.textContent(".decided"), /^kubectl sends PATCH .*\/configmaps\/cm$/));
  await page.locator('.transport [data-do="run"]').click();
  await terminal(page, 1, /configmap\/cm edited/);
  await enter(page, 1, "kubectl get cm cm -o jsonpath='{.data.color}'; echo");
  await terminal(page, 1, /reddish/);
  assert.deepEqual(errors, []);
  await context.close();
});
