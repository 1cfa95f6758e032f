// The YAML editor: CodeMirror with diagnostics, field completion and field highlights from the engine.

import {
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  closeBrackets,
  completionStatus,
} from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentLess, indentMore } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { indentService, indentUnit, syntaxHighlighting } from "@codemirror/language";
import { lintKeymap, setDiagnostics } from "@codemirror/lint";
import { Compartment, EditorState, type Range, StateEffect, StateField } from "@codemirror/state";
import {
  Decoration,
  type DecorationSet,
  EditorView,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from "@codemirror/view";
import { tagHighlighter, tags } from "@lezer/highlight";
import { setPending } from "./pending";
import { JOINING } from "./terminal/sanitize";

export interface EditorHooks {
  changed(text: string): void;
  // Ctrl-S, Cmd-S.
  save(): void;
  // Reports the index of the field under the pointer or cursor, or -1.
  over(field: number): void;
  cursor(field: number): void;
  pin(field: number): void;
  leave(forward: boolean): void;
  // Requests completions at byte offset `at`.
  suggest(text: string, at: number): void;
  label: string;
  wrap: boolean;
}

export interface Editor {
  text(): string;
  set(text: string): void;
  setLabel(label: string): void;
  // [line, column, endLine, endColumn, message] …, counted from 1.
  diagnose(list: [number, number, number, number, string][]): void;
  // [start, end, field, 1 if it is highlighted] …, in UTF-8 bytes.
  mark(list: MarkRow[]): void;
  suggestions(from: number, words: [string, string][]): void;
  show(byte: number): void;
  // Moves the focus to a line, counted from 1. With `selectValue`, selects the value after its key, if it has one.
  goToLine(line: number, selectValue: boolean): void;
  focus(): void;
  dispose(): void;
}

type MarkRow = [number, number, number, number];
const setMarks = StateEffect.define<MarkRow[]>();

const utf8 = new TextEncoder();

// Converts the engine's UTF-8 offsets to the editor's UTF-16 offsets in one pass.
function toUtf16(text: string, bytes: number[]): Map<number, number> {
  const wanted = [...new Set(bytes)].sort((a, b) => a - b);
  const found = new Map<number, number>();
  let byte = 0;
  let unit = 0;
  let i = 0;
  while (i < wanted.length) {
    if (wanted[i] <= byte || unit >= text.length) {
      found.set(wanted[i++], unit);
      continue;
    }
    const code = text.codePointAt(unit)!;
    byte += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
    unit += code < 0x10000 ? 1 : 2;
  }
  return found;
}

const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(set, tr) {
    set = set.map(tr.changes);
    for (const e of tr.effects) {
      if (!e.is(setMarks)) continue;
      const text = tr.state.doc.toString();
      const at = toUtf16(
        text,
        e.value.flatMap((m) => [m[0], m[1]]),
      );
      const out: Range<Decoration>[] = [];
      for (const [start, end, field, highlight] of e.value) {
        const from = at.get(start)!;
        const to = at.get(end)!;
        if (to <= from) continue;
        const attributes = { "data-f": String(field) };
        out.push(Decoration.mark({ class: highlight ? "highlighted" : "", attributes }).range(from, to));
      }
      out.sort((a, b) => a.from - b.from || a.value.startSide - b.value.startSide);
      set = Decoration.set(out);
    }
    return set;
  },
  provide: (f) => EditorView.decorations.from(f),
});

const syntax = tagHighlighter([
  { tag: tags.propertyName, class: "syntax-key" },
  { tag: tags.string, class: "syntax-string" },
  { tag: tags.comment, class: "syntax-comment" },
]);

