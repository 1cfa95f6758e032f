// Creating, opening, dropping, renaming, deleting and downloading files.

import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { violations } from "./axe.mjs";
import { close, enter, open, soon, terminal } from "./browser.mjs";

const DIR = mkdtempSync(join(tmpdir(), "etcdscope-files-"));
after(() => close().finally(() => rmSync(DIR, { recursive: true })));

const configMap = (name) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;

function localFile(name, contents) {
  writeFileSync(join(DIR, name), contents);
  return join(DIR, name);
}

// Drops files from the disk on the middle of an element, as the operating system would.
async function drop(page, files, selector = ".cm-scroller") {
  // Hovering waits until the element has stopped moving and receives pointer events.
  await page.hover(selector);
  const box = await page.locator(selector).boundingBox();
  const cdp = await page.context().newCDPSession(page);
  const event = { x: box.x + box.width / 2, y: box.y + box.height / 2, data: { items: [], files, dragOperationsMask: 1 } };
  for (const type of ["dragEnter", "dragOver", "drop"]) await cdp.send("Input.dispatchDragEvent", { type, ...event });
}

const editorText = async (page) => (await page.locator(".cm-line").allTextContents()).join("\n");
const dialog = (page) => page.locator(".file-dialog[open]");
const button = (scope, name) => scope.getByRole("button", { name, exact: true });

async function assertEditing(page, name, text) {
  await page.getByRole("textbox", { name, exact: true }).and(page.locator(".cm-content")).waitFor();
  await soon(async () => assert.equal(await editorText(page), text));
}

// Types a comment at the top of the editor, and returns the editor's text.
async function typeComment(page) {
  await page.click(".cm-content");
  await page.keyboard.press("Control+Home");
  await page.keyboard.insertText("# unsaved\n");
  await page.locator('[data-do="save"]').waitFor();
  return editorText(page);
}

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, `Download ${name}`).click()]);
  assert.equal(file.suggestedFilename(), name);
  return readFileSync(await file.path(), "latin1");
}

test("a dropped manifest opens as its own file, and the previous text is kept", async () => {
  const { page, context, errors } = await open();
  const before = await typeComment(page);
  await drop(page, [localFile("my map.yaml", configMap("dropped").replaceAll("\n", "\r\n"))]);
  await assertEditing(page, "my map.yaml", configMap("dropped"));
  await page.click('[data-do="apply"]');
  await terminal(page, 1, /configmap\/dropped created/);
  await page.click('[data-do="open-file"]');
  await page.click('.file-name:has-text("dnsutils.yaml")');
  await assertEditing(page, "dnsutils.yaml", before);

  await page.click('[data-do="open-file"]');
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click('[data-do="upload"]')]);
  await chooser.setFiles(localFile("chosen.yaml", configMap("chosen")));
  await assertEditing(page, "chosen.yaml", configMap("chosen"));
  assert.deepEqual(errors, []);
  await context.close();
});

test("the decoder in Bytes gives the same messages, and keeps its input", async () => {
  const { page, context, errors } = await open({ view: "bytes" });
  await page.locator(".by .seg").first().getByRole("button").last().click();
  const paste = '[data-do="paste"]';
  await drop(page, [localFile("value.hex", "6b387300")], paste);
  await soon(async () => assert.equal(await page.inputValue(paste), "6b387300"));
  // The text box shrinks when the result arrives; a drop aimed before that would miss it.
  await page.waitForSelector(".own.small");
  const large = localFile("snapshot.db", "");
  truncateSync(large, 50e6);
  mkdirSync(join(DIR, "member"));
  for (const [file, message] of [[large, /snapshot.db is larger than the limit of 16.MiB/], [join(DIR, "member"), /member is a folder/]]) {
    await drop(page, [file], paste);
    await dialog(page).getByText(message).waitFor();
    await page.keyboard.press("Escape");
    await dialog(page).waitFor({ state: "detached" });
    assert.equal(await page.inputValue(paste), "6b387300");
  }
  assert.deepEqual(errors, []);
  await context.close();
});

