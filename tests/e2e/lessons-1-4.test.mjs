import { test } from "node:test";
import { speed } from "./browser.mjs";
import { LESSONS, begin, lessons, play } from "./lessons.mjs";

lessons(1, 4);

test("a step without goals opens its stage and continues with one click", async () => {
  const { page, context } = await begin(LESSONS[0], "en-US");
  // Pause as a reader would, because traces are eventually evicted.
  await speed(page, "1000");
  const progress = (n) => page.waitForSelector(`.lesson-progress[aria-valuenow="${n}"]`);
  for (const move of LESSONS[0].solution[0]) await play(page, move, false);
  await page.click('.lesson [data-do="on"]');
  await progress(2);
  await page.waitForSelector('.payload[data-stage="http"]');
  await page.click('.lesson [data-do="on"]');
  await progress(3);
  await context.close();
});
