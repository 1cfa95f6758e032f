// Validates exercises against the published JSON Schema. The lesson crate's tests compare the schema with the parser.

import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { test } from "node:test";
import Ajv from "ajv/dist/2020.js";
import { parse } from "yaml";
import { PAGE } from "./browser.mjs";
import { SMALL_EXERCISE } from "./teach.mjs";

const validate = new Ajv().compile(await (await fetch(`${PAGE}lesson.schema.json`)).json());

test("the built-in lessons and the templates conform to the schema", async () => {
  for (const folder of ["lessons", "templates"]) {
    const dir = new URL(`../../static/${folder}/`, import.meta.url);
    for (const name of (await readdir(dir)).filter((name) => name.endsWith(".yaml"))) {
      assert.ok(validate(parse(await readFile(new URL(name, dir), "utf8"))), `${name}: ${JSON.stringify(validate.errors)}`);
    }
  }
});

test("the schema accepts the smallest exercise, and rejects mistakes", () => {
  const small = parse(SMALL_EXERCISE);
  assert.ok(validate(small));
  for (const mistake of [{ id: "First key" }, { steps: [] }, { steps: [{ text: "a", goal: [] }] }, { setup: [{ fault: "cut" }] }]) {
    assert.ok(!validate({ ...small, ...mistake }), JSON.stringify(mistake));
  }
});
