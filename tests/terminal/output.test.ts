// Programs' output and prompts, and what a screen reader says.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atPrompt, BACKSPACE, ENTER, LEFT } from "./terminal";

test("the prompt begins a row, whether or not the output ended one", async () => {
  for (const output of ["a", "a\n"]) {
    assert.equal(await atPrompt().start("ls").print(output).prompt().screen(), "$ ls\na\n$ |");
  }
});

test("background output appears above the edited line", async () => {
  const term = atPrompt({ cols: 6 }).press("abcdef", LEFT);
  assert.equal(await term.print("one\n", "two").screen(), "one\ntwo\n$ abcd\ne|f");
});

test("clearing removes the scrollback too", async () => {
  const term = atPrompt({ rows: 2 }).start("ls").print("1\n2\n3");
  term.editor.clear();
  assert.equal(await term.prompt().screen(), "$ |");
});

test("a program's prompt stays while its input is edited", async () => {
  const term = atPrompt().start("sh").print("/ # ");
  assert.equal(await term.press("lx", BACKSPACE, "s").screen(), "$ sh\n/ # ls|");
});

test("what is typed ahead in a program moves to its next prompt", async () => {
  const term = atPrompt().start("sh").print("/ # ").press("ls", ENTER, "pw");
  assert.equal(await term.print("bin\n", "/ # ").screen(), "$ sh\n/ # ls\nbin\n/ # pw|");
});

test("a paste at a program's prompt is echoed", async () => {
  const term = atPrompt().start("sh").print("/ # ").press("a\rb\rc");
  assert.equal(await term.screen(), "$ sh\n/ # a\n> b\nc|");
  assert.deepEqual(term.sent, ["sh", "a", "b"]);
});

test("two lines of output are announced without their colours, when the command ends", () => {
  const term = atPrompt().start("ls").print("\x1b[31ma\x1b[0m\n", "b\n");
  assert.deepEqual(term.announced, []);
  assert.deepEqual(term.prompt().announced, ["a\nb"]);
});

test("longer output is summarized, for each command on its own", () => {
  const term = atPrompt().start("ls").print("a\nb\n", "c\n").prompt();
  assert.deepEqual(term.start("pwd").print("/\n").prompt().announced, ["3 lines, last: c", "/"]);
});

test("a replayed command is not announced", () => {
  const term = atPrompt().start("pwd").print("/\n").prompt();
  term.editor.busy("ls");
  assert.deepEqual(term.print("a\n").prompt().announced, ["/"]);
});
