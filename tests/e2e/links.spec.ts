// What a share link restores besides the cluster, and the Share button.

import { deflateRawSync, inflateRawSync } from "node:zlib";
import type { App } from "./support/app";
import { expect, test } from "./support/fixtures";
import { OUTCOME, currentScreen, follow, selectPhase, stepToScreen } from "./support/stepping";

async function share(app: App) {
  await app.do("share");
  await app.expectText("[data-link]", "Link copied");
  return app.attribute("[data-link]", "data-link");
}

/** Returns the link as another replay version would have made it, with useless event indexes and trace IDs. */
function fromAnotherVersion(link: string) {
  const [address, payload] = link.split("world=");
  const text = inflateRawSync(Buffer.from(payload, "base64url")).toString();
  const other = text.replace(/"(replay_version|event|end|request)":\d+/g, '"$1":0');
  return `${address}world=${deflateRawSync(other).toString("base64url")}`;
}

test("a link restores the view, the request and the phase, also after an update", async ({ app, newTab }) => {
  await app.run("kubectl create cm shown");
  await selectPhase(app, "encode");
  await app.run("echo later");
  await app.showView("raft");
  const link = await share(app);
  await app.expectAccessible();
  const recipient = await newTab();
  for (const address of [link, fromAnotherVersion(link)]) {
    await recipient.goto(address);
    expect(await recipient.has('.notice:has-text("another version")')).toBe(address !== link);
    await recipient.expectVisible(".raft");
    await recipient.showView("overview");
    await recipient.expectText(OUTCOME, "shown");
    expect(await currentScreen(recipient)).toBe("encode");
  }
  await recipient.run("kubectl create cm next");
  await recipient.expectText(OUTCOME, "next");
});

test("a link made in the middle of a request opens paused there", async ({ app, open }) => {
  await follow(app, "kubectl create cm shown");
  await stepToScreen(app, "encode");
  const recipient = await open({ path: await share(app) });
  await recipient.expectVisible(".app.paused");
  expect([await currentScreen(recipient), await recipient.state("event")]).toEqual([
    "encode",
    await app.state("event"),
  ]);
  expect(await recipient.terminal()).toBe(await app.terminal());
  await stepToScreen(recipient, "store");
});

test("a link that the browser has refused to copy has a Copy button", async ({ app }) => {
  await app.page.evaluate(() => {
    navigator.clipboard.write = () => Promise.reject(new DOMException("refused", "NotAllowedError"));
  });
  await app.do("share");
  await app.expectText("[data-link]", "Copy this link");
  await app.do("copy-link");
  await app.expectText("[data-link]", "Link copied");
  const link = await app.attribute("[data-link]", "data-link");
  expect(await app.page.evaluate(() => navigator.clipboard.readText())).toBe(link);
});

test("a link that the Copy button cannot copy is selected", async ({ app }) => {
  await app.page.evaluate(() => {
    const refuse = () => Promise.reject(new DOMException("refused", "NotAllowedError"));
    Object.assign(navigator.clipboard, { write: refuse, writeText: refuse });
  });
  await app.do("share");
  await app.do("copy-link");
  expect(await app.page.evaluate(() => String(getSelection()))).toBe(await app.attribute("[data-link]", "data-link"));
});

test("the single file shares a cluster as a file", async ({ open }) => {
  const app = await open({ singleFile: true });
  expect((await app.download('[data-do="share"]')).text).toMatch(/^etcdscope world\n/);
  await app.expectText(".notice", "downloaded as a file");
});

for (const locale of ["en-US", "ko-KR", "ja-JP"]) {
  test(`the top bar has room for Share in ${locale}`, async ({ open }) => {
    const app = await open({ locale });
    // This is the longest status of a healthy cluster.
    await app.pause();
    for (const width of [950, 1200, 1366]) {
      await app.act(app.page.setViewportSize({ width, height: 650 }));
      await app.expectVisible('[data-do="share"]');
      const menu = await app.box('[data-do="menu"]');
      expect.soft(menu.x + menu.width, `at ${width} px`).toBeLessThanOrEqual(width);
    }
  });
}
