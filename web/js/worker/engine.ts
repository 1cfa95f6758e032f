// Wraps an instance of the engine module. crates/model/protocol/src/host/mod.rs defines its requests and responses.

import { type Bytes, CommandKind, HEAD, KEEP_EVENTS, KINDS, Op, PASS_STOPS, type Status } from "../messages";

export interface Exports {
  memory: WebAssembly.Memory;
  alloc(len: number): number;
  free(ptr: number, len: number): void;
  call(ptr: number, len: number): bigint;
  panic_ptr(): number;
  panic_len(): number;
  set_memory_limit(bytes: number): void;
  memory_limit_exceeded(): number;
}

export interface Head {
  mode: "paused" | "real-time" | "fast";
  speed: number;
  dirty: boolean;
  pendingOutput: boolean;
  commandRunning: boolean;
  event: bigint;
  now: bigint;
  next: bigint | undefined;
  revision: bigint;
}

// What the engine reports about a command.
export interface Description {
  kind: CommandKind;
  isInput: boolean;
  isTerminalInput: boolean;
  // The line entered or the path written; otherwise empty.
  text: string;
}

// An error returned by the engine.
export class EngineError extends Error {}

// A panic: the instance must not be used again.
export class EnginePanic extends Error {}

// The memory limit of an instance that reads a link, an exercise or a result outside a cluster, in bytes.
export const MEMORY_LIMIT = KINDS.link.limits!.memory;

// The instance has reached its memory limit.
export class OutOfMemory extends EnginePanic {}

const NEVER = 0xffff_ffff_ffff_ffffn;
// A virtual time after every event.
export const FOREVER = NEVER - 1n;

// Returns the event index in a response's header.
export const eventOf = (response: Bytes) => new DataView(response.buffer, response.byteOffset).getBigUint64(8, true);

// Decodes a response's header.
export function parseHead(response: Bytes): Head {
  const view = new DataView(response.buffer, response.byteOffset, HEAD);
  const next = view.getBigUint64(24, true);
  return {
    mode: response[0] === 0 ? "paused" : response[0] === 1 ? "real-time" : "fast",
    dirty: (response[1] & 1) === 1,
    pendingOutput: (response[1] & 2) === 2,
    commandRunning: (response[1] & 8) === 8,
    speed: view.getUint32(4, true),
    event: eventOf(response),
    now: view.getBigUint64(16, true),
    next: next === NEVER ? undefined : next,
    revision: view.getBigUint64(32, true),
  };
}

const LINE_FEED = 10;

// Builds the body of a rare operation: a line of JSON, and an input log if it has one.
export function jsonBody<T>(request: T, log: Uint8Array = new Uint8Array()): Bytes {
  const line = new TextEncoder().encode(`${JSON.stringify(request)}\n`);
  const body = new Uint8Array(line.length + log.length);
  body.set(line);
  body.set(log, line.length);
  return body;
}

export class Engine {
  readonly memory: WebAssembly.Memory;
  private x: Exports;
  head: Head = {
    mode: "paused",
    speed: 0,
    dirty: false,
    pendingOutput: false,
    commandRunning: false,
    event: 0n,
    now: 0n,
    next: undefined,
    revision: 0n,
  };

  // With a `memoryLimit`, in bytes, a call that would exceed it throws `OutOfMemory`.
  constructor(module: WebAssembly.Module, memoryLimit?: number) {
    this.x = new WebAssembly.Instance(module, {}).exports as unknown as Exports;
    this.memory = this.x.memory;
    if (memoryLimit) this.x.set_memory_limit(memoryLimit);
  }

  // Sends a request and returns a copy of the response.
  call(op: Op, body: Uint8Array = new Uint8Array()): Bytes {
    let response: Bytes;
    try {
      // JavaScript reads a 32-bit result as signed.
      const ptr = this.x.alloc(body.length + 1) >>> 0;
      const into = new Uint8Array(this.memory.buffer, ptr, body.length + 1);
      into[0] = op;
      into.set(body, 1);
      const packed = BigInt.asUintN(64, this.x.call(ptr, body.length + 1));
      const at = Number(packed >> 32n);
      const len = Number(packed & 0xffff_ffffn);
      response = new Uint8Array(this.memory.buffer, at, len).slice();
      this.x.free(at, len);
      this.x.free(ptr, body.length + 1);
    } catch (e) {
      if (this.x.memory_limit_exceeded()) throw new OutOfMemory("out of memory");
      throw new EnginePanic(this.panic() || String(e));
    }
    if (response[0] === 255) throw new EngineError(new TextDecoder().decode(response.subarray(1)));
    this.head = parseHead(response);
    return response;
  }

  // Sends a request and returns the response without its header.
  query(op: Op, body?: Uint8Array): Bytes {
    return this.call(op, body).slice(HEAD);
  }

  // Sends a request whose response is a line of JSON, and returns that and the input log that may follow.
  queryJson<T>(op: Op, body?: Uint8Array): [T, Bytes] {
    const response = this.query(op, body);
    const end = response.indexOf(LINE_FEED);
    return [JSON.parse(new TextDecoder().decode(response.subarray(0, end))), response.subarray(end + 1)];
  }

  status(): Status {
    return this.queryJson<Status>(Op.Status)[0];
  }

  run(max: bigint, until: bigint, { passStops = false, keepEvents = false }): Bytes {
    const body = new Uint8Array(17);
    const view = new DataView(body.buffer);
    view.setBigUint64(0, max, true);
    view.setBigUint64(8, until, true);
    body[16] = (passStops ? PASS_STOPS : 0) | (keepEvents ? KEEP_EVENTS : 0);
    return this.call(Op.Run, body);
  }

  // Runs at `speed`/1000 times real time, or pauses if it is 0.
  setSpeed(speed: number): Bytes {
    return this.call(Op.SetSpeed, new Uint8Array(Uint32Array.of(speed).buffer));
  }

  describe(command: Bytes): Description {
    const response = this.query(Op.Describe, command);
    const kind: CommandKind = response[0];
    const { Run, View, Follow, TerminalSetup, TerminalLine, TerminalControl } = CommandKind;
    return {
      kind,
      isInput: ![Run, View, Follow].includes(kind),
      isTerminalInput: [TerminalSetup, TerminalLine, TerminalControl].includes(kind),
      text: new TextDecoder().decode(response.subarray(1)),
    };
  }

  // Returns the serialized persistent state.
  saved(): Bytes {
    const pieces: Uint8Array[] = [];
    do pieces.push(this.call(Op.Save).subarray(HEAD));
    while (pieces.at(-1)!.length > 0);
    const all = new Uint8Array(pieces.reduce((size, piece) => size + piece.length, 0));
    let at = 0;
    for (const piece of pieces) {
      all.set(piece, at);
      at += piece.length;
    }
    return all;
  }

  private panic(): string {
    try {
      const len = this.x.panic_len();
      return new TextDecoder().decode(new Uint8Array(this.memory.buffer, this.x.panic_ptr() >>> 0, len).slice());
    } catch {
      return "";
    }
  }
}
