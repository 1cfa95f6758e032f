// Opening a snapshot of a real cluster: the views that show it, decryption, export, cancelling and damaged files.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { localFiles } from "./support/files";
import { JOURNEY, expect, test } from "./support/fixtures";

const recording = (name: string) => readFileSync(new URL(`../golden/snapshots/${name}`, import.meta.url));
const SNAPSHOT = gunzipSync(recording("kubernetes.db.gz"));
const SECRET = "/registry/secrets/shop/encrypted";
const OPEN = '[data-do="open-snapshot"]';

test("a snapshot is shown read-only, and its values can be decrypted and exported", JOURNEY, async ({ open }) => {
  const app = await open({ view: "storage" });
  await app.upload(OPEN, "backup.db", SNAPSHOT);
  await app.expectText('[data-cell="keys"]', "400");
  await app.expectText(".snapshot-bar", "Read-only");

  await app.showView("keys");
  await app.fill(".keys-view .prefix", SECRET);
  await app.click(app.locator(".key-row", SECRET));
  await app.expectText('[data-cell="snapshot-encrypted"]', "This value is encrypted");
  await app.do("snapshot-decrypt");
  await app.fill('[data-do="snapshot-config"]', recording("encryption.yaml").toString());
  expect((await app.download('[data-do="snapshot-export"]')).text).toBe(recording("secret.yaml").toString());
  await app.expectAccessible(".snapshot-bar");

  await app.showView("bytes");
  await expect(app.locator(".by")).toContainText("k8s:enc:aesgcm:v1:key1:");
  await app.expectAbsent('[data-do="tamper"]');
  await expect(app.page).toHaveURL(/#view=bytes$/);

  await app.showView("raft");
  await app.expectText(".snapshot-bar", "shows the simulated cluster, not backup.db");
  await app.do("snapshot-close");
  await app.showView("keys");
  await app.fill(".keys-view .prefix", "/shop/");
  await app.expectText(".headline-bar", /(?<!\d)0 keys match, at revision [1-9]/);
});

test("reading can be cancelled, and a damaged file names its page", async ({ open }) => {
  const app = await open({ view: "storage" });
  // The next worker gets no messages, so the page cannot settle until the reading is cancelled.
  await app.page.evaluate(() => {
    const Real = Worker;
    globalThis.Worker = class extends Real {
      override postMessage() {
        globalThis.Worker = Real;
      }
    };
  });
  const [chooser] = await Promise.all([app.page.waitForEvent("filechooser"), app.click(OPEN)]);
  await chooser.setFiles(localFiles({ "backup.db": SNAPSHOT }));
  await app.click('.snapshot-bar[data-state="reading"] [data-do="snapshot-close"]');
  await app.expectAbsent(".snapshot-bar");
  await app.upload(OPEN, "backup.db", SNAPSHOT.subarray(0, 50_000));
  await app.expectText('.snapshot-bar[data-state="failed"]', "page 12: the file is truncated");
});

test("gzip and k3s's zip open, and the terminal says what it queries", async ({ open }) => {
  const app = await open({ view: "storage" });
  await app.upload(OPEN, "cut.gz", recording("kubernetes.db.gz").subarray(0, -1));
  await app.expectText(".snapshot-bar", "truncated or corrupt");
  await app.expectAbsent('.terminal [role="note"]');
  for (const type of ["gz", "zip"]) {
    await app.drop(".listing", localFiles({ [`backup-${type}`]: recording(`kubernetes.db.${type}`) }));
    await app.expectText('.snapshot-bar[data-state="shown"]', `backup-${type}`);
    await app.expectText('[data-cell="keys"]', "400");
  }
  await app.expectText('.terminal:not(.inactive) [role="note"]', "simulated cluster, not the snapshot");

  // The current value of this Secret is encrypted.
  await app.select('[data-do="listing"]', "Unencrypted Secrets");
  await expect(app.locator(".listing li", "shop/rewritten")).toContainText("old revisions only");
  await app.click(app.locator(".listing button", "shop/rewritten"));
  expect((await app.download('[data-do="snapshot-export"]')).text).toContain("name: rewritten");
});

test("plaintext in free pages is reported for a snapshot, and is unknown for a simulated member", async ({ open }) => {
  const app = await open({ view: "storage" });
  await app.select('[data-do="listing"]', "Unencrypted Secrets");
  await app.expectText(".unused-space", "The contents of free pages are not modelled here");

  await app.upload(OPEN, "backup.db.gz", recording("plaintext-in-free-pages.db.gz"));
  await app.click(app.locator(".findings button", "2 plaintext copies of Secrets in unused space"));
  await app.expectText(".listing", "None in the stored revisions");
  await app.expectText(".unused-space", "Searched: 4 free pages");
  await expect(app.locator(".listing li", "secrets/default/s11")).toContainText("Page 5");
  await app.expectAccessible(".listing");
});
