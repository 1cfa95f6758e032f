// The page's only access to local and session storage.

import { embedded } from "./assets";
import { param } from "./params";
import { SHARED_NAME, siteName } from "./site";

// A static page says where the root of its site is.
export const STORAGE_NAME = embedded
  ? SHARED_NAME
  : siteName(new URL(document.documentElement.dataset.root ?? ".", location.href));

// A view in someone else's page writes nothing.
export const isEmbed = param("embed") !== null;

// The keys of this copy in one of the two stores, which may be denied or full.
class Area {
  constructor(private readonly name: "localStorage" | "sessionStorage") {}

  get(key: string): string | null {
    try {
      return window[this.name].getItem(`${STORAGE_NAME}.${key}`);
    } catch {
      return null;
    }
  }

  // Stores a value, or deletes it if it is null. Returns whether it was stored.
  set(key: string, value: string | null): boolean {
    if (isEmbed) return false;
    try {
      if (value === null) window[this.name].removeItem(`${STORAGE_NAME}.${key}`);
      else window[this.name].setItem(`${STORAGE_NAME}.${key}`, value);
      return true;
    } catch {
      return false;
    }
  }
}

export const local = new Area("localStorage");
export const session = new Area("sessionStorage");
