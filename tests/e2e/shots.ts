// `cargo xtask shots` writes the screenshots of the README and the guides to docs/images. To target/shots, it writes
// one contact sheet per state of the page, in three sizes, three languages and both themes.
// ONLY=guide,bytes selects among them.

import { mkdir, writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { PNG } from "pngjs";
import { parse, stringify } from "yaml";
import { type App, PRIMARY } from "./support/app";
import { LAPTOP, PHONE, test } from "./support/fixtures";
import { Learner, saveResult } from "./support/lessons";
import { showStages, showSummary, stepToScreen } from "./support/stepping";
import { grade, openEditor } from "./support/teaching";

const DIR = process.env.SHOTS ?? "target/shots";
const IMAGES = fileURLToPath(new URL("../../docs/images", import.meta.url));
const GUIDE_SIZE = { width: 1280, height: 720 };
const SIZES = [LAPTOP, { width: 1920, height: 1080 }, PHONE];
const LOCALES = ["en-US", "ko-KR", "ja-JP"];
const wanted = (name: string) => process.env.ONLY?.split(",").includes(name) ?? true;

test.beforeAll(() => Promise.all([DIR, IMAGES].map((path) => mkdir(path, { recursive: true }))));

const SHOP = [
  "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}",
  "{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, stringData: {password: hunter2}}",
  "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: shop}, dta: {color: red}}",
].map((object) => stringify(parse(object)));

// The examples of the README and of docs/PAGE.md, each in a new cluster. Change an example and its section together.
const EXAMPLES = Object.entries<(app: App) => Promise<void>>({
  start: async () => {},
  command: async (app) => {
    await app.writeFile("shop.yaml", SHOP.join("---\n"));
    await app.run("head -4 shop.yaml | kubectl apply -f -");
    await app.run("clear");
    await app.run("kubectl apply -f shop.yaml");
  },
  overview: (app) => stepToScreen(app, "encode"),
  changes: async (app) => {
    await app.run("kubectl apply -f web.yaml");
    await app.advance(3000);
    await app.showView("changes");
    await app.click('.lanes .write[aria-label*="kube-scheduler assigned"]');
  },
  keys: async (app) => {
    await app.showView("keys");
    await app.run("kubectl create configmap shop --from-literal=color=red");
    await app.run("kubectl patch configmap shop -p 'data: {color: blue}'");
    await app.run("kubectl delete configmap shop");
    await app.click(".version >> nth=1");
  },
  bytes: async (app) => {
    await app.run("kubectl apply -f db-password.yaml");
    await app.advance(1000);
    await app.showView("bytes");
  },
  raft: async (app) => {
    await app.showView("raft");
    await app.do("scenarios");
    await app.click('[data-scenario="minority"]');
    await app.advanceTo(PRIMARY, /Next: Election/, 500);
    await app.click(PRIMARY);
    await app.advanceTo(PRIMARY, /Next: Heal/, 500);
  },
  cache: async (app) => {
    await app.showView("cache");
    await app.select(".watch-cache select.pick", "secrets");
    await app.enter("kubectl get secrets -w", 2);
    await app.run("kubectl create secret generic early");
    await app.advance(1000);
    await app.do("hold-reflector");
    await app.run("kubectl create secret generic late");
  },
  encryption: async (app) => {
    await app.showView("encryption");
    await app.run("kubectl create secret generic old --from-literal=password=hunter2");
    await app.enableEncryption();
    await app.run("kubectl create secret generic new --from-literal=password=hunter2");
  },
  storage: async (app) => {
    await app.showView("storage");
    await app.run('for i in $(seq 10); do etcdctl put /app/big "$(seq 20000)"; done');
    await app.advance(1000);
  },
  metrics: async (app) => {
    await app.showView("metrics");
    await app.advance(40_000);
    await app.run("kubectl create deployment many --image=nginx --replicas=30");
    await app.advance(80_000);
  },
  sizing: async (app) => {
    await app.showView("sizing");
    await app.do("sizing-parameters");
    await app.fill('.sizing-form [name="compaction-minutes"]', "0");
    await app.do("sizing-run");
    await app.act(app.locator('[data-done="true"]').waitFor({ timeout: 0 }));
  },
  lesson: async (app) => {
    const learner = new Learner(app, "tour");
    await learner.begin();
    await learner.solve(1);
  },
});

// The other images show only the view, so that its text is legible at the width of a document.
const WHOLE_WINDOW = ["start", "command", "overview", "lesson", "present", "editor", "results"];

async function saveImage(app: App, name: string) {
  await app.act(app.page.mouse.move(0, GUIDE_SIZE.height - 1));
  const subject = WHOLE_WINDOW.includes(name) ? app.page : app.element(".main");
  const image = PNG.sync.read(await subject.screenshot());
  // Text on flat colours compresses best without PNG's filters.
  await writeFile(`${IMAGES}/${name}.png`, PNG.sync.write(image, { colorType: 2, filterType: 0, deflateStrategy: 0 }));
}

test.describe("guide", () => {
  test.skip(!wanted("guide"));

  for (const [name, play] of EXAMPLES) {
    test(name, async ({ open }) => {
      const app = await open(GUIDE_SIZE);
      await play(app);
      await saveImage(app, name);
    });
  }

  // The three tasks of docs/TEACHING.md.
  test("present", async ({ open }) => {
    const app = await open({ ...GUIDE_SIZE, path: "#lesson=leader&present" });
    while (!(await app.has(".options .right"))) await app.press("PageDown");
    await saveImage(app, "present");
  });

  test("editor", async ({ open }) => {
    const app = await open(GUIDE_SIZE);
    await openEditor(app);
    await app.select('[data-do="draft-source"]', "predict");
    await app.do("new-draft");
    await saveImage(app, "editor");
  });

  test("results", async ({ open }) => {
    const results: Record<string, string> = {};
    for (const [name, steps] of Object.entries({ Ann: [3, 3], Bo: [2], Cy: [1, 2] })) {
      for (const [id, count] of steps.map((count, n) => [["tour", "revisions"][n], count] as const)) {
        const app = await open({ path: `#lesson=${id}` });
        for (let n = 1; n <= count; n++) await new Learner(app, id).solve(n);
        results[`${name}-${id}.json`] = (await saveResult(app, name)).text;
        await app.page.close();
      }
    }
    const app = await open({ ...GUIDE_SIZE, height: 420 });
    await app.do("teach");
    await grade(app, results, 5);
    await saveImage(app, "results");
  });
});

/** Runs a command in the first terminal and waits for its output. */
async function run(app: App, line: string, output: string) {
  await app.enter(line);
  await app.act(app.untilPrinted(output));
}

// The states, in the order in which one cluster reaches them.
const STATES = Object.entries<(app: App) => Promise<void>>({
  first: async () => {},
  request: (app) => stepToScreen(app, "request"),
  admission: (app) => stepToScreen(app, "admission"),
  key: (app) => stepToScreen(app, "key"),
  encode: (app) => stepToScreen(app, "encode"),
  stages: showStages,
  replicate: async (app) => {
    await showSummary(app);
    await stepToScreen(app, "replicate");
  },
  store: (app) => stepToScreen(app, "store"),
  disk: (app) => stepToScreen(app, "disk"),
  range: (app) => stepToScreen(app, "range"),
  keys: async (app) => {
    await stepToScreen(app, "respond");
    await app.click(PRIMARY);
    await app.showView("keys");
  },
  changes: (app) => app.showView("changes"),
  bytes: (app) => app.showView("bytes"),
  raft: (app) => app.showView("raft"),
  cache: (app) => app.showView("cache"),
  storage: (app) => app.showView("storage"),
  metrics: (app) => app.showView("metrics"),
  sizing: async (app) => {
    await app.showView("sizing");
    await app.do("sizing-parameters");
    await app.fill('.sizing-form [name="pods"]', "100");
    await app.fill('.sizing-form [name="nodes"]', "10");
    await app.do("sizing-run");
    await app.act(app.locator('[data-done="true"]').waitFor());
  },
  encryption: async (app) => {
    await app.showView("encryption");
    await app.do("encryption-on");
    await app.expectText('[data-cell="headline"]', "Encryption is on");
  },
  decrypt: async (app) => {
    await app.showView("overview");
    await run(
      app,
      "until kubectl create secret generic db --from-literal=password=piyo; do sleep 1; done",
      "db created",
    );
    await run(app, "kubectl get secret db", "Opaque");
    await stepToScreen(app, "decrypt");
  },
  failure: async (app) => {
    await run(app, "kubectl create ns Bad_Name", "Invalid value");
    await app.click(".phase[data-phase=admission]");
  },
  lesson: async (app) => {
    await app.press("l", "body");
    await app.click('[data-lesson="bytes"]');
  },
});

// Writes one sheet per state: rows are sizes, columns are languages and themes.
test("contact sheets", async ({ open, page }) => {
  const states = STATES.slice(0, STATES.findLastIndex(([state]) => wanted(state)) + 1);
  test.skip(states.length === 0);
  const shots: { state: string; width: number; png: Buffer }[] = [];
  for (const { width, height } of SIZES) {
    for (const locale of LOCALES) {
      for (const theme of ["light", "dark"]) {
        const app = await open({ width, height, locale, dark: theme === "dark", realTime: true });
        for (const [state, reach] of states) {
          await reach(app);
          const path = `${DIR}/${state}-${width}-${locale.slice(0, 2)}-${theme}.png`;
          if (wanted(state)) shots.push({ state, width, png: await app.page.screenshot({ path }) });
        }
        await app.page.close();
      }
    }
  }
  await page.setViewportSize({ width: 2400, height: 1000 });
  for (const state of new Set(shots.map((shot) => shot.state))) {
    const rows = SIZES.map(({ width }) => shots.filter((shot) => shot.state === state && shot.width === width));
    const image = ({ png }: { png: Buffer }) => `<img src="data:image/png;base64,${png.toString("base64")}">`;
    const style = "body{background:#888}div{display:flex;gap:8px;margin-bottom:8px}img{flex:1;min-width:0}";
    const sheet = rows.map((row) => `<div>${row.map(image).join("")}</div>`).join("");
    await page.setContent(`<style>${style}</style>${sheet}`);
    await page.screenshot({ path: `${DIR}/sheet-${state}.png`, fullPage: true });
  }
});
