//! Saves the editor's text and types `kubectl apply -f` (for a script, `source`) into a terminal.

use protocol::Run;
use protocol::query::Stride;

use super::{command, edit, step};
use crate::host;
use crate::state::session::{Session, SessionAction};
use crate::state::shell::quoted;
use crate::state::view::{Doc, View};
use crate::terminals;
use crate::ui::Ui;

fn command(doc: &Doc) -> String {
    let name = doc.path.strip_prefix("~/").unwrap_or(&doc.path);
    format!("{} {}", if doc.is_script() { "source" } else { "kubectl apply -f" }, quoted(name))
}

/// Applies the editor's text without following it. A paused cluster runs until the command ends.
pub fn apply(ui: &Ui, doc: &Doc, paused: bool) {
    edit::write(ui, doc);
    command::run(&ui.server.address(&command(doc)), paused);
}

/// Applies the editor's text and pauses at the start of the write.
pub fn apply_and_follow(ui: &Ui, session: &Session, view: &View) {
    edit::write(ui, &view.editor.doc);
    run_and_follow(ui, session, view, &command(&view.editor.doc));
}

/// Types a command into an idle terminal, addressed to the selected API server, and pauses at the start of its request.
pub fn run_and_follow(ui: &Ui, session: &Session, view: &View, command: &str) {
    step_through(ui, command, !session.paused(), view.stepper.stride);
}

/// Like [`run_and_follow`], for a component without access to the session. `running` is whether the cluster is.
pub fn step_through(ui: &Ui, command: &str, running: bool, stride: Stride) {
    let Some(term) = terminals::free() else { return };
    let line = format!("{}\n", ui.server.address(command));
    let ui = ui.clone();
    terminals::at_prompt(term, move |screen| {
        let run = pause_for_command(&ui, term, stride, running);
        screen.type_text(&line);
        host::run(run);
    });
}

/// Types `sleep 60` and runs it at full speed. The cluster then resumes if it was `running`.
pub fn skip_minute(ui: &Ui, running: bool) {
    let Some(term) = terminals::free() else { return };
    let ui = ui.clone();
    terminals::at_prompt(term, move |screen| {
        host::run(Run::Pause);
        ui.session.dispatch(SessionAction::Await(running.then_some((term, false))));
        // The command sends no request, so the step ends when it does.
        let run = step::await_next_command(&ui, term, Stride::Phase);
        screen.type_text("sleep 60\n");
        host::run(run);
    });
}

/// Pauses before a command is entered, and returns the run that follows it. If the cluster was `running`, it resumes
/// should the command send no request.
fn pause_for_command(ui: &Ui, term: u32, stride: Stride, running: bool) -> Run {
    host::run(Run::Pause);
    ui.session.dispatch(SessionAction::Await(running.then_some((term, false))));
    step::follow_next_command(ui, term, stride)
}

/// Follows a command that was entered while the cluster was paused.
pub fn follow_command(ui: &Ui, term: u32, stride: Stride) {
    host::run(step::follow_next_command(ui, term, stride));
}
