//! Performs the primary button's action.

use protocol::ViewKind;

use super::{apply, hold, scenario, step};
use crate::state::frame::transport::primary::Primary;
use crate::state::session::Session;
use crate::state::view::View;
use crate::ui::Ui;

/// Performs the button's current action.
pub fn press(ui: &Ui, s: &Session, v: &View) {
    match Primary::of(s, v) {
        Primary::Next(_) | Primary::NextWrite | Primary::LastWrite | Primary::NextMessage => {
            step::next(ui, s, v)
        }
        Primary::ScenarioStep(_) | Primary::ScenarioResume => scenario::resume(ui),
        Primary::Release => {
            s.held().into_iter().for_each(hold::pause_and_release);
            step::next(ui, s, v);
        }
        Primary::NextObject => {
            let next = crate::state::frame::transport::next_object(s);
            next.into_iter().for_each(|next| step::next_object(ui, next, v.stepper.stride));
        }
        Primary::Follow(term) => apply::follow_command(ui, term, v.stepper.stride),
        Primary::ReturnToNow => step::return_to_now(ui, s),
        Primary::ReadBack(command) => apply::run_and_follow(ui, s, v, &command),
        Primary::Resume => step::resume(ui, s, v),
        Primary::Apply if v.view_kind == ViewKind::Changes => apply::apply(ui, &v.editor.doc, s.paused()),
        Primary::Apply => apply::apply_and_follow(ui, s, v),
        Primary::NoApiServer | Primary::Busy | Primary::ScenarioRunning | Primary::Loading => {}
    }
}

/// Handles Ctrl+Enter in the editor: applies its text, unless a request is being stepped through.
pub fn press_in_editor(ui: &Ui, s: &Session, v: &View) {
    let stepping = s.trace().is_some() && !s.path.steps.finished && s.paused();
    match Primary::of(s, v) {
        Primary::Next(_) | Primary::NextObject | Primary::ReadBack(_) | Primary::Resume if !stepping => {
            apply::apply_and_follow(ui, s, v)
        }
        Primary::NextMessage
        | Primary::NextWrite
        | Primary::LastWrite
        | Primary::ScenarioStep(_)
        | Primary::ScenarioResume
        | Primary::ScenarioRunning => apply::apply(ui, &v.editor.doc, s.paused()),
        _ => press(ui, s, v),
    }
}

/// Handles the right arrow key: takes the step that the button offers, or else the next step in the current view.
pub fn step_forward(ui: &Ui, s: &Session, v: &View) {
    match Primary::of(s, v) {
        action if action.is_step() => press(ui, s, v),
        Primary::ScenarioRunning => {}
        _ => step::next(ui, s, v),
    }
}
