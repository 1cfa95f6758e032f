// Writes text to the clipboard.
//
// WebKit allows that only while a click or a key is being handled, but a share link arrives later, from the worker.
// The click therefore starts a write whose text is a promise.

import { track } from "./pending";

// Completes that write.
let reserved: ((text: string) => Promise<void>) | undefined;

export async function copy(text: string): Promise<void> {
  if (navigator.clipboard) return track(navigator.clipboard.writeText(text));
  // A page that is served over plain HTTP has only the older interface.
  const oncopy = (e: ClipboardEvent) => {
    e.clipboardData?.setData("text/plain", text);
    e.preventDefault();
  };
  document.addEventListener("copy", oncopy, { capture: true });
  const copied = document.execCommand("copy");
  document.removeEventListener("copy", oncopy, { capture: true });
  if (!copied) throw new Error("the browser refused to copy");
}

// Starts a write for `copyReserved` to complete. If it never does, the clipboard is unchanged.
export function reserveCopy() {
  if (!navigator.clipboard?.write) return;
  let provide: (contents: Blob) => void;
  const contents = new Promise<Blob>((resolve) => (provide = resolve));
  const written = navigator.clipboard.write([new ClipboardItem({ "text/plain": contents })]);
  // A refusal can precede the text.
  written.catch(() => undefined);
  reserved = (text) => {
    provide(new Blob([text], { type: "text/plain" }));
    return track(written);
  };
}

// Completes the reserved write, or else starts one. Resolves to whether the text was copied.
export function copyReserved(text: string): Promise<boolean> {
  const write = reserved ?? copy;
  reserved = undefined;
  return write(text).then(
    () => true,
    () => false,
  );
}
