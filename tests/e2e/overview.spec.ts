// Steps through a write and a read by phase, in both directions.

import { type App, PRIMARY } from "./support/app";
import { JOURNEY, LAPTOP, PHONE, expect, test } from "./support/fixtures";
import {
  AFTER,
  CONCLUSION,
  BEFORE,
  OUTCOME,
  expectStage,
  highlighted,
  showStages,
  step,
  stepBack,
  stepTo,
  withOptions,
} from "./support/stepping";

/** Presses the primary button until it no longer says Next, and returns the phases that it named. */
async function walk(app: App) {
  const names = [];
  const lead = /^(Next|Afterwards): /;
  for (let label = await app.text(PRIMARY); lead.test(label); label = await app.text(PRIMARY)) {
    names.push(label.replace(lead, ""));
    await step(app);
    await app.expectText(".detail-name", new RegExp(`${names.at(-1)}$`));
  }
  return names;
}

test("a first visit reaches the stored bytes and reads them back", JOURNEY, async ({ open }) => {
  const app = await open(LAPTOP);
  await app.expectVisible(".start");
  await stepTo(app, "storage");
  await expect(app.locator(".key-parts .part")).toHaveText(["/registry", "/pods", "/default", "/dnsutils"]);

  // Back rewinds the cluster, and Next runs it again to the same event.
  const atKey = await app.state("event");
  await stepBack(app);
  expect(await app.state("event")).toBeLessThan(atKey);
  expect(await app.text(PRIMARY)).toBe("Next: Key");
  await step(app);
  expect(await app.state("event")).toBe(atKey);

  expect(await walk(app)).toEqual(["Encode", "Encrypt", "Replicate", "Store", "Respond", "Notify", "Disk"]);
  await app.expectVisible('.detail-panel[data-screen="disk"] .hex-box');
  await app.expectText(CONCLUSION, /page \d+/);
  const revision = `rev ${/revision (\d+)/.exec(await app.text(OUTCOME))![1]}`;
  await expect(app.locator(".member .database")).toHaveText([revision, revision, revision]);
  // The mark is in the file that the panel shows.
  await app.expectText(CONCLUSION, await app.attribute(".member:has(.value-pill)", "data-member"));
  expect(await app.text(PRIMARY)).toBe("Read it back");
  await stepTo(app, "range");
  const rangeResult = '.phase.done[data-phase="range"]';
  await app.expectVisible(rangeResult);
  await stepBack(app);
  await expectStage(app, "read-index");
  await app.expectAbsent(rangeResult);
  expect(await walk(app)).toEqual(["Range", "Decrypt", "Decode", "Respond"]);
  await app.click(`${PRIMARY}:has-text("Resume")`);
  expect(await app.finish()).toContain("kind: Pod");
});

test("a typed read of an encrypted Secret is replayed without pausing the cluster", async ({ open }) => {
  const app = await open({ ...LAPTOP, view: "encryption" });
  await app.enableEncryption();
  await app.showView("overview");
  await app.run("kubectl create secret generic s --from-literal=password=hunter2");
  await app.run("kubectl get secret s -o yaml");
  await app.expectText(PRIMARY, "Next: Request");
  await app.showTab("detail");
  await app.expectText(".inspector", "kind: Secret");
  await stepTo(app, "range");
  await app.expectVisible(".key-revisions .chosen");
  await showStages(app);
  await app.expectVisible(".key-index .chosen");
  await app.expectAccessible();
  await step(app);
  await app.expectText(".providers .used", "aescbc");
  // The plaintext opens on the password, which is highlighted together with its cipher blocks.
  expect((await highlighted(app, AFTER)).text).toBe("hunter2");
  expect([16, 32]).toContain((await highlighted(app, BEFORE)).count);
  await app.expectAccessible();
  await stepBack(app);
  await expectStage(app, "range");
  await app.expectAbsent(".app.paused");
  await app.expectAbsent(".app.past");
});

test("Encode compares the formats without scrolling", async ({ open }) => {
  const app = await open(LAPTOP);
  await stepTo(app, "codec");
  await showStages(app);
  const summary = app.locator(".encodings summary");
  await expect(summary).toHaveText(/^Compare formats protobuf [\d,]+ bytes · JSON [\d,]+ bytes · CBOR [\d,]+ bytes$/i);
  const [line, body] = [await app.box(summary), await app.box(".payload-body")];
  expect(line.y).toBeGreaterThanOrEqual(body.y);
  expect(line.y + line.height).toBeLessThanOrEqual(body.y + body.height);
  await app.click(summary);
  await app.expectText(".encodings [aria-current]", /6b 38 73 00.*by default/s);
  await app.expectAccessible();
});

test("Step commands pauses a typed command, and Ctrl-C ends its walk", async ({ open }) => {
  const app = await open(PHONE);
  await withOptions(app, () => app.do("step-commands"));
  await step(app, () => app.enter("etcdctl put /a b"));
  await app.expectVisible(".app.paused");
  await expect(app.locator(PRIMARY)).toHaveText("Next: Replicate");
  await app.press("Control+c");
  await app.click('[data-page="view"]');
  for (let i = 0; i < 10 && /^(Next|Afterwards)/.test(await app.text(PRIMARY)); i++) await app.click(PRIMARY);
  expect(await app.text(PRIMARY)).not.toMatch(/^Next|^Afterwards|Stepping/);
});
