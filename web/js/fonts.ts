// Loads the bundled fonts (static/styles/11-fonts.css). Text is shown in a fallback meanwhile.

import { track } from "./pending";

// Resolves when each font has arrived or failed. Whatever has measured text, or drawn it on a canvas, does so again.
export const fontsLoaded = track(
  Promise.allSettled(["Inter", "JetBrains Mono"].map((family) => document.fonts.load(`1em "${family}"`))),
);
