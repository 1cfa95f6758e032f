// The main user journey, by mouse and by keyboard: apply a manifest, step through the stages and back, find a field's
// bytes, enable encryption, find the field in the ciphertext, and reload.

import { type App, PRIMARY, RESTART_MS, STATUS } from "./support/app";
import { JOURNEY, expect, test } from "./support/fixtures";
import { AFTER, BEFORE, expectStage, follow, highlighted, repeatUntil, stepByStage, stepTo } from "./support/stepping";

const IMAGE = "registry.k8s.io/e2e-test-images/agnhost:2.39";
const IMAGE_FIELD = "spec.containers[0].image";
// The stages of a write, from the second to the transformer.
const STAGES = "http authn authz decode default mutate strategy validate admit storage convert codec transformer".split(
  " ",
);

/** Checks that the stored Pod has key1's prefix, that the API server can read it, and that the note exists. */
async function expectEverything(app: App) {
  const prefix = await app.run("etcdctl get /registry/pods/default/dnsutils --print-value-only | head -c 23");
  expect(prefix).toBe("k8s:enc:aescbc:v1:key1:");
  expect(await app.run(`kubectl get pod dnsutils -o jsonpath='{.${IMAGE_FIELD}}'`)).toBe(IMAGE);
  expect(await app.run("cat note.txt")).toBe("kept");
}

test("by mouse", JOURNEY, async ({ open }) => {
  const app = await open({ motion: true, serviceWorker: true });
  await stepByStage(app);
  await app.click(PRIMARY);
  await expectStage(app, "kubectl");

  // Step forward through the stages, then back.
  for (const stage of STAGES) await stepTo(app, stage);
  for (const stage of STAGES.slice(7, -1).reverse()) {
    await app.click('.transport [data-do="back"]');
    await expectStage(app, stage);
  }
  await app.expectText(STATUS, "Rewound");
  await app.expectAccessible();
  await app.press("End");
  await expectStage(app, "transformer");

  // Hovering over a field highlights exactly its bytes.
  await app.click(".phase[data-phase=encode]");
  await app.expectVisible(".payload-body[data-stage=codec] .hex-box");
  const image = app.locator(".cm-content [data-f]", "agnhost").first();
  await app.hover(image);
  expect(await app.text(".foot .mono")).toBe(IMAGE_FIELD);
  await app.click(image);
  expect((await highlighted(app, AFTER)).text).toBe(IMAGE);
  await app.expectAccessible();
  await app.press("Escape");
  await app.press("Escape");
  await app.resume();
  expect(await app.finish()).toBe("pod/dnsutils created");

  // With encryption on, the next write is ciphertext, and the field is found in it as whole blocks of 16 bytes.
  await app.showView("encryption");
  await app.enableEncryption();
  await app.expectText('[data-cell="headline"]', "Encryption is on");
  await app.showView("overview");
  await follow(app, "kubectl label pod dnsutils tier=debug", 2);
  await expectStage(app, "kubectl");
  await stepTo(app, "transformer");
  await app.expectText(".payload-body .result", /aescbc.*key1/);
  await app.click(image);
  expect((await highlighted(app, BEFORE)).text).toBe(IMAGE);
  const encrypted = await highlighted(app, AFTER);
  expect(encrypted.count % 16).toBe(0);
  expect(encrypted.count).toBeGreaterThanOrEqual(IMAGE.length);
  expect(encrypted.text).not.toContain("agnhost");
  await app.expectAccessible();
  await app.press("Escape");
  await app.resume();
  expect(await app.finish(2)).toBe("pod/dnsutils labeled");

  // Disks, files, configuration and the editor's text survive a reload.
  await app.run("echo kept > note.txt");
  await app.click(".cm-content");
  await app.press("Control+End");
  await app.type("# mine");
  await expectEverything(app);
  expect(await app.state("saved")).toBe(await app.state("revision"));
  await app.reload();
  await expectEverything(app);
  await expect(app.locator(".cm-content")).toContainText("# mine");
});

test("by keyboard", async ({ app }) => {
  const pressUntil = (key: string, selector: string) =>
    repeatUntil(
      () => app.has(selector),
      () => app.press(key),
    );
  const focus = (selector: string, key = "Tab") => pressUntil(key, `${selector}:focus`);
  const next = () => app.press("ArrowRight");
  await app.press("Control+Enter");
  await focus('[data-do="options"]');
  for (const key of ["Enter", "Tab", "ArrowRight", "Escape", "Home"]) await app.press(key);
  await expectStage(app, "kubectl");
  for (const stage of STAGES) await stepTo(app, stage, next);
  await app.press("ArrowLeft");
  await app.expectVisible('.app.past .overview[data-stage="codec"]');
  await app.press("End");
  await app.expectVisible('.app:not(.past) .overview[data-stage="transformer"]');
  await app.press("ArrowLeft");
  await app.expectVisible('.app.past .overview[data-stage="codec"]');

  // F selects the image field: the footer names it and its bytes are highlighted.
  await pressUntil("f", `.foot .mono:text-is("${IMAGE_FIELD}")`);
  expect((await highlighted(app, AFTER)).text).toBe(IMAGE);
  await app.press("Escape");

  // A grid is one tab stop, and arrows move a cursor in it.
  await focus(".payload-body .hex-box", "Shift+Tab");
  for (let i = 0; i < 13; i++) await app.press("ArrowRight");
  await expect(app.locator(":focus")).toHaveAttribute("aria-activedescendant", /./);
  await app.press("Escape");

  // Return to the present and resume, then enable encryption.
  await app.press("F6");
  await focus(".transport button", "F6");
  await app.press("End");
  await expectStage(app, "transformer");
  await focus('.transport [data-do="run"]');
  await app.press("Enter");
  expect(await app.finish()).toBe("pod/dnsutils created");
  await app.press("7");
  await focus("#region-main button", "F6");
  await focus('[data-do="encryption-on"]');
  await app.press("Enter");
  await app.advance(RESTART_MS);
  await app.expectText('[data-cell="headline"]', "Encryption is on");
  await app.press("1");

  // Follow a command typed while paused to the ciphertext.
  await focus(".top button", "F6");
  await focus(".top .status");
  await app.press("Enter");
  await focus('[data-do="pause"]');
  await app.press("Enter");
  await app.press("Escape");
  await app.press("`");
  await app.type("kubectl label pod dnsutils tier=debug\n");
  await app.expectText(PRIMARY, "Follow the command");
  await app.press("Control+Enter");
  await expectStage(app, "kubectl");
  await app.press("F6");
  await stepTo(app, "transformer", next);
  await app.press("f");
  const { count } = await highlighted(app, AFTER);
  expect(count).toBeGreaterThan(0);
  expect(count % 16).toBe(0);
  await app.press("?");
  await app.expectVisible(".keys");
});
