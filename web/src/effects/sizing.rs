//! Keeps a worker for as long as a run of the sizing lab is in progress, whichever view is shown.

use yew::prelude::*;

use crate::host::sizing::{Message, Worker};
use crate::state::view::{View, ViewAction};
use crate::state::views::sizing::{Interruption, SizingAction};
use crate::ui::Ui;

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
    let dispatch = |action| ui.view.dispatch(ViewAction::Sizing(action));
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
