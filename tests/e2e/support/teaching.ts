// The teacher's tools: the exercise editor, links to assignments, and class results.

import { deflateRawSync, inflateRawSync } from "node:zlib";
import type { App } from "./app";
import { type Files, localFiles, native } from "./files";

export const SMALL_EXERCISE = `format: 1
id: first-key
title: Store a ConfigMap
steps:
- text: Create a ConfigMap named demo.
  goals:
  - text: Its key exists
    cel: key("/registry/configmaps/default/demo") != null
`;

/** Returns the fragment of a link to an assignment. */
export const pack = (...exercises: string[]) =>
  `#pack=${deflateRawSync(exercises.join("---\n")).toString("base64url")}`;

/** Returns the YAML in a link to an assignment. */
export const unpack = (link: string) => inflateRawSync(Buffer.from(link.split("#pack=")[1], "base64url")).toString();

/** Opens the exercise editor from any view of a wide window. */
export async function openEditor(app: App) {
  if (!(await app.has(".app.teach-editor, .app.teach-results"))) await app.do("teach");
  await app.click('.teach-tabs [data-teach="editor"]');
}

/** Replaces the open draft. */
export async function writeYaml(app: App, yaml: string) {
  await app.click(".exercise-yaml .cm-content");
  await app.press("ControlOrMeta+a");
  await app.act(app.page.keyboard.insertText(yaml));
  await app.expectVisible('.exercise-problems:not([data-state="validating"])');
}

export const handoutLink = (app: App) => app.locator('[data-cell="handout-link"]').inputValue();

/** Hands out an exercise with its hints and without its solutions, and returns the link. The editor stays open. */
export async function writeAndHandOut(app: App, yaml: string) {
  await openEditor(app);
  await writeYaml(app, yaml);
  await app.do("hand-out");
  await app.do("create-handout");
  const link = await handoutLink(app);
  await app.do("close-handout");
  return link;
}

/** Returns the result file of a lesson's solution, under a learner's name. */
export async function solve(lesson: string, learner: string) {
  const { stdout } = await native("lesson", "solve", "--learner", learner, ...localFiles({ "lesson.yaml": lesson }));
  return JSON.stringify(JSON.parse(stdout));
}

/** Drops files on the class results, and asserts how many result files it then has. */
export async function grade(app: App, files: Files, count: number) {
  await app.drop(".class-results", localFiles(files));
  await app.expectText('[data-cell="grading"]', `${count} file`);
}

/** Adds the teacher's copy of an exercise in the class results. */
export async function addCopy(app: App, yaml: string) {
  if (!(await app.has(".teachers-copies[open]"))) await app.click(".teachers-copies summary");
  await app.upload('[data-do="add-copy"]', "copy.yaml", yaml);
}

/** Enters the name that an assignment with variables asks for. */
export async function enterName(app: App, name: string) {
  await app.fill('[data-do="variant-name"]', name);
  await app.press("Enter");
}
