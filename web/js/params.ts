// Reads the URL's parameters, and the browser's language.

// The parameters that hold a compressed cluster or assignment. Any other is a name, which the page may draw.
const PAYLOADS = ["world", "pack"];
const MAX_NAME = 4096;

// Reads a parameter from the URL's fragment or query. An excessively long name is ignored.
export function param(name: string): string | null {
  const value = new URLSearchParams(location.hash.slice(1)).get(name) ?? new URLSearchParams(location.search).get(name);
  return value && value.length > MAX_NAME && !PAYLOADS.includes(name) ? null : value;
}

// Replaces a `navigator.language` that `Intl` rejects, such as WebKitGTK's "C". uPlot would throw while it loads.
export function repairLanguage() {
  try {
    Intl.getCanonicalLocales(navigator.language);
  } catch {
    Object.defineProperty(navigator, "language", { value: "en" });
  }
}
