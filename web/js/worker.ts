// The worker: owns the engine's instance, makes time pass, keeps checkpoints and the log of inputs, catches panics, and
// saves. It understands nothing of the world; it knows the head of an answer and the first byte of a command.
//
// Messages from the page: boot (config), command, back (event index; to undo a lesson's step, also how many inputs, u32), revision (back to
// where one was the newest), reopen (the future that was left), seen (answers are worked through; how soon it wants more), reset, lesson (begins one beside the
// person's own world, or goes on with it; from a link, when it does not run already), leave (back to that), result (the learner's name),
// share, export, import; progress (asks for the file of it), progressed (such a file). To the page: events (an answer), restoring (a world
// that was there before is on its way), awaiting (what was asked for needs the whole engine; ends with restored), began and again (an
// answer of a new world; after again its inputs run before it is where it was), restored (an answer; the page subscribes again), saved,
// crash, refused, forked (a future was left: its last event, and what was typed first in it), file, link, lesson (the boot message of the
// one that is to be shared), result (a lesson's result file), reached (how far each lesson is), progress (the file), progressed (lessons
// taken over from one).

import * as disks from "./storage";
import { ENGINE_URL, downloadEngine } from "./download";
import { Engine, type Head, OP, Panicked, Refused } from "./engine";
import { type LoggedInput, type Run, opened, pack, unpack, written } from "./input-log";
import { Checkpoints } from "./checkpoints";
import * as progress from "./progress";

const MAX = 0xffff_ffff_ffff_fffen;
const SLICE = 8; // ms of running before the worker looks at its messages
const FRAME = 50; // ms between two answers to the page: nobody reads faster, and every one is drawn
const BUSY = 125; // the same while the engine has no time to spare
const SAVE = 250; // ms between two saves
const BEHIND = 750; // the same for a large world, and while nothing but time passes for a guest
const PATIENCE = 2000; // ms that a terminal's output waits for a save, at most
const LARGE = 6e6; // bytes of a saved world from which on it does not wait
const NEAR = 5000n; // events that run again within a frame or two
const INPUT = 0; // the first byte of a command that changes the world
const VIEW = 1; // that of one that only looks
const FOLLOW = 3; // the second byte of the one that says which request is followed
// The second byte of an input that is a line for a terminal; then come its number, the length, the text. Those below open or resize one.
const LINE = 2;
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
let past: Run[] | undefined = []; // runs before this one; unknown for a world that came as a file
let log: LoggedInput[] = [];
let done = 0; // inputs of the log that have entered
let newest = 0n; // the furthest event that has happened
let moments: { revision: bigint; event: bigint; inputs: number }[] = []; // where each revision was the newest
let left: { inputs: LoggedInput[]; end: bigint } | undefined; // the future that another one has replaced
let points = new Checkpoints();
let chunk = 256n;
let base = { wall: 0, now: 0n };
let lastPost = 0;
let pace = FRAME; // ms between two answers that nobody waits for; the page says how many
let unseen = 0; // answers that the page has not worked through
let telling = 0; // ms that the last news took to make
let lastPoint = 0;
let withheld: Promise<unknown> | undefined; // the last of the messages that wait for a save
let lastSave = 0;
let savedAt = 0n; // the event of the last save
let packing = 0; // ms that the last save took to pack
let packed = 0; // its bytes
let later = 0; // the timer of the next save
let worked = 0; // ms of running since the last checkpoint
let saving: Promise<void> | undefined; // the last save, until the browser has it
let mine = false; // this tab keeps the saved world
let unsaved = false;
const causes = new Set<string>(); // why the browser did not save, as far as it was told
const build = ENGINE_URL; // names this build: inputs are read only by the one that wrote them
let guest: disks.Guest["kind"] | undefined; // whose the world is; the person's own one stays as it was saved
let scheduled = false;
const channel = new MessageChannel();
channel.port1.onmessage = () => {
  scheduled = false;
  guarded(slice);
};

let more = false; // the command that is being answered is not the last of its batch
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
// Answers are numbered, so that the page can show again what it showed at a checkpoint. `at`: the event at which it was said first.
let seq = 0;
const tell = (answer: Uint8Array, kind = "events", number = ++seq, at?: bigint) => {
  lastPost = performance.now();
  unseen++;
  post(kind, answer, `${newest} ${number} ${at ?? ""}`);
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

// Runs towards `until`, letting the logged inputs of a past that is run again enter where they did.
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
  const answer = e.run(max, until, passStops, keep);
  if (e.head.event > newest) newest = e.head.event;
  note(e.head);
  return answer;
}

