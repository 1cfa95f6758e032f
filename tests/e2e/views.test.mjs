// The views other than Overview must agree with what commands in the terminal report.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { violations } from "./axe.mjs";
import { close, enter, menu, open, showView, soon, speed, step, terminal } from "./browser.mjs";

after(close);

// Resumes the simulation if it is paused.
const run = async (page) => {
  const button = page.locator('.transport [data-do="run"]');
  if ((await button.count()) > 0) await button.click();
};
const text = (page, selector) => page.locator(selector).first().innerText();
const seen = (page, selector, pattern, timeout = 30_000) =>
  page.waitForFunction(
    ([selector, source]) => [...document.querySelectorAll(selector)].some((e) => new RegExp(source).test(e.innerText)),
    [selector, pattern.source],
    { timeout },
  );

test("watch cache: lists with different resourceVersions, and a 410", async () => {
  const { page, context, errors } = await open();
  await showView(page, "cache");
  await page.waitForSelector(".ring");
  await page.selectOption(".wc select.pick", "namespaces");
  await seen(page, ".storetext", /kube-public/);
  // A closed watch shows the reason. The cache is not updated while the reflectors are paused.
  await enter(page, 1, "timeout 1 kubectl get ns -w");
  await seen(page, ".watcher.gone", /kubectl[^]*closed .* ago: client disconnected/);
  await page.click('[data-do="hold-reflector"]');
  await enter(page, 1, "kubectl create ns aaa");
  await terminal(page, 1, /namespace\/aaa created/);
  assert.doesNotMatch(await text(page, ".storetext"), /aaa/);
  await page.click('[data-do="hold-reflector"]');
  await seen(page, ".storetext", /aaa/);
  const ask = page.locator(".ask .btn");

  // Without resourceVersion, the cache first gets the current revision from etcd. With 0, it responds immediately.
  await ask.nth(0).click();
  await seen(page, ".read-detail .facts", /The namespaces watch cache\. Only the current revision was read from etcd/);
  await ask.nth(1).click();
  await seen(page, ".read-detail .facts", /state at revision \d+, which may be stale/);

  // A future revision and one evicted from the ring return upstream's errors.
  await ask.nth(4).click();
  await seen(page, ".read-detail .err", /Too large resource version: 999999, current: \d+/);
  await page.click('[data-do="restart-server"]');
  await page.waitForSelector(".ask tr:last-child .btn:not([disabled])", { timeout: 30_000 });
  await ask.nth(5).click();
  await seen(page, ".read-detail .err", /too old resource version: \d+ \(\d+\)/);
  const oldest = (await text(page, ".read-detail .err code")).match(/\((\d+)\)/)[1];
  await soon(async () => assert.match(await text(page, ".wc .ph"), new RegExp(`a watch can start at ${oldest}`)));

  // The table has an event for each filled slot of the ring.
  await page.selectOption(".wc select.pick", "configmaps");
  await seen(page, ".storetext", /kube-root-ca/);
  const slots = await page.locator(".ring .slot:not(.free)").count();
  await page.keyboard.press("Escape");
  await page.locator(".wc .seg button").nth(1).click();
  const events = page.locator(".wcbody > section").first().locator("table").nth(1).locator("tbody tr");
  await soon(async () => assert.equal(await events.count(), slots));
  assert.deepEqual(errors, []);
  await context.close();
});

test("the status bar reports a leader crash, the election and the new leader", async () => {
  const { page, context, errors } = await open({ view: "raft" });
  const leader = await page.locator('.mem[data-role="leader"]').getAttribute("data-member");
  const asks = seen(page, '[data-cell="now"]', /requests votes|There is no leader/);
  // Slowly: an election takes a second.
  await speed(page, "100");
  await page.click(`[data-do="crash-${leader}"]`);
  await seen(page, '[data-cell="now"]', new RegExp(`${leader} has crashed`));
  await asks;
  await speed(page, "1000");
  await seen(page, '[data-cell="now"]', /m\d is the leader of term \d+/);
  // The election can be revisited.
  await page.click('.raft .seg button:text("Sequence")');
  await page.click('[data-do="election"]');
  await soon(async () => assert.match(await page.textContent(".space"), /Vote/));
  assert.deepEqual(errors, []);
  await context.close();
});

