// Draws a time series with uPlot: the axes, lines, marks and cursor. The legend and all text come from
// web/src/components/chart.

import uPlot from "uplot";
import { fontsLoaded } from "./fonts";

export interface PlotHooks {
  /** Plots of one group share the cursor. */
  group: string;
  formatTime(seconds: number): string;
  formatValue(value: number): string;
  /** Reports the sample under the cursor, or that there is none. */
  cursor(index: number | undefined): void;
}

/** Everything but the samples. Mirrors `Style` in host/chart.rs. */
interface Style {
  /** `color` is the name of a CSS variable; `dash` has alternating lengths in px. */
  lines: { color: string; dash: number[] }[];
  marks: { time: number; symbol: string }[];
  threshold?: number;
  minTop: number;
  /** Whether the y axis has only whole numbers. */
  whole: boolean;
}

const [MINUTE, HOUR, DAY] = [60, 3600, 86400];
const TIME_STEPS = [
  ...[0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30],
  ...[1, 2, 5, 10, 15, 30].map((n) => n * MINUTE),
  ...[1, 2, 3, 6, 12].map((n) => n * HOUR),
  ...decades(0, 6).map((n) => n * DAY),
];
/** The height of the row of mark symbols, in px. */
const MARK_ROW = 14;

/** Returns 1, 2 and 5 times each power of ten in a range. */
function decades(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, i) => [1, 2, 5].map((n) => Number(`${n}e${from + i}`))).flat();
}

/** Returns the indexes of the samples that have no neighbour, which a line does not show. */
function isolated(u: uPlot, series: number): number[] {
  const values = u.data[series] as (number | null)[];
  return values.flatMap((value, i) => (value != null && values[i - 1] == null && values[i + 1] == null ? [i] : []));
}

export class Plot {
  private u?: uPlot;
  private style: Style = { lines: [], marks: [], minTop: 0, whole: false };
  private data: uPlot.AlignedData = [[]];
  /** What `u` was created for. uPlot cannot change these options later. */
  private createdFor = "";
  private readonly listeners = new AbortController();
  private readonly size = new ResizeObserver(() => this.draw());
  private readonly theme = new MutationObserver(() => this.u?.redraw(true, true));

  constructor(
    private readonly host: HTMLElement,
    private readonly hooks: PlotHooks,
  ) {
    const { signal } = this.listeners;
    host.addEventListener("keydown", (e) => this.onKey(e), { signal });
    host.addEventListener("blur", () => this.moveCursor(undefined), { signal });
    this.size.observe(host);
    this.theme.observe(document.documentElement, { attributeFilter: ["data-theme"] });
    void fontsLoaded.then(() => signal.aborted || this.u?.redraw(true, true));
  }

  /** Replaces the samples. `values` holds one line after the other, with NaN for a gap. Both arrays are copied. */
  update(style: Style, times: Float64Array, values: Float64Array) {
    const line = (i: number) =>
      Array.from(values.subarray(i * times.length, (i + 1) * times.length), (v) => (Number.isFinite(v) ? v : null));
    this.style = style;
    this.data = [Array.from(times), ...style.lines.map((_, i) => line(i))];
    this.draw();
  }

  dispose() {
    this.listeners.abort();
    this.size.disconnect();
    this.theme.disconnect();
    // uPlot may have a redraw pending, which must not call the page after this.
    Object.assign(this.hooks, { formatTime: String, formatValue: String, cursor: () => {} });
    this.u?.destroy();
  }

  private token(name: string): string {
    return getComputedStyle(this.host).getPropertyValue(name);
  }

  private draw() {
    const size = { width: this.host.clientWidth, height: this.host.clientHeight };
    if (size.width === 0) return;
    const font = `${this.token("--label")} ${this.token("--ui")}`;
    const wanted = JSON.stringify([this.style.lines, this.style.whole, font]);
    if (!this.u || wanted !== this.createdFor) {
      this.u?.destroy();
      this.u = new uPlot({ ...size, ...this.options(font) }, this.data, this.host);
      this.createdFor = wanted;
      return;
    }
    if (size.width !== this.u.width || size.height !== this.u.height) this.u.setSize(size);
    this.u.setData(this.data);
  }

