//! A run of the sizing lab. `web/js/sizing-run.ts` owns its worker.

use js_sys::Function;
use protocol::sizing::{MEMORY_LIMIT, Plan};
pub use protocol::worker::SizingMessage as Message;
use wasm_bindgen::prelude::*;

/// A run is stopped above this many bytes. The margin allows for an estimate that was too low.
const MEMORY_CEILING: u64 = MEMORY_LIMIT + MEMORY_LIMIT / 4;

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
            handler(serde_wasm_bindgen::from_value(value).expect("the TypeScript type is generated"));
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
