// Builds the static pages under learn/, and the parts of index.html that are readable before the application runs.

import { LANGUAGES, type Lang } from "../js/learn/catalog";
import { Renderer } from "./renderer";
import type { AnswerFile, Sources } from "./sources";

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

// Returns the contents of each file by its path in the site.
export function buildPages(sources: Sources, site: Site): Map<string, string> {
  const css = withSystemTheme(site.css);
  const page = (lang: Lang, answer?: AnswerFile) => {
    const pathIn = (lang: Lang) => `learn/${lang}/${answer ? `${answer.id}/` : ""}`;
    const renderer = new Renderer(sources, lang, answer ? "../../../" : "../../");
    const translations = LANGUAGES.map((lang) => ({ lang, name: LANGUAGE_NAMES[lang], path: pathIn(lang) }));
    const title = answer ? answer.question[lang] : renderer.t("learn.index.title");
    const description = answer ? renderer.summary(answer) : renderer.t("learn.index.description");
    const path = pathIn(lang);
    return { path, html: renderer.render("page", { site, css, answer, title, description, path, translations }) };
  };
  const pages = LANGUAGES.flatMap((lang) => [page(lang), ...sources.answers.map((answer) => page(lang, answer))]);
  const files = new Map(pages.map(({ path, html }) => [`${path}index.html`, html]));
  const paths = ["", ...pages.map(({ path }) => path)];
  if (site.baseUrl) files.set("sitemap.xml", new Renderer(sources, "en").render("sitemap", { site, paths }));
  return files;
}

// Puts the first screen and the link preview into index.html.
export function addFirstScreen(html: string, sources: Sources, site: Site): string {
  const [english, ...others] = LANGUAGES.map((lang) => new Renderer(sources, lang, "./"));
  const screen = (renderer: Renderer) => renderer.render("first-screen", { languages: LANGUAGE_NAMES });
  const translations = others.map((other) => `<template id="first-screen-${other.lang}">${screen(other)}</template>`);
  const [title, description] = [english.t("start.title"), english.t("start.text")];
  return html
    .replace("</head>", (end) => english.render("preview", { site, title, description, path: "" }) + end)
    .replace('<div id="app"></div>', () => `<div id="app">${screen(english)}</div>${translations.join("")}`);
}
