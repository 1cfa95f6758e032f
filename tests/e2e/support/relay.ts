// Runs `etcdscope serve --page` for a test.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test as base } from "./fixtures";

export interface Relay {
  /** The link that starts the cluster. */
  page: string;
  kubeconfig: string;
  /** Sends a request to the API server, as the program "my-operator". Resolves at the head of the response. */
  send(method: string, path: string, body?: object): Promise<IncomingMessage>;
  stop(): void;
}

export const test = base.extend<{ relay: Relay }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern
  relay: async ({}, use, { config }) => {
    const dir = mkdtempSync(join(tmpdir(), "etcdscope-"));
    const flags = ["--dir", dir, "--page", join(config.rootDir, "../../dist"), "--profile", "kubeadm"];
    const server = spawn(process.env.ETCDSCOPE!, ["serve", ...flags], { stdio: ["ignore", "pipe", "inherit"] });
    const ready = await createInterface(server.stdout)[Symbol.asyncIterator]().next();
    const { page, kubeconfig, apiservers } = JSON.parse(ready.value!);
    const [ca, cert, key] = ["ca.crt", "client.crt", "client.key"].map((name) => readFileSync(join(dir, name)));
    const headers = { authorization: "Bearer etcdscope-admin", "user-agent": "my-operator/1.0" };
    const send: Relay["send"] = async (method, path, body) => {
      const sent = request(apiservers[0] + path, { method, headers, ca, cert, key, agent: false });
      return (await once(sent.end(body && JSON.stringify(body)), "response"))[0];
    };
    await use({ page, kubeconfig, send, stop: () => server.kill() });
    server.kill();
    rmSync(dir, { recursive: true });
  },
});
