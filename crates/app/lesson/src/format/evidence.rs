//! The `evidence` of a step: what the page outlines once the step is complete.

use super::diagnostics::Node;
use super::target::Target;
use super::view::tab;
use crate::goal::expression::{Expression, Template};
use crate::goal::scope::GoalScope;
use protocol::lesson::{self as page, EvidenceMark, Part, SelectionKind, ViewSelection};
use protocol::{TermId, ViewKind};

/// Evidence whose placeholders have yet to be evaluated.
#[derive(Clone, Debug, PartialEq)]
pub struct Evidence {
    view: ViewSelection,
    /// The most specific last.
    pub targets: Vec<Target>,
    part: Option<Part>,
    /// Text in the output of a terminal.
    output: Option<(TermId, Template)>,
}

/// Returns the view in which an item of this kind is selected, or `None` if several have it.
pub fn view_of(kind: SelectionKind) -> Option<ViewKind> {
    match kind {
        SelectionKind::Phase => Some(ViewKind::Overview),
        SelectionKind::Write => Some(ViewKind::Changes),
        SelectionKind::Revision => Some(ViewKind::Keys),
        SelectionKind::Bytes => Some(ViewKind::Bytes),
        SelectionKind::Member => Some(ViewKind::Raft),
        SelectionKind::Page => Some(ViewKind::Storage),
        SelectionKind::Metric => Some(ViewKind::Metrics),
        SelectionKind::Key | SelectionKind::Field => None,
    }
}

impl Evidence {
    /// Checks evidence, and decides which view shows it.
    pub fn new(written: script::Evidence<Expression>, node: &Node) -> Evidence {
        let (targets, part) = (Target::all(written.target(), node), written.part.map(|part| part.0));
        let output = written.output.map(|text| (written.terminal.unwrap_or_default().0, text));
        node.require(part.is_none() || output.is_none(), "part", "evidence is either a part or an output");
        node.require(output.is_some() || written.terminal.is_none(), "terminal", "requires `output`");
        node.require(
            !targets.is_empty() || part.is_some() || output.is_some(),
            "",
            "names nothing to outline",
        );
        let implied = targets.iter().rev().find_map(|target| view_of(target.kind()));
        let view = written.view.map(|view| view.0).or(part.map(Part::view)).or(implied);
        let panel = match part {
            Some(Part::Read) => Some(page::CacheTab::Reads),
            Some(Part::Ring) => Some(page::CacheTab::Store),
            Some(Part::Window) => Some(page::CacheTab::Ring),
            _ => None,
        };
        let view = ViewSelection {
            tab: tab(&written.tab, view, &node.get("tab")).or(panel.map(page::ViewTab::Cache)),
            view,
            cache: written.cache,
            server: written.server.map(script::Number::index),
            ..ViewSelection::default()
        };
        Evidence { view, targets, part, output }
    }

    /// Returns the placeholder expressions.
    pub fn programs(&self) -> impl Iterator<Item = &Expression> {
        let output = self.output.iter().flat_map(|(_, text)| text.placeholders());
        self.targets.iter().flat_map(Target::programs).chain(output)
    }

    /// Finds the evidence in the cluster. Fails like [`Target::resolve`].
    pub fn resolve(&self, scope: &GoalScope) -> Result<page::Evidence, String> {
        let mark = match &self.output {
            Some((terminal, text)) => {
                Some(EvidenceMark::Output { terminal: *terminal, text: scope.fill(text)? })
            }
            None => self.part.map(EvidenceMark::Part),
        };
        let selections = self.targets.iter().map(|target| target.resolve(scope)).collect::<Result<_, _>>()?;
        Ok(page::Evidence { view: self.view.clone(), selections, mark })
    }
}
