// Renders the illustrated article. Its sections have templates in templates/figures.

import assert from "node:assert/strict";
import { ILLUSTRATED } from "../../js/learn/catalog";
import type { Renderer } from "../renderer";
import { Marker, fromHex, toHex } from "./marker";
import { partName } from "./scenarios";
import { RUNS, type Run, type Section } from "./sources";

// How many bytes of each random part of an encrypted value are in an excerpt, and of all at least in a hex dump.
const CIPHERTEXT_SHOWN = 3;
const CIPHERTEXT_DUMPED = 48;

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
  const marker = new Marker(article.value, r.escape);
  const label = (name: string, values: Record<string, string | number> = {}) => {
    const text = (article.labels[name] ?? assert.fail(`there is no label ${name}`))[r.lang];
    return text.replace(/\{(.+?)\}/g, (_, name) => String(values[name] ?? assert.fail(`${text} needs ${name}`)));
  };
  const figure = ({ id }: Section, run: Run) => {
    const [stored, [prefix, ...rest]] = [fromHex(run.encrypt.stored), run.encrypt.parts];
    const [name, random] = prefix ? [stored.slice(0, prefix[1]), stored.slice(prefix[1])] : ["", ""];
    let offset = 0;
    const starts = rest.map(([kind, length]) => {
      const start = random.slice(offset, offset + CIPHERTEXT_SHOWN);
      offset += length;
      return ` <span data-holds="${kind.toLowerCase()}">${toHex(start)} …</span>`;
    });
    // Shows the `others` and the stored value among some bytes: its copies, or else the starts of its parts.
    const excerpt = (bytes: string, ...others: string[]) => {
      assert(bytes.includes(stored));
      const pieces = marker.excerpts(bytes, name ? [...others, name] : others).map((html) => `<span>${html}</span>`);
      return name ? pieces.join(" … ") + starts.join("") : `${others.length > 0 ? "" : "… "}${pieces.join(" … ")} …`;
    };
    const head = name ? [name + random.slice(0, CIPHERTEXT_DUMPED)] : [];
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
  return r.render("illustrated", { article, sections, level, marker, label });
}
