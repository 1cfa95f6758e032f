// Worlds as files, and what happens to bad ones; a panic of the engine.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { close, enter, open, soon, terminal } from "./browser.mjs";

after(close);

const openFile = async (page, buffer) => {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click('[data-do="import"]')]);
  await chooser.setFiles({ name: "world.etcdscope", mimeType: "application/octet-stream", buffer });
};

test("a world is one file", async () => {
  const { page, context, errors } = await open();
  await enter(page, 1, "etcdctl put /kept yes; echo text > note.txt");
  await terminal(page, 1, /OK/);
  await page.locator('.rail [data-panel="world"]').click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.click('[data-do="export"]')]);
  const file = await readFile(await download.path());

  // A new world has neither; the file brings both back.
  await page.click('[data-do="reset"]');
  await page.waitForFunction(() => !/OK/.test(document.querySelector('[data-term="1"]').terminalText()));
  await terminal(page, 1, /\$/);
  await enter(page, 1, "etcdctl get /kept --print-value-only; ls; echo done");
  assert.ok(!/yes/.test(await terminal(page, 1, /\ndone/)));
  // Whoever did not mean it goes back.
  await page.click(".notice .btn");
  await page.waitForFunction(() => !/done/.test(document.querySelector('[data-term="1"]').terminalText()));
  await terminal(page, 1, /\$/);
  await enter(page, 1, "etcdctl get /kept --print-value-only; echo done");
  await terminal(page, 1, /yes\ndone/);
  await openFile(page, file);
  await page.waitForFunction(() => !/done/.test(document.querySelector('[data-term="1"]').terminalText()));
  await terminal(page, 1, /\$/);
  await enter(page, 1, "etcdctl get /kept --print-value-only; cat note.txt");
  await terminal(page, 1, /yes\ntext/);

  // A damaged file is refused with the reason; the world goes on.
  const damaged = Buffer.from(file);
  damaged[file.length >> 1] ^= 1;
  await openFile(page, damaged);
  await page.waitForFunction(() => /the saved world is damaged: its checksum is wrong/.test(document.querySelector(".notices").textContent));
  await openFile(page, Buffer.from("a picture of a cat"));
  await page.waitForFunction(() => /this is not a saved world/.test(document.querySelector(".notices").textContent));
  await openFile(page, file.subarray(0, 1000));
  await page.waitForFunction(() => /the saved world is damaged/.test(document.querySelector(".notices").textContent));
  await enter(page, 1, "cat note.txt; echo on");
  await terminal(page, 1, /text\non/);

  // The world that a file replaces is kept too.
  await enter(page, 1, "etcdctl put /kept later");
  await terminal(page, 1, /OK/);
  await page.click(".notice.left .tool");
  await openFile(page, file);
  await page.click(".notice .btn");
  await page.waitForSelector(".notice", { state: "detached" });
  await enter(page, 1, "etcdctl get /kept --print-value-only");
  await terminal(page, 1, /\nlater/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a panic is told and the world goes on", async () => {
  const { page, context } = await open({
    // A call that brings this word ends as a trap does.
    worker: () => {
      const Real = WebAssembly.Instance;
      WebAssembly.Instance = function (module, imports) {
        const real = new Real(module, imports).exports;
        const call = (ptr, len) => {
          const asked = new TextDecoder().decode(new Uint8Array(real.memory.buffer, ptr, Math.min(len, 200)));
          if (asked.includes("offending")) throw new WebAssembly.RuntimeError("unreachable");
          return real.call(ptr, len);
        };
        return { exports: { ...real, call } };
      };
    },
  });
  await enter(page, 1, "etcdctl put /kept yes");
  await terminal(page, 1, /OK/);
  await page.waitForTimeout(600); // a checkpoint is taken
  await enter(page, 1, "echo offending");
  await soon(async () => assert.match(await page.textContent(".notice"), /seed 1, event \d+: .*unreachable; last inputs: etcdctl put \/kept yes \| echo offending/));
  // The screen is that of the world before the command.
  await terminal(page, 1, /OK\n~ \$$/);
  await enter(page, 1, "etcdctl get /kept --print-value-only");
  await terminal(page, 1, /\nyes/);
  await context.close();
});
