//! The revisions of the selected key, and beside them the difference between two.

use protocol::explanation::Comparison;
use protocol::lesson::Part;
use protocol::query::{CompareQuery, Key, KeyRow, Write};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::ROW;
use crate::actions::changes;
use crate::components::diff::comparison;
use crate::evidence::Item;
use crate::query::use_query;
use crate::state::Ptr;
use crate::state::view::{KeysAction, ViewAction};
use crate::state::views::changes::ChangesAction;
use crate::state::views::keys::compares_ciphertext;
use crate::ui::{Ui, key_text};
use i18n::{T, msg, num, say};

/// The lines of a difference that are shown until the user asks for all.
const DIFF_ROWS: usize = 40;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub history: Ptr<Key>,
    /// The revision at which the key is read; `None` for the latest.
    pub revision: Option<i64>,
    /// The revision to compare with; `None` for the one before.
    pub base: Option<i64>,
}

#[component(History)]
pub fn history(Props { ui, history: key, revision, base }: &Props) -> Html {
    let t = ui.t;
    // The entry that was current at the selected revision.
    let entry = key.history.iter().rfind(|row| revision.is_none_or(|at| row.mod_revision <= at));
    let at = entry.map(|row| row.mod_revision);
    let others = || key.history.iter().map(|row| row.mod_revision).filter(|other| Some(*other) != at);
    let base = base.filter(|base| others().any(|other| other == *base));
    // The difference always leads from the older to the newer.
    let pair = at.map(|at| (base.map(|base| base.min(at)), base.unwrap_or(at).max(at)));
    let difference =
        use_query(pair.map(|(from, to)| CompareQuery { key: key.key.clone(), from, to })).found();
    let is_decrypted = matches!(difference.as_deref(), Some(Comparison::Diff(_)))
        && pair.is_some_and(|(from, to)| compares_ciphertext(key, from, to));
    let pane = use_node_ref();
    use_effect_with((pane.clone(), key.key.clone(), at), |(pane, ..)| scroll_to_selected(pane));
    let view = ui.view.clone();
    let onchange = move |e: Event| {
        let base = e.target_unchecked_into::<HtmlSelectElement>().value().parse().ok();
        view.dispatch(ViewAction::Keys(KeysAction::Base(base)));
    };
    // A browser ignores `selected` on an option that the user has picked, so the key replaces the element.
    let option = |revision: Option<i64>| {
        let (value, selected) = (revision.map(|r| r.to_string()).unwrap_or_default(), revision == base);
        let text = if revision.is_some() { value.clone() } else { t.s(msg::COMPARE_PREVIOUS).into() };
        let key = format!("{value}-{selected}");
        html! { <option {key} {value} {selected}>{ text }</option> }
    };
    let writes = key.writes.iter().map(Some).chain(core::iter::repeat(None));
    let mut rows: Vec<_> =
        key.history.iter().rev().zip(writes).map(|(entry, write)| row(ui, entry, write, at)).collect();
    rows.reverse();
    html! {
        <div class="kcol key-detail">
            <div class="ph">
                <code class="cut" lang="en" title={key_text(&key.key)}>{ key_text(&key.key) }</code>
            </div>
            <div class="history-and-diff">
                <div
                    class="scroll"
                    ref={pane}
                    tabindex="0"
                    role="group"
                    aria-label={t.s(msg::HISTORY_LABEL)}
                >
                    if key.compacted > 0 {
                        <p class="lab padx">
                            { say!(t, msg::HISTORY_COMPACTED, revision = num(key.compacted as u64)) }
                        </p>
                    }
                    if key.omitted > 0 {
                        <p class="lab padx">{ say!(t, msg::HISTORY_OMITTED, n = num(key.omitted)) }</p>
                    }
                    <table class="tbl hist">
                        <thead>
                            <tr>
                                <th class="r">{ t.s(msg::START_REVISION) }</th>
                                <th class="r" lang="en">{ "version" }</th>
                                <th>{ t.s(msg::HISTORY_BEGINS) }</th>
                                <th class="r">{ t.s(msg::TREE_BYTES) }</th>
                            </tr>
                        </thead>
                        <tbody data-part={Part::History.name()}>{ for rows }</tbody>
                    </table>
                    { entry.filter(|entry| entry.version > 0).map(|entry| facts(t, entry)) }
                </div>
                if let Some(at) = at {
                    <section class="key-diff scroll" tabindex="0" aria-label={t.s(msg::COMPARE_TITLE)}>
                        <label class="row">
                            <b>{ say!(t, msg::COMPARE_WITH, revision = at) }</b>
                            <select data-do="compare-base" {onchange}>
                                { for [None].into_iter().chain(others().map(Some)).map(option) }
                            </select>
                        </label>
                        { difference.map(|difference| comparison(ui, &difference, DIFF_ROWS, Some(Part::Diff.name()))) }
                        if is_decrypted { <p class="lab">{ t.s(msg::COMPARE_DECRYPTED) }</p> }
                    </section>
                }
            </div>
        </div>
    }
}

