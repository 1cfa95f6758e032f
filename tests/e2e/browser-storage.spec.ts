// What the page keeps in the browser: under which names, within which budget, and what it says when a write fails.

import { randomBytes } from "node:crypto";
import type { App } from "./support/app";
import { expect, test } from "./support/fixtures";
import { readDist, startHost } from "./support/static-host";
import { pack } from "./support/teaching";

const FAILED = '.notice:has-text("could not store")';

/** Returns the names of everything that the origin has stored. */
const stored = ({ page }: App) =>
  page.evaluate(async () => ({
    keys: [...Object.keys(localStorage), ...Object.keys(sessionStorage)],
    databases: (await indexedDB.databases()).map(({ name }) => name).sort(),
    caches: (await caches.keys()).sort(),
    workers: (await navigator.serviceWorker.getRegistrations()).length,
  }));

async function append(app: App, text: string) {
  await app.click(".cm-content");
  await app.press("Control+End");
  await app.type(text);
}

test("a draft that does not fit is reported, until it does", async ({ app }) => {
  await app.page.evaluate(() => {
    for (let size = 1 << 23, key = 0; size > 0; key++) {
      try {
        localStorage.setItem(`${key}`, "x".repeat(size));
      } catch {
        size >>= 1;
      }
    }
  });
  await append(app, "# more than there is room for");
  await app.expectVisible(FAILED);
  await app.page.evaluate(() => localStorage.clear());
  await append(app, "!");
  await app.expectAbsent(FAILED);
  await app.reload();
  await app.expectText(".cm-content", "room for!");
});

test("an assignment beyond the budget runs, but is not stored and displaces none", async ({ app }) => {
  const padding = `# ${randomBytes(30).toString("hex")}\n`.repeat(10_000);
  for (const id of ["first", "second"]) {
    await app.goto(
      pack(`format: 1\nid: ${id}\ntitle: The ${id}\nworld: {kube: false}\nsteps: [{text: B}]\n${padding}`),
    );
    await app.expectText(".lesson", `The ${id}`);
    expect(await app.has('.notice:has-text("was not stored")')).toBe(id === "second");
  }
  await app.goto("#learn");
  await expect(app.locator(".assignment [data-lesson]")).toHaveText(["The first"]);
});

test("an embed stores nothing", async ({ open }) => {
  const app = await open({ serviceWorker: true, path: "?embed&lesson=tour" });
  await app.advance(2000);
  await app.expectVisible(".lesson");
  await app.goto("?embed&present&lesson=tour");
  await app.press("PageDown");
  expect(await stored(app)).toEqual({ keys: [], databases: [], caches: [], workers: 0 });
  await app.expectAbsent("[role=alert].notice");
});

test("two copies on one origin start with the earlier data, and then share nothing", async ({ newTab }) => {
  const files = readDist();
  const host = await startHost((name, response) => response.end(files.get(name)), /^\/[ab]\//);
  const app = await newTab({ serviceWorker: true, expectedErrors: /\/favicon\.ico$/ });
  await app.page.goto(`${host.url}a/${[...files.keys()].find((name) => name.endsWith(".svg"))}`);
  await app.page.evaluate(() => localStorage.setItem("etcdscope.texts", '[["~/old.yaml","# old",true]]'));
  for (const copy of ["a", "b"]) {
    await app.goto(`${host.url}${copy}/`);
    await app.untilCached();
    await append(app, ` in ${copy}`);
    await app.run(`etcdctl put /copy/${copy} 1`);
  }
  const names = ["etcdscope:/a/", "etcdscope:/b/"];
  expect(await stored(app)).toMatchObject({ databases: names, caches: names });
  host.close();
  for (const copy of ["a", "b"]) {
    await app.goto(`${host.url}${copy}/`);
    await expect(app.locator(".cm-content")).toHaveText(`# old in ${copy}`);
    expect(await app.run("etcdctl get /copy --prefix --keys-only")).toBe(`/copy/${copy}`);
  }
  expect(await app.page.evaluate(() => localStorage.getItem("etcdscope.texts"))).toContain('"# old"');
});
