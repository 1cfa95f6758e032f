// Reads the article "One write, illustrated". docs/ANSWERS.md describes its fields.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { LANGUAGES, type Lang } from "../../js/learn/catalog";

type Text = Record<Lang, string>;
// Bytes in hexadecimal.
type Hex = string;

// What crates/app/lesson/tests/answers/illustrated.rs has collected from one run, under the ID of each section.
export interface Run {
  commands: { command: string; output: string[] }[][];
  request: { line: string; body: string };
  admission: { text: string; isAdded: boolean }[];
  // The parts are the prefix, the resource, the namespace and the name.
  key: { whole: string; parts: string[] };
  encode: {
    bytes: Hex;
    field: { number: number; tag: Hex; length: Hex };
    // Each row ends where the next starts.
    rows: { start: number; depth: number; name: Text; meaning: Text }[];
  };
  // The kind and length of each part. A plaintext value has none.
  encrypt: { stored: Hex; parts: ["Prefix" | "Iv" | "Ciphertext", number][] };
  replicate: { index: number; members: { name: string; isLeader: boolean; isCounted: boolean; record: Hex }[] };
  store: { revision: number; row: Hex };
  respond: { status: string; body: string };
  notify: { event: string };
  // `bytes` start at `offset` in the file.
  disk: { member: string; page: number; pages: number; pageSize: number; offset: number; bytes: Hex };
  read: { row: Hex };
}

export const RUNS = ["default", "encrypted"] as const;
export type RunName = (typeof RUNS)[number];

export interface Section {
  id: Exclude<keyof Run, "commands">;
  // How far the playground plays the scenario, and what it outlines then.
  until: object;
  title: Text;
  text: Text;
}

export interface Illustrated {
  summary: Text;
  keywords: Text;
  intro: Text;
  value: string;
  scenario: { world: object; files: Record<string, string>; steps: object[] };
  encryption: string;
  sections: Section[];
  labels: Record<string, Text>;
  related: string[];
  runs: Record<RunName, Run>;
}

const PATH = "static/illustrated/one-write";

export function readIllustrated(): Illustrated {
  const file: Illustrated = parse(readFileSync(`${PATH}.yaml`, "utf8"));
  const texts = [file.summary, file.keywords, file.intro, ...Object.values(file.labels)];
  for (const text of texts.concat(file.sections.flatMap(({ title, text }) => [title, text])))
    assert.deepEqual(Object.keys(text), LANGUAGES, `${PATH}.yaml: the languages of ${JSON.stringify(text)}`);
  return { ...file, runs: JSON.parse(readFileSync(`${PATH}.output.json`, "utf8")) };
}
