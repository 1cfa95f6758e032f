// Writes, records, checks and hands out exercises in the editor.

import { parse, parseAllDocuments } from "yaml";
import type { App } from "./support/app";
import { LAPTOP, expect, test } from "./support/fixtures";
import { SMALL_EXERCISE, handoutLink, openEditor, unpack, writeAndHandOut, writeYaml } from "./support/teaching";
import { memberFault } from "./support/raft";

const field = (app: App, path: string) => app.locator(`[data-field="${path}"]`);
const exercises = (link: string) => parseAllDocuments(unpack(link)).map((document) => document.toJS());

async function addGoal(app: App, kind: string, goal: string, values: Record<string, string>) {
  await app.select('[data-do="goal-kind"]', kind);
  await app.do("add-goal");
  for (const [name, value] of Object.entries(values)) await app.fill(field(app, `${goal}.form.${name}`), value);
}

async function record(app: App, action: string, command: string, output: string) {
  await app.do(action);
  await app.expectVisible("[data-recording]");
  expect(await app.run(command)).toContain(output);
  await app.do("stop-recording");
}

test("an exercise is written, recorded, checked and handed out, apart from the teacher's cluster", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.run("kubectl create configmap mine");
  await openEditor(app);
  await app.fill(field(app, "title"), "<b>Colors</b>");
  await app.expectText(".lesson h2", /^<b>Colors<\/b>$/);
  await app.fill(field(app, "steps.0.solution.0"), "true");
  await app.do("check-exercise");
  await app.expectText('.exercise-problems[data-state="failed"]', "Step 1 › Goal 1 This is not met after the solution");
  await app.do("go-to-problem");
  await expect(app.locator(".exercise-goal .field-problem")).toBeFocused();

  await app.click('[data-cell="setup"] summary');
  await record(app, "record-setup", "kubectl create namespace shop", "shop created");
  await record(app, "record-solution", "kubectl create configmap demo --from-literal=color=red", "demo created");
  await app.expectVisible('.exercise-goal[data-met="true"]');

  // Recording a later step starts from the solution of the earlier ones.
  await app.do("add-step");
  const color = { resource: "cm", name: "demo", field: "data.colour", value: "blue" };
  await addGoal(app, "field", "steps.1.goals.0", color);
  await expect(app.locator('[id="steps.1.goals.0.form.name.offers"] [value="demo"]')).toBeAttached();
  await expect(app.locator('[id="steps.1.goals.0.form.name.offers"] [value="shop"]')).not.toBeAttached();
  await app.expectVisible('.exercise-goal[data-met="false"]');
  const patch = `kubectl patch configmap demo -p '{"data":{"color":"blue"}}'`;
  await record(app, "record-solution", patch, "demo patched");
  await app.do("check-exercise");
  await app.expectText('[data-problem="steps.1.text"]', "still the placeholder");
  await app.expectText('[data-problem="steps.1.goals.0"]', /This is not met.*has no "colour"/);
  await app.click('li:has-text("Goal 1") > [data-do="go-to-problem"]');
  await expect(field(app, "steps.1.goals.0.form.resource")).toBeInViewport({ ratio: 1 });
  await expect(app.locator('[data-problem="steps.1.goals.0"]')).toBeInViewport();
  await app.fill(field(app, "steps.1.text"), "Make it blue.");
  await app.fill(field(app, "steps.1.goals.0.form.field"), "data.color");
  await app.expectVisible('.exercise-goal[data-met="true"]');
  await app.do("add-hint");
  await app.expectVisible('.exercise-problems[data-state="incomplete"]:not(:has(li))');
  await app.fill(field(app, "steps.1.hints.0"), "no");
  await app.do("check-exercise");
  await app.expectVisible('.exercise-problems[data-state="passed"]');
  await app.expectAccessible();

  await app.do("hand-out");
  await app.expectAbsent('[data-cell="unchecked"]');
  await app.act(app.locator('[data-choose="with-hints"]').uncheck());
  await app.expectAccessible();
  await app.do("create-handout");
  await app.expectVisible('[data-cell="qr-code"]');
  await app.expectAccessible();
  const { text } = await app.download('[data-do="download-teachers-copy"]');
  const full = parse(text, { version: "1.1" });
  const { solution, hints } = full.steps[1];
  expect([full.setup[0], solution, hints]).toEqual(["kubectl create namespace shop", [patch], ["no"]]);
  for (const step of full.steps) for (const key of ["hints", "solution"]) delete step[key];
  for (const step of full.steps) delete step.goals[0].form;
  expect(exercises(await handoutLink(app))).toStrictEqual([{ ...full, hide_solutions: true }]);
  await app.do("close-handout");

  await app.showView("keys");
  await app.do("own");
  await app.expectAbsent('[data-cell="preview"]');
  expect(await app.run("kubectl get configmaps -o name")).toContain("configmap/mine");
  expect(await app.terminal()).not.toContain("configmap/demo");
  await app.reload();
  await openEditor(app);
  await expect(field(app, "title")).toHaveValue("<b>Colors</b>");
});

