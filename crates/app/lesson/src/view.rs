//! The view that a step or an action opens: its `stage` field.

use crate::reader::Node;
use cel::Program;
use protocol::ViewKind;
use protocol::lesson::{self as page, OverviewTab, ViewTab, tabs};
use protocol::sizing::{Parameter, Parameters, Tier};
use trace::{Phase, Stage};

/// A view and the selection within it. Only `revision` may be an expression.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ViewSelection {
    /// The view to open; `None` stays in the current one.
    pub view: Option<ViewKind>,
    /// The etcd key to select.
    pub key: String,
    /// The revision to select.
    pub revision: Option<Program>,
    /// The phase whose summary to open.
    pub phase: Option<Phase>,
    /// The stage to open.
    pub stage: Option<Stage>,
    /// The field to highlight, such as `spec.containers[0].image`.
    pub field: String,
    /// The watch cache to show: `pods`.
    pub cache: String,
    /// A file for the editor.
    pub open: String,
    /// The line of that file to put the cursor on, from 1.
    pub line: Option<u32>,
    /// The tab within the view.
    pub tab: Option<ViewTab>,
    /// The index of the API server to select.
    pub server: Option<usize>,
    /// The values of the Sizing view's form.
    pub sizing: Option<Parameters>,
}

impl ViewSelection {
    /// Returns the page's form of it. `value` evaluates the revision.
    pub fn render(&self, value: &dyn Fn(&Program) -> String) -> page::ViewSelection {
        page::ViewSelection {
            view: self.view,
            key: self.key.clone(),
            revision: self.revision.as_ref().and_then(|program| value(program).parse().ok()),
            phase: self.phase,
            stage: self.stage,
            field: self.field.clone(),
            cache: self.cache.clone(),
            open: self.open.clone(),
            line: self.line,
            tab: self.tab,
            server: self.server,
            sizing: self.sizing,
        }
    }
}

/// Reads an optional name of a view.
pub fn view_kind(node: &Node) -> Option<ViewKind> {
    node.choice(&ViewKind::ALL, ViewKind::id)
}

/// Reads an optional tab of a view.
pub fn tab(node: &Node, view: Option<ViewKind>) -> Option<ViewTab> {
    if let Some(tabs) = view.map(tabs).filter(|tabs| !tabs.is_empty()) {
        return node.choice(tabs, |(name, _)| name).map(|(_, tab)| tab);
    }
    if !node.is_missing() {
        let with_tabs = ViewKind::ALL.into_iter().filter(|view| !tabs(*view).is_empty());
        let names: Vec<_> = with_tabs.map(ViewKind::id).collect();
        let (last, others) = names.split_last().expect("some views have tabs");
        node.report(format!("requires view: {} or {last}", others.join(", ")));
    }
    None
}

/// Reads a tier and the parameters that differ from it, named as the flags of `etcdscope size`.
fn sizing(node: &Node) -> Option<Parameters> {
    if node.is_missing() {
        return None;
    }
    node.allow_fields(&[&["tier", "watch-cache"][..], &Parameter::ALL.map(Parameter::name)].concat());
    let name = node.get("tier").one_of(&Tier::ALL.map(Tier::name));
    let mut parameters =
        Tier::ALL.into_iter().find(|tier| tier.name() == name).unwrap_or(Tier::Small).parameters();
    parameters.watch_cache = node.get("watch-cache").boolean(true);
    for parameter in Parameter::ALL {
        let field = node.get(parameter.name());
        if field.is_missing() {
            continue;
        }
        if let Err(error) = parameters.set(parameter, field.json.as_int().unwrap_or(-1)) {
            field.report(error.to_string());
        }
    }
    if node.get(Parameter::ConfigMapUpdates.name()).is_missing() {
        parameters.configmap_updates = Parameters::usual_configmap_updates(parameters.nodes);
    }
    Some(parameters)
}

/// Reads an optional `stage`.
pub fn view(node: &Node) -> Option<ViewSelection> {
    if node.is_missing() {
        return None;
    }
    node.allow_fields(&[
        "view", "key", "revision", "phase", "stage", "field", "cache", "open", "line", "tab", "server",
        "sizing",
    ]);

    let (view, revision) = (view_kind(&node.get("view")), node.get("revision"));
    let (phase, stage) = (node.get("phase").phase(), node.get("stage").stage());
    if phase.is_some() && stage.is_some() {
        node.get("phase").report("a step opens either a phase or a stage");
    }
    let (view, tab) = match (view, node.get("tab").json.as_str()) {
        // Version 0.3.0 had a small copy of Changes in Overview.
        (Some(ViewKind::Overview), Some("writes")) => (Some(ViewKind::Changes), None),
        _ => (view, tab(&node.get("tab"), view)),
    };
    let draws_field = matches!(tab, Some(ViewTab::Overview(OverviewTab::Versions | OverviewTab::Copies)));
    if draws_field && ["key", "field"].iter().any(|name| node.get(name).is_missing()) {
        node.get("tab").report("requires `key` and `field`");
    }
    let lists_keys = matches!(tab, Some(ViewTab::Overview(tab)) if tab.is_listing());
    if lists_keys && !node.get("key").string().ends_with('/') {
        node.get("tab").report("requires a `key` that is a prefix, and ends in `/`");
    }
    if node.get("open").is_missing() && !node.get("line").is_missing() {
        node.get("line").report("requires `open`");
    }
    Some(ViewSelection {
        tab,
        line: Some(node.get("line").number(1, 10_000, Some(0)) as u32).filter(|line| *line > 0),
        sizing: sizing(&node.get("sizing")),
        view,
        server: (node.get("server").number(1, protocol::MAX_APISERVERS.into(), Some(0)) as usize)
            .checked_sub(1),
        key: node.get("key").string(),
        revision: match revision.json.as_int() {
            Some(i) => Program::new(&i.to_string()).ok(),
            None if revision.is_missing() => None,
            None => revision.program(),
        },
        phase,
        stage,
        field: node.get("field").string(),
        cache: node.get("cache").string(),
        open: node.get("open").string(),
    })
}
