// Reads the files that a teacher chooses or drops: single files, folders, and zip archives as learning platforms export
// them. They are kept in IndexedDB, and graded again after a reload.

import { isMetadata } from "./os-metadata";
import { track } from "./pending";
import { ignore, update } from "./worker/storage";

// Declared in Rust in crates/page/state/src/teach/results.rs.
export type ClassFile = { name: string } & ({ bytes: Uint8Array } | { error: "too-large" | "unreadable" });
type Batch = { files: ClassFile[]; stored: boolean };

// Limits on one file or archive, and on all files of one drop after extraction.
const MAX_FILE = 64 << 20;
const MAX_TOTAL = 256 << 20;
const MAX_COUNT = 2000;

class Reader {
  readonly files: ClassFile[] = [];
  private bytesLeft = MAX_TOTAL;
  private countLeft = MAX_COUNT;

  // Reserves room for a file, and returns whether there was any.
  private reserve(size: number): boolean {
    if (size > Math.min(MAX_FILE, this.bytesLeft) || this.countLeft === 0) return false;
    this.bytesLeft -= size;
    this.countLeft--;
    return true;
  }

  async file(name: string, file: File) {
    if (isMetadata(name)) return;
    if (!this.reserve(file.size)) return void this.files.push({ name, error: "too-large" });
    try {
      if (/\.zip$/i.test(name)) await this.archive(name, file);
      else this.files.push({ name, bytes: new Uint8Array(await file.arrayBuffer()) });
    } catch {
      this.files.push({ name, error: "unreadable" });
    }
  }

  // An entry is inflated into a buffer of its declared size, so checking those sizes first bounds the memory.
  private async archive(name: string, file: File) {
    const zip = await import("./unzip");
    const entries = await zip.entries(file);
    if (entries.length > this.countLeft) return void this.files.push({ name, error: "too-large" });
    for (const entry of entries) {
      if (!this.reserve(Math.max(entry.compressedSize, entry.uncompressedSize))) {
        this.files.push({ name: entry.filename, error: "too-large" });
        continue;
      }
      const bytes = zip.isSupported(entry) && (await zip.extract(entry).catch(ignore));
      this.files.push({ name: entry.filename, ...(bytes ? { bytes } : { error: "unreadable" }) });
    }
  }

  async entry(entry: FileSystemEntry) {
    const name = entry.fullPath.slice(1);
    if (isMetadata(name)) return;
    try {
      if (entry.isFile)
        return await this.file(
          name,
          await new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject)),
        );
      const directory = (entry as FileSystemDirectoryEntry).createReader();
      const next = () => new Promise<FileSystemEntry[]>((resolve, reject) => directory.readEntries(resolve, reject));
      for (let batch = await next(); batch.length > 0; batch = await next()) {
        if (this.countLeft === 0) return void this.files.push({ name, error: "too-large" });
        for (const child of batch) await this.entry(child);
      }
    } catch {
      this.files.push({ name, error: "unreadable" });
    }
  }
}

const change = (edit: (old: ClassFile[]) => ClassFile[]) =>
  track(update<ClassFile[]>("class", (old) => edit(old ?? [])).catch(ignore));
const store = async (files: ClassFile[]): Promise<Batch> => ({
  files,
  stored: !!(await change((old) => [...old, ...files])),
});

export const storedClassFiles = async (): Promise<Batch> => ({
  files: (await change((old) => old)) ?? [],
  stored: true,
});
export const clearClassFiles = () => void change(() => []);

// Shows the browser's chooser for files or for a folder.
export async function chooseClassFiles(folder: boolean): Promise<Batch> {
  const input = Object.assign(document.createElement("input"), {
    type: "file",
    multiple: true,
    webkitdirectory: folder,
  });
  await new Promise((resolve) => {
    input.onchange = input.oncancel = resolve;
    input.click();
  });
  const reader = new Reader();
  for (const file of input.files ?? []) await track(reader.file(file.webkitRelativePath || file.name, file));
  return store(reader.files);
}

export async function droppedClassFiles(event: DragEvent): Promise<Batch> {
  event.stopPropagation();
  // The items can be accessed only until the event handler returns.
  const items = [...(event.dataTransfer?.items ?? [])].map((item) => ({
    entry: item.webkitGetAsEntry(),
    file: item.getAsFile(),
  }));
  const reader = new Reader();
  for (const { entry, file } of items) {
    if (entry?.isDirectory) await track(reader.entry(entry));
    else if (file) await track(reader.file(file.name, file));
  }
  return store(reader.files);
}
