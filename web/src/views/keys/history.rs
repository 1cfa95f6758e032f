//! The revisions of the selected key, as a table.

use i18n::{msg, num, say};
use protocol::lesson::Part;
use protocol::query::{Key, KeyRow, Write};
use yew::prelude::*;

use super::tree::ROW;
use crate::evidence::Item;
use crate::state::page::SteppingIntent;
use crate::state::ptr::Ptr;
use crate::state::views::changes::ChangesAction;
use crate::state::views::keys::KeysAction;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub history: Ptr<Key>,
    /// The revision of the selected row.
    pub selected: Option<i64>,
}

#[component(History)]
pub fn history(Props { ui, history: key, selected }: &Props) -> Html {
    let t = ui.t;
    use_effect_with((key.key.clone(), *selected, key.omitted), |_| {
        crate::dom::reveal_in_pane(".history .selected-row", ROW)
    });
    let writes = key.writes.iter().map(Some).chain(core::iter::repeat(None));
    let mut rows: Vec<_> =
        key.history.iter().rev().zip(writes).map(|(entry, write)| row(ui, entry, write, *selected)).collect();
    rows.reverse();
    // The history is listed around the selection.
    let more = |count: u32, edge: Option<&KeyRow>| {
        let revision = edge.map(|row| row.mod_revision);
        html! {
            if count > 0 {
                <button class="link pad-sides" onclick={ui.on(KeysAction::Revision(revision))}>
                    { say!(t, msg::HISTORY_OMITTED, n = num(count)) }
                </button>
            }
        }
    };
    html! {
        <div
            class="key-history scroll"
            tabindex="0"
            role="group"
            aria-label={t.s(msg::HISTORY_LABEL)}
            data-part={Part::History.name()}
        >
            if key.compacted > 0 {
                <p class="label pad-sides">
                    { say!(t, msg::HISTORY_COMPACTED, revision = num(key.compacted as u64)) }
                </p>
            }
            { more(key.omitted[0], key.history.first()) }
            <table
                class="table history"
            >
                <thead>
                    <tr>
                        <th class="numeric">{ t.s(msg::START_REVISION) }</th>
                        <th class="numeric" lang="en">{ "version" }</th>
                        <th>{ t.s(msg::HISTORY_BEGINS) }</th>
                        <th class="numeric">{ t.s(msg::TREE_BYTES) }</th>
                    </tr>
                </thead>
                <tbody>{ for rows }</tbody>
            </table>
            { more(key.omitted[1], key.history.last()) }
        </div>
    }
}

fn row(ui: &Ui, row: &KeyRow, write: Option<&Write>, at: Option<i64>) -> Html {
    let (t, revision) = (ui.t, row.mod_revision);
    let (on, tombstone) = (at == Some(revision), row.version == 0);
    let select = ui.on(KeysAction::Revision(Some(revision)));
    let only_here = |e: MouseEvent| e.stop_propagation();
    let writer = write.and_then(|write| write.recorded.as_ref());
    let fields = write.map_or("", |write| &write.fields);
    html! {
        <tr
            class={classes!(on.then_some("selected-row"))}
            data-part={on.then(|| Item::Revision.name())}
            onclick={select}
        >
            <td class="numeric">
                <button class="link mono" aria-pressed={on.to_string()}>{ revision }</button>
            </td>
            <td class="numeric">{ row.version }</td>
            <td class="wrap">
                if let Some(write) = writer {
                    <button
                        class="link"
                        lang="en"
                        data-do="open-changes"
                        title={t.s(msg::CHANGES_OPEN)}
                        onclick={ui.on(SteppingIntent::OpenChanges(ChangesAction::Reveal(write.id))).reform(only_here)}
                    >
                        { &write.writer }
                    </button>
                }
                if tombstone {
                    <p class="label">{ format!("◇ {}", t.s(msg::HISTORY_TOMBSTONE)) }</p>
                } else if row.version == 1 {
                    <p class="label">{ t.s(msg::HISTORY_CREATED) }</p>
                } else if !fields.is_empty() {
                    <p class="label" lang="en">{ fields }</p>
                }
                if !row.is_object && !row.prefix.is_empty() { <p><code lang="en">{ &row.prefix }</code></p> }
            </td>
            <td class="numeric">{ num(row.size) }</td>
        </tr>
    }
}
