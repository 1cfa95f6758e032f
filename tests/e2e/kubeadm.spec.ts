// The default cluster: stopping a host, and the notice about a static Pod that is down.

import { expect, LAPTOP, test } from "./support/fixtures";

const MANIFEST = "/etc/kubernetes/manifests/etcd-2.yaml";
const OUTAGES = '[data-cell="outages"]';
const HOST = '[data-host="cp1"]';

test("a broken manifest is reported, and a host stops its processes together", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.run(`sed -i s/snapshot-count/oops/ ${MANIFEST}`);
  await app.advanceTo(OUTAGES, /m2 is down: flag provided but not defined: -oops\s+\/var\/log\/etcd-2.log/);
  await app.clusterPanel("processes");
  await app.expectText(HOST, /kube-apiserver, m1.*no member can gather a quorum.*No API server is left/s);
  await app.click(`${HOST} button`);
  await app.expectText(".picture-server", "stopped");
  await app.expectAccessible();
  await app.click(`${HOST} button`);
  await app.expectText(`${HOST} button`, "Stop host");
  await app.do("close-panel");
  await app.run(`sed -i s/oops/snapshot-count/ ${MANIFEST}`);
  await app.advanceUntil(async () => !(await app.has(OUTAGES)));
});

test("a restart that fails says why at its button, each time", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.run(`etcdctl put a b; sed -i s/snapshot-count/oops/ ${MANIFEST}; sleep 20`);
  for (const close of [() => app.press("Escape"), () => app.click(".fault-failure button")]) {
    await app.click('[data-member="m2"] [data-do="member"]');
    const button = await app.box('[data-fault="restart"]');
    await app.click('[data-fault="restart"]');
    await app.expectText(".fault-failure", /m2 has failed to start\.\s+flag provided but not defined: -oops/);
    const message = await app.box(".fault-failure");
    const gap = Math.max(message.y - button.y - button.height, button.y - message.y - message.height);
    expect([Math.round(message.x - button.x), Math.round(gap)]).toEqual([0, 4]);
    await app.expectAccessible(".fault-failure");
    await close();
    await app.expectAbsent(".fault-failure");
  }
  await app.expectText('[data-tab="editor"]', "etcd-2.log");
});

test("a single control plane starts with one click, and explains a missing mount", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.clusterPanel("new");
  await app.do("single-control-plane");
  expect(await app.run("kubectl get nodes -o name | xargs")).toBe("node/cp1 node/node-1");
  await app.run("sed -i 's#/etc/kubernetes/pki/tokens#/srv/tokens#' /etc/kubernetes/manifests/kube-apiserver.yaml");
  await app.advanceTo(OUTAGES, /because it cannot see \/srv\/tokens.csv/);
  await app.expectAccessible();
});

test("a pasted command with backslashes runs whole, on the host and in etcd's Pod", async ({ app }) => {
  const command = "echo a \\\nb \\\nc";
  await app.paste(command);
  await app.type("\n");
  expect(await app.terminal()).toContain("echo a \\\n> b \\\n> c\na b c\n");
  await app.enter("sleep 3\necho d \\\ne");
  expect(await app.finish()).toMatch(/\nd e$/);
  await app.paste("true\necho h \\\ni\n");
  await app.finish();
  expect(await app.terminal()).toContain("$ echo h \\\n> i\nh i\n");
  await app.type("echo f \\\n");
  await app.type("g\n");
  expect(await app.finish()).toMatch(/\nf g$/);
  await app.enter("kubectl -n kube-system exec -it etcd-cp1 -- sh");
  await app.paste(`${command} $PWD`);
  await app.type("\n");
  await app.type("exit\n");
  await app.finish();
  // The Pod's continuation prompts can arrive after Enter.
  expect(await app.terminal()).toMatch(/\n(> )*a b c \/\nsh-5.2# exit\n/);
});

test("the Raft view makes no claims across separate clusters", async ({ app }) => {
  await app.run("etcdctl snapshot save b; etcdutl snapshot restore b --data-dir /srv/new");
  await app.run("sed -i 's#path: /var/lib/etcd$#path: /srv/new#' /etc/kubernetes/manifests/etcd.yaml; sleep 15");
  await app.run("etcdctl put a b");
  await app.showView("raft");
  await app.expectText(".view-headline", "2 separate clusters");
  await app.expectText(".raft-detail", "only in the cluster that received it");
  await expect(app.locator(".raft-figure")).not.toContainText(/steps down|stale/i);
});
