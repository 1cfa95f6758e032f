//! The database file that the user opened. `web/js/snapshot-file.ts` owns its worker.

use protocol::snapshot::Request;
use protocol::worker::SnapshotMessage as Message;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// Starts to read a `File`, in place of the open one.
    #[wasm_bindgen(js_namespace = ["etcdscope", "snapshot"])]
    pub(super) fn open(file: &JsValue);
    /// Starts to read a `File` to compare the open one with.
    #[wasm_bindgen(js_namespace = ["etcdscope", "snapshot"], js_name = openOther)]
    pub(super) fn open_other(file: &JsValue);
    /// Closes the file, or stops reading it.
    #[wasm_bindgen(js_namespace = ["etcdscope", "snapshot"])]
    pub(super) fn close();
    #[wasm_bindgen(js_namespace = ["etcdscope", "snapshot"], js_name = listen)]
    fn set_listener(listener: &Closure<dyn FnMut(JsValue)>);
    #[wasm_bindgen(js_namespace = ["etcdscope", "snapshot"], js_name = request)]
    fn post(slot: i32, bytes: &[u8]);
}

/// Calls `handler` with every message, for the lifetime of the page.
pub(super) fn listen(handler: impl Fn(Message) + 'static) {
    let listener = Closure::new(move |value| {
        handler(serde_wasm_bindgen::from_value(value).expect("the TypeScript type is generated"));
    });
    set_listener(&listener);
    listener.forget();
}

/// Queues a request. It replaces one for the same purpose that has not started.
pub(super) fn request(request: &Request) {
    let slot = match request {
        Request::Query { id, .. } => id.0 as i32,
        Request::Configure(_) => -1,
        Request::Export { .. } => -2,
        Request::ExportObjects { .. } | Request::Copy { .. } => -3,
        Request::Verify => -4,
    };
    post(slot, &protocol::encode(request));
}
