// `cargo xtask shots`: the README's animation, and one contact sheet per state of the page, in three sizes, three languages and both
// themes. ONLY=walkthrough,bytes selects among them.

import { mkdir, writeFile } from "node:fs/promises";
import gifenc from "gifenc";
import { PNG } from "pngjs";
import { at, close, enter, launch, open, showTab, showView, step, stepTo, terminal } from "./browser.mjs";

const DIR = process.env.SHOTS ?? "target/shots";
const SIZES = [[1366, 650], [1920, 1080], [390, 844]];
const LANGUAGES = ["en-US", "ko-KR", "ja-JP"];
const wanted = (name) => process.env.ONLY?.split(",").includes(name) ?? true;

async function screenshot(page) {
  await page.waitForTimeout(350);
  return page.screenshot();
}

// Runs a command in the first terminal and waits for its output.
async function run(page, line, output) {
  await enter(page, 1, line);
  await terminal(page, 1, output);
}

// Records the first walk as a GIF: one frame per phase of the write and of the read.
async function walkthrough() {
  const { page, context } = await open({ width: 1366, height: 650 });
  const gif = gifenc.GIFEncoder();
  let previous;
  for (const last of ["db-page", "response"]) {
    do {
      await step(page);
      const { data, width, height } = PNG.sync.read(await screenshot(page));
      const colours = gifenc.quantize(data, 63);
      // Pixels that have not changed are transparent, which halves the file.
      const unchanged = (i) => previous?.readUInt32LE(4 * i) === data.readUInt32LE(4 * i);
      const pixels = gifenc.applyPalette(data, colours).map((colour, i) => (unchanged(i) ? colours.length : colour));
      gif.writeFrame(pixels, width, height, { palette: [...colours, [0, 0, 0]], transparent: true, transparentIndex: colours.length, dispose: 1, delay: 2000 });
      previous = data;
    } while ((await page.getAttribute(".overview", "data-stage")) !== last);
  }
  gif.finish();
  await writeFile(`${DIR}/walkthrough.gif`, gif.bytes());
  await context.close();
}

// The states, in the order in which one cluster reaches them.
const STATES = Object.entries({
  first: async () => {},
  key: (page) => stepTo(page, "storage"),
  encode: (page) => stepTo(page, "codec"),
  disk: (page) => stepTo(page, "db-page"),
  range: (page) => stepTo(page, "range"),
  keys: async (page) => {
    await stepTo(page, "response");
    await page.click("#primary");
    await showView(page, "keys");
  },
  bytes: (page) => showView(page, "bytes"),
  raft: (page) => showView(page, "raft"),
  cache: (page) => showView(page, "cache"),
  storage: (page) => showView(page, "storage"),
  metrics: (page) => showView(page, "metrics"),
  sizing: async (page) => {
    await showView(page, "sizing");
    await page.fill('.sz-form [name="pods"]', "100");
    await page.fill('.sz-form [name="nodes"]', "10");
    await page.waitForURL(/nodes=10&pods=100/);
    await page.click('[data-do="sizing-run"]');
    await page.waitForSelector('[data-done="true"]');
  },
  encryption: async (page) => {
    await showView(page, "encryption");
    await showTab(page, "detail");
    await page.click('[data-do="encryption-on"]');
    await page.waitForSelector('.conf:has-text("aescbc")', { state: "attached" });
  },
  decrypt: async (page) => {
    await showView(page, "overview");
    await run(page, "until kubectl create secret generic db --from-literal=password=piyo; do sleep 1; done", /db created/);
    await run(page, "kubectl get secret db", /Opaque/);
    await at(page, "authz");
    await stepTo(page, "decrypt");
  },
  failure: async (page) => {
    await run(page, "kubectl create ns Bad_Name", /Invalid value/);
    await page.click(".phase[data-phase=admission]");
  },
  lesson: async (page) => {
    await page.locator("body").press("l");
    await page.click('[data-lesson="bytes"]');
    await page.waitForSelector(".lesson-progress", { state: "attached" });
  },
});

// Returns the screenshots of the wanted states, by state.
async function capture(width, height, locale, dark) {
  const name = `${width}-${locale.slice(0, 2)}-${dark ? "dark" : "light"}`;
  const { page, context, errors } = await open({ width, height, locale, dark });
  const shots = {};
  for (const [state, go] of STATES.slice(0, STATES.findLastIndex(([state]) => wanted(state)) + 1)) {
    await go(page).catch((error) => errors.push(`${state}: ${error.message.split("\n")[0]}`));
    if (!wanted(state)) continue;
    shots[state] = await screenshot(page);
    await writeFile(`${DIR}/${state}-${name}.png`, shots[state]);
  }
  if (errors.length > 0) console.error(name, errors);
  await context.close();
  return shots;
}

// Writes one sheet per state: rows are sizes, columns are languages and themes.
async function contactSheets(states) {
  const rows = SIZES.map(() => []);
  for (const [row, [width, height]] of SIZES.entries()) {
    for (const locale of LANGUAGES) {
      for (const dark of [false, true]) rows[row].push(await capture(width, height, locale, dark));
    }
  }
  const sheet = await (await launch()).newPage({ viewport: { width: 2400, height: 1000 } });
  for (const state of states) {
    const image = (shots) => `<img src="data:image/png;base64,${shots[state].toString("base64")}">`;
    const style = "body{background:#888}div{display:flex;gap:8px;margin-bottom:8px}img{flex:1;min-width:0}";
    await sheet.setContent(`<style>${style}</style>${rows.map((row) => `<div>${row.map(image).join("")}</div>`).join("")}`);
    await sheet.screenshot({ path: `${DIR}/sheet-${state}.png`, fullPage: true });
  }
}

await mkdir(DIR, { recursive: true });
if (wanted("walkthrough")) await walkthrough();
const states = STATES.map(([state]) => state).filter(wanted);
if (states.length > 0) await contactSheets(states);
await close();
