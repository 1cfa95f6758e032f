// Searches a catalog. An answer whose error message is in the query comes first. The rest is ranked by two scores:
//
// - Words, by BM25F: a term counts by its rarity in the whole catalog, and repeating it adds less and less. So "etcd",
//   which nearly every entry has, decides nothing.
// - The best phrase: an entry's title and each of its keywords is one way to ask for it, and counts if the query has
//   most of it. That tells "undo a delete" from "cannot delete", whose entries have the same words somewhere.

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
// A query with more words was pasted, so it has no typing errors and no unfinished word.
const MAX_TYPED_WORDS = 16;
// A shorter word is one typing error away from too many others.
const MIN_CORRECTED_LETTERS = 4;
// A word of the prose must be this long to be a correction. Titles and keywords have far fewer words to confuse.
const MIN_PROSE_CORRECTION = 6;
// A result needs this fraction of the best score.
const MIN_RELATIVE_SCORE = 0.55;
// Common words alone score less than this. Then only the best result is shown.
const MIN_SCORE = 0.33;
// The results are weak if the best score is less than this fraction of the query's weight.
const MIN_COVERAGE = 0.4;
// A longer query weighs as much as two unique words, because most of a sentence or a log line is incidental.
const MAX_QUERY_WEIGHT = 2;
// How many occurrences a term counts as in each field, and at how many it has half of its effect.
const FIELD_WEIGHTS = { title: 6, keywords: 1.5, errors: 1, summary: 1, body: 0.1 };
const SATURATION = 1;
const PHRASE_WEIGHT = 0.25;
const KIND_WEIGHTS = { answer: 1, lesson: 0.6, term: 0.6 };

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

type Searched = Entry & { errors?: string[]; body?: string };
// Terms with their weights.
type Terms = Map<string, number>;

const entriesOf = ({ answers, lessons, terms }: Catalog): Searched[] => [...answers, ...lessons, ...terms];
const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0);
const add = (terms: Terms, term: string, weight: number) => terms.set(term, (terms.get(term) ?? 0) + weight);

// Returns the weight that a phrase shares with the query, reduced steeply by the part of it that the query lacks.
function overlap(phrase: Terms, query: Terms): number {
  const shared = sum([...phrase].map(([term, weight]) => (query.has(term) ? weight : 0)));
  return shared && shared * (shared / sum([...phrase.values()])) ** 2;
}

export class Search {
  private readonly size: number;
  // For each entry: the weighted occurrences of its terms, and its phrases.
  private readonly index: { entry: Entry; counts: Terms; phrases: Terms[] }[];
  // The number of entries that have a term.
  private readonly frequencies = new Map<string, number>();
  // The longest, and so most specific, first.
  private readonly errors: { text: string; answer: Entry }[];
  // The words to which a typing error can be corrected, spelled out, the most frequent first.
  private readonly spellings: string[];

  constructor(private readonly catalog: Catalog) {
    const entries = entriesOf(catalog);
    this.size = entries.length;
    const counted = entries.map((entry) => {
      const counts: Terms = new Map();
      for (const [field, weight] of Object.entries(FIELD_WEIGHTS))
        for (const term of tokenize(String(entry[field as keyof Searched] ?? ""))) add(counts, term, weight);
      for (const term of counts.keys()) add(this.frequencies, term, 1);
      return { entry, counts };
    });
    this.index = counted.map(({ entry, counts }) => {
      const phrases = [entry.title, ...entry.keywords.split(","), ...(entry.errors ?? [])];
      return { entry, counts, phrases: phrases.map((phrase) => this.weigh(splitWords(phrase))) };
    });
    this.errors = catalog.answers.flatMap((answer) => answer.errors.map((error) => ({ text: letters(error), answer })));
    this.errors.sort((a, b) => b.text.length - a.text.length);
    const words = new Map<string, number>();
    for (const { title, keywords, summary, errors, body } of entries) {
      const prose = splitWords([summary, errors, body].join()).filter(({ length }) => length >= MIN_PROSE_CORRECTION);
      for (const word of [...splitWords(`${title} ${keywords}`), ...prose]) add(words, spell(word), 1);
    }
    this.spellings = [...words].sort((a, b) => b[1] - a[1]).map(([word]) => word);
  }

  // Returns the best matches, the best first, as `shown` has them. That catalog may be of another language.
  find(query: string, shown = this.catalog): Result[] {
    const text = letters(query);
    const explaining = this.errors.filter((error) => text.includes(error.text)).map(({ answer }) => answer);
    const { ranked, coverage } = this.rank(query.slice(0, MAX_RANKED));
    const best = [...new Set([...explaining, ...ranked])]
      .slice(0, explaining.length > 0 ? MAX_RESULTS_FOR_ERROR : MAX_RESULTS)
      .map(({ kind, id }) => entriesOf(shown).find((entry) => entry.kind === kind && entry.id === id)!);
    const isWeak = explaining.length === 0 && coverage < MIN_COVERAGE;
    return isWeak ? best.map((entry) => ({ ...entry, isWeak })) : best;
  }

  private rank(query: string): { ranked: Entry[]; coverage: number } {
    const typed = splitWords(query);
    const isTyped = typed.length <= MAX_TYPED_WORDS;
    const terms = this.weigh(isTyped ? typed.map((word, at) => this.correct(word, at === typed.length - 1)) : typed);
    const scored = this.index.map(({ entry, counts, phrases }) => {
      const effect = (count = 0) => count / (count + SATURATION);
      const words = sum([...terms].map(([term, weight]) => weight * effect(counts.get(term))));
      const phrase = Math.max(...phrases.map((phrase) => overlap(phrase, terms)));
      return { entry, score: (words + PHRASE_WEIGHT * phrase) * KIND_WEIGHTS[entry.kind] };
    });
    const best = scored.sort((a, b) => b.score - a.score)[0].score;
    const cutoff = Math.max(best * MIN_RELATIVE_SCORE, MIN_SCORE);
    const asked = String([...terms.keys()]);
    // The glossary's definition of the very word is kept, however common that word is.
    const isDefinition = ({ kind, title }: Entry) => kind === "term" && String(tokenize(title)) === asked;
    const good = scored.filter(
      ({ entry, score }) => score > 0 && (score === best || score > cutoff || isDefinition(entry)),
    );
    return {
      ranked: good.map(({ entry }) => entry),
      coverage: best / Math.min(sum([...terms.values()]), MAX_QUERY_WEIGHT),
    };
  }

  // Weighs each term by its inverse document frequency: 1 if no entry has it, and 0 if all do. The terms of one word
  // share some of their weight, so that a long Korean or Japanese word does not outweigh the others.
  private weigh(words: string[]): Terms {
    const rarity = (term: string) => 1 - Math.log1p(this.frequencies.get(term) ?? 0) / Math.log1p(this.size);
    return new Map(
      words.map(tokenize).flatMap((terms) => terms.map((term) => [term, rarity(term) / Math.sqrt(terms.length)])),
    );
  }

  // Returns the word that was probably meant, if the catalog does not have this one. The last may be unfinished.
  private correct(word: string, isLast: boolean): string {
    if (tokenize(word).every((term) => this.frequencies.has(term))) return word;
    const typed = spell(word);
    const completed = isLast && /\D/.test(word) ? this.spellings.find((other) => other.startsWith(typed)) : undefined;
    const isMeant = (other: string) => typed.length >= MIN_CORRECTED_LETTERS && isOneErrorApart(typed, other);
    return (completed ?? this.spellings.find(isMeant))?.normalize() ?? word;
  }
}
