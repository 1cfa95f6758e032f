//! The state of the teacher's tools.

pub mod class;
pub mod drafts;
pub mod editor;
pub mod edits;
pub mod goal_presets;
pub mod library;
pub mod links;
pub mod names;
pub mod problems;
pub mod recording;
pub mod results;
pub mod slides;

use std::rc::Rc;

use protocol::teach::{Job, Replay};

use crate::ptr::Ptr;

/// What the teacher's tools hold. It outlasts a cluster, such as that of a replay.
#[derive(Clone, Debug, Default)]
pub struct Teach {
    /// The class's results.
    pub results: Ptr<results::Results>,
    /// The exercise editor.
    pub editor: Ptr<editor::Editor>,
    /// Whether the teacher's copies of exercises will outlast the page.
    pub is_library_stored: bool,
    /// Whether the result files of earlier visits have been requested.
    pub(crate) has_loaded_class: bool,
}

/// Returns the time limit of a job, in seconds.
pub fn time_limit(job: &Job) -> u32 {
    match job {
        // They play the whole solution, and the check does so several times, once with minutes of pauses.
        Job::Check { .. } | Job::Present { .. } => 300,
        // The default of `etcdscope grade`.
        Job::Grade { .. } | Job::Solve { .. } | Job::Worksheet { .. } => 60,
        Job::Parse { .. } | Job::Summarize { .. } => 60,
    }
}

/// Why a job has no result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JobError {
    /// It was stopped after its [`time_limit`].
    Timeout {
        /// That limit.
        seconds: u32,
    },
    /// The engine panicked or ran out of memory, or the worker did not load.
    Crashed(String),
}

/// One of the teacher's tools.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TeachTab {
    /// The learners' results.
    Results,
    /// The exercise editor.
    Editor,
    /// The list of what can be presented.
    Present,
}

impl TeachTab {
    /// Every tool, in the order of the tabs.
    pub const ALL: [TeachTab; 3] = [TeachTab::Results, TeachTab::Editor, TeachTab::Present];

    /// Returns the name used in the URL and in CSS.
    pub fn id(self) -> &'static str {
        match self {
            TeachTab::Results => "results",
            TeachTab::Editor => "editor",
            TeachTab::Present => "present",
        }
    }
}

/// A learner's work that runs in place of the teacher's cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Replaying {
    /// `None` when a step is shown to the class.
    pub learner: Option<String>,
    /// The inputs, and where each step starts.
    pub replay: Rc<Replay>,
}

/// Returns the event at which the learner's next action has had its effect: just before the one after it.
pub fn after_next_action(replay: &Replay, event: u64) -> Option<u64> {
    let stops = replay.actions.iter().skip(1).map(|(at, _)| at.saturating_sub(1)).chain([replay.end]);
    let first = replay.actions.first().map_or(0, |(at, _)| *at);
    stops.filter(|stop| *stop >= first).find(|stop| *stop > event)
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::Input;

    #[test]
    fn each_press_shows_one_action_and_its_effect() {
        let actions = [10, 10, 50].map(|event| (event, Input::TermEof { term: 1 })).to_vec();
        let replay = Replay { actions, end: 90, ..Replay::default() };
        assert_eq!([3, 49, 90].map(|event| after_next_action(&replay, event)), [Some(49), Some(90), None]);
    }
}
