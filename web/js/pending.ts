// Tracks the work that the page has started and not finished, and reports when there is none.
//
// Everything that will change the page by itself registers here. What waits for the user (a file chooser) or has no
// end (playback, a sizing run, the updates of a running cluster) does not.

const owners = new Set<object>();
const waiting: (() => void)[] = [];
// Counts registrations, to detect work that began and ended within a frame.
let begun = 0;
let rendererIsIdle = async () => true;

// Records whether `owner` has unfinished work.
export function setPending(owner: object, pending: boolean) {
  if (pending) {
    if (!owners.has(owner)) begun++;
    owners.add(owner);
  } else if (owners.delete(owner) && owners.size === 0) {
    for (const wake of waiting.splice(0)) wake();
  }
}

// Counts a promise as pending until it resolves or is rejected.
export function track<T>(work: Promise<T>): Promise<T> {
  setPending(work, true);
  return work.finally(() => setPending(work, false));
}

// Sets the function that reports whether Yew has no renders or effects left (web/src/host/pending.rs).
export function watchRenderer(isIdle: () => Promise<boolean>) {
  rendererIsIdle = isIdle;
}

// Resolves in a task after the next frame has been painted. A hidden page has no frames, and does not wait for one.
export function nextFrame(): Promise<void> {
  return new Promise((resolve) => {
    const painted = () => {
      document.removeEventListener("visibilitychange", painted);
      setTimeout(resolve);
    };
    if (document.hidden) return painted();
    document.addEventListener("visibilitychange", painted);
    requestAnimationFrame(painted);
  });
}

// Resolves once the page has been rendered for its present size, or after a limit if it keeps changing.
export async function rendered(): Promise<void> {
  // A render changes sizes, and whatever measures itself renders again in the next frame.
  for (let frames = 0, idle = 0; frames < 30 && idle < 3; frames++) {
    idle = (await rendererIsIdle()) ? idle + 1 : 0;
    await nextFrame();
  }
}

// Resolves after a frame before, during and after which nothing was pending. Whatever a render or its layout causes
// (an effect, a resize observer, the request of a new view) registers by the end of that frame.
export async function settled(): Promise<void> {
  for (;;) {
    while (owners.size > 0) await new Promise<void>((wake) => waiting.push(wake));
    const before = begun;
    // The code that awaits the last work runs in microtasks, so start from a new task.
    await new Promise((resolve) => setTimeout(resolve));
    const wasIdle = await rendererIsIdle();
    await nextFrame();
    if (wasIdle && (await rendererIsIdle()) && begun === before && owners.size === 0) return;
  }
}
