// Reads the answers, lessons, glossary and locales in static/. docs/ANSWERS.md describes an answer's fields.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { parse } from "yaml";
import { LANGUAGES, type Lang } from "../js/learn/catalog";
import { readIllustrated } from "./illustrated/sources";

export type Text = Record<Lang, string>;

// A run of a step's text, as the engine has parsed it: `protocol::lesson::Inline`.
export type Inline = Partial<Record<"Text" | "Code" | "Command" | "Term" | "Value", string>> & {
  Link?: { text: string; answer: string };
};

export interface AnswerFile {
  id: string;
  // The paragraphs of the note and the commands of each step of the scenario, from NN-NAME.output.json.
  output: { note: Record<Lang, Inline[][]> | null; commands: { command: string; output: string[] }[] }[];
  track: string;
  question: Text;
  verdict: Text;
  reason: Text;
  keywords: Text;
  errors?: string[];
  scenario?: { steps: { note?: Text }[] };
  failure?: object;
  recording?: string;
  marks?: string[];
  figure?: { caption: Text; table?: Text; parts?: { value: string; label: Text; marked?: boolean }[] };
  limit?: Text;
  advice: Text;
  lesson: string;
  recaps?: string[];
  related: string[];
  upstream: { title: string; url: string }[];
}

export interface LessonFile {
  id: string;
  track: string;
  title: Text;
  question: Text;
  minutes: number;
  essential?: boolean;
  builds_on?: string[];
  follows?: string;
  steps: { title: Text }[];
}

const REQUIRED = ["track", "question", "verdict", "reason", "keywords", "advice", "lesson", "related", "upstream"];
const OPTIONAL = ["errors", "scenario", "failure", "recording", "unrecorded", "marks", "figure", "limit", "recaps"];

export const read = (path: string) => readFileSync(path, "utf8");

function yamlFiles(folder: string): string[] {
  const names = readdirSync(folder).filter((name) => name.endsWith(".yaml"));
  return names.sort().map((name) => `${folder}/${name}`);
}

function readAnswer(path: string): AnswerFile {
  const file: AnswerFile = parse(read(path));
  const check = (holds: unknown, problem: string) => assert(holds, `${path}: ${problem}`);
  for (const field of REQUIRED) check(field in file, `${field} is missing`);
  for (const field in file) check([...REQUIRED, ...OPTIONAL].includes(field), `unknown field ${field}`);
  const { question, verdict, reason, keywords, advice, limit, figure, scenario } = file;
  const texts = [question, verdict, reason, keywords, advice, limit, figure?.caption, figure?.table];
  texts.push(...(figure?.parts ?? []).map(({ label }) => label), ...(scenario?.steps ?? []).map(({ note }) => note));
  for (const text of texts.filter((text) => text !== undefined))
    check(String(Object.keys(text)) === String(LANGUAGES), `expected ${LANGUAGES} in ${JSON.stringify(text)}`);
  const output: AnswerFile["output"] = scenario ? JSON.parse(read(path.replace(/yaml$/, "output.json"))) : [];
  const printed = output.flatMap(({ commands }) => commands.flatMap((command) => command.output)).join("\n");
  for (const mark of file.marks ?? []) check(printed.includes(mark), `no command prints the mark ${mark}`);
  return { ...file, id: path.replace(/^.*\/\d+-|\.yaml$/g, ""), output };
}

export const readAnswers = () => yamlFiles("static/answers").map(readAnswer);

// Reads every answer and lesson, in order, and the illustrated article. Throws if an answer is invalid.
export function readSources() {
  const lessons = yamlFiles("static/lessons").map((path): LessonFile => parse(read(path)));
  const answers = readAnswers();
  const [tracks, ids] = [lessons.map(({ track }) => track), lessons.map(({ id }) => id)];
  for (const { id, track, lesson, recaps = [] } of answers) {
    assert(tracks.includes(track), `${id}: unknown track ${track}`);
    for (const name of [lesson, ...recaps]) assert(ids.includes(name), `${id}: unknown lesson ${name}`);
  }
  return { lessons, answers, illustrated: readIllustrated() };
}
export type Sources = ReturnType<typeof readSources>;

export const readGlossary = (lang: Lang): { id: string; term: string; text: string }[] =>
  JSON.parse(read(`static/glossary/${lang}.json`));

// Returns a function that looks up a text of the locale, and fills in its `{variables}`.
export function readLocale(lang: Lang) {
  const texts: Record<string, string> = JSON.parse(read(`static/locales/${lang}.json`));
  return (key: string, values: Record<string, string | number> = {}) => {
    const value = (_: string, name: string) => String(values[name] ?? assert.fail(`${key} needs ${name}`));
    return (texts[key] ?? assert.fail(`${lang}.json has no ${key}`)).replace(/\{(.+?)\}/g, value);
  };
}
