// Gives a presentation with the keys of a clicker.

import type { App } from "./app";
import { expect } from "./fixtures";

export const CAPTION = ".slide-caption";
export const HALL = { width: 1920, height: 1080 };

/** Returns the index of the slide on screen. */
export const slideIndex = async (app: App) => Number(await app.attribute(CAPTION, "data-slide"));

/** Presses the forward key until the last slide, and asserts that each press leads to the next. `look` sees each. */
export async function presentToEnd(app: App, look: (index: number) => Promise<unknown> = async () => {}) {
  for (let index = await slideIndex(app); ; index++) {
    expect(await slideIndex(app)).toBe(index);
    await look(index);
    if (await app.has(`${CAPTION}[data-last]`)) return;
    await app.press("PageDown");
  }
}

/** Presses the forward key until the caption has a text. */
export async function presentTo(app: App, text: string) {
  while (!(await app.text(CAPTION)).includes(text)) {
    await app.expectAbsent(`${CAPTION}[data-last]`);
    await app.press("PageDown");
  }
}

/** Returns the smallest text that is shown within an element, and its size on the screen in px. */
export const smallestText = (app: App, selector: string) =>
  app.element(selector).evaluate((root) => {
    const all = [...root.querySelectorAll("*")].flatMap((element) => {
      const text = [...element.childNodes].map((node) => (node instanceof Text ? node.data.trim() : "")).join("");
      if (!text || !element.checkVisibility() || element.closest(".visually-hidden, .presenter-keys")) return [];
      const scale = element instanceof SVGGraphicsElement ? element.getScreenCTM()!.a : element.currentCSSZoom;
      return [{ text, size: Math.round(Number.parseFloat(getComputedStyle(element).fontSize) * scale) }];
    });
    return all.reduce((least, each) => (each.size < least.size ? each : least), { text: "", size: 1000 });
  });

/** Counts the words and numbers on the screen, other than the output of commands. */
export const wordCount = (app: App) =>
  app.element(".app").evaluate((root) => {
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    let all = "";
    for (let node = texts.nextNode(); node; node = texts.nextNode()) {
      const parent = node.parentElement!;
      const isSeen = parent.checkVisibility({ visibilityProperty: true, opacityProperty: true });
      if (isSeen && !parent.closest(".visually-hidden, .snippets[data-theme] .snippet-lines"))
        all += ` ${node.nodeValue}`;
    }
    return all.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
  });

/** Returns the share of the screen in the rectangle around a slide's figure, headline and command. */
export const figureShare = (app: App) =>
  app.locator(".picture, .view-top, .view-figure, .detail-panel > * > *, .snippets").evaluateAll((all) => {
    const seen = all.filter((part) => part.checkVisibility({ visibilityProperty: true }));
    const boxes = seen.map((part) => part.getBoundingClientRect()).filter((box) => box.width > 0);
    const extent = (from: "left" | "top", to: "right" | "bottom") =>
      Math.max(...boxes.map((box) => box[to])) - Math.min(...boxes.map((box) => box[from]));
    return (extent("left", "right") * extent("top", "bottom")) / (innerWidth * innerHeight);
  });
