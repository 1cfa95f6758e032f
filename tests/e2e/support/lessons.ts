// The built-in lessons, and a learner who performs their moves in the page.

import { readFileSync, readdirSync } from "node:fs";
import { expect } from "@playwright/test";
import { parse } from "yaml";
import type { App } from "./app";

/** A command for the first terminal, "continue", or another action. */
type Move =
  | string
  | { answer: number }
  | { line: string; terminal?: number; wait?: boolean }
  | { fault: string; member: string }
  | { encryption: string }
  | { sleep: string };

/** Moves from the start of the lesson, after which a goal of a step is not met. Both count from 1. */
interface WrongAnswer {
  step: number;
  goal: number;
  moves: Move[];
}

interface Lesson {
  id: string;
  solution: Move[][];
  refused: WrongAnswer[];
}

export const CONTINUE = '.lesson [data-do="on"]:enabled';

/** Returns the YAML files in a folder of static/, by name. */
export function readExercises(folder: "lessons" | "templates") {
  const directory = new URL(`../../../static/${folder}/`, import.meta.url);
  const names = readdirSync(directory).filter((name) => name.endsWith(".yaml"));
  return new Map(names.map((name) => [name, readFileSync(new URL(name, directory), "utf8")]));
}

export function lessonText(id: string) {
  const text = [...readExercises("lessons").values()].find((text) => text.includes(`\nid: ${id}\n`));
  if (!text) throw new Error(`no lesson has the ID ${id}`);
  return text;
}

export const expectStep = (app: App, step: number) => app.expectVisible(`.lesson-progress[aria-valuenow="${step}"]`);

export class Learner {
  readonly lesson: Lesson;

  constructor(
    private readonly app: App,
    id: string,
    private readonly byKeyboard = false,
  ) {
    this.lesson = parse(lessonText(id));
  }

  /** Starts the lesson from the list of lessons. */
  async begin() {
    if (!(await this.app.has(".sheet [data-lesson]"))) await this.app.press("l", "body");
    await this.activate(`[data-lesson="${this.lesson.id}"]`);
    await expectStep(this.app, 1);
  }

  async leave() {
    await this.activate('.lesson [data-do="leave"]');
    await this.app.expectAbsent(".lesson");
    await this.app.expectVisible(".lessons button");
  }

  /** Plays the solution of a step, and continues to the next. */
  async solve(step: number) {
    await expectStep(this.app, step);
    for (const move of this.lesson.solution[step - 1]) await this.play(move);
    await this.app.advanceTo(`${CONTINUE}, .lesson .done`);
    if (await this.app.has(CONTINUE)) await this.activate(CONTINUE);
  }

  /** Plays the moves that a wrong answer makes in its own step, and asserts that the lesson refuses them. */
  async fail({ step, goal, moves }: WrongAnswer) {
    const earlier = this.lesson.solution.slice(0, step - 1).flatMap((moves) => moves.map((m) => JSON.stringify(m)));
    // A wrong answer can reach its step in fewer moves than the solution.
    const lastEarlier = moves.findLastIndex((move) => earlier.includes(JSON.stringify(move)));
    const first = moves.length > earlier.length ? earlier.length : lastEarlier + 1;
    for (const move of moves.slice(first)) await this.play(move);
    await expectStep(this.app, step);
    await this.app.expectAbsent(CONTINUE);
    await expect(this.app.locator(".lesson .goals li").nth(goal - 1)).toHaveAttribute("data-met", "false");
  }

  /** Returns to the start of the step. */
  async undo() {
    const before = await this.app.state("event");
    await this.activate('.lesson [data-do="again"]');
    expect(await this.app.state("event")).toBeLessThan(before);
  }

  private activate(selector: string) {
    return this.byKeyboard ? this.app.press("Enter", selector) : this.app.click(selector);
  }

  private async play(move: Move) {
    const { app } = this;
    if (typeof move === "string") {
      // Every step ends with Continue, whether or not its solution lists it.
      if (move !== "continue") await app.run(move);
    } else if ("answer" in move) {
      await this.activate(`.lesson .opt[data-option="${move.answer}"]:enabled`);
      await app.expectVisible(".lesson .opt.on");
    } else if ("line" in move) {
      await app.enter(move.line, move.terminal);
      if (move.wait !== false) await app.finish(move.terminal);
    } else if ("member" in move) {
      await (move.member.startsWith("kube-apiserver") ? this.serverFault(move) : this.memberFault(move));
    } else if ("encryption" in move) {
      await this.configureEncryption(move.encryption);
    } else if ("sleep" in move) {
      await app.advance(Number.parseFloat(move.sleep) * (move.sleep.endsWith("ms") ? 1 : 1000));
    } else throw new Error(`no way to do ${JSON.stringify(move)} in the page`);
  }

  private async serverFault({ fault, member }: { fault: string; member: string }) {
    const server = `.api-servers .seg button:nth-child(${/\d$/.exec(member)?.[0] ?? 1})`;
    await this.activate("[data-view=overview]");
    await this.activate(server);
    await this.app.expectVisible(`${server}[aria-pressed="true"]`);
    await this.activate(`.api-servers [data-fault="${fault}"]`);
    await this.app.expectAbsent(`.api-servers [data-fault="${fault}"]`);
  }

  private async memberFault({ fault, member }: { fault: string; member: string }) {
    await this.activate("[data-view=raft]");
    const name = member === "leader" ? await this.app.attribute('.mem[data-role="leader"]', "data-member") : member;
    await this.activate(`.mem[data-member="${name}"] .disc`);
    await this.activate(`[data-do="${fault}-${name}"]`);
  }

  private async configureEncryption(configuration: string) {
    const edit = '[data-do="encryption-edit"][aria-pressed="false"]';
    await this.activate("[data-view=encryption]");
    await this.activate(".enc .seg button:nth-child(2)");
    if (await this.app.has(edit)) await this.activate(edit);
    await this.app.fill('.configuration [data-do="config"]', configuration);
    await this.activate('[data-do="encryption-on"], [data-do="encryption-use"]');
  }
}