test("encryption: stored values are shown side by side, with the bytes that etcd has", async () => {
  const { page, context, errors } = await open({ width: 1366, height: 650, view: "encryption" });
  const [first, second] = [1, 2].map((n) => `.stored-value:nth-child(${n})`);
  await enter(page, 1, "kubectl create secret generic s1 --from-literal=password=hoge");
  await seen(page, first, /secrets.default.s1[^]*Plaintext[^]*data.password/);
  await page.click('[data-do="encryption-on"]');
  await seen(page, ".enc .summary", /use aescbc with key1/);
  await enter(page, 1, "until kubectl create secret generic s2 --from-literal=password=piyo; do sleep 1; done");
  await seen(page, second, /secrets.default.s2[^]*Encrypted[^]*provider[^]*key name[^]*ciphertext/);
  const marked = async (selector) => (await page.locator(selector).allTextContents()).join("");
  assert.equal(await marked(`${first} .letters .readable`), "hoge");
  assert.equal(await marked(`${second} .letters .magic`), "k8s:enc:aescbc:v1:key1:");
  assert.equal(await page.locator(`${second} .readable`).count(), 0);

  await enter(page, 2, "etcdctl get /registry/secrets/default/s2 -w json | jq -r '.kvs[0] | .mod_revision, .value'; echo end $?");
  const [, revision, base64] = (await terminal(page, 2, /end 0/)).match(/^(\d+)\n([^]*)\nend 0/m);
  const stored = Buffer.from(base64, "base64");
  assert.match(await text(page, second), new RegExp(`Revision ${revision}, ${stored.length}.B`));
  const rows = await page.locator(`${second} tr:has(.digits)`).evaluateAll((rows) => rows.map((row) => [...row.cells].map((cell) => cell.textContent)));
  assert.ok(rows.length >= 6);
  for (const [offset, digits] of rows) assert.equal(digits.replaceAll(" ", ""), stored.toString("hex", parseInt(offset, 16), parseInt(offset, 16) + 8));

  // Any other key can be chosen, and an empty search returns to the automatic choice.
  const choose = async (search) => {
    await page.click(`${first} [data-do="choose-value"]`);
    await page.locator(`${first} input`).pressSequentially(search);
    await page.keyboard.press("Enter");
  };
  await choose("/registry/namespaces/default");
  await seen(page, first, /namespaces.default[^]*Plaintext/);
  await choose("/absent");
  await seen(page, first, /does not exist/);
  await choose("");
  await seen(page, first, /secrets.default.s1[^]*Plaintext/);
  await enter(page, 1, "kubectl get secret s1 -o yaml | kubectl replace -f -");
  await seen(page, first, /secrets.default.s1[^]*Encrypted/);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
  await context.close();
});

test("encryption: enable, rewrite all objects, rotate the key", async () => {
  const { page, context, errors } = await open();
  await showView(page, "encryption");
  // The effect is previewed first.
  await page.click('.enc .seg :text("Providers")');
  await seen(page, '[data-do="encryption-draft"] tr', /secrets\s+k8s:enc:aescbc:v1:key1:/);
  await page.click('[data-do="encryption-on"]');
  await seen(page, ".conf", /writes and reads k8s:enc:aescbc:v1:key1:/);
  await page.click('.enc .seg :text("Key rotation")');
  // Existing values remain plaintext until they are rewritten.
  await seen(page, ".stored tr", /configmaps\s+k8s\\0\s+\d+\s+○ readable/);

  const rows = () => page.locator(".stored tbody tr").allInnerTexts();
  const step = async (name, then) => {
    await page.waitForSelector(`[data-do="${name}"]:not([disabled])`, { timeout: 30_000 });
    await page.click(`[data-do="${name}"]`);
    await seen(page, then[0], then[1], 60_000);
  };
  await step("rotate.rewrite", [".stored tr", /configmaps\s+k8s:enc:aescbc:v1:key1:\s+\d+\s+✓/]);
  await step("rotate.add", [".conf", /reads only k8s:enc:aescbc:v1:key2:/]);
  await step("rotate.promote", [".conf", /writes and reads k8s:enc:aescbc:v1:key2:/]);
  // The page shows how many values would be lost by removing the old key now.
  await seen(page, ".rot", /✕ \d+ values? would become unreadable/);
  await step("rotate.rewrite", [".stored tr", /configmaps\s+k8s:enc:aescbc:v1:key2:\s+\d+\s+✓/]);
  await page.waitForFunction(() => !/key1/.test(document.querySelector(".stored").innerText), undefined, { timeout: 60_000 });
  await step("rotate.remove", [".rot li.next", /Add key3/]);
  await soon(async () => assert.deepEqual((await rows()).filter((row) => row.includes("✕")), []));

  // etcd agrees.
  await enter(page, 2, "etcdctl get /registry/configmaps/kube-system/kube-root-ca.crt --print-value-only | head -c 23");
  await terminal(page, 2, /k8s:enc:aescbc:v1:key2:/);
  assert.deepEqual(errors, []);
  await context.close();
});

