// The Bytes view: the last write, a stored key, and the decoder for pasted values.

import type { App } from "./support/app";
import { JOURNEY, LAPTOP, expect, test } from "./support/fixtures";
import { highlighted } from "./support/stepping";

// runtime.Unknown with a ConfigMap called a, whose data.color is teal: written by hand after the schema.
const field = (n: number, ...parts: (string | Buffer)[]) => {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.from([(n << 3) | 2, body.length, ...body]);
};
const VALUE = Buffer.concat([
  Buffer.from("k8s\0"),
  field(1, field(1, "v1"), field(2, "ConfigMap")),
  field(2, field(1, field(1, "a")), field(2, field(1, "color"), field(2, "teal"))),
]);
const HEX = '.by .segmented button:text("Hex")';
const HEADLINE = '[data-cell="headline"]';
const PASTE = '[data-do="paste"]';

async function showDecoder(app: App) {
  await app.showView("bytes");
  await app.tool("own");
}

test("a pasted value is decoded stage by stage, up to the stage that fails", JOURNEY, async ({ app }) => {
  await showDecoder(app);
  await app.fill(PASTE, VALUE.toString("hex"));
  await app.expectText(HEADLINE, /color is at bytes 39–42.*43 bytes of protobuf, not encrypted.*Input: hex/);
  await app.expectText("#selected-node", /data.color.*teal/s);
  await app.click(HEX);
  // The field's bytes light up in the grid when it is selected in Details.
  await app.showTab("detail");
  await app.click(app.locator('.inspector [data-f="data.color"]').last());
  expect((await highlighted(app, ".blocks")).text).toBe("teal");
  await app.press("ArrowDown", ".inspector .yaml");
  await app.expectText(".inspector .foot", /^kind/);

  await app.fill(PASTE, VALUE.toString("base64"));
  await app.expectText(HEADLINE, "base64");
  // A truncated value shows its readable fields and upstream's error.
  await app.fill(PASTE, VALUE.subarray(0, -2).toString("hex"));
  await app.expectText('[data-step="decode"].bad', /v1 ConfigMap\s+unexpected EOF/);
  await app.expectText(".by p", "truncated by 2 bytes");
  await app.expectText(".inspector", /color: te\b/);
  // Encrypted with an unknown key.
  await app.fill(PASTE, Buffer.from("k8s:enc:aescbc:v1:other:0123456789abcdef0123456789abcdef").toString("hex"));
  await app.expectText('[data-step="transformer"].bad', "identity transformer tried to read encrypted data");
});

test("the last write is explained row by row, linked to the editor, and at each stage", JOURNEY, async ({ open }) => {
  const app = await open({ path: "#open=db-password.yaml" });
  await app.run("kubectl apply -f db-password.yaml");
  await app.showView("bytes");
  await app.expectText("#node-title", "data.password The bytes as they are, not base64");
  await app.expectText(".segments", /12\s+Tag\s+field 2 × 8 \+ type 2.*28\s+Length\s+0x28 = 40 bytes/s);
  await app.press("Enter", ".byte-rows");
  await app.expectText(".cm-content .highlighted", "correct horse battery staple");
  await app.expectAccessible(".main");
  await app.advanceTo(".layer-bar", /Page\s+\d+/);
  await app.click(app.locator(".layer-bar button", "Row"));
  await app.expectText(".byte-row", /key.*\/registry\/secrets\/default\/db-password/s);
  await app.tool("stages");
  await app.select('[data-do="stage"]', { label: "client txn" });
  await app.expectText(".byte-row", "request_put");
  await app.click(HEX);
  expect((await highlighted(app, ".blocks")).text).toBe("correct horse battery staple");
});

test("the marked value is in the middle of the figure, at the offset that the headline names", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.run("kubectl apply -f web.yaml");
  await app.showView("bytes");
  const [rows, row] = [await app.box(".byte-rows"), await app.box("#selected-node")];
  expect(Math.abs(row.y + row.height / 2 - rows.y - rows.height / 2)).toBeLessThan(row.height);
  await app.expectText("#selected-node .meaning .highlighted", "nginx:1.29");
  const [, from, to] = /image is at bytes (\d+)–(\d+)/.exec((await app.text(HEADLINE)).replaceAll(",", ""))!;
  const [revision] = /\d+/.exec(await app.text(".bytes-caption > .label"))!;
  const get = `etcdctl get /registry/deployments/default/web --rev=${revision} -w json | jq -r '.kvs[0].value'`;
  const stored = Buffer.from(await app.run(get, 2), "base64");
  expect(stored.toString("latin1", Number(from), Number(to) + 1)).toBe("nginx:1.29");
});

