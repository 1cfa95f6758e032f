// The search, over the real answers.

import assert from "node:assert/strict";
import { test } from "node:test";
import { type Entry, LANGUAGES, languageOf } from "../../web/js/learn/catalog";
import { Search } from "../../web/js/learn/search";
import { tokenize } from "../../web/js/learn/tokenize";
import { buildCatalog } from "../../web/site/catalog";
import { read, readSources } from "../../web/site/sources";

const sources = readSources();
const catalogs = Object.fromEntries(LANGUAGES.map((lang) => [lang, buildCatalog(sources, lang)]));
const searches = Object.fromEntries(LANGUAGES.map((lang) => [lang, new Search(catalogs[lang])]));
const results = (query: string, page = "en") => searches[languageOf(query)].find(query, catalogs[page]);
const find = (query: string, page = "en") => results(query, page).map(({ kind, id }) => `${kind} ${id}`);
const isWeak = (query: string) => results(query).every((result) => result.isWeak);
const rows = read("tests/site/queries.tsv")
  .split("\n")
  .filter((line) => /^\w/.test(line))
  .map((line) => line.split("\t"));

test("words are stemmed, and Korean and Japanese are split into pairs", () => {
  assert.deepEqual(tokenize("When is the resourceVersion expiring?"), ["resourcevers", "resourc", "version", "expir"]);
  assert.deepEqual(tokenize("etcd의 시크릿은"), ["etcd", "시", "시크", "크릿"]);
  assert.deepEqual(tokenize("ｅｔｃｄのｷｰを暗号化する"), ["etcd", "キー", "暗号", "号化"]);
});

test("nineteen in twenty queries have their answer first", (t) => {
  const missed = rows.filter(([page, id, query]) => find(query, page)[0] !== `answer ${id}`);
  for (const [, id, query] of missed) t.diagnostic(`${query}: expected ${id}, found ${find(query).slice(0, 3)}`);
  assert(rows.length >= 30 && missed.length * 20 <= rows.length);
});

test("an answer's question finds it first, and shows it in the page's language", () => {
  for (const { question } of sources.answers)
    for (const written of LANGUAGES)
      for (const page of LANGUAGES) assert.equal(results(question[written], page)[0].title, question[page]);
});

test("the catalogs have the same entries, so that a result can be shown in any language", () => {
  const ids = (lang: string) => Object.values(catalogs[lang]).flatMap((all: Entry[]) => all.map(({ id }) => id).sort());
  for (const lang of LANGUAGES) assert.deepEqual(ids(lang), ids("en"));
});

test("common words add no results", () => {
  for (const query of ["etcd", "kubernetes etcd"]) assert.deepEqual(find(query), ["answer what-is-etcd"]);
  assert.deepEqual(find("how the"), []);
  assert.deepEqual(find("etcd informer"), ["answer informer-resync", "term informer"]);
  assert.deepEqual(find("how to defrag the etcd"), ["answer database-space-exceeded"]);
});

test("the most common searches have their answer first", () => {
  assert.equal(find("base64")[0], "answer secrets-base64");
  assert.equal(find("why 3 members")[0], "answer odd-number-of-members");
  assert.equal(find("illustrated")[0], "answer one-write");
  assert.equal(find("what is etcd")[0], "answer what-is-etcd");
  assert.equal(find("undo kubectl delete namespace")[0], "answer deleted-by-accident");
  assert.equal(find("can't delete namespace")[0], "answer namespace-terminating");
  assert.equal(find("I deleted a deployment by accident", "en")[0], "answer deleted-by-accident");
  assert.equal(find("실수로 디플로이먼트를 삭제했어요", "ko")[0], "answer deleted-by-accident");
  assert.equal(find("Deploymentを誤って削除した", "ja")[0], "answer deleted-by-accident");
});

test("an error message is found in a log line", () => {
  for (const { id, errors = [] } of sources.answers)
    for (const error of errors) {
      const line = `E0102 03:04:05.678 1 controller.go:12] "Unhandled Error" err=${JSON.stringify(error)}`;
      assert(find(line).slice(0, 3).includes(`answer ${id}`), error);
    }
});

test("a wrapped error message is found at the end of 100 kB", () => {
  const log = `${"<p>Synced (a+)* \\ __proto__</p>\n".repeat(3300)}too old reso\nurce version: 1201 (3458)`;
  assert.equal(find(log)[0], "answer too-old-resource-version");
});

test("lessons and glossary terms are found, also with a typing error", () => {
  assert.equal(find("tombstone")[0], "term tombstone");
  assert(find("what is a watch").includes("term watch"));
  assert(find("sizing").includes("lesson sizing"));
  assert(find("defragmantation").includes("answer database-space-exceeded"));
});

test("text about something else has no result", () => {
  for (const query of ["", "?!", "banana smoothie", "x".repeat(100_000)]) assert.deepEqual(find(query), []);
});

test("one typing error is tolerated, also in a short word", () => {
  for (const query of ["etcd bakup", "etcd bcakup", "etcd backuup", "etcd bavkup"])
    assert.equal(find(query)[0], "answer backup-and-restore", query);
  assert.equal(find("what is rfat")[0], "answer what-is-raft");
  assert.equal(find("etcd 백엄", "ko")[0], "answer backup-and-restore");
  assert.equal(find("etcd バクアップ", "ja")[0], "answer backup-and-restore");
});

test("the first half of the conflict error is enough", () => {
  for (const query of ["Operation cannot be fulfilled", 'Operation cannot be fulfilled on deployments.apps "web"'])
    assert.equal(find(query)[0], "answer object-has-been-modified", query);
});

test("a question without an answer has only weak results", () => {
  for (const query of ["horizontal pod autoscaler", "우분투에 도커 설치", "ラーメンの作り方"])
    assert(isWeak(query), query);
});

test("a query whose answer is found is not weak, even after a weak one", () => {
  assert(isWeak("horizontal pod autoscaler"));
  const found = rows.filter(([lang, id, query]) => find(query, lang).slice(0, 3).includes(`answer ${id}`));
  assert.deepEqual(
    found.filter(([, , query]) => isWeak(query)),
    [],
  );
});
