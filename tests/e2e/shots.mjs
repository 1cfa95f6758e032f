// `cargo xtask shots`: one contact sheet per state of the page, in both themes, four sizes and three languages. ONLY=first,bytes
// selects states.

import { mkdir, readdir, readFile } from "node:fs/promises";
import { at, close, enter, launch, menu, open, showTab, showView, stepTo, terminal } from "./browser.mjs";

const DIR = process.env.SHOTS ?? "target/shots";
const SIZES = [[1366, 650], [1920, 1080], [1024, 768], [390, 844]];
const LANGUAGES = ["en-US", "ko-KR", "ja-JP"];
const only = process.env.ONLY?.split(",");

const press = (page, selector) => page.evaluate((selector) => document.querySelector(selector)?.click(), selector);
const settle = (page) => page.waitForTimeout(350);

// The states, in the order in which one cluster reaches them.
const STATES = [
  ["first", async () => {}],
  ["lessons", async (page) => {
    await page.locator("body").press("l");
    await page.waitForSelector("[data-lesson]");
  }],
  ["glossary", async (page) => {
    await menu(page, "glossary");
    await page.waitForSelector(".words dt");
  }],
  ["palette", async (page) => {
    await press(page, '[data-do="close-panel"]');
    await page.locator("body").press("Control+k");
  }],
  ["overview-codec", async (page) => {
    await page.keyboard.press("Escape");
    await page.locator("body").press("Control+Enter");
    await showView(page, "overview");
    await stepTo(page, "codec", () => page.locator("body").press("ArrowRight"));
  }],
  ["overview-transformer", async (page) => {
    await showView(page, "overview");
    await stepTo(page, "transformer", () => page.locator("body").press("ArrowRight"));
    for (const _ of [1, 2, 3]) await page.locator("body").press("f");
  }],
  ["overview-back", async (page) => {
    await page.locator("body").press("ArrowLeft");
    await at(page, "codec");
  }],
  ["bytes", async (page) => {
    await page.locator("body").press("End");
    await press(page, '.transport [data-do="run"]');
    await showView(page, "keys");
    await page.fill("input.prefix", "/registry/pods/");
    await page.click(".kr:has-text('dnsutils')");
    await page.waitForSelector(".hist :text('status.phase')");
    await page.fill("input.prefix", "/registry/");
    await showView(page, "bytes");
  }],
  ["keys", (page) => showView(page, "keys")],
  ["keys-table", (page) => page.locator("#region-main").press("t")],
  ["raft", async (page) => {
    await page.locator("body").press("t");
    await showView(page, "raft");
  }],
  ["raft-leader-down", async (page) => {
    await page.evaluate(() => document.querySelector('.mem[data-role="leader"] [data-do^="crash-"]').click());
    await page.waitForSelector('.mem[data-role="stopped"]');
  }],
  ["cache", (page) => showView(page, "cache")],
  ["encryption", async (page) => {
    await showView(page, "encryption");
    await showTab(page, "detail");
    await page.waitForSelector('[data-do="seal-on"]');
    await press(page, '[data-do="seal-on"]');
    await page.waitForSelector('[data-do="seal-edit"]', { timeout: 30_000 });
  }],
  ["metrics", (page) => showView(page, "metrics")],
  ["refused", async (page) => {
    await enter(page, 1, "kubectl create ns Bad_Name");
    await terminal(page, 1, /Invalid value/);
    await showView(page, "overview");
  }],
  ["bytes-encrypted", async (page) => {
    await enter(page, 1, "kubectl create secret generic db --from-literal=password=piyo");
    await terminal(page, 1, /db created/);
    await showView(page, "bytes");
    await page.fill("input.prefix", "/registry/secrets/default/db");
    await page.keyboard.press("Enter");
    await page.waitForSelector(".crumbs :text('Secret')");
  }],
  ["keys-thousands", async (page) => {
    const all = "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";
    await enter(page, 1, String.raw`for i in $(seq 20); do printf "\n$(printf "put /k/$i/%s v\n" $(seq 100))\n\n\n" | etcdctl --endpoints ${all} txn >/dev/null; done`);
    await showView(page, "keys");
    await page.fill("input.prefix", "/k/");
    await page.waitForSelector('[aria-rowcount="2000"]');
  }],
  ["edit", async (page) => {
    await enter(page, 1, "kubectl edit configmap kube-root-ca.crt");
    await page.waitForSelector('[data-do="save-follow"]');
  }],
  ["presenter", (page) => page.locator("#region-main").press("p")],
  ["lesson", async (page) => {
    await page.locator("#region-main").press("p");
    await press(page, '[data-do="save"]');
    await terminal(page, 1, /Edit cancelled/);
    await showView(page, "overview");
    await page.click('[data-panel="lessons"]');
    await page.locator("[data-lesson]").nth(1).click();
    await page.waitForSelector(".lesson-progress");
  }],
];

await launch();
await mkdir(DIR, { recursive: true });
for (const [width, height] of SIZES) {
  for (const locale of LANGUAGES) {
    for (const dark of [false, true]) {
      const name = `${width}-${locale.slice(0, 2)}-${dark ? "dark" : "light"}`;
      const { page, context, errors } = await open({ width, height, locale, dark });
      await page.waitForTimeout(1000);
      for (const [state, go] of STATES) {
        try {
          await go(page);
        } catch (e) {
          errors.push(`${state}: ${String(e.message).split("\n")[0]}`);
        }
        await settle(page);
        if (!only || only.includes(state)) await page.screenshot({ path: `${DIR}/${state}-${name}.png` });
      }
      if (errors.length > 0) console.error(name, errors);
      await context.close();
    }
  }
}

// One sheet per state: rows are sizes, columns are languages and themes.
const browser = await launch();
const sheet = await browser.newPage({ viewport: { width: 2400, height: 1000 } });
const files = await readdir(DIR);
for (const [state] of STATES) {
  const mine = files.filter((f) => f.startsWith(`${state}-`) && /-\d+-(en|ko|ja)-(light|dark)\.png$/.test(f) && f.slice(state.length + 1).split("-").length === 3);
  if (mine.length === 0) continue;
  const rows = await Promise.all(
    SIZES.map(async ([width]) => {
      const cells = mine.filter((f) => f.startsWith(`${state}-${width}-`)).sort();
      const images = await Promise.all(cells.map(async (f) => `<figure><img src="data:image/png;base64,${(await readFile(`${DIR}/${f}`)).toString("base64")}"><figcaption>${f}</figcaption></figure>`));
      return `<div>${images.join("")}</div>`;
    }),
  );
  await sheet.setContent(`<style>body{margin:8px;background:#888;font:12px sans-serif}div{display:flex;gap:8px;margin-bottom:8px}figure{margin:0;flex:1}img{width:100%}</style>${rows.join("")}`);
  await sheet.screenshot({ path: `${DIR}/sheet-${state}.png`, fullPage: true });
}
await close();
