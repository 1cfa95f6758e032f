// A terminal: xterm.js and a line editor (history, cursor keys, completion, Ctrl-C, Ctrl-D, Ctrl-L, IME).
//
// The shell receives whole lines, which keeps the input log small and replay exact. Pasted lines are sent immediately
// and the shell reads them in order.

import { FitAddon } from "@xterm/addon-fit";
import { type IMarker, type ITheme, Terminal } from "@xterm/xterm";
import { nextFrame, setPending, track } from "./pending";

export interface TermHooks {
  line(text: string): void;
  interrupt(): void;
  eof(): void;
  // Requests completions at byte offset `at`; the response arrives through `Term.completions`.
  complete(line: string, at: number): void;
  // Esc and F6 leave the terminal.
  leave(forward: boolean): void;
  // The last command and its output take this many rows, with the prompt after them.
  used(rows: number): void;
  label: string;
  // Screen reader template for a command's output: the line count `{n}` and the last line `{last}`.
  printed: string;
  // Template that lists the commands (`{list}`) terminated by a restart.
  ended: string;
}

export interface Term {
  write(text: string): void;
  prompt(text: string, more: boolean): void;
  // Marks a command as running. Echoes its line if it was not typed here, as in a replay.
  busy(command: string): void;
  clear(): void;
  // Clears the screen. With `keep`, the line being edited is preserved.
  reset(keep: boolean): void;
  // Clears the screen, the line being edited and the history.
  forget(): void;
  // Turns input buffering on or off while the cluster is being replaced.
  hold(on: boolean): void;
  cols(): number;
  rows(): number;
  completions(from: number, words: string[]): void;
  type(text: string): void;
  focus(): void;
  fit(): void;
  theme(): void;
  text(): string;
  // Save and restore the screen (without the line being edited), the history and the list of running commands.
  serialize(running: string[]): string;
  restore(saved: string): void;
  dispose(): void;
}

// Limits on the saved screen and history, in characters and commands.
const SAVED_CHARACTERS = 1 << 16;
const COMMANDS = 500;
// Scrollback length, in lines.
const LINES = 20_000;
// The page shows no more rows than this because of a command's output.
const USED_ROWS = 12;
// How far back the evidence of a lesson is searched, in rows.
const SEARCHED_ROWS = 1000;

const css = (name: string) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

function theme(): ITheme {
  const ink = css("--ink");
  return {
    background: css("--s0"),
    foreground: ink,
    cursor: ink,
    cursorAccent: css("--s0"),
    selectionBackground: css("--line2"),
    red: css("--bad"),
    green: css("--ok"),
    yellow: css("--warn"),
    brightBlack: css("--ink3"),
    scrollbarSliderBackground: css("--line2"),
    scrollbarSliderHoverBackground: css("--line3"),
    scrollbarSliderActiveBackground: css("--line3"),
  };
}

const utf8 = new TextEncoder();

