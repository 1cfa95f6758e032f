// Outlines the evidence of a lesson step, and keeps it in view until the learner scrolls elsewhere.
//
// The outline is one element over the page, so no view has to know that it is being pointed at.

import { nextFrame, track } from "./pending";

// A terminal's element (term.ts).
type TerminalHost = HTMLElement & { rowsWith?(text: string, scroll: boolean): Element[]; scrollToEnd?(): void };

// Returns the elements to outline. With `scroll`, a terminal first scrolls to them.
type Finder = (scroll: boolean) => Element[];

// The distance of the outline from the evidence, in px. Lines of a terminal have less room between them.
const [MARGIN, ROW_MARGIN] = [5, 2];
let stop: (() => void) | undefined;

function union(rects: DOMRect[]): DOMRect {
  const [left, top] = [Math.min(...rects.map((r) => r.left)), Math.min(...rects.map((r) => r.top))];
  const [right, bottom] = [Math.max(...rects.map((r) => r.right)), Math.max(...rects.map((r) => r.bottom))];
  return new DOMRect(left, top, right - left, bottom - top);
}

// Returns the part of a rectangle that the ancestors of an element do not cut off.
function visiblePart({ left, top, right, bottom }: DOMRect, element: Element): DOMRect {
  for (let parent = element.parentElement; parent; parent = parent.parentElement) {
    if (getComputedStyle(parent).overflow === "visible") continue;
    const clip = parent.getBoundingClientRect();
    [left, top] = [Math.max(left, clip.left), Math.max(top, clip.top)];
    [right, bottom] = [Math.min(right, clip.right), Math.min(bottom, clip.bottom)];
  }
  return new DOMRect(left, top, Math.max(0, right - left), Math.max(0, bottom - top));
}

// Reports whether the top of a rectangle is behind a sticky header that is neither around the element nor inside it.
function isUnderHeader({ left, top, width }: DOMRect, element: Element): boolean {
  let found = document.elementFromPoint(left + width / 2, top + 2);
  for (; found && !found.contains(element); found = found.parentElement) {
    if (getComputedStyle(found).position === "sticky") return !element.contains(found);
  }
  return false;
}

function follow(find: Finder, margin = MARGIN): () => void {
  const box = document.body.appendChild(Object.assign(document.createElement("div"), { className: "evidence" }));
  const listeners = new AbortController();
  let [scrolls, scheduled, attempted] = [true, false, ""];
  function update() {
    scheduled = false;
    if (listeners.signal.aborted) return;
    const elements = find(scrolls).filter((element) => element.getClientRects().length > 0);
    box.hidden = elements.length === 0;
    if (box.hidden) return;
    // The terminal is dark in a light page too.
    box.dataset.theme = elements[0].closest("[data-theme]")?.getAttribute("data-theme") ?? "";
    const measure = () => {
      const whole = union(elements.map((element) => element.getBoundingClientRect()));
      const part = visiblePart(whole, elements[0]);
      return { part, isCut: part.height < whole.height - 1 || isUnderHeader(part, elements[0]) };
    };
    // One attempt for each layout, so that evidence that cannot fit is not scrolled back and forth.
    const layout = () =>
      JSON.stringify([measure().part, ...elements.map((element) => element.getBoundingClientRect())]);
    if (scrolls && measure().isCut && layout() !== attempted) {
      for (const element of [elements.at(-1)!, elements[0]]) element.scrollIntoView({ block: "nearest" });
      if (isUnderHeader(measure().part, elements[0])) elements[0].scrollIntoView({ block: "center" });
      attempted = layout();
    }
    const { part, isCut } = measure();
    box.hidden = part.width === 0 || part.height === 0;
    box.toggleAttribute("data-cut", isCut);
    const [left, right] = [Math.max(0, part.left - MARGIN), Math.min(innerWidth, part.right + MARGIN)];
    const [top, bottom] = [part.top - margin, Math.min(innerHeight, part.bottom + margin)];
    box.style.cssText = `left:${left}px;top:${top}px;width:${right - left}px;height:${bottom - top}px`;
  }
  function schedule() {
    if (!scheduled) requestAnimationFrame(update);
    scheduled = true;
  }
  const options = { capture: true, passive: true, signal: listeners.signal };
  for (const type of ["scroll", "resize"]) addEventListener(type, schedule, options);
  // Typing in a field scrolls nothing, but it can move the evidence, as a search does.
  const mayScroll = ({ type, target }: Event) =>
    !(type === "keydown" && target instanceof HTMLInputElement) && (target as Element).closest?.(".main, .dock");
  for (const type of ["wheel", "pointerdown", "keydown"]) {
    addEventListener(type, (e) => (scrolls &&= !mayScroll(e)), options);
  }
  const changes = new MutationObserver(schedule);
  changes.observe(document.querySelector(".app")!, { subtree: true, childList: true, attributes: true });
  box.hidden = true;
  schedule();
  void track(nextFrame());
  return () => {
    listeners.abort();
    changes.disconnect();
    box.remove();
  };
}

// Returns what a marked element stands for: itself, or as many of its children as `data-part-rows` says.
function marked(element: Element): Element[] {
  const rows = element.getAttribute("data-part-rows");
  return rows ? [...element.children].slice(0, Number(rows)) : [element];
}

// Outlines the elements that match the first of these selectors that matches any. Without any, removes the outline.
export function outline(selectors: string[]) {
  stop?.();
  const matches = () => selectors.map((selector) => [...document.querySelectorAll(selector)].flatMap(marked));
  stop = selectors.length > 0 ? follow(() => matches().find((all) => all.length > 0) ?? []) : undefined;
}

// Outlines the last line of a terminal that contains a text.
export function outlineOutput(terminal: number, text: string) {
  stop?.();
  const host = () => document.querySelector<TerminalHost>(`.terminal:not(.inactive) [data-term="${terminal}"]`);
  const remove = follow((scroll) => host()?.rowsWith?.(text, scroll) ?? [], ROW_MARGIN);
  stop = () => {
    remove();
    host()?.scrollToEnd?.();
  };
}
