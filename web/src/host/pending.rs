//! Reports the page's timers and rendering to `web/js/pending.ts`, so that `etcdscope.settled()` waits for them.

use std::cell::Cell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use js_sys::{Object, Promise};
use wasm_bindgen::prelude::*;
use yew::scheduler::{self, Runnable};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope, js_name = setPending)]
    fn set_pending(owner: &Object, pending: bool);
    #[wasm_bindgen(js_namespace = etcdscope, js_name = watchRenderer)]
    fn set_renderer_check(is_idle: &Closure<dyn FnMut() -> Promise>);
}

/// Work that is pending until this is dropped.
pub struct Pending(Object);

impl Pending {
    /// Registers the work.
    pub fn begin() -> Pending {
        let owner = Object::new();
        set_pending(&owner, true);
        Pending(owner)
    }
}

impl Drop for Pending {
    fn drop(&mut self) {
        set_pending(&self.0, false);
    }
}

/// Calls `work` after `ms` milliseconds, unless the result is dropped first. The page is not settled meanwhile.
pub fn timeout(ms: u32, work: impl FnOnce() + 'static) -> Timeout {
    let pending = Pending::begin();
    Timeout::new(ms, move || {
        work();
        drop(pending);
    })
}

struct Probe(Rc<Cell<bool>>);

impl Runnable for Probe {
    fn run(self: Box<Self>) {
        self.0.set(true);
    }
}

/// Lets `settled()` check whether Yew has renders or effects left.
///
/// An idle scheduler runs a new task in the next microtask. One that has interrupted a long render to yield to the
/// browser runs nothing until its timer fires.
pub fn watch_renderer() {
    let is_idle = Closure::new(|| {
        let ran = Rc::new(Cell::new(false));
        scheduler::push(Box::new(Probe(ran.clone())));
        wasm_bindgen_futures::future_to_promise(async move { Ok(ran.get().into()) })
    });
    set_renderer_check(&is_idle);
    is_idle.forget();
}
