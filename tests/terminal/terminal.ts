// A line editor whose output is interpreted by xterm.js without a DOM, so that tests assert what the user would see.
// The test plays the shell.

import { Terminal } from "@xterm/xterm";
import { type InputHooks, LineEditor, type Screen } from "../../web/js/terminal/line-editor";

export const [UP, DOWN, RIGHT, LEFT] = ["\x1b[A", "\x1b[B", "\x1b[C", "\x1b[D"];
export const [HOME, END, DELETE] = ["\x1b[H", "\x1b[F", "\x1b[3~"];
export const [ENTER, TAB, BACKSPACE, ESC] = ["\r", "\t", "\x7f", "\x1b"];
export const ctrl = (letter: string) => String.fromCharCode(letter.charCodeAt(0) - 64);

export class TestTerminal {
  readonly editor: LineEditor;
  readonly xterm: Terminal;
  /** The lines that the shell has received. */
  readonly sent: string[] = [];
  /** The calls of the other hooks, each with its arguments. */
  readonly calls: unknown[][] = [];
  readonly announced: string[] = [];
  /** For each entered command, how many rows above the cursor it started. */
  readonly marks: number[] = [];

  /** Creates a terminal whose shell has not started yet. */
  constructor({ cols = 40, rows = 10 } = {}) {
    const xterm = new Terminal({ cols, rows, convertEol: true });
    const screen: Screen = {
      cols: () => xterm.cols,
      rows: () => xterm.rows,
      write: (text) => xterm.write(text),
      clear: () => xterm.write("", () => xterm.clear()),
      scrollToEnd() {},
      markCommand: (rowsAbove) => this.marks.push(rowsAbove),
      announce: (summary) => this.announced.push(summary.describe("{n} lines, last: {last}")),
    };
    const hooks: InputHooks = {
      line: (text) => this.sent.push(text),
      interrupt: () => this.calls.push(["interrupt"]),
      eof: () => this.calls.push(["eof"]),
      complete: (line, at) => this.calls.push(["complete", line, at]),
      leave: (forward) => this.calls.push(["leave", forward]),
    };
    this.xterm = xterm;
    this.editor = new LineEditor(screen, hooks);
  }

  /** Sends each argument as one key or one paste. */
  press(...keys: string[]) {
    for (const key of keys) this.editor.input(key);
    return this;
  }

  /** Shows the prompt for a new command. */
  prompt() {
    this.editor.prompt("$ ", false);
    return this;
  }

  /** Enters a command, which starts to run. */
  start(command: string) {
    this.press(command, ENTER).editor.busy(command);
    return this;
  }

  /** Prints each argument as a piece of a program's output. */
  print(...pieces: string[]) {
    for (const text of pieces) this.editor.output(text);
    return this;
  }

  /** Returns the rows of the scrollback and the screen, with `|` at the cursor. */
  async screen() {
    await new Promise<void>((parsed) => this.xterm.write("", parsed));
    const buffer = this.xterm.buffer.active;
    const rows = Array.from({ length: buffer.length }, (_, y) => {
      const row = buffer.getLine(y)!;
      if (y !== buffer.baseY + buffer.cursorY) return row.translateToString(true);
      return `${row.translateToString(false, 0, buffer.cursorX)}|${row.translateToString(true, buffer.cursorX)}`;
    });
    return rows.join("\n").trimEnd();
  }
}

/** Returns a terminal at its first prompt. */
export const atPrompt = (size?: { cols?: number; rows?: number }) => new TestTerminal(size).prompt();
