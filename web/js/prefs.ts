// The user's preferences, drafts and assignments in local storage. Whatever the browser refuses to store is reported.

import { SHARED_NAME } from "./site";
import { STORAGE_NAME, isEmbed, local } from "./web-storage";

// Set once the values under the shared name have been copied.
const COPIED = "copied";

// The keys whose last write has failed.
const unstored = new Set<string>();
let listener = (_: boolean) => {};

export const pref = (key: string) => local.get(key);

// Returns whether the value will outlast the page.
export function setPref(key: string, value: string): boolean {
  const wasFailing = isFailing();
  const isStored = local.set(key, value);
  if (isStored) unstored.delete(key);
  else unstored.add(key);
  if (isFailing() !== wasFailing) listener(isFailing());
  return isStored;
}

// Calls `onChange` when a value could not be stored, and again once all are.
export function watchFailures(onChange: (isFailing: boolean) => void) {
  listener = onChange;
  if (isFailing()) listener(true);
}

const isFailing = () => unstored.size > 0 && !isEmbed;

function sharedValues(): [string, string][] {
  const prefix = `${SHARED_NAME}.`;
  try {
    const all = Object.entries<string>(localStorage).filter(([key]) => key.startsWith(prefix));
    return all.map(([key, value]) => [key.slice(prefix.length), value]);
  } catch {
    return [];
  }
}

// A hosted copy starts with what earlier versions have stored, and leaves that for the others.
if (STORAGE_NAME !== SHARED_NAME && local.get(COPIED) === null) {
  // These two describe a tab that is open.
  const isData = (key: string) => !["owner", "running"].includes(key);
  for (const [key, value] of sharedValues()) if (isData(key) && local.get(key) === null) setPref(key, value);
  if (unstored.size === 0) local.set(COPIED, "");
}
