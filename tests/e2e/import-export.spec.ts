// Exporting and importing clusters, corrupt files, and recovery from an engine panic.

import { JOURNEY, expect, test } from "./support/fixtures";

const GET = "etcdctl get /kept --print-value-only";

test("a cluster can be exported and imported", JOURNEY, async ({ app }) => {
  const importFile = (contents: Buffer | string) => app.upload('[data-do="import"]', "cluster.etcdscope", contents);
  const undo = () => app.click(".notice .button:not(.quiet)");
  await app.run("etcdctl put /kept yes; echo text > note.txt");
  await app.clusterPanel("file");
  const { bytes } = await app.download('[data-do="export"]');

  // A new cluster has neither the key nor the file, and the reset can be undone.
  await app.clusterPanel("new");
  await app.do("reset");
  expect(await app.terminal()).not.toContain("OK");
  expect(await app.run(`${GET}; ls; echo done`)).not.toMatch(/yes|note.txt/);
  await undo();
  expect(await app.terminal()).not.toContain("done");
  expect(await app.run(`${GET}; echo done`)).toBe("yes\ndone");
  await app.clusterPanel("file");
  await importFile(bytes);
  expect(await app.terminal()).not.toContain("done");
  expect(await app.run(`${GET}; cat note.txt`)).toBe("yes\ntext");

  // A corrupt file is rejected with a reason, and the cluster keeps running.
  const damaged = Buffer.from(bytes);
  damaged[bytes.length >> 1] ^= 1;
  await importFile(damaged);
  await app.expectText(".notices", "the saved cluster is damaged: its checksum is wrong");
  await importFile("a picture of a cat");
  await app.expectText(".notices", "this is not a saved cluster");
  await importFile(bytes.subarray(0, 1000));
  await app.expectText(".notices", "the saved cluster is damaged");
  expect(await app.run("cat note.txt")).toBe("text");

  // An import can be undone too.
  await app.run("etcdctl put /kept later");
  await app.click(".notice.left .quiet");
  await importFile(bytes);
  await undo();
  await app.expectAbsent(".notice");
  expect(await app.run(GET)).toBe("later");
});

/** Makes the engine trap on any command (operation 1) that contains "offending". */
function trapOnOffending() {
  WebAssembly.Instance = new Proxy(WebAssembly.Instance, {
    construct(Instance, [module, imports]) {
      const { exports } = new Instance(module, imports);
      const call = (pointer: number, length: number) => {
        const request = new Uint8Array((exports.memory as WebAssembly.Memory).buffer, pointer, Math.min(length, 200));
        const offends = request[0] === 1 && new TextDecoder().decode(request).includes("offending");
        if (offends) throw new WebAssembly.RuntimeError("unreachable");
        return (exports.call as CallableFunction)(pointer, length);
      };
      return { exports: { ...exports, call } };
    },
  });
}

test("a panic is reported and the cluster recovers", async ({ open }) => {
  const app = await open({ inWorker: trapOnOffending });
  await app.run("etcdctl put /kept yes");
  await app.enter("echo offending");
  const report = /seed 1, event \d+: .*unreachable; last inputs: etcdctl put \/kept yes \| echo offending/;
  await app.expectText(".notice", report);
  // The terminal is restored to its state before the command.
  expect(await app.terminal()).toMatch(/OK\n~ \$$/);
  expect(await app.run(GET)).toBe("yes");
});
