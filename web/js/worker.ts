// The worker owns the engine instance. It advances virtual time, keeps checkpoints and the input log, recovers from panics and saves
// the cluster. It reads only the header of a response and the leading bytes of a command.
//
// web/src/host.rs documents the messages from the page; `receive` in web/src/app.rs handles the messages to it. Four of those carry
// an engine response:
//   events    an ordinary update
//   began     the first response of a new cluster
//   again     the same, for a cluster whose inputs are about to be replayed
//   restored  the state after a rewind; the page subscribes again
//
// A guest cluster belongs to a lesson or a share link. The user's own cluster stays saved while it runs.

import * as storage from "./storage";
import { ENGINE_URL, downloadEngine } from "./download";
import { Engine, type Head, OP, EnginePanic, EngineError } from "./engine";
import { type LoggedInput, type Run, decodeLog, pack, unpack, encodeLog } from "./input-log";
import { Checkpoints } from "./checkpoints";
import * as progress from "./progress";

const MAX = 0xffff_ffff_ffff_fffen;
const SLICE = 8; // ms of simulation between checks for messages
const FRAME = 50; // minimum ms between updates to the page, each of which is rendered
const BUSY = 125; // the same while the engine is saturated
const SAVE = 250; // minimum ms between saves
const BEHIND = 750; // the same for a large cluster or an idle guest
const SAVE_TIMEOUT = 2000; // maximum ms that terminal output waits for a save
const LARGE = 6e6; // saved size in bytes above which output does not wait
const NEAR = 5000n; // number of events that can be replayed within a frame or two
const INPUT = 0; // first byte of `Command::Input`
const VIEW = 1; // first byte of `Command::View`
const FOLLOW = 3; // second byte of `View::Follow`
// Second byte of `Input::TermLine`, followed by the terminal, length and text. Lower values open or resize a terminal.
const LINE = 2;
// Second byte of `Input::WriteFile`, the first input that is not addressed to a terminal.
const WRITE_FILE = 6;
const PAUSE = new Uint8Array([2, 0]);

// Messages that wait until the first cluster has started.
const NEEDS_CLUSTER = ["lesson", "leave", "reset", "before", "export", "result", "share", "import"];

let engineModule: WebAssembly.Module;
let booted: Promise<void> | undefined;
let retryDownload = () => {};
// The last command that selected a request to follow. It is not an input, so a rewind has to repeat it.
let lastFollow: { bytes: Uint8Array; event: bigint; inputs: number } | undefined;
let engine: Engine | undefined;
let bootBytes = new Uint8Array();
let past: Run[] | undefined = []; // earlier runs; unknown for an imported cluster
let log: LoggedInput[] = [];
let done = 0; // number of logged inputs applied so far
let newest = 0n; // the furthest event reached
let moments: { revision: bigint; event: bigint; inputs: number }[] = []; // the last position of each revision
let left: { inputs: LoggedInput[]; end: bigint } | undefined; // the timeline abandoned by the last fork
let points = new Checkpoints();
let chunk = 256n;
let base = { wall: 0, now: 0n };
let lastPost = 0;
let pace = FRAME; // ms between background updates, set by the page
let unacknowledged = 0; // responses that the page has not acknowledged
let updateCost = 0; // ms spent producing the last update
let lastPoint = 0;
let withheld: Promise<unknown> | undefined; // tail of the queue of messages that wait for a save
let lastSave = 0;
let savedAt = 0n; // the event of the last save
let packing = 0; // ms spent serializing the last save
let packed = 0; // size of the last save, in bytes
let saveTimer = 0; // the timer of the next save
let worked = 0; // ms of running since the last checkpoint
let saving: Promise<void> | undefined; // the save in progress
let mine = false; // whether this tab holds the lock on the saved cluster
let unsaved = false;
const causes = new Set<string>(); // save errors already reported
const build = ENGINE_URL; // identifies this build; an input log is valid only for the build that wrote it
let guest: storage.Guest["kind"] | undefined; // undefined while the user's own cluster runs
let scheduled = false;
const channel = new MessageChannel();
channel.port1.onmessage = () => {
  scheduled = false;
  guarded(slice);
};

