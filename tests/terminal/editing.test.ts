// The editing keys, and how a line is drawn.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atPrompt, BACKSPACE, ctrl, DELETE, END, ENTER, ESC, HOME, LEFT, RIGHT } from "./terminal";

// Each key is pressed in "one two th|ree".
const KEYS: [title: string, keys: string[], expected: string][] = [
  ["a letter is inserted at the cursor", ["x"], "one two thx|ree"],
  ["Left moves back", [LEFT, "\x1bOD", ctrl("B")], "one two t|hree"],
  ["Right moves forward", [RIGHT, "\x1bOC", ctrl("F")], "one two thr|ee"],
  ["Home moves to the start", [HOME, "\x1bOH", ctrl("A")], "|one two three"],
  ["End moves to the end", [END, "\x1bOF", ctrl("E")], "one two three|"],
  ["Backspace deletes before the cursor", [BACKSPACE, ctrl("H")], "one two t|ree"],
  ["Delete deletes at the cursor", [DELETE, ctrl("D")], "one two th|ee"],
  ["Ctrl-U deletes to the start", [ctrl("U")], "|ree"],
  ["Ctrl-K deletes to the end", [ctrl("K")], "one two th|"],
  ["Ctrl-W deletes to the start of the word", [ctrl("W")], "one two |ree"],
  ["an unbound key does nothing", ["\x1b[15~", "\x1bb", ctrl("Z"), ctrl("G")], "one two th|ree"],
];
for (const [title, keys, expected] of KEYS) {
  test(title, async () => {
    for (const key of keys) {
      const term = atPrompt().press("one two three", LEFT, LEFT, LEFT, key);
      assert.equal(await term.screen(), `$ ${expected}`, JSON.stringify(key));
      assert.deepEqual([term.sent, term.calls], [[], []]);
    }
  });
}

test("moving and deleting stop at the ends of the line", async () => {
  const term = atPrompt().press("ab");
  assert.equal(await term.press(RIGHT, DELETE, LEFT).screen(), "$ a|b");
  assert.equal(await term.press(HOME, LEFT, BACKSPACE, ctrl("W"), RIGHT).screen(), "$ a|b");
});

test("Ctrl-W deletes a whole path and the spaces after it", async () => {
  assert.equal(await atPrompt().press("get /a/b  ", ctrl("W")).screen(), "$ get |");
});

test("Enter sends the whole line, wherever the cursor is", async () => {
  const term = atPrompt({ cols: 6 }).press("abcdefg", HOME, ENTER);
  assert.equal(await term.screen(), "$ abcd\nefg\n|");
  assert.deepEqual(term.sent, ["abcdefg"]);
  assert.deepEqual(term.marks, [1]);
});

test("Ctrl-C abandons the line", async () => {
  const term = atPrompt().press("abc", ctrl("C"));
  assert.deepEqual([term.sent, term.calls], [[], [["interrupt"]]]);
  assert.equal(await term.print("^C\n").prompt().screen(), "$ abc^C\n$ |");
});

test("Ctrl-D on an empty line ends the input", () => {
  assert.deepEqual(atPrompt().press(ctrl("D")).calls, [["eof"]]);
});

test("Esc leaves the terminal", () => {
  assert.deepEqual(atPrompt().press(ESC).calls, [["leave", true]]);
});

test("Ctrl-L keeps only the edited line", async () => {
  assert.equal(await atPrompt().start("ls").prompt().press("ab", LEFT, ctrl("L")).screen(), "$ a|b");
});

test("a line wraps, and is edited across rows", async () => {
  const term = atPrompt({ cols: 6 });
  assert.equal(await term.press("abcd").screen(), "$ abcd\n|");
  assert.equal(await term.press("efghijk").screen(), "$ abcd\nefghij\nk|");
  assert.equal(await term.press(HOME, "X").screen(), "$ X|abc\ndefghi\njk");
  assert.equal(await term.press(ctrl("K")).screen(), "$ X|");
});

test("a line that is taller than the screen appears once", async () => {
  const term = atPrompt({ cols: 4, rows: 2 }).press(..."abcdefghijklm", ENTER);
  assert.equal(await term.screen(), "$ ab\ncdef\nghij\nklm\n|");
});

test("a line is wrapped again for a new width", async () => {
  const term = atPrompt().press("abcdefg");
  assert.equal(await term.screen(), "$ abcdefg|");
  term.xterm.resize(6, 10);
  term.editor.rewrap();
  assert.equal(await term.screen(), "$ abcd\nefg|");
});

test("a wide character takes two cells and one key press", async () => {
  const term = atPrompt({ cols: 8 });
  assert.equal(await term.press("한あ𠮷").screen(), "$ 한あ𠮷\n|");
  assert.equal(await term.press(LEFT, LEFT).screen(), "$ 한|あ𠮷");
  assert.equal(await term.press(BACKSPACE).screen(), "$ |あ𠮷");
});

test("a surrogate pair is never split", () => {
  assert.deepEqual(atPrompt().press("😀😁", BACKSPACE, LEFT, "a", ENTER).sent, ["a😀"]);
});
