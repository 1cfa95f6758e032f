// Searches a catalog. An answer whose error message is in the query comes first; MiniSearch ranks the rest.

import MiniSearch, { type SearchResult } from "minisearch";
import type { Catalog, Entry } from "./catalog";
import { splitWords, tokenize } from "./tokenize";

export interface Result extends Entry {
  // Set on all results if none of them matches the query well.
  isWeak?: true;
}

const MAX_RESULTS = 6;
const MAX_RESULTS_FOR_ERROR = 3;
// Of a pasted log, only this many characters are ranked. Error messages are found in all of it.
const MAX_RANKED = 1000;
// A query with more terms was pasted, so it has no typing errors and no unfinished word.
const MAX_TYPED_TERMS = 12;
// A shorter word is one typing error away from too many others.
const MIN_CORRECTED_LETTERS = 4;
// A word of the prose must be this long to be a correction. Titles and keywords have far fewer words to confuse.
const MIN_PROSE_CORRECTION = 6;
// A result is dropped if its score is below this fraction of the best.
const MIN_SCORE = 0.15;
// The results are weak if none covers this fraction of the query.
const MIN_COVERAGE = 0.4;
// A longer query counts as this many rare words, because most of a sentence or a log line is incidental.
const MAX_QUERY_WEIGHT = 2;
// These fields only mention a word. The others say what an entry is about.
const PROSE_FIELDS = ["summary", "body"];
// What such a mention counts. A lesson's steps only ask questions.
const PROSE_WEIGHTS = { answer: 0.5, lesson: 0, term: 0.5 };
// A Korean verb has so many forms that only its beginning counts, and only if some entry has it.
const KOREAN_PREDICATE = /[요까다고면지데]$/;
const FIELD_WEIGHTS = { title: 3, keywords: 3, errors: 2, summary: 1.5, body: 0.5 };
const KIND_WEIGHTS = { answer: 1, lesson: 0.5, term: 0.5 };

// Removes case, punctuation and spaces, which logs and terminals change when they quote or wrap a message.
const letters = (text: string) => text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, "");
// Returns a word as it is typed: a Korean syllable is two or three letters.
const spell = (word: string) => word.toLowerCase().normalize("NFD");

// Reports whether two spellings differ by one missing, extra or wrong letter, or by two swapped ones. The first letter
// must be right: it is rarely mistyped, and "cheap" does not mean "heap".
function isOneErrorApart(a: string, b: string): boolean {
  if (a[0] !== b[0]) return false;
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  const sameAfter = (inA: number, inB: number) => a.slice(at + inA) === b.slice(at + inB);
  const isSwap = a[at] === b[at + 1] && a[at + 1] === b[at];
  return sameAfter(0, 1) || sameAfter(1, 0) || sameAfter(1, 1) || (isSwap && sameAfter(2, 2));
}

// Returns the fraction of a query's words that a result has. A word weighs as much as its
// rarest term, and less if only the prose has it. Half of its terms are enough: the rest may be a Korean ending.
function coverage(
  { queryTerms, match }: SearchResult,
  kind: Entry["kind"],
  words: string[],
  rarity: (term: string) => number,
): number {
  const topics = Object.keys(match).filter((term) => match[term].some((field) => !PROSE_FIELDS.includes(field)));
  let [covered, total] = [0, 0];
  for (const word of words) {
    const isPredicate = KOREAN_PREDICATE.test(word);
    const terms = tokenize(word).slice(0, isPredicate ? 1 : undefined);
    if (isPredicate && rarity(terms[0]) === 1) continue;
    const found = terms.filter((term) => queryTerms.includes(term));
    const isFound = found.length * 2 >= terms.length;
    const weight = Math.max(...(isFound ? found : terms).map(rarity));
    total += weight;
    if (isFound)
      covered += found.some((term) => topics.some((topic) => topic.startsWith(term)))
        ? weight
        : weight * PROSE_WEIGHTS[kind];
  }
  return covered && covered / Math.min(total, MAX_QUERY_WEIGHT);
}