let more = false; // whether more commands of the current batch follow
const post = (kind: string, bytes?: Uint8Array, text = "") => {
  const message = { kind, bytes: bytes?.buffer, text, more: bytes && more };
  const send = () => (postMessage as (m: unknown, t: Transferable[]) => void)(message, bytes ? [bytes.buffer] : []);
  if (withheld) withhold(withheld.then(send));
  else send();
};
function withhold(until: Promise<unknown>) {
  withheld = until;
  void until.finally(() => withheld === until && (withheld = undefined));
}
const errorMessage = (error: unknown) => (error instanceof Error ? error.message : String(error));
// Responses are numbered so that the page can restore its output at a checkpoint. `at` is a replayed response's original event.
let seq = 0;
const sendResponse = (response: Uint8Array, kind = "events", number = ++seq, at?: bigint) => {
  lastPost = performance.now();
  unacknowledged++;
  post(kind, response, `${newest} ${number} ${at ?? ""}`);
};

function schedule(delay = 0) {
  if (scheduled) return;
  scheduled = true;
  if (delay <= 0) channel.port2.postMessage(0);
  else
    setTimeout(() => {
      scheduled = false;
      guarded(slice);
    }, delay);
}

// Runs towards `until`, applying logged inputs at their original events.
function advance(max: bigint, until: bigint, passStops: boolean, keep: boolean): Uint8Array {
  const e = engine!;
  const due = log[done];
  if (due) {
    if (due.event <= e.head.event) {
      done++;
      return e.call(OP.command, due.bytes);
    }
    const left = due.event - e.head.event;
    max = max < left ? max : left;
  } else if (e.head.event < newest) {
    const left = newest - e.head.event;
    max = max < left ? max : left;
  }
  const response = e.run(max, until, passStops, keep);
  if (e.head.event > newest) newest = e.head.event;
  recordRevision(e.head);
  return response;
}

// Records the last position at which `revision` is current, before any input that leads to the next one.
function recordRevision({ event, revision }: Head) {
  const last = moments.at(-1);
  if (last && event <= last.event) return;
  if (last?.revision !== revision) moments.push({ revision, event, inputs: done });
  else if (log.slice(last.inputs, done).every((i) => i.bytes[1] < LINE)) Object.assign(last, { event, inputs: done });
}

// Discards the timeline after the current event.
function cut() {
  [unsaved, savedAt] = [true, 0n];
  log.length = done;
  newest = engine!.head.event;
  moments = moments.filter((m) => m.event <= newest);
  points.cut(newest, done);
  if (lastFollow && lastFollow.event > newest) lastFollow = undefined;
}

// Saves the timeline that is being abandoned. Its first `shared` inputs are common to both timelines.
function leave(shared: number) {
  left = { inputs: [...log], end: newest };
  const line = log.slice(shared).find((i) => i.bytes[1] === LINE)?.bytes;
  post("forked", undefined, `${newest} ${line ? new TextDecoder().decode(line.subarray(line[3] < 128 ? 4 : 5)) : ""}`);
}

// Swaps the current and the abandoned timeline, and goes to the end of the latter.
function reopen() {
  if (!left) return;
  const { inputs, end } = left;
  const shared = log.findIndex((input, i) => input !== inputs[i]);
  const same = shared < 0 ? log.length : shared;
  const [mine, other] = [log[same]?.event ?? newest, inputs[same]?.event ?? end];
  const fork = mine < other ? mine : other;
  leave(same);
  points.cut(fork, same);
  moments = moments.filter((m) => m.event <= fork);
  [log, newest] = [inputs, end];
  if (lastFollow && lastFollow.event > fork) lastFollow = undefined;
  rewind(newest, Number.MAX_SAFE_INTEGER, true);
  unsaved = true;
  save();
}

function rebase() {
  base = { wall: performance.now(), now: engine!.head.now };
}

function target(h: Head): bigint {
  if (h.mode !== "going") return MAX;
  const ns = (performance.now() - base.wall) * 1000 * h.speed;
  const until = base.now + BigInt(Math.max(0, Math.round(ns)));
  return until;
}

