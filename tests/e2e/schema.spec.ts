// Validates exercises against the published JSON Schema.

import { test as base, expect } from "@playwright/test";
import { Ajv2020, type ValidateFunction } from "ajv/dist/2020.js";
import { readFileSync, readdirSync } from "node:fs";
import { parse } from "yaml";
import { JOURNEY } from "./support/fixtures";
import { readExercises } from "./support/lessons";
import { SMALL_EXERCISE } from "./support/teaching";

const PUBLISHED = new URL("../../crates/app/lesson/tests/published/", import.meta.url);

const test = base.extend<{ validate: ValidateFunction }>({
  validate: async ({ request }, use) =>
    use(new Ajv2020().compile(await (await request.get("lesson.schema.json")).json())),
});

test(
  "the built-in lessons, the templates and every release's exercise conform to the schema",
  JOURNEY,
  ({ validate }) => {
    const published = readdirSync(PUBLISHED).map((version) => [
      version,
      readFileSync(new URL(`${version}/exercise.yaml`, PUBLISHED), "utf8"),
    ]);
    for (const [name, text] of [...readExercises("lessons"), ...readExercises("templates"), ...published]) {
      validate(parse(text));
      expect(validate.errors, name).toBeNull();
    }
  },
);

test("the schema accepts the smallest exercise, and rejects mistakes", ({ validate }) => {
  const small = parse(SMALL_EXERCISE);
  expect(validate(small)).toBe(true);
  const mistakes = [
    { id: "First key" },
    { steps: [] },
    { steps: [{ text: "a", goal: [] }] },
    { setup: [{ fault: "cut" }] },
    { setup: [{ fault: "explode", member: "m1" }] },
    { setup: [{ sleep: "1s", line: "ls" }] },
    { setup: [{ pause: "Go" }] },
    { world: { members: 9 } },
    { title: { fr: "Titre" } },
    { steps: [{ text: "a", stage: { view: "nowhere" } }] },
    { steps: [{ text: "a", goals: [{ text: "b" }] }] },
    { steps: [{ actions: [{ run: "ls", wrong: [] }] }] },
    { steps: [{ actions: [{ find: { key: "/a" } }] }] },
    { steps: [{ text: "a", predict: { question: "b", options: ["c"], right: 1 } }] },
  ];
  for (const mistake of mistakes) expect(validate({ ...small, ...mistake }), JSON.stringify(mistake)).toBe(false);
});
