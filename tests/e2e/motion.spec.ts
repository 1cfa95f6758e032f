// Cause before effect. These are the only tests with motion, and they hold each animation instead of waiting for it.

import { type App, PRIMARY } from "./support/app";
import { LAPTOP, test as base, expect } from "./support/fixtures";
import { currentScreen, follow, stepToScreen } from "./support/stepping";

const MOVING = ".moving .token";

const test = base.extend({
  app: async ({ open }, use) => {
    const app = await open({ ...LAPTOP, motion: true });
    const halfway = "animation-play-state: paused !important; animation-delay: calc(var(--hop) / -2) !important";
    await app.page.addStyleTag({ content: `${MOVING} { ${halfway} }` });
    await use(app);
  },
});

/** Lets the tokens that are held arrive. */
const arrive = (app: App) =>
  app.act(
    app.element(MOVING).evaluate(
      (token) =>
        new Promise<void>((ended) => {
          token.addEventListener("animationend", () => ended());
          token.getAnimations()[0].finish();
        }),
    ),
  );

test("a phase and a WAL change only when the token arrives", async ({ app }) => {
  await follow(app, "kubectl apply -f db-password.yaml");
  await stepToScreen(app, "encode");
  // The summary does not wait.
  await app.expectVisible(".encoded-field");
  await app.expectText(MOVING, "correct horse");
  await app.expectVisible(".phase.pending[data-phase=encode]");
  const [token, encode] = [await app.box(MOVING), await app.box(".phase[data-phase=encode]")];
  expect(Math.abs(token.x + token.width / 2 - encode.x)).toBeLessThan(10);
  await arrive(app);
  await app.expectVisible(".phase.current[data-phase=encode]");
  await app.expectText(".token", "63 6f 72 72 65");

  await stepToScreen(app, "replicate");
  await arrive(app);
  await app.expectText(MOVING, "63 6f 72 72 65");
  await app.expectAbsent(".wal.done");
  await arrive(app);
  await expect(app.locator(".wal.done")).toHaveCount(1);
  await app.expectVisible(".member.leads .wal.value-pill");
  await arrive(app);
  expect(await app.locator(".wal.done").count()).toBeGreaterThanOrEqual(2);
});

test("any input ends the motion, no step is lost, and Back does not move", async ({ app }) => {
  await app.run("kubectl create configmap a");
  await app.expectAbsent(".token");
  await app.locator(PRIMARY).focus();
  for (let repeats = 0; repeats < 5; repeats++) await app.page.keyboard.down("ArrowRight");
  await app.act(app.page.keyboard.up("ArrowRight"));
  expect(await currentScreen(app)).toBe("encrypt");
  await expect(app.locator(MOVING)).toHaveCount(1);
  await app.press("Shift");
  await app.expectVisible(".phase.current[data-phase=encrypt]");
  await app.press("ArrowLeft");
  await app.expectVisible(".phase.current[data-phase=encode]");
  await app.expectAbsent(MOVING);
});

test("an event reaches the ring buffer, and then its watcher", async ({ app }) => {
  await app.showView("cache");
  await app.select(".watch-cache .pick", "secrets");
  await app.enter("kubectl get secrets -w", 2);
  await app.enter("kubectl create secret generic a; sleep 0.1");
  await app.expectText(MOVING, /ADDED \d+/);
  await app.expectAbsent("button.event-card");
  await arrive(app);
  await app.expectText("button.event-card", /ADDED\s+a/);
  await app.expectAbsent(".tick");
  await arrive(app);
  await app.expectVisible(".tick");
});

test("a Raft log changes only when the message arrives", async ({ app }) => {
  await app.showView("raft");
  // The controllers finish their first writes.
  await app.advance(500);
  await app.pause();
  await app.enter("etcdctl put /a hello");
  const copies = () => app.locator(".raft .log-entry", "hello").count();
  for (let steps = 0; steps < 20 && !(await app.has(`${MOVING}:text-matches("^Append ")`)); steps++)
    await app.click(PRIMARY);
  expect(await copies()).toBe(1);
  await arrive(app);
  expect(await copies()).toBeGreaterThan(1);
});
