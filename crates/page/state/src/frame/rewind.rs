//! The slider that rewinds the cluster, and the names of the user's actions.
//!
//! Its marks are the start, the moment before each action, and the present. They are the same distance apart, because
//! three commands of the last ten seconds would otherwise share a pixel after an hour.
//!
//! ```text
//!   position  0         10        20        30
//!             ●─────────●─────────●─────────●
//!             start     apply     crash     now
//! ```

use i18n::{T, msg, say};
use protocol::{Fault, Input};

use crate::session::Timeline;

/// The number of positions from one mark to the next.
pub const STEPS: u64 = 10;

/// Converts between the slider's positions and events.
pub struct Slider<'a> {
    /// In ascending order of their events, each with the action that follows it. There is at least one.
    marks: Vec<(u64, Option<&'a Input>)>,
}

impl<'a> Slider<'a> {
    /// Returns the slider of a timeline. Of several actions at one event, the first has the mark.
    pub fn new(timeline: &'a Timeline) -> Slider<'a> {
        let (first, newest) = (timeline.first, timeline.newest.max(timeline.first));
        let before = |event: u64| event.saturating_sub(1).clamp(first, newest);
        let mut marks: Vec<_> =
            timeline.actions.iter().map(|(at, input)| (before(*at), Some(input))).collect();
        marks.extend([(first, None), (newest, None)]);
        marks.sort_by_key(|(event, _)| *event);
        marks.dedup_by_key(|(event, _)| *event);
        Slider { marks }
    }

    /// Returns the position of the present. That of the start is 0.
    pub fn end(&self) -> u64 {
        (self.marks.len() as u64 - 1) * STEPS
    }

    /// Returns the positions that have an action's mark, with the action.
    pub fn actions(&self) -> impl Iterator<Item = (u64, &'a Input)> {
        self.marks.iter().zip(0..).filter_map(|((_, input), i)| Some((i * STEPS, (*input)?)))
    }

    /// Returns the event at a position.
    pub fn event(&self, position: u64) -> u64 {
        let mark = |index: u64| self.marks[(index as usize).min(self.marks.len() - 1)].0;
        let (from, to) = (mark(position / STEPS), mark(position / STEPS + 1));
        from + ((to - from) * (position % STEPS)).div_ceil(STEPS)
    }

    /// Returns the last position that is not after an event.
    pub fn position(&self, event: u64) -> u64 {
        (0..=self.end()).rfind(|position| self.event(*position) <= event).unwrap_or(0)
    }

    /// Says which moment a position is.
    pub fn describe(&self, t: T, position: u64) -> String {
        match self.actions().take_while(|(at, _)| *at <= position).last() {
            _ if position >= self.end() => t.s(msg::REWIND_NOW).into(),
            Some((at, input)) if at == position => {
                say!(t, msg::REWIND_BEFORE, action = action_name(t, input))
            }
            Some((_, input)) => say!(t, msg::REWIND_AFTER, action = action_name(t, input)),
            None => t.s(if position == 0 { msg::REWIND_START } else { msg::REWIND_EARLIER }).into(),
        }
    }
}

/// Names the action that starts with an input: the command, or the control and what it was used on.
pub fn action_name(t: T, input: &Input) -> String {
    match input {
        Input::TermLine { line, .. } => line.chars().take(200).collect(),
        Input::Fault(fault) => fault_name(t, fault),
        Input::Encryption { .. } => t.s(msg::ENCRYPTION_TITLE).into(),
        _ => t.s(msg::REWIND_OTHER).into(),
    }
}

/// Names a fault or a repair, as in "Crash: m1".
pub fn fault_name(t: T, fault: &Fault) -> String {
    let (control, target) = match fault {
        Fault::Crash { process } => (msg::FAULT_CRASH, process.clone()),
        Fault::Stop { process } => (msg::FAULT_STOP, process.clone()),
        Fault::Restart { process } => (msg::FAULT_RESTART, process.clone()),
        Fault::Pause { process } => (msg::FAULT_PAUSE, process.clone()),
        Fault::Resume { process } => (msg::FAULT_RESUME, process.clone()),
        Fault::Lead { process } => (msg::FAULT_LEAD, process.clone()),
        Fault::Cut { from, to, .. } => (msg::FAULT_CUT, format!("{from} – {to}")),
        Fault::Heal { from, to, .. } => (msg::FAULT_HEAL, format!("{from} – {to}")),
        Fault::StopHost { host } => (msg::HOST_STOP, host.clone()),
        Fault::StartHost { host } => (msg::HOST_START, host.clone()),
        _ => return t.s(msg::REWIND_OTHER).into(),
    };
    format!("{}: {target}", t.s(control))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn timeline(newest: u64) -> Timeline {
        let line = |line: &str| Input::TermLine { term: 1, line: line.into() };
        let crash = Input::Fault(Fault::Crash { process: "m1".into() });
        let actions = [(1001, line("ls")), (1001, line("pwd")), (1021, crash)].into();
        Timeline { first: 100, newest, actions, ..Timeline::default() }
    }

    #[test]
    fn marks_are_evenly_spaced_and_precede_their_actions() {
        let timeline = timeline(2020);
        let slider = Slider::new(&timeline);
        let positions = [0, 5, 10, 11, 20, 25, 30];
        let events = [100, 550, 1000, 1002, 1020, 1520, 2020];
        assert_eq!(positions.map(|at| slider.event(at)), events);
        assert_eq!(events.map(|event| slider.position(event)), positions);
        assert_eq!(
            [0, 10, 25, 30].map(|at| slider.describe(T::default(), at)),
            ["When the cluster was loaded", "Before: ls", "After: Crash: m1", "Now"]
        );
    }

    #[test]
    fn a_cluster_that_has_not_run_has_one_position() {
        let timeline = timeline(100);
        let slider = Slider::new(&timeline);
        assert_eq!((slider.end(), slider.event(7), slider.position(100)), (0, 100, 0));
    }
}
