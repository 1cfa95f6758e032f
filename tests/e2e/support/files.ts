// Files on the test's own disk, and the native program.

import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { test } from "@playwright/test";

export type Files = Record<string, string | Uint8Array>;

/** Writes files to a new directory and returns its path. */
export function localDirectory(files: Files) {
  mkdirSync(test.info().outputDir, { recursive: true });
  const directory = mkdtempSync(test.info().outputPath("files-"));
  for (const [name, contents] of Object.entries(files)) writeFileSync(join(directory, name), contents);
  return directory;
}

/** Writes files to a new directory and returns their paths. */
export function localFiles(files: Files) {
  const directory = localDirectory(files);
  return Object.keys(files).map((name) => join(directory, name));
}

/** Starts the native program. The promise has its process as `child`. */
export function native(...args: string[]) {
  if (!process.env.ETCDSCOPE) throw new Error("set ETCDSCOPE to the path of the native program");
  return promisify(execFile)(process.env.ETCDSCOPE, args, { maxBuffer: 64 << 20 });
}
