// The Encryption view must agree with the bytes in etcd.

import { RESTART_MS } from "./support/app";
import { JOURNEY, LAPTOP, expect, test } from "./support/fixtures";

test("stored values are shown side by side, with the bytes that etcd has", JOURNEY, async ({ open }) => {
  const app = await open({ ...LAPTOP, view: "encryption" });
  const [first, second] = [1, 2].map((n) => `.stored-value:nth-child(${n})`);
  await app.run("kubectl create secret generic s1 --from-literal=password=hoge");
  await app.expectText(first, /secrets.default.s1.*Plaintext.*data.password/s);
  await app.enableEncryption();
  await app.expectText(".encryption .summary", "use aescbc with key1");
  await app.run("kubectl create secret generic s2 --from-literal=password=piyo");
  await app.expectText(second, /secrets.default.s2.*Encrypted.*provider.*key name.*ciphertext/s);
  const marked = async (selector: string) => (await app.locator(selector).allTextContents()).join("");
  expect(await marked(`${first} .letters .highlighted`)).toBe("hoge");
  expect(await marked(`${second} .letters .magic`)).toBe("k8s:enc:aescbc:v1:key1:");
  expect(await marked(`${second} .letters .highlighted`)).not.toContain("hoge");

  const get = "etcdctl get /registry/secrets/default/s2 -w json | jq -r '.kvs[0] | .mod_revision, .value'";
  const [revision, base64] = (await app.run(get, 2)).split("\n");
  const stored = Buffer.from(base64, "base64");
  await app.expectText(second, new RegExp(`Revision ${revision}, ${stored.length}.B`));
  const rows = await app.cells(`${second} tr:has(.digits)`);
  expect(rows.length).toBeGreaterThanOrEqual(6);
  for (const [offset, digits] of rows) {
    const start = Number.parseInt(offset, 16);
    expect(digits.replaceAll(" ", "")).toBe(stored.toString("hex", start, start + 8));
  }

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
  await app.click('.encryption .segmented :text("Configuration")');
  await app.expectText('[data-do="encryption-draft"] tr', /secrets\s+k8s:enc:aescbc:v1:key1:/);
  await app.enableEncryption();
  await app.expectText(".configuration-text", "writes and reads k8s:enc:aescbc:v1:key1:");
  await app.click('.encryption .segmented :text("Key rotation")');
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
  await app.expectText(".headline-bar", "Unknown: no etcd member is running.");
  await app.expectText(".rotation", "Cannot check which values still need it.");
  await app.expectAbsent(".rotation button:enabled");
  await app.do("restart-members");
  await app.advanceTo(".rotation", /✕ \d+ values? would become unreadable/);
  await app.advance(RESTART_MS);
  await rotate("rewrite");
  await app.expectText(".stored tr", /configmaps\s+k8s:enc:aescbc:v1:key2:\s+\d+\s+✓/);
  expect(await app.text(".stored")).not.toContain("key1");
  await rotate("remove");
  await app.expectText(".rotation li.next", "Add key3");
  await app.expectAbsent('.stored tbody tr:has-text("✕")');

  // etcd agrees.
  const get = "etcdctl get /registry/configmaps/kube-system/kube-root-ca.crt --print-value-only | head -c 23";
  expect(await app.run(get, 2)).toBe("k8s:enc:aescbc:v1:key2:");
});