export function open(host: HTMLElement, hooks: TermHooks): Term {
  const fontSize = () => Number.parseFloat(getComputedStyle(host).fontSize);
  const term = new Terminal({
    fontFamily: css("--mono"),
    fontSize: fontSize(),
    lineHeight: 1.2,
    cursorBlink: false,
    convertEol: true,
    scrollback: LINES,
    theme: theme(),
    minimumContrastRatio: 4.5,
    allowProposedApi: false,
    // Users print stored values, which are binary.
    logLevel: "off",
  });
  const fitter = new FitAddon();
  term.loadAddon(fitter);
  term.open(host);
  if (term.textarea) term.textarea.setAttribute("aria-label", hooks.label);

  // xterm.js applies a new size to its scrollbar only when it next draws, which is an unknown number of frames later
  // for a terminal that was off screen. Until then the old scrollbar can move the text, so scroll after that drawing.
  let wantsEnd = false;
  function showEnd() {
    wantsEnd = true;
    term.refresh(0, 0);
    void track(nextFrame());
  }
  term.onRender(() => {
    if (wantsEnd) queueMicrotask(() => scrollToEnd(term));
    wantsEnd = false;
  });

  // Output arrives with an update of the whole page, so write it in one batch a frame later.
  let queued: string | undefined;
  // xterm.js parses asynchronously, and draws in the frame after that.
  let unparsed = 0;
  const countUnparsed = (change: number) => setPending(term, (unparsed += change) > 0 && host.isConnected);
  // The row at which the last command starts, and the number of rows that was last reported.
  let [start, used]: [IMarker | undefined, number] = [undefined, 0];
  function reportUsed() {
    const { baseY, cursorY } = term.buffer.active;
    const rows = start && !start.isDisposed ? Math.min(USED_ROWS, baseY + cursorY - start.line + 1) : 0;
    if (rows !== used) hooks.used(rows);
    used = rows;
  }
  function write(text: string) {
    countUnparsed(1);
    term.write(text, () => {
      reportUsed();
      countUnparsed(-1);
    });
  }
  const put = (text: string) => (queued === undefined ? write(text) : void (queued += text));
  function gather() {
    if (queued !== undefined) return;
    queued = "";
    countUnparsed(1);
    setTimeout(() => {
      // Skip only what would scroll out anyway, so that no older line is left above a gap.
      const lines = queued!.slice(-200 * LINES).split("\n");
      if (host.isConnected) write(lines.slice(-(LINES + term.rows)).join("\n"));
      queued = undefined;
      countUnparsed(-1);
    }, 20);
  }

  let prompt = "";
  let firstPrompt = ""; // That of the current command's first line.
  let editing = false; // True at a prompt; otherwise typing is input to the running command.
  let line: string[] = []; // By code point.
  let cursor = 0;
  const history: string[] = [];
  let at = 0;
  let draft = "";
  let rest = ""; // Typed-ahead text for the next prompt.
  let shellReady = false; // Whether the shell has started and can read input.
  let held = false; // Whether the cluster is being replaced.
  let early = ""; // Complete lines buffered until the shell is ready.
  let echoedLines = 0; // Lines of an incomplete command that are already on screen.
  let search: string | undefined; // The Ctrl-R search term.
  let column = 0; // Where the program's output left the cursor, so that a prompt begins a line.
  let programPrompts = false; // Whether the running program shows its own prompts, as a shell in a Pod does.

  // Screen readers get a summary of the output instead of every line.
  const status = Object.assign(document.createElement("div"), { className: "vh", role: "status" });
  let entered = false;
  let printed = { lines: 0, end: "" };
  function announce() {
    const text = printed.end.replace(/\x1b\[[0-9;]*[A-Za-z]/g, "").trim();
    const last = text.slice(text.lastIndexOf("\n") + 1);
    status.textContent =
      printed.lines > 2 ? hooks.printed.replace("{n}", String(printed.lines)).replace("{last}", last) : text;
  }

  const WIDE_BMP = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]/u;
  const WIDE_ASTRAL = /[\u{1f300}-\u{1faff}\u{20000}-\u{3fffd}]/u;
  const width = (c: string) => (WIDE_BMP.test(c) || WIDE_ASTRAL.test(c) ? 2 : 1);
  const cells = (s: string[]) => s.reduce((n, c) => n + width(c), 0);
  let drawnRows = 0; // Rows that the edited line occupies above the cursor.

  // Rows that have scrolled off screen cannot be redrawn, so a line that long only has `added` appended.
  function redraw(added?: string) {
    const before = cells([...prompt]) + cells(line.slice(0, cursor));
    const all = cells([...prompt]) + cells(line);
    let out = "\r" + (drawnRows > 0 ? `\x1b[${drawnRows}A` : "") + "\x1b[J" + prompt + line.join("");
    if (added && drawnRows >= term.rows) out = added;
    if (all > 0 && all % term.cols === 0) out += "\r\n";
    const endRow = Math.floor(all / term.cols);
    const row = Math.floor(before / term.cols);
    if (endRow > row) out += `\x1b[${endRow - row}A`;
    out += "\r" + (before % term.cols > 0 ? `\x1b[${before % term.cols}C` : "");
    drawnRows = row;
    put(out);
  }
  function set(text: string) {
    line = [...text];
    cursor = line.length;
    redraw();
  }
  function insert(text: string) {
    if (!text) return;
    const chars = [...text];
    line = line.slice(0, cursor).concat(chars, line.slice(cursor));
    cursor += chars.length;
    redraw(cursor === line.length ? text : undefined);
  }
  const remember = (text: string) => {
    if (text.trim() && history.at(-1) !== text) history.push(text);
    at = history.length;
  };
  // Finishes the line; further output starts below it.
  function below() {
    put("\r\n");
    line = [];
    cursor = 0;
    drawnRows = 0;
    column = 0;
  }
  const send = (text: string) => {
    if (shellReady && !held) hooks.line(text);
    else early += `${text}\n`;
  };
  function enter() {
    showEnd();
    const text = line.join("");
    if (cursor < line.length || drawnRows < term.rows) set(text);
    if (editing && echoedLines === 0) {
      const above = drawnRows;
      term.write("", () => {
        start?.dispose();
        [start, used] = [term.registerMarker(-Math.min(above, term.buffer.active.cursorY)), 0];
      });
    }
    below();
    if (editing) {
      remember(text);
      echoedLines++;
      entered = true;
      printed = { lines: 0, end: "" };
    }
    prompt = "";
    editing = false;
    send(text);
  }
  function feed(data: string) {
    // Filter out control characters.
    const parts = data
      .replace(/\r\n?/g, "\n")
      .replace(/[\x00-\x08\x0b-\x1f\x7f]/g, "")
      .split("\n");
    insert(parts[0]);
    if (parts.length === 1) return;
    // A program does not echo its input, and the shell echoes a command only once it is complete.
    const isContinued = editing && parts.at(-1) !== "" && parts.slice(0, -1).every((text) => text.endsWith("\\"));
    enter();
    if (isContinued || programPrompts) {
      for (const text of parts.slice(1, -1)) put(`> ${text}\r\n`);
      if (isContinued) echoedLines += parts.length - 2;
    }
    for (const text of parts.slice(1, -1)) {
      remember(text);
      send(text);
    }
    if (isContinued) [prompt, editing] = ["> ", true];
    if (isContinued || programPrompts) insert(parts.at(-1)!);
    else rest = parts.at(-1)!;
  }
  // Shows the newest command before `from` that matches the search.
  function find(from: number) {
    const found = history.slice(0, from).findLastIndex((text) => text.includes(search!));
    if (found >= 0) at = found;
    line = [...(found >= 0 || search === "" ? (history[at] ?? "") : line.join(""))];
    cursor = line.length;
    const shown = prompt;
    prompt = `(reverse-i-search)\`${search}': `;
    redraw();
    prompt = shown;
  }
  // Returns whether the search consumed the key.
  function searched(data: string): boolean {
    if (data === "\x12" && editing) {
      if (search === undefined) {
        search = "";
        find((at = history.length));
      } else find(at);
      return true;
    }
    if (search === undefined) return false;
    if (data === "\x7f" || data === "\b") search = search.slice(0, -1);
    else if (/^[^\x00-\x1f]+$/.test(data)) search += data;
    else {
      // Any other key accepts the match and is then handled normally; Ctrl-G cancels.
      search = undefined;
      if (data === "\x07") set("");
      else redraw();
      return data === "\x07" || data === "\x1b";
    }
    find(history.length);
    return true;
  }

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
    // Copying what is selected is not an interrupt.
    if (e.key.toLowerCase() === "c" && (e.ctrlKey || e.metaKey) && term.hasSelection()) return false;
    // The browser pastes.
    if (e.key.toLowerCase() === "v" && e.ctrlKey) return false;
    return true;
  });

  term.onData((data) => {
    if (searched(data)) return;
    switch (data) {
      case "\r":
        if (editing || !rest || line.length > 0) return enter();
        // This ends the last line of a paste whose earlier commands are still running.
        remember(rest);
        send(rest);
        rest = "";
        return;
      case "\x03":
        // The shell echoes `^C` and a newline.
        line = [];
        cursor = 0;
        prompt = "";
        editing = false;
        rest = "";
        early = "";
        echoedLines = 0;
        at = history.length;
        return hooks.interrupt();
      case "\x04":
        if (line.length === 0) return hooks.eof();
        line.splice(cursor, 1);
        return redraw();
      case "\x0c":
        term.clear();
        return redraw();
      case "\x7f":
      case "\b":
        if (cursor > 0) {
          line.splice(--cursor, 1);
          redraw();
        }
        return;
      case "\x1b[3~":
        line.splice(cursor, 1);
        return redraw();
      case "\x1b[D":
      case "\x1bOD":
      case "\x02":
        cursor = Math.max(0, cursor - 1);
        return redraw();
      case "\x1b[C":
      case "\x1bOC":
      case "\x06":
        cursor = Math.min(line.length, cursor + 1);
        return redraw();
      case "\x1b[H":
      case "\x1bOH":
      case "\x01":
        cursor = 0;
        return redraw();
      case "\x1b[F":
      case "\x1bOF":
      case "\x05":
        cursor = line.length;
        return redraw();
      case "\x15":
        line.splice(0, cursor);
        cursor = 0;
        return redraw();
      case "\x0b":
        line.splice(cursor);
        return redraw();
      case "\x17": {
        let from = cursor;
        while (from > 0 && line[from - 1] === " ") from--;
        while (from > 0 && line[from - 1] !== " ") from--;
        line.splice(from, cursor - from);
        cursor = from;
        return redraw();
      }
      case "\x1b[A":
      case "\x1bOA":
      case "\x10":
        if (!editing || at === 0) return;
        if (at === history.length) draft = line.join("");
        return set(history[--at]);
      case "\x1b[B":
      case "\x1bOB":
      case "\x0e":
        if (!editing || at >= history.length) return;
        return set(++at === history.length ? draft : history[at]);
      case "\t":
        if (editing) hooks.complete(line.join(""), utf8.encode(line.slice(0, cursor).join("")).length);
        else insert("\t");
        return;
      case "\x1b":
        return hooks.leave(true);
    }
    if (data.startsWith("\x1b")) return;
    feed(data);
  });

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
      gather();
      // Output of a background command must not tear a line that is being typed.
      const typing = editing ? prompt !== "" : programPrompts && line.length > 0;
      if (typing) put("\r" + (drawnRows > 0 ? `\x1b[${drawnRows}A` : "") + "\x1b[J");
      put(text);
      printed = { lines: printed.lines + text.split("\n").length - 1, end: (printed.end + text).slice(-500) };
      const last = text.slice(text.lastIndexOf("\n") + 1);
      column = text.includes("\n") ? last.length : column + last.length;
      if (!editing) {
        prompt =
          /^[ -~]*[#$>:] $/.test(last) && (typing || column === last.length) && last.length < term.cols ? last : "";
        programPrompts ||= prompt !== "";
      }
      if (typing) {
        if (column > 0 && (editing || !prompt)) put("\r\n");
        column = 0;
        drawnRows = 0;
        redraw();
      }
    },
    prompt(text, more) {
      if (column > 0 && !more) put("\r\n");
      column = 0;
      prompt = text;
      // Each line of a paste has a prompt, which replaces the one before it.
      if (!editing || !more) drawnRows = 0;
      editing = true;
      programPrompts = false;
      if (!more) {
        firstPrompt = text;
        echoedLines = 0;
        if (entered) announce();
        entered = false;
      }
      shellReady = true;
      // Send buffered lines before the partial line that followed them.
      const typed = (early ? early + line.splice(0).join("") : "") + rest;
      if (early) cursor = 0;
      early = "";
      rest = "";
      if (typed) feed(typed);
      else redraw();
    },
    busy(command) {
      if (editing) {
        // Carry the partial line over to the next prompt.
        rest = line.join("");
        const lines = command.split("\n").slice(echoedLines);
        for (const text of lines) if (!history.includes(text)) remember(text);
        line = [...lines.join("\n> ")];
        cursor = line.length;
        // Nothing is left to echo if Enter came before the prompts for a paste.
        if (lines.length === 0) prompt = "";
        else if (echoedLines === 0) prompt = firstPrompt;
        redraw();
        if (lines.length > 0) below();
      }
      shellReady = true;
      echoedLines = 0;
      column = 0;
      editing = false;
      prompt = "";
    },
    clear() {
      put("\x1b[H\x1b[2J\x1b[3J");
      column = 0;
    },
    forget() {
      at = history.length = 0;
      this.reset(false);
    },
    reset(keep) {
      const typed = keep ? early + line.join("") + rest : "";
      // Queue behind any pending output.
      put("\x1bc");
      line = [];
      cursor = 0;
      drawnRows = 0;
      column = 0;
      rest = "";
      shellReady = false;
      held = false;
      early = "";
      echoedLines = 0;
      search = undefined;
      programPrompts = false;
      prompt = "";
      editing = false;
      if (typed) feed(typed);
    },
    hold(on) {
      held = on;
      if (on || !shellReady || !early) return;
      const lines = early.split("\n").slice(0, -1);
      early = "";
      lines.forEach(hooks.line);
    },
    cols: () => term.cols,
    rows: () => term.rows,
    completions(from, words) {
      const typed = line.join("");
      const head = new TextDecoder().decode(utf8.encode(typed).slice(0, from));
      const start = [...head].length;
      const have = line.slice(start, cursor).join("");
      const fit = words.filter((w) => w.startsWith(have));
      if (fit.length === 0) return;
      let common = fit[0];
      for (const w of fit) while (!w.startsWith(common)) common = common.slice(0, -1);
      if (common.length > have.length || fit.length === 1) {
        const end = fit.length === 1 && !/[=/]$/.test(common) ? " " : "";
        line.splice(start, cursor - start, ...common, ...end);
        cursor = start + [...common].length + end.length;
        return redraw();
      }
      const shown = cursor;
      cursor = line.length;
      redraw();
      put("\r\n" + columns(fit, term.cols) + "\r\n");
      drawnRows = 0;
      cursor = shown;
      redraw();
    },
    type(text) {
      // A partial line is not joined to a complete command, and returns at the next prompt.
      const partial = editing && text.endsWith("\n") ? line.join("") : "";
      if (partial) set("");
      feed(text + partial);
    },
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
      if (term.cols !== cols && line.length > 0) redraw();
      if (viewportY >= baseY) showEnd();
    },
    theme() {
      term.options.theme = theme();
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
      const text = (editing ? lines.slice(0, -1) : lines).join("\n").slice(-SAVED_CHARACTERS);
      return JSON.stringify([text, history.slice(-COMMANDS), running]);
    },
    restore(saved) {
      const [text, commands, running] = JSON.parse(saved) as [string, string[], string[]];
      // The edited line is redrawn with the prompt.
      if (line.length > 0) put("\r\x1b[J");
      if (text) put(text + "\r\n");
      if (running.length > 0) put(`\x1b[90m${hooks.ended.replace("{list}", running.join("; "))}\x1b[0m\r\n`);
      if (history.length === 0) at = history.push(...commands);
    },
    dispose() {
      watching.disconnect();
      term.dispose();
      setPending(term, false);
    },
  };
  // A widened screen has at least 80 columns, so a narrower pane scrolls sideways to follow the cursor.
  term.onCursorMove(() => {
    const { cursorX, cursorY } = term.buffer.active;
    // A note covers the half of the screen that the cursor is not in.
    host.classList.toggle("cursor-low", cursorY >= Math.floor(term.rows / 2));
    const pane = host.parentElement!;
    const x = ((cursorX + 6) / term.cols) * host.clientWidth;
    pane.scrollLeft = editing ? Math.max(0, x - pane.clientWidth) : 0;
  });
  const watching = new ResizeObserver(() => {
    api.fit();
    void track(nextFrame());
  });
  watching.observe(host);
  api.fit();
  // The accessibility tree measures each row, so wait until the number of rows is final.
  term.options.screenReaderMode = true;
  host.querySelector(".live-region")?.remove();
  host.append(status);
  // For tests, copying and the evidence of a lesson.
  Object.assign(host, {
    terminalText: api.text,
    scrollToEnd: showEnd,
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

function columns(words: string[], cols: number): string {
  const wide = Math.max(...words.map((w) => w.length)) + 2;
  const per = Math.max(1, Math.floor(cols / wide));
  const rows: string[] = [];
  for (let i = 0; i < words.length; i += per) {
    rows.push(
      words
        .slice(i, i + per)
        .map((w) => w.padEnd(wide))
        .join("")
        .trimEnd(),
    );
  }
  return rows.join("\n");
}
