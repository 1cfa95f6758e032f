// Steps through the request that Overview follows, and through Raft messages.

import { expect } from "@playwright/test";
import { type App, PRIMARY } from "./app";

type Action = () => Promise<void>;

/** Overview's outcome line, and the answer that opens a summary. */
export const OUTCOME = '[data-cell="outcome"]';
export const CONCLUSION = '[data-cell="conclusion"]';

/** Asserts which request Overview draws. It is named like `POST configmaps · kubectl · 201`. */
export const expectRequest = (app: App, name: RegExp) =>
  expect(app.locator(".outcome-line")).toHaveAttribute("data-request", name);

/** The button that switches Overview's panel between a phase's summary and its stages. */
export const STAGES = '[data-do="stages"]';

async function setStages(app: App, isShown: boolean) {
  if ((await app.attribute(STAGES, "aria-pressed")) !== `${isShown}`) await app.click(STAGES);
}

export const showStages = (app: App) => setStages(app, true);

export const showSummary = (app: App) => setStages(app, false);

export const selectPhase = (app: App, phase: string) => app.click(`.phase[data-phase="${phase}"]`);

/** Returns what the panel is about: a phase, or "disk". */
export const currentScreen = (app: App) => app.attribute(".detail-panel", "data-screen");

export const currentStage = (app: App) => app.locator(".overview").getAttribute("data-stage");

export const expectStage = async (app: App, stage: string) => expect(await currentStage(app)).toBe(stage);

/** Opens the Stepping menu for the duration of `work`. A view without a footer gives way to Changes, which has one. */
export async function withOptions(app: App, work: Action) {
  const view = (await app.has(".transport")) ? undefined : await app.attribute(".main", "data-shows");
  if (view) await app.showView("changes");
  await app.do("options");
  await work();
  await app.do("options");
  if (view) await app.showView(view);
}

/** Sets the speed of virtual time, in thousandths of real time. The manual clock ignores it. */
export const setSpeed = (app: App, speed: number) => withOptions(app, () => app.select("select.speed", `${speed}`));

/** Makes Next and Back move by one stage instead of one phase. */
export const stepByStage = (app: App) =>
  withOptions(app, () => app.click(app.locator(".popover .segmented button").last()));

/** Presses the primary button or performs `action`, and asserts that the request is then at another step. */
export async function step(app: App, action: Action = () => app.click(PRIMARY)) {
  const position = () => app.locator(".overview").getAttribute("data-step");
  const before = await position();
  await action();
  expect([before, null], "the step has changed").not.toContain(await position());
  expect(await app.attribute(PRIMARY, "aria-disabled")).toBe("false");
}

export const stepBack = (app: App) => step(app, () => app.do("back"));

/** Presses Next message in the Raft view, and asserts that the cluster has paused at a later event. */
export async function nextMessage(app: App) {
  const before = await app.state("event");
  await app.click(`${PRIMARY}:has-text("Next message")`);
  expect(await app.state("event")).toBeGreaterThan(before);
  await app.expectVisible(`.app.paused ${PRIMARY}[aria-disabled="false"]`);
}

/** Takes steps until the condition holds, which must happen within `limit` of them. */
export async function repeatUntil(holds: () => Promise<boolean>, action: Action, limit = 60) {
  for (let count = 0; !(await holds()); count++) {
    if (count === limit) throw new Error(`after ${limit} steps, this is still false: ${holds}`);
    await action();
  }
}

/** Steps until the request is at a stage. */
export function stepTo(app: App, stage: string, action?: Action) {
  return repeatUntil(
    async () => (await currentStage(app)) === stage,
    () => step(app, action),
  );
}

/** Steps until the panel is about a phase, or about "disk". */
export function stepToScreen(app: App, screen: string) {
  return repeatUntil(
    () => app.has(`.detail-panel[data-screen="${screen}"]`),
    () => step(app),
  );
}

/** Pauses the cluster, enters a command and follows it to its first step. */
export async function follow(app: App, line: string, n = 1) {
  await app.pause();
  await app.enter(line, n);
  await app.expectText(PRIMARY, "Follow the command");
  await step(app);
}

/** Returns the highlighted bytes under `selector`: as text, and their count. */
export async function highlighted(app: App, selector: string) {
  const runs = await app.locator(`${selector} .byte.highlighted`).allTextContents();
  const bytes = Buffer.from(runs.join("").replaceAll(" ", ""), "hex");
  return { text: bytes.toString("latin1"), count: bytes.length };
}

/** The hex grids of a stage's input and output. */
export const BEFORE = '.payload-body .hex-box[aria-label^="Before"]';
export const AFTER = '.payload-body .hex-box[aria-label^="After"]';
