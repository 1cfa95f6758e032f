//! Takes the turns of the scenario that is playing, whichever view is shown.

use std::rc::Rc;

use protocol::scenario::{Example, State, Turn};
use protocol::{Command, Input, Run};

use super::{Effect, Page};
use crate::components::notice::Topic;
use crate::scenario::{Moment, Playing};
use crate::session::{Lifecycle, SessionAction};
use crate::stepper::StepperAction;
use crate::view::{Panel, ViewAction};

impl Page {
    /// Does what the user or the engine has asked of the scenario, and follows the timeline.
    pub(super) fn play_scenario(&mut self) {
        let session = self.session.clone();
        let is_forked = self.seen_fork.set(&session.timeline.fork) && session.timeline.fork.is_some();
        let Some(playing) = self.view.cluster.scenario.clone() else { return };
        let event = session.progress.event;
        let is_present = session.lifecycle == Lifecycle::Ready && !session.is_rewound();
        let next = match &session.turn {
            _ if playing.is_resuming && !is_present => return,
            _ if playing.is_resuming => Some(self.resume(playing, event)),
            // An input in the past has abandoned some of the scenario's, or the user has left an example for the past.
            _ if is_forked || playing.example().is_some() && session.is_rewound() => None,
            // An input in the past also discards the later events, which can include the end of a step.
            _ if playing.now.event > session.timeline.newest => {
                let mut past = playing.past;
                past.retain(|moment| moment.event <= session.timeline.newest);
                let now = past.pop().filter(|moment| moment.caption.steps > 0);
                now.map(|now| Playing { now, past, is_resuming: false })
            }
            Some(turn) if is_present && session.in_real_time() && turn.from == playing.now.position => {
                Rc::make_mut(&mut self.session).turn = None;
                self.take_turn(playing, Turn::clone(turn), event)
            }
            _ => return,
        };
        Rc::make_mut(&mut self.view).cluster.scenario = next;
    }

    fn resume(&mut self, mut playing: Playing, event: u64) -> Playing {
        playing.push(Moment { event, state: State::Running, ..playing.now.clone() });
        for topic in [Topic::ExampleFailed, Topic::ScenarioFailed, Topic::ScenarioDisplaced] {
            self.change_session(SessionAction::Dismiss(topic));
        }
        self.change_view(ViewAction::Stepper(StepperAction::Play(false)));
        self.change_view(ViewAction::Speed(1000));
        self.effects.push(Effect::Send(Command::Run(Run::Go { speed: playing.now.speed() })));
        Playing { is_resuming: false, ..playing }
    }

    /// Returns the scenario after a turn, or `None` if it is over and leaves nothing to show.
    fn take_turn(&mut self, mut playing: Playing, turn: Turn, event: u64) -> Option<Playing> {
        let before = playing.now.speed();
        playing.push(Moment { event, position: turn.to, caption: turn.caption, state: turn.state });
        let speed = playing.now.speed();
        match playing.now.state {
            State::Paused { .. } => self.effects.push(Effect::Send(Command::Run(Run::Pause))),
            State::Failed(_) | State::Displaced => {
                self.effects.push(Effect::Send(Command::Run(Run::Go { speed: 1000 })))
            }
            _ if speed != before => self.effects.push(Effect::Send(Command::Run(Run::Go { speed }))),
            _ => {}
        }
        self.effects.extend(turn.inputs.into_iter().map(|input| match input {
            Input::TermLine { term, line } => Effect::Type { term, line, speed },
            input => Effect::Input(input),
        }));
        let notice = |topic| SessionAction::Notify(topic, String::new());
        match (&playing.now.state, playing.example()) {
            (State::Failed(_), Some(_)) => self.change_session(notice(Topic::ExampleFailed)),
            (State::Failed(_), None) => self.change_session(notice(Topic::ScenarioFailed)),
            (State::Displaced, _) => self.change_session(notice(Topic::ScenarioDisplaced)),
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
