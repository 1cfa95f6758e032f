//! The fields that a stage changed.

use i18n::msg;
use protocol::query::Change;
use yew::prelude::*;

use super::breakable;
use crate::components::origin::origin_key;
use crate::state::highlight::{Highlight, HighlightAction};
use crate::ui::Ui;

/// Renders a table of the changes. Pointing at a row moves the mark to its value, and a click pins it.
pub fn changes(ui: &Ui, highlight: &Highlight, changes: &[Change]) -> Html {
    let t = ui.t;
    let row = |change: &Change| {
        let path = std::rc::Rc::<str>::from(change.path.as_str());
        let onmouseenter = ui.on(HighlightAction::Hover(Some(path.clone())));
        let mark = highlight.is(&change.path).then_some("highlighted");
        html! {
            <tr {onmouseenter} onclick={ui.on(HighlightAction::Toggle(path.clone()))}>
                <td>
                    if change.path.is_empty() {
                        { t.s(msg::INSPECTOR_VALUE) }
                    } else {
                        <code lang="en">{ breakable(&change.path) }</code>
                    }
                </td>
                <td lang="en">
                    if let Some(before) = &change.before {
                        <del><code class={mark.filter(|_| change.after.is_none())}>{ before }</code></del>
                        { change.after.is_some().then_some(" → ") }
                    }
                    if let Some(after) = &change.after {
                        <code class={mark}>{ after }</code>
                    }
                </td>
                <td>{ t.s(origin_key(change.origin)) }</td>
            </tr>
        }
    };
    html! {
        <table class="table diffs" onmouseleave={ui.on(HighlightAction::Hover(None))}>
            <thead>
                <tr>
                    <th>{ t.s(msg::PAYLOAD_CHANGES) }</th>
                    <th>{ t.s(msg::PAYLOAD_ADDED) }</th>
                    <th>{ t.s(msg::PAYLOAD_BY) }</th>
                </tr>
            </thead>
            <tbody>{ for changes.iter().map(row) }</tbody>
        </table>
    }
}