test("JSON is shown as its text, and Hex has its bytes", async ({ app }) => {
  const json = JSON.stringify({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "a" },
    data: { color: "teal" },
  });
  await showDecoder(app);
  await app.fill(PASTE, Buffer.from(json).toString("hex"));
  expect((await app.locator(".byte-row code").allTextContents()).join("")).toBe(json);
  await app.expectText(".byte-row .highlighted", "teal");
  await app.click(HEX);
  expect((await highlighted(app, ".blocks")).text).toContain("teal");
});

test("the page survives a 5 MB paste", async ({ app }) => {
  await showDecoder(app);
  await app.locator(PASTE).evaluate((field) => {
    const clipboardData = new DataTransfer();
    const text = JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", data: { a: "piyo".repeat(937_500) } });
    clipboardData.setData("text", btoa(text).replace(/.{76}/g, "$&\n"));
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  });
  await app.settled();
  await app.expectText(HEADLINE, /3,750,0\d\d bytes.*base64/s);
  await expect(app.locator(PASTE)).toHaveValue("");
  await app.showView("overview");
  await app.showView("bytes");
  await app.expectText(HEADLINE, "base64");
});

test("the fields of a stored key and its bytes lead to each other", async ({ app }) => {
  await app.run("kubectl run dnsutils --image=agnhost");
  await app.showView("bytes");
  await app.tool("stored");
  await app.click(HEX);
  await app.fill(".by input.prefix", "/registry/pods/d");
  await expect(app.locator("#suggestions option")).toHaveJSProperty("value", "/registry/pods/default/dnsutils");
  await app.fill(".by input.prefix", "/registry/pods/default/dnsutils");
  await app.press("Enter");

  await app.showTab("detail");
  // Once the Pod runs, the image field is scrolled out of view.
  await app.advanceTo('.inspector [data-f="status.podIP"]');
  await app.hover('.inspector [data-f="spec.containers[0].image"]');
  expect((await highlighted(app, ".blocks")).text).toBe("agnhost");
  // From the last of its bytes back to the field.
  const { x, y, width } = await app.box(app.locator(".blocks .byte.highlighted").last());
  await app.act(app.page.mouse.click(x + width - 5, y + 10));
  await app.expectText(".inspector .foot", "spec.containers[0].image");
  // Arrow keys continue from there.
  await app.press("ArrowLeft");
  await app.expectVisible('.byte.at-cursor:text-is("73")');
  // A letter stands for its byte.
  const letters = await app.box(app.locator(".blocks .ascii .highlighted").last());
  await app.act(app.page.mouse.click(letters.x + letters.width - 3, letters.y + 5));
  await app.expectVisible('.byte.at-cursor:text-is("74")');
});

test("the mark starts on the user's value, and a field that the server dropped has no bytes", async ({ app }) => {
  await app.writeFile("a.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {b: kept}\ndta: lost");
  await app.run("kubectl apply --validate=warn -f a.yaml");
  await app.showView("bytes");
  await app.click(HEX);
  expect((await highlighted(app, ".blocks")).text).toBe("kept");
  await app.hover(app.locator(".cm-content [data-f]", "lost"));
  await expect(app.locator(".highlighted")).toHaveText(["lost"]);
  await app.expectText(".foot", "not in the object shown");
});

test("Bytes leaves a component's write for the user's first", async ({ app }) => {
  await app.showView("bytes");
  await app.run("kubectl apply -f db-password.yaml");
  await app.expectText("#node-title", "data.password");
});

test("the selector names a revision from before the key existed", async ({ app }) => {
  await app.showView("keys");
  await app.run("etcdctl put /demo/a one; etcdctl put /demo/a two");
  await app.do("cursor-left");
  await app.run("kubectl apply -f db-password.yaml");
  await app.showView("bytes");
  const selector = app.element(".main select.pick");
  await app.expectText(".main", `does not exist at revision ${await selector.inputValue()}.`);
  await app.act(selector.selectOption({ index: 0 }));
  await app.expectText(".main", "data.password");
});
