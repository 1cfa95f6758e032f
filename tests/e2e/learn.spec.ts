// Learn in the application: the search, the answers, their clusters and their embeds.

import { readAnswers } from "../../web/site/sources";
import { LAPTOP, expect, test } from "./support/fixtures";
import { Learner, expectStep } from "./support/lessons";

const ANSWERS = readAnswers();
const SECRETS = /Are Secrets encrypted/;
const SECRET_NAMES = "kubectl get secrets -o name";

for (const { id, output, failure } of ANSWERS.filter(({ scenario }) => scenario)) {
  test(`answer ${id} opens at its evidence, with the output of its page`, async ({ open }) => {
    const app = await open({ ...LAPTOP, path: `#answer=${id}` });
    await app.expectVisible(".scenario-bar");
    await app.expectAbsent(".notice.err, .fault-failure");
    if (process.env.ANSWER_SHOTS) await app.page.screenshot({ path: `${process.env.ANSWER_SHOTS}/${id}.png` });
    await app.expectVisible(".evidence");
    if (failure) {
      await app.do("repair");
      await app.expectAbsent('[data-do="repair"]');
      await app.expectVisible(".evidence");
    }
    const screen = (await app.terminal()).replace(/\s/g, "");
    for (const command of output.flatMap(({ commands }) => commands))
      expect(screen).toContain(command.output.join("").replace(/\s/g, ""));
  });
}

test("an answer about a failure opens while the cluster is still broken", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#answer=database-space-exceeded" });
  expect(await app.run("etcdctl alarm list")).toContain("NOSPACE");
  await app.do("repair");
  expect(await app.run("etcdctl alarm list")).toBe("");
});

test("an answer's cluster is a guest, which survives a reload and can be shared", async ({ app, open }) => {
  await app.run("kubectl create secret generic mine");
  await app.fill(".top .search-field", "base64");
  await app.expectAccessible();
  await app.click(app.locator(".search-results a", SECRETS));
  await app.expectAccessible();
  await app.click(".article-open a");
  await app.run("kubectl create secret generic extra");
  await app.expectAbsent(".evidence");
  await app.reload();
  await app.expectText(".scenario-bar", SECRETS);
  expect(await app.run(SECRET_NAMES)).toBe("secret/db\nsecret/extra");
  await app.click(".scenario-bar b a");
  expect(await app.page.title()).toMatch(SECRETS);
  await app.click(".article-open a");
  await expect(app.locator(".scenario-bar")).toBeFocused();
  await app.do("share");
  const recipient = await open({ path: await app.attribute("[data-link]", "data-link") });
  expect(await recipient.run(SECRET_NAMES)).toBe("secret/db\nsecret/extra");
  await app.do("restart-scenario");
  expect(await app.run(SECRET_NAMES)).toBe("secret/db");
  await app.do("own");
  await expect(app.locator("#region-main")).toBeFocused();
  await app.reload();
  expect(await app.run(SECRET_NAMES)).toBe("secret/mine");
});

test("work in an answer's cluster can be restored after opening its lesson or another answer", async ({ open }) => {
  const app = await open({ path: "#answer=secrets-base64" });
  await app.run("kubectl create secret generic extra");
  const restore = async () => {
    await app.click(app.locator(".notice button", "Return to that work"));
    await app.expectText(".scenario-bar", SECRETS);
    await app.expectAbsent(".notice[role=alert]");
    expect(await app.run(SECRET_NAMES)).toBe("secret/db\nsecret/extra");
  };
  await app.click(app.locator(".scenario-bar a", "Take the lesson"));
  await expectStep(app, 1);
  await restore();
  await app.fill(".top .search-field", "too old resource version");
  await app.click(".search-results button");
  await app.do("own");
  await app.expectVisible(".start");
  await app.fill(".top .search-field", "base64");
  await restore();
  await app.do("restart-scenario");
  const discard = app.locator(".notice button", "Discard");
  // The second half of a double click on Restart.
  await app.act(discard.dispatchEvent("click", { detail: 2 }));
  await app.expectText(".notice[role=alert]", "unsaved work");
  await app.click(discard);
  await app.expectAbsent(".notice[role=alert]");
  await expect(app.locator("#region-main")).toBeFocused();
});

test("Back returns from one answer's cluster to another's", async ({ open }) => {
  const app = await open({ path: "#answer=secrets-base64" });
  await app.fill(".top .search-field", "too old resource version");
  await app.click(".search-results button");
  await app.act(app.page.goBack());
  await app.act(app.page.goBack());
  await app.expectText(".scenario-bar", SECRETS);
  expect(await app.run(SECRET_NAMES)).toBe("secret/db");
});

test("the terminal continues with an answer's variables", async ({ app }) => {
  await app.fill(".top .search-field", "too old resource version");
  await app.click(".search-results button");
  expect(await app.run("echo $url")).toBe("/api/v1/namespaces/default/configmaps");
});

test("Back returns from a cluster to its answer, and from there to the results", async ({ app }) => {
  await app.fill(".top .search-field", "base64");
  await app.click(app.locator(".search-results a", SECRETS));
  await app.click(".article-open a");
  await app.act(app.page.goBack());
  await app.expectText(".article h2", SECRETS);
  await app.act(app.page.goBack());
  await app.expectText(".search-results a", SECRETS);
});

