//! The cluster's worker. `web/js/worker-client.ts` owns it.

use protocol::host::Boot;
use protocol::worker::{Message, NoticeKind, Request};
use protocol::{Command, Config};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope, js_name = listen)]
    fn set_listener(listener: &Closure<dyn FnMut(Vec<JsValue>)>);
    #[wasm_bindgen(js_namespace = etcdscope, js_name = post)]
    fn post_value(request: JsValue);
    #[wasm_bindgen(js_namespace = etcdscope, js_name = start)]
    fn start_with(boot: &[u8]);
    /// Stops the cluster that does not respond, by replacing its worker. A [`Message::Restarting`] follows.
    #[wasm_bindgen(js_namespace = etcdscope)]
    pub(super) fn stop();
}

/// Starts the first cluster.
pub fn start() {
    start_with(&protocol::encode(&Boot { config: Config::page(), ..Boot::default() }));
}

/// Calls `handler` with the messages of each frame, for the lifetime of the page.
pub(super) fn listen(handler: impl Fn(Vec<Message>) + 'static) {
    let decode = |value| {
        let malformed =
            |e: serde_wasm_bindgen::Error| Message::Notice { kind: NoticeKind::Fatal, detail: e.to_string() };
        serde_wasm_bindgen::from_value(value).unwrap_or_else(malformed)
    };
    let listener =
        Closure::new(move |values: Vec<JsValue>| handler(values.into_iter().map(decode).collect()));
    set_listener(&listener);
    listener.forget();
}

pub(super) fn post(request: &Request) {
    post_value(serde_wasm_bindgen::to_value(request).expect("event numbers and revisions are below 2^53"));
}

/// Sends a command to the engine.
pub(super) fn send(command: &Command) {
    post(&Request::Command { bytes: protocol::encode(command).into() });
}
