// Reads zip archives in slices, as crates/bin/cli/src/zip.rs does for the command line.

import { type FileEntry, Reader, ZipReader } from "@zip.js/zip.js/lib/zip-core-custom.js";
import { isMetadata } from "./os-metadata";
import type { Slices } from "./slices";

// The compression methods: store and deflate.
const METHODS = [0, 8];

class SliceReader extends Reader<Slices> {
  constructor(private readonly file: Slices) {
    super(file);
    this.size = file.size;
  }

  override async readUint8Array(start: number, length: number) {
    return new Uint8Array(await this.file.slice(start, start + length).arrayBuffer());
  }
}

// Lists the entries other than folders and metadata. Throws if the archive is damaged.
export async function entries(archive: Slices): Promise<FileEntry[]> {
  // Several tools write UTF-8 names without marking them as such. A name is only shown, so it may be any path.
  const reader = new ZipReader(new SliceReader(archive), {
    filenameEncoding: "utf-8",
    filenameValidation: "tolerant",
    useWebWorkers: false,
  });
  return (await reader.getEntries()).filter(
    (entry): entry is FileEntry => !entry.directory && !isMetadata(entry.filename),
  );
}

export const isSupported = (entry: FileEntry) => !entry.encrypted && METHODS.includes(entry.compressionMethod);

// Returns the contents of an entry. Throws unless they have its declared size and checksum.
export async function extract(entry: FileEntry, progress?: (done: number) => void): Promise<Uint8Array> {
  const data = new Uint8Array(entry.uncompressedSize);
  let filled = 0;
  const write = (chunk: Uint8Array) => {
    data.set(chunk, filled);
    filled += chunk.length;
    progress?.(filled / data.length);
  };
  await entry.getData(new WritableStream({ write }), { checkCrc32: true });
  return data;
}
