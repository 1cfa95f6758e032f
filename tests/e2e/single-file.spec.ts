// etcdscope.html, opened from a disk with the network off, and how a site offers it.

import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { gunzipSync } from "node:zlib";
import { localFiles } from "./support/files";
import { expect, test } from "./support/fixtures";
import { Learner, expectStep, saveResult } from "./support/lessons";
import { readDist, startHost } from "./support/static-host";
import { OUTCOME, follow, stepBack, stepToScreen } from "./support/stepping";
import { grade, openEditor } from "./support/teaching";

const DOWNLOAD = '.menu a:text("Download for offline use")';

test("the single file steps through a write, and keeps the cluster and the view", async ({ open }) => {
  const app = await open({ singleFile: true });
  await follow(app, "kubectl create configmap kept");
  await stepToScreen(app, "disk");
  await app.expectText(OUTCOME, /revision \d+/);
  await stepBack(app);
  await app.resume();
  await app.finish();
  await app.showView("cache");
  await app.showView("keys");
  await app.act(app.page.goBack());
  await app.reload();
  expect(await app.run("kubectl get configmap kept -o name")).toBe("configmap/kept");
  await app.click('[data-cell="ring"] .flow-name');
  await app.click(".watch-cache .term");
  await app.expectVisible(".words .on");
});

test("the single file resumes a lesson and grades its result", async ({ open }) => {
  const app = await open({ singleFile: true, path: "#lesson=revisions" });
  await new Learner(app, "revisions").solve(1);
  await app.reload();
  await expectStep(app, 2);
  const { text } = await saveResult(app, "Ann");
  const teacher = await open({ singleFile: true });
  await openEditor(teacher);
  await teacher.click('[data-teach="results"]');
  await grade(teacher, { "ann.json": text }, 1);
  await teacher.expectText(".grades tbody tr", /Ann.*✓/s);
});

test("the single file measures a cluster and opens a snapshot", async ({ open }) => {
  const app = await open({ singleFile: true, path: "#view=sizing&nodes=2&pods=2&members=1&duration-minutes=1" });
  await app.do("sizing-run");
  await app.act(app.locator('[data-run="1"][data-done="true"]').waitFor({ timeout: 300_000 }));
  await app.expectVisible(".sizing-charts canvas");
  await app.showView("storage");
  const snapshot = gunzipSync(readFileSync(new URL("../golden/snapshots/kubernetes.db.gz", import.meta.url)));
  await app.upload(await app.viewMenuItem("open-snapshot"), "backup.db", snapshot);
  await app.showView("storage");
  await app.expectText('[data-cell="keys"]', "400");
});

test("the single file offers no link to itself, and has the licence notices", async ({ open }) => {
  const app = await open({ singleFile: true });
  await app.click('[data-do="menu"]');
  await app.expectAbsent(DOWNLOAD);
  await app.click('[data-menu="help"]');
  const { text } = await app.download('a:text("Open-source licences")');
  for (const notice of [/^yew v/m, /^clap v/m, /Copyright.*The xterm\.js authors/]) expect(text).toMatch(notice);
  for (const notice of [/Inter Project Authors/, /JetBrains Mono Project Authors/, /^lucide-static v/m])
    expect(text).toMatch(notice);
  expect(text).not.toMatch(/^(proptest|esbuild) v/m);
  await app.press("Escape");
  const site = await open();
  await site.menu("help");
  expect((await site.download('a:text("Open-source licences")')).text).toBe(text);
  await site.press("Escape");
  for (const tab of [site, app]) {
    await tab.menu("palette");
    await tab.type("embed");
    await expect(tab.page.getByRole("option", { name: /embed code/ })).toHaveCount(tab === site ? 1 : 0);
  }
});

test("the single file runs no injected script and connects to no host", async ({ open, baseURL }) => {
  const { page } = await open({ singleFile: true, expectedErrors: /Content Security Policy/ });
  await page.context().setOffline(false);
  const ran = await page.evaluate(() => {
    document.head.append(Object.assign(document.createElement("script"), { text: "globalThis.injected = true" }));
    return "injected" in globalThis;
  });
  expect(ran).toBe(false);
  await expect(page.evaluate((url) => fetch(url, { mode: "no-cors" }), baseURL!)).rejects.toThrow("Failed to fetch");
});

test("a truncated or damaged single file says so", async ({ newTab }) => {
  const app = await newTab({ singleFile: true });
  const file = new URL(app.baseUrl);
  const bytes = readFileSync(file);
  const middle = bytes.length >> 1;
  for (const contents of [bytes.subarray(0, middle), Buffer.from(bytes).fill("A", middle, middle + 8)]) {
    writeFileSync(file, contents);
    await expect(app.goto("")).rejects.toThrow(/found \d of \d assets|cannot unpack/);
    await app.expectText("main:visible", "This file is incomplete or damaged");
  }
});

test("index.html, opened as a file, says what to do", async ({ newTab, request }) => {
  const app = await newTab({ expectedErrors: /file:/ });
  const [path] = localFiles({ "index.html": await (await request.get("./")).body() });
  await app.page.goto(pathToFileURL(path).href);
  for (const lang of ["en", "ko", "ja"]) await app.expectText(`p[lang="${lang}"]:visible`, "etcdscope.html");
});

test("a site offers the single file, and neither caches it nor substitutes the page for it", async ({ open }) => {
  const files = readDist();
  const requested: string[] = [];
  const host = await startHost((name, response) => {
    requested.push(name);
    response.end(files.get(name));
  });
  const app = await open({ path: host.url, serviceWorker: true });
  await app.untilCached();
  expect(requested).not.toContain("etcdscope.html");
  await app.click('[data-do="menu"]');
  await app.expectAccessible(".menu");
  const { name, bytes } = await app.download(DOWNLOAD);
  expect([name, bytes.equals(files.get("etcdscope.html")!)]).toEqual(["etcdscope.html", true]);
  host.close();
  await app.goto(`${host.url}index.html?view=keys`);
  await app.expectVisible(".key-tree");
  await expect(app.page.goto(`${host.url}etcdscope.html`)).rejects.toThrow("net::ERR_FAILED");
});
