// Recalling and searching earlier lines.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atPrompt, BACKSPACE, ctrl, DOWN, ENTER, ESC, LEFT, TestTerminal, UP } from "./terminal";

function withHistory() {
  const term = new TestTerminal();
  term.editor.load("", ["put a", "get a", "put b"]);
  return term.prompt();
}

const searching = (text: string, match: string) => `(reverse-i-search)\`${text}': ${match}|`;

test("blank lines and immediate repeats are not remembered", () => {
  const term = atPrompt();
  for (const line of ["a", "a", " ", "", "b", "a"]) term.start(line).prompt();
  assert.deepEqual(term.editor.history.entries, ["a", "b", "a"]);
});

test("Up and Down walk through the history and back to the draft", async () => {
  for (const [up, down] of [
    [UP, DOWN],
    ["\x1bOA", "\x1bOB"],
    [ctrl("P"), ctrl("N")],
  ]) {
    const term = withHistory();
    assert.equal(await term.press("draft", down, up).screen(), "$ put b|");
    assert.equal(await term.press(up, up, up).screen(), "$ put a|");
    assert.equal(await term.press(down).screen(), "$ get a|");
    assert.equal(await term.press(down, down, down).screen(), "$ draft|");
  }
});

test("editing a recalled line adds a new one", async () => {
  const term = withHistory().press(UP, UP, "x", ENTER);
  assert.deepEqual(term.editor.history.entries, ["put a", "get a", "put b", "get ax"]);
  assert.equal(await term.prompt().press(UP).screen(), "$ get ax\n$ get ax|");
});

test("Ctrl-C returns to the end of the history", () => {
  assert.deepEqual(withHistory().press(UP, UP, ctrl("C")).prompt().press(UP, ENTER).sent, ["put b"]);
});

test("what is typed into a program has no history", () => {
  const term = atPrompt().start("cat").press(UP, ctrl("R"), "secret", ENTER);
  assert.deepEqual(term.sent, ["cat", "secret"]);
  assert.deepEqual(term.editor.history.entries, ["cat"]);
});

test("a saved history does not replace an existing one", () => {
  const { editor } = atPrompt().start("new");
  editor.load("", ["old"]);
  assert.deepEqual(editor.history.entries, ["new"]);
});

test("Ctrl-R finds the newest match, then older ones, and stays at the oldest", async () => {
  const term = withHistory();
  assert.equal(await term.press(ctrl("R"), "u", "t").screen(), searching("ut", "put b"));
  assert.equal(await term.press(ctrl("R")).screen(), searching("ut", "put a"));
  assert.equal(await term.press(ctrl("R")).screen(), searching("ut", "put a"));
  assert.equal(await term.press(BACKSPACE).screen(), searching("u", "put b"));
});

test("a search starts at the newest line, even after Up", async () => {
  assert.equal(await withHistory().press(UP, UP, ctrl("R")).screen(), searching("", "put b"));
});

test("a search without a match keeps the previous one", async () => {
  assert.equal(await withHistory().press(ctrl("R"), "g", "x").screen(), searching("gx", "get a"));
  assert.equal(await atPrompt().press(ctrl("R"), "x").screen(), searching("x", ""));
});

test("another key accepts the match and has its usual effect", async () => {
  const found = () => withHistory().press(ctrl("R"), "get");
  assert.deepEqual(found().press(ENTER).sent, ["get a"]);
  assert.equal(await found().press(LEFT).screen(), "$ get |a");
  assert.equal(await found().press(UP).screen(), "$ put a|");
});

test("Esc accepts the match without leaving the terminal", async () => {
  const term = withHistory().press(ctrl("R"), "get", ESC);
  assert.equal(await term.screen(), "$ get a|");
  assert.deepEqual(term.calls, []);
});

test("Ctrl-G cancels the search", async () => {
  assert.equal(await withHistory().press(ctrl("R"), "get", ctrl("G"), "x").screen(), "$ x|");
});

test("the history keeps 500 lines, and only the newest that fit are saved", () => {
  const { editor } = atPrompt();
  editor.busy(Array.from({ length: 600 }, (_, n) => `line${n}`).join("\n"));
  assert.deepEqual([editor.history.entries[0], editor.history.newest(20)], ["line100", ["line598", "line599"]]);
});
