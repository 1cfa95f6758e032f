// Envelope encryption with the KMS plugin, and tampering with stored values.

import { PRIMARY } from "./support/app";
import { expect, test } from "./support/fixtures";
import { expectRequest, expectStage, showStages, stepTo } from "./support/stepping";

const SEED = '[data-cell="kms-seed"]';

test.beforeEach(async ({ app }) => {
  await app.showView("encryption");
  await app.tool("kms");
  await app.do("kms-on");
  await app.advanceTo(SEED, /key-1/);
  await app.run("until kubectl create secret generic db --from-literal=password=piyo; do sleep 1; done");
});

test("a key is rotated, and writes outlast the plugin by at most three minutes", async ({ app }) => {
  const skipMinute = async () => {
    const before = await app.state("now");
    await app.do("kms-wait");
    expect((await app.state("now")) - before).toBeGreaterThanOrEqual(60e9);
    expect(await app.terminal()).toMatch(/sleep 60\n~ \$$/);
    await app.expectAbsent(".app.paused");
    await app.expectAbsent(PRIMARY);
  };
  await app.do("kms-rotate");
  await app.expectText('[data-kek="key-1"]', "1 value is lost");
  await skipMinute();
  await app.expectText(SEED, "key-2");
  await app.do("kms-rewrite");
  await app.finish();
  await app.expectVisible('[data-kek="key-2"] td.numeric:text-is("1")');
  await app.expectAccessible();

  await app.do("kms-toggle");
  await app.expectText('[data-cell="kms-state"]', "not running");
  for (let i = 0; i < 3; i++) await skipMinute();
  await app.expectText(SEED, "has expired");
  expect(await app.run("kubectl get secret db -o jsonpath={.data.password}")).toBe("cGl5bw==");
  await app.showView("overview");
  await expectRequest(app, /GET secrets\/db/);
  expect(await app.run("kubectl create secret generic late")).toContain("encryptedDEKSource");

  // The error contains a hash that is wider than its column.
  await expectRequest(app, /POST secrets/);
  await stepTo(app, "transformer");
  const overflow = (selector: string) => app.element(selector).evaluate((e) => e.scrollWidth - e.clientWidth);
  await app.expectText(".summary-body .err", "sha256");
  expect(await overflow(".summary-body .err")).toBe(0);
  await showStages(app);
  await app.expectText(".payload-body .results", "sha256");
  expect(await overflow(".payload-body .results")).toBe(0);
});

test("a tampered value fails at Decrypt until it is restored", async ({ app }) => {
  const showStoredKey = async () => {
    await app.showView("bytes");
    await app.tool("stored");
  };
  await showStoredKey();
  await app.fill(".by .prefix", "/registry/secrets/default/db");
  await app.press("Enter");
  await app.expectText(".byte-row", /keyID.*key-1/s);
  await app.tool("tamper");
  await app.expectAccessible();
  const offset = await app.locator('[data-do="tamper-offset"]').inputValue();
  await app.do("tamper-flip");
  await app.advanceTo('[data-cell="tamper-effect"]', /authentication tag/);
  expect(await app.text('[data-cell="tamper-effect"] b')).toBe(`Changed the byte at ${offset}.`);

  await app.do("tamper-read");
  await expectStage(app, "authz");
  await stepTo(app, "decrypt");
  await app.expectText(".summary-body .err", "cipher: message authentication failed");
  await showStages(app);
  await expect(app.element(".key-chain")).toHaveText(/KEK key-1.*Seed [0-9a-f]{12}…Cache hit/);
  await app.expectAccessible();

  await showStoredKey();
  await app.do("tamper-restore");
  await app.advanceTo(".layer-bar", /Decrypted/);
});
