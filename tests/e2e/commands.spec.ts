// A command as a whole: its headline, its phase and the list of commands. Native tests check what they say.

import { PRIMARY } from "./support/app";
import { expect, test } from "./support/fixtures";
import { currentScreen, expectRequest, OUTCOME, step } from "./support/stepping";

const configMap = (name: string, data: string) =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n${data}\n`;

test("a file with a slip opens on its objects, and the error leads to its line", async ({ app }) => {
  await app.writeFile("shop.yaml", `${configMap("one", "data: {a: b}")}---\n${configMap("two", "dta: {a: b}")}`);
  await app.run("kubectl apply -f shop.yaml");
  await app.expectText(OUTCOME, /kubectl apply -f shop.yaml\s+1 of 2 objects failed\. 1 created\./);
  expect(await currentScreen(app)).toBe("client");
  await expectRequest(app, /^POST configmaps .* 400$/);

  await app.press("Enter", app.locator("button.request", /POST.*201/));
  await expectRequest(app, /^POST configmaps .* 201$/);
  expect(await currentScreen(app)).toBe("client");
  await expect(app.locator("button.request", /POST.*201/)).toBeFocused();
  await step(app);
  expect(await currentScreen(app)).toBe("request");
  await app.do("back");

  await app.do("show-line");
  await expect(app.locator(".cm-content")).toBeFocused();
  await app.page.keyboard.type("#");
  await app.expectText(".cm-line", "#dta: {a: b}");
});

test("stepping through a file can skip to its next object", async ({ app }) => {
  await app.writeFile("two.yaml", `${configMap("one", "")}---\n${configMap("two", "")}`);
  await app.openFile("two.yaml");
  await step(app, () => app.click(PRIMARY));
  await app.expectText(".conclusion", /ConfigMap default\/one/);
  await step(app, () => app.do("next-object"));
  await app.expectText(".conclusion", /ConfigMap default\/two/);
  await expect(app.locator('[data-do="next-object"]')).toHaveCount(0);
});

test("a second apply opens on its merge, and Commands leads back to the first", async ({ app }) => {
  await app.writeFile("color.yaml", configMap("color", "data: {color: teal, size: large}"));
  await app.run("kubectl apply -f color.yaml");
  await app.run("sed -i 's/, size: large//' color.yaml; kubectl apply -f color.yaml");
  await app.expectText('[data-cell="merge"] tbody tr', /data\.size\s*large\s*absent\s*large\s*deletes it/);

  await app.run("kubectl get podz");
  await app.expectText(OUTCOME, /doesn't have a resource type "podz"/);
  await app.do("commands");
  await app.press("Enter", app.locator(".command-list button", "Created ConfigMap default/color"));
  await app.expectText(OUTCOME, /Created ConfigMap default\/color/);
  await expect(app.locator('[data-do="commands"]')).toBeFocused();
  await expect(app.locator(".command-list")).toHaveCount(0);
});

test("the views of writes and the editor stay on the last write, until Commands chooses another", async ({ app }) => {
  await app.run("kubectl apply -f db-password.yaml");
  await app.expectText(".cm-content", "correct horse battery staple");
  await expect(app.locator(".cm-content")).not.toBeFocused();
  await app.run("kubectl create configmap later");
  await app.run("kubectl get pods");
  await app.expectText(OUTCOME, "kubectl get pods");
  for (const view of ["changes", "bytes", "raft", "keys"]) {
    await app.showView(view);
    await app.expectText(OUTCOME, "kubectl create configmap later");
    await expect(app.locator('[data-cell="instead"]')).toHaveCount(0);
  }

  await app.do("commands");
  await app.click(app.locator(".command-list button", "db-password.yaml"));
  await app.expectText(".version-panel h2", "db-password");
  await app.click(app.locator(".key-row", "later"));
  await app.expectText('[data-cell="instead"]', "Showing another key");
  await app.showView("changes");
  await app.expectText(OUTCOME, "kubectl apply -f db-password.yaml");
  await app.expectText(".write-panel h2", "Secret db-password");
  await app.expectAccessible(".main");
});

test("a call that is not about keys is drawn as its members, and a snapshot as its file", async ({ app }) => {
  await app.run('pkill -STOP -f "name.m3"; etcdctl endpoint health --cluster');
  await expect(app.locator(".reach .member-cell")).toHaveText(["Healthy", "Healthy", "Not completed"]);
  await expect(app.locator(".reach-line.broken")).toHaveText("Range ✕");
  await app.expectAbsent(".stop");
  await app.expectAccessible(".overview");

  await app.run("etcdctl snapshot save s.db");
  await expect(app.locator(".reach .member-cell")).toHaveText([/^revision \d+$/]);
  await app.expectText('[data-cell="file"]', "s.db");
  await app.run("etcdutl snapshot restore s.db --data-dir new");
  await expect(app.locator('[data-cell="file"]')).toHaveText([/^s\.db/, /^new.*New cluster of 1 member/]);
});