test("Back returns to an answer's place in the list", async ({ open }) => {
  const app = await open({ path: "#learn=answers" });
  const link = app.locator('[href="#learn=expired-certificates"]');
  await app.click(link);
  await app.act(app.page.goBack());
  await expect(link).toBeInViewport();
});

test("Learn offers the tour until an essential lesson is begun, and says what the others build on", async ({
  open,
}) => {
  const app = await open({ ...LAPTOP, path: "#learn" });
  await app.expectText(".tour-offer .primary", "Take the 5-minute tour");
  await app.expectText('.entry:has([data-lesson="kms"])', /Builds on: Key rotation/);
  await app.expectAccessible();
  const learner = new Learner(app, "revisions");
  await learner.begin();
  await learner.solve(1);
  await learner.leave();
  await app.expectAbsent(".tour-offer");
  await app.expectText(".essentials .next", /2\s*Revisions.*Continue/s);
});

test("a lesson shows its question, and all of its entry starts it", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#learn" });
  const question = app.locator('.entry:has([data-lesson="registry-keys"]) > p');
  await question.scrollIntoViewIfNeeded();
  const { x, y } = (await question.boundingBox())!;
  await app.act(app.page.mouse.click(x + 4, y + 4));
  await app.expectText(".lesson h2", "Registry keys");
});

test("a Korean search on the English page finds the English answer", async ({ app }) => {
  await app.fill(".top .search-field", "시크릿 평문");
  await app.expectText(".search-results a", SECRETS);
});

test("a search that matches nothing well says so", async ({ app }) => {
  await app.fill(".top .search-field", "horizontal pod autoscaler");
  await app.expectText(".search-results", "Nothing matches well");
});

test("etcdctl's timeouts without a quorum link to an answer", async ({ open }) => {
  const app = await open({ path: "#answer=odd-number-of-members", view: "overview" });
  for (const line of ["etcdctl put a b", "etcdctl get a"]) {
    expect(await app.run(line)).toContain("context deadline exceeded");
    await expect(app.locator(".outcome-line a")).toHaveAttribute("href", "#learn=pods-without-etcd");
  }
});

test("an embed waits for a click, and has none of its author's inputs", async ({ open, newTab }) => {
  const author = await open({ path: "#answer=secrets-base64" });
  await author.run("kubectl create secret generic private");
  await author.menu("palette");
  await author.type("embed code");
  await author.press("Enter");
  const [, url] = /src="(.*?)"/.exec(await author.page.evaluate(() => navigator.clipboard.readText()))!;
  expect(url).toBe(`${author.baseUrl}?embed&answer=secrets-base64&lang=en&wait`);

  const reader = await newTab({ context: author.page.context() });
  const requests: string[] = [];
  reader.page.on("request", (request) => requests.push(request.url()));
  await reader.page.goto(url);
  await reader.expectAccessible();
  expect(requests).toEqual([url]);
  await reader.page.getByRole("button", { name: "Start the playground" }).click();
  await reader.act(reader.locator(".app").waitFor());
  await reader.expectVisible(".evidence");
  expect(await reader.run(SECRET_NAMES)).toBe("secret/db");
});

test("an unknown answer opens Learn, and pasted text stays out of the URL and storage", async ({ open }) => {
  const app = await open({ path: "#answer=%3Cimg%20src=x%3E" });
  await app.expectText(".learn [role=alert]", "does not exist");
  await app.fill(".top .search-field", "<zzz onzzz=zzz>".repeat(7000));
  await app.expectText(".search-results", "No results");
  await app.click(".search-results a");
  await expect(app.locator("#deeper")).toBeInViewport();
  expect(await app.page.evaluate(() => location.href + JSON.stringify([localStorage, sessionStorage]))).not.toContain(
    "zzz",
  );
});

test("a failed request links to its answer, except in a challenge", async ({ open }) => {
  for (const [path, links] of [
    ["#lesson=corrupt-value", 0],
    ["#lesson=kms", 1],
  ] as const) {
    const app = await open({ path, view: "overview" });
    await app.run("kubectl create namespace default");
    await app.expectVisible(".outcome-line.failed");
    await expect(app.locator(".outcome-line a")).toHaveCount(links);
  }
  const app = await open();
  await app.do("start-examples");
  await app.click('[data-example="conflict"]');
  await app.advanceTo(".outcome-line a");
  await app.click(".outcome-line a");
  await app.expectText(".article h2", "the object has been modified");
});

test("a recap links to its answers, and reading one keeps the lesson", async ({ open }) => {
  const app = await open({ path: "#lesson=tour" });
  await expectStep(app, 1);
  await new Learner(app, "tour").solveAll();
  await app.click(app.locator(".recap-answers a", "What is etcd"));
  await app.expectText(".article h2", "What is etcd");
  await app.do("back-to-lesson");
  await app.expectVisible(".lesson .done");
});

test("the single file has the search, the answers and their clusters", async ({ open }) => {
  const app = await open({ singleFile: true, locale: "ja" });
  await app.fill(".top .search-field", "シークレット base64 平文");
  await app.click(".search-results a");
  await app.click(".article-open a");
  expect(await app.run(SECRET_NAMES)).toBe("secret/db");
});
