// How far the application has loaded. boot.ts reports it to the inline script of index.html, which is another bundle.

export type Loading =
  | { state: "loading"; percent?: number }
  | { state: "ready" }
  // Without `retry`, only a reload can try again.
  | { state: "failed"; retry?: () => void };

const EVENT = "etcdscope-loading";

export const reportLoading = (detail: Loading) => void dispatchEvent(new CustomEvent(EVENT, { detail }));

export const watchLoading = (listener: (loading: Loading) => void) =>
  addEventListener(EVENT, (event) => listener((event as CustomEvent<Loading>).detail));
