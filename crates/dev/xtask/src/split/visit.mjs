// Runs a marked engine for `visit.rs`: requests come on standard input (length u32, little endian, then bytes; the first is the
// operation), answers go to standard output in the same form. An empty request asks for the numbers of the stretches that ran.
import { readFileSync, readSync, writeSync } from "node:fs";

const x = new WebAssembly.Instance(new WebAssembly.Module(readFileSync(process.argv[2])), {}).exports;

function exactly(len) {
  const bytes = new Uint8Array(len);
  for (let at = 0; at < len; ) {
    const n = readSync(0, bytes, at, len - at, null);
    if (n === 0) process.exit(0);
    at += n;
  }
  return bytes;
}

function answer(bytes) {
  const head = new Uint8Array(new Uint32Array([bytes.length]).buffer);
  for (const part of [head, bytes]) {
    for (let at = 0; at < part.length; ) at += writeSync(1, part, at);
  }
}

for (;;) {
  const len = new DataView(exactly(4).buffer).getUint32(0, true);
  if (len === 0) {
    const ran = [];
    for (const name of Object.keys(x).filter((name) => name.startsWith("ran:"))) {
      for (let bit = 0; bit < 32; bit++) if ((x[name].value >>> bit) & 1) ran.push(name.slice(4) * 32 + bit);
    }
    answer(new TextEncoder().encode(ran.join(" ")));
    continue;
  }
  const ptr = x.alloc(len);
  new Uint8Array(x.memory.buffer).set(exactly(len), ptr);
  const packed = BigInt.asUintN(64, x.call(ptr, len));
  const [at, size] = [Number(packed >> 32n), Number(packed & 0xffff_ffffn)];
  answer(new Uint8Array(x.memory.buffer, at, size).slice());
  x.free(at, size);
  x.free(ptr, len);
}
