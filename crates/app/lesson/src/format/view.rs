//! Checks the `stage` of a step or an action, which names the view to open.

use super::diagnostics::Node;
use crate::goal::expression::View;
use protocol::ViewKind;
use protocol::lesson::{OverviewTab, ViewTab, tabs};
use script::{Name, Sizing, tab_named};

/// Returns the tab that a view has under `name`, which can be empty.
pub fn tab(name: &str, view: Option<ViewKind>, node: &Node) -> Option<ViewTab> {
    let (tab, own) = (tab_named(view, name), view.map(tabs).unwrap_or_default());
    if tab.is_none() && !name.is_empty() && own.is_empty() {
        let with_tabs = ViewKind::ALL.into_iter().filter(|view| !tabs(*view).is_empty());
        let names: Vec<_> = with_tabs.map(ViewKind::id).collect();
        let (last, others) = names.split_last().expect("some views have tabs");
        node.report(format!("requires view: {} or {last}", others.join(", ")));
    } else if !name.is_empty() {
        node.require_one_of(name, &own.iter().map(|(name, _)| *name).collect::<Vec<_>>());
    }
    tab
}

/// Checks a view, and returns it as this version names it.
pub fn view(view: Option<View>, node: &Node) -> Option<View> {
    let mut view = view?;
    // Version 0.3.0 had a small copy of Changes in Overview.
    if (view.view, &*view.tab) == (Some(Name(ViewKind::Overview)), "writes") {
        (view.view, view.tab) = (Some(Name(ViewKind::Changes)), String::new());
    }
    node.require(
        view.phase.is_none() || view.stage.is_none(),
        "phase",
        "a step opens either a phase or a stage",
    );
    node.require(view.line.is_none() || !view.open.is_empty(), "line", "requires `open`");
    match tab(&view.tab, view.view.map(|kind| kind.0), &node.get("tab")) {
        // Without a key, it has only the members.
        Some(ViewTab::Overview(OverviewTab::Copies)) if view.key.is_empty() && view.field.is_empty() => {}
        Some(ViewTab::Overview(tab)) if tab.follows_field() => {
            node.require(!view.key.is_empty() && !view.field.is_empty(), "tab", "requires `key` and `field`")
        }
        Some(ViewTab::Overview(tab)) if tab.is_listing() => {
            node.require(view.key.ends_with('/'), "tab", "requires a `key` that is a prefix, and ends in `/`")
        }
        _ => {}
    }
    if let (Some(sizing), node) = (&view.sizing, node.get("sizing")) {
        node.allow_fields(&Sizing::fields());
        _ = sizing.parameters().map_err(|error| node.get(error.0.name()).report(error.to_string()));
    }
    Some(view)
}
