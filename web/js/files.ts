// Exchanges files with the user's computer.

// Declared in Rust in web/src/host/files.rs.
export type Upload =
  | { type: "file"; name: string; bytes: Uint8Array }
  | { type: "too-large"; name: string }
  | { type: "folder"; name: string }
  | { type: "unreadable"; name: string }
  | { type: "several" };

export function download(name: string, bytes: Uint8Array) {
  const url = URL.createObjectURL(new Blob([bytes.slice()], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href: url, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

// Shows the browser's file chooser.
export function choose(): Promise<File | undefined> {
  return new Promise((resolve) => {
    const input = Object.assign(document.createElement("input"), { type: "file" });
    input.onchange = input.oncancel = () => resolve(input.files?.[0]);
    input.click();
  });
}

const contents = async (file?: File) => (file ? new Uint8Array(await file.arrayBuffer()) : null);

export const pick = () => choose().then(contents);

// Reads a file, unless it is larger than `limit` bytes.
async function read(file: File, limit: number): Promise<Upload> {
  const { name } = file;
  if (file.size > limit) return { type: "too-large", name };
  const bytes = await contents(file).catch(() => null);
  return bytes ? { type: "file", name, bytes } : { type: "unreadable", name };
}

export const chooseUpload = (limit: number) => choose().then((file) => (file ? read(file, limit) : null));

async function readDrop({ files, items }: DataTransfer, limit: number): Promise<Upload> {
  if (files.length > 1) return { type: "several" };
  const isFolder = [...items].some((item) => item.webkitGetAsEntry()?.isDirectory);
  return isFolder ? { type: "folder", name: files[0].name } : read(files[0], limit);
}

// Reads what was dropped on an element with `data-dropzone`. Dropped text is left to the browser.
export async function droppedUpload(event: DragEvent, limit: number) {
  if (!event.dataTransfer?.files.length) return null;
  event.preventDefault();
  return readDrop(event.dataTransfer, limit);
}

// Handles files dropped anywhere outside an element with `data-dropzone`. The listeners capture, so that the editor never inserts a
// dropped file at the pointer.
export function onFileDrop(limit: number, handler: (upload: Upload) => void) {
  const accepts = (e: DragEvent) => !!e.dataTransfer?.types.includes("Files") && !(e.target instanceof Element && e.target.closest("[data-dropzone]"));
  const highlight = (on: boolean) => document.documentElement.classList.toggle("dragging-file", on);
  const onDragOver = (e: DragEvent) => {
    if (highlight(accepts(e))) e.preventDefault();
  };
  const onDrop = (e: DragEvent) => {
    highlight(false);
    if (!accepts(e)) return;
    e.preventDefault();
    e.stopPropagation();
    if (e.dataTransfer!.files.length > 0) void readDrop(e.dataTransfer!, limit).then(handler);
  };
  addEventListener("dragover", onDragOver, { capture: true });
  addEventListener("dragleave", () => highlight(false), { capture: true });
  addEventListener("drop", onDrop, { capture: true });
}
