//! The fields that a stage changed.

use protocol::query::Change;
use yew::prelude::*;

use crate::components::origin::{origin_class, origin_key};
use crate::state::highlight::{FieldHighlight, HighlightAction};
use crate::ui::Ui;
use i18n::{msg, num, say};

/// Renders a table of the changes. A click on a row pins its field.
pub fn changes(ui: &Ui, highlight: &FieldHighlight, changes: &[Change]) -> Html {
    let t = ui.t;
    // Most stages only add fields, so the column of previous values is omitted when it is empty.
    let before = changes.iter().any(|c| c.before.is_some());
    html! {
        <div class="section">
            <div class="row under">
                <h3>{ t.s(msg::PAYLOAD_CHANGES) }</h3>
                <span class="spacer" />
                <span class="label">{ say!(t, msg::PAYLOAD_FIELDS, n = num(changes.len() as u64)) }</span>
            </div>
            <table class="table diffs">
                <thead>
                    <tr>
                        <th>{ t.s(msg::TREE_FIELD) }</th>
                        if before { <th>{ t.s(msg::PAYLOAD_BEFORE) }</th> }
                        <th>{ if before { t.s(msg::PAYLOAD_AFTER) } else { t.s(msg::PAYLOAD_ADDED) } }</th>
                        <th>{ t.s(msg::PAYLOAD_BY) }</th>
                    </tr>
                </thead>
                <tbody>
                    { for changes.iter().map(|c| {
                        let (link, path) = (ui.highlight.clone(), c.path.clone());
                        let click = Callback::from(move |_: MouseEvent| {
                            link.dispatch(HighlightAction::Toggle(path.as_str().into()))
                        });
                        html! {
                            <tr class={classes!(highlight.is(&c.path).then_some("selected-row"))} onclick={click}>
                                <td>
                                    if c.path.is_empty() {
                                        { t.s(msg::INSPECTOR_VALUE) }
                                    } else {
                                        <code lang="en">{ &c.path }</code>
                                    }
                                </td>
                                if before {
                                    <td class="diff-value" lang="en">
                                        { c.before.as_deref().unwrap_or("–") }
                                    </td>
                                }
                                <td class="diff-value" lang="en">{ c.after.as_deref().unwrap_or("–") }</td>
                                <td>
                                    <span class={classes!("swatch", origin_class(c.origin))} aria-hidden="true" />
                                    { t.s(origin_key(c.origin)) }
                                </td>
                            </tr>
                        }
                    }) }
                </tbody>
            </table>
        </div>
    }
}