test("the YAML and the form stay in step, and only valid assignments are handed out", async ({ app, open }) => {
  const link = await writeAndHandOut(app, SMALL_EXERCISE);
  expect(exercises(link)).toStrictEqual([{ ...parse(SMALL_EXERCISE), hide_solutions: true }]);
  const learner = await open({ path: link });
  await learner.expectText(".lesson h2", /^Store a ConfigMap$/);

  const invalid = `# Week 1\n${SMALL_EXERCISE}minutes: 500\n`;
  await writeYaml(app, invalid);
  await app.expectVisible('.exercise-problems [data-line="10"]');
  await app.fill(field(app, "id"), "apply");
  expect((await app.download('[data-do="download-draft"]')).text).toBe(invalid.replace("first-key", "apply"));
  await app.do("hand-out");
  await app.do("create-handout");
  await app.expectText(".handout [role=alert]", /has errors.*line 10: minutes/);
  await app.do("close-handout");

  await writeYaml(app, SMALL_EXERCISE.replace("first-key", "apply"));
  await app.select('[data-do="draft-source"]', "apply");
  await app.do("new-draft");
  await expect(field(app, "id")).toHaveValue("apply-2");
  await app.do("hand-out");
  await app.expectText('[data-cell="unchecked"]', "has not passed Check");
  const listed = await app.locator(".handout fieldset:nth-of-type(2) code").allInnerTexts();
  expect(listed.slice(0, 4)).toEqual(["tour", "apply", "apply-challenge", "revisions"]);
  const [draft, builtIn] = await app.locator('[data-choose="apply"]').all();
  await app.act(draft.check());
  await app.act(builtIn.check());
  await app.do("create-handout");
  await app.expectText(".handout [role=alert]", "Two exercises have the ID");
  await app.act(draft.uncheck());
  await app.do("create-handout");
  const [copy, original] = exercises(await handoutLink(app));
  expect({ ...copy, id: "apply" }).toStrictEqual(original);
  for (const answers of ["solution", "also", "refused"]) expect(original).not.toHaveProperty(answers);
});

test("commands, controls and selections are recorded as actions", async ({ open }) => {
  const app = await open(LAPTOP);
  await openEditor(app);
  await writeYaml(app, "{format: 1, id: a, title: A, world: {kube: false}, steps: [{text: B}]}");
  await app.do("record-actions");
  await app.expectVisible("[data-recording]");
  await app.run("etcdctl put /a 1");
  await app.showView("raft");
  await memberFault(app, "m1", "isolate");
  for (const member of ["m3", "m2"]) await app.click(`.raft .member[data-member="${member}"] .member-name`);
  await app.do("back-to-editor");
  await app.do("stop-recording");
  const cut = (to: string) => ({ fault: "cut", from: "m1", to, both: true });
  expect(parse((await app.download('[data-do="download-draft"]')).text).steps[0].actions).toEqual([
    { run: "etcdctl put /a 1", requests: [{ verb: "put", target: "/a 1", body: expect.any(String), status: "OK" }] },
    { control: [cut("m2"), cut("m3")], pause: "5s" },
    { find: { member: "m2" }, text: "Select the right member" },
  ]);
  await app.click('.lesson [data-offer="run"]');
  await app.expectVisible('.lesson [data-offer="control"]');
  expect(await app.state("revision"), "the preview starts again from an empty store").toBe(2);
  await app.fill(field(app, "steps.0.actions.2.text"), "Select m2");
  await app.do("check-exercise");
  await app.expectVisible('.exercise-problems[data-state="passed"]');
});