  private options(font: string): Omit<uPlot.Options, "width" | "height"> {
    const color = (name: string) => () => this.token(name);
    const { lines } = this.style;
    const em = parseFloat(font);
    const axis = {
      font,
      stroke: color("--ink-3"),
      grid: { stroke: color("--line"), width: 1 },
      ticks: { show: false },
      gap: 4,
    };
    const top = (highest: number | null) => Math.max((highest ?? 0) * 1.05, this.style.minTop * 1.05) || 1;
    return {
      padding: [MARK_ROW, 2.5 * em, 0, 0],
      legend: { show: false },
      cursor: {
        y: false,
        drag: { x: false, y: false },
        points: { size: 6, width: 0, fill: (_, series) => `var(${lines[series - 1].color})` },
        sync: { key: this.hooks.group, scales: ["x", null] },
      },
      scales: {
        x: { time: false, range: (_, from, to) => [from ?? 0, to > from ? to : (from ?? 0) + 1] },
        y: { range: (_, lowest, highest) => [Math.min(lowest ?? 0, 0), top(highest)] },
      },
      axes: [
        {
          ...axis,
          size: em + 8,
          space: 6 * em,
          incrs: TIME_STEPS,
          values: (_, ticks) => ticks.map((t) => this.hooks.formatTime(t)),
        },
        {
          ...axis,
          size: 5 * em,
          space: 3 * em,
          incrs: decades(this.style.whole ? 0 : -7, 15),
          values: (_, ticks) => ticks.map((v) => this.hooks.formatValue(v)),
        },
      ],
      series: [
        {},
        ...lines.map((line) => ({
          stroke: color(line.color),
          width: 2,
          dash: line.dash.map((px) => px * uPlot.pxRatio),
          points: { show: false, filter: isolated, size: 4, fill: color(line.color) },
        })),
      ],
      hooks: {
        drawAxes: [(u) => this.drawMarks(u, em)],
        setCursor: [(u) => this.hooks.cursor(u.cursor.idx ?? undefined)],
      },
    };
  }

  /** Draws the marks and the threshold, under the lines. */
  private drawMarks(u: uPlot, em: number) {
    const { ctx, bbox } = u;
    const px = uPlot.pxRatio;
    const rule = (color: string, dash: number[], x1: number, y1: number, x2: number, y2: number) => {
      ctx.strokeStyle = this.token(color);
      ctx.setLineDash(dash.map((length) => length * px));
      ctx.stroke(new Path2D(`M${x1} ${y1}L${x2} ${y2}`));
    };
    ctx.save();
    Object.assign(ctx, {
      lineWidth: px,
      fillStyle: this.token("--ink-2"),
      font: `${em * px}px ${this.token("--ui")}`,
      textAlign: "center",
      textBaseline: "bottom",
    });
    // Marks that would overlap share a label, which has each symbol once.
    const labels: { x: number; symbols: Set<string> }[] = [];
    for (const { time, symbol } of this.style.marks) {
      const x = Math.round(u.valToPos(time, "x", true)) + 0.5;
      rule("--line-strong", [2, 3], x, bbox.top, x, bbox.top + bbox.height);
      const near = labels.find((label) => Math.abs(label.x - x) < em * px);
      if (near) near.symbols.add(symbol);
      else labels.push({ x, symbols: new Set([symbol]) });
    }
    for (const { x, symbols } of labels) ctx.fillText([...symbols].join(""), x, bbox.top);
    const y = Math.round(u.valToPos(this.style.threshold ?? NaN, "y", true)) + 0.5;
    if (y >= bbox.top) rule("--bad", [8, 4], bbox.left, y, bbox.left + bbox.width, y);
    ctx.restore();
  }

  /** Moves the cursor as the keys of a slider do. */
  private onKey(e: KeyboardEvent) {
    const times = this.data[0];
    const last = times.length - 1;
    const at = this.u?.cursor.idx ?? last;
    const page = Math.ceil(times.length / 10);
    const targets: Record<string, number> = {
      ArrowLeft: at - 1,
      ArrowDown: at - 1,
      ArrowRight: at + 1,
      ArrowUp: at + 1,
      PageDown: at - page,
      PageUp: at + page,
      Home: 0,
      End: last,
    };
    if (!(e.key in targets) || e.ctrlKey || e.metaKey || e.altKey) return;
    e.preventDefault();
    this.moveCursor(times[Math.max(0, Math.min(last, targets[e.key]))]);
  }

  /** Moves the group's cursor to a time, or hides it. */
  private moveCursor(time: number | undefined) {
    for (const u of uPlot.sync(this.hooks.group).plots) {
      u.setCursor(time === undefined ? { left: -10, top: -10 } : { left: u.valToPos(time, "x"), top: 0 });
    }
  }
}
