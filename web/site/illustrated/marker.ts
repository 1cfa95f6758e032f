// Shows bytes as HTML, with every copy of one value marked. Bytes are strings here, with one character for each.

import assert from "node:assert/strict";

// The number of bytes in a line of a hex dump, and in a block of AES.
const LINE = 16;
const BLOCK = 16;
// The number of bytes that stand for a run of random ones.
const START = 3;
// The number of bytes that an excerpt shows before a copy, which is enough for the name of its field.
const CONTEXT = { raw: 10, base64: 12 };
// An object with one member is printed in one line if that has fewer characters.
const SHORT_MEMBER = 40;

type Range = [start: number, end: number];

export const fromHex = (hex: string) => Buffer.from(hex, "hex").toString("latin1");
export const toHex = (bytes: string) => Buffer.from(bytes, "latin1").toString("hex").replace(/..\B/g, "$& ");
const printable = (bytes: string) => bytes.replace(/[^ -~]/g, "·");

function find(bytes: string, part: string): Range[] {
  const found: Range[] = [];
  for (let at = bytes.indexOf(part); at >= 0; at = bytes.indexOf(part, at + 1)) found.push([at, at + part.length]);
  return found;
}

// Sorts ranges, and joins those that touch.
function merge(ranges: Range[]): Range[] {
  const merged: Range[] = [];
  for (const [start, end] of [...ranges].sort(([a], [b]) => a - b)) {
    const last = merged.at(-1);
    if (last && start <= last[1]) last[1] = Math.max(last[1], end);
    else merged.push([start, end]);
  }
  return merged;
}

// Extends a range to whole units of `size` bytes.
const align = ([start, end]: Range, size: number): Range => [start - (start % size), Math.ceil(end / size) * size];

export class Marker {
  readonly base64: string;

  constructor(
    readonly value: string,
    private readonly escape: (text: string) => string,
    // The runs of ciphertext that hold a copy.
    private readonly blocks: string[] = [],
  ) {
    this.base64 = btoa(value);
  }

  // Returns a marker that also marks the blocks of `ciphertext` to which the copies in `plaintext` were encrypted.
  through(plaintext: string, ciphertext: string): Marker {
    const ranges = merge(this.copies(plaintext).map((copy) => align(copy, BLOCK)));
    const blocks = ranges.map((range) => ciphertext.slice(...range));
    return new Marker(this.value, this.escape, blocks);
  }

  // Finds the value: as it is, as base64, and as ciphertext.
  copies(bytes: string): Range[] {
    return merge([this.value, this.base64, ...this.blocks].flatMap((form) => find(bytes, form)));
  }

  // Shows a range of the bytes in a `format`. A copy is marked even if the range has only a part of it.
  private range(bytes: string, [from, to]: Range, format: (bytes: string) => string, separator = ""): string {
    const cuts = this.copies(bytes).flatMap((copy) => copy.map((at) => Math.min(Math.max(at, from), to)));
    const pieces = [from, ...cuts].map((start, index) => {
      const html = this.escape(format(bytes.slice(start, cuts[index] ?? to)));
      return html && index % 2 ? `<mark>${html}</mark>` : html;
    });
    return pieces.filter(Boolean).join(separator);
  }

  text = (text: string) => this.range(text, [0, text.length], String);
  ascii = (bytes: string, range: Range = [0, bytes.length]) => this.range(bytes, range, printable);
  hex = (bytes: string, range: Range = [0, bytes.length]) => this.range(bytes, range, toHex, " ");

  // Shows random bytes by their start, and by the start of each copy.
  starts(bytes: string): string {
    const starts = new Set([0, ...this.copies(bytes).map(([start]) => start)]);
    return [...starts].map((at) => `<span>${this.hex(bytes, [at, at + START])} …</span>`).join(" ");
  }

  // Returns the ranges of every copy with the name before it, and of the `others`, which must be there.
  private around(bytes: string, others: string[]): Range[] {
    const before = (copy: string) => ({ [this.value]: CONTEXT.raw, [this.base64]: CONTEXT.base64 })[copy] ?? 0;
    const copies = this.copies(bytes).map(([start, end]): Range => [start - before(bytes.slice(start, end)), end]);
    return [...copies, ...others.map((other) => find(bytes, other)[0] ?? assert.fail(`${other} is not in ${bytes}`))];
  }

  // Returns the copies and the `others` as text, in the order of their bytes.
  excerpts(bytes: string, others: string[]): string[] {
    return merge(this.around(bytes, others)).map((range) => this.ascii(bytes, range));
  }

  // Returns the lines of a hex dump that have a copy or one of the `others`, in runs of adjacent lines.
  dump(bytes: string, others: string[]): { at: number; hex: string; ascii: string }[][] {
    const line = (at: number) => ({
      at,
      hex: this.hex(bytes, [at, at + LINE]),
      ascii: this.ascii(bytes, [at, at + LINE]),
    });
    return merge(this.around(bytes, others).map((range) => align(range, LINE))).map(([start, end]) =>
      Array.from({ length: (end - start) / LINE }, (_, index) => line(start + index * LINE)),
    );
  }

  // Leaves out what surrounds the base64 of the value in a text.
  shorten = (text: string) => (text.includes(this.base64) && text !== this.base64 ? `…${this.base64}…` : text);

  // Shows a JSON object, indented and with shortened strings. It has the members that contain a copy, and those whose
  // path, such as `.metadata.name`, is `kept`.
  json(text: string, kept = /./): string {
    const hasCopy = (value: unknown) => this.copies(JSON.stringify(value)).length > 0;
    const print = (value: unknown, path: string, indent: string): string => {
      if (typeof value === "string") return JSON.stringify(this.shorten(value));
      if (typeof value !== "object" || value === null || Array.isArray(value)) return JSON.stringify(value);
      const all = Object.entries(value);
      const shown = all.filter(([name, member]) => kept.test(`${path}.${name}`) || hasCopy(member));
      const members = shown.map(([name, member]) => `"${name}": ${print(member, `${path}.${name}`, `${indent}  `)}`);
      if (all.length === 1 && members[0].length < SHORT_MEMBER) return `{${members[0]}}`;
      const rest = shown.length < all.length ? ", …" : "";
      return `{\n${members.map((member) => `${indent}  ${member}`).join(",\n")}${rest}\n${indent}}`;
    };
    const printed = print(JSON.parse(text), "", "");
    assert.equal(this.copies(printed).length, this.copies(text).length);
    return this.text(printed);
  }
}
