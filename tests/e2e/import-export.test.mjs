// Exporting and importing clusters, corrupt files, and recovery from an engine panic.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { close, enter, open, soon, terminal } from "./browser.mjs";

after(close);

const openFile = async (page, buffer) => {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click('[data-do="import"]')]);
  await chooser.setFiles({ name: "world.etcdscope", mimeType: "application/octet-stream", buffer });
};

test("a cluster can be exported and imported", async () => {
  const { page, context, errors } = await open();
  await enter(page, 1, "etcdctl put /kept yes; echo text > note.txt");
  await terminal(page, 1, /OK/);
  await page.locator('[data-panel="cluster"]').click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.click('[data-do="export"]')]);
  const file = await readFile(await download.path());

  // A new cluster has neither the key nor the file; the import restores both.
  await page.click('[data-do="reset"]');
  await page.waitForFunction(() => !/OK/.test(document.querySelector('[data-term="1"]').terminalText()));
  await terminal(page, 1, /\$/);
  await enter(page, 1, "etcdctl get /kept --print-value-only; ls; echo done");
  assert.ok(!/yes/.test(await terminal(page, 1, /\ndone/)));
  // The reset can be undone.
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

  // A corrupt file is rejected with a reason, and the cluster keeps running.
  const damaged = Buffer.from(file);
  damaged[file.length >> 1] ^= 1;
  await openFile(page, damaged);
  await page.waitForFunction(() => /the saved cluster is damaged: its checksum is wrong/.test(document.querySelector(".notices").textContent));
  await openFile(page, Buffer.from("a picture of a cat"));
  await page.waitForFunction(() => /this is not a saved cluster/.test(document.querySelector(".notices").textContent));
  await openFile(page, file.subarray(0, 1000));
  await page.waitForFunction(() => /the saved cluster is damaged/.test(document.querySelector(".notices").textContent));
  await enter(page, 1, "cat note.txt; echo on");
  await terminal(page, 1, /text\non/);

  // An import can be undone too.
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

test("a panic is reported and the cluster recovers", async () => {
  const { page, context } = await open({
    // Simulate a trap for any request that contains "offending".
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
  // The terminal is restored to its state before the command.
  await terminal(page, 1, /OK\n~ \$$/);
  await enter(page, 1, "etcdctl get /kept --print-value-only");
  await terminal(page, 1, /\nyes/);
  await context.close();
});