function slice() {
  const e = engine;
  if (!e || e.head.mode === "paused") return;
  const start = performance.now();
  for (;;) {
    const t0 = performance.now();
    const before = e.head.event;
    const entered = done;
    const response = advance(chunk, target(e.head), false, true);
    if (done > entered) sendResponse(response);
    const took = performance.now() - t0;
    const ran = e.head.event - before;
    if (took > SLICE) chunk = chunk > 16n ? chunk / 2n : 16n;
    else if (took < SLICE / 4 && ran === chunk && chunk < 1_000_000n) chunk *= 2n;
    const idle = ran === 0n || e.head.next === undefined || e.head.next > target(e.head);
    if (idle || (e.head.mode as string) === "paused" || performance.now() - start > SLICE) break;
  }
  const spent = performance.now() - start;
  worked += spent;
  // If the simulation falls behind the wall clock, drop the backlog.
  const h = e.head;
  if (h.mode === "going") {
    const lag = Number(target(h) - h.now) / 1e6 / (h.speed / 1000 || 1);
    const due = h.next !== undefined && h.next <= target(h);
    if (lag > 250 && due) rebase();
  }
  const [still, busy] = [(h.mode as string) === "paused" || h.next === undefined, spent > SLICE];
  sendUpdate(still, busy);
  checkpoint(false);
  save();
  if ((h.mode as string) === "paused") return;
  if (h.mode === "going") {
    const wait = h.next === undefined ? 50 : Number(h.next - target(h)) / 1e6 / (h.speed / 1000 || 1);
    schedule(Math.min(50, Math.max(wait, spent > SLICE / 2 ? 0 : 16)));
  } else if (h.next === undefined) {
    // No events are scheduled: wait for an input.
    return;
  } else schedule();
}

// Sends an update once the page has acknowledged the previous one. Updates take at most 20% of the time.
function sendUpdate(force: boolean, busy: boolean) {
  const now = performance.now();
  if (!force && (unacknowledged > 0 || now - lastPost < Math.max(engine!.head.pendingOutput ? FRAME : pace, busy ? BUSY : 0, 4 * updateCost))) return;
  unsaved ||= guest !== undefined && engine!.head.pendingOutput;
  saveFirst();
  const response = engine!.run(0n, 0n, false, false);
  updateCost = performance.now() - now;
  sendResponse(response);
}

// Holds terminal output until the state is saved, so that an acknowledged write survives an immediate reload.
function saveFirst() {
  if (!engine!.head.pendingOutput || guest || packed > LARGE || log.every((i) => i.bytes[1] < LINE)) return;
  save(true);
  if (saving) withhold(Promise.all([withheld, Promise.race([saving, new Promise((done) => setTimeout(done, SAVE_TIMEOUT))])]));
}

function checkpoint(force: boolean) {
  const now = performance.now();
  // Spend at most 5% of the run time on checkpoints.
  if (!force && (worked < points.cost * 20 || now - lastPoint < 250)) return;
  if (engine!.head.event < newest) return;
  points.take(engine!.memory, engine!.head.event, done, seq);
  lastPoint = now;
  worked = 0;
}

function save(force = false) {
  const e = engine!;
  // A guest is saved as its inputs and position, the user's own cluster as its disks.
  unsaved ||= guest ? e.head.event !== savedAt && (e.head.mode === "paused" || performance.now() - lastSave > BEHIND) : e.head.dirty;
  if (!unsaved || (saving && !force) || !(mine || guest === "lesson") || e.head.event < newest) return;
  // Spend 5% of the time on saving, or up to 20% if saves would otherwise lag.
  const wait = lastSave + Math.max(SAVE, Math.min(20 * packing, BEHIND), 5 * packing) - performance.now();
  if (!force && wait > 0) {
    saveTimer ||= setTimeout(() => {
      saveTimer = 0;
      guarded(save);
    }, wait);
    return;
  }
  const start = performance.now();
  const revision = String(e.head.revision);
  const run: Run = { inputs: log.slice(0, done), end: e.head.event };
  const blob = guest ? undefined : e.saved();
  lastSave = performance.now();
  packing = lastSave - start;
  unsaved = false;
  savedAt = e.head.event;
  if (guest === "lesson") void saveProgress();
  if (!mine) return;
  packed = blob?.length ?? 0;
  // A guest is restored by replay, so that it can still be rewound, graded and shared.
  const kept = blob
    ? storage.save({ build, blob, revision, runs: past && [...past, run] })
    : storage.saveGuest({ build, kind: guest!, boot: bootedWith, past, run });
  const mark: Promise<void> = kept.then(
    () => post("saved", undefined, revision),
    (why) => {
      const cause = String(why?.message ?? why);
      if (!causes.has(cause)) post("unsaved", undefined, cause);
      causes.add(cause);
    },
  ).finally(() => {
    if (saving === mark) saving = undefined;
    // Save changes made in the meantime, even if the simulation has since paused.
    guarded(save);
  });
  saving = mark;
}

