// Reads the URL's parameters, and the browser's language.

// Reads a parameter from the URL's fragment or query.
export function param(name: string): string | null {
  return new URLSearchParams(location.hash.slice(1)).get(name) ?? new URLSearchParams(location.search).get(name);
}

// Replaces a `navigator.language` that `Intl` rejects, such as WebKitGTK's "C". uPlot would throw while it loads.
export function repairLanguage() {
  try {
    Intl.getCanonicalLocales(navigator.language);
  } catch {
    Object.defineProperty(navigator, "language", { value: "en" });
  }
}