// A new line after a key without a value is indented under that key. The grammar knows of no block until it has a line.
const indentUnderKey = indentService.of((context, at) => {
  const key = /^([ -]*)[^#]*:( +[|>][+-]?)? *$/.exec(context.lineAt(at, -1).text);
  return key && context.simulatedBreak === at ? key[1].length + context.unit : undefined;
});

// Wrapped lines keep their indentation.
const hang = EditorView.decorations.compute(["doc"], (state) => {
  const lines: Range<Decoration>[] = [];
  for (let n = 1; n <= Math.min(state.doc.lines, 2000); n++) {
    const line = state.doc.line(n);
    const indent = /^[ -]*/.exec(line.text)![0].length + 2;
    if (line.length < 24) continue;
    const style = `text-indent:-${indent}ch;padding-left:calc(6px + ${indent}ch)`;
    lines.push(Decoration.line({ attributes: { style } }).range(line.from));
  }
  return Decoration.set(lines);
});

export function open(host: HTMLElement, text: string, hooks: EditorHooks): Editor {
  let { label } = hooks;
  let respond: ((r: CompletionResult | null) => void) | undefined;
  const fieldAt = (target: EventTarget | null): number => {
    const el = (target as HTMLElement | null)?.closest?.("[data-f]") as HTMLElement | null;
    return el ? Number(el.dataset.f) : -1;
  };
  const source = (context: CompletionContext): Promise<CompletionResult | null> | null => {
    const word = context.matchBefore(/[A-Za-z][A-Za-z0-9]*/);
    if (!word && !context.explicit) return null;
    const all = context.state.doc.toString();
    const at = utf8.encode(all.slice(0, context.pos)).length;
    respond?.(null);
    return new Promise((resolve) => {
      respond = resolve;
      hooks.suggest(all, at);
      setTimeout(() => resolve(null), 2000);
    });
  };
  const undoHistory = new Compartment();
  const extensions = [
    lineNumbers(),
    undoHistory.of(history()),
    closeBrackets(),
    indentUnderKey,
    yaml(),
    syntaxHighlighting(syntax),
    indentUnit.of("  "),
    EditorState.tabSize.of(2),
    // Reveal invisible and bidirectional control characters, and draw a long run of combining ones as one dot.
    highlightSpecialChars({ addSpecialChars: JOINING }),
    autocompletion({ override: [source], icons: false }),
    marks,
    // The description of a field covers the bottom of the editor.
    EditorView.scrollMargins.of(() => ({ bottom: 24 })),
    hooks.wrap ? [EditorView.lineWrapping, hang] : [],
    EditorView.contentAttributes.of(() => ({ "aria-label": label, tabindex: "0" })),
    keymap.of([
      { key: "Mod-s", run: handled(() => hooks.save()) },
      // Ctrl-Enter belongs to the page.
      { key: "Mod-Enter", run: () => true },
      { key: "F6", run: handled(() => hooks.leave(true)) },
      { key: "Shift-F6", run: handled(() => hooks.leave(false)) },
      // Tab indents only a selection of lines. Otherwise it moves focus, to avoid a keyboard trap.
      { key: "Tab", run: (v) => selectsLines(v.state) && indentMore(v) },
      { key: "Shift-Tab", run: (v) => selectsLines(v.state) && indentLess(v) },
      ...defaultKeymap.filter((b) => b.key !== "Mod-Enter"),
      ...historyKeymap,
      ...lintKeymap,
    ]),
    EditorView.updateListener.of((u) => {
      setPending(host, completionStatus(u.state) === "pending");
      if (u.docChanged) hooks.changed(u.state.doc.toString());
      if (u.selectionSet && u.view.hasFocus) {
        const at = u.view.domAtPos(u.state.selection.main.head).node;
        hooks.cursor(fieldAt(at.nodeType === Node.TEXT_NODE ? at.parentElement : at));
      }
    }),
    EditorView.domEventHandlers({
      mousemove: (e) => hooks.over(fieldAt(e.target)),
      mouseleave: () => hooks.over(-1),
      click: (e) => {
        const f = fieldAt(e.target);
        if (f >= 0) hooks.pin(f);
      },
    }),
  ];
  const view = new EditorView({
    parent: host,
    state: EditorState.create({ doc: text, extensions }),
  });
  return {
    text: () => view.state.doc.toString(),
    set(text) {
      // Undo must never restore text of the previous document, which can be a real secret, even if the two are equal.
      if (text === view.state.doc.toString()) {
        for (const content of [[], history()]) view.dispatch({ effects: undoHistory.reconfigure(content) });
        return;
      }
      view.setState(EditorState.create({ doc: text, extensions }));
      setPending(host, false);
    },
    setLabel(text) {
      label = text;
      // An empty transaction updates the attributes.
      view.dispatch({});
    },
    diagnose(list) {
      const doc = view.state.doc;
      const pos = (line: number, column: number) => {
        const l = doc.line(Math.min(Math.max(line, 1), doc.lines));
        return Math.min(l.from + Math.max(column - 1, 0), l.to);
      };
      view.dispatch(
        setDiagnostics(
          view.state,
          list.map(([line, column, endLine, endColumn, message]) => {
            const from = pos(line, column);
            return {
              from,
              to: Math.max(from, pos(endLine, endColumn)),
              severity: "error" as const,
              message,
            };
          }),
        ),
      );
    },
    mark(list) {
      view.dispatch({ effects: setMarks.of(list) });
    },
    suggestions(from, words) {
      const all = view.state.doc.toString();
      const at = toUtf16(all, [from]).get(from) ?? 0;
      respond?.({ from: at, options: words.map(([label, detail]) => ({ label, detail })), validFor: /^[A-Za-z0-9]*$/ });
      respond = undefined;
    },
    show(byte) {
      const at = toUtf16(view.state.doc.toString(), [byte]).get(byte) ?? 0;
      view.dispatch({ effects: EditorView.scrollIntoView(at, { y: "nearest" }) });
    },
    goToLine(line, selectValue) {
      const { doc } = view.state;
      const { from, text } = doc.line(Math.min(Math.max(line, 1), doc.lines));
      const [, key = "", value = ""] = (selectValue && /^([^#:]+: +["']?)(.*?)["']?$/.exec(text)) || [];
      const anchor = from + key.length;
      view.dispatch({ selection: { anchor, head: anchor + value.length }, scrollIntoView: true });
      // On a touch screen, the keyboard would cover the line.
      if (!matchMedia("(pointer: coarse)").matches) view.focus();
    },
    focus: () => view.focus(),
    dispose() {
      view.destroy();
      setPending(host, false);
    },
  };
}

// Reports whether the selection includes the start of a line.
function selectsLines({ doc, selection: { main } }: EditorState): boolean {
  return !main.empty && main.from <= doc.lineAt(main.to).from;
}

// Returns a command that runs `action` and consumes the key.
function handled(action: () => void) {
  return () => {
    action();
    return true;
  };
}
