// Renders the illustrated article. Its sections have templates in templates/figures.

import assert from "node:assert/strict";
import { ILLUSTRATED } from "../../js/learn/catalog";
import type { Renderer } from "../renderer";
import { Marker, fromHex, toHex } from "./marker";
import { partName } from "./scenarios";
import { RUNS, type Run, type Section } from "./sources";

// How many bytes at the start of an encrypted value are in a hex dump, after its prefix.
const CIPHERTEXT_DUMPED = 16;

const CLIENT = { id: "client", icon: "SquareTerminal" };
const API = { id: "api", icon: "ShieldCheck" };
const ETCD = { id: "etcd", icon: "Database" };
// The part in which each figure is.
const PARTS: Record<Section["id"], typeof CLIENT> = {
  request: CLIENT,
  admission: API,
  key: API,
  encode: API,
  encrypt: API,
  replicate: ETCD,
  store: ETCD,
  respond: API,
  notify: API,
  disk: ETCD,
  read: API,
};

// The article's title is a heading of `level`.
export function renderIllustrated(r: Renderer, level: number): string {
  const article = r.sources.illustrated;
  const plain = new Marker(article.value, r.escape);
  const label = (name: string, values: Record<string, string | number> = {}) => {
    const text = (article.labels[name] ?? assert.fail(`there is no label ${name}`))[r.lang];
    return text.replace(/\{(.+?)\}/g, (_, name) => String(values[name] ?? assert.fail(`${text} needs ${name}`)));
  };
  const figure = ({ id }: Section, run: Run) => {
    const stored = fromHex(run.encrypt.stored);
    let end = 0;
    const [name, iv, ciphertext] = run.encrypt.parts.map(([, length]) => stored.slice(end, (end += length)));
    const marker = name ? plain.through(fromHex(run.encode.bytes), ciphertext) : plain;
    // Shows the `others` and the stored value among some bytes: its copies, or else the starts of its parts.
    const excerpt = (bytes: string, ...others: string[]) => {
      assert(bytes.includes(stored));
      const text = plain.excerpts(bytes, name ? [...others, name] : others).map((html) => `<span>${html}</span>`);
      if (name) return `${text.join(" … ")} ${marker.starts(iv + ciphertext)}`;
      return `${others.length > 0 ? "" : "… "}${text.join(" … ")} …`;
    };
    const head = name ? [stored.slice(0, name.length + CIPHERTEXT_DUMPED)] : [];
    return r.render(`figures/${id}`, { data: run[id], run, stored, head, excerpt, marker, label, fromHex, toHex });
  };
  const sections = article.sections.map((section) => ({
    ...section,
    part: PARTS[section.id],
    runs: RUNS.map((name) => ({
      name,
      figure: figure(section, article.runs[name]),
      link: r.link("answer", `${ILLUSTRATED}.${partName(section, name)}`),
    })),
  }));
  return r.render("illustrated", { article, sections, level, marker: plain, label });
}