test("bad input gives a message and leaves the editor unchanged", async () => {
  const { page, context, errors } = await open();
  const before = await typeComment(page);
  const large = localFile("large.yaml", "");
  truncateSync(large, 50e6);
  mkdirSync(join(DIR, "charts"));
  const cases = [
    [[localFile("logo.png", Buffer.from([0x89, 0x50, 0x4e, 0x47, 0]))], /logo.png is not a UTF-8 text file/],
    [[localFile("empty.yaml", "")], /empty.yaml is empty/],
    [[large], /large.yaml is larger than the limit of 2.MiB/],
    [[join(DIR, "charts")], /charts is a folder/],
    [[localFile("a.yaml", "a: 1"), localFile("b.yaml", "b: 1")], /one file at a time/],
    [[localFile("dnsutils.yaml", configMap("other"))], /A file named dnsutils.yaml already exists/],
  ];
  for (const [files, message] of cases) {
    await drop(page, files);
    await dialog(page).getByText(message).waitFor();
    await page.keyboard.press("Escape");
    await dialog(page).waitFor({ state: "detached" });
    await assertEditing(page, "dnsutils.yaml", before);
  }
  await enter(page, 1, String.raw`printf 'k8s\0' > value.bin; echo written $?`);
  await terminal(page, 1, /written 0/);
  await page.click('[data-do="open-file"]');
  assert.equal(await download(page, "value.bin"), "k8s\0");
  await page.click('.file-name:has-text("value.bin")');
  await dialog(page).getByText(/value.bin is not a UTF-8 text file/).waitFor();
  await button(dialog(page), "Close").click();
  await assertEditing(page, "dnsutils.yaml", before);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a dropped file whose name exists can be renamed or replace the old one", async () => {
  const { page, context, errors } = await open();
  await typeComment(page);
  const file = localFile("dnsutils.yaml", configMap("second"));
  await drop(page, [file], "#region-main");
  await dialog(page).waitFor();
  assert.deepEqual(await violations(page, false, ".file-dialog"), []);
  await page.keyboard.type("copy\n");
  await assertEditing(page, "copy.yaml", configMap("second"));
  await drop(page, [file]);
  await button(dialog(page), "Replace").click();
  await assertEditing(page, "dnsutils.yaml", configMap("second"));
  await enter(page, 1, "cat copy.yaml dnsutils.yaml | grep -c second");
  await terminal(page, 1, /\n2\n/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a file is created, renamed, downloaded and deleted by keyboard", async () => {
  const { page, context, errors } = await open();
  const focused = (selector) => page.locator(`${selector}:focus`).waitFor();
  await page.press('[data-do="new-file"]', "Enter");
  await focused("#file-name");
  await page.keyboard.type("web\n");
  await dialog(page).getByText("A file named web.yaml already exists.").waitFor();
  await page.fill("#file-name", "notes.yaml");
  await page.keyboard.press("Enter");
  await assertEditing(page, "notes.yaml", "");
  await focused(".cm-content");
  await page.keyboard.type("# first");

  await page.press('[data-do="open-file"]', "Enter");
  await button(page, "Rename notes.yaml").press("Enter");
  await focused("#file-name");
  await page.keyboard.type("renamed\n");
  await assertEditing(page, "renamed.yaml", "# first");
  assert.equal(await download(page, "renamed.yaml"), "# first");
  for (let i = 0; i < 2; i++) assert.match(await download(page, "web.yaml"), /kind: Deployment/);

  // Escape closes only the dialog, and returns the focus.
  await button(page, "Delete web.yaml").press("Enter");
  await dialog(page).waitFor();
  await page.keyboard.press("Escape");
  await focused('[aria-label="Delete web.yaml"]');
  await button(page, "Delete color.yaml").press("Enter");
  await button(dialog(page), "Delete").press("Enter");
  await focused(".file-list");
  await button(page, "Delete color.yaml").waitFor({ state: "detached" });
  await enter(page, 1, "echo *.yaml");
  await terminal(page, 1, /\ndb-password.yaml dnsutils.yaml renamed.yaml web.yaml\n/);

  await page.reload();
  await page.waitForSelector('.app[data-ready="true"]');
  await assertEditing(page, "renamed.yaml", "# first");
  await enter(page, 1, "echo after: *.yaml");
  await terminal(page, 1, /after: db-password.yaml dnsutils.yaml renamed.yaml web.yaml\n/);
  assert.deepEqual(errors, []);
  await context.close();
});