// Adds saved state to the boot message, replacing its trailing postcard `None` with `Some(blob)`.
function bootWith(blob: Uint8Array): Uint8Array {
  const head: number[] = [1];
  let n = blob.length;
  do {
    head.push(n >= 128 ? (n & 127) | 128 : n);
    n = Math.floor(n / 128);
  } while (n > 0);
  const out = new Uint8Array(bootBytes.length - 1 + head.length + blob.length);
  out.set(bootBytes.subarray(0, bootBytes.length - 1));
  out.set(head, bootBytes.length - 1);
  out.set(blob, bootBytes.length - 1 + head.length);
  return out;
}

// Starts the user's cluster from its saved disks. The input log is kept only if this build wrote it.
function resume(saved: storage.Saved) {
  begin(bootWith(saved.blob), saved.build === build ? saved.runs : undefined);
  post("loaded", undefined, saved.revision);
}

let bootedWith = new Uint8Array();

function begin(boot: Uint8Array, before: Run[] | undefined, kind = "began") {
  const fresh = new Engine(engineModule);
  // If the engine rejects the message, the running cluster is unchanged.
  const response = fresh.call(OP.boot, boot);
  engine = fresh;
  past = before;
  savedAt = 0n;
  log = [];
  done = 0;
  points = new Checkpoints();
  lastFollow = undefined;
  bootedWith = boot;
  newest = engine.head.event;
  moments = [];
  left = undefined;
  recordRevision(engine.head);
  rebase();
  sendResponse(response, kind);
  checkpoint(true);
  schedule();
}

// Replays the log up to an event and a number of inputs.
function replay(event: bigint, inputs: number): Uint8Array[] {
  const responses: Uint8Array[] = [];
  while (engine!.head.event < event || (done < inputs && log[done] && log[done].event <= event)) {
    const at = engine!.head.event;
    const had = done;
    const left = event - at;
    if (left === 0n && !(log[done] && log[done].event <= at)) break;
    responses.push(advance(left, MAX, true, false));
    if (engine!.head.event === at && done === had) break;
  }
  return responses;
}

// Moves to an event and a number of inputs, then pauses. Going backwards replays from the nearest earlier checkpoint, or from boot.
// Responses produced during the replay are sent after `restored`.
function rewind(event: bigint, inputs: number, fresh: boolean, revision = 0n) {
  const responses: Uint8Array[] = [];
  let base = seq;
  if (fresh || event < engine!.head.event || inputs < done) {
    points.cut(event, inputs);
    const point = points.list.at(-1);
    // A trap leaves the instance's stack pointer invalid.
    if (!point || fresh) engine = new Engine(engineModule);
    if (point) {
      points.restore(engine!.memory);
      done = point.inputs;
      base = point.seq;
      engine!.run(0n, 0n, true, true);
    } else {
      responses.push(engine!.call(OP.boot, bootedWith));
      done = 0;
      base = 0;
    }
  }
  // After a long replay, checkpoint just before the target: the user is likely to step around it.
  const forward = (event: bigint, inputs: number) => {
    if (event - engine!.head.event > 4n * NEAR) {
      responses.push(...replay(event - NEAR, inputs));
      points.take(engine!.memory, engine!.head.event, done, seq + responses.length);
    }
    responses.push(...replay(event, inputs));
  };
  const follow = lastFollow;
  if (follow && follow.event <= event && follow.inputs <= inputs && (follow.event > engine!.head.event || follow.inputs > done)) {
    forward(follow.event, follow.inputs);
    responses.push(engine!.call(OP.command, follow.bytes));
  }
  forward(event, inputs);
  while (engine!.head.revision < revision && engine!.head.event < newest) {
    const entered = done;
    const response = advance(1n, MAX, true, true);
    if (done > entered) responses.push(response);
  }
  responses.push(engine!.call(OP.command, PAUSE));
  const head = engine!.run(0n, 0n, true, false);
  rebase();
  // Give every replayed response the final header, so that the page shows only the final position.
  const end = head.slice(0, 40);
  sendResponse(head, "restored", base);
  for (const response of responses) {
    const at = new DataView(response.buffer, response.byteOffset).getBigUint64(8, true);
    response.set(end);
    sendResponse(response, "events", ++seq, at);
  }
}

