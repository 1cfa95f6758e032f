//! The `evidence` of a step: what the page outlines once the step is complete.

use crate::goal_scope::GoalScope;
use crate::markup::Template;
use crate::reader::Node;
use crate::target::Target;
use crate::view::{tab, view_kind};
use cel::Program;
use protocol::lesson::{self as page, EvidenceMark, Part, SelectionKind, ViewSelection};
use protocol::{TermId, ViewKind};

/// Evidence as it is written in a lesson file.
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
    /// Reads optional evidence.
    pub fn parse(node: &Node) -> Option<Evidence> {
        if node.is_missing() {
            return None;
        }
        let others = ["part", "output", "terminal", "view", "tab", "cache", "server"];
        node.allow_fields(&[&Target::fields()[..], &others].concat());
        let (targets, part) = (Target::parse_all(node), node.get("part").choice(Part::ALL, Part::name));
        let terminal = node.get("terminal").number(1, 2, Some(1)) as TermId;
        let output = node.get("output").template().map(|text| (terminal, text));
        if part.is_some() && output.is_some() {
            node.get("part").report("evidence is either a part or an output");
        }
        if output.is_none() && !node.get("terminal").is_missing() {
            node.get("terminal").report("requires `output`");
        }
        if targets.is_empty() && node.get("part").is_missing() && output.is_none() {
            node.report("names nothing to outline");
        }
        let implied = targets.iter().rev().find_map(|target| view_of(target.kind()));
        let view = view_kind(&node.get("view")).or(part.map(Part::view)).or(implied);
        let server = node.get("server").number(1, protocol::MAX_APISERVERS.into(), Some(0)) as usize;
        let panel = match part {
            Some(Part::Read) => Some(page::CacheTab::Reads),
            Some(Part::Ring) => Some(page::CacheTab::Store),
            Some(Part::Window) => Some(page::CacheTab::Ring),
            _ => None,
        };
        let view = ViewSelection {
            tab: tab(&node.get("tab"), view).or(panel.map(page::ViewTab::Cache)),
            view,
            cache: node.get("cache").string(),
            server: server.checked_sub(1),
            ..ViewSelection::default()
        };
        Some(Evidence { view, targets, part, output })
    }

    /// Returns the placeholder expressions.
    pub fn programs(&self) -> impl Iterator<Item = &Program> {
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
