// Keeps stored data that this version cannot read. It is reported on every visit until the user has downloaded it.

import { errorMessage } from "../messages";
import type { Outbox } from "./outbox";
import * as storage from "./storage";

// Encodes what JSON lacks: bytes as hexadecimal, and event numbers as text.
function toJson(_: string, value: unknown) {
  if (value instanceof Uint8Array) return Array.from(value, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return typeof value === "bigint" ? String(value) : value;
}

export class Unreadable {
  private readonly records: storage.SetAside[] = [];

  constructor(private readonly outbox: Outbox) {}

  // Reports what earlier visits have set aside.
  async load() {
    for (const record of (await storage.loadSetAside().catch(storage.ignore)) ?? []) this.report(record);
  }

  // Stores a copy of the `value` found under `key`, and reports it. The caller may then replace the value.
  async setAside(key: storage.Key, value: unknown, error: unknown) {
    const record = { id: Math.random(), key, value, reason: errorMessage(error) };
    this.report(record);
    await storage.setAside(record).catch(storage.ignore);
  }

  // Sends a file for each record, and deletes their stored copies. Another tab may have set aside more.
  async download() {
    for (const { key, value } of this.records) {
      const blob = (value as Partial<storage.Saved> | null)?.blob;
      const isFile = blob instanceof Uint8Array;
      const isCluster = isFile && key !== "lessons";
      const bytes = isFile ? blob.slice() : new TextEncoder().encode(JSON.stringify(value, toJson));
      this.outbox.post({ type: "file", name: isCluster ? "unreadable.etcdscope" : `unreadable-${key}.json`, bytes });
    }
    await storage.forgetSetAside(this.records).catch(storage.ignore);
  }

  private report(record: storage.SetAside) {
    this.records.push(record);
    this.outbox.notice(record.key === "lessons" ? "saved-progress-damaged" : "saved-cluster-damaged", record.reason);
  }
}
