//! What the primary button does next, and its label.

use i18n::{T, explain, msg, say};
use protocol::lesson::Translated;
use protocol::query::Stride;
use protocol::scenario::State;
use protocol::{TermId, ViewKind};
use trace::{Phase, Stage};

use super::{next_object, steps_by_message, write_cursor};
use crate::session::{Lifecycle, Session};
use crate::view::View;

/// The primary button's action, or the reason that it is disabled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Primary {
    /// Moves to the next step, which is unknown while a response is in transit.
    Next(Option<(Stage, Phase)>),
    /// Goes on with the next object of the command, once the request for one has ended.
    NextObject,
    /// Selects the next write in Changes.
    NextWrite,
    /// Runs until the next Raft message is sent.
    NextMessage,
    /// Goes on with the step of the Raft scenario that has this label.
    ScenarioStep(Translated),
    /// Resumes the step of the scenario that the user has paused.
    ScenarioResume,
    /// Disabled: a step of the scenario is running.
    ScenarioRunning,
    /// Releases the followed request from its hold.
    Release,
    /// Follows a command that was entered in this terminal while the cluster was paused.
    Follow(TermId),
    /// Moves a rewound cluster to its furthest event.
    ReturnToNow,
    /// Runs this command, which reads what the followed request wrote.
    ReadBack(String),
    /// Resumes the paused cluster.
    Resume,
    /// Applies the editor's manifest, or runs its script.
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
        if !s.is_usable() {
            return Primary::Loading;
        }
        if s.stepping() {
            return Primary::Busy;
        }
        Primary::in_scenario(s, v)
            .or_else(|| Primary::in_changes(s, v))
            .or_else(|| Primary::forward(s, v))
            .unwrap_or_else(|| Primary::after_last_step(s, v))
    }

    fn in_scenario(s: &Session, v: &View) -> Option<Primary> {
        Some(match &v.raft_scenario()?.state {
            _ if s.is_rewound() => Primary::ReturnToNow,
            State::Paused { label, .. } => Primary::ScenarioStep(label.clone()),
            _ if s.paused() => Primary::ScenarioResume,
            _ => Primary::ScenarioRunning,
        })
    }

    fn in_changes(s: &Session, v: &View) -> Option<Primary> {
        Some(match write_cursor(v)?.next {
            Some(_) => Primary::NextWrite,
            None if s.is_rewound() => Primary::ReturnToNow,
            None if s.paused() => Primary::Resume,
            None => Primary::LastWrite,
        })
    }

    /// Returns the action that moves on through a request, the Raft messages or the timeline, if any is left.
    fn forward(s: &Session, v: &View) -> Option<Primary> {
        let steps = &s.path.steps;
        let next = v.stepper.next_step(&s.path);
        let step = next.and_then(|next| steps.at(next));
        let is_at_hold = next == Some(steps.passed.len()) && s.held().is_some();
        let in_progress = next.is_some() && !steps.finished;
        if is_at_hold {
            Some(Primary::Release)
        } else if steps_by_message(s, v) {
            let can_step = !s.is_rewound() || v.cluster.raft.message_stops.contains(&s.progress.event);
            Some(if can_step { Primary::NextMessage } else { Primary::ReturnToNow })
        } else if in_progress {
            Some(Primary::Next(step))
        } else if let Some((term, _)) = s.pending_command() {
            Some(Primary::Follow(term))
        } else if s.is_rewound() {
            Some(Primary::ReturnToNow)
        } else if step.is_some() {
            Some(Primary::Next(step))
        } else {
            next_object(s).map(|_| Primary::NextObject)
        }
    }

    /// Returns the action once there is nothing left to step through. Applying an edit comes before anything else.
    fn after_last_step(s: &Session, v: &View) -> Primary {
        let doc = &v.editor.doc;
        let apply = if doc.is_script() || s.has_api_server() { Primary::Apply } else { Primary::NoApiServer };
        let is_paused_at_end = s.paused() && v.stepper.next_step(&s.path).is_some();
        if doc.edited {
            apply
        } else if let Some(command) = &s.path.read_back {
            Primary::ReadBack(command.clone())
        } else if is_paused_at_end {
            Primary::Resume
        } else {
            apply
        }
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

    /// Returns the button's label for this action.
    pub fn label(&self, t: T, s: &Session, v: &View) -> String {
        let key = match *self {
            Primary::Next(Some((stage, phase))) => {
                let name = match v.stepper.stride {
                    Stride::Stage => stage.name().to_owned(),
                    Stride::Phase => explain::phase_name(t, stage, phase),
                };
                // The backend commit is not one of the numbered phases.
                let key = if stage == Stage::DbPage { msg::DO_AFTERWARDS } else { msg::DO_NEXT_NAMED };
                return say!(t, key, name);
            }
            Primary::NextObject => msg::COMMAND_NEXT_OBJECT,
            Primary::Next(None) => msg::DO_NEXT,
            Primary::NextWrite | Primary::LastWrite => msg::CHANGES_NEXT,
            Primary::NextMessage => msg::RAFT_NEXT_MESSAGE,
            Primary::ScenarioStep(ref label) => {
                return say!(t, msg::DO_NEXT_NAMED, name = label.get(t.0));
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
            Primary::Loading if s.lifecycle == Lifecycle::Reopening => msg::DO_RESTORING,
            Primary::Loading => msg::DO_LOADING,
        };
        t.s(key).into()
    }
}

#[cfg(test)]
mod tests {
    use protocol::query::{Path, Stride};
    use protocol::scenario::{self, RaftScenario, ScenarioId};
    use protocol::{Mode, RunProgress};

    use super::*;
    use crate::fixtures::{GET, path};
    use crate::ptr::Ptr;
    use crate::scenario::ScenarioAction;
    use crate::session::{Lifecycle, Timeline};
    use crate::stepper::{StepperAction, StepperPosition};

    const READ_INDEX: Option<(Stage, Phase)> = Some((Stage::ReadIndex, Phase::ReadIndex));

    fn election() -> Translated {
        Translated { en: "Election".into(), ..Translated::default() }
    }

    fn session(path: Path) -> Session {
        Session { lifecycle: Lifecycle::Ready, path: Ptr::new(path), ..Session::default() }
    }

    fn primary(path: Path, actions: &[StepperAction]) -> Primary {
        let mut view = View::new("~/a.yaml", "");
        actions.iter().for_each(|action| view.stepper.apply(*action));
        Primary::of(&session(path), &view)
    }

    #[test]
    fn next_leads_to_the_next_phase_or_stage() {
        let (begin, route) = (StepperAction::Begin(None), Primary::Next(Some(GET[3])));
        assert_eq!(primary(path(&GET, None), &[begin]), route);
        let http = StepperAction::Go(None, StepperPosition::Stage(Stage::Http));
        assert_eq!(primary(path(&GET, None), &[http]), route);
        let by_stage = StepperAction::Stride(Stride::Stage);
        assert_eq!(primary(path(&GET, None), &[by_stage, begin]), Primary::Next(Some(GET[1])));
        assert_eq!(primary(path(&GET[..4], READ_INDEX), &[]), Primary::Next(READ_INDEX));
    }

    #[test]
    fn a_scenario_takes_precedence_over_the_followed_request() {
        let primary = |state, mode, newest| {
            let timeline = Timeline { newest, ..Timeline::default() };
            let progress = RunProgress { mode, ..RunProgress::default() };
            let mut view = View::new("~/a.yaml", "");
            let start = scenario::ScenarioPosition::start(ScenarioId::Raft(RaftScenario::QuorumLoss), 1, "");
            ScenarioAction::Start(start).apply(&mut view.cluster.scenario);
            view.cluster.scenario.as_mut().unwrap().now.state = state;
            Primary::of(&Session { progress, timeline, ..session(path(&GET[..4], READ_INDEX)) }, &view)
        };
        let paused = || State::Paused { label: election(), heals: false };
        assert_eq!(primary(State::Running, Mode::RealTime { speed: 100 }, 0), Primary::ScenarioRunning);
        assert_eq!(primary(State::Running, Mode::Paused, 0), Primary::ScenarioResume);
        assert_eq!(primary(paused(), Mode::Paused, 0), Primary::ScenarioStep(election()));
        assert_eq!(primary(paused(), Mode::Paused, 9), Primary::ReturnToNow);
        assert_eq!(primary(State::Finished, Mode::Paused, 0), Primary::Next(READ_INDEX));
    }

    #[test]
    fn a_finished_write_offers_its_read() {
        assert_eq!(primary(Path::default(), &[]), Primary::Apply);
        assert_eq!(primary(path(&GET, None), &[]), Primary::Resume);
        let write = Path { read_back: Some("etcdctl get /a".into()), ..path(&GET, None) };
        assert_eq!(primary(write, &[]), Primary::ReadBack("etcdctl get /a".into()));
    }

    #[test]
    fn the_label_names_the_action() {
        let label = |action: Primary, stride| {
            let mut view = View::new("~/a.yaml", "");
            view.stepper.stride = stride;
            action.label(T::default(), &Session::default(), &view)
        };
        assert_eq!(label(Primary::Next(Some((Stage::Http, Phase::Request))), Stride::Stage), "Next: HTTP");
        for (action, text) in [
            (Primary::Next(Some((Stage::Route, Phase::Route))), "Next: Route"),
            (Primary::Next(Some((Stage::ReadIndex, Phase::ReadIndex))), "Next: ReadIndex"),
            (Primary::ScenarioStep(election()), "Next: Election"),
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
