// Helpers for the tests of the teacher's tools.

export const SMALL_EXERCISE = `format: 1
id: first-key
title: Store a ConfigMap
steps:
- text: Create a ConfigMap named demo.
  goals:
  - text: Its key exists
    cel: key("/registry/configmaps/default/demo") != null
`;

// Opens the exercise editor from any view of a wide window.
export async function openEditor(page) {
  if (!(await page.locator(".app.teach-editor, .app.teach-results").count())) await page.click('[data-do="teach"]');
  await page.click('.teach-tabs [data-teach="editor"]');
  await page.waitForSelector(".exercise-yaml .cm-content");
}

// Replaces the open draft, and waits until it has been validated.
export async function writeYaml(page, yaml) {
  await page.click(".exercise-yaml .cm-content");
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(yaml);
  await validated(page);
}

export const validated = (page) => page.waitForSelector('.exercise-problems:not([data-state="validating"])', { timeout: 60_000 });

// Hands out an exercise with its hints and without its solutions, and returns the link. The editor stays open.
export async function writeAndHandOut(page, yaml) {
  await openEditor(page);
  await writeYaml(page, yaml);
  await page.click('[data-do="hand-out"]');
  await page.click('[data-do="create-handout"]');
  const link = await page.inputValue('[data-cell="handout-link"]', { timeout: 60_000 });
  await page.click('[data-do="close-handout"]');
  return link;
}
