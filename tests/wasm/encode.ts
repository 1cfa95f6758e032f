// Encodes messages as the page's Rust code does. The engine converts them from JSON, whose types are generated.

import { readFileSync } from "node:fs";
import { type Boot, type Bytes, type Config, DEFAULT_CONFIG, Op, type PlainMessage } from "../../web/js/messages";
import { Engine, jsonBody } from "../../web/js/worker/engine";

export const module = new WebAssembly.Module(readFileSync(process.env.ENGINE_WASM!));

// An instance without a cluster.
export const converter = new Engine(module);
// Some tests replace this method of every instance, to count the calls or to make one fail.
converter.call = Engine.prototype.call;

export const encode = (message: PlainMessage): Bytes => converter.query(Op.Encode, jsonBody(message));

// Returns the boot message of three members without Kubernetes.
export const encodeBoot = (config: Partial<Config> = {}, rest: Partial<Boot> = {}) =>
  encode({
    Boot: {
      config: { ...DEFAULT_CONFIG, kube: false, ...config },
      lesson: null,
      saved: null,
      variant: "Default",
      ...rest,
    },
  });