// Notes the last place at which a revision is the newest and nothing has been entered yet that leads to the next one.
function note({ event, revision }: Head) {
  const last = moments.at(-1);
  if (last && event <= last.event) return;
  if (last?.revision !== revision) moments.push({ revision, event, inputs: done });
  else if (log.slice(last.inputs, done).every((i) => i.bytes[1] < LINE)) Object.assign(last, { event, inputs: done });
}

// Another future begins here: what has happened after this does not happen again.
function cut() {
  [unsaved, savedAt] = [true, 0n];
  log.length = done;
  newest = engine!.head.event;
  moments = moments.filter((m) => m.event <= newest);
  points.cut(newest, done);
  if (lastFollow && lastFollow.event > newest) lastFollow = undefined;
}

// Keeps the future that is being left; `shared` of its inputs belong to the other one too.
function leave(shared: number) {
  left = { inputs: [...log], end: newest };
  const line = log.slice(shared).find((i) => i.bytes[1] === LINE)?.bytes;
  post("forked", undefined, `${newest} ${line ? new TextDecoder().decode(line.subarray(line[3] < 128 ? 4 : 5)) : ""}`);
}

// Goes to the end of the future that was left; the one that runs now is left in its place.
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
    const answer = advance(chunk, target(e.head), false, true);
    if (done > entered) tell(answer);
    const took = performance.now() - t0;
    const ran = e.head.event - before;
    if (took > SLICE) chunk = chunk > 16n ? chunk / 2n : 16n;
    else if (took < SLICE / 4 && ran === chunk && chunk < 1_000_000n) chunk *= 2n;
    const idle = ran === 0n || e.head.next === undefined || e.head.next > target(e.head);
    if (idle || (e.head.mode as string) === "paused" || performance.now() - start > SLICE) break;
  }
  const spent = performance.now() - start;
  worked += spent;
  // A world that cannot keep up does not run after the wall clock for ever.
  const h = e.head;
  if (h.mode === "going") {
    const lag = Number(target(h) - h.now) / 1e6 / (h.speed / 1000 || 1);
    const due = h.next !== undefined && h.next <= target(h);
    if (lag > 250 && due) rebase();
  }
  const [still, busy] = [(h.mode as string) === "paused" || h.next === undefined, spent > SLICE];
  news(still, busy);
  checkpoint(false);
  save();
  if ((h.mode as string) === "paused") return;
  if (h.mode === "going") {
    const wait = h.next === undefined ? 50 : Number(h.next - target(h)) / 1e6 / (h.speed / 1000 || 1);
    schedule(Math.min(50, Math.max(wait, spent > SLICE / 2 ? 0 : 16)));
  } else if (h.next === undefined) {
    // Nothing will ever happen by itself: wait for an input.
    return;
  } else schedule();
}

// Tells the page what is new when it has seen the last news; making them takes at most a fifth of the time.
function news(force: boolean, busy: boolean) {
  const now = performance.now();
  if (!force && (unseen > 0 || now - lastPost < Math.max(engine!.head.untold ? FRAME : pace, busy ? BUSY : 0, 4 * telling))) return;
  unsaved ||= guest !== undefined && engine!.head.untold;
  saveFirst();
  const answer = engine!.run(0n, 0n, false, false);
  telling = performance.now() - now;
  tell(answer);
}

// What a terminal is about to say, "created", waits a moment for its save: who reloads on reading it finds it so.
function saveFirst() {
  if (!engine!.head.untold || guest || packed > LARGE || log.every((i) => i.bytes[1] < LINE)) return;
  save(true);
  if (saving) withhold(Promise.all([withheld, Promise.race([saving, new Promise((done) => setTimeout(done, PATIENCE))])]));
}

function checkpoint(force: boolean) {
  const now = performance.now();
  // At most a twentieth of the run time goes into copying.
  if (!force && (worked < points.cost * 20 || now - lastPoint < 250)) return;
  if (engine!.head.event < newest) return;
  points.take(engine!.memory, engine!.head.event, done, seq);
  lastPoint = now;
  worked = 0;
}

