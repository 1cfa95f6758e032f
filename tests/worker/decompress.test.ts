// Snapshots in gzip and zip.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync, gzipSync } from "node:zlib";
import { zipSync } from "fflate/browser";
import { entries, extract } from "../../web/js/unzip";
import { decompress } from "../../web/js/worker/decompress";

const [GZIP, K3S] = ["gz", "zip"].map((type) => readFileSync(`tests/golden/snapshots/kubernetes.db.${type}`));
const PLAIN = gunzipSync(GZIP);
const TEXT = Buffer.from("some text");

const open = (bytes: Uint8Array, limit?: number) => decompress(new Blob([new Uint8Array(bytes)]), () => {}, limit);
const flip = (bytes: Uint8Array, at: number, bits = 1) =>
  Uint8Array.from(bytes, (byte, i) => (i === at ? byte ^ bits : byte));
const ENTRY = K3S.lastIndexOf("PK\x01\x02");

test("gzip and zip are recognized by content, and extracted up to the limit", async () => {
  const storedByMacOs = zipSync({ backup: { db: PLAIN }, "__MACOSX/._db": TEXT }, { level: 0 });
  for (const file of [GZIP, K3S, storedByMacOs]) {
    assert.ok(PLAIN.equals((await open(file, PLAIN.length))!));
    await assert.rejects(open(file, PLAIN.length - 1), /the limit for a compressed snapshot is 1 GiB/);
  }
  assert.equal(await open(PLAIN, 1), undefined);
});

test("only the start of what is not a database is decompressed", async () => {
  const zeros = new Uint8Array(1 << 20);
  for (const file of [gzipSync(zeros), zipSync({ zeros })]) assert.equal((await open(file))!.length, 65 * 1024);
  // bbolt falls back to page 1 if page 0 is torn.
  const torn = Buffer.from(PLAIN).fill(0, 0, 4096);
  for (const file of [gzipSync(torn), zipSync({ torn })]) assert.ok(torn.equals((await open(file))!));
});

test("a zip entry of several chunks is extracted whole without a progress listener", async () => {
  const [entry] = await entries(new Blob([new Uint8Array(K3S)]));
  assert.ok(PLAIN.equals(await extract(entry)));
});

test("a bad archive is refused with the reason", async () => {
  const damaged = /truncated or corrupt/;
  const cases: [string, Uint8Array, RegExp][] = [
    ["truncated gzip", GZIP.subarray(0, 30_000), damaged],
    ["gzip checksum", flip(GZIP, GZIP.length - 8), damaged],
    ["truncated zip", K3S.subarray(0, 30_000), damaged],
    ["zip data", flip(K3S, 30_000), damaged],
    ["zip directory", flip(K3S, ENTRY), damaged],
    ["zip checksum", flip(K3S, ENTRY + 16), damaged],
    ["overstated size", flip(K3S, ENTRY + 24), damaged],
    ["understated size", flip(K3S, ENTRY + 24, 32), damaged],
    ["bomb", flip(K3S, ENTRY + 27, 0x40), /1 GiB/],
    ["password", flip(K3S, ENTRY + 8), /encrypted/],
    ["method", flip(K3S, ENTRY + 10), /does not use deflate/],
    ["two files", zipSync({ a: TEXT, b: TEXT }), /has 2 files/],
    ["empty zip", zipSync({}), /no data/],
    ["empty gzip", gzipSync(""), /no data/],
  ];
  for (const [name, file, reason] of cases) await assert.rejects(open(file), reason, name);
});
