// A static host for dist/ whose responses the caller controls, to simulate compression, slow links and failures.

import { once } from "node:events";
import { readFileSync, readdirSync, statSync } from "node:fs";
import { type ServerResponse, createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { basename, extname } from "node:path";

const DIST = new URL("../../../dist/", import.meta.url);
const TYPES: Record<string, string> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".wasm": "application/wasm",
  ".svg": "image/svg+xml",
};

const paths = () =>
  readdirSync(DIST, { recursive: true, encoding: "utf8" }).filter((path) => statSync(new URL(path, DIST)).isFile());

/** Returns the files of the built site, by path. */
export const readDist = () => new Map(paths().map((name) => [name, readFileSync(new URL(name, DIST))]));

/** Starts the host. `send` writes the body of each file. The site is in each folder that `folders` matches. */
export async function startHost(send: (name: string, response: ServerResponse) => void, folders = /^\//) {
  const names = paths();
  const server = createServer((request, response) => {
    const name = request.url!.split("?")[0].replace(/\/$/, "/index.html").replace(folders, "");
    if (!names.includes(name)) return response.writeHead(404).end();
    response.setHeader("Content-Type", TYPES[extname(name)] ?? "application/octet-stream");
    response.setHeader("Cache-Control", basename(name).includes("-") ? "max-age=31536000, immutable" : "no-cache");
    send(name, response);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}/`, close: () => server.close().closeAllConnections() };
}