export class Search {
  private readonly entries: Entry[];
  // The longest, and so most specific, first.
  private readonly errors: { text: string; answer: Entry }[];
  // The words to which a typing error can be corrected, spelled out, the most frequent first.
  private readonly spellings: string[];
  private readonly index = new MiniSearch({ fields: Object.keys(FIELD_WEIGHTS), tokenize });

  constructor({ answers, lessons, terms }: Catalog) {
    this.entries = [...answers, ...lessons, ...terms];
    this.index.addAll(this.entries.map((entry, id) => ({ ...entry, id })));
    this.errors = answers.flatMap((answer) => answer.errors.map((error) => ({ text: letters(error), answer })));
    this.errors.sort((a, b) => b.text.length - a.text.length);
    const topics = this.entries.flatMap(({ title, keywords }) => splitWords(`${title} ${keywords}`));
    const prose = [
      ...this.entries.map(({ summary }) => summary),
      ...answers.flatMap(({ errors, body }) => [...errors, body]),
    ];
    const counts = new Map<string, number>();
    for (const word of [
      ...topics,
      ...prose.flatMap(splitWords).filter(({ length }) => length >= MIN_PROSE_CORRECTION),
    ].map(spell))
      counts.set(word, (counts.get(word) ?? 0) + 1);
    this.spellings = [...counts].sort((a, b) => b[1] - a[1]).map(([word]) => word);
  }

  // Returns the best matches, the best first.
  find(query: string): Result[] {
    const text = letters(query);
    const explaining = this.errors.filter((error) => text.includes(error.text)).map(({ answer }) => answer);
    // A question such as "what is etcd" has only common words, but it begins one title.
    const begun = this.entries.filter(({ title }) => letters(title).startsWith(text));
    const named = begun.length === 1 ? begun : begun.filter(({ title }) => letters(title) === text);
    const { ranked, coverage } = this.rank(query.slice(0, MAX_RANKED));
    const all = new Set([...explaining, ...named, ...ranked]);
    const best = [...all].slice(0, explaining.length > 0 ? MAX_RESULTS_FOR_ERROR : MAX_RESULTS);
    const isWeak = explaining.length === 0 && named.length === 0 && coverage < MIN_COVERAGE;
    return isWeak ? best.map((entry) => ({ ...entry, isWeak })) : best;
  }

  private rank(query: string): { ranked: Entry[]; coverage: number } {
    const isTyped = new Set(tokenize(query)).size <= MAX_TYPED_TERMS;
    const typed = splitWords(query);
    const corrected = isTyped ? typed.map((word, at) => this.correct(word, at === typed.length - 1)) : typed;
    const words = [...new Set(corrected)].filter((word) => tokenize(word).length > 0);
    const terms = [...new Set(words.flatMap(tokenize))];
    const results = this.index.search(query, {
      tokenize: () => terms,
      boost: FIELD_WEIGHTS,
      boostDocument: (id) => KIND_WEIGHTS[this.entries[id].kind],
      prefix: (term) => isTyped && term === terms.at(-1) && /\D/.test(term),
    });
    const best = results.filter(({ score }) => score >= results[0].score * MIN_SCORE).slice(0, MAX_RESULTS);
    // The inverse document frequency, scaled to be 1 for a term that no entry has, and about 0 for one that all have.
    const rarity = (term: string) =>
      1 -
      Math.log1p(results.filter(({ queryTerms }) => queryTerms.includes(term)).length) /
        Math.log1p(this.entries.length);
    return {
      ranked: best.map(({ id }) => this.entries[id]),
      coverage: Math.max(...best.map((result) => coverage(result, this.entries[result.id].kind, words, rarity))),
    };
  }

  // Returns the word that was probably meant, if the catalog does not have this one. The last may be unfinished.
  private correct(word: string, isLast: boolean): string {
    const typed = spell(word);
    const isKnown = (term: string) => this.index.search(term, { tokenize: () => [term], prefix: isLast }).length > 0;
    if (typed.length < MIN_CORRECTED_LETTERS || tokenize(word).every(isKnown)) return word;
    return this.spellings.find((spelling) => isOneErrorApart(typed, spelling))?.normalize() ?? word;
  }
}
