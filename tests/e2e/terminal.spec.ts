// The terminals: unusual input and output, several at once, and typing while the page is not ready.

import { expect, test } from "./support/fixtures";

test("a terminal handles a long line, input without key events, and endless output", async ({ app }) => {
  expect(await app.run(`echo ${"x".repeat(200_000)} | wc -c`)).toContain("200001");
  expect((await app.terminal()).match(/echo/g)).toHaveLength(1);
  await app.type("echo Ab ");
  await app.page.keyboard.insertText("é");
  await app.press("Enter");
  expect(await app.finish()).toBe("Ab é");
  await app.enter("yes");
  // The command has left the scrollback.
  expect((await app.terminal()).slice(0, 4)).toBe("y\ny\n");
  await app.press("Control+c");
  await app.finish();
  expect(await app.run("cat /dev/zero > f; echo status $?; rm f")).toContain("status 153");
});

test("opening a terminal does not affect the others", async ({ app }) => {
  expect(await app.run("echo still here", 2)).toBe("still here");
  await app.do("new-terminal");
  expect(await app.terminal(3)).toMatch(/\$$/);
  expect(await app.terminal(2)).toContain("\nstill here\n");
});

test("input typed before the prompt is buffered", async ({ newTab }) => {
  const app = await newTab();
  // The page cannot settle while the terminal's script is held back, so these actions do not wait for it.
  const { page } = app;
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(/\/term-[^/]*\.js/, (route) => released.then(() => route.continue()));
  await page.goto("./");
  await page.locator('.app[data-ready="true"] [data-term="1"]').click();
  await page.keyboard.type("echo the $((1 + 0))st cluster\n");
  release();
  await app.settled();
  expect(await app.finish()).toBe("the 1st cluster");

  // Type while the cluster is being replaced.
  await app.clusterPanel("new");
  await page.locator('[data-do="reset"]').click();
  await page.locator('[data-term="1"] textarea').focus();
  await app.type("echo the $((1 + 1))nd cluster\n");
  expect(await app.finish()).toBe("the 2nd cluster");
});

test("the last command can be undone from the status and the palette", async ({ app }) => {
  for (const name of ["first", "second", "third"]) await app.run(`kubectl create cm ${name}`);
  await app.controlTime("undo");
  await app.expectText(".notice", /Undone.*:\s*kubectl create cm third/);
  await app.menu("palette");
  await app.type("undo last");
  await app.press("Enter");
  expect(await app.terminal()).toMatch(/first created\n~ \$$/);
  await app.expectText('[data-cell="outcome"]', "first");
  await app.reload();
  expect(await app.run("kubectl get cm -o name | grep -v kube")).toBe("configmap/first");
});
