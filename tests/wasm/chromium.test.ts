// For each seed, the engine in Chromium produces the same output, stored bytes and traces as the native program.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { chromium } from "@playwright/test";
import { DEFAULT_CONFIG, HEAD, Op, type ScriptRequest, type ScriptResult } from "../../web/js/messages";
import { type Exports, jsonBody } from "../../web/js/worker/engine";

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
after(() => browser.close());

const SEEDS = Number(process.env.SEEDS ?? 200);
// Every fourth seed runs a Pod in a full cluster; the others use a bare API server with one, three or five etcd
// members.
const whole = {
  members: 3,
  controllers: true,
  script: `cat > p.yaml <<E
apiVersion: v1
kind: Pod
metadata: {name: dnsutils}
spec:
  containers:
  - {name: d, image: d, command: [sleep, "3600"]}
E
kubectl apply -f p.yaml
kubectl wait --for=condition=Ready pod/dnsutils --timeout=60s
kubectl get po -o wide; kubectl get events
etcdctl get --prefix "" --keys-only | grep dnsutils
etcdctl get --prefix "" | sha256sum
`,
  shows: /pod\/dnsutils condition met/,
};
const bare = {
  controllers: false,
  script: `kubectl create configmap dns --from-literal=ttl=30 && kubectl label configmap dns tier=net
kubectl get configmap dns -o yaml; kubectl run dnsutils --image=d
etcdctl endpoint status -w table; kubectl delete configmap dns
etcdctl get --prefix "" | sha256sum
`,
  shows: /configmap\/dns labeled/,
};
// Every seventh also has the kubeadm profile, and leader election if it has controllers.
const world = (seed: number) => ({
  ...(seed % 4 === 1 ? whole : { ...bare, members: [1, 3, 5][seed % 3] }),
  kubeadm: seed % 7 === 0,
});

const sha256 = (bytes: Buffer) => createHash("sha256").update(bytes).digest("hex");

// Returns the native program's output and the hash of its traces.
async function natively(seed: number, folder: string) {
  const file = join(folder, `${seed}.jsonl`);
  const printed = await new Promise((resolve, reject) => {
    const { members, controllers, kubeadm, script } = world(seed);
    const args = ["run", "--seed", seed, "--members", members, "--nodes", Number(controllers), "--trace", file, "-"];
    if (!controllers) args.push("--controllers", "off");
    if (kubeadm) args.push("--profile", "kubeadm");
    if (kubeadm && controllers) args.push("--leader-elect");
    const child = execFile(process.env.ETCDSCOPE!, args.map(String), (error, out) =>
      error ? reject(error) : resolve(out),
    );
    child.stdin!.end(script);
  });
  const traces = await readFile(file);
  await rm(file);
  return { printed, traces: sha256(traces) };
}

test(`a cluster is the same in Chromium and natively, for ${SEEDS} seeds`, async () => {
  const page = await browser.newPage();
  await page.route("**/*", (route) =>
    route.request().url().endsWith(".wasm")
      ? route.fulfill({ path: process.env.ENGINE_WASM, contentType: "application/wasm" })
      : route.fulfill({ body: "", contentType: "text/html" }),
  );
  await page.goto("http://localhost/");
  const module = await page.evaluateHandle(() => WebAssembly.compileStreaming(fetch("/engine.wasm")));

  async function inChromium(seed: number) {
    const { members, controllers, kubeadm, script } = world(seed);
    const profile = kubeadm ? "kubeadm" : "basic";
    const config = { seed, members, nodes: Number(controllers), controllers, leader_elect: kubeadm && controllers };
    const request = [
      Op.Script,
      ...jsonBody<ScriptRequest>({ config: { ...DEFAULT_CONFIG, ...config, profile }, script }),
    ];
    const response = await page.evaluate(
      async ({ module, request, head }) => {
        const x = (await WebAssembly.instantiate(module, {})).exports as unknown as Exports;
        const ptr = x.alloc(request.length);
        new Uint8Array(x.memory.buffer, ptr, request.length).set(request);
        const packed = BigInt.asUintN(64, x.call(ptr, request.length));
        const bytes = new Uint8Array(x.memory.buffer, Number(packed >> 32n), Number(packed & 0xffff_ffffn));
        const { output, traces }: ScriptResult = JSON.parse(new TextDecoder().decode(bytes.subarray(head)));
        return {
          output,
          hash: [...new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(traces)))],
        };
      },
      { module, request, head: HEAD },
    );
    return { printed: response.output, traces: Buffer.from(response.hash).toString("hex") };
  }

  const folder = await mkdtemp(join(tmpdir(), "etcdscope-"));
  try {
    const pending = [];
    for (let seed = 1; seed <= SEEDS; seed++) {
      for (let next: number = seed + pending.length; next <= SEEDS && pending.length < availableParallelism(); next++) {
        pending.push(natively(next, folder));
      }
      const shown = await inChromium(seed);
      assert.match(shown.printed, world(seed).shows);
      assert.deepEqual(shown, await pending.shift(), `seed ${seed}`);
    }
  } finally {
    await rm(folder, { recursive: true });
  }
});
