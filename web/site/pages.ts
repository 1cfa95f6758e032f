// Builds the static pages under learn/, and the parts of index.html that are readable before the application runs.

import { ILLUSTRATED, LANGUAGES, type Lang } from "../js/learn/catalog";
import { renderIllustrated } from "./illustrated/render";
import { Renderer, plain } from "./renderer";
import type { Sources } from "./sources";

export interface Site {
  // page.css, as esbuild has bundled and minified it.
  css: string;
  // The names of web/js/static-page.ts and of the icons in the site's root.
  script: string;
  icon: string;
  image: string;
  // The absolute URL of that root, ending in a slash. Sitemaps and link previews need it.
  baseUrl?: string;
}

const LANGUAGE_NAMES = { en: "English", ko: "한국어", ja: "日本語" };

// Makes the dark theme also work without a script.
function withSystemTheme(css: string): string {
  const dark = (rule: string, colours: string) =>
    `@media screen{${rule}}@media screen and (prefers-color-scheme:dark){:root:not([data-theme="light"])${colours}}`;
  return css.replace(/\[data-theme=dark\](\{[^}]*\})/, dark);
}

// Removes the rule of each icon that a page does not show.
function withoutUnusedIcons(html: string): string {
  const keep = (rule: string, name: string, value: string) => (html.includes(` ${name}="${value}"`) ? rule : "");
  return html.replace(/(?<=\})\[([\w-]+)=(\w+)\]\{--icon:[^}]*\}/g, keep);
}

// The illustrated article without a page around it, for web/js/reader.ts.
const fragment = (lang: Lang) => `learn/${lang}/${ILLUSTRATED}/article.html`;

// Returns the ID, the texts and the article of each page of a language. The index has neither ID nor article.
function contents(sources: Sources, lang: Lang) {
  const r = new Renderer(sources, lang, "../../../");
  const answers = sources.answers.map((answer) => ({
    id: answer.id,
    title: answer.question[lang],
    description: r.summary(answer),
    article: r.render("article", { answer, level: 1 }),
  }));
  const [title, description] = [r.t("illustrated.title"), plain(sources.illustrated.summary[lang])];
  return [
    { id: "", title: r.t("learn.index.title"), description: r.t("learn.index.description"), article: "" },
    { id: ILLUSTRATED, title, description, article: renderIllustrated(r, 1) },
    ...answers,
  ];
}

// Returns the contents of each file by its path in the site.
export function buildPages(sources: Sources, site: Site): Map<string, string> {
  const page = (lang: Lang, { id, ...content }: ReturnType<typeof contents>[number]) => {
    const pathIn = (lang: Lang) => `learn/${lang}/${id && `${id}/`}`;
    const root = id ? "../../../" : "../../";
    const renderer = new Renderer(sources, lang, root);
    const css = withSystemTheme(site.css).replace(/[\w-]+\.woff2/g, (font) => root + font);
    const translations = LANGUAGES.map((lang) => ({ lang, name: LANGUAGE_NAMES[lang], path: pathIn(lang) }));
    const path = pathIn(lang);
    return { path, html: renderer.render("page", { site, css, path, translations, ...content }) };
  };
  const pages = LANGUAGES.flatMap((lang) => contents(sources, lang).map((content) => page(lang, content)));
  const files = new Map(pages.map(({ path, html }) => [`${path}index.html`, withoutUnusedIcons(html)]));
  for (const lang of LANGUAGES) files.set(fragment(lang), renderIllustrated(new Renderer(sources, lang), 1));
  const paths = ["", ...pages.map(({ path }) => path)];
  if (site.baseUrl) files.set("sitemap.xml", new Renderer(sources, "en").render("sitemap", { site, paths }));
  return files;
}

// Puts the first screen, the frame of the reader and the link preview into index.html.
export function addFirstScreen(html: string, sources: Sources, site: Site): string {
  const [english, ...others] = LANGUAGES.map((lang) => new Renderer(sources, lang, "./"));
  const screen = (renderer: Renderer) => renderer.render("first-screen", { languages: LANGUAGE_NAMES });
  const reader = (renderer: Renderer) => renderer.render("reader", { fragment: fragment(renderer.lang) });
  const templates = [
    ...others.map((other) => `<template id="first-screen-${other.lang}">${screen(other)}</template>`),
    ...[english, ...others].map((each) => `<template id="reader-${each.lang}">${reader(each)}</template>`),
  ];
  const [title, description] = [english.t("start.title"), english.t("start.text")];
  return html
    .replace("</head>", (end) => english.render("preview", { site, title, description, path: "" }) + end)
    .replace('<div id="app"></div>', () => `<div id="app">${screen(english)}</div>${templates.join("")}`);
}
