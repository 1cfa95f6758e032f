// The documentation's example controller on the cluster in a tab. tests/conformance/suites/controller.sh builds it, and
// puts it and the real kubectl on the path.

import { execFile, spawn } from "node:child_process";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { expect } from "./support/fixtures";
import { test } from "./support/relay";

test("the controller's write appears, and delaying its watches produces a 409", async ({ open, relay }, { config }) => {
  const app = await open({ path: relay.page, realTime: true, view: "changes" });
  const options = {
    cwd: join(config.rootDir, "../../docs/examples/controller"),
    env: { ...process.env, KUBECONFIG: relay.kubeconfig, KUBECACHEDIR: dirname(relay.kubeconfig) },
  };
  const kubectl = (words: string) => promisify(execFile)("kubectl", words.split(" "), options);
  const setMessage = (text: string) => kubectl(`patch greeting hello --type merge -p {"spec":{"message":"${text}"}}`);
  await kubectl("apply -f crd.yaml");
  await kubectl("wait --for condition=Established -f crd.yaml");
  const controller = spawn("greeting-controller", options);
  const log = createInterface(controller.stderr)[Symbol.asyncIterator]();
  async function untilLogged(pattern: RegExp) {
    for (let line = await log.next(); !line.done; line = await log.next()) {
      if (pattern.test(line.value)) return line.value;
    }
    throw new Error(`the controller has exited without logging ${pattern}`);
  }

  try {
    await untilLogged(/Starting workers/);
    await kubectl("apply -f hello.yaml");
    await untilLogged(/Updated the status/);
    // The view moves to a new command when that arrives.
    await app.expectVisible('.changes [aria-label*="kubectl created Greeting hello"]');
    await app.do("commands");
    await app.click(app.locator(".command-list button", "greeting-controller #1"));
    await app.expectVisible('.changes [aria-label*="greeting-controller created ConfigMap hello"]');

    for (const tool of ["all-writes", "table"]) {
      await app.tool(tool);
    }
    await app.click(app.locator(".delays label", "greeting-controller"));
    await setMessage("Hi");
    // The watch delivers the second edit after the controller has handled the first.
    await app.enter("sleep 2; echo $((6 * 7))");
    await app.untilPrinted("42");
    await setMessage("Hey");
    // Without the delay, the first attempt would succeed.
    expect(await untilLogged(/generation=2/)).toContain("409 Conflict");
    await app.expectText(".writes", "greeting-controller lost a conflict on Greeting hello");
    await untilLogged(/Updated the status.*generation=3/);
  } finally {
    controller.kill();
  }
});
