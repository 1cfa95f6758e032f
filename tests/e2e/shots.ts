// `cargo xtask shots`: the README's animation, and one contact sheet per state of the page, in three sizes, three
// languages and both themes. ONLY=walkthrough,bytes selects among them.

import { mkdir, writeFile } from "node:fs/promises";
import gifenc from "gifenc";
import { PNG } from "pngjs";
import { type App, PRIMARY } from "./support/app";
import { LAPTOP, PHONE, test } from "./support/fixtures";
import { currentScreen, panelTab, showStages, step, stepToScreen } from "./support/stepping";

const DIR = process.env.SHOTS ?? "target/shots";
const SIZES = [LAPTOP, { width: 1920, height: 1080 }, PHONE];
const LOCALES = ["en-US", "ko-KR", "ja-JP"];
const wanted = (name: string) => process.env.ONLY?.split(",").includes(name) ?? true;

test.beforeAll(() => mkdir(DIR, { recursive: true }));

// Records the first walk as a GIF: each phase of the write and of the read, after the token's way there.
test("walkthrough", async ({ open }) => {
  test.skip(!wanted("walkthrough"));
  const app = await open({ ...LAPTOP, motion: true });
  await app.page.addStyleTag({
    content: ".token { animation-play-state: paused !important } * { transition: none !important }",
  });
  const gif = gifenc.GIFEncoder();
  let previous: Buffer | undefined;
  async function record(delay: number) {
    const { data, width, height } = PNG.sync.read(await app.page.screenshot());
    const colours = gifenc.quantize(data, 63);
    // Pixels that have not changed are transparent, which halves the file.
    const transparentIndex = colours.length;
    const unchanged = (i: number) => previous?.readUInt32LE(4 * i) === data.readUInt32LE(4 * i);
    const indexed: Uint8Array = gifenc.applyPalette(data, colours);
    const pixels = indexed.map((colour, i) => (unchanged(i) ? transparentIndex : colour));
    const palette = [...colours, [0, 0, 0]];
    gif.writeFrame(pixels, width, height, { palette, transparent: true, transparentIndex, dispose: 1, delay });
    previous = data;
  }
  const seek = (fraction: number) => {
    for (const animation of document.getAnimations())
      animation.currentTime = fraction * Number(animation.effect!.getTiming().duration);
  };
  for (const last of ["disk", "respond"]) {
    do {
      await step(app);
      while (await app.has(".moving")) {
        for (const fraction of [0.2, 0.4, 0.6, 0.8, 1]) {
          await record(70);
          await app.act(app.page.evaluate(seek, fraction));
        }
      }
      await record(1800);
    } while ((await currentScreen(app)) !== last);
  }
  gif.finish();
  await writeFile(`${DIR}/walkthrough.gif`, gif.bytes());
});

/** Runs a command in the first terminal and waits for its output. */
async function run(app: App, line: string, output: string) {
  await app.enter(line);
  await app.act(app.untilPrinted(output));
}

// The states, in the order in which one cluster reaches them.
const STATES = Object.entries<(app: App) => Promise<void>>({
  first: async () => {},
  request: (app) => stepToScreen(app, "request"),
  admission: (app) => stepToScreen(app, "admission"),
  key: (app) => stepToScreen(app, "key"),
  encode: (app) => stepToScreen(app, "encode"),
  stages: showStages,
  replicate: async (app) => {
    await app.click(panelTab("summary"));
    await stepToScreen(app, "replicate");
  },
  store: (app) => stepToScreen(app, "store"),
  disk: (app) => stepToScreen(app, "disk"),
  range: (app) => stepToScreen(app, "range"),
  keys: async (app) => {
    await stepToScreen(app, "respond");
    await app.click(PRIMARY);
    await app.showView("keys");
  },
  changes: (app) => app.showView("changes"),
  bytes: (app) => app.showView("bytes"),
  raft: (app) => app.showView("raft"),
  cache: (app) => app.showView("cache"),
  storage: (app) => app.showView("storage"),
  metrics: (app) => app.showView("metrics"),
  sizing: async (app) => {
    await app.showView("sizing");
    await app.fill('.sz-form [name="pods"]', "100");
    await app.fill('.sz-form [name="nodes"]', "10");
    await app.do("sizing-run");
    await app.act(app.locator('[data-done="true"]').waitFor());
  },
  encryption: async (app) => {
    await app.showView("encryption");
    await app.showTab("detail");
    await app.do("encryption-on");
    await app.expectText(".conf", "aescbc");
  },
  decrypt: async (app) => {
    await app.showView("overview");
    await run(
      app,
      "until kubectl create secret generic db --from-literal=password=piyo; do sleep 1; done",
      "db created",
    );
    await run(app, "kubectl get secret db", "Opaque");
    await stepToScreen(app, "decrypt");
  },
  failure: async (app) => {
    await run(app, "kubectl create ns Bad_Name", "Invalid value");
    await app.click(".phase[data-phase=admission]");
  },
  lesson: async (app) => {
    await app.press("l", "body");
    await app.click('[data-lesson="bytes"]');
  },
});

// Writes one sheet per state: rows are sizes, columns are languages and themes.
test("contact sheets", async ({ open, page }) => {
  const states = STATES.slice(0, STATES.findLastIndex(([state]) => wanted(state)) + 1);
  test.skip(states.length === 0);
  const shots: { state: string; width: number; png: Buffer }[] = [];
  for (const { width, height } of SIZES) {
    for (const locale of LOCALES) {
      for (const theme of ["light", "dark"]) {
        const app = await open({ width, height, locale, dark: theme === "dark", realTime: true });
        for (const [state, reach] of states) {
          await reach(app);
          const path = `${DIR}/${state}-${width}-${locale.slice(0, 2)}-${theme}.png`;
          if (wanted(state)) shots.push({ state, width, png: await app.page.screenshot({ path }) });
        }
        await app.page.close();
      }
    }
  }
  await page.setViewportSize({ width: 2400, height: 1000 });
  for (const state of new Set(shots.map((shot) => shot.state))) {
    const rows = SIZES.map(({ width }) => shots.filter((shot) => shot.state === state && shot.width === width));
    const image = ({ png }: { png: Buffer }) => `<img src="data:image/png;base64,${png.toString("base64")}">`;
    const style = "body{background:#888}div{display:flex;gap:8px;margin-bottom:8px}img{flex:1;min-width:0}";
    const sheet = rows.map((row) => `<div>${row.map(image).join("")}</div>`).join("");
    await page.setContent(`<style>${style}</style>${sheet}`);
    await page.screenshot({ path: `${DIR}/sheet-${state}.png`, fullPage: true });
  }
});
