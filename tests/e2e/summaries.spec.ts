// Overview's summaries: they fit a laptop in every language, link fields, and work with a keyboard and a screen reader.

import type { App } from "./support/app";
import { LAPTOP, expect, test } from "./support/fixtures";
import {
  expectRequest,
  CONCLUSION,
  OUTCOME,
  STAGES,
  currentScreen,
  selectPhase,
  step,
  stepTo,
} from "./support/stepping";

const CREATE = "kubectl create configmap settings --from-literal=color=teal";

interface Situation {
  /** Runs commands, of which the last makes the request. */
  run(app: App): Promise<unknown>;
  /** Matches the request's name in Recent requests. */
  request: RegExp;
  /** Whether the request reaches the database file. */
  stored?: boolean;
}

async function runAll(app: App, ...lines: string[]) {
  for (const line of lines) await app.run(line);
}

const SITUATIONS: Record<string, Situation> = {
  "creating the sample Pod": {
    run: (app) => app.run("kubectl apply -f dnsutils.yaml"),
    request: /^POST pods .* 201$/,
    stored: true,
  },
  "reading an encrypted Secret": {
    async run(app) {
      await app.showView("encryption");
      await app.enableEncryption();
      await app.showView("overview");
      await runAll(
        app,
        "kubectl create secret generic db --from-literal=password=hunter2",
        "kubectl get secret db -o yaml",
      );
    },
    request: /^GET secrets\/db .* 200$/,
  },
  "labelling a ConfigMap": {
    run: (app) => runAll(app, CREATE, "kubectl label configmap settings owner=alice"),
    request: /^PATCH configmaps\/settings .* 200$/,
    stored: true,
  },
  "a delete with a finalizer": {
    run: (app) =>
      runAll(
        app,
        CREATE,
        `kubectl patch configmap settings -p '{"metadata":{"finalizers":["example.com/backup"]}}'`,
        "kubectl delete configmap settings --wait=false",
      ),
    request: /^DELETE configmaps\/settings .* 200$/,
    stored: true,
  },
  "a conflict": {
    run: (app) =>
      runAll(
        app,
        `${CREATE}; kubectl get configmap settings -o yaml > old.yaml; kubectl label configmap settings owner=alice`,
        "kubectl replace -f old.yaml",
      ),
    request: /^PUT configmaps\/settings .* 409$/,
  },
  "an invalid Deployment": {
    run: (app) =>
      runAll(
        app,
        "kubectl create deployment web --image=nginx --dry-run=client -o yaml | sed 's/^      app: web/      app: db/' > web.yaml",
        "kubectl apply -f web.yaml",
      ),
    request: /^POST deployments .* 422$/,
  },
  NOSPACE: {
    async run(app) {
      await app.run(
        "sed -i 's/^    - etcd$/&\\n    - --quota-backend-bytes=4096/' /etc/kubernetes/manifests/etcd*.yaml",
      );
      await app.run("until etcdctl put /a b 2>&1 | grep 'space exceeded'; do sleep 1; done; sleep 5");
      expect(await app.run(CREATE)).toContain("database space exceeded");
    },
    request: /^POST configmaps .* 500$/,
  },
  "a write without quorum": {
    async run(app) {
      await app.clusterPanel("processes");
      for (const host of ["cp2", "cp3"]) await app.click(`[data-host="${host}"] button`);
      await app.do("close-panel");
      await app.run(CREATE);
    },
    request: /^POST configmaps .* 50\d$/,
  },
  "etcdctl put": { run: (app) => app.run("etcdctl put /color teal"), request: /^put \/color/i, stored: true },
  "etcdctl get": {
    run: (app) => runAll(app, "etcdctl put /color teal", "etcdctl get /color"),
    request: /^(range|get) \/color/i,
  },
};

/** Describes everything in Overview that scrolls, is cut off or reaches out of its box. */
function misfits(app: App) {
  return app.element(".view-column").evaluate((overview) => {
    // These abbreviate a value of any length on purpose: a command, a request's body, and a row's grid.
    // A member's caption drops its icon, and its word is checked.
    const abbreviated = ".outcome-line code, .body-text, .member-caption, .hex-box, .hex-box *";
    const boxes =
      ".phase, .member, .member .wal, .member .database, .process, .cache-box, .part, .node, .detail-panel > header";
    const frame = overview.getBoundingClientRect();
    return Array.from(overview.querySelectorAll<HTMLElement>("*")).flatMap((e) => {
      if (!e.offsetParent || e.matches(`${abbreviated}, select, select *`) || e.closest(".visually-hidden")) return [];
      const { right, bottom } = e.getBoundingClientRect();
      const bounded = e.matches(boxes) || getComputedStyle(e).overflow !== "visible";
      const excess = bounded ? [e.scrollWidth - e.clientWidth, e.scrollHeight - e.clientHeight] : [0, 0];
      if (e.matches(".diagram, .detail-panel")) excess.push(right - frame.right, bottom - frame.bottom);
      // Sizes are rounded to whole pixels.
      if (excess.every((px) => px <= 1)) return [];
      return `${e.localName}.${e.className} by ${excess.map(Math.round).join(", ")} px: ${e.textContent.slice(0, 60)}`;
    });
  });
}

