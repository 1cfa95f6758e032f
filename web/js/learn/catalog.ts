// The catalog: the answers, lessons and glossary terms of one language. web/site/catalog.ts builds it, and
// crates/page/state/src/learn/catalog.rs reads it too.

export const LANGUAGES = ["en", "ko", "ja"] as const;
export type Lang = (typeof LANGUAGES)[number];

// Returns the language that a query is written in. Korean and Japanese ones often have English words too.
export function languageOf(query: string): Lang {
  if (/\p{sc=Hangul}/u.test(query)) return "ko";
  return /[\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Han}]/u.test(query) ? "ja" : "en";
}

// The ID of the article "One write, illustrated", which is among the answers but in no track.
export const ILLUSTRATED = "one-write";

// What the search finds. All texts are plain.
export interface Entry {
  kind: "answer" | "lesson" | "term";
  id: string;
  title: string;
  summary: string;
  // Other ways to ask for it, including the English ones, separated by commas.
  keywords: string;
}

export interface Answer extends Entry {
  track: string;
  // Constant parts of the error messages that it explains.
  errors: string[];
  // The rest of its prose.
  body: string;
  // The IDs of the lessons whose recaps link to it.
  lessons: string[];
  // The article, for the application.
  html: string;
  // The document from which the engine plays its scenario.
  scenario?: string;
  // If that ends at a failure, the document that goes on to repair it.
  repair?: string;
  // Further documents, by their names. A link names one as ID.NAME.
  parts?: Record<string, string>;
}

// Its `title` is the lesson's question, and its `summary` the lesson's title.
export interface Lesson extends Entry {
  track: string;
  // The titles of its steps.
  body: string;
  isEssential: boolean;
  // The IDs of the lessons to take before it.
  buildsOn: string[];
  // Including the challenge.
  minutes: number;
  challenge?: { id: string; title: string; minutes: number };
}

export interface Catalog {
  answers: Answer[];
  lessons: Lesson[];
  terms: Entry[];
}
