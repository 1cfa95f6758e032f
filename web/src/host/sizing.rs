//! A run of the sizing lab. `web/js/sizing-run.ts` owns its worker.

use js_sys::Function;
use protocol::sizing::{MEMORY_LIMIT, Plan};
use serde::Deserialize;
use serde_bytes::ByteBuf;
use wasm_bindgen::prelude::*;

/// A run is stopped above this many bytes. The margin allows for an estimate that was too low.
const MEMORY_CEILING: u64 = MEMORY_LIMIT + MEMORY_LIMIT / 4;

/// News about the run.
#[derive(Debug, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Message {
    /// Each is a postcard [`protocol::sizing::Update`].
    Updates {
        updates: Vec<ByteBuf>,
    },
    /// The engine's memory has reached this size, and may not grow.
    OutOfMemory {
        bytes: u64,
    },
    Failed {
        error: String,
    },
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope)]
    fn sizing(plan: &[u8], memory_limit: f64, listener: &Closure<dyn FnMut(JsValue)>) -> Function;
}

/// The worker of a run. Dropping this terminates it.
pub struct Worker {
    terminate: Function,
    _listener: Closure<dyn FnMut(JsValue)>,
}

impl Worker {
    /// Starts a run, and calls `handler` with its messages.
    pub fn start(plan: &Plan, handler: impl Fn(Message) + 'static) -> Worker {
        let listener = Closure::new(move |value| {
            handler(serde_wasm_bindgen::from_value(value).expect("messages.ts declares the same type"));
        });
        let terminate = sizing(&protocol::encode(plan), MEMORY_CEILING as f64, &listener);
        Worker { terminate, _listener: listener }
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        let _ = self.terminate.call0(&JsValue::NULL);
    }
}
