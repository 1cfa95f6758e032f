// The notice of an uncaught error. Once the page has stopped it may never settle, so these tests wait for elements.

import { readFile } from "node:fs/promises";
import type { App } from "./support/app";
import { expect, test } from "./support/fixtures";
import { expectStep } from "./support/lessons";

const NOTICE = "#error-notice";
const button = (name: string) => `${NOTICE} [data-error=${name}]`;
// A stopped page fails again at every message.
const expectedErrors = /./;

/** Makes Yew panic in the middle of rendering another view. */
async function panic(app: App) {
  await app.page.evaluate(() => {
    Node.prototype.insertBefore = () => {
      throw new Error("provoked");
    };
  });
  await app.element("[data-do=learn]").click();
  await app.expectText(NOTICE, "panicked at");
}

async function save(app: App, name: string) {
  const [file] = await Promise.all([app.page.waitForEvent("download"), app.element(button(name)).press("Space")]);
  return readFile(await file.path());
}

async function reopen(app: App) {
  await app.act(Promise.all([app.page.waitForEvent("load"), app.element(button("reopen")).press("Enter")]));
  await app.expectVisible(".start");
  await app.expectAbsent(`${NOTICE}, .lesson`);
}

for (const singleFile of [false, true]) {
  const build = singleFile ? "the single file" : "the site";

  test(`after a panic, ${build} saves the cluster and reopens on the start screen`, async ({ open }) => {
    const app = await open({ singleFile, expectedErrors, path: "?view=raft" });
    await app.run("etcdctl put /mine precious");
    await panic(app);
    await expect(app.locator(NOTICE)).toBeFocused();
    await app.expectHidden(button("progress"));
    await app.expectAccessible(NOTICE);
    expect(String(await save(app, "cluster"))).toMatch(/^etcdscope world\n.*precious/s);
    await reopen(app);
    expect(await app.run("etcdctl get /mine --print-value-only")).toBe("precious");
  });

  test(`${build} reports its own exceptions and rejections, and no others`, async ({ open }) => {
    const app = await open({ singleFile, expectedErrors });
    await app.page.evaluate(() => {
      dispatchEvent(new ErrorEvent("error", { message: "ResizeObserver loop completed", filename: location.href }));
      for (const filename of ["chrome-extension://id/content.js", location.href]) {
        const error = Object.assign(new Error(), { stack: `at ${filename}:1:1` });
        dispatchEvent(new ErrorEvent("error", { error, filename }));
        dispatchEvent(new PromiseRejectionEvent("unhandledrejection", { promise: Promise.resolve(), reason: error }));
      }
    });
    await app.expectAbsent(NOTICE);
    await app.page.evaluate(() => void etcdscope.advance(-1));
    await app.expectText(NOTICE, "cannot advance");
    await app.click(button("close"));
    await app.expectAbsent(NOTICE);
    await app.page.evaluate("setTimeout(etcdscope.random, 0, -1)");
    await app.expectText(NOTICE, "RangeError");
  });
}

test("after a panic, a learner saves their progress in their language, and continues the lesson", async ({ open }) => {
  const app = await open({ expectedErrors, path: "#lesson=tour", locale: "ko-KR", dark: true });
  await app.do("apply");
  await panic(app);
  await app.expectText(button("progress"), "진행 상황 파일 저장");
  await app.expectAccessible(NOTICE);
  expect(String(await save(app, "progress"))).toContain("kubectl apply -f shop.yaml");
  await reopen(app);
  await app.do("start-lesson");
  await expectStep(app, 2);
  await app.expectText(".picture-card", "color: red");
});

test("an uncaught error in the worker has the same notice, which no dialog covers", async ({ open }) => {
  const app = await open({ expectedErrors });
  await app.page.evaluate(() => document.body.appendChild(document.createElement("dialog")).showModal());
  await app.page.workers()[0].evaluate(() => reportError(new Error("provoked")));
  await app.expectText(NOTICE, "provoked");
  await expect(app.locator(NOTICE)).toBeFocused();
});
