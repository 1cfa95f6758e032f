// Splits English, Korean and Japanese text into search terms.
//
// Korean attaches particles to words and Japanese has no spaces, so both are split into overlapping character pairs:
// 暗号化 gives 暗号 and 号化. Hiragana mostly spells grammar, and is left out.

import { stemmer } from "stemmer";
import { languageOf } from "./catalog";

// A time, an address or a version is one word.
const WORD = /\d+(?:[.:-]\d+)+|[A-Za-z0-9]+|\p{sc=Hangul}+|\p{sc=Han}+|[\p{sc=Katakana}ー]+/gu;
const CAMEL_CASE_BOUNDARY = /(?<=[a-z])(?=[A-Z])/;
// A negation tells "cannot delete" from "deleted", however it is written.
const NEGATION =
  /\b(?:cannot|unable|never|(?:ca|wo|do|does|did|is)n['’]?t)\b|ない|ません|(?<!\S)[안못](?:\s?[되돼됨됩]\S*|\s)|않\S*/gi;
// The particles and endings of a Korean word.
const KOREAN_ENDING =
  /(?<=.)(?:[하되했됐인한된]?(?:나요|가요|까요|어요|는데|습니다)|[합됩입]니다|[하되해][면는고기요야도]|했더니|에서|으로|[은는이가을를의에란])+$/;

// Words that any question can have.
const STOP_WORDS = new Set(
  `a about actually also am an and any anything are as at be been but by can could did do does exactly for from
  getting go goes going got had happen happens has have he her here him how i if in into is it its just kind know let
  like lot lots m make me my need of on or our out please point possible really run s she should so some someone
  something stuff t tell than that the their them then there these they thing things this to us use using ve very via
  want was way we went were what when which will with would you your
  가 과 는 도 때 로 를 수 에 와 은 을 의 이 있 싶 하 되 나요
  에서 으로 하나 하는 하면 되나 되는 해야 어떻게 어떤 방법 쿠버네티스 方 方法 手順`.split(/\s+/),
);

// Each group's words are searched as its first. What only one answer is about belongs in that answer's keywords.
// Every entry is about both etcd and Kubernetes, so they are one common word.
const SYNONYMS = new Map(
  `0 zero, 1 one, 2 two, 3 three, 4 four, 5 five, 6 six, 7 seven, etcd kubernetes k8s, namespace ns,
  certificate cert, database db, configuration config, member node master machine, difference differ vs versus,
  large big huge largest biggest, maximum max, delete remove, lose lost loss, die dies died dead, replace swap,
  store storage save keep kept hold persist, recover recovery, defragment defrag defragmentation, write wrote written`
    .split(",")
    .map((group) => group.trim().split(" ").map(stemmer))
    .flatMap((stems) => stems.map((stem) => [stem, stems[0]])),
);

function pairs(word: string): string[] {
  return Array.from({ length: Math.max(1, word.length - 1) }, (_, at) => word.slice(at, at + 2));
}

// Returns the pairs of a Korean word, and its first syllable: that is all that the forms of a verb have in common.
function koreanTerms(word: string): string[] {
  const stem = word.replace(KOREAN_ENDING, "");
  return STOP_WORDS.has(stem) ? [] : [...new Set([stem[0], ...pairs(stem)])];
}

// Returns a word and, if it is in camel case, its parts: "resource version" should find resourceVersion.
function withParts(word: string): string[] {
  return [...new Set([word, ...word.split(CAMEL_CASE_BOUNDARY)])].map((part) => part.toLowerCase());
}

const TERMS = { en: withParts, ko: koreanTerms, ja: pairs };

export const splitWords = (text: string): string[] =>
  text.normalize("NFKC").replace(NEGATION, " not ").match(WORD) ?? [];

export function tokenize(text: string): string[] {
  const terms = splitWords(text).flatMap((word) => TERMS[languageOf(word)](word));
  // Anything longer is data, such as a hash.
  const stems = terms.filter((term) => term.length < 32 && !STOP_WORDS.has(term)).map(stemmer);
  return stems.map((stem) => SYNONYMS.get(stem) ?? stem);
}
