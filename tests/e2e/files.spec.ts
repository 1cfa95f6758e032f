// Creating, opening, dropping, renaming, deleting and downloading files.

import { mkdirSync, truncateSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import type { App } from "./support/app";
import { localDirectory, localFiles } from "./support/files";
import { JOURNEY, expect, test } from "./support/fixtures";

const EDITOR = ".cm-scroller";
const DIALOG = ".file-dialog[open]";

const configMap = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const button = (scope: Page | Locator, name: string) => scope.getByRole("button", { name, exact: true });
const editorText = async (app: App) => (await app.locator(".cm-line").allTextContents()).join("\n");

function largeFile(name: string) {
  const paths = localFiles({ [name]: "" });
  truncateSync(paths[0], 50e6);
  return paths;
}

function folder(name: string) {
  const path = join(localDirectory({}), name);
  mkdirSync(path);
  return [path];
}

async function expectEditing(app: App, name: string, text: string) {
  await app.expectVisible(app.page.getByRole("textbox", { name, exact: true }).and(app.locator(".cm-content")));
  expect(await editorText(app)).toBe(text);
}

/** Asserts the message of the open dialog, and closes it. */
async function dismiss(app: App, message: RegExp) {
  await app.expectText(DIALOG, message);
  await app.press("Escape");
  await app.expectAbsent(DIALOG);
}

/** Types a comment at the top of the editor, and returns the editor's text. */
async function typeComment(app: App) {
  await app.click(".cm-content");
  await app.press("Control+Home");
  await app.act(app.page.keyboard.insertText("# unsaved\n"));
  await app.expectVisible('[data-do="save"]');
  return editorText(app);
}

async function download(app: App, name: string) {
  const file = await app.download(button(app.page, `Download ${name}`));
  expect(file.name).toBe(name);
  return file.text;
}

test("a dropped manifest opens as its own file, and the previous text is kept", JOURNEY, async ({ app }) => {
  const before = await typeComment(app);
  await app.drop(EDITOR, localFiles({ "my map.yaml": configMap("dropped").replaceAll("\n", "\r\n") }));
  await expectEditing(app, "my map.yaml", configMap("dropped"));
  await app.do("apply");
  expect(await app.finish()).toBe("configmap/dropped created");
  await app.do("open-file");
  await app.click('.file-name:has-text("dnsutils.yaml")');
  await expectEditing(app, "dnsutils.yaml", before);

  await app.do("open-file");
  await app.upload('[data-do="upload"]', "chosen.yaml", configMap("chosen"));
  await expectEditing(app, "chosen.yaml", configMap("chosen"));
});

test("the decoder in Bytes gives the same messages, and keeps its input", async ({ open }) => {
  const app = await open({ view: "bytes" });
  await app.tool("own");
  const paste = app.locator('[data-do="paste"]');
  await app.drop(paste, localFiles({ "value.hex": "6b387300" }));
  await expect(paste).toHaveValue("6b387300");
  await app.expectVisible(".own.small");
  await app.drop(paste, largeFile("snapshot.db"));
  await dismiss(app, /snapshot.db is larger than the limit of 17.MB/);
  await app.drop(paste, folder("member"));
  await dismiss(app, /member is a folder/);
  await expect(paste).toHaveValue("6b387300");
});

test("bad input gives a message and leaves the editor unchanged", async ({ app }) => {
  const before = await typeComment(app);
  const cases: [string[], RegExp][] = [
    [localFiles({ "logo.png": Buffer.from("89504e4700", "hex") }), /logo.png is not a UTF-8 text file/],
    [localFiles({ "empty.yaml": "" }), /empty.yaml is empty/],
    [largeFile("large.yaml"), /large.yaml is larger than the limit of 2\.1.MB/],
    [folder("charts"), /charts is a folder/],
    [localFiles({ "a.yaml": "a: 1", "b.yaml": "b: 1" }), /one file at a time/],
    [localFiles({ "dnsutils.yaml": configMap("other") }), /A file named dnsutils.yaml already exists/],
  ];
  for (const [files, message] of cases) {
    await app.drop(EDITOR, files);
    await dismiss(app, message);
    await expectEditing(app, "dnsutils.yaml", before);
  }
  expect(await app.run(String.raw`printf 'k8s\0' > value.bin; echo $?`)).toBe("0");
  await app.do("open-file");
  expect(await download(app, "value.bin")).toBe("k8s\0");
  await app.click('.file-name:has-text("value.bin")');
  await app.expectText(DIALOG, "value.bin is not a UTF-8 text file");
  await app.click(button(app.locator(DIALOG), "Close"));
  await expectEditing(app, "dnsutils.yaml", before);
});

test("a dropped file whose name exists can be renamed or replace the old one", async ({ app }) => {
  await typeComment(app);
  const files = localFiles({ "dnsutils.yaml": configMap("second") });
  await app.drop("#region-main", files);
  await app.expectVisible(DIALOG);
  await app.expectAccessible(".file-dialog");
  await app.type("copy\n");
  await expectEditing(app, "copy.yaml", configMap("second"));
  await app.drop(EDITOR, files);
  await app.click(button(app.locator(DIALOG), "Replace"));
  await expectEditing(app, "dnsutils.yaml", configMap("second"));
  expect(await app.run("cat copy.yaml dnsutils.yaml | grep -c second")).toBe("2");
});

test("a file is created, renamed, downloaded and deleted by keyboard", JOURNEY, async ({ app }) => {
  const expectFocus = (selector: string) => expect(app.locator(selector)).toBeFocused();
  const activate = (name: string) => app.press("Enter", button(app.page, name));
  for (const name of ["open-file", "new-file"]) await app.press("Enter", `[data-do="${name}"]`);
  await expectFocus("#file-name");
  await app.type("web\n");
  await app.expectText(DIALOG, "A file named web.yaml already exists.");
  await app.fill("#file-name", "notes.yaml");
  await app.press("Enter");
  await expectEditing(app, "notes.yaml", "");
  await expectFocus(".cm-content");
  await app.type("# first");

  await app.press("Enter", '[data-do="open-file"]');
  await activate("Rename notes.yaml");
  await expectFocus("#file-name");
  await app.type("renamed\n");
  await app.do("close-panel");
  await expectFocus('[data-do="open-file"]');
  await expectEditing(app, "renamed.yaml", "# first");
  await app.press("Enter");
  expect(await download(app, "renamed.yaml")).toBe("# first");
  for (let i = 0; i < 2; i++) expect(await download(app, "web.yaml")).toContain("kind: Deployment");

  // Escape closes only the dialog, and returns the focus.
  await activate("Delete web.yaml");
  await dismiss(app, /web.yaml/);
  await expectFocus('[aria-label="Delete web.yaml"]');
  await activate("Delete color.yaml");
  await app.press("Enter", button(app.locator(DIALOG), "Delete"));
  await expectFocus(".file-list");
  await app.expectAbsent('[aria-label="Delete color.yaml"]');
  const names = "db-password.yaml dnsutils.yaml renamed.yaml web.yaml";
  expect(await app.run("echo *.yaml")).toBe(names);

  await app.do("close-panel");
  await app.reload();
  await expectEditing(app, "renamed.yaml", "# first");
  expect(await app.run("echo *.yaml")).toBe(names);
});
