// The command palette, glossary, URLs, share links and embedding, and what a view keeps when it is left.

import type { App } from "./support/app";
import { JOURNEY, expect, test } from "./support/fixtures";
import { Learner, lessonText } from "./support/lessons";
import { stepTo } from "./support/stepping";
import { pack, unpack } from "./support/teaching";

async function share(app: App) {
  await app.do("share");
  return app.attribute("[data-link]", "data-link");
}

test("the palette finds and runs an action", JOURNEY, async ({ app }) => {
  await app.menu("palette");
  const search = async (words: string) => {
    await app.fill(".palette input", words);
    const names = await app.locator(".palette li span").allInnerTexts();
    return names.filter((name) => !/^(Answer|Lesson|Glossary): /.test(name));
  };
  // Each process and host is listed once, and the leader is labelled.
  const killed = (await search("election")).map(
    (name) => /^(?:Crash the leader,|Crash:|Stop host:) (.*)$/.exec(name)![1],
  );
  expect(killed.filter((name) => /^m\d$/.test(name))).toEqual(["m1", "m2", "m3"]);
  expect(new Set(killed).size).toBe(killed.length);
  expect(await search("crash the leader")).toHaveLength(1);
  expect(await search("conflict 409")).toEqual([]);
  await app.expectText(".palette li", /^Answer: .*the object has been modified/);
  await app.press("Escape");
  await app.press("Control+k", "body");
  await app.type("watch cache");
  await app.expectAccessible();
  await app.press("Enter");
  await app.expectVisible(".watch-cache");
  await app.expectAbsent(".palette");
  await expect(app.page).toHaveURL(/#view=cache&cache=pods$/);
});

test("a term opens its glossary entry in the current language", async ({ open }) => {
  const app = await open({ view: "cache", locale: "ko-KR" });
  await app.click('[data-cell="ring"] .flow-name');
  await app.click(".watch-cache .term");
  await app.expectText(".words .on", /\p{Script=Hangul}/u);
  await app.expectAccessible();
});

test("a URL opens a view at a key", async ({ open }) => {
  const app = await open({ path: "#view=keys&key=%2Fregistry%2Fnamespaces%2Fdefault&lang=ja" });
  await app.expectVisible('.rail [data-view="keys"][aria-current]');
  await expect(app.locator("html")).toHaveAttribute("lang", "ja");
  expect(await app.attribute(".key-tree .key-row.on .name", "title")).toBe("/registry/namespaces/default");
  // The list scrolls to the key.
  const [row, grid] = [await app.box(".key-tree .key-row.on"), await app.box(".key-tree [role=treegrid]")];
  expect(row.y).toBeGreaterThanOrEqual(grid.y);
  expect(row.y + row.height).toBeLessThanOrEqual(grid.y + grid.height);
});

test("a malicious URL has no effect", async ({ open }) => {
  const app = await open({ path: "?lang=%3Cscript%3E&theme=x#view=%22%3E%3Cimg&key=%00%ff&at=-3&world=AAAA" });
  await app.expectVisible('.rail [data-view="overview"][aria-current]');
  await app.expectVisible(".notice");
});

test("a share link replays a cluster across reloads and preserves the recipient's own", JOURNEY, async ({ open }) => {
  const sender = await open();
  await sender.run("kubectl create cm before --from-literal=a=1");
  await sender.reload();
  await sender.run("kubectl create cm linked --from-literal=a=1");
  const link = await share(sender);

  const recipient = await open();
  expect(await recipient.run("echo mine > note; kubectl create cm mine")).toBe("configmap/mine created");
  await recipient.goto(link);
  expect(await recipient.terminal()).toContain("configmap/linked created");
  expect(await recipient.run("kubectl get cm before linked -o name")).toBe("configmap/before\nconfigmap/linked");
  await recipient.do("own");
  await recipient.expectAbsent('[data-do="own"]');
  expect(await recipient.run("cat note")).toBe("mine");
});

test("a link opens a built-in or custom lesson", async ({ open }) => {
  const app = await open({ path: "#lesson=revisions" });
  await app.do("all-controls");
  expect(await share(app)).toMatch(/#lesson=revisions$/);
  const custom = lessonText("revisions").replace("id: revisions", "id: mine");
  await app.goto(pack(custom));
  await expect(app.page).toHaveURL(/lesson=mine/);
  await app.do("all-controls");
  expect(unpack(await share(app))).toBe(custom);
});

test("an embedded figure shows one view and saves nothing", async ({ open }) => {
  const app = await open({ path: "?embed=raft&theme=dark", width: 900, height: 600 });
  await app.expectVisible(".raft");
  await app.expectHidden(".top");
  await app.expectHidden(".dock");
  await expect(app.locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(app.locator(".app")).not.toHaveAttribute("data-saved");
  await app.expectAccessible();
});

test("a choice does not carry over to another view, object or cluster", async ({ app }) => {
  const pinned = ".foot .label.key-hint";
  await app.run("kubectl create secret generic s --from-literal=password=piyo");
  await stepTo(app, "codec");
  // A pin ends only at an object without its field.
  await app.showTab("detail");
  await app.click('.inspector [data-f="data.password"]');
  await app.expectVisible(pinned);
  await app.run("kubectl apply -f dnsutils.yaml");
  await stepTo(app, "codec");
  await app.expectAbsent(pinned);

  await app.showView("keys");
  await app.press("t");
  await app.expectVisible(".key-history");
  await app.showView("cache");
  await app.expectVisible(".cache-flow");

  await app.showView("encryption");
  await app.tool("kms");
  await app.expectText(".open-tool h2", "KMS");
  await new Learner(app, "one-server-fails").begin();
  await app.showView("encryption");
  await app.expectVisible(".stored-value");
  await app.expectAbsent(".open-tool");
});