// Replays a run in a cluster that has just started.
function replayRun(run: Run) {
  log = run.inputs;
  newest = run.end;
  rewind(newest, Number.MAX_SAFE_INTEGER, false);
}

// Replays a share link. Each run starts from the disks of the previous one.
function follow(text: Uint8Array) {
  const { boot, runs } = decodeLog(new Engine(engineModule).call(OP.open, text).slice(40));
  const last = runs.pop()!;
  let from = boot;
  for (const run of runs) {
    engine = new Engine(engineModule);
    engine.call(OP.boot, from);
    [log, done, newest] = [run.inputs, 0, run.end];
    replay(newest, Number.MAX_SAFE_INTEGER);
    from = bootWith(engine.saved());
  }
  guest = "link";
  begin(from, runs, "again");
  replayRun(last);
}

// Returns the result file of the running lesson for the named learner.
function result(name: Uint8Array): Uint8Array {
  const inputs = encodeLog([], log.slice(0, done));
  const body = new Uint8Array(4 + name.length + inputs.length);
  new DataView(body.buffer).setUint32(0, name.length, true);
  body.set(name, 4);
  body.set(inputs, 4 + name.length);
  return engine!.call(OP.result, body).slice(40);
}

const parsed = (): progress.Result => JSON.parse(new TextDecoder().decode(result(new Uint8Array())));

// Saves the running lesson's progress, if storage is available.
async function saveProgress() {
  const all = await progress.keep([parsed()], true).catch(() => undefined);
  if (all) reached(all);
}
const reached = (all: progress.Progress) => post("reached", undefined, progress.summary(all));

// Resumes an unfinished lesson, unless the lesson or the engine has changed.
function resumeLesson(all: progress.Progress) {
  const { lesson } = parsed();
  const kept = all[lesson.id];
  if (!kept || progress.finished(kept)) return;
  try {
    if (kept.lesson.digest !== lesson.digest) throw new EngineError("");
    replayRun(decodeLog(engine!.call(OP.open, new TextEncoder().encode(JSON.stringify(kept))).slice(40)).runs[0]);
  } catch (e) {
    if (!(e instanceof EngineError)) throw e;
    post("anew", undefined, e.message);
  }
}

// Reads the seed, the varint at the start of the configuration.
function seed(): string {
  let value = 0n;
  for (let i = 0; i < 10 && i < bootBytes.length; i++) {
    value |= BigInt(bootBytes[i] & 127) << BigInt(7 * i);
    if (bootBytes[i] < 128) break;
  }
  return String(value);
}

// Extracts the printable text of an input for a crash report.
function readable(bytes: Uint8Array): string {
  const text = new TextDecoder().decode(bytes.subarray(2, 202));
  return text.replace(/[\x00-\x1f\ufffd]+/g, " ").trim();
}

// Encodes `Run::Go { speed }`.
function go(speed: number): Uint8Array {
  const bytes = [2, 1];
  for (; speed >= 128; speed = Math.floor(speed / 128)) bytes.push((speed & 127) | 128);
  return new Uint8Array([...bytes, speed]);
}

function crashed(why: EnginePanic) {
  const was = engine?.head;
  const inputs = done;
  const at = engine?.head.event ?? 0n;
  // Skip inputs without text, such as opening a terminal.
  const last = log.slice(0, inputs).map((i) => readable(i.bytes)).filter((text) => text.length > 2).slice(-3);
  post("crash", undefined, `seed ${seed()}, event ${at}: ${why.message}; last inputs: ${last.join(" | ")}`);
  // Rewind to before the last input or, if there is none, to the last checkpoint.
  const offending = Math.max(0, inputs - 1);
  const event = log[offending]?.event ?? points.list.at(-1)?.event ?? 0n;
  try {
    log.length = offending;
    done = Math.min(done, offending);
    points.cut(event, offending);
    rewind(event, offending, true);
    cut();
    if (was?.mode === "going") command(go(was.speed));
  } catch {
    void storage.load().then((saved) => (saved ? resume(saved) : begin(bootBytes, [])));
  }
}

// Downloads the engine. After a failure, waits for the user to retry; saved data is not touched meanwhile.
async function loadEngine(offline: boolean) {
  const onProgress = (percent: number) => post("download-progress", undefined, String(percent));
  for (let reload = false; ; reload = true) {
    try {
      engineModule = await downloadEngine({ offline, reload, onProgress });
      return onProgress(100);
    } catch (error) {
      post("download-failed", undefined, errorMessage(error));
      await new Promise<void>((resolve) => (retryDownload = resolve));
      onProgress(0);
    }
  }
}

