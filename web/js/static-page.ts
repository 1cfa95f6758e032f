// The script of the pages under learn/, which are complete without it. It adds the search and the application's theme.

import type { Entry, Lang } from "./learn/catalog";
import { search } from "./learn/load";
import { pref } from "./prefs";

const page = document.documentElement;
const field = document.querySelector<HTMLInputElement>("[type=search]")!;
const results = document.querySelector<HTMLElement>(".search-results")!;
const [list, status] = [results.querySelector("ol")!, results.querySelector("[role=status]")!];
const template = (name: string) =>
  document.importNode(document.querySelector<HTMLTemplateElement>(`template#${name}`)!.content, true);

function item({ kind, id, title, summary }: Entry) {
  const item = template(kind);
  item.querySelector("b")!.textContent = title;
  item.querySelector("p")!.textContent = summary;
  for (const link of item.querySelectorAll("a")) link.href = link.dataset.href!.replace("{id}", id);
  return item;
}

async function update() {
  const query = field.value;
  const found = await search(page.lang as Lang, query).catch(() => undefined);
  // A later query can finish first, if this one had to wait for the catalog of its language.
  if (query !== field.value) return;
  list.replaceChildren(...(found ?? []).map(item));
  const state = !found ? "failed" : found.length === 0 ? "none" : found[0].isWeak ? "weak" : "found";
  status.replaceChildren(query.trim() && template(state));
}

page.dataset.theme = pref("theme") ?? "auto";
for (const type of ["focus", "input"]) field.addEventListener(type, update);
field.addEventListener("keydown", (e) => {
  if (e.key !== "Enter" || e.isComposing) return;
  e.preventDefault();
  results.querySelector("a")?.focus();
});
// It may have been filled in before this script arrived.
if (field.value) void update();
