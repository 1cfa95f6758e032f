// The static pages as text. tests/e2e/static-pages.spec.ts follows their links in the built site.

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCatalog } from "../../web/site/catalog";
import { buildPages } from "../../web/site/pages";
import { readSources } from "../../web/site/sources";

const sources = readSources();
const site = { css: "", script: "a.js", icon: "a.svg", image: "a.png" };
const PAGE = "learn/ko/secrets-base64/";
const secrets = sources.answers.find(({ id }) => id === "secrets-base64")!;

test("only a base URL adds the sitemap and link previews", () => {
  const relative = buildPages(sources, site);
  assert(!relative.has("sitemap.xml"));
  assert.doesNotMatch(relative.get(`${PAGE}index.html`)!, /og:title|canonical/);

  const baseUrl = "https://example.org/scope/";
  const absolute = buildPages(sources, { ...site, baseUrl });
  const listed = [...absolute.get("sitemap.xml")!.matchAll(/<loc>(.*?)<\/loc>/g)].map(([, url]) => url);
  const pages = [...relative.keys()].filter((path) => path.endsWith("index.html"));
  assert.deepEqual(listed, [baseUrl, ...pages.map((path) => baseUrl + path.replace("index.html", ""))]);
  for (const tag of [
    `<link rel="canonical" href="${baseUrl}${PAGE}">`,
    `<link rel="alternate" hreflang="ja" href="${baseUrl}learn/ja/secrets-base64/">`,
    `<meta property="og:title" content="${secrets.question.ko}">`,
    `<meta property="og:image" content="${baseUrl}a.png">`,
  ])
    assert(absolute.get(`${PAGE}index.html`)!.includes(tag), tag);
});

test("no Markdown is left unrendered, as emphasis beside Korean or Japanese punctuation can be", () => {
  for (const [path, html] of buildPages(sources, site))
    assert.equal(
      html.replace(/<(head|pre|code)[ >].*?<\/\1>/gs, "").match(/.{0,30}([*`]|\]\(|undefined)/)?.[0],
      undefined,
      path,
    );
});

test("HTML in a text or an output is escaped, and a link to a missing answer fails the build", () => {
  const build = (text: string) => {
    const note = [[{ Text: text }, { Code: text }]];
    const step = { note: { en: note, ko: note, ja: note }, commands: [{ command: text, output: [text] }] };
    const output = secrets.output.map(() => step);
    const answers = [{ ...secrets, output, related: [], advice: { en: text, ko: text, ja: text } }, ...sources.answers];
    return buildCatalog({ ...sources, answers }, "en").answers[0].html;
  };
  assert.equal(build("<img>").split("&lt;img&gt;").length - 1, 9);
  assert.throws(() => build("[a](answer:missing)"), /unknown answer missing/);
});

test("the recap of every lesson has an answer", () => {
  const { lessons, answers } = buildCatalog(sources, "en");
  const without = lessons.map(({ id }) => id).filter((id) => !answers.some(({ lessons }) => lessons.includes(id)));
  assert.deepEqual(without, []);
});
