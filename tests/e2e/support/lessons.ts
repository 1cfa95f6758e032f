// The built-in lessons, and a learner who does their actions in the page.

import { readFileSync, readdirSync } from "node:fs";
import { parse } from "yaml";
import type { App } from "./app";
import { select } from "./selections";

/** A command for the first terminal, or another move in the solution of a goal. */
type Move =
  | string
  | { line: string; terminal?: number; wait?: boolean }
  | { fault: string; member: string }
  | { file: string; text: string }
  | { hold: "reflector" }
  | { release: "reflector" }
  | { encryption: string }
  | { safeguard: string; enabled: true }
  | { sleep: string };

interface Action {
  run?: string;
  control?: unknown;
  step?: string;
  find?: unknown;
  enter?: string;
  wait?: string;
  solution?: Move[];
}

interface Lesson {
  id: string;
  track: string;
  challenge?: boolean;
  steps: { predict?: { right: number }; actions?: Action[]; goals?: { enter?: string }[] }[];
  solution?: Move[][];
}

export const CONTINUE = '.lesson [data-do="on"]:enabled';
export const CONFIRM = '.lesson [data-offer="confirm"]';
export const CURRENT = '.lesson [data-status="current"]';

/** Returns the YAML files in a folder of static/, by name. */
export function readExercises(folder: "lessons" | "templates") {
  const directory = new URL(`../../../static/${folder}/`, import.meta.url);
  const names = readdirSync(directory).filter((name) => name.endsWith(".yaml"));
  return new Map(names.map((name) => [name, readFileSync(new URL(name, directory), "utf8")]));
}

/** The exercise `panel`, which does not change with the course. */
export const PANEL_EXERCISE = readFileSync(new URL("panel-exercise.yaml", import.meta.url), "utf8");

export function lessonText(id: string) {
  const text = [...readExercises("lessons").values(), PANEL_EXERCISE].find((text) => text.includes(`\nid: ${id}\n`));
  if (!text) throw new Error(`no lesson has the ID ${id}`);
  return text;
}

export const expectStep = (app: App, step: number) => app.expectVisible(`.lesson-progress[aria-valuenow="${step}"]`);

/** Waits for a challenge's checklist. */
export const expectChallenge = (app: App) => app.expectVisible(".lesson.challenge");

/** Leaves the running lesson through its Exit menu. */
export async function exit(app: App) {
  if (!(await app.has('[data-do="leave"]'))) await app.do("exit");
  await app.do("leave");
}

/** Saves the running lesson's result through its Exit menu, after entering a name if one is given. */
export async function saveResult(app: App, name?: string) {
  if (!(await app.has('[data-do="result"]'))) await app.do("exit");
  if (name) await app.fill('[data-do="learner"]', name);
  return app.download('[data-do="result"]');
}

export interface LearnerOptions {
  byKeyboard?: boolean;
  /** Called before each prediction and action, and when a step is complete. `moment` is such as `2-1` or `2-end`. */
  observe?: (moment: string, isComplete: boolean) => Promise<void>;
}

export class Learner {
  readonly lesson: Lesson;

  constructor(
    private readonly app: App,
    id: string,
    private readonly options: LearnerOptions = {},
  ) {
    let text = lessonText(id);
    for (const variable of parse(text).variables ?? [])
      text = text.replaceAll(`<<${variable.name}>>`, variable.default);
    this.lesson = parse(text);
  }

  /** Starts the lesson from the list of lessons. */
  async begin() {
    if (!(await this.app.has(".learn [data-lesson]"))) await this.activate('[data-do="learn"]');
    if (this.lesson.track === "incidents") await this.activate("#deeper .segmented button:nth-child(2)");
    await this.activate(`[data-lesson="${this.lesson.id}"]`);
    await (this.lesson.challenge ? expectChallenge(this.app) : expectStep(this.app, 1));
  }

  async leave() {
    await exit(this.app);
    await this.app.expectAbsent(".lesson");
    await this.app.expectVisible(".learn [data-lesson]");
  }

  /** Solves every step, and ends on the recap or in the lesson's challenge. */
  async solveAll() {
    if (this.lesson.challenge) await this.solveChallenge();
    else for (let step = 1; step <= this.lesson.steps.length; step++) await this.solve(step);
    await this.app.expectVisible(".lesson .done, .lesson.challenge");
  }

  /** Plays a challenge's solution, and enters the values that it reveals. */
  private async solveChallenge() {
    const { app, lesson } = this;
    await expectChallenge(app);
    await this.options.observe?.("1-1", false);
    for (const move of lesson.solution?.[0] ?? []) await this.play(move);
    const goals = lesson.steps[0].goals ?? [];
    const asked = goals.flatMap((goal, index) => (goal.enter === undefined ? [] : [index + 1]));
    if (asked.length > 0) {
      while (await app.has('[data-do="hint"]')) await this.activate('[data-do="hint"]');
      for (const [n, value] of (await this.revealValues(asked.length)).entries()) {
        await this.enter(`.step-actions > li:nth-child(${asked[n]})`, value);
      }
    }
    await app.advanceUntil(() => app.has(CONTINUE), 1000, 600_000);
    await this.activate(CONTINUE);
  }

  /** Shows the solution, and returns the values that end it. */
  private async revealValues(count: number) {
    await this.activate('.lesson [data-do="solution"]');
    return (await this.app.locator(".lesson .solution li code").allInnerTexts()).slice(-count);
  }

  private async enter(item: string, value: string) {
    await this.app.fill(`${item} [data-do="value"]`, value);
    await this.activate(`${item} [data-do="check"]`);
  }

