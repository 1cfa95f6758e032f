// The Encryption view must agree with the bytes in etcd.

import { RESTART_MS } from "./support/app";
import { JOURNEY, LAPTOP, expect, test } from "./support/fixtures";

const HEADLINE = '[data-cell="headline"]';

test("the followed write can be read from the disk, until it is covered and written again", async ({ open }) => {
  const app = await open({ ...LAPTOP, view: "encryption" });
  const value = ".stored-value:first-child";
  await app.expectText(value, /pods.*Plaintext.*image can be read/s);
  await app.run("kubectl apply -f web.yaml");
  await app.expectText(HEADLINE, "Encryption is off.");
  await expect(app.locator(".disk-lines .highlighted")).toHaveText(["nginx:1.29"]);
  expect(await app.text(".encryption")).not.toContain("matches the configuration");
  await app.enableEncryption();
  await app.expectText(value, /deployments.default.web.*nginx:1.29.*does not encrypt this resource/s);
  await app.run("kubectl run solo --image=nginx:1.29");
  await app.expectText(".stored-value:has-text('solo')", /Encrypted.*image cannot be read without the key/s);
});

test("stored values are shown side by side, with the bytes that etcd has", JOURNEY, async ({ open }) => {
  const app = await open({ ...LAPTOP, view: "encryption" });
  const [first, second] = [1, 2].map((n) => `.stored-value:nth-child(${n})`);
  await app.run("kubectl create secret generic s1 --from-literal=password=hoge");
  await app.expectText(first, /secrets.default.s1.*Plaintext.*password can be read/s);
  await app.enableEncryption();
  await app.expectText(HEADLINE, "Encryption is on for configmaps, pods, secrets.");
  await app.run("kubectl create secret generic s2 --from-literal=password=piyo");
  await app.expectText(second, /secrets.default.s2.*Encrypted.*password cannot be read/s);
  const marked = async (selector: string) => (await app.locator(selector).allTextContents()).join("");
  expect(await marked(`${first} .highlighted`)).toBe("hoge");
  expect(await marked(`${second} .value-prefix`)).toBe("k8s:enc:aescbc:v1:key1:");
  expect(await marked(`${second} .highlighted`)).not.toContain("piyo");

  const get = "etcdctl get /registry/secrets/default/s2 -w json | jq -r '.kvs[0].value'";
  const stored = Buffer.from(await app.run(get, 2), "base64")
    .toString("latin1")
    .replace(/[^ -~]/g, "·");
  const lines = await app
    .locator(`${second} .disk-lines code`)
    .evaluateAll((all) => all.map((line) => ({ at: Number(line.dataset.at), text: line.textContent! })));
  expect(lines.length).toBeGreaterThanOrEqual(3);
  for (const { at, text } of lines) expect(text).toBe(stored.slice(at, at + text.length));

  // Any other key can be chosen, and an empty search returns to the automatic choice.
  const choose = async (search: string) => {
    await app.click(`${first} [data-do="choose-value"]`);
    await app.locator(`${first} input`).pressSequentially(search);
    await app.press("Enter");
  };
  await choose("/registry/namespaces/default");
  await app.expectText(first, /namespaces.default.*Plaintext/s);
  await choose("/absent");
  await app.expectText(first, "does not exist");
  await choose("");
  await app.expectText(first, /secrets.default.s1.*Plaintext/s);
  await app.run("kubectl get secret s1 -o yaml | kubectl replace -f -");
  await app.expectText(first, /secrets.default.s1.*Encrypted/s);
  await app.expectAccessible();
});

test("encryption is enabled, all objects are rewritten, and the key is rotated", async ({ open }) => {
  const app = await open({ view: "encryption" });
  // The effect is previewed first.
  await app.do("configuration");
  await app.expectText(".configuration", "A proposal, not in force.");
  await app.expectText('[data-do="encryption-draft"] tr', /secrets\s+k8s:enc:aescbc:v1:key1:\s+writes and reads/);
  await app.enableEncryption();
  await app.expectText(".configuration-text", "writes and reads k8s:enc:aescbc:v1:key1:");
  await app.tool("rotation");
  await app.showTab("detail");
  // Existing values remain plaintext until they are rewritten.
  await app.expectText(".stored tr", /configmaps\s+k8s\\0\s+\d+\s+○ readable/);

  const rotate = async (step: string) => {
    await app.do(`rotate.${step}`);
    await (step === "rewrite" ? app.finish() : app.advance(RESTART_MS));
  };
  await rotate("rewrite");
  await app.expectText(".stored tr", /configmaps\s+k8s:enc:aescbc:v1:key1:\s+\d+\s+✓/);
  await rotate("add");
  await app.expectText(".configuration-text", "reads only k8s:enc:aescbc:v1:key2:");
  await rotate("promote");
  await app.expectText(".configuration-text", "writes and reads k8s:enc:aescbc:v1:key2:");
  // The page shows how many values would be lost by removing the old key now.
  await app.expectText(".rotation", /✕ \d+ values? would become unreadable/);
  // While etcd is down that is unknown, so no step is offered.
  await app.showView("raft");
  for (const member of ["m1", "m2", "m3"]) {
    await app.do(`crash-${member}`);
  }
  await app.showView("encryption");
  await app.expectText(HEADLINE, "Unknown: no etcd member is running.");
  await app.expectText(".rotation", "Cannot check which values still need it.");
  await app.expectAbsent(".rotation button:enabled");
  await app.do("restart-members");
  await app.advanceTo(".rotation", /✕ \d+ values? would become unreadable/);
  await app.advance(RESTART_MS);
  await rotate("rewrite");
  await app.expectText(".stored tr", /configmaps\s+k8s:enc:aescbc:v1:key2:\s+\d+\s+✓/);
  expect(await app.text(".stored")).not.toContain("key1");
  await rotate("remove");
  await app.expectText(".rotation li[aria-current]", "Add key3");
  await app.expectAbsent('.stored tbody tr:has-text("✕")');

  // etcd agrees.
  const get = "etcdctl get /registry/configmaps/kube-system/kube-root-ca.crt --print-value-only | head -c 23";
  expect(await app.run(get, 2)).toBe("k8s:enc:aescbc:v1:key2:");
});
