// Escape sequences in text from the cluster.

import assert from "node:assert/strict";
import { test } from "node:test";
import { limitCells, sanitize } from "../../web/js/terminal/sanitize";
import { atPrompt, type TestTerminal, UP } from "./terminal";

test("only colors and styles remain", () => {
  const kept = "\x1b[1;31ma\x1b[m\x1b[38;2;0;128;255m\tb\b\r\n";
  assert.equal(sanitize(kept), kept);
  const loops = [..."LMSTbIZ@PX"].map((final) => `\x1b[2147483647${final}`);
  const others = ["\x1b]8;;https://example.org\x1b\\", "\x1b]0;title\x07", "\x1bP$qm\x1b\\", "\x1b[6n", "\x1b[?1049h"];
  for (const sequence of [...loops, ...others, `\x1b[${"1;".repeat(16)}1m`])
    assert.equal(sanitize(`a${sequence}b`), "ab");
});

test("no sequence is formed by 8-bit controls, by nesting or across two writes", () => {
  assert.equal(sanitize("\x9b9L \x1b\x1b[1L[9L \x1b[9\nL \x1bc"), "9L [9L [9\nL c");
  assert.equal(sanitize("\x1b[9") + sanitize("L"), "[9L");
});

// If it reached xterm.js, it would repeat the letter.
const REPEAT = "x\x1b[3b";
const WAYS: Record<string, (term: TestTerminal) => unknown> = {
  output: (term) => term.start("ls").print(REPEAT),
  "a prompt": ({ editor }) => editor.prompt(REPEAT, false),
  "a replayed command": ({ editor }) => editor.busy(REPEAT),
  completions: ({ editor }) => editor.completions(0, [REPEAT, "y"]),
  "a saved screen": ({ editor }) => editor.load(REPEAT, []),
  "a saved history": (term) => [term.editor.load("", [REPEAT]), term.press(UP)],
};

for (const [name, show] of Object.entries(WAYS)) {
  test(`a sequence in ${name} has no effect`, async () => {
    const term = atPrompt();
    show(term);
    assert.deepEqual((await term.screen()).match(/x+/g), ["x"]);
  });
}

test("a cell has at most eight combining characters", () => {
  assert.equal(limitCells(`a${"\u0301".repeat(1e6)}b\u0301`), `a${"\u0301".repeat(8)}b\u0301`);
  assert.equal(limitCells("\u06de\x7f".repeat(100)).length, 8);
});
