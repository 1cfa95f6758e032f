// Reads zip archives in slices, as crates/app/cli/src/zip.rs does for the command line.

import { BlobReader, type FileEntry, ZipReader } from "@zip.js/zip.js/lib/zip-core-custom.js";
import { isMetadata } from "./os-metadata";

// The compression methods: store and deflate.
const METHODS = [0, 8];

// Lists the entries other than folders and metadata. Throws if the archive is damaged.
export async function entries(archive: Blob): Promise<FileEntry[]> {
  // Several tools write UTF-8 names without marking them as such. A name is only shown, so it may be any path.
  const reader = new ZipReader(new BlobReader(archive), {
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
