// Starts WebKitGTK or Firefox, and sends it commands (https://www.w3.org/TR/webdriver2/). Playwright drives only its
// own patched builds of them, so here it is only the test runner.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect } from "@playwright/test";

export const BROWSERS = ["webkit", "firefox"] as const;
export type BrowserName = (typeof BROWSERS)[number];

/** Only ends a hang. */
const TIMEOUT_MS = 120_000;

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

export class WebDriver {
  private readonly processes: ChildProcess[] = [];
  private url = "";

  /** Opens the browser on a display of its own, so that it has a mouse and a private clipboard. */
  async start(name: BrowserName) {
    const screen = ["-displayfd", "1", "-screen", "0", "1920x1200x24"];
    const xvfb = spawn("Xvfb", screen, { stdio: ["ignore", "pipe", "inherit"] });
    this.processes.push(xvfb);
    const [display] = await once(xvfb.stdout, "data");
    // WebKitGTK then reports the language "C", which `Intl` rejects.
    const env = { ...process.env, LC_ALL: "C", DISPLAY: `:${Number(display)}`, GDK_BACKEND: "x11" };
    const program = name === "webkit" ? "WebKitWebDriver" : (process.env.GECKODRIVER ?? "geckodriver");
    const port = await freePort();
    this.processes.push(spawn(program, ["--host=127.0.0.1", `--port=${port}`], { env, stdio: "ignore" }));
    this.url = `http://127.0.0.1:${port}`;
    // WebKitWebDriver does not announce that it listens.
    await expect(() => this.send("GET", "/status")).toPass({ timeout: TIMEOUT_MS });
    const capabilities = { alwaysMatch: { timeouts: { script: TIMEOUT_MS } } };
    const { sessionId } = await this.send<{ sessionId: string }>("POST", "/session", { capabilities });
    this.url += `/session/${sessionId}`;
  }

  async stop() {
    // There is no session if the browser did not start, or has crashed.
    await this.send("DELETE", "").catch(() => undefined);
    for (const child of this.processes.reverse()) child.kill();
  }

  /** Sends a command of the session, and returns its value. */
  async send<T>(method: "GET" | "POST" | "DELETE", path: string, body?: object): Promise<T> {
    const headers = { "Content-Type": "application/json" };
    const response = await fetch(this.url + path, { method, headers, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path} ${JSON.stringify(body)}: ${value.error}: ${value.message}`);
    return value;
  }
}
