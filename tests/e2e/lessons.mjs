// Plays a sample of the lessons in the page, in every language; the native tests play them all. Each listed wrong answer is tried,
// rejected and undone. The sample is split over two test files so that they run in parallel.

import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { parse } from "yaml";
import { clock, close, enter, launch, open, soon, terminal, withOptions } from "./browser.mjs";

const DIR = new URL("../../static/lessons/", import.meta.url);
const LESSONS = await Promise.all(
  (await readdir(DIR)).filter((name) => name.endsWith(".yaml")).sort().map(async (name) => parse(await readFile(new URL(name, DIR), "utf8"))),
);
export const lessonById = (id) => LESSONS.find((lesson) => lesson.id === id);

before(launch);
after(close);

// Activates a button by mouse or keyboard.
async function press(page, selector, keys, timeout = 30_000) {
  const button = page.locator(selector).first();
  if (!keys) return button.click({ timeout });
  await button.focus({ timeout });
  await page.keyboard.press("Enter");
}

// Advances the panel to the engine's current step. The button may disappear mid-click when the lesson advances by itself.
async function readOn(page, keys) {
  const on = '.lesson [data-do="on"]:not([disabled])';
  while (await page.locator(on).count()) await press(page, on, keys, 1000).catch(() => {});
}

async function idle(page, n) {
  await page.waitForFunction((n) => /\$ $/.test(document.querySelector(`[data-term="${n}"]`)?.terminalText?.().trimEnd() + " "), n, { timeout: 60_000, polling: 50 });
}

// Selects an API server by its number or by the name of its process.
async function selectServer(page, server, keys) {
  const n = Number(/\d$/.exec(server)?.[0] ?? 1);
  await press(page, `.api-servers .seg button:nth-child(${n})`, keys);
  await page.waitForSelector(`.api-servers .seg button:nth-child(${n})[aria-pressed="true"]`);
}

export async function play(page, move, keys) {
  if (move === "continue") {
    await page.waitForSelector('.lesson [data-do="on"]:not([disabled])');
    await readOn(page, keys);
  } else if (typeof move === "string") {
    await enter(page, 1, move);
    await idle(page, 1);
  } else if ("answer" in move) {
    const option = `.lesson .opt[data-option="${move.answer}"]:not([disabled])`;
    for (let i = 0; i < 600 && !(await page.locator(option).count()); i++) {
      await readOn(page, keys);
      await page.evaluate(() => new Promise(requestAnimationFrame));
    }
    await press(page, option, keys);
    await page.waitForSelector(".lesson .opt.on");
  } else if ("line" in move) {
    await enter(page, move.terminal ?? 1, move.line);
    if (move.wait !== false) await idle(page, move.terminal ?? 1);
  } else if (move.member?.startsWith("kube-apiserver")) {
    await press(page, "[data-view=overview]", keys);
    await selectServer(page, move.member, keys);
    await press(page, `.api-servers [data-fault="${move.fault}"]`, keys);
    await page.waitForSelector(`.api-servers [data-fault="${move.fault}"]`, { state: "detached" });
  } else if ((move.hold ?? move.release) === "reflector") {
    await press(page, "[data-view=cache]", keys);
    if (move.process) await selectServer(page, move.process, keys);
    await press(page, '[data-do="hold-reflector"]', keys);
    await page.waitForSelector(`[data-do="hold-reflector"][aria-pressed="${"hold" in move}"]`);
  } else if (move.fault === "cut" || move.fault === "heal") {
    // The lessons cut or heal all links of one member, which is one action in the page.
    const [action, inverse] = move.fault === "cut" ? ["isolate", "reconnect"] : ["reconnect", "isolate"];
    await press(page, "[data-view=raft]", keys);
    await press(page, `.mem[data-member="${move.from}"] .disc`, keys);
    if (!(await page.locator(`[data-do="${inverse}-${move.from}"]`).count())) await press(page, `[data-do="${action}-${move.from}"]`, keys);
    await page.waitForSelector(`[data-do="${inverse}-${move.from}"]`, { state: "attached" });
  } else if ("member" in move) {
    await press(page, "[data-view=raft]", keys);
    const member = move.member === "leader" ? await page.locator('.mem[data-role="leader"]').getAttribute("data-member") : move.member;
    await press(page, `.mem[data-member="${member}"] .disc`, keys);
    await press(page, `[data-do="${move.fault}-${member}"]`, keys);
  } else if ("encryption" in move) {
    await press(page, "[data-view=encryption]", keys);
    if (move.server) await selectServer(page, move.server, keys);
    await press(page, ".enc .seg button:nth-child(2)", keys);
    await page.waitForSelector('[data-do="encryption-on"],[data-do="encryption-edit"]');
    if (await page.locator('[data-do="encryption-edit"][aria-pressed="false"]').count()) await press(page, '[data-do="encryption-edit"]', keys);
    await page.locator('.configuration [data-do="config"]').fill(move.encryption);
    await press(page, '[data-do="encryption-on"],[data-do="encryption-use"]', keys);
  } else if ("sleep" in move) {
    const until = (await clock(page)) + Number.parseFloat(move.sleep);
    while ((await clock(page)) < until) await page.evaluate(() => new Promise(requestAnimationFrame));
  } else throw new Error(`no way to do ${JSON.stringify(move)} in the page`);
}

