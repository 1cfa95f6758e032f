// Draws the current view into a PNG file, for a slide.

import { domToCanvas } from "modern-screenshot";
import { rendered } from "./pending";

// The space around what is drawn, in CSS pixels.
const MARGIN = 12;

// Returns the picture, with twice as many pixels in each direction as the view has on the screen.
export async function drawView(): Promise<Uint8Array> {
  // The page hides the tools, and the view measures itself again and takes their room.
  await rendered();
  const view = document.querySelector<HTMLElement>(".main .view-column")!;
  const [scale, ground] = [2 * devicePixelRatio, getComputedStyle(view).getPropertyValue("--card")];
  const features = { restoreScrollPosition: true, copyScrollbar: false };
  // A detail can reach below the view.
  const [width, height] = [view.offsetWidth, 2 * view.offsetHeight];
  const whole = await domToCanvas(view, { width, height, scale, backgroundColor: ground, features });
  const png = await cropped(whole, ground, Math.round(MARGIN * scale)).convertToBlob();
  return new Uint8Array(await png.arrayBuffer());
}

// Returns the part of a canvas that differs from the ground, with a margin. The layout cannot tell where that is,
// because a figure's box is often larger than its drawing.
function cropped(whole: HTMLCanvasElement, ground: string, margin: number): OffscreenCanvas {
  const blank = (width: number, height: number) => {
    const context = new OffscreenCanvas(width, height).getContext("2d")!;
    context.fillStyle = ground;
    context.fillRect(0, 0, width, height);
    return context;
  };
  const pixels = (context: CanvasImageData, width: number, height: number) =>
    new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
  const [[empty], all] = [pixels(blank(1, 1), 1, 1), pixels(whole.getContext("2d")!, whole.width, whole.height)];
  let [left, top, right, bottom] = [whole.width, whole.height, 0, 0];
  for (let y = 0; y < whole.height; y++) {
    for (let x = 0; x < whole.width; x++) {
      if (all[y * whole.width + x] === empty) continue;
      left = Math.min(left, x);
      top = Math.min(top, y);
      right = Math.max(right, x + 1);
      bottom = y + 1;
    }
  }
  const picture = blank(Math.max(right - left, 0) + 2 * margin, Math.max(bottom - top, 0) + 2 * margin);
  picture.drawImage(whole, margin - left, margin - top);
  return picture.canvas;
}
