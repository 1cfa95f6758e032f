//! Which parts of a view are shown, and about what.
//!
//! ```text
//!   headline                      tools     answers the view's question for the followed command
//!   figure                                  shows that answer whole, and folds what does not fit
//!   detail                                  explains what is selected in the figure
//! ```
//!
//! The playground, a lesson's step, a slide and a saved picture each ask for some of them with a [`ViewParts`]. A view
//! reads that value, and does not know who has asked.

use std::rc::Rc;

use protocol::lesson::{
    ActionKind, CacheTab, MetricsTab, Part, RaftTab, SelectionKind, Step, StorageTab, ViewSelection, ViewTab,
};
use protocol::slides::Figure;
use protocol::worker::ClusterKind;
use protocol::{Input, ViewKind};

use crate::learn::Guidance;
use crate::session::Session;
use crate::teach::slides::Motion;
use crate::view::View;

/// A control, or a panel, that a view can do without.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    /// *Commands*, which chooses what the views follow.
    Commands,
    /// What suggests a next step: an example to run, or a button that opens the selection in another view.
    Suggestions,
    /// What breaks and repairs members, links and other processes.
    Faults,
    /// The figure as a table.
    Table,
    /// What chooses the subject of the figure: a tree of keys, or a list of keys, resources or members.
    Chooser,
    /// The view's other figures and panels.
    Tabs,
    /// What changes the cluster or its settings from the view, such as *Compact* and *Turn on*.
    Operations,
    /// Overview: the stages of a phase, and the client's requests behind a merge.
    Stages,
    /// Changes: the writes that no command has caused.
    AllWrites,
    /// Raft: its scenarios.
    Scenarios,
    /// Raft: the sequence diagram of messages.
    Sequence,
    /// Raft: the safeguards, the workload and the checkers.
    Guarantees,
}

impl Tool {
    /// Returns the tool that sends an input.
    fn sending(input: &Input) -> Option<Tool> {
        match input {
            Input::Fault(_) | Input::Hold { .. } | Input::Release { .. } => Some(Tool::Faults),
            Input::Safeguard { .. } | Input::Workload(_) => Some(Tool::Guarantees),
            _ => None,
        }
    }

    /// Returns the tool that a lesson opens with a view.
    fn opened_by(selection: &ViewSelection) -> Option<Tool> {
        match selection.tab {
            Some(ViewTab::Raft(RaftTab::Sequence)) => Some(Tool::Sequence),
            Some(ViewTab::Raft(RaftTab::Guarantees)) => Some(Tool::Guarantees),
            Some(
                ViewTab::Cache(CacheTab::Request | CacheTab::Reads) | ViewTab::Metrics(MetricsTab::Disk),
            ) => Some(Tool::Tabs),
            Some(ViewTab::Storage(StorageTab::Space)) => Some(Tool::Chooser),
            Some(ViewTab::Storage(StorageTab::Maintenance)) => Some(Tool::Operations),
            _ => selection.stage.map(|_| Tool::Stages),
        }
    }
}

/// The tools that are offered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Tools {
    /// Every tool.
    All,
    /// These tools.
    Only(Rc<[Tool]>),
    /// No tool, and not the buttons that are part of a figure either. The view is only looked at.
    None,
}

/// What a caller asks of the current view. The figure is always shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViewParts {
    /// Whether it says what is going on: in its headline, and by naming the cause of a fault.
    pub headline: bool,
    /// Whether it has its detail.
    pub detail: bool,
    /// The tools that it offers.
    pub tools: Tools,
    /// The etcd key that the figure is limited to.
    pub subject: Option<Rc<str>>,
    /// The index of the slide that the cluster has arrived at. What a view has unfolded lasts only for that one.
    pub slide: Option<usize>,
}

impl ViewParts {
    /// Everything, as in the playground.
    pub const ALL: ViewParts =
        ViewParts { headline: true, detail: true, tools: Tools::All, subject: None, slide: None };

    /// Returns what the page asks of the current view now.
    pub fn of(session: &Session, view: &View) -> ViewParts {
        let asked = match session.on_script().filter(|_| view.frame.presenting) {
            Some(show) => ViewParts {
                slide: (show.motion == Motion::Still).then_some(show.index),
                ..ViewParts::of_slide(&show.slide().figure, view.view_kind)
            },
            None => ViewParts::of_lesson(session, view)
                .filter(|_| !view.frame.lesson.all_controls)
                .unwrap_or(Self::ALL),
        };
        // Finding the cause is the task of an incident.
        let asked = ViewParts { headline: session.guidance() != Guidance::Incident, ..asked };
        if view.frame.in_picture {
            let detail = view.has_selected_item(&session.path);
            return ViewParts { detail, tools: Tools::None, ..asked };
        }
        asked
    }

    /// Returns what the step being read asks for, if that is less than everything.
    pub fn of_lesson(session: &Session, view: &View) -> Option<ViewParts> {
        let has_panel = session.slides.show.is_none() && !view.cluster.is_recording;
        let lesson = session.lesson.as_ref().filter(|_| has_panel && session.kind != ClusterKind::Replay)?;
        let step = lesson.steps.get(view.step_being_read(lesson))?;
        let is_focused = lesson.about.is_focused;
        // A focused lesson has the detail once there is something to select. In Overview, a stop is always selected.
        let finds = step.actions.iter().any(|action| matches!(action.kind, ActionKind::Find(_)));
        let detail =
            !is_focused || finds || view.cluster.picked.is_some() || view.view_kind == ViewKind::Overview;
        Some(ViewParts { detail, ..ViewParts::of_step(step, is_focused, view.view_kind) })
            .filter(|parts| *parts != Self::ALL)
    }

