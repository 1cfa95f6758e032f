// A static host for dist/ whose responses the caller controls, to simulate compression, slow links and failures.

import { once } from "node:events";
import { readFileSync, readdirSync } from "node:fs";
import { type ServerResponse, createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname } from "node:path";

const DIST = new URL("../../../dist/", import.meta.url);
const TYPES: Record<string, string> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".wasm": "application/wasm",
  ".svg": "image/svg+xml",
};

/** Returns the files of the built page, by name. */
export const readDist = () => new Map(readdirSync(DIST).map((name) => [name, readFileSync(new URL(name, DIST))]));

/** Starts the host. `send` writes the body of each file. */
export async function startHost(send: (name: string, response: ServerResponse) => void) {
  const names = readdirSync(DIST);
  const server = createServer((request, response) => {
    const name = request.url!.split("?")[0].slice(1) || "index.html";
    if (!names.includes(name)) return response.writeHead(404).end();
    response.setHeader("Content-Type", TYPES[extname(name)] ?? "application/octet-stream");
    response.setHeader("Cache-Control", name.includes("-") ? "max-age=31536000, immutable" : "no-cache");
    send(name, response);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}/`, close: () => server.close().closeAllConnections() };
}
