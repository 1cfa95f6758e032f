// The projects that drive the page in Chromium. `cargo xtask` builds and serves the page, and sets the environment:
// PAGE is the page's URL, CHROMIUM the browser, and ETCDSCOPE the native program, built from the same sources.
// In the full tier, WHOLE_CHROMIUM is a browser that is not the headless shell.

import { availableParallelism } from "node:os";
import { defineConfig } from "@playwright/test";
import type { ProjectOptions } from "./support/fixtures";

const FLAGS = ["--disable-gpu", "--disable-quic"];
const executablePath = process.env.CHROMIUM ?? "/usr/bin/chromium-headless-shell";

export default defineConfig<ProjectOptions>({
  outputDir: "../../target/playwright",
  reporter: "list",
  retries: 0,
  forbidOnly: true,
  fullyParallel: true,
  workers: availableParallelism(),
  // Timeouts only end a hang. No test depends on them.
  timeout: 900_000,
  expect: { timeout: 30_000 },
  use: {
    baseURL: process.env.PAGE ?? "http://127.0.0.1:8080/",
    actionTimeout: 60_000,
    // Test pages are short-lived, so optimize only their hottest code.
    launchOptions: { executablePath, args: [...FLAGS, "--js-flags=--wasm-tiering-budget=200000000"] },
    screenshot: "only-on-failure",
    trace: { mode: "retain-on-failure", screenshots: false, snapshots: false, sources: false },
  },
  projects: [
    // The default tier: the tests tagged @journey, without their accessibility scans.
    { name: "journeys", testMatch: "*.spec.ts", grep: /@journey/ },
    // Every test, including the journeys.
    { name: "full", testMatch: "*.spec.ts", use: { axe: true } },
    { name: "controller", testMatch: "controller.ts", timeout: 180_000 },
    // WebKitGTK and Firefox, through WebDriver. GECKODRIVER is the path of that program.
    { name: "browsers", testDir: "../browsers", workers: 1, use: { trace: "off" } },
    { name: "shots", testMatch: "shots.ts", timeout: 0 },
    {
      name: "bench",
      testDir: "../bench",
      testMatch: "*.bench.ts",
      workers: 1,
      timeout: 0,
      expect: { timeout: 600_000 },
      use: { launchOptions: { executablePath, args: FLAGS }, trace: "off" },
    },
  ],
});