function guarded(work: () => void) {
  try {
    work();
  } catch (e) {
    if (e instanceof EnginePanic) crashed(e);
    else if (e instanceof EngineError) post("refused", undefined, e.message);
    else throw e;
  }
}

function command(bytes: Uint8Array) {
  const e = engine;
  if (!e) return;
  saveFirst();
  if (bytes[0] === INPUT) {
    // An input in the past forks the timeline.
    if (done < log.length || e.head.event < newest) {
      if (done < log.length || (bytes[1] === LINE && e.head.revision < (moments.at(-1)?.revision ?? 0n))) leave(done);
      cut();
    }
    log.push({ event: e.head.event, bytes });
    done = log.length;
  }
  const was = e.head;
  const response = e.call(OP.command, bytes);
  if (bytes[0] === VIEW && bytes[1] === FOLLOW) lastFollow = { bytes, event: e.head.event, inputs: done };
  if (e.head.mode !== was.mode || e.head.speed !== was.speed) {
    rebase();
    sendResponse(response);
    // The start of a step is a likely rewind target.
    if (e.head.mode === "fast" && (worked > points.cost || done !== points.list.at(-1)?.inputs)) checkpoint(true);
  } else sendResponse(response);
  // Lesson answers change no disk, so the dirty flag misses them.
  unsaved ||= guest !== undefined && bytes[0] === INPUT;
  if (bytes[0] !== VIEW) guarded(save);
  schedule();
}

// Starts the first of these that works: the share link, an unfinished guest cluster, the saved cluster, a new cluster.
async function start(persistent: boolean, link: string | undefined, offline: boolean) {
  const loading = loadEngine(offline);
  mine = persistent && (await storage.acquireLock());
  if (persistent && !mine) post("elsewhere");
  const none = () => undefined;
  const [savedGuest, saved] = mine ? await Promise.all([storage.loadGuest().catch(none), storage.load().catch(none)]) : [];
  if (link || savedGuest || saved) post("restoring");
  await loading;
  if (link) {
    try {
      follow(await unpack(link));
      return post("guest");
    } catch (e) {
      guest = undefined;
      // A link that does not decompress was truncated or altered.
      post(e instanceof EngineError ? "foreign" : "cut", undefined, e instanceof EngineError ? e.message : "");
    }
  }
  if (savedGuest?.build === build) {
    try {
      guest = savedGuest.kind;
      begin(savedGuest.boot, savedGuest.past, "again");
      replayRun(savedGuest.run);
      if (guest === "link") post("guest");
      return;
    } catch {
      guest = undefined;
      await storage.forgetGuest().catch(none);
    }
  }
  if (saved) {
    try {
      return resume(saved);
    } catch (e) {
      await storage.setAside(saved).catch(none);
      post("damaged", undefined, errorMessage(e));
    }
  }
  begin(bootBytes, []);
}

