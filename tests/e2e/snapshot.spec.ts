// Opening a snapshot of a real cluster: the views that show it, decryption, export, comparison and damaged files.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { App } from "./support/app";
import { localFiles } from "./support/files";
import { JOURNEY, expect, test } from "./support/fixtures";

const recording = (name: string) => readFileSync(new URL(`../golden/snapshots/${name}`, import.meta.url));
const SNAPSHOT = gunzipSync(recording("kubernetes.db.gz"));
const SECRET = "/registry/secrets/shop/encrypted";
const openItem = (app: App) => app.viewMenuItem("open-snapshot");

test("a snapshot is shown read-only, and its values can be decrypted and exported", JOURNEY, async ({ open }) => {
  const app = await open({ view: "storage" });
  await app.upload(await openItem(app), "backup.db", SNAPSHOT);
  await app.expectText('[data-cell="keys"]', "400");
  await app.expectText(".snapshot-bar", "Read-only");

  await app.showView("keys");
  await app.fill('[data-do="search-keys"]', SECRET);
  await app.click(app.locator(".key-row", SECRET));
  await app.expectText('[data-cell="snapshot-encrypted"]', "This value is encrypted");
  await app.do("snapshot-decrypt");
  await app.fill('[data-do="snapshot-config"]', recording("encryption.yaml").toString());
  expect((await app.download('[data-do="snapshot-export"]')).text).toBe(recording("secret.yaml").toString());
  await app.expectAccessible(".snapshot-bar");

  await app.showView("bytes");
  await expect(app.locator(".by")).toContainText("k8s:enc:aesgcm:v1:key1:");
  await app.do("tools");
  await expect(app.locator(".tool-menu [data-menu]")).toHaveText(["Stored key", "Request", "Your own bytes"]);
  await app.press("Escape");
  await expect(app.page).toHaveURL(/#view=bytes$/);

  await app.showView("raft");
  await app.expectText(".snapshot-bar", "shows the simulated cluster, not backup.db");
  await app.do("snapshot-close");
  await app.showView("keys");
  await app.fill('[data-do="search-keys"]', "/shop/");
  await app.expectText(".view-headline", /(?<!\d)0 keys match, at revision [1-9]/);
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
  const item = await openItem(app);
  const [chooser] = await Promise.all([app.page.waitForEvent("filechooser"), app.click(item)]);
  await chooser.setFiles(localFiles({ "backup.db": SNAPSHOT }));
  await app.click('.snapshot-bar[data-state="reading"] [data-do="snapshot-close"]');
  await app.expectAbsent(".snapshot-bar");
  await app.upload(await openItem(app), "backup.db", SNAPSHOT.subarray(0, 50_000));
  await app.expectText('.snapshot-bar[data-state="failed"]', "page 12: the file is truncated");
});

test("gzip and k3s's zip open, and the terminal says what it queries", async ({ open }) => {
  const app = await open({ view: "storage" });
  await app.upload(await openItem(app), "cut.gz", recording("kubernetes.db.gz").subarray(0, -1));
  await app.expectText(".snapshot-bar", "truncated or corrupt");
  await app.expectAbsent('.terminal [role="note"]');
  for (const type of ["gz", "zip"]) {
    await app.drop(".storage", localFiles({ [`backup-${type}`]: recording(`kubernetes.db.${type}`) }));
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
  await app.click('.tabbed-detail .segmented :text("Space")');
  await app.select('[data-do="listing"]', "Unencrypted Secrets");
  await app.expectText(".unused-space", "The contents of free pages are not modelled here");

  await app.upload(await openItem(app), "backup.db.gz", recording("plaintext-in-free-pages.db.gz"));
  await app.click(app.locator(".finding", "2 plaintext copies of Secrets in unused space"));
  await app.expectText(".listing", "None in the stored revisions");
  await app.expectText(".unused-space", "Searched: 4 free pages");
  await expect(app.locator(".listing li", "secrets/default/s11")).toContainText("Page 5");
  await app.expectAccessible(".listing");
});

const OUTCOME = '[data-cell="snapshot-outcome"]';

/** Opens Tuesday's snapshot, in which the namespace shop has been deleted, with its keys. */
async function openTuesday(app: App) {
  await app.upload(await openItem(app), "tuesday.db.gz", recording("tuesday.db.gz"));
  await app.do("snapshot-decrypt");
  await app.fill('[data-do="snapshot-config"]', recording("two-keys.yaml").toString());
}

test("two snapshots are compared, and the deleted objects are exported", async ({ open }) => {
  const app = await open({ view: "storage" });
  await openTuesday(app);
  await app.do("snapshot-compare");
  await app.upload('[data-do="compare-file"]', "notes.txt", "not a database");
  await app.expectText(OUTCOME, "notes.txtCannot read this file");
  await app.do("snapshot-compare");
  await app.upload('[data-do="compare-file"]', "monday.db.gz", recording("monday.db.gz"));
  await app.expectText(".view-headline", /objects were deleted.*monday.db.gz, revision \d+ → tuesday.db.gz/s);
  await app.click(app.locator(".differences button", "data.password"));
  await app.expectText(".differences .fields", "*** (after)");
  await app.do("show-secrets");
  await app.expectText(".differences .fields", btoa("api-2"));
  await app.expectAccessible(".main");

  await app.click('[aria-label="Export ConfigMap app"]');
  const { text } = await app.download('[data-do="export-objects"]');
  expect(text.match(/^kind: .*/gm)).toHaveLength(20);
  expect(text).toContain("mode: fast");
  await app.expectText(OUTCOME, "A volume's data is not in etcd");

  await app.do("snapshot-compare");
  await app.fill("#compare-revision", "1");
  await app.do("compare-revision");
  await app.expectText(".view-headline", "0 objects were deleted, 0 changed");
  await app.do("end-comparison");
  await app.expectVisible(".storage");
});

test("a search finds deleted keys, and Encryption says which keys are in use", async ({ open }) => {
  const app = await open({ view: "storage" });
  await openTuesday(app);
  await app.showView("keys");
  await app.fill('[data-do="search-keys"]', "secrets/shop");
  await app.expectText('[data-cell="deleted-keys"]', "3 deleted keys match");
  await app.click(app.locator(".deleted-keys button", "shop/db"));
  expect((await app.download('[data-do="snapshot-export"]')).text).toContain("resourceVersion");
  expect((await app.download('[data-do="export-objects"]')).text).not.toContain("resourceVersion:");
  await app.expectAccessible(".main");

  await app.showView("encryption");
  await expect(app.locator('[data-cell="census"] tr', "key1")).toContainText("Still needed. 1 cannot be read.");
  await app.expectText('[data-cell="stored-versions"]', "Rewrite 1 before you remove v1beta1.");
  await app.expectAccessible(".main");
});

/** Opens a snapshot with its keys in the Encryption view, and returns the row that has a text. */
async function keyRow(app: App, file: string, config: string, text: string) {
  await app.upload(await openItem(app), file, recording(file));
  await app.do("snapshot-decrypt");
  await app.fill('[data-do="snapshot-config"]', recording(config).toString());
  await app.showView("encryption");
  await expect(app.locator('[data-cell="census"]')).not.toContainText("No value uses it.");
  return app.locator('[data-cell="census"] tr', text);
}

test("a key with colons in its name is still needed", async ({ open }) => {
  const app = await open({ view: "storage" });
  const row = await keyRow(app, "colons-in-key-name.zip", "colons-in-key-name.json", "aescbckey");
  await expect(row).toContainText(/aescbckey-2026-03-01T10:11:12Z.*Still needed\./s);
});

test("keys under a second etcd prefix are counted, and make an export incomplete", async ({ open }) => {
  const app = await open({ view: "storage" });
  const row = await keyRow(app, "two-prefixes.db.gz", "two-prefixes.yaml", "/openshift.io/");
  await expect(row).toContainText(/k8s:enc:aescbc:v1:1.*Still needed\./s);
  await app.expectText('[data-cell="census"]', "2 etcd keys are outside Kubernetes' prefix");

  await app.showView("keys");
  await app.fill('[data-do="search-keys"]', "shop");
  await app.download(app.locator('[data-do="export-objects"]', "Export the namespace shop"));
  await app.expectText(OUTCOME, /The export is incomplete: 2 values.*\/openshift\.io\/routes\/shop\//s);
});