/// Scrolls a long history to the selected revision. The other scroll containers stay where they are.
fn scroll_to_selected(pane: &NodeRef) {
    let Some(pane) = pane.cast::<web_sys::Element>() else { return };
    if let Ok(Some(row)) = pane.query_selector(".selr") {
        let (outer, inner) = (pane.get_bounding_client_rect(), row.get_bounding_client_rect());
        // The table's header covers the first row of the pane.
        let hidden =
            (inner.bottom() - outer.bottom()).max(0.0).min(inner.top() - outer.top() - f64::from(ROW));
        pane.set_scroll_top(pane.scroll_top() + hidden.ceil() as i32);
    }
}

fn row(ui: &Ui, row: &KeyRow, write: Option<&Write>, at: Option<i64>) -> Html {
    let (t, view, revision) = (ui.t, ui.view.clone(), row.mod_revision);
    let (on, tombstone) = (at == Some(revision), row.version == 0);
    let select = move |_| view.dispatch(ViewAction::Keys(KeysAction::Revision(Some(revision))));
    let only_here = |e: MouseEvent| {
        e.stop_propagation();
        e
    };
    let writer = write.and_then(|write| write.writer.as_ref());
    let fields = write.map_or("", |write| &write.fields);
    html! {
        <tr
            class={classes!(on.then_some("selr"), tombstone.then_some("tomb"))}
            data-part={on.then(|| Item::Revision.name())}
            onclick={select}
        >
            <td class="r"><button class="l mono" aria-pressed={on.to_string()}>{ revision }</button></td>
            <td class="r">{ row.version }</td>
            <td class="wrap">
                if let Some((name, id)) = writer {
                    <button
                        class="l"
                        lang="en"
                        data-do="open-changes"
                        title={t.s(msg::CHANGES_OPEN)}
                        onclick={changes::open(ui, ChangesAction::Reveal(*id)).reform(only_here)}
                    >
                        { name }
                    </button>
                }
                if tombstone {
                    <p class="lab">{ format!("◇ {}", t.s(msg::HISTORY_TOMBSTONE)) }</p>
                } else if row.version == 1 {
                    <p class="lab">{ t.s(msg::HISTORY_CREATED) }</p>
                } else if !fields.is_empty() {
                    <p class="lab" lang="en">{ fields }</p>
                }
                if !row.is_object && !row.prefix.is_empty() {
                    <p class="value-start"><code lang="en">{ &row.prefix }</code></p>
                }
            </td>
            <td class="r">{ num(row.size) }</td>
        </tr>
    }
}

fn facts(t: T, row: &KeyRow) -> Html {
    let facts = [
        ("create_revision", row.create_revision.to_string(), t.s(msg::HISTORY_CREATE)),
        ("mod_revision", row.mod_revision.to_string(), t.s(msg::HISTORY_MOD)),
        ("version", row.version.to_string(), t.s(msg::HISTORY_VERSION)),
        ("lease", format!("{:x}", row.lease), ""),
    ];
    html! {
        <details class="key-facts padx">
            <summary class="lab">{ t.s(msg::HISTORY_FACTS) }</summary>
            <dl class="facts">
                for (name, value, meaning) in facts {
                    <div>
                        <dt lang="en">{ name }</dt>
                        <dd>{ value }{ " " }<span class="dimtext">{ meaning }</span></dd>
                    </div>
                }
            </dl>
        </details>
    }
}
