//! What is open of the teacher's tools.

use std::rc::Rc;

use protocol::teach::Replay;

/// One of the teacher's tools.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TeachTab {
    /// The learners' results.
    Results,
    /// The exercise editor.
    Editor,
}

impl TeachTab {
    /// Every tool, in the order of the tabs.
    pub const ALL: [TeachTab; 2] = [TeachTab::Results, TeachTab::Editor];

    /// Returns the name used in the URL, in CSS and in locale keys.
    pub fn id(self) -> &'static str {
        match self {
            TeachTab::Results => "results",
            TeachTab::Editor => "editor",
        }
    }
}

/// A learner's work that runs in place of the teacher's cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Replaying {
    /// The value of [`crate::session::Session::cluster_number`] while that cluster runs.
    pub cluster: u32,
    /// `None` when a step is shown to the class.
    pub learner: Option<String>,
    /// The inputs, and where each step starts.
    pub replay: Rc<Replay>,
}
