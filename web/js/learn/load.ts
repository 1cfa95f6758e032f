// Loads the catalog and the search on first use, for the application and the static pages.

import { type Lang, languageOf } from "./catalog";
import type { Result, Search } from "./search";

const CATALOGS = {
  en: () => import("catalogs/en.json"),
  ko: () => import("catalogs/ko.json"),
  ja: () => import("catalogs/ja.json"),
};
const searches: Partial<Record<Lang, Search>> = {};

export const loadCatalog = async (lang: Lang) => (await CATALOGS[lang]()).default;

// Searches the catalog of the query's language, and returns the results in the page's.
export async function search(lang: Lang, query: string): Promise<Result[]> {
  const written = languageOf(query);
  const [{ Search }, searched, shown] = await Promise.all([
    import("./search"),
    loadCatalog(written),
    loadCatalog(lang),
  ]);
  searches[written] ??= new Search(searched);
  return searches[written].find(query, shown);
}
