//! Takes the turns of the scenario that is playing, whichever view is shown.

use std::rc::Rc;

use protocol::scenario::{Example, ScenarioId, ScenarioPosition, State, Turn};
use protocol::{Input, Run};

use super::commands::Pace;
use super::{Before, Page};
use crate::components::notice::Topic;
use crate::scenario::{Moment, Playing, ScenarioAction};
use crate::session::{Lifecycle, SessionAction};
use crate::stepper::StepperAction;
use crate::view::{Panel, ViewAction};

impl Page {
    /// Starts a scenario in the present, in an idle terminal.
    pub(super) fn start_scenario(&mut self, scenario: ScenarioId) {
        let Some(terminal) = self.idle_terminal() else { return };
        if self.session.is_rewound() {
            self.return_to_now();
        }
        let position = ScenarioPosition::start(scenario, terminal, &self.server().name);
        self.change_view(ViewAction::Scenario(ScenarioAction::Start(position)));
    }

    /// Does what the user or the engine has asked of the scenario, and follows the timeline.
    pub(super) fn play_scenario(&mut self, before: &Before) {
        let session = self.session.clone();
        let is_forked =
            session.timeline.fork.is_some() && session.timeline.fork != before.session.timeline.fork;
        let Some(playing) = self.view.cluster.scenario.clone() else { return };
        let event = session.progress.event;
        let is_present = session.lifecycle == Lifecycle::Ready && !session.is_rewound();
        // An input in the past has abandoned some of the scenario's, or the user has left an example for the past.
        let is_abandoned = is_forked || playing.example().is_some() && session.is_rewound();
        // An input in the past also discards the later events, which can include the end of a step.
        let has_lost_events = playing.now.event > session.timeline.newest;
        let is_due = |turn: &&Turn| is_present && session.in_real_time() && turn.from == playing.now.position;
        let next = if playing.is_resuming {
            if !is_present {
                return;
            }
            Some(self.resume_scenario(playing, event))
        } else if is_abandoned {
            None
        } else if has_lost_events {
            let mut past = playing.past;
            past.retain(|moment| moment.event <= session.timeline.newest);
            let now = past.pop().filter(|moment| moment.caption.steps > 0);
            now.map(|now| Playing { now, past, is_resuming: false })
        } else if let Some(turn) = session.turn.as_deref().filter(is_due) {
            Rc::make_mut(&mut self.session).turn = None;
            self.take_turn(playing, turn.clone(), event)
        } else {
            return;
        };
        Rc::make_mut(&mut self.view).cluster.scenario = next;
    }

    fn resume_scenario(&mut self, mut playing: Playing, event: u64) -> Playing {
        playing.push(Moment { event, state: State::Running, ..playing.now.clone() });
        for topic in [Topic::ExampleFailed, Topic::ScenarioFailed, Topic::ScenarioDisplaced] {
            self.change_session(SessionAction::Dismiss(topic));
        }
        self.change_view(ViewAction::Stepper(StepperAction::Play(false)));
        self.change_view(ViewAction::Speed(1000));
        self.run(Run::Go { speed: playing.now.speed() });
        Playing { is_resuming: false, ..playing }
    }

    /// Returns the scenario after a turn, or `None` if it is over and leaves nothing to show.
    fn take_turn(&mut self, mut playing: Playing, turn: Turn, event: u64) -> Option<Playing> {
        let before = playing.now.speed();
        playing.push(Moment { event, position: turn.to, caption: turn.caption, state: turn.state });
        let speed = playing.now.speed();
        match playing.now.state {
            State::Paused { .. } => self.run(Run::Pause),
            State::Failed(_) | State::Displaced => self.run(Run::Go { speed: 1000 }),
            _ if speed != before => self.run(Run::Go { speed }),
            _ => {}
        }
        turn.inputs.into_iter().for_each(|input| match input {
            // *Step commands* would otherwise pause the cluster.
            Input::TermLine { term, line } => {
                self.type_line(term, self.server().address(&line), Pace::Then(Some(Run::Go { speed })))
            }
            input => self.input(input),
        });
        match (&playing.now.state, playing.example()) {
            (State::Failed(_), Some(_)) => self.notify(Topic::ExampleFailed, ""),
            (State::Failed(_), None) => self.notify(Topic::ScenarioFailed, ""),
            (State::Displaced, _) => self.notify(Topic::ScenarioDisplaced, ""),
            (State::Finished, Some(finished)) => {
                self.change_view(ViewAction::Stepper(StepperAction::BeginAt(finished.phase())));
                if finished == Example::Outage {
                    self.change_view(ViewAction::Panel(Some(Panel::Cluster)));
                }
            }
            _ => return Some(playing),
        }
        None
    }
}
