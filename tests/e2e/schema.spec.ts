// Validates exercises against the published JSON Schema. The lesson crate's tests compare the schema with the parser.

import { test as base, expect } from "@playwright/test";
import { Ajv2020, type ValidateFunction } from "ajv/dist/2020.js";
import { parse } from "yaml";
import { JOURNEY } from "./support/fixtures";
import { readExercises } from "./support/lessons";
import { SMALL_EXERCISE } from "./support/teaching";

const test = base.extend<{ validate: ValidateFunction }>({
  validate: async ({ request }, use) =>
    use(new Ajv2020().compile(await (await request.get("lesson.schema.json")).json())),
});

test("the built-in lessons and the templates conform to the schema", JOURNEY, ({ validate }) => {
  for (const [name, text] of [...readExercises("lessons"), ...readExercises("templates")]) {
    validate(parse(text));
    expect(validate.errors, name).toBeNull();
  }
});

test("the schema accepts the smallest exercise, and rejects mistakes", ({ validate }) => {
  const small = parse(SMALL_EXERCISE);
  expect(validate(small)).toBe(true);
  const mistakes = [
    { id: "First key" },
    { steps: [] },
    { steps: [{ text: "a", goal: [] }] },
    { setup: [{ fault: "cut" }] },
  ];
  for (const mistake of mistakes) expect(validate({ ...small, ...mistake }), JSON.stringify(mistake)).toBe(false);
});