test("a challenge is written in the form, and tried in the preview", async ({ open }) => {
  const app = await open(LAPTOP);
  await openEditor(app);
  const goal = `{text: C, cel: 'key("/b") != null'}`;
  const world = "world: {kube: false}, setup: [etcdctl put /a blue]";
  await writeYaml(app, `{format: 1, id: a, title: A, ${world}, steps: [{text: B, goals: [${goal}]}]}`);
  await app.click(field(app, "steps.0.challenge"));
  await app.click('[data-cell="recap"] summary');
  for (const action of ["add-value", "add-keep", "add-point"]) await app.do(action);
  for (const [path, value] of Object.entries({
    "steps.0.goals.0.now": '{size(keys("/"))} keys',
    "steps.0.goals.1.text": "Which color?",
    "steps.0.goals.1.enter": 'key("/a").text',
    "steps.0.keep.0.text": "It stays",
    "steps.0.keep.0.cel": 'key("/a") != null',
    "recap.points.0": "Keys have values.",
  })) {
    await app.fill(field(app, path), value);
  }
  await app.expectText('.lesson [data-cell="reading"]', "Now: 1 keys");
  await app.expectAccessible();
  await app.run("etcdctl del /a");
  await app.expectText('[data-cell="loss"]', "Since: etcdctl del /a");
  await app.do("go-back");
  await app.run("etcdctl put /b 1");
  await app.fill('[data-do="value"]', "blue");
  await app.do("check");
  await app.do("on");
  await app.expectText(".lesson .recap", "Keys have values.");
});

test("a handout without solutions reveals no value, and a challenge shows its deadline", async ({ app, open }) => {
  const fields = "challenge: true, deadline: 90s, world: {kube: false}";
  const exercise = `{format: 1, id: a, title: A, ${fields}, steps: [{text: B, goals: [{text: C, enter: revision}]}]}`;
  const learner = await open({ path: await writeAndHandOut(app, exercise) });
  await learner.expectText('[data-cell="deadline"]', "Time limit: 90 seconds");
  await learner.expectVisible('[data-do="value"]');
  await learner.expectAbsent('[data-do="solution"]');
});

test("a rejected command, a value and a challenge pass the check without any YAML", async ({ open }) => {
  const app = await open(LAPTOP);
  await openEditor(app);
  await app.do("add-step");
  await record(app, "record-actions", "kubectl create configmap demo", "already exists");
  await expect(field(app, "steps.1.actions.0.fails")).toBeChecked();
  await app.expectText('[data-cell="judged"]', "POST /api/v1/namespaces/default/configmaps 409");
  const key = "/registry/configmaps/default/demo";
  await addGoal(app, "value", "steps.1.goals.0", { key });
  await app.fill(field(app, "steps.1.text"), "Create it again.");
  await app.do("add-step");
  await app.fill(field(app, "steps.2.text"), "Try an invalid name.");
  await app.click(field(app, "steps.2.challenge"));
  await addGoal(app, "key", "steps.2.goals.0", { key });
  await addGoal(app, "rejected", "steps.2.goals.1", { resource: "configmap" });
  await app.do("check-exercise");
  await app.expectText('[data-problem="steps.2.solution"]', "The goals need a solution");
  await record(app, "record-solution", "kubectl create cm Demo", "Invalid value");
  await expect(app.locator('.exercise-goal[data-met="true"]')).toHaveCount(2);
  await app.do("check-exercise");
  await app.expectVisible('.exercise-problems[data-state="passed"]');
});
