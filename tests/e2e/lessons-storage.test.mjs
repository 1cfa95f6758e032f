import { test } from "node:test";
import { speed } from "./browser.mjs";
import { begin, lessonById, lessons, play } from "./lessons.mjs";

lessons(["apply", "revisions"], { keys: true });
lessons(["cache"]);

test("a step without goals opens its stage and continues with one click", async () => {
  const { page, context } = await begin(lessonById("apply"), "en-US");
  // Pause as a reader would, because traces are eventually evicted.
  await speed(page, "1000");
  const progress = (n) => page.waitForSelector(`.lesson-progress[aria-valuenow="${n}"]`);
  for (const move of lessonById("apply").solution[0]) await play(page, move, false);
  await page.click('.lesson [data-do="on"]');
  await progress(2);
  await page.waitForSelector('.payload[data-stage="http"]');
  await page.click('.lesson [data-do="on"]');
  await progress(3);
  await context.close();
});
