//! Keeps a worker for as long as a run of the sizing lab is in progress, whichever view is shown.
//! `web/js/sizing-run.ts` owns it.

use js_sys::Function;
use protocol::sizing::{MEMORY_LIMIT, Plan};
use protocol::worker::SizingMessage as Message;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::state::view::{View, ViewAction};
use crate::state::views::sizing::{Interruption, SizingAction};
use crate::ui::Ui;

/// A run is stopped above this many bytes. The margin allows for an estimate that was too low.
const MEMORY_CEILING: u64 = MEMORY_LIMIT + MEMORY_LIMIT / 4;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope)]
    fn sizing(plan: &[u8], memory_limit: f64, listener: &Closure<dyn FnMut(JsValue)>) -> Function;
}

/// The worker of a run. Dropping this terminates it.
struct Worker {
    terminate: Function,
    _listener: Closure<dyn FnMut(JsValue)>,
}

impl Worker {
    /// Starts a run, and calls `handler` with its messages.
    fn start(plan: &Plan, handler: impl Fn(Message) + 'static) -> Worker {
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

/// Starts the worker of the run in progress, and terminates it when the run ends.
#[hook]
pub fn use_run(ui: &Ui, view: &View) {
    let ui = ui.clone();
    use_effect_with(view.sizing.running().map(|(run, _)| (run.number, run.plan)), move |running| {
        let worker =
            running.map(|(number, plan)| Worker::start(&plan, move |message| receive(&ui, number, message)));
        move || drop(worker)
    });
}

fn receive(ui: &Ui, run: u32, message: Message) {
    let dispatch = |action| ui.dispatch(ViewAction::Sizing(action));
    let interrupt = |why| dispatch(SizingAction::Interrupt(run, why));
    match message {
        Message::Updates { updates } => {
            for bytes in updates {
                match protocol::decode(&bytes) {
                    Ok(update) => dispatch(SizingAction::Update(run, update)),
                    Err(error) => interrupt(Interruption::Failed(error)),
                }
            }
        }
        Message::OutOfMemory { bytes } => interrupt(Interruption::OutOfMemory { bytes }),
        Message::Failed { error } => interrupt(Interruption::Failed(error)),
    }
}
