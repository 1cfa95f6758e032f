// Splits English, Korean and Japanese text into search terms.
//
// Korean attaches particles to words and Japanese has no spaces, so both are split into overlapping character pairs:
// 시크릿은 gives 시크, 크릿 and 릿은, of which two match 시크릿. Hiragana mostly spells grammar, and is left out.

import { stemmer } from "stemmer";

// A time, an address or a version is one word.
const WORD = /\d+(?:[.:-]\d+)+|[A-Za-z0-9]+|\p{sc=Hangul}+|\p{sc=Han}+|[\p{sc=Katakana}ー]+/gu;
const CAMEL_CASE_BOUNDARY = /(?<=[a-z])(?=[A-Z])/;
// "3 members" should find "three members".
const NUMBERS = ["zero", "one", "two", "three", "four", "five"];

// Words, and Korean endings, that any question can have.
const STOP_WORDS = new Set(
  `a about an and are as at be by can could did do does for from how i if in is it its me my of on or our s should so t
  that the their there they this to was we what when which will with would you your
  가 과 는 도 로 를 수 에 와 은 을 의 이 가요 까요 나요 니다 습니 어요 에서 으로 인가 하나 하는 하면 되나 되는 해야 합니 어떻 떻게 방법
  方法`.split(/\s+/),
);

function pairs(word: string): string[] {
  return Array.from({ length: Math.max(1, word.length - 1) }, (_, at) => word.slice(at, at + 2));
}

// Returns a word and, if it is in camel case, its parts: "resource version" should find resourceVersion.
function withParts(word: string): string[] {
  return [...new Set([word, ...word.split(CAMEL_CASE_BOUNDARY)])].map((part) => part.toLowerCase());
}

const normalize = (term: string) => (NUMBERS.includes(term) ? String(NUMBERS.indexOf(term)) : stemmer(term));

export const splitWords = (text: string): string[] => text.normalize("NFKC").match(WORD) ?? [];

export function tokenize(text: string): string[] {
  const terms = splitWords(text).flatMap((word) => (/^\w/.test(word) ? withParts(word) : pairs(word)));
  // Anything longer is data, such as a hash.
  return terms.filter((term) => term.length < 32 && !STOP_WORDS.has(term)).map(normalize);
}
