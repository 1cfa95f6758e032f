//! The difference between two objects, as lines of YAML that are linked to their fields.

use i18n::{msg, say};
use protocol::explanation::{Comparison, Diff, DiffLine, LineKind};
use yew::prelude::*;

use crate::highlight::use_highlight;
use crate::state::components::diff::split_value;
use crate::state::highlight::HighlightAction;
use crate::ui::Ui;

/// The number of lines, from the first change on, that a shortened difference tries to show.
const MIN_CHANGED: usize = 4;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub diff: Diff,
    /// The number of lines shown until the user asks for all.
    pub rows: usize,
    /// Marks it as [evidence](crate::evidence).
    #[prop_or_default]
    pub part: Option<&'static str>,
}

/// Renders the difference between two revisions, or why there is none. `part` marks either as evidence.
pub fn comparison(ui: &Ui, comparison: &Comparison, rows: usize, part: Option<&'static str>) -> Html {
    match (i18n::changes::no_difference(ui.t, comparison), comparison) {
        (None, Comparison::Diff(diff)) => {
            html! { <DiffView ui={ui.clone()} diff={diff.clone()} {rows} {part} /> }
        }
        (reason, _) => html! { <p class="no-difference" data-part={part}>{ reason }</p> },
    }
}

#[component(DiffView)]
pub fn diff_view(props: &Props) -> Html {
    let (t, highlight, expanded) = (props.ui.t, use_highlight(), use_state(|| false));
    let lines = &props.diff.lines;
    // The button takes the place of one line.
    let pinned = |line: &DiffLine| highlight.pinned.is_some() && highlight.is(&line.path);
    let hides_pinned = lines.iter().position(pinned).is_some_and(|index| index >= props.rows);
    let first = lines.iter().position(|line| line.kind != LineKind::Context);
    let is_added = |line: &DiffLine| line.kind == LineKind::Added;
    let shown = if *expanded || hides_pinned || lines.len() <= props.rows + 1 {
        0..lines.len()
    } else {
        // The parents of a deep field must not leave room for only its old value.
        let start =
            first.filter(|first| first + MIN_CHANGED > props.rows).map_or(0, |first| first.saturating_sub(1));
        // Without its new value, an old one reads as a removal.
        let splits =
            |end: usize| lines[end - 1].kind == LineKind::Removed && lines.get(end).is_some_and(is_added);
        let end = lines.len().min(start + props.rows.max(1));
        start..end + usize::from(splits(end))
    };
    let line = |(index, line): (usize, &DiffLine)| {
        let (class, mark, name) = match line.kind {
            LineKind::Context => ("context", "", None),
            LineKind::Added => ("added", "+", Some(msg::DIFF_ADDED)),
            LineKind::Removed => ("removed", "−", Some(msg::DIFF_REMOVED)),
            LineKind::Folded => ("folded", "…", Some(msg::DIFF_FOLDED)),
            LineKind::Invalid => ("invalid", "✕", Some(msg::DIFF_INVALID)),
        };
        let path = std::rc::Rc::<str>::from(line.path.as_str());
        let is_field = line.kind != LineKind::Context && !line.path.is_empty();
        let onclick = is_field.then(|| props.ui.on(HighlightAction::Toggle(path.clone())));
        let linked = line.kind != LineKind::Context && highlight.is(&line.path);
        let text = match linked.then(|| split_value(line, lines)).flatten() {
            Some((key, value)) => html! { <>{ key }<span class="highlighted">{ value }</span></> },
            None => html! { { &line.text } },
        };
        html! {
            <li
                class={classes!(class, linked.then_some("linked"))}
                title={line.path.clone()}
                onmouseenter={props.ui.on(HighlightAction::Hover(Some(path)))}
            >
                <span class="sign" aria-hidden="true">{ mark }</span>
                { name.map(|name| html! { <span class="visually-hidden">{ t.s(name) }</span> }) }
                if is_field {
                    <button
                        data-f={line.path.clone()}
                        tabindex={if first == Some(index) { "0" } else { "-1" }}
                        {onclick}
                    >
                        <code lang="en">{ text }</code>
                    </button>
                } else {
                    <code lang="en">{ text }</code>
                }
            </li>
        }
    };
    let list = use_node_ref();
    let (expanded, focus) = (expanded.setter(), list.clone());
    let expand = move |_| {
        // The button is about to disappear.
        let _ = focus.cast::<web_sys::HtmlElement>().map(|list| list.focus());
        expanded.set(true);
    };
    let onkeydown = |e: KeyboardEvent| {
        let by = [("ArrowDown", 1), ("ArrowUp", -1)].into_iter().find(|(key, _)| *key == e.key());
        if by.is_some_and(|(_, by)| crate::dom::move_focus(&e, ".yaml-diff li button", by)) {
            e.prevent_default();
        }
    };
    let more = |n: usize| say!(t, msg::DIFF_MORE, n = i18n::num(n as u64));
    html! {
        <div
            class="yaml-diff"
            data-part={props.part}
            onmouseleave={props.ui.on(HighlightAction::Hover(None))}
        >
            <ol ref={list} tabindex="-1" {onkeydown}>
                { for shown.clone().zip(&lines[shown.clone()]).map(line) }
            </ol>
            if shown.len() < lines.len() {
                <button class="link" data-do="expand-diff" onclick={expand}>
                    { more(lines.len() - shown.len() + props.diff.omitted) }
                </button>
            } else if props.diff.omitted > 0 {
                <p class="label">{ more(props.diff.omitted) }</p>
            }
        </div>
    }
}