function save(force = false) {
  const e = engine!;
  // A guest's world is kept as its inputs and where it is, the own one as its disks.
  unsaved ||= guest ? e.head.event !== savedAt && (e.head.mode === "paused" || performance.now() - lastSave > BEHIND) : e.head.dirty;
  if (!unsaved || (saving && !force) || !(mine || guest === "lesson") || e.head.event < newest) return;
  // A twentieth of the time goes into saving; up to a fifth where it would fall further behind.
  const wait = lastSave + Math.max(SAVE, Math.min(20 * packing, BEHIND), 5 * packing) - performance.now();
  if (!force && wait > 0) {
    later ||= setTimeout(() => {
      later = 0;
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
  if (guest === "lesson") void remember();
  if (!mine) return;
  packed = blob?.length ?? 0;
  // A guest goes on by running its inputs again, so that it can still be stepped back, graded and passed on.
  const kept = blob
    ? disks.save({ build, blob, revision, runs: past && [...past, run] })
    : disks.saveGuest({ build, kind: guest!, boot: bootedWith, past, run });
  const mark: Promise<void> = kept.then(
    () => post("saved", undefined, revision),
    (why) => {
      const cause = String(why?.message ?? why);
      if (!causes.has(cause)) post("unsaved", undefined, cause);
      causes.add(cause);
    },
  ).finally(() => {
    if (saving === mark) saving = undefined;
    // What has changed meanwhile, also in a world that stands still by now.
    guarded(save);
  });
  saving = mark;
}

// The boot message with the saved blob in it: postcard's `Some`, length, bytes in place of the last byte, `None`.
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

// Goes on from a person's own disks; what was given to them is read only by the build that wrote it.
function resume(saved: disks.Saved) {
  begin(bootWith(saved.blob), saved.build === build ? saved.runs : undefined);
  post("loaded", undefined, saved.revision);
}

let bootedWith = new Uint8Array();

function begin(boot: Uint8Array, before: Run[] | undefined, kind = "began") {
  const fresh = new Engine(engineModule);
  // If the engine rejects the message, the running cluster is unchanged.
  const answer = fresh.call(OP.boot, boot);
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
  note(engine.head);
  rebase();
  tell(answer, kind);
  checkpoint(true);
  schedule();
}

// Runs the log again, up to an event and a number of inputs.
function replay(event: bigint, inputs: number): Uint8Array[] {
  const answers: Uint8Array[] = [];
  while (engine!.head.event < event || (done < inputs && log[done] && log[done].event <= event)) {
    const at = engine!.head.event;
    const had = done;
    const left = event - at;
    if (left === 0n && !(log[done] && log[done].event <= at)) break;
    answers.push(advance(left, MAX, true, false));
    if (engine!.head.event === at && done === had) break;
  }
  return answers;
}

// Puts the world to an event and a number of inputs: forwards by running, backwards from the last checkpoint before, or
// from the start. What is told on the way is told again to the page, after `restored`. Then time stands still, or passes as `run` says.
function rewind(event: bigint, inputs: number, fresh: boolean, revision = 0n) {
  const answers: Uint8Array[] = [];
  let base = seq;
  if (fresh || event < engine!.head.event || inputs < done) {
    points.cut(event, inputs);
    const point = points.list.at(-1);
    // After a trap the old instance's stack is not to be trusted.
    if (!point || fresh) engine = new Engine(engineModule);
    if (point) {
      points.restore(engine!.memory);
      done = point.inputs;
      base = point.seq;
      engine!.run(0n, 0n, true, true);
    } else {
      answers.push(engine!.call(OP.boot, bootedWith));
      done = 0;
      base = 0;
    }
  }
  // Who has come a long way will step back and forth there.
  const forward = (event: bigint, inputs: number) => {
    if (event - engine!.head.event > 4n * NEAR) {
      answers.push(...replay(event - NEAR, inputs));
      points.take(engine!.memory, engine!.head.event, done, seq + answers.length);
    }
    answers.push(...replay(event, inputs));
  };
  const follow = lastFollow;
  if (follow && follow.event <= event && follow.inputs <= inputs && (follow.event > engine!.head.event || follow.inputs > done)) {
    forward(follow.event, follow.inputs);
    answers.push(engine!.call(OP.command, follow.bytes));
  }
  forward(event, inputs);
  while (engine!.head.revision < revision && engine!.head.event < newest) {
    const entered = done;
    const answer = advance(1n, MAX, true, true);
    if (done > entered) answers.push(answer);
  }
  answers.push(engine!.call(OP.command, PAUSE));
  const head = engine!.run(0n, 0n, true, false);
  rebase();
  // What was said on the way is told again; the page shows only where it ended.
  const end = head.slice(0, 40);
  tell(head, "restored", base);
  for (const answer of answers) {
    const at = new DataView(answer.buffer, answer.byteOffset).getBigUint64(8, true);
    answer.set(end);
    tell(answer, "events", ++seq, at);
  }
}

// Gives a world that has just begun what was given to it before, up to where it was.
function again(run: Run) {
  log = run.inputs;
  newest = run.end;
  rewind(newest, Number.MAX_SAFE_INTEGER, false);
}

// Runs the world of a link. Each earlier run leaves its disks to the next one.
function follow(text: Uint8Array) {
  const { boot, runs } = opened(new Engine(engineModule).call(OP.open, text).slice(40));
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
  again(last);
}

// The running lesson as a result file, under the learner's name.
function result(name: Uint8Array): Uint8Array {
  const inputs = written([], log.slice(0, done));
  const body = new Uint8Array(4 + name.length + inputs.length);
  new DataView(body.buffer).setUint32(0, name.length, true);
  body.set(name, 4);
  body.set(inputs, 4 + name.length);
  return engine!.call(OP.result, body).slice(40);
}

const parsed = (): progress.Result => JSON.parse(new TextDecoder().decode(result(new Uint8Array())));

// Keeps how far the running lesson is. Where the browser keeps nothing, a lesson lasts as long as its tab.
async function remember() {
  const all = await progress.keep([parsed()], true).catch(() => undefined);
  if (all) reached(all);
}
const reached = (all: progress.Progress) => post("reached", undefined, progress.said(all));

// A lesson that was left before its end goes on there, unless the lesson or the engine has changed since.
function goOn(all: progress.Progress) {
  const { lesson } = parsed();
  const kept = all[lesson.id];
  if (!kept || progress.finished(kept)) return;
  try {
    if (kept.lesson.digest !== lesson.digest) throw new Refused("");
    again(opened(engine!.call(OP.open, new TextEncoder().encode(JSON.stringify(kept))).slice(40)).runs[0]);
  } catch (e) {
    if (!(e instanceof Refused)) throw e;
    post("anew", undefined, e.message);
  }
}

// The configuration begins with its seed, a varint.
function seed(): string {
  let value = 0n;
  for (let i = 0; i < 10 && i < bootBytes.length; i++) {
    value |= BigInt(bootBytes[i] & 127) << BigInt(7 * i);
    if (bootBytes[i] < 128) break;
  }
  return String(value);
}

// What of an input a person can read.
function readable(bytes: Uint8Array): string {
  const text = new TextDecoder().decode(bytes.subarray(2, 202));
  return text.replace(/[\x00-\x1f\ufffd]+/g, " ").trim();
}

// Time passes at a speed: postcard's `Run::Go`.
function go(speed: number): Uint8Array {
  const bytes = [2, 1];
  for (; speed >= 128; speed = Math.floor(speed / 128)) bytes.push((speed & 127) | 128);
  return new Uint8Array([...bytes, speed]);
}

function crashed(why: Panicked) {
  const was = engine?.head;
  const inputs = done;
  const at = engine?.head.event ?? 0n;
  // Opening a terminal says nothing that a person could read.
  const last = log.slice(0, inputs).map((i) => readable(i.bytes)).filter((text) => text.length > 2).slice(-3);
  post("crash", undefined, `seed ${seed()}, event ${at}: ${why.message}; last inputs: ${last.join(" | ")}`);
  // Without the input that entered last, if there is one; else only back to the last checkpoint.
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
    void disks.load().then((saved) => (saved ? resume(saved) : begin(bootBytes, [])));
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
    if (e instanceof Panicked) crashed(e);
    else if (e instanceof Refused) post("refused", undefined, e.message);
    else throw e;
  }
}

function command(bytes: Uint8Array) {
  const e = engine;
  if (!e) return;
  saveFirst();
  if (bytes[0] === INPUT) {
    // An input given in the past begins another future.
    if (done < log.length || e.head.event < newest) {
      if (done < log.length || (bytes[1] === LINE && e.head.revision < (moments.at(-1)?.revision ?? 0n))) leave(done);
      cut();
    }
    log.push({ event: e.head.event, bytes });
    done = log.length;
  }
  const was = e.head;
  const answer = e.call(OP.command, bytes);
  if (bytes[0] === VIEW && bytes[1] === FOLLOW) lastFollow = { bytes, event: e.head.event, inputs: done };
  if (e.head.mode !== was.mode || e.head.speed !== was.speed) {
    rebase();
    tell(answer);
    // A step begins: what one will want to come back to.
    if (e.head.mode === "fast" && (worked > points.cost || done !== points.list.at(-1)?.inputs)) checkpoint(true);
  } else tell(answer);
  // What a learner answers is on no disk.
  unsaved ||= guest !== undefined && bytes[0] === INPUT;
  if (bytes[0] !== VIEW) guarded(save);
  schedule();
}

// Starts the first of these that works: the share link, an unfinished guest cluster, the saved cluster, a new cluster.
async function start(persistent: boolean, link: string | undefined, offline: boolean) {
  const loading = loadEngine(offline);
  mine = persistent && (await disks.hold());
  if (persistent && !mine) post("elsewhere");
  const none = () => undefined;
  const [savedGuest, saved] = mine ? await Promise.all([disks.loadGuest().catch(none), disks.load().catch(none)]) : [];
  if (link || savedGuest || saved) post("restoring");
  await loading;
  if (link) {
    try {
      follow(await unpack(link));
      return post("guest");
    } catch (e) {
      guest = undefined;
      // A link that does not decompress was truncated or altered.
      post(e instanceof Refused ? "foreign" : "cut", undefined, e instanceof Refused ? e.message : "");
    }
  }
  if (savedGuest?.build === build) {
    try {
      guest = savedGuest.kind;
      begin(savedGuest.boot, savedGuest.past, "again");
      again(savedGuest.run);
      if (guest === "link") post("guest");
      return;
    } catch {
      guest = undefined;
      await disks.forgetGuest().catch(none);
    }
  }
  if (saved) {
    try {
      return resume(saved);
    } catch (e) {
      await disks.setAside(saved).catch(none);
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
  if (NEEDS_CLUSTER.includes(kind)) await booted;
  switch (kind) {
    case "boot":
      bootBytes = bytes;
      booted = start(text !== "fresh", other, m.data.offline).catch((error) => post("broken", undefined, errorMessage(error)));
      break;
    case "retry-download":
      retryDownload();
      break;
    case "seen":
      unseen -= number!;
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
          // Undone, not only looked back at: what came after does not happen again.
          cut();
          tell(engine!.run(0n, 0n, true, false));
        }
      });
      break;
    // Where a revision was the newest; one from before this world ran has no such place.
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
      // The own world is kept first.
      guarded(() => guest || save(true));
      try {
        const all = await progress.keep([], false).catch(() => ({}));
        begin(bytes, []);
        guest = "lesson";
        goOn(all);
      } catch (e) {
        post("refused", undefined, errorMessage(e));
      }
      break;
    }
    case "leave": {
      post("another");
      if (guest === "lesson") await remember().catch(() => undefined);
      const saved = mine ? await disks.load().catch(() => undefined) : undefined;
      try {
        if (saved) resume(saved);
        else begin(bootBytes, []);
        // Only now: what runs until then must not be saved as the own world.
        guest = undefined;
        if (mine) await disks.forgetGuest().catch(() => undefined);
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
        // Who comes back to the world before finds it as it was left.
        guarded(() => guest || save(true));
        begin(bytes.length > 0 ? bytes : bootBytes, []);
        unsaved = false;
        // Whoever began anew in a lesson or in a link's world still has the own one.
        if (guest) {
          guest = "link";
          post("guest");
        } else {
          bootBytes = bootedWith;
          if (mine && (await disks.replace().catch(() => undefined))) post("replaced");
        }
      } catch (e) {
        post("refused", undefined, errorMessage(e));
      }
      break;
    case "before": {
      // The page has kept what this world's terminals showed when the new one began.
      const saved = await disks.before().catch(() => undefined);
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
        // A class hands in many files.
        const { lesson } = JSON.parse(new TextDecoder().decode(file));
        const name = [lesson.id, new TextDecoder().decode(bytes)].join("-").replace(/[^\p{L}\p{N}]+/gu, "-");
        post("result", file, `${name.replace(/-$/, "")}.json`);
      });
      break;
    case "share":
      if (guest === "lesson") post("lesson", bootedWith.slice());
      // What came as a file cannot be told by its inputs alone.
      else if (!past) post("unlinked");
      else
        guarded(() => {
          const text = engine!.call(OP.link, written(past!, log.slice(0, done))).slice(40);
          void pack(text).then((link) => post("link", undefined, link));
        });
      break;
    case "import":
      post("another");
      try {
        guarded(() => guest || save(true));
        begin(bootWith(bytes), undefined);
        guest = undefined;
        // The browser keeps the order: the own world is put aside before this one is saved.
        const aside = mine && disks.replace().catch(() => undefined);
        unsaved = true;
        guarded(() => save(true));
        if (mine) await disks.forgetGuest().catch(() => undefined);
        if (await aside) post("replaced");
      } catch (e) {
        post("refused", undefined, errorMessage(e));
      }
      break;
  }
};
