// Typing while the shell is starting, busy or being replaced.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atPrompt, ctrl, ENTER, TestTerminal } from "./terminal";

test("lines that are typed before the shell starts are sent in order at its first prompt", () => {
  const term = new TestTerminal().press("a", ENTER, "b", ENTER, "c");
  assert.deepEqual(term.sent, []);
  assert.deepEqual(term.prompt().sent, ["a", "b"]);
  assert.deepEqual(term.prompt().press("d", ENTER).sent, ["a", "b", "cd"]);
});

test("Ctrl-C discards the lines that wait for the shell", () => {
  assert.deepEqual(new TestTerminal().press("a", ENTER, ctrl("C")).prompt().sent, []);
});

test("a partial line that is typed during a command moves to the next prompt", async () => {
  assert.equal(await atPrompt().start("sleep 1").press("ls").prompt().screen(), "$ sleep 1\n$ ls|");
});

test("held lines are sent once, when they are released", () => {
  const term = atPrompt();
  term.editor.hold(true);
  assert.deepEqual(term.press("a\rb\r").sent, []);
  term.editor.hold(false);
  assert.deepEqual(term.sent, ["a", "b"]);
  assert.deepEqual(term.prompt().sent, ["a", "b"]);
});

test("releasing sends nothing to a shell that has not started", () => {
  const term = new TestTerminal().press("a", ENTER);
  term.editor.hold(false);
  assert.deepEqual(term.sent, []);
});

test("a reset can keep unsent input for the new shell", () => {
  const term = atPrompt();
  term.editor.hold(true);
  term.press("a", ENTER, "b").editor.reset(true);
  assert.deepEqual(term.sent, []);
  assert.deepEqual(term.prompt().sent, ["a"]);
  assert.deepEqual(term.prompt().press(ENTER).sent, ["a", "b"]);
});

test("a reset otherwise leaves only the history", async () => {
  const term = atPrompt().start("ls").prompt().press(ctrl("R"), "l");
  term.editor.reset(false);
  assert.equal(await term.prompt().press("x").screen(), "$ x|");
  assert.deepEqual(term.editor.history.entries, ["ls"]);
});

test("a restored screen appears above what was already typed", async () => {
  const term = new TestTerminal().press("ty");
  term.editor.load("$ ls\nfile", []);
  assert.equal(await term.prompt().screen(), "$ ls\nfile\n$ ty|");
});

test("hidden input is sent, but neither drawn nor carried over to the prompt", async () => {
  const term = atPrompt().start("read -s -p 'Password: '");
  term.editor.echo(false);
  term.print("Password: ").press("secret", ENTER, "more");
  assert.equal(await term.screen(), "$ read -s -p 'Password: '\nPassword: |");
  assert.equal(term.sent.at(-1), "secret");
  assert.equal(await term.prompt().press("ls").screen(), "$ read -s -p 'Password: '\nPassword: \n$ ls|");
});