    /// A step has the tools that it uses. A goal can be met in any way, of which a focused lesson offers only faults.
    fn of_step(step: &Step, is_focused: bool, kind: ViewKind) -> ViewParts {
        let evidence = step.evidence.iter().map(|evidence| &evidence.view);
        let opened = || {
            step.view
                .iter()
                .chain(step.actions.iter().flat_map(|action| &action.view))
                .chain(evidence.clone())
        };
        let shown = step.actions.iter().flat_map(|action| &action.show);
        let mut tools: Vec<Tool> = opened().chain(shown).filter_map(Tool::opened_by).collect();
        for action in &step.actions {
            match &action.kind {
                ActionKind::Control(inputs) => tools.extend(inputs.iter().filter_map(Tool::sending)),
                ActionKind::Goal | ActionKind::Enter if !is_focused => return ViewParts::ALL,
                ActionKind::Goal => tools.push(Tool::Faults),
                ActionKind::Find(SelectionKind::Key) => tools.push(Tool::Chooser),
                _ => {}
            }
        }
        ViewParts { tools: Tools::Only(tools.into()), subject: subject(opened(), kind), ..Self::ALL }
    }

    /// A slide has no tools, and the detail if it is about a selection.
    fn of_slide(figure: &Figure, kind: ViewKind) -> ViewParts {
        use Part::{Causes, Commit, Counts, Listing, Previews, Read, Window};
        let selects = !figure.selections.is_empty()
            || figure.view.phase.is_some()
            || figure.view.stage.is_some()
            || matches!(figure.part, Some(Causes | Commit | Counts | Window | Read | Listing | Previews));
        ViewParts {
            headline: true,
            detail: selects,
            tools: Tools::None,
            subject: subject([&figure.view].into_iter(), kind),
            slide: None,
        }
    }

    /// Reports whether a tool is offered.
    pub fn offers(&self, tool: Tool) -> bool {
        match &self.tools {
            Tools::All => true,
            Tools::Only(tools) => tools.contains(&tool),
            Tools::None => false,
        }
    }
}

/// Returns the key that was named when a view was opened last.
fn subject<'a>(opened: impl Iterator<Item = &'a ViewSelection>, kind: ViewKind) -> Option<Rc<str>> {
    let last = opened.filter(|selection| selection.view == Some(kind)).last()?;
    (!last.key.is_empty()).then(|| last.key.as_str().into())
}

#[cfg(test)]
mod tests {
    use protocol::Fault;
    use protocol::lesson::{Action, ActionStatus, Selection};

    use super::*;

    fn step(view: ViewSelection, kinds: Vec<ActionKind>) -> Step {
        let action = |kind| Action {
            text: Default::default(),
            kind,
            status: ActionStatus::Current,
            is_typed: false,
            shortcuts: Vec::new(),
            view: None,
            miss: None,
            unmet: Default::default(),
            now: None,
            show: None,
            error: String::new(),
        };
        Step { view: Some(view), actions: kinds.into_iter().map(action).collect(), ..Step::default() }
    }

    fn opening(view: ViewKind, key: &str) -> ViewSelection {
        ViewSelection { view: Some(view), key: key.into(), ..ViewSelection::default() }
    }

    #[test]
    fn a_step_has_the_tools_that_it_uses() {
        let tools = |view, kinds, is_focused| {
            ViewParts::of_step(&step(view, kinds), is_focused, ViewKind::Raft).tools
        };
        let only = |tools: &[Tool]| Tools::Only(tools.into());
        let raft = || opening(ViewKind::Raft, "");
        let sequence = ViewSelection { tab: Some(ViewTab::Raft(RaftTab::Sequence)), ..raft() };
        let crash = ActionKind::Control(vec![Input::Fault(Fault::Crash { process: "m1".into() })]);
        assert_eq!(tools(raft(), vec![ActionKind::Wait], false), only(&[]));
        assert_eq!(tools(sequence, vec![crash], false), only(&[Tool::Sequence, Tool::Faults]));
        assert_eq!(tools(raft(), vec![ActionKind::Goal], true), only(&[Tool::Faults]));
        assert_eq!(tools(raft(), vec![ActionKind::Goal], false), Tools::All);
    }

    #[test]
    fn a_subject_applies_only_to_the_view_that_it_was_named_for() {
        let step = step(opening(ViewKind::Changes, "/a"), Vec::new());
        let subjects =
            [ViewKind::Changes, ViewKind::Raft].map(|kind| ViewParts::of_step(&step, false, kind).subject);
        assert_eq!(subjects, [Some("/a".into()), None]);
    }

    #[test]
    fn a_slide_has_its_subject_and_a_detail_for_a_selection() {
        let parts = [("/a", vec![]), ("", vec![Selection::Write(7)])].map(|(key, selections)| {
            let figure = Figure { view: opening(ViewKind::Changes, key), selections, ..Figure::default() };
            ViewParts::of_slide(&figure, ViewKind::Changes)
        });
        assert_eq!(
            parts.map(|parts| (parts.subject, parts.detail)),
            [(Some("/a".into()), false), (None, true)]
        );
    }
}
