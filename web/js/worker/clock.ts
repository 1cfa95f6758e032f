// The only source of wall-clock time for running and saving a cluster.

export interface Clock {
  // Whether time stands still. The cluster then runs and is saved only on demand, at the end of a request.
  readonly manual: boolean;
  // Returns the time in ms.
  now(): number;
  // Calls `work` in a later task, once `ms` have passed.
  after(ms: number, work: () => void): void;
}

// The clock of browser tests. No outcome depends on the speed of the machine.
export const manualClock: Clock = { manual: true, now: () => 0, after() {} };

// Returns the browser's clock.
export function systemClock(): Clock {
  // Unlike a timer, a message to ourselves has no minimum delay.
  const { port1, port2 } = new MessageChannel();
  const due: (() => void)[] = [];
  port1.onmessage = () => due.shift()!();
  return {
    manual: false,
    now: () => performance.now(),
    after(ms, work) {
      if (ms > 0) return void setTimeout(work, ms);
      due.push(work);
      port2.postMessage(0);
    },
  };
}
