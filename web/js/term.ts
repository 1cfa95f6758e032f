// A terminal: connects the line editor (terminal/line-editor.ts) to xterm.js and to the page.

import { FitAddon } from "@xterm/addon-fit";
import { type IMarker, type ITheme, Terminal } from "@xterm/xterm";
import { fontsLoaded } from "./fonts";
import { nextFrame, setPending, track } from "./pending";
import { type InputHooks, LineEditor, type Screen } from "./terminal/line-editor";
import type { OutputSummary } from "./terminal/output-summary";
import { limitCells, sanitize } from "./terminal/sanitize";

export interface TermHooks extends InputHooks {
  // The last command and its output take this many rows, with the prompt after them.
  used(rows: number): void;
  label: string;
  // Screen reader template for a command's output: the line count `{n}` and the last line `{last}`.
  printed: string;
  // Template that lists the commands (`{list}`) terminated by a restart.
  ended: string;
}

export interface Term
  extends Pick<LineEditor, "prompt" | "busy" | "echo" | "clear" | "reset" | "hold" | "completions" | "type"> {
  write(text: string): void;
  // Clears the screen, the line being edited and the history.
  forget(): void;
  forgetHistory(): void;
  cols(): number;
  rows(): number;
  focus(): void;
  fit(): void;
  theme(): void;
  text(): string;
  // Save and load the screen (without the line being edited), the history and the list of running commands.
  serialize(running: string[]): string;
  load(saved: string): void;
  dispose(): void;
}

// The limit on the saved screen, and on the saved history, in characters.
const SAVED_CHARACTERS = 1 << 16;
// Scrollback length, in lines.
const LINES = 20_000;
// The page shows no more rows than this because of a command's output.
const USED_ROWS = 12;
// How far back the evidence of a lesson is searched, in rows.
const SEARCHED_ROWS = 1000;

// Returns the colours of the dark card that the terminal is in.
function theme(host: HTMLElement): ITheme {
  const style = getComputedStyle(host);
  const css = (name: string) => style.getPropertyValue(name).trim();
  return {
    background: css("--terminal"),
    foreground: css("--terminal-ink"),
    cursor: css("--terminal-ink"),
    cursorAccent: css("--terminal"),
    selectionBackground: css("--api-line"),
    red: css("--bad"),
    green: css("--ok"),
    yellow: css("--warn"),
    brightBlack: css("--terminal-dim"),
    scrollbarSliderBackground: css("--client-line"),
    scrollbarSliderHoverBackground: css("--line-strong"),
    scrollbarSliderActiveBackground: css("--line-strong"),
  };
}

/** The editor's screen in xterm.js. It batches output, and reports to `pending.ts` what is not drawn yet. */
class XtermScreen implements Screen {
  /** The live region for screen readers. */
  readonly status = Object.assign(document.createElement("div"), { className: "visually-hidden", role: "status" });
  private wantsEnd = false;
  private batch: { text: string } | undefined;
  /** Writes that xterm.js has yet to parse. It does so asynchronously, and draws in the frame after that. */
  private unparsed = 0;
  /** The row at which the last command starts. */
  private commandStart: IMarker | undefined;
  /** The number of rows that was last reported. */
  private usedRows = 0;

  constructor(
    private readonly term: Terminal,
    private readonly host: HTMLElement,
    private readonly hooks: TermHooks,
  ) {
    term.onRender(() => {
      if (this.wantsEnd) queueMicrotask(() => scrollToEnd(term));
      this.wantsEnd = false;
    });
  }

  cols() {
    return this.term.cols;
  }

  rows() {
    return this.term.rows;
  }

  write(text: string) {
    if (this.batch) this.batch.text += text;
    else this.writeNow(text);
  }

  clear() {
    this.term.clear();
  }

  // xterm.js redraws its rows for screen readers up to a second late, and no row while it is off screen.
  forget() {
    if (this.batch) this.batch.text = "";
    this.status.textContent = "";
    this.term.reset();
    for (const row of this.host.querySelectorAll(".xterm-rows > div, .xterm-accessibility-tree > div"))
      row.replaceChildren();
  }

  // xterm.js applies a new size to its scrollbar only when it next draws, which is an unknown number of frames later
  // for a terminal that was off screen. Until then the old scrollbar can move the text, so scroll after that drawing.
  scrollToEnd() {
    this.wantsEnd = true;
    this.term.refresh(0, 0);
    void track(nextFrame());
  }

  markCommand(rowsAbove: number) {
    this.term.write("", () => {
      this.commandStart?.dispose();
      this.commandStart = this.term.registerMarker(-Math.min(rowsAbove, this.term.buffer.active.cursorY));
      this.usedRows = 0;
    });
  }

