//! The primary button: what it does next, and its label.

use protocol::query::Stride;
use protocol::{TermId, ViewKind};
use trace::{Phase, Stage};

use super::{apply, changes, hold, message_step, scenario, step};
use crate::state::session::{Lifecycle, Session};
use crate::state::view::View;
use crate::state::views::raft::scenario::Step;
use crate::ui::Ui;
use i18n::{T, explain, msg, say};

/// The primary button's action, or the reason that it is disabled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Primary {
    /// Moves to the next step, which is unknown while a response is in transit.
    Next(Option<(Stage, Phase)>),
    /// Selects the next write in Changes.
    NextWrite,
    /// Runs until the next Raft message is sent.
    NextMessage,
    /// Begins this step of the Raft scenario.
    ScenarioStep(Step),
    /// Resumes the step of the scenario that the user has paused.
    ScenarioResume,
    /// Disabled: a step of the scenario is running.
    ScenarioRunning,
    /// Releases the followed request from its hold.
    Release,
    /// Follows a command that was entered in this terminal while the cluster was paused.
    Follow(TermId),
    ReturnToNow,
    /// Runs this command, which reads what the followed request wrote.
    ReadBack(String),
    Resume,
    Apply,
    /// Disabled: a manifest cannot be applied without an API server.
    NoApiServer,
    /// Disabled: no write follows the selected one yet.
    LastWrite,
    /// Disabled: a step is in progress.
    Busy,
    /// Disabled: the engine or the cluster is loading.
    Loading,
}

impl Primary {
    /// Determines the button's action from the current state.
    pub fn of(s: &Session, v: &View) -> Primary {
        let steps = &s.path.steps;
        let next = v.stepper.next_step(&s.path);
        let at_newest = next == Some(steps.passed.len());
        let in_progress = next.is_some() && !steps.finished;
        let apply = if v.editor.doc.is_script() || s.has_api_server() {
            Primary::Apply
        } else {
            Primary::NoApiServer
        };
        let by_message = message_step::applies(s, v);
        match (s.pending_command(), next.and_then(|next| steps.at(next))) {
            _ if !s.is_usable() => Primary::Loading,
            _ if s.stepping() => Primary::Busy,
            _ if let Some(action) = Primary::in_scenario(s, v) => action,
            _ if let Some(cursor) = changes::cursor(v) => match cursor.next {
                Some(_) => Primary::NextWrite,
                None if s.is_rewound() => Primary::ReturnToNow,
                None if s.paused() => Primary::Resume,
                None => Primary::LastWrite,
            },
            _ if at_newest && hold::held(&s.now).is_some() => Primary::Release,
            _ if by_message && (!s.is_rewound() || v.raft.message_stops.contains(&s.progress.event)) => {
                Primary::NextMessage
            }
            _ if by_message => Primary::ReturnToNow,
            (_, step) if in_progress => Primary::Next(step),
            (Some((term, _)), _) => Primary::Follow(term),
            _ if s.is_rewound() => Primary::ReturnToNow,
            (_, Some(step)) => Primary::Next(Some(step)),
            _ if v.editor.doc.edited => apply,
            _ if let Some(command) = s.path.read_back.clone() => Primary::ReadBack(command),
            _ if s.paused() && next.is_some() => Primary::Resume,
            _ => apply,
        }
    }

    fn in_scenario(s: &Session, v: &View) -> Option<Primary> {
        let progress = v.raft.active_scenario()?;
        Some(match progress.is_running() {
            _ if s.is_rewound() => Primary::ReturnToNow,
            true if s.paused() => Primary::ScenarioResume,
            true => Primary::ScenarioRunning,
            false => Primary::ScenarioStep(progress.step()?),
        })
    }

    /// Reports whether the button moves forward by a step, which the right arrow key also does.
    pub fn is_step(&self) -> bool {
        matches!(
            self,
            Primary::Next(_)
                | Primary::NextWrite
                | Primary::LastWrite
                | Primary::NextMessage
                | Primary::ScenarioStep(_)
        )
    }

    /// Reports whether the button is disabled only until a step ends.
    pub fn is_waiting(&self) -> bool {
        matches!(self, Primary::Busy | Primary::LastWrite | Primary::ScenarioRunning)
    }

    /// Reports whether the button has no action, even if only until a step ends.
    pub fn is_disabled(&self) -> bool {
        self.is_waiting() || matches!(self, Primary::NoApiServer | Primary::Loading)
    }
}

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
            hold::held(&s.now).into_iter().for_each(hold::pause_and_release);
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
    let key = match Primary::of(s, v) {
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
    use super::*;
    use crate::state::Ptr;
    use crate::state::fixtures::{self, GET, path};
    use crate::state::session::Timeline;
    use crate::state::stepper::{Position, StepperAction};
    use i18n::Lang;
    use protocol::query::Path;
    use protocol::{Mode, RunProgress};

    fn label_of(path: Path, actions: &[StepperAction]) -> String {
        let mut view = View::new("~/a.yaml", "");
        actions.iter().for_each(|action| view.stepper.apply(*action));
        label(
            T(Lang::En),
            &Session { lifecycle: Lifecycle::Ready, path: Ptr::new(path), ..Session::default() },
            &view,
        )
    }

    #[test]
    fn the_label_names_the_next_phase_or_stage() {
        let begin = StepperAction::Begin(None);
        assert_eq!(label_of(path(&GET, None), &[begin]), "Next: Route");
        let http = StepperAction::Go(None, Position::Stage(Stage::Http));
        assert_eq!(label_of(path(&GET, None), &[http]), "Next: Route");
        assert_eq!(label_of(path(&GET, None), &[StepperAction::Stride(Stride::Stage), begin]), "Next: HTTP");
        assert_eq!(
            label_of(path(&GET[..4], Some((Stage::ReadIndex, Phase::ReadIndex))), &[]),
            "Next: ReadIndex"
        );
    }

    #[test]
    fn a_scenario_takes_precedence_over_the_followed_request() {
        let label = |boundaries: &[u64], mode, newest| {
            let timeline = Timeline { newest, ..Timeline::default() };
            let progress = RunProgress { mode, ..RunProgress::default() };
            let path = Ptr::new(path(&GET[..4], Some((Stage::ReadIndex, Phase::ReadIndex))));
            let mut view = View::new("~/a.yaml", "");
            view.raft.scenario = Some(fixtures::progress(boundaries));
            label(
                T(Lang::En),
                &Session { lifecycle: Lifecycle::Ready, progress, timeline, path, ..Session::default() },
                &view,
            )
        };
        assert_eq!(label(&[0], Mode::RealTime { speed: 100 }, 0), "Running…");
        assert_eq!(label(&[0], Mode::Paused, 0), "Resume the cluster");
        assert_eq!(label(&[0; 2], Mode::Paused, 0), "Next: Election");
        assert_eq!(label(&[0; 2], Mode::Paused, 9), "Return to now");
        assert_eq!(label(&[0; 6], Mode::Paused, 0), "Next: ReadIndex");
    }

    #[test]
    fn a_finished_write_offers_its_read() {
        assert_eq!(label_of(Path::default(), &[]), "Apply and follow");
        assert_eq!(label_of(path(&GET, None), &[]), "Resume the cluster");
        assert_eq!(
            label_of(Path { read_back: Some("etcdctl get /a".into()), ..path(&GET, None) }, &[]),
            "Read it back"
        );
    }
}
