// The terminal's line editor: cursor keys, history, completion, pasting and type-ahead. It uses neither the DOM nor
// xterm.js; term.ts connects it to both.
//
//   keys ── input ──▶ LineEditor ── line, interrupt, eof, complete ──▶ shell
//   Screen ◀── write ──┘      ▲──── prompt, busy, output, completions ───┘
//
// The shell receives whole lines, which keeps the input log small and replay exact. Pasted lines are sent immediately
// and the shell reads them in order.

import { History } from "./history";
import { commandOf, type EditingCommand, isPlainText, splitLines } from "./keys";
import { cells, columns } from "./layout";
import { LineBuffer } from "./line-buffer";
import { OutputSummary } from "./output-summary";
import { sanitize } from "./sanitize";

/** What the editor draws on. */
export interface Screen {
  cols(): number;
  rows(): number;
  /** Writes text with ANSI control sequences. A line feed also returns to the first column. */
  write(text: string): void;
  /** Removes every row but the cursor's. */
  clear(): void;
  scrollToEnd(): void;
  /** Notes that a command was entered, which starts this many rows above the cursor. */
  markCommand(rowsAbove: number): void;
  /** Reports to screen readers that an entered command has finished. */
  announce(summary: OutputSummary): void;
}

/** Receives what the user enters. */
export interface InputHooks {
  line(text: string): void;
  interrupt(): void;
  eof(): void;
  /** Requests completions at byte offset `at`; the response arrives through `completions`. */
  complete(line: string, at: number): void;
  /** Moves the focus out of the terminal. */
  leave(forward: boolean): void;
}

