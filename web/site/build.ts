// Builds what the site has of the answers. `cargo xtask` runs it in Node.js, from the repository's root:
//
//   catalogs DIR                                  writes DIR/LANG.json and DIR/error-notice.json, for esbuild to bundle
//   pages DIR CSS SCRIPT ICON IMAGE [BASE_URL]    writes DIR/learn, and completes DIR/index.html
//
// It needs no engine, because the output of each answer's scenario is committed. One template gives both the static
// page and the article that Learn shows, so the two cannot differ.

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { LANGUAGES } from "../js/learn/catalog";
import { buildCatalog } from "./catalog";
import { addFirstScreen, buildPages } from "./pages";
import { Renderer } from "./renderer";
import { read, readSources } from "./sources";

const [command, dir, css, script, icon, image, baseUrl] = process.argv.slice(2);
const sources = readSources();

function write(path: string, text: string) {
  mkdirSync(dirname(join(dir, path)), { recursive: true });
  writeFileSync(join(dir, path), text);
}

if (command === "catalogs") {
  for (const lang of LANGUAGES) write(`${lang}.json`, JSON.stringify(buildCatalog(sources, lang)));
  const notices = LANGUAGES.map((lang) => [lang, new Renderer(sources, lang).render("error-notice")]);
  write("error-notice.json", JSON.stringify(Object.fromEntries(notices)));
} else {
  const site = { css: read(css), script, icon, image, baseUrl };
  for (const [path, text] of buildPages(sources, site)) write(path, text);
  write("index.html", addFirstScreen(read(join(dir, "index.html")), sources, site));
}