  announce(summary: OutputSummary) {
    this.status.textContent = summary.describe(this.hooks.printed);
  }

  /** Collects what is written until a frame later, because output arrives with an update of the whole page. */
  startBatch() {
    if (this.batch) return;
    const batch = { text: "" };
    this.batch = batch;
    this.countUnparsed(1);
    setTimeout(() => {
      // Skip only what would scroll out anyway, so that no older line is left above a gap.
      const lines = batch.text.slice(-200 * LINES).split("\n");
      if (this.host.isConnected) this.writeNow(lines.slice(-(LINES + this.term.rows)).join("\n"));
      this.batch = undefined;
      this.countUnparsed(-1);
    }, 20);
  }

  private writeNow(text: string) {
    this.countUnparsed(1);
    this.term.write(limitCells(text), () => {
      this.reportUsedRows();
      this.countUnparsed(-1);
    });
  }

  private countUnparsed(change: number) {
    this.unparsed += change;
    setPending(this.term, this.unparsed > 0 && this.host.isConnected);
  }

  private reportUsedRows() {
    const { baseY, cursorY } = this.term.buffer.active;
    const start = this.commandStart;
    const rows = start && !start.isDisposed ? Math.min(USED_ROWS, baseY + cursorY - start.line + 1) : 0;
    if (rows !== this.usedRows) this.hooks.used(rows);
    this.usedRows = rows;
  }
}

