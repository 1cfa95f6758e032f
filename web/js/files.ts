// Exchanges files with the user's computer.

import { track } from "./pending";

// Declared in Rust in web/src/host/files.rs.
export type Upload = {
  name: string;
  file: File;
  bytes?: Uint8Array;
  error?: "too-large" | "folder" | "unreadable" | "several";
};

// How much of a file above the size limit is read, so that its format can be recognized.
const HEAD = 64;

export function download(name: string, bytes: Uint8Array) {
  const url = URL.createObjectURL(new Blob([bytes.slice()], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href: url, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

// Reads a file, or only its start if it is larger than `limit` bytes.
async function read(file: File, limit: number): Promise<Upload> {
  const error = file.size > limit ? "too-large" : undefined;
  try {
    const bytes = new Uint8Array(await track((error ? file.slice(0, HEAD) : file).arrayBuffer()));
    return { name: file.name, file, error, bytes };
  } catch {
    return { name: file.name, file, error: "unreadable" };
  }
}

// Shows the browser's file chooser, and reads the file unless it is cancelled.
export async function chooseUpload(limit: number): Promise<Upload | null> {
  const input = Object.assign(document.createElement("input"), { type: "file" });
  await new Promise((resolve) => {
    input.onchange = input.oncancel = resolve;
    input.click();
  });
  return input.files?.[0] ? read(input.files[0], limit) : null;
}

// Reads the dropped file, and hides the event from outer zones and the editor. Dropped text is left to the browser.
export async function droppedUpload(event: DragEvent, limit: number): Promise<Upload | null> {
  if (!event.dataTransfer?.files.length) return null;
  event.stopPropagation();
  const { files, items } = event.dataTransfer;
  const isFolder = [...items].some((item) => item.webkitGetAsEntry()?.isDirectory);
  const error = files.length > 1 ? "several" : isFolder ? "folder" : undefined;
  return error ? { name: files[0].name, file: files[0], error } : read(files[0], limit);
}
