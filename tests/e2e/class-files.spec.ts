// The page and `etcdscope grade` read folders and archives with separate code, which has to agree.

import { readdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { strToU8, zipSync } from "fflate";
import { localDirectory, native } from "./support/files";
import { expect, test } from "./support/fixtures";

test("the page and the command line list the same files with the same reasons", async ({ open }) => {
  const { stdout: good } = await native("lesson", "solve", "static/lessons/01-apply.yaml", "--learner", "Ann");
  const text = strToU8("not a result");
  const inner = zipSync({ "a.json": text });
  const renamed = (zip: Uint8Array, from: string, to: string) =>
    Buffer.from(Buffer.from(zip).toString("latin1").replaceAll(from, to), "latin1");
  const directory = localDirectory({
    "class.ZIP": zipSync({ "김/r.json": strToU8(good), Z: { "inner.zip": inner }, "__MACOSX/a": text }),
    "bomb.zip": zipSync({ "big.json": new Uint8Array(65 << 20) }, { level: 1 }),
    "cut.zip": inner.subarray(0, 60),
    "checksum.zip": renamed(zipSync({ "../bad": text, fine: strToU8("{}") }, { level: 0 }), "result", "Result"),
    "empty.json": "",
    "empty.zip": zipSync({}),
    "exercise.yaml": "id: mine",
    "same-path.zip": renamed(zipSync({ first: text, other: strToU8("{}") }), "other", "first"),
    "unmarked-utf8.zip": renamed(zipSync({ "caf__.json": text }), "caf__", "caf\xc3\xa9"),
  });
  renameSync(localDirectory({ "again.json": good, "more.zip": inner, ".DS_Store": "" }), join(directory, "late"));

  const app = await open({ path: "#teach=results" });
  await app.drop(
    ".teachers-copies",
    readdirSync(directory).map((name) => join(directory, name)),
  );
  const { stdout } = await native("grade", directory);
  expect(stdout).toMatch(/^late\/again.json,Ann,/m);
  expect(stdout).toMatch(/^..\/bad,.*could not be read.*^café.json,.*^fine,.*^first,.*^first,/ms);
  expect((await app.download('[data-do="export-csv"]')).text).toBe(`\ufeff${stdout}`);
});