/** Opens a terminal in `host`. */
export function open(host: HTMLElement, hooks: TermHooks): Term {
  const fontSize = () => Number.parseFloat(getComputedStyle(host).fontSize);
  const term = new Terminal({
    fontFamily: getComputedStyle(host).fontFamily,
    fontSize: fontSize(),
    lineHeight: 1.125,
    cursorBlink: false,
    convertEol: true,
    scrollback: LINES,
    theme: theme(host),
    minimumContrastRatio: 4.5,
    allowProposedApi: false,
    // Users print stored values, which are binary.
    logLevel: "off",
  });
  const fitter = new FitAddon();
  term.loadAddon(fitter);
  term.open(host);
  // As for any text field (web/src/components/text_field.rs). xterm.js turns the spell check off itself.
  Object.assign(term.textarea!, { ariaLabel: hooks.label, autocomplete: "off" });

  const screen = new XtermScreen(term, host, hooks);
  const editor = new LineEditor(screen, hooks);

  term.attachCustomKeyEventHandler((e) => {
    if (e.isComposing) return true;
    if (e.key === "F6") {
      // Otherwise the page would move the focus a second time.
      e.preventDefault();
      if (e.type === "keydown") hooks.leave(!e.shiftKey);
      return false;
    }
    // Ctrl-Enter is the page's primary action; the backquote stays a letter here.
    if (e.key === "Enter" && (e.ctrlKey || e.metaKey)) return false;
    // A presentation clicker sends these. With Shift, they scroll.
    if (["PageDown", "PageUp"].includes(e.key) && !e.shiftKey) return false;
    // Copying what is selected is not an interrupt.
    if (e.key.toLowerCase() === "c" && (e.ctrlKey || e.metaKey) && term.hasSelection()) return false;
    // The browser pastes.
    if (e.key.toLowerCase() === "v" && e.ctrlKey) return false;
    return true;
  });

  term.onData((data) => editor.input(data));

  // Emoji pickers and dictation send no key events, and xterm.js drops their input in screen reader mode.
  let pressed = false;
  for (const type of ["keydown", "keyup", "focusout"])
    host.addEventListener(type, () => (pressed = type === "keydown"), true);
  host.addEventListener("input", (e) => {
    const { inputType, data } = e as InputEvent;
    if (inputType === "insertText" && data && !pressed) term.input(data);
  });

  const api: Term = {
    write(text) {
      screen.startBatch();
      editor.output(text);
    },
    prompt: (text, more) => editor.prompt(text, more),
    busy: (command) => editor.busy(command),
    echo: (on) => editor.echo(on),
    clear: () => editor.clear(),
    forget() {
      screen.forget();
      api.forgetHistory();
      editor.reset(false);
    },
    forgetHistory: () => editor.history.set([]),
    reset: (keep) => editor.reset(keep),
    hold: (on) => editor.hold(on),
    cols: () => term.cols,
    rows: () => term.rows,
    completions: (from, words) => editor.completions(from, words),
    type: (text) => editor.type(text),
    focus() {
      // A hidden terminal cannot take the focus, and a busy page can need several frames to show it.
      const attempt = (frames: number) => {
        term.focus();
        if (document.activeElement !== term.textarea && frames > 0)
          void track(nextFrame()).then(() => attempt(frames - 1));
      };
      attempt(10);
    },
    fit() {
      if (host.clientWidth < 40 || host.clientHeight < 20) return;
      // Stay scrolled to the bottom.
      const { viewportY, baseY } = term.buffer.active;
      term.options.fontSize = fontSize();
      const { cols } = term;
      fitter.fit();
      // xterm.js wraps every line again except the cursor's.
      if (term.cols !== cols) editor.rewrap();
      if (viewportY >= baseY) screen.scrollToEnd();
    },
    theme() {
      term.options.theme = theme(host);
    },
    text() {
      const buffer = term.buffer.active;
      const lines: string[] = [];
      for (let i = 0; i < buffer.length; i++) {
        const row = buffer.getLine(i)!;
        const text = row.translateToString(true);
        if (row.isWrapped && lines.length > 0) lines[lines.length - 1] += text;
        else lines.push(text);
      }
      return lines.join("\n").trimEnd();
    },
    serialize(running) {
      const lines = api.text().split("\n");
      const text = (editor.isAtPrompt ? lines.slice(0, -1) : lines).join("\n").slice(-SAVED_CHARACTERS);
      return JSON.stringify([text, editor.history.newest(SAVED_CHARACTERS), running]);
    },
    load(saved) {
      const [text, commands, running] = JSON.parse(saved) as [string, string[], string[]];
      editor.load(text, commands);
      const ended = sanitize(hooks.ended.replace("{list}", running.join("; ")));
      if (running.length > 0) screen.write(`\x1b[90m${ended}\x1b[0m\r\n`);
    },
    dispose() {
      watching.disconnect();
      term.dispose();
      setPending(term, false);
    },
  };
  // A note covers the half of the screen that the cursor is not in.
  term.onCursorMove(() => host.classList.toggle("cursor-low", term.buffer.active.cursorY >= Math.floor(term.rows / 2)));
  // xterm.js learns a frame late that it is on screen again. If it is resized before that, its scrollbar keeps the old
  // size, and takes the text to the top.
  let wasHidden = false;
  const watching = new ResizeObserver(() => {
    if (wasHidden) void track(nextFrame().then(nextFrame).then(api.fit));
    else api.fit();
    wasHidden = host.clientHeight < 20;
    void track(nextFrame());
  });
  watching.observe(host);
  void fontsLoaded.then(() => {
    if (!term.element?.isConnected) return;
    // xterm.js measures its cells only when this option changes.
    for (const family of ["monospace", getComputedStyle(host).fontFamily]) term.options.fontFamily = family;
    api.fit();
  });
  api.fit();
  // The accessibility tree measures each row, so wait until the number of rows is final.
  term.options.screenReaderMode = true;
  host.querySelector(".live-region")?.remove();
  host.append(screen.status);
  // For tests, copying and the evidence of a lesson.
  Object.assign(host, {
    terminalText: api.text,
    scrollToEnd: () => screen.scrollToEnd(),
    rowsWith: (text: string, scroll: boolean) => rowsWith(term, text, scroll),
  });
  return api;
}

// Scrolls to the last line. Scrolling is relative to the scrollbar, which can disagree with the text after a resize.
// Going to the top first brings them together.
function scrollToEnd(term: Terminal) {
  const { viewportY, baseY, length } = term.buffer.active;
  if (viewportY >= baseY) return;
  term.scrollLines(-length);
  term.scrollLines(length);
}

// Returns the elements of the rows that the last occurrence of a text is in, if they are on screen. With `scroll`, the
// terminal scrolls there.
function rowsWith(term: Terminal, text: string, scroll: boolean): Element[] {
  const buffer = term.buffer.active;
  let line = "";
  for (let row = buffer.length - 1; row >= Math.max(0, buffer.length - SEARCHED_ROWS); row--) {
    line = buffer.getLine(row)!.translateToString() + line;
    if (buffer.getLine(row)!.isWrapped) continue;
    const at = line.lastIndexOf(text);
    line = "";
    if (at < 0) continue;
    const [first, last] = [at, at + text.length - 1].map((column) => row + Math.floor(column / term.cols));
    if (scroll && (first < buffer.viewportY || last >= buffer.viewportY + term.rows))
      term.scrollToLine(Math.max(0, first - Math.floor((term.rows - (last - first + 1)) / 2)));
    const rows = [...term.element!.querySelectorAll(".xterm-rows > div")];
    return rows.filter((_, index) => first <= buffer.viewportY + index && buffer.viewportY + index <= last);
  }
  return [];
}
