// Draws the current view into a PNG file, for a slide.

import { domToCanvas } from "modern-screenshot";
import { rendered } from "./pending";

// The space around what is drawn, in CSS pixels.
const MARGIN = 12;
// The tallest empty band that stays as it is, in CSS pixels. A taller one only comes from the size of the window.
const MAX_GAP = 72;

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
  const png = await cropped(whole, ground, scale).convertToBlob();
  return new Uint8Array(await png.arrayBuffer());
}

// Returns the parts of a canvas that differ from the ground, with a margin around and between them. The layout cannot
// tell where they are, because a figure's box is often larger than its drawing.
function cropped(whole: HTMLCanvasElement, ground: string, scale: number): OffscreenCanvas {
  const blank = (width: number, height: number) => {
    const context = new OffscreenCanvas(width, height).getContext("2d")!;
    context.fillStyle = ground;
    context.fillRect(0, 0, width, height);
    return context;
  };
  const pixels = (context: CanvasImageData, width: number, height: number) =>
    new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
  const [[empty], all] = [pixels(blank(1, 1), 1, 1), pixels(whole.getContext("2d")!, whole.width, whole.height)];
  const bands: { top: number; height: number }[] = [];
  let [left, right] = [whole.width, 0];
  for (let y = 0; y < whole.height; y++) {
    const row = all.subarray(y * whole.width, (y + 1) * whole.width);
    const first = row.findIndex((pixel) => pixel !== empty);
    if (first < 0) continue;
    left = Math.min(left, first);
    right = Math.max(right, row.findLastIndex((pixel) => pixel !== empty) + 1);
    const band = bands.at(-1);
    if (band && y - band.top - band.height <= MAX_GAP * scale) band.height = y + 1 - band.top;
    else bands.push({ top: y, height: 1 });
  }
  const [width, margin] = [Math.max(right - left, 0), Math.round(MARGIN * scale)];
  const picture = blank(
    width + 2 * margin,
    bands.reduce((sum, { height }) => sum + height + margin, margin),
  );
  let y = margin;
  for (const { top, height } of bands) {
    picture.drawImage(whole, left, top, width, height, margin, y, width, height);
    y += height + margin;
  }
  return picture.canvas;
}