// runtime.Unknown with a ConfigMap called a, whose data.color is teal: written by hand after the schema.
const field = (n, body) => [(n << 3) | 2, body.length, ...body];
const str = (s) => [...Buffer.from(s)];
const object = [...field(1, field(1, str("a"))), ...field(2, [...field(1, str("color")), ...field(2, str("teal"))])];
const value = [0x6b, 0x38, 0x73, 0, ...field(1, [...field(1, str("v1")), ...field(2, str("ConfigMap"))]), ...field(2, object)];
const hex = Buffer.from(value).toString("hex");

test("bytes: a pasted value stage by stage, and the stage that fails", async () => {
  const { page, context, errors } = await open();
  await showView(page, "bytes");
  await page.locator(".by .seg button").nth(2).click();
  const paste = page.locator('[data-do="paste"]');
  await paste.fill(hex);
  await seen(page, '[data-step="decode"]', /v1 ConfigMap/);
  await soon(async () => assert.match(await text(page, '[data-step="input"]'), new RegExp(`hex\\s+${value.length} bytes`)));
  // The field's bytes light up in the grid when its row in the tree is chosen.
  await page.locator('.inspector [data-f="data.color"]').last().click();
  const hot = () => page.evaluate(() => [...document.querySelectorAll(".blocks .b.hot:not(.t)")].flatMap((run) => run.textContent.split(" ")).map((hex) => String.fromCharCode(parseInt(hex, 16))).join(""));
  await soon(async () => assert.equal(await hot(), "teal"));

  await paste.fill(Buffer.from(value).toString("base64"));
  await seen(page, '[data-step="input"]', /base64/);
  // A truncated value shows its readable fields and upstream's error.
  await paste.fill(hex.slice(0, -4));
  await seen(page, '[data-step="decode"].bad', /v1 ConfigMap\s+unexpected EOF/);
  await seen(page, ".by p", /truncated by 2 bytes/);
  await page.click('.inspector .seg :text("Text")');
  await seen(page, ".inspector", /color: te\b/);
  // Encrypted with an unknown key.
  await paste.fill(Buffer.from("k8s:enc:aescbc:v1:other:0123456789abcdef0123456789abcdef").toString("hex"));
  await seen(page, '[data-step="transformer"].bad', /identity transformer tried to read encrypted data/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("bytes: the last write is shown at each stage", async () => {
  const { page, context, errors } = await open();
  await enter(page, 1, "kubectl create configmap color --from-literal=color=teal");
  await terminal(page, 1, /created/);
  // Nothing is followed and no key was chosen.
  await showView(page, "bytes");
  await seen(page, ".placement", /Page \d+/);
  await seen(page, ".icicle", /^mvccpb\.KeyValue/);
  const stages = page.locator('[data-do="stage"]');
  await stages.selectOption({ label: "codec" });
  await soon(async () => assert.match(await text(page, ".icicle"), /^v1\.ConfigMap/));
  await stages.selectOption({ label: "client txn" });
  await seen(page, ".icicle", /TxnRequest/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("bytes: the page survives a 5 MB paste", async () => {
  const { page, context, errors } = await open({ view: "bytes" });
  await page.locator(".by .seg button").nth(2).click();
  await page.locator('[data-do="paste"]').evaluate((field) => {
    const clipboardData = new DataTransfer();
    const text = JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", data: { a: "piyo".repeat(937_500) } });
    clipboardData.setData("text", btoa(text).replace(/.{76}/g, "$&\n"));
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  });
  await seen(page, '[data-step="input"]', /base64\s+3,750,0\d\d bytes/);
  await soon(async () => assert.equal(await page.locator('[data-do="paste"]').inputValue(), ""));
  await showView(page, "overview");
  await showView(page, "bytes");
  await seen(page, '[data-step="input"]', /base64/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("raft: a write waits for a held message", async () => {
  const { page, context, errors } = await open({ view: "raft" });
  const leader = await page.locator('.mem[data-role="leader"]').getAttribute("data-member");
  await page.click('.raft .seg button:text("Sequence")');
  const others = ["m1", "m2", "m3"].filter((m) => m !== leader);
  for (const m of others) await page.selectOption(`[data-hold="${leader}-${m}"]`, "MsgApp");
  // Slowly, so that the messages are delivered before etcdctl gives up.
  await speed(page, "100");
  await enter(page, 1, "etcdctl put /held yes");
  await run(page);
  await seen(page, ".heldmsg", /MsgApp · term \d+ · entr/);
  assert.doesNotMatch(await terminal(page, 1, /put/), /OK/);
  // One of two followers is enough: with the leader that is a majority.
  const held = page.locator(".heldmsg", { hasText: `${leader} → ${others[0]}` });
  while ((await held.count()) > 0 && !/OK/.test(await terminal(page, 1, /put/))) {
    await held.first().locator("button").first().click();
    await page.waitForTimeout(200);
  }
  await terminal(page, 1, /OK/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("keys: the slider reads the past", async () => {
  const { page, context, errors } = await open({ view: "keys" });
  await run(page);
  await enter(page, 1, "etcdctl put /demo one; etcdctl put /demo three");
  await terminal(page, 1, /OK\s+OK/);
  await page.fill(".prefix", "/demo");
  const row = page.locator(".kr[role=row]");
  await seen(page, ".kr[role=row]", /\/demo\s+\d+\s+\d+\s+2\s+5/);
  const newest = Number((await row.first().innerText()).split(/\s+/)[2]);
  await page.locator("#revision").fill(String(newest - 1));
  await seen(page, ".kr[role=row]", /\/demo\s+\d+\s+\d+\s+1\s+3/);
  await page.locator(".axis button", { hasText: "Return to now" }).click();
  await seen(page, ".kr[role=row]", /\/demo\s+\d+\s+\d+\s+2\s+5/);
  await page.click('.transport [data-do="run"]');
  // A compacted revision shows upstream's error until the slider is released and the cluster rewinds.
  await row.click();
  await enter(page, 1, `etcdctl compaction ${newest}`);
  await terminal(page, 1, /compacted revision/);
  await page.locator("#revision").evaluate((slider) => {
    slider.value = "2";
    slider.dispatchEvent(new Event("input", { bubbles: true }));
  });
  await seen(page, ".detail", /etcdserver: mvcc: required revision has been compacted/);
  await page.locator("#revision").press("Escape");
  await seen(page, ".kr[role=row]", /\/demo\s+\d+\s+\d+\s+2\s+5/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("metrics: the view matches /metrics", async () => {
  const { page, context, errors } = await open({ view: "metrics" });
  await run(page);
  await seen(page, '[data-metric="etcd_request_duration_seconds"]', /p50\s+2.5\sms\s+p90\s+4.5\sms\s+p99\s+4.95\sms/);
  await page.click('[data-metric="apiserver_resource_objects"] button');
  await seen(page, ".detail", /apiserver_storage_objects, etcd_object_counts/);
  // The definition's command prints the value in the legend.
  await page.click('.metrics .seg button:text-is("Watch cache")');
  const watchers = '[data-metric="etcd_debugging_mvcc_watcher_total"]';
  await page.click(`${watchers} button`);
  await seen(page, ".detail", /grep \^etcd_debugging_mvcc_watcher_total/);
  await enter(page, 1, await page.locator(".detail code").last().innerText());
  await terminal(page, 1, /\netcd_debugging_mvcc_watcher_total \d+\s/);
  const [, count] = /\netcd_debugging_mvcc_watcher_total (\d+)/.exec(await page.locator('[data-term="1"]').evaluate((e) => e.terminalText()));
  await seen(page, `${watchers} .chart-legend`, new RegExp(`m1\\s+${count}\\s`));
  await page.locator("#region-main").press("t");
  await seen(page, `${watchers} tr`, new RegExp(`^m1\\s+${count}\\s`));
  assert.deepEqual(errors, []);
  await context.close();
});

test("metrics: the charts share a cursor, mark a compaction and follow the theme", async () => {
  const { page, context, errors } = await open({ view: "metrics" });
  await run(page);
  await enter(page, 1, "sleep 2; etcdctl compact 2");
  await seen(page, ".chart-legend", /Compaction/);
  await page.click('.transport [data-do="pause"]');
  await page.waitForSelector('.transport [data-do="run"]');
  const plots = page.locator(".chart-plot:has(canvas)");
  const cursorsAt = (index) => soon(async () => assert.deepEqual(await plots.evaluateAll((all) => all.map((e) => e.ariaValueNow)), Array(6).fill(index)));
  await plots.first().press("Home");
  await cursorsAt("0");
  await plots.first().press("ArrowRight");
  await cursorsAt("1");
  await plots.nth(1).locator(".u-over").hover({ position: { x: 1, y: 20 } });
  await cursorsAt("0");
  const picture = () => plots.first().locator("canvas").evaluate((canvas) => canvas.toDataURL());
  const light = await picture();
  await menu(page, "theme");
  await soon(async () => assert.ok((await picture()) !== light));
  assert.deepEqual(errors, []);
  await context.close();
});

test("a typed command can be traced in Bytes", async () => {
  const { page, context, errors } = await open();
  await enter(page, 1, "kubectl run dnsutils --image=agnhost");
  await terminal(page, 1, /pod\/dnsutils created/);

  await showView(page, "bytes");
  await page.click(".by > .ph .seg button");
  const key = page.locator(".by input.prefix");
  await key.fill("/registry/pods/");
  await soon(async () => assert.deepEqual(await page.locator("#suggestions option").evaluateAll((all) => all.map((o) => o.value)), ["/registry/pods/default/dnsutils"]));
  await key.fill("/registry/pods/default/dnsutils");
  await key.press("Enter");

  // The side panel opens on the field tree.
  await page.waitForSelector(".inspector [role=tree]");
  await page.click('.inspector .seg :text("Text")');
  // The image field is initially scrolled out of view.
  const image = "61 67 6e 68 6f 73 74";
  const marked = () => page.locator(".blocks .b.hot:not(.t)").allTextContents();
  await page.waitForSelector('.inspector [data-f="status.podIP"]');
  await page.hover('.inspector [data-f="spec.containers[0].image"]');
  await soon(async () => assert.equal((await marked()).join(" "), image));
  // From the last of its bytes back to the field.
  const { x, y, width } = await page.locator(".blocks .b.hot").last().boundingBox();
  await page.mouse.click(x + width - 5, y + 10);
  await page.waitForSelector('.inspector .foot:has-text("spec.containers[0].image")');
  // Arrow keys continue from there.
  await page.keyboard.press("ArrowLeft");
  await page.waitForSelector('.b.cur:text-is("73")');

  // Changing the search resets the scroll position.
  await showView(page, "keys");
  await page.fill("input.prefix", "/");
  // The tree, which has groups, stays until the matches arrive.
  await page.waitForSelector(".ks [role=grid]:has(.kr):not(:has(.kr.group))");
  await page.locator(".ks [role=grid]").press("End");
  await page.waitForSelector('.kr:has-text("/services/specs/")');
  await page.fill("input.prefix", "clusterroles");
  await page.waitForSelector('.kr:has-text("/clusterroles/admin")');
  assert.deepEqual(errors, []);
  await context.close();
});
