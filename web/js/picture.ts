// Draws the current view into a PNG file, for a slide.

import { domToBlob } from "modern-screenshot";
import { nextFrame } from "./pending";

// Returns the picture, with twice as many pixels in each direction as the view has on the screen.
export async function drawView(): Promise<Uint8Array> {
  const main = document.querySelector<HTMLElement>(".main")!;
  // The page has hidden the tools, and the view measures itself again and takes their room.
  await nextFrame();
  await nextFrame();
  const picture = await domToBlob(main, {
    scale: 2 * devicePixelRatio,
    backgroundColor: getComputedStyle(main).getPropertyValue("--card"),
    features: { restoreScrollPosition: true, copyScrollbar: false },
  });
  return new Uint8Array(await picture.arrayBuffer());
}