export async function begin(lesson, locale, keys) {
  const opened = await open({ locale });
  await opened.page.locator("body").press("l");
  await choose(opened.page, lesson, keys);
  return opened;
}

async function choose(page, lesson, keys) {
  await press(page, `[data-lesson="${lesson.id}"]`, keys);
  await page.waitForSelector(".lesson-progress");
  await terminal(page, 1, /\$/);
  await hasten(page);
}

// There is no need to wait in real time.
async function hasten(page) {
  await withOptions(page, async () => {
    for (const value of ["1000", "10000"]) await page.selectOption("select.speed", value);
  });
}

async function leave(page, keys) {
  await press(page, '.lesson [data-do="leave"]', keys);
  await page.waitForSelector(".lesson", { state: "detached" });
  await page.waitForSelector(".lessons button");
}

// Returns the moves of a wrong answer for the step that rejects it. Its earlier moves match the solution.
function own(lesson, { step, moves }) {
  const before = lesson.solution.slice(0, step - 1).flat().map((move) => JSON.stringify(move));
  const rest = moves.slice(before.length);
  return rest.length > 0 ? rest : moves.slice(moves.findLastIndex((move) => before.includes(JSON.stringify(move))) + 1);
}

async function refused(page, lesson, wrong, keys) {
  for (const move of own(lesson, wrong)) await play(page, move, keys);
  await readOn(page, keys);
  await page.waitForSelector(`.lesson-progress[aria-valuenow="${wrong.step}"]`);
  const goal = page.locator(".lesson .goals li").nth(wrong.goal - 1);
  await soon(async () => assert.equal(await goal.getAttribute("data-met"), "false"));
}

// Undo the step.
async function again(page, keys) {
  const event = () => page.evaluate(() => Number(document.querySelector(".app").dataset.event));
  const before = await event();
  await press(page, '.lesson [data-do="again"]', keys);
  await soon(async () => assert.ok((await event()) < before));
  await idle(page, 1);
  await hasten(page);
}

// Defines tests for the lessons with these IDs. Each runs in every language, with its wrong answers divided among the languages.
export function lessons(ids, { keys = false } = {}) {
  for (const lesson of ids.map(lessonById)) {
    test(`lesson ${lesson.id}${keys ? ", by keyboard" : ""}`, async (t) => {
      const { page, context, errors } = await begin(lesson, "en-US", keys);
      for (const [turn, lang] of ["en", "ko", "ja"].entries()) {
        await t.test(lang, async () => {
          if (lang !== "en") {
            await page.selectOption("select.lang", lang);
            await choose(page, lesson, keys);
          }
          for (const [at, moves] of lesson.solution.entries()) {
            const here = lesson.refused.filter((wrong, n) => wrong.step === at + 1 && at > 0 && n % 3 === turn);
            for (const wrong of here) {
              await refused(page, lesson, wrong, keys);
              await again(page, keys);
            }
            for (const move of moves) await play(page, move, keys);
          }
          for (let n = 0; n < 2000 && !(await page.locator(".lesson .done").count()); n++) {
            await readOn(page, keys);
            await page.evaluate(() => new Promise(requestAnimationFrame));
          }
          assert.equal(await page.locator(".lesson .done").count(), 1, "the lesson is finished");
          assert.deepEqual(errors, []);
          await leave(page, keys);
        });
      }
      // The first step has no earlier state to return to.
      for (const wrong of lesson.refused.filter((wrong) => wrong.step === 1)) {
        await t.test("a wrong answer to the first step", async () => {
          await choose(page, lesson, keys);
          await refused(page, lesson, wrong, keys);
          await leave(page, keys);
        });
      }
      await context.close();
    });
  }
}
