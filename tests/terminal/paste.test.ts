// Pastes, commands of several lines, and commands that the page types.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atPrompt, ctrl, ENTER } from "./terminal";

test("pasted lines are sent at once, whatever their line endings", () => {
  const term = atPrompt().press("a\rb\r\nc\n\n");
  assert.deepEqual(term.sent, ["a", "b", "c", ""]);
  assert.deepEqual(term.editor.history.entries, ["a", "b", "c"]);
});

test("control characters in a paste are dropped, except tabs", () => {
  const term = atPrompt().press("a\x03\x1b\x7f\tb\r");
  assert.deepEqual([term.sent, term.calls], [["a\tb"], []]);
});

test("each pasted command is echoed when it runs, and an unfinished one waits for the prompt", async () => {
  const term = atPrompt().press("a\rb\rc");
  for (const command of ["a", "b"]) {
    term.editor.busy(command);
    term.print(`${command} done\n`).prompt();
  }
  assert.equal(await term.screen(), "$ a\na done\n$ b\nb done\n$ c|");
  assert.deepEqual(term.sent, ["a", "b"]);
  assert.deepEqual(term.editor.history.entries, ["a", "b"]);
});

test("Enter sends the unfinished line of a paste before its prompt", async () => {
  const term = atPrompt().press("a\rb", ENTER);
  assert.deepEqual(term.sent, ["a", "b"]);
  assert.equal(await term.prompt().screen(), "$ a\n$ |");
});

test("Ctrl-C discards the unfinished line of a paste", async () => {
  assert.equal(await atPrompt().press("a\rb", ctrl("C")).prompt().screen(), "$ a\n$ |");
});

test("a typed command of two lines is echoed and marked once", async () => {
  const term = atPrompt().press("echo 'a", ENTER);
  term.editor.prompt("> ", true);
  term.press("b'", ENTER).editor.busy("echo 'a\nb'");
  assert.equal(await term.screen(), "$ echo 'a\n> b'\n|");
  assert.deepEqual(term.marks, [0]);
});

test("a pasted here-document is echoed when it is complete", async () => {
  const term = atPrompt().press("cat <<E\rx\rE\r");
  term.editor.prompt("> ", true);
  term.editor.prompt("> ", true);
  term.editor.busy("cat <<E\nx\nE");
  assert.equal(await term.screen(), "$ cat <<E\n> x\n> E\n|");
});

for (const when of ["before", "after"]) {
  test(`a paste with backslashes appears once if Enter comes ${when} its prompts`, async () => {
    const term = atPrompt().press("a \\\rb \\\rc");
    assert.equal(await term.screen(), "$ a \\\n> b \\\n> c|");
    if (when === "before") term.press(ENTER);
    term.editor.prompt("> ", true);
    term.editor.prompt("> ", true);
    if (when === "after") term.press(ENTER);
    term.editor.busy("a \\\nb \\\nc");
    assert.equal(await term.screen(), "$ a \\\n> b \\\n> c\n|");
    assert.deepEqual(term.sent, ["a \\", "b \\", "c"]);
  });
}

test("a command that the page types sets the user's partial line aside", async () => {
  const term = atPrompt().press("mine");
  term.editor.type("ls\n");
  assert.deepEqual(term.sent, ["ls"]);
  assert.equal(await term.prompt().screen(), "$ ls\n$ mine|");
});

test("a word that the page types joins the line", async () => {
  const term = atPrompt().press("get ");
  term.editor.type("pods");
  assert.equal(await term.screen(), "$ get pods|");
});

test("a replayed command is echoed and remembered, but not sent", async () => {
  const term = atPrompt().press("mine");
  term.editor.prompt("> ", true);
  term.editor.busy("a \\\nb");
  assert.equal(await term.prompt().screen(), "$ a \\\n> b\n$ mine|");
  assert.deepEqual([term.sent, term.editor.history.entries], [[], ["a \\", "b"]]);
});
