// Completion with Tab.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atPrompt, ENTER, HOME, LEFT, RIGHT, TAB } from "./terminal";

// Each response arrives at "get p|".
const RESPONSES: [title: string, words: string[], expected: string][] = [
  ["the only match is completed with a space", ["pods", "nodes"], "$ get pods |"],
  ["a directory gets no space", ["pki/"], "$ get pki/|"],
  ["a name that takes a value gets no space", ["port="], "$ get port=|"],
  ["a word that is already complete gets its space", ["p"], "$ get p |"],
  ["several matches are completed as far as they agree", ["pods", "podtemplates"], "$ get pod|"],
  ["matches that agree no further are listed", ["pv", "pods", "pvc"], "$ get p\npv    pods\npvc\n$ get p|"],
  ["a response that does not match the line is ignored", ["nodes"], "$ get p|"],
];
for (const [title, words, expected] of RESPONSES) {
  test(title, async () => {
    const term = atPrompt({ cols: 16 }).press("get p", TAB);
    term.editor.completions(4, words);
    assert.equal(await term.screen(), expected);
  });
}

test("offsets count the bytes of UTF-8, and the rest of the line stays", async () => {
  const term = atPrompt().press("한𠮷 p;", LEFT, TAB);
  assert.deepEqual(term.calls, [["complete", "한𠮷 p;", 9]]);
  term.editor.completions(8, ["pods"]);
  assert.equal(await term.screen(), "$ 한𠮷 pods |;");
});

test("a list appears below the whole line, and the cursor keeps its place", async () => {
  const term = atPrompt({ cols: 8 }).press("p 123456", HOME, RIGHT, TAB);
  term.editor.completions(0, ["pa", "pb"]);
  assert.equal(await term.screen(), "$ p 1234\n56\npa  pb\n$ p| 1234\n56");
});

test("a running program receives the tab itself", () => {
  const term = atPrompt().start("cat").press("a", TAB, "b", ENTER);
  assert.deepEqual([term.sent, term.calls], [["cat", "a\tb"], []]);
});
