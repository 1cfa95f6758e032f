// The default cluster: stopping a host, and the notice about a static Pod that is down.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { violations } from "./axe.mjs";
import { close, enter, launch, open, soon } from "./browser.mjs";

before(launch);
after(close);

test("a broken manifest is reported, and a host stops its processes together", async () => {
  const { page, context, errors } = await open({ width: 1366, height: 650 });
  const text = (selector, pattern) => soon(async () => assert.match(await page.innerText(selector), pattern));
  const manifest = "/etc/kubernetes/manifests/etcd-2.yaml";
  await enter(page, 1, `sed -i s/snapshot-count/oops/ ${manifest}`);
  await text('[data-cell="outages"]', /m2 is down: flag provided but not defined: -oops\s+\/var\/log\/etcd-2.log/);
  await page.click('[data-panel="cluster"]');
  await text('[data-host="cp1"]', /kube-apiserver, m1[^]*no member can gather a quorum[^]*No API server is left/);
  await page.click('[data-host="cp1"] button');
  await text(".diagram .api-server", /stopped[^]*cp1/);
  assert.deepEqual(await violations(page), []);
  await page.click('[data-host="cp1"] button');
  await text('[data-host="cp1"] button', /Stop host/);
  await page.click('[data-do="close-panel"]');
  await enter(page, 1, `sed -i s/oops/snapshot-count/ ${manifest}`);
  await page.waitForSelector('[data-cell="outages"]', { state: "detached" });
  assert.deepEqual(errors, []);
  await context.close();
});
