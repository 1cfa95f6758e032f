// Everything the worker knows about the postcard encoding of `protocol::Command` and `protocol::host::Boot`. The first byte of a command
// is its variant, and the second is the variant of the `Input`, `View` or `Run` inside.

import type { Bytes } from "../messages";

const COMMAND = { input: 0, view: 1, run: 2 };
const INPUT = { termLine: 2, writeFile: 6, lesson: 12 };
const VIEW = { follow: 3 };
const RUN = { pause: 0, go: 1 };

export const isInput = (command: Bytes) => command[0] === COMMAND.input;
export const isLessonAction = (command: Bytes) => isInput(command) && command[1] === INPUT.lesson;
export const isView = (command: Bytes) => command[0] === COMMAND.view;
export const isFollow = (command: Bytes) => isView(command) && command[1] === VIEW.follow;

// Whether an input opens or resizes a terminal, which the page does without the user.
export const isTerminalSetup = (input: Bytes) => input[1] < INPUT.termLine;
export const isTerminalLine = (input: Bytes) => input[1] === INPUT.termLine;
export const isTerminalInput = (input: Bytes) => input[1] < INPUT.writeFile;

// Returns the text of an `Input::TermLine`, which follows the terminal's number and a varint length.
export function terminalLine(input: Bytes): string {
  const lengthEnd = input.findIndex((byte, at) => at >= 3 && byte < 128);
  return new TextDecoder().decode(input.subarray(lengthEnd + 1));
}

// Returns the printable text at the start of any input, for a crash report.
export function printableText(input: Bytes): string {
  const text = new TextDecoder().decode(input.subarray(2, 202));
  return text.replace(/[\x00-\x1f\ufffd]+/g, " ").trim();
}

function varint(value: number): number[] {
  const bytes = [];
  for (; value >= 128; value = Math.floor(value / 128)) bytes.push((value & 127) | 128);
  return [...bytes, value];
}

export const PAUSE = new Uint8Array([COMMAND.run, RUN.pause]);
export const go = (speed: number) => new Uint8Array([COMMAND.run, RUN.go, ...varint(speed)]);

// Adds saved state to a boot message, replacing its trailing `None` with `Some(saved)`.
export function bootWithSaved(boot: Bytes, saved: Bytes): Bytes {
  const prefix = [...boot.subarray(0, -1), 1, ...varint(saved.length)];
  const out = new Uint8Array(prefix.length + saved.length);
  out.set(prefix);
  out.set(saved, prefix.length);
  return out;
}

// Returns the seed, which is the varint at the start of a boot message.
export function seed(boot: Bytes): bigint {
  let value = 0n;
  for (const [at, byte] of boot.subarray(0, 10).entries()) {
    value |= BigInt(byte & 127) << BigInt(7 * at);
    if (byte < 128) break;
  }
  return value;
}