  /** Does what a step offers, and continues to the next. */
  async solve(step: number) {
    const { app, options } = this;
    const { predict, actions = [] } = this.lesson.steps[step - 1];
    await expectStep(app, step);
    if (predict) {
      await options.observe?.(`${step}-0`, false);
      await this.activate(`.lesson .option[data-option="${predict.right}"]`);
    }
    for (const [index, action] of actions.entries()) {
      const met = `.step-actions > li:nth-child(${index + (predict ? 2 : 1)})[data-status="met"]`;
      if (action.wait && (await app.has(met))) continue;
      await options.observe?.(`${step}-${index + 1}`, false);
      await this.perform(action, met);
      await app.advanceUntil(() => app.has(met), 1000, 600_000);
    }
    // A sizing run has no virtual clock, so the page does not count it as pending.
    await app.locator('[data-cell="measuring"]').waitFor({ state: "detached", timeout: 0 });
    await app.expectVisible(CONTINUE);
    await options.observe?.(`${step}-end`, true);
    await this.activate(CONTINUE);
  }

  private activate(selector: string) {
    return this.options.byKeyboard ? this.app.press("Enter", selector) : this.app.click(selector);
  }

  private async perform(action: Action, met: string) {
    const { app } = this;
    if (action.run) await this.activate('.lesson [data-offer="run"]');
    if (action.control) await this.activate('.lesson [data-offer="control"]');
    if ((await app.has('.lesson [data-offer="play"]')) && action.wait)
      await this.activate('.lesson [data-offer="play"]');
    if (action.enter !== undefined) await this.enter(CURRENT, (await this.revealValues(1))[0]);
    for (let phases = 0; action.step && phases < 12 && !(await app.has(met)); phases++) {
      await this.activate('.lesson [data-offer="next"]');
    }
    if (action.find) {
      // The solution only says what to select. The learner then has to reach it in the view.
      await this.activate('.lesson [data-do="solution"]');
      await select(app, JSON.parse(await app.attribute("[data-selection]", "data-selection")), this.options.byKeyboard);
      await this.activate(CONFIRM);
      await app.expectVisible(met);
    }
    for (const move of action.solution ?? []) if (!(await app.has(met))) await this.play(move);
  }

  private async play(move: Move) {
    const { app } = this;
    if (typeof move === "string") {
      await app.run(move);
    } else if ("line" in move) {
      await app.enter(move.line, move.terminal);
      if (move.wait !== false) await app.finish(move.terminal);
    } else if ("member" in move && move.member === "kube-scheduler") {
      if (!(await app.has(".changes"))) await app.showView("changes");
      await app.do(move.fault === "pause" ? "pause-menu" : "resume-process");
      if (move.fault === "pause") await app.click(`[data-menu="${move.member}"]`);
    } else if ("member" in move) {
      await (move.member.startsWith("kube-apiserver") ? this.serverFault(move) : this.memberFault(move));
    } else if ("file" in move) {
      await this.edit(move.file, move.text);
    } else if ("hold" in move || "release" in move) {
      await app.showView("cache");
      await this.activate('[data-do="hold-reflector"]');
    } else if ("encryption" in move) {
      await this.configureEncryption(move.encryption);
    } else if ("safeguard" in move) {
      await this.activate('[data-do="restore-safeguards"]');
    } else if ("sleep" in move) {
      await app.advance(Number.parseFloat(move.sleep) * (move.sleep.endsWith("ms") ? 1 : 1000));
    } else throw new Error(`no way to do ${JSON.stringify(move)} in the page`);
  }

  /** Replaces a file in the editor, and saves it. */
  async edit(path: string, text: string) {
    const { app } = this;
    if (!(await app.has(".with-row"))) await app.showTab("editor");
    const name = path.split("/").at(-1)!;
    if (!(await app.text(".editor-pane")).includes(name)) await app.openFile(name);
    await app.press("ControlOrMeta+a", ".editor-pane .cm-content");
    await app.act(app.page.keyboard.insertText(text));
    await this.activate('.dock [data-do="save"]');
  }

  private async serverFault({ fault, member }: { fault: string; member: string }) {
    const server = `.api-servers .segmented button:nth-child(${/\d$/.exec(member)?.[0] ?? 1})`;
    await this.app.showView("overview");
    await this.activate(server);
    await this.app.expectVisible(`${server}[aria-pressed="true"]`);
    await this.activate(`.api-servers [data-fault="${fault}"]`);
    await this.app.expectAbsent(`.api-servers [data-fault="${fault}"]`);
  }

  private async memberFault({ fault, member }: { fault: string; member: string }) {
    if (await this.app.has(".picture .button")) {
      const name = member === "leader" ? await this.app.attribute(".picture .leads", "data-member") : member;
      return this.activate(`.picture [data-do="${fault}-${name}"]`);
    }
    if (!(await this.app.has(".raft .member"))) await this.app.showView("raft");
    const name =
      member === "leader" ? await this.app.attribute('.raft .member[data-role="leader"]', "data-member") : member;
    if (fault === "crash" || fault === "restart") return this.activate(`[data-do="${fault}-${name}"]`);
    await this.activate(`.raft .member[data-member="${name}"] .member-name`);
    await this.activate(`.raft [data-fault="${fault}"]`);
  }

  private async configureEncryption(configuration: string) {
    const edit = '[data-do="encryption-edit"][aria-pressed="false"]';
    await this.app.showView("encryption");
    if (!(await this.app.has(".configuration"))) await this.activate('[data-do="configuration"]');
    if (await this.app.has(edit)) await this.activate(edit);
    await this.app.fill('.configuration [data-do="config"]', configuration);
    await this.activate('[data-do="encryption-on"], [data-do="encryption-use"]');
  }
}