onmessage = async (m: MessageEvent) => {
  const { kind, bytes: buffer, number, text, other } = m.data as {
    kind: string;
    other?: string;
    bytes?: ArrayBuffer;
    number?: number;
    text?: string;
  };
  const bytes = new Uint8Array(buffer ?? new ArrayBuffer(0));
  // Other early commands are dropped: the page opens its terminals and subscribes again when the cluster starts.
  const earlyInput = !engine && kind === "command" && bytes[0] === INPUT && bytes[1] >= WRITE_FILE;
  if (earlyInput || NEEDS_CLUSTER.includes(kind)) await booted;
  switch (kind) {
    case "boot":
      bootBytes = bytes;
      booted = start(text !== "fresh", other, m.data.offline).catch((error) => post("broken", undefined, errorMessage(error)));
      break;
    case "retry-download":
      retryDownload();
      break;
    case "seen":
      unacknowledged -= number!;
      pace = Math.max(FRAME, Number(text));
      break;
    case "command":
      more = m.data.more;
      guarded(() => command(bytes));
      more = false;
      break;
    case "back":
      guarded(() => {
        if (!engine) return;
        const to = BigInt(Math.max(0, number!));
        const inputs = bytes.length === 4 ? new DataView(bytes.buffer).getUint32(0, true) : Number.MAX_SAFE_INTEGER;
        rewind(to, inputs, false);
        if (bytes.length === 4) {
          // Unlike a rewind, an undo discards what followed.
          cut();
          sendResponse(engine!.run(0n, 0n, true, false));
        }
      });
      break;
    // Only revisions created during this run have a position.
    case "revision": {
      const wanted = BigInt(number!);
      const after = moments.findIndex((m) => m.revision > wanted);
      const moment = after < 0 ? moments.at(-1) : moments[after - 1];
      if (moment) guarded(() => rewind(moment.event, moment.inputs, false, wanted));
      else post("older");
      break;
    }
    case "reopen":
      guarded(reopen);
      break;
    case "lesson": {
      if (number === 1 && guest === "lesson" && String(bytes) === String(bootedWith)) break;
      post("another");
      // Save the user's own cluster first.
      guarded(() => guest || save(true));
      try {
        const all = await progress.keep([], false).catch(() => ({}));
        begin(bytes, []);
        guest = "lesson";
        resumeLesson(all);
      } catch (e) {
        post("refused", undefined, errorMessage(e));
      }
      break;
    }
    case "leave": {
      post("another");
      if (guest === "lesson") await saveProgress().catch(() => undefined);
      const saved = mine ? await storage.load().catch(() => undefined) : undefined;
      try {
        if (saved) resume(saved);
        else begin(bootBytes, []);
        // Cleared last, so that the guest is never saved as the user's own cluster.
        guest = undefined;
        if (mine) await storage.forgetGuest().catch(() => undefined);
      } catch (e) {
        post("refused", undefined, errorMessage(e));
      }
      break;
    }
    case "reached":
      void progress.keep([], false).then(reached, () => undefined);
      break;
    case "progress":
      void progress.keep([], false).then((all) => post("progress", progress.toFile(all)));
      break;
    case "progressed":
      try {
        const results = progress.fromFile(bytes);
        reached(await progress.keep(results, false));
        post("progressed", undefined, String(results.length));
      } catch (e) {
        post("unread", undefined, errorMessage(e));
      }
      break;
    case "reset":
      post("another");
      try {
        // Save first, so that the reset can be undone.
        guarded(() => guest || save(true));
        begin(bytes.length > 0 ? bytes : bootBytes, []);
        unsaved = false;
        // Resetting a guest leaves the user's own cluster untouched.
        if (guest) {
          guest = "link";
          post("guest");
        } else {
          bootBytes = bootedWith;
          if (mine && (await storage.replace().catch(() => undefined))) post("replaced");
        }
      } catch (e) {
        post("refused", undefined, errorMessage(e));
      }
      break;
    case "before": {
      // The page saved this cluster's terminal contents when it was replaced.
      const saved = await storage.before().catch(() => undefined);
      try {
        if (saved) resume(saved);
        else begin(bootBytes, []);
        unsaved = true;
        guarded(() => save(true));
      } catch (e) {
        post("refused", undefined, errorMessage(e));
      }
      break;
    }
    case "export":
      guarded(() => {
        unsaved ||= engine!.head.dirty;
        post("file", engine!.saved());
      });
      break;
    case "result":
      guarded(() => {
        const file = result(bytes);
        // Include the learner's name, because a teacher collects many files.
        const { lesson } = JSON.parse(new TextDecoder().decode(file));
        const name = [lesson.id, new TextDecoder().decode(bytes)].join("-").replace(/[^\p{L}\p{N}]+/gu, "-");
        post("result", file, `${name.replace(/-$/, "")}.json`);
      });
      break;
    case "share":
      if (guest === "lesson") post("lesson", bootedWith.slice());
      // An imported cluster cannot be reproduced from its inputs.
      else if (!past) post("unlinked");
      else
        guarded(() => {
          const text = engine!.call(OP.link, encodeLog(past!, log.slice(0, done))).slice(40);
          void pack(text).then((link) => post("link", undefined, link));
        });
      break;
    case "import":
      post("another");
      try {
        guarded(() => guest || save(true));
        begin(bootWith(bytes), undefined);
        guest = undefined;
        // IndexedDB transactions run in order, so the backup precedes the save.
        const aside = mine && storage.replace().catch(() => undefined);
        unsaved = true;
        guarded(() => save(true));
        if (mine) await storage.forgetGuest().catch(() => undefined);
        if (await aside) post("replaced");
      } catch (e) {
        post("refused", undefined, errorMessage(e));
      }
      break;
  }
};
