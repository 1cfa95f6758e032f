// The rule that a focused lesson's figures use only the terms that the learner has met. The lesson checker applies it
// to the texts.

import { readFileSync } from "node:fs";
import { parse } from "yaml";
import type { App } from "./app";
import { readExercises } from "./lessons";

interface Lesson {
  id: string;
  essential?: boolean;
  focused?: boolean;
  follows?: string;
  builds_on?: string[];
  teaches?: string[];
  steps: unknown[];
}

const COURSE: Lesson[] = [...readExercises("lessons").values()].map((text) => parse(text));
const GLOSSARY: { id: string; term: string; everyday?: boolean }[] = JSON.parse(
  readFileSync(new URL("../../../static/glossary/en.json", import.meta.url), "utf8"),
);

/** Returns the lessons that come before one: the earlier essentials, and what it builds on. */
function before(lesson: Lesson): Lesson[] {
  const essentials = COURSE.slice(0, lesson.essential ? COURSE.indexOf(lesson) : undefined).filter(
    (it) => it.essential,
  );
  const direct = COURSE.filter(({ id }) => id === lesson.follows || lesson.builds_on?.includes(id));
  return [...essentials, ...direct, ...direct.flatMap(before)];
}

/** Returns the terms in the view's labels that the learner has not met by a step of a lesson, counted from 1. */
export async function earlyTerms(app: App, id: string, step: number) {
  const lesson = COURSE.find((it) => it.id === id);
  if (!lesson?.essential && !lesson?.focused) return [];
  const taught = before(lesson).flatMap((it) => it.teaches ?? []);
  const read = JSON.stringify(lesson.steps.slice(0, step)).toLowerCase();
  const isKnown = ({ id, term, everyday }: (typeof GLOSSARY)[number]) =>
    everyday || taught.includes(id) || (lesson.teaches?.includes(id) && read.includes(`*${term.toLowerCase()}`));
  const known = GLOSSARY.filter(isKnown).map(({ term }) => term.toLowerCase());
  // Code, data and the names of programs are not terms.
  const labels = await app.element(".main").evaluate((main) => {
    const walker = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode()) {
      const parent = walker.currentNode.parentElement!;
      const isLabel =
        parent.checkVisibility() && !parent.closest('code, pre, .mono, .visually-hidden, .main [lang="en"]');
      if (isLabel) texts.push(walker.currentNode.textContent);
    }
    return texts.join("\n");
  });
  const unknown = GLOSSARY.filter(({ term }) => !known.includes(term.toLowerCase()) && !/\W/.test(term.at(-1)!));
  return unknown.flatMap(
    ({ term }) =>
      labels
        .match(new RegExp(`.*(?<![\\w-])${term}(s|d|ed|ted)?\\b.*`, "i"))
        ?.slice(0, 1)
        .map((label) => `${term}: ${label}`) ?? [],
  );
}
