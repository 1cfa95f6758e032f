// Saved state and editor drafts survive failed downloads, updates and reloads.

import { JOURNEY, expect, test } from "./support/fixtures";

test("the saved cluster survives a failed engine download", JOURNEY, async ({ open }) => {
  const engine = /\/engine-/;
  const app = await open({ expectedErrors: engine });
  await app.run("etcdctl put /kept yes");
  expect(await app.state("saved")).toBe(await app.state("revision"));
  await app.page.context().route(engine, (route) => route.abort());
  await app.reload();
  await app.expectText(".notice", /could not be downloaded.*saved data is unchanged/);
  await app.page.context().unroute(engine);
  await app.do("retry");
  await app.expectAbsent(".notice");
  // Terminal contents and history are restored too.
  expect(await app.terminal()).toMatch(/\$ etcdctl put \/kept yes\nOK\n~ \$$/);
  await app.press("ArrowUp", '[data-term="1"] textarea');
  expect(await app.terminal()).toMatch(/\nOK\n~ \$ etcdctl put \/kept yes$/);
  await app.press("Control+u");
  expect(await app.run("etcdctl get /kept --print-value-only")).toBe("yes");
});

test("a reload reports the commands that it ended", async ({ app }) => {
  await app.run("etcdctl put /mine yes");
  // A reload terminates background jobs, and the terminal reports it.
  expect(await app.run("sleep 1000 &")).toMatch(/^\[1\] \d+$/);
  await app.reload();
  expect(await app.terminal()).toMatch(/ended these commands: sleep 1000.*\$$/s);
  expect(await app.run("etcdctl get / --prefix --keys-only | grep -v registry")).toBe("/mine");
});

test("a saved cluster that cannot be read can be downloaded", async ({ open }) => {
  // The JSON document below names no icon, so Chromium may ask for the default one before the test has left it.
  const app = await open({ expectedErrors: /\/favicon\.ico$/ });
  const unreadable = "from another version";
  await app.run("etcdctl put /kept yes");
  // Any other document of the origin can change the database while the page is closed.
  await app.page.goto("lesson.schema.json");
  await app.page.evaluate(async (text) => {
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((done) => (request.onsuccess = () => done(request.result)));
    const transaction = (await result(indexedDB.open("etcdscope:/"))).transaction("world", "readwrite");
    const store = transaction.objectStore("world");
    store.put({ ...(await result(store.get("saved"))), blob: new TextEncoder().encode(text) }, "saved");
    await new Promise((done) => (transaction.oncomplete = done));
  }, unreadable);
  await app.goto("./");
  await app.expectText(".notice", /This version cannot read a saved cluster.*this is not a saved cluster/s);
  expect((await app.download(".notice .button:not(.quiet)")).text).toBe(unreadable);
  expect(await app.run("etcdctl get /kept")).toBe("");
});

function failWrites() {
  IDBObjectStore.prototype.put = () => {
    throw new Error("no room");
  };
}

test("a browser failure is reported once, with a remedy", async ({ newTab }) => {
  const app = await newTab({ inWorker: failWrites, expectedErrors: /lessons-\w+\.json|Failed to fetch/ });
  await app.page.route(/lessons-\w+\.json/, (route) => route.abort());
  await app.goto("./");
  await app.run("kubectl create cm first");
  await app.click('.notice:has-text("no room") button:has-text("Save cluster file") ~ button');
  expect(await app.run("kubectl create cm more")).toBe("configmap/more created");
  await app.expectAbsent(".notice");
  await app.do("learn");
  await app.expectText(".notice button", "Reload the page");
});

for (const updated of [false, true]) {
  test(`the second visit works offline${updated ? " after an update" : ""}`, async ({ open }) => {
    // After the update below, the page registers the original URL again, which cannot be fetched offline.
    const expectedErrors = updated ? /unknown error occurred when fetching the script/ : undefined;
    const app = await open({ serviceWorker: true, expectedErrors });
    await app.untilCached();
    if (updated) {
      // A service worker with a new URL finds the previous build's page in the cache.
      await app.page.evaluate(async () => {
        await (await caches.open("etcdscope:/")).put("./", new Response("the page before"));
        const worker = (await navigator.serviceWorker.register("./sw.js?next")).installing!;
        await new Promise<void>((done) => (worker.onstatechange = () => worker.state === "installed" && done()));
      });
    }
    await app.page.context().setOffline(true);
    await app.reload();
    expect(await app.run("etcdctl put /a b")).toBe("OK");
  });
}

test("editor drafts survive a reload that opens another file", async ({ app }) => {
  const append = async (text: string) => {
    await app.click(".cm-content");
    await app.press("Control+End");
    await app.type(text);
  };
  await append("# first");
  await app.openFile("web.yaml");
  await app.expectText(".cm-content", "kind: Deployment");
  await append("# second");
  await app.goto("?open=color.yaml");
  await app.expectText(".cm-content", "name: color");
  await app.openFile("web.yaml");
  await app.expectText(".cm-content", "# second");
  await app.openFile("dnsutils.yaml");
  await app.expectText(".cm-content", "# first");
});

// Playwright disables that cache, so the test sends its events.
test("a page leaves no worker in the back/forward cache, and starts again when it returns", async ({ app }) => {
  const { page } = app;
  const send = (name: string) =>
    page.evaluate((name) => dispatchEvent(new PageTransitionEvent(name, { persisted: true })), name);
  await app.run("etcdctl put /kept yes");
  await Promise.all([page.workers()[0].waitForEvent("close"), send("pagehide")]);
  await app.act(Promise.all([page.waitForEvent("load"), send("pageshow")]));
  expect(await app.run("etcdctl get /kept --print-value-only")).toBe("yes");
});