/** Shows each phase's summary and then, if the request has one, the Disk screen. */
async function eachScreen(app: App, stored: boolean | undefined, check: (screen: string) => Promise<void>) {
  const phases = await app.locator(".phase").evaluateAll((all: HTMLElement[]) => all.map((e) => e.dataset.phase!));
  for (const screen of stored ? [...phases, "disk"] : phases) {
    await (screen === "disk" ? step(app) : selectPhase(app, screen));
    expect(await currentScreen(app)).toBe(screen);
    await check(screen);
  }
}

for (const [name, situation] of Object.entries(SITUATIONS)) {
  test(`the summaries of ${name} fit a laptop`, async ({ open }) => {
    const app = await open(LAPTOP);
    await situation.run(app);
    await expectRequest(app, situation.request);
    // Each problem, with the screens on which it occurs.
    const problems: Record<string, string[]> = {};
    for (const language of ["en", "ko", "ja"]) {
      await app.select("select.lang", language);
      await eachScreen(app, situation.stored, async (screen) => {
        for (const text of [OUTCOME, CONCLUSION]) expect(await app.text(text)).toMatch(/\p{L}/u);
        for (const misfit of await misfits(app)) {
          const problem = `${language}: ${misfit}`;
          problems[problem] ??= [];
          problems[problem].push(screen);
        }
      });
    }
    expect(Object.entries(problems).map(([problem, screens]) => `${problem} (${screens})`)).toEqual([]);
  });
}

// Between them, these show every kind of picture.
for (const name of ["creating the sample Pod", "reading an encrypted Secret", "a conflict", "an invalid Deployment"]) {
  test(`the summaries of ${name} are accessible in both themes`, async ({ open }) => {
    const app = await open(LAPTOP);
    await SITUATIONS[name].run(app);
    for (const colorScheme of ["light", "dark"] as const) {
      await app.act(app.page.emulateMedia({ colorScheme }));
      await eachScreen(app, SITUATIONS[name].stored, (screen) =>
        // The two themes share their markup.
        test.step(`${screen}, ${colorScheme}`, () =>
          app.expectAccessible(".overview", { contrastOnly: colorScheme === "dark" })),
      );
    }
  });
}

test("pointing at a field in the editor finds it in the summaries", async ({ open }) => {
  const app = await open(LAPTOP);
  const field = (text: string) => app.locator(".cm-content [data-f]", text).first();
  await stepTo(app, "codec");
  await expect(app.locator(".encoded-field")).toHaveAttribute("data-field", "spec.containers[0].image");
  await app.expectText(".encoded-field mark.part", "72 65 67 69 73 74 72 79…");
  await app.hover(field("dnsutils"));
  await expect(app.locator(".encoded-field")).toHaveAttribute("data-field", "metadata.name");
  await app.expectText(".encoded-field mark.part", "64 6e 73 75 74 69 6c 73");
  await app.resume();
  await app.finish();

  // The diff of an update contains a field of the manifest.
  await app.run("sed s/2.39/2.40/ dnsutils.yaml | kubectl apply -f -");
  await selectPhase(app, "admission");
  await app.expectText(".yaml-diff .added.linked", "agnhost:2.40");
});

test("each summary marks the password in the form that it has there", async ({ open }) => {
  const app = await open(LAPTOP);
  await app.writeFile(
    "db.yaml",
    "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: hunter2}}",
  );
  await app.run("kubectl apply -f db.yaml");
  const hex = "68 75 6e 74 65 72 32";
  const forms = {
    request: ["hunter2"],
    key: ["hunter2"],
    encode: ["hunter2", hex],
    encrypt: ["hunter2", "hunter2"],
    store: [hex],
    respond: [hex, "aHVudGVyMg=="],
    notify: ["hunter2"],
  };
  for (const [phase, marks] of Object.entries(forms)) {
    await selectPhase(app, phase);
    expect(await app.locator(".summary-figure mark").allInnerTexts(), phase).toEqual(marks);
  }
});

test("the phases and Stages work by keyboard", async ({ open }) => {
  const app = await open(LAPTOP);
  const expectFocus = (selector: string) => expect(app.locator(selector)).toBeFocused();
  await app.run(CREATE);
  await app.press("Enter", '.phase[data-phase="admission"]');
  await app.press("Tab");
  await app.press("Space");
  await expectFocus('.phase[data-phase="key"][aria-current="step"]');
  await app.expectVisible(".key-parts");

  await app.press("Enter", STAGES);
  await expectFocus(`${STAGES}[aria-pressed="true"]`);
  await app.expectVisible('.payload-body[data-stage="storage"]');
  await app.press("Space");
  await expectFocus(`${STAGES}[aria-pressed="false"]`);
  await app.expectVisible(".key-parts");

  // The arrows step.
  await app.press("ArrowRight", ".summary-body");
  expect(await currentScreen(app)).toBe("encode");
  await expectFocus(".summary-body");
});
