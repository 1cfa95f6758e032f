// Selects an item in the open view, with the gestures that a learner has.

import type { App } from "./app";

/** `protocol::lesson::Selection`. */
export type Selection =
  | { Phase: string }
  | { Write: number }
  | { Key: string }
  | { Revision: { revision: number } }
  | { Field: string }
  | { Bytes: { from: number } }
  | { Member: string }
  | { Page: { Id: number } }
  | { Metric: string };

export async function select(app: App, selection: Selection, byKeyboard = false) {
  const activate = (target: string) => (byKeyboard ? app.press("Enter", target) : app.click(target));
  if ("Phase" in selection) {
    await activate(`.phase[data-phase="${selection.Phase.replace(/\B[A-Z]/g, "-$&").toLowerCase()}"]`);
  } else if ("Write" in selection) {
    const [mark, title] = [`button[data-write="${selection.Write}"]`, `[data-part="write-${selection.Write}"]`];
    await activate((await app.has(mark)) ? mark : ".lanes .write >> nth=0");
    // It shares its mark with other writes.
    if (!(await app.has(title))) await app.press("Home");
    for (let moves = 0; moves < 400 && !(await app.has(title)); moves++) await app.press("ArrowRight");
  } else if ("Key" in selection) {
    await selectKey(app, selection.Key, byKeyboard);
  } else if ("Revision" in selection) {
    const { revision } = selection.Revision;
    const version = `.history td:first-child button:text-is("${revision}"), .one-key [data-revision="${revision}"]`;
    while (!(await app.has(version)) && (await app.has('[data-do="earlier"]'))) await activate('[data-do="earlier"]');
    await activate(version);
  } else if ("Field" in selection) {
    await selectField(app, selection.Field, byKeyboard);
  } else if ("Bytes" in selection && (await app.has(".byte-rows"))) {
    const segment = `.segments [data-offset="${selection.Bytes.from}"]`;
    await walkRows(app, segment);
    await activate(segment);
  } else if ("Bytes" in selection) {
    const { from } = selection.Bytes;
    const columns = Number(await app.element(".blocks").evaluate((e) => e.style.getPropertyValue("--bytes")));
    const keys = [...Array(Math.floor(from / columns)).fill("ArrowDown"), ...Array(from % columns).fill("ArrowRight")];
    for (const key of ["Home", ...keys, "Enter"]) await app.press(key, '.blocks [role="grid"]');
  } else if ("Member" in selection) {
    await activate(`.raft .member[data-member="${selection.Member}"] .member-name`);
  } else if ("Page" in selection) {
    await selectPage(app, selection.Page.Id);
  } else {
    await activate(`[data-metric="${selection.Metric}"]`);
  }
}

/** Clicks the key if the list shows it, and otherwise searches for it. */
async function selectKey(app: App, key: string, byKeyboard: boolean) {
  const row = `.key-row:not(.group):has([title="${key}"])`;
  if (!byKeyboard && (await app.has(row))) return app.click(row);
  await app.fill('[data-do="search-keys"]', key);
  await app.press("Home", '.key-tree [role="grid"]');
  await app.fill('[data-do="search-keys"]', "");
}

/** Moves down the rows of Bytes, and opens each, until an element matches. */
async function walkRows(app: App, wanted: string) {
  await app.press("Home", ".byte-rows");
  for (let rows = 0; !(await app.has(wanted)); rows++) {
    if (rows > 400) throw new Error(`no row leads to ${wanted}`);
    await app.press((await app.has('#selected-node[aria-expanded="false"]')) ? "ArrowRight" : "ArrowDown");
  }
}

/** Selects a line of a diff or a text, or else moves down the text in Details until the field is selected. */
async function selectField(app: App, path: string, byKeyboard: boolean) {
  const quoted = (text: string) => JSON.stringify(text);
  const inside = `[data-f=${quoted(path)}], [data-f^=${quoted(`${path}.`)}], [data-f^=${quoted(`${path}[`)}]`;
  const leaf = `:is(${inside}):not([aria-expanded]):visible`;
  if (await app.has(".byte-rows")) {
    if (!byKeyboard && (await app.has(`.byte-row${leaf}`))) return app.click(`.byte-row${leaf}`);
    await walkRows(app, `#selected-node${leaf}`);
    return app.press("Enter");
  }
  if (!(await app.has(`.main ${leaf}`)) && (await app.has('[data-do="expand-diff"]'))) await app.do("expand-diff");
  if (await app.has(`.main button${leaf}`))
    return byKeyboard ? app.press("Enter", `.main button${leaf}`) : app.click(`.main button${leaf}`);
  if (!byKeyboard && (await app.has(`.main ${leaf}`))) return app.click(`.main ${leaf}`);
  await app.showTab("detail");
  await app.press("Home", ".inspector .yaml");
  for (let rows = 0; !(await app.has(`.inspector .highlighted${leaf}`)); rows++) {
    if (rows > 400) throw new Error(`the text has no field ${path}`);
    await app.press("ArrowDown");
  }
}

/** Moves through the page map with the arrow keys, by rows and then by pages. */
async function selectPage(app: App, id: number) {
  const at = async () => Number(await app.attribute(".page-grid", "aria-valuenow"));
  await app.press("End", ".page-grid");
  for (const [key, sign] of [
    ["ArrowUp", 1],
    ["ArrowRight", -1],
  ] as const) {
    for (let moves = 0; moves < 400 && sign * ((await at()) - id) > 0; moves++) await app.press(key);
  }
}
