// The illustrated article as text. tests/e2e/illustrated.spec.ts has what needs a browser.

import assert from "node:assert/strict";
import { test } from "node:test";
import { LANGUAGES } from "../../web/js/learn/catalog";
import { buildCatalog } from "../../web/site/catalog";
import { Marker } from "../../web/site/illustrated/marker";
import { readSources } from "../../web/site/sources";

const sources = readSources();
const articles = LANGUAGES.map((lang) => buildCatalog(sources, lang).answers.find(({ id }) => id === "one-write")!);

test("every copy of the password is marked", () => {
  for (const { html } of articles) assert.doesNotMatch(html.replace(/<mark.*?<\/mark>/g, ""), /hunter2|aHVudGVyMg/);
});

test("every figure of the value marks it, and encryption leaves none of etcd's readable", () => {
  const sections = articles[0].html.split('data-section="').slice(1);
  const form = (figure: string) =>
    /<mark[^>]*>(hun|aHV)/.test(figure) ? "readable" : figure.includes("<mark") ? "ciphertext" : "absent";
  const forms = sections.map((html) => {
    const figures = html.match(/<figure.*?<\/figure>/gs)!;
    return [html.slice(0, html.indexOf('"')), [figures[0], figures.at(-1)!].map(form)];
  });
  const [always, unlessEncrypted] = ["readable", "ciphertext"].map((ifEncrypted) => ["readable", ifEncrypted]);
  assert.deepEqual(Object.fromEntries(forms), {
    request: always,
    admission: always,
    key: ["absent", "absent"],
    encode: always,
    encrypt: unlessEncrypted,
    replicate: unlessEncrypted,
    store: unlessEncrypted,
    respond: always,
    notify: always,
    disk: unlessEncrypted,
    read: always,
  });
});

test("in ciphertext, the whole blocks of a copy are marked", () => {
  const [a, b, c, d] = [..."ABCD"].map((letter) => letter.repeat(16));
  const marker = new Marker("hunter2", String).through("hunter2".padStart(35).padEnd(60), a + b + c + d);
  assert.equal(marker.ascii(a + b + c + d), `${a}<mark>${b + c}</mark>${d}`);
});

test("every section links to a scenario for each run", () => {
  const [{ html, parts }] = articles;
  const linked = [...html.matchAll(/data-to-answer="one-write\.(.*?)"/g)].map(([, name]) => name);
  assert.deepEqual([linked.length, linked], [22, Object.keys(parts!)]);
  assert.deepEqual([parts!.key.includes("aescbc"), parts!["key.encrypted"].includes("aescbc")], [false, true]);
});

test("a copy that crosses a line of a dump is marked in both lines", () => {
  const [lines] = new Marker("hunter2", String).dump("\0\0\0password\x12\x07hunter2\x1a".padEnd(32, "."), []);
  assert.deepEqual(
    lines.map(({ ascii }) => ascii),
    ["···password··<mark>hun</mark>", "<mark>ter2</mark>·..........."],
  );
  assert.match(lines[0].hex, /^00 00 00 70 .* 12 07 <mark>68 75 6e<\/mark>$/);
});
