// The time budget of a link's cluster. Only the page can enforce it, because an engine call cannot be interrupted.

// How long the worker may fail to respond, as it does during the whole replay of a link.
export const BUDGET_SECONDS = 60;

export class Watchdog {
  private timer: ReturnType<typeof setInterval> | undefined;
  // Counted in ticks, so that the time for which the computer sleeps does not count.
  private silentSeconds = 0;

  constructor(
    private readonly ping: () => void,
    private readonly expire: () => void,
  ) {}

  setEnabled(enabled: boolean) {
    clearInterval(this.timer);
    this.reset();
    if (enabled) this.timer = setInterval(() => this.tick(), 1000);
  }

  // Records that the worker has responded.
  reset() {
    this.silentSeconds = 0;
  }

  private tick() {
    if (++this.silentSeconds < BUDGET_SECONDS) return this.ping();
    this.setEnabled(false);
    this.expire();
  }
}
