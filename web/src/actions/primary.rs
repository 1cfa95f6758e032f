//! Performs and labels the primary button's action.

use protocol::ViewKind;
use protocol::query::Stride;

use super::{apply, hold, scenario, step};
use crate::state::frame::transport::primary::Primary;
use crate::state::session::{Lifecycle, Session};
use crate::state::view::View;
use crate::state::views::raft::scenario::Step;
use crate::ui::Ui;
use i18n::{T, explain, msg, say};

/// Performs the button's current action.
pub fn press(ui: &Ui, s: &Session, v: &View) {
    match Primary::of(s, v) {
        Primary::Next(_) | Primary::NextWrite | Primary::LastWrite | Primary::NextMessage => {
            step::next(ui, s, v)
        }
        Primary::ScenarioStep(_) | Primary::ScenarioResume => {
            v.raft.scenario.iter().for_each(|progress| scenario::next(ui, s, progress));
        }
        Primary::Release => {
            s.held().into_iter().for_each(hold::pause_and_release);
            step::next(ui, s, v);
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
        Primary::Next(_) | Primary::ReadBack(_) | Primary::Resume if !stepping => {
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

/// Returns the label of the button's current action.
pub fn label(t: T, s: &Session, v: &View) -> String {
    label_of(t, Primary::of(s, v), s, v)
}

fn label_of(t: T, action: Primary, s: &Session, v: &View) -> String {
    let key = match action {
        Primary::Next(Some((stage, phase))) => {
            let name = match v.stepper.stride {
                Stride::Stage => stage.name().to_owned(),
                Stride::Phase => explain::phase_name(t, stage, phase),
            };
            return say!(t, msg::DO_NEXT_NAMED, name);
        }
        Primary::Next(None) => msg::DO_NEXT,
        Primary::NextWrite | Primary::LastWrite => msg::CHANGES_NEXT,
        Primary::NextMessage => msg::RAFT_NEXT_MESSAGE,
        Primary::ScenarioStep(step) => {
            let name = match step {
                Step::CrashLeader => msg::RAFT_ACTION_CRASH_LEADER,
                Step::AwaitElection => msg::RAFT_ACTION_ELECTION,
                Step::AwaitTimeout => msg::RAFT_ACTION_TIMEOUT,
                Step::Heal => msg::RAFT_ACTION_HEAL,
                Step::Restart => msg::RAFT_ACTION_RESTART,
                // A scenario starts with its write, so that is never the next step.
                Step::Write | Step::PartitionAndWrite | Step::CrashFollowersAndWrite => {
                    return t.s(msg::DO_NEXT).into();
                }
            };
            return say!(t, msg::DO_NEXT_NAMED, name = t.s(name));
        }
        Primary::ScenarioRunning => msg::RAFT_STEP_RUNNING,
        Primary::Release => msg::HOLD_RELEASE,
        Primary::Follow(_) => msg::DO_FOLLOW,
        Primary::ReturnToNow => msg::DO_RETURN,
        Primary::ReadBack(_) => msg::DO_READ,
        Primary::Resume | Primary::ScenarioResume => msg::DO_RESUME,
        Primary::Apply if v.view_kind == ViewKind::Changes => {
            if v.editor.doc.is_script() {
                msg::EDITOR_RUN
            } else {
                msg::EDITOR_APPLY
            }
        }
        Primary::Apply if v.editor.doc.is_script() => msg::DO_RUN,
        Primary::Apply | Primary::NoApiServer => msg::DO_APPLY,
        Primary::Busy => msg::DO_BUSY,
        Primary::Loading if s.download.error.is_some() => msg::DO_UNAVAILABLE,
        Primary::Loading if s.lifecycle == Lifecycle::Restoring => msg::DO_RESTORING,
        Primary::Loading => msg::DO_LOADING,
    };
    t.s(key).into()
}

#[cfg(test)]
mod tests {
    use trace::{Phase, Stage};

    use super::*;

    #[test]
    fn the_label_names_the_action() {
        let label = |action, stride| {
            let mut view = View::new("~/a.yaml", "");
            view.stepper.stride = stride;
            label_of(T::default(), action, &Session::default(), &view)
        };
        assert_eq!(label(Primary::Next(Some((Stage::Http, Phase::Request))), Stride::Stage), "Next: HTTP");
        for (action, text) in [
            (Primary::Next(Some((Stage::Route, Phase::Route))), "Next: Route"),
            (Primary::Next(Some((Stage::ReadIndex, Phase::ReadIndex))), "Next: ReadIndex"),
            (Primary::ScenarioStep(Step::AwaitElection), "Next: Election"),
            (Primary::ScenarioRunning, "Running…"),
            (Primary::ScenarioResume, "Resume the cluster"),
            (Primary::Resume, "Resume the cluster"),
            (Primary::ReturnToNow, "Return to now"),
            (Primary::Apply, "Apply and follow"),
            (Primary::ReadBack(String::new()), "Read it back"),
        ] {
            assert_eq!(label(action, Stride::Phase), text);
        }
    }
}