const CONTINUATION_PROMPT = "> ";
/** An unfinished line of output that is taken for a program's prompt. */
const PROGRAM_PROMPT = /^[ -~]*[#$>:] $/;

const utf8 = new TextEncoder();
const cursorUp = (rows: number) => (rows > 0 ? `\x1b[${rows}A` : "");
const cursorRight = (cols: number) => (cols > 0 ? `\x1b[${cols}C` : "");

/** Turns keys into lines for a shell, and draws the edited line below the shell's output. */
export class LineEditor {
  readonly history = new History();
  private readonly line = new LineBuffer();
  /** The search term, during a search with Ctrl-R. */
  private search: string | undefined;

  private atPrompt = false;
  /** What is drawn before the line: the prompt of the shell or of the running program. */
  private currentPrompt = "";
  /** The prompt of the current command's first line. */
  private firstPrompt = "";
  /** Whether the running program shows its own prompts, as a shell in a Pod does. */
  private programPrompts = false;
  /** Whether the running program has asked not to show its input. */
  private isHidden = false;
  /** The output of the command that was entered here, until it finishes. */
  private summary: OutputSummary | undefined;

  /** Whether the shell has started and can read input. */
  private shellReady = false;
  /** Whether the cluster is being replaced. */
  private held = false;
  /** Complete lines, each with its line feed, that the shell cannot read yet. */
  private unsent = "";
  /** Text for the next prompt. */
  private typeAhead = "";

  /** Lines of an incomplete command that are already on screen. */
  private echoedLines = 0;
  /** Rows that the edited line occupies above the cursor. */
  private rowsAbove = 0;
  /** Where the output left the cursor, so that a prompt begins a line. */
  private outputColumn = 0;

  constructor(
    private readonly screen: Screen,
    private readonly hooks: InputHooks,
  ) {}

  /** True at the shell's prompt; otherwise typing is input to the running command. */
  get isAtPrompt() {
    return this.atPrompt;
  }

  /** Handles the sequence of one key, or a whole paste. */
  input(data: string) {
    const command = commandOf(data);
    if (this.searchConsumes(data, command)) return;
    if (command) this.perform(command);
    else if (!data.startsWith("\x1b")) this.feed(data);
  }

  /** Types for the user. A partial line is not joined to a complete command, and returns at the next prompt. */
  type(text: string) {
    const partial = this.atPrompt && text.endsWith("\n") ? this.line.text : "";
    if (partial) this.show("");
    this.feed(text + partial);
  }

  /** Writes a program's output, above the line if one is being typed. */
  output(text: string) {
    const showsInput = this.programPrompts && this.line.length > 0 && !this.isHidden;
    const typing = this.atPrompt ? this.currentPrompt !== "" : showsInput;
    if (typing) this.screen.write(this.eraseSequence());
    this.write(text);
    this.summary?.add(text);
    const last = text.slice(text.lastIndexOf("\n") + 1);
    this.outputColumn = text.includes("\n") ? last.length : this.outputColumn + last.length;
    if (!this.atPrompt) {
      const startsRow = typing || this.outputColumn === last.length;
      const isPrompt = PROGRAM_PROMPT.test(last) && startsRow && last.length < this.screen.cols();
      this.currentPrompt = isPrompt ? last : "";
      this.programPrompts ||= isPrompt;
    }
    if (typing) {
      if (this.outputColumn > 0 && (this.atPrompt || !this.currentPrompt)) this.write("\r\n");
      this.outputColumn = 0;
      this.rowsAbove = 0;
      this.redraw();
    }
  }

  /** Shows the shell's prompt and what was typed ahead. With `more`, the prompt continues an incomplete command. */
  prompt(text: string, more: boolean) {
    this.echo(true);
    if (this.outputColumn > 0 && !more) this.write("\r\n");
    this.outputColumn = 0;
    this.currentPrompt = text;
    // Each line of a paste has a prompt, which replaces the one before it.
    if (!this.atPrompt || !more) this.rowsAbove = 0;
    this.atPrompt = true;
    this.programPrompts = false;
    if (!more) {
      this.firstPrompt = text;
      this.echoedLines = 0;
      if (this.summary) this.screen.announce(this.summary);
      this.summary = undefined;
    }
    this.shellReady = true;
    let typed = this.typeAhead;
    if (this.unsent) {
      // Send buffered lines before the partial line that followed them.
      typed = this.unsent + this.line.text + typed;
      this.line.set("");
    }
    this.unsent = "";
    this.typeAhead = "";
    if (typed) this.feed(typed);
    else this.redraw();
  }

  /** Marks a command as running. Echoes it if it was not typed here, as in a replay. */
  busy(command: string) {
    if (this.atPrompt) {
      // Carry the partial line over to the next prompt.
      this.typeAhead = this.line.text;
      const lines = command.split("\n").slice(this.echoedLines);
      for (const text of lines) if (!this.history.entries.includes(text)) this.history.add(text);
      // Nothing is left to echo if Enter came before the prompts for a paste.
      if (lines.length === 0) this.currentPrompt = "";
      else if (this.echoedLines === 0) this.currentPrompt = this.firstPrompt;
      this.show(lines.join(`\n${CONTINUATION_PROMPT}`));
      if (lines.length > 0) this.finishLine();
    }
    this.shellReady = true;
    this.echoedLines = 0;
    this.outputColumn = 0;
    this.leavePrompt();
  }

  /** Shows or hides what is typed for the running program. A hidden line that was not entered is discarded. */
  echo(on: boolean) {
    if (on && this.isHidden) this.line.set("");
    this.isHidden = !on && !this.atPrompt;
  }

  /** Completes the word that starts at byte offset `from` as far as `words` agree, or else lists them. */
  completions(from: number, words: string[]) {
    const { line } = this;
    const { cursor } = line;
    const start = [...new TextDecoder().decode(utf8.encode(line.text).slice(0, from))].length;
    const typed = line.beforeCursor(start);
    const matches = words.filter((word) => word.startsWith(typed));
    if (matches.length === 0) return;
    const common = commonPrefix(matches);
    if (common.length > typed.length || matches.length === 1) {
      const isWhole = matches.length === 1 && !/[=/]$/.test(common);
      line.replace(start, cursor, isWhole ? `${common} ` : common);
      this.redraw();
    } else {
      this.moveTo(line.length);
      this.write(`\r\n${columns(matches, this.screen.cols())}\r\n`);
      this.rowsAbove = 0;
      this.moveTo(cursor);
    }
  }

  /** Clears the screen and the scrollback, as the `clear` command does. */
  clear() {
    this.screen.write("\x1b[H\x1b[2J\x1b[3J");
    this.outputColumn = 0;
  }

  /** Clears the screen and waits for a new shell. With `keep`, input that was not sent yet is preserved. */
  reset(keep: boolean) {
    this.echo(true);
    const typed = keep ? this.unsent + this.line.text + this.typeAhead : "";
    this.screen.write("\x1bc");
    this.discardInput();
    this.rowsAbove = 0;
    this.outputColumn = 0;
    this.shellReady = false;
    this.held = false;
    this.search = undefined;
    this.summary = undefined;
    this.programPrompts = false;
    if (typed) this.feed(typed);
  }

  /** Turns the buffering of entered lines on or off while the cluster is being replaced. */
  hold(on: boolean) {
    this.held = on;
    if (on || !this.shellReady) return;
    const lines = this.unsent.split("\n").slice(0, -1);
    this.unsent = "";
    for (const text of lines) this.hooks.line(text);
  }

  /** Writes a saved screen before the first prompt, and adopts its history unless there already is one. */
  load(text: string, history: string[]) {
    // The edited line is redrawn with the prompt.
    if (this.line.length > 0) this.screen.write("\r\x1b[J");
    if (text) this.write(`${text}\r\n`);
    if (this.history.entries.length === 0) this.history.set(history);
  }

  /** Wraps the edited line again, after the screen's width has changed. */
  rewrap() {
    if (this.line.length > 0) this.redraw();
  }

  private perform(command: EditingCommand) {
    const { line, hooks } = this;
    const { cursor, length } = line;
    switch (command) {
      case "accept-line":
        if (this.atPrompt || !this.typeAhead || length > 0) return this.enter();
        // This ends the last line of a paste whose earlier commands are still running.
        this.history.add(this.typeAhead);
        this.send(this.typeAhead);
        this.typeAhead = "";
        return;
      case "interrupt":
        // The shell echoes `^C` and a newline.
        this.discardInput();
        this.history.moveToEnd();
        return hooks.interrupt();
      case "end-of-file":
        return length === 0 ? hooks.eof() : this.delete(cursor, cursor + 1);
      case "clear-screen":
        this.screen.clear();
        return this.redraw();
      case "backward-delete-char":
        if (cursor > 0) this.delete(cursor - 1, cursor);
        return;
      case "delete-char":
        return this.delete(cursor, cursor + 1);
      case "backward-char":
        return this.moveTo(cursor - 1);
      case "forward-char":
        return this.moveTo(cursor + 1);
      case "beginning-of-line":
        return this.moveTo(0);
      case "end-of-line":
        return this.moveTo(length);
      case "unix-line-discard":
        return this.delete(0, cursor);
      case "kill-line":
        return this.delete(cursor, length);
      case "unix-word-rubout":
        return this.delete(line.wordStart(), cursor);
      case "previous-history":
      case "next-history": {
        if (!this.atPrompt) return;
        const text = command === "next-history" ? this.history.next() : this.history.previous(line.text);
        if (text !== undefined) this.show(text);
        return;
      }
      case "complete":
        return this.atPrompt ? hooks.complete(line.text, utf8.encode(line.beforeCursor()).length) : this.insert("\t");
      case "escape":
        return hooks.leave(true);
    }
  }

  /** Starts, continues or ends a search of the history. Returns whether that consumed the key. */
  private searchConsumes(data: string, command: EditingCommand | undefined): boolean {
    if (command === "reverse-search-history" && this.atPrompt) {
      if (this.search === undefined) this.history.moveToEnd();
      this.searchFor(this.search ?? "", "older");
      return true;
    }
    if (this.search === undefined) return false;
    if (command === "backward-delete-char") this.searchFor(this.search.slice(0, -1), "all");
    else if (isPlainText(data)) this.searchFor(this.search + data, "all");
    else {
      // Any other key accepts the match and is then handled normally; Ctrl-G cancels.
      this.search = undefined;
      if (command === "abort") this.line.set("");
      this.redraw();
      return command === "abort" || command === "escape";
    }
    return true;
  }

  /** Shows the newest line that contains `term`. If there is none, the previous match stays. */
  private searchFor(term: string, among: "all" | "older") {
    this.search = term;
    const previous = term === "" ? (this.history.recalled ?? "") : this.line.text;
    this.line.set(this.history.find(term, among) ?? previous);
    this.redraw({ prompt: `(reverse-i-search)\`${term}': ` });
  }

  /** Inserts text, and enters each line that it completes. */
  private feed(data: string) {
    const { lines, partial } = splitLines(data);
    this.insert(lines[0] ?? partial);
    if (lines.length === 0) return;
    const further = lines.slice(1);
    // A program does not echo its input, and the shell echoes a command only once it is complete.
    const isContinued = this.atPrompt && partial !== "" && lines.every((text) => text.endsWith("\\"));
    const echoes = isContinued || this.programPrompts;
    this.enter();
    if (echoes) for (const text of further) this.write(`${CONTINUATION_PROMPT}${text}\r\n`);
    for (const text of further) {
      this.history.add(text);
      this.send(text);
    }
    if (isContinued) {
      this.echoedLines += further.length;
      this.currentPrompt = CONTINUATION_PROMPT;
      this.atPrompt = true;
    }
    if (echoes) this.insert(partial);
    else this.typeAhead = partial;
  }

  /** Finishes the line on screen and sends it. */
  private enter() {
    this.screen.scrollToEnd();
    const { text, cursor, length } = this.line;
    if (this.isHidden) {
      this.line.set("");
      return this.send(text);
    }
    if (cursor < length || this.fitsOnScreen()) this.show(text);
    if (this.atPrompt) {
      if (this.echoedLines === 0) this.screen.markCommand(this.rowsAbove);
      this.history.add(text);
      this.echoedLines++;
      this.summary = new OutputSummary();
    }
    this.finishLine();
    this.leavePrompt();
    this.send(text);
  }

  /** Writes text that is not one of the editor's own control sequences. */
  private write(text: string) {
    this.screen.write(sanitize(text));
  }

  private send(text: string) {
    if (this.shellReady && !this.held) this.hooks.line(text);
    else this.unsent += `${text}\n`;
  }

  private leavePrompt() {
    this.currentPrompt = "";
    this.atPrompt = false;
  }

  private discardInput() {
    this.line.set("");
    this.typeAhead = "";
    this.unsent = "";
    this.echoedLines = 0;
    this.leavePrompt();
  }

  private show(text: string) {
    this.line.set(text);
    this.redraw();
  }

  private insert(text: string) {
    if (!text) return;
    const { cursor, length } = this.line;
    this.line.replace(cursor, cursor, text);
    this.redraw({ appended: cursor === length ? text : "" });
  }

  private delete(from: number, to: number) {
    this.line.replace(from, to, "");
    this.redraw();
  }

  private moveTo(position: number) {
    this.line.moveTo(position);
    this.redraw();
  }

  /** Leaves the line on screen, and starts an empty one below it. */
  private finishLine() {
    this.write("\r\n");
    this.line.set("");
    this.rowsAbove = 0;
    this.outputColumn = 0;
  }

  private fitsOnScreen() {
    return this.rowsAbove < this.screen.rows();
  }

  /** Returns the control sequence that erases the prompt and the line. */
  private eraseSequence() {
    return `\r${cursorUp(this.rowsAbove)}\x1b[J`;
  }

  /** Draws the prompt and the line, and places the cursor. `appended` is set if that text is the only change. */
  private redraw({ prompt = this.currentPrompt, appended = "" } = {}) {
    if (this.isHidden) return;
    const cols = this.screen.cols();
    const text = prompt + this.line.text;
    const cursor = cells(prompt + this.line.beforeCursor());
    const end = cells(text);
    // Rows that have scrolled off screen cannot be redrawn.
    const whole = () => this.eraseSequence() + green(sanitize(prompt)) + sanitize(this.line.text);
    const drawn = appended && !this.fitsOnScreen() ? sanitize(appended) : whole();
    // A terminal stays in a full row until the next character arrives.
    const wrap = end > 0 && end % cols === 0 ? "\r\n" : "";
    this.rowsAbove = Math.floor(cursor / cols);
    const rowsBelow = Math.floor(end / cols) - this.rowsAbove;
    this.screen.write(`${drawn}${wrap}${cursorUp(rowsBelow)}\r${cursorRight(cursor % cols)}`);
  }
}

const green = (text: string) => `\x1b[32m${text}\x1b[39m`;

function commonPrefix(words: string[]): string {
  let common = words[0];
  for (const word of words) while (!word.startsWith(common)) common = common.slice(0, -1);
  return common;
}
