// Reads the URL's parameters, and the preferences in the browser's storage.

// Reads a parameter from the URL's fragment or query.
export function param(name: string): string | null {
  return new URLSearchParams(location.hash.slice(1)).get(name) ?? new URLSearchParams(location.search).get(name);
}

export function pref(key: string): string | null {
  try {
    return localStorage.getItem(`etcdscope.${key}`);
  } catch {
    return null;
  }
}

export function setPref(key: string, value: string) {
  try {
    localStorage.setItem(`etcdscope.${key}`, value);
  } catch {
    // Storage may be unavailable in private windows; the preference then lasts until reload.
  }
}

// Replaces a `navigator.language` that `Intl` rejects, such as WebKitGTK's "C". uPlot would throw while it loads.
export function repairLanguage() {
  try {
    Intl.getCanonicalLocales(navigator.language);
  } catch {
    Object.defineProperty(navigator, "language", { value: "en" });
  }
}
