//! What the selected version of a key changed, decoded.

use i18n::{Msg, msg};
use protocol::explanation::Comparison;
use protocol::lesson::Part;
use protocol::query::{CompareQuery, Key, KeyRow};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::components::diff::comparison;
use crate::components::inspector::unknown_fields;
use crate::components::size::use_size;
use crate::effects::query::use_query;
use crate::state::frame::parts::Tool;
use crate::state::ptr::Ptr;
use crate::state::views::keys::excerpt::decoded_text;
use crate::state::views::keys::{KeysAction, compares_ciphertext};
use crate::ui::Ui;

/// The height of a line, in em.
const LINE: f64 = 1.6;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub view: super::Props,
    pub history: Ptr<Key>,
    /// The selected version.
    pub row: KeyRow,
}

#[component(Difference)]
pub fn difference(Props { view, history: key, row }: &Props) -> Html {
    let (ui, t, selection) = (&view.ui, view.ui.t, &view.selection);
    let at = row.mod_revision;
    let others: Vec<_> =
        key.history.iter().map(|row| row.mod_revision).filter(|other| *other != at).collect();
    let base = selection.base.filter(|base| others.contains(base));
    // The difference always leads from the older to the newer.
    let (from, to) = (base.map(|base| base.min(at)), base.unwrap_or(at).max(at));
    let difference = use_query(Some(CompareQuery { key: key.key.clone(), from, to })).found();
    let node = use_node_ref();
    // The last line is for the button that shows the rest.
    let lines =
        use_size(&node).map_or(0.0, |size| f64::from(size.height) / f64::from(size.font.max(1)) / LINE);
    let rows = (lines - 1.5).max(4.0) as usize;
    let value = view.value.as_deref().filter(|value| value.revision == Some(at) && row.version > 0);
    // The version before it can be gone while this one is intact.
    let has_no_base = matches!(difference.as_deref(), Some(Comparison::Compacted(_)));
    let whole = value.filter(|_| has_no_base).and_then(|value| decoded_text(value, rows));
    let is_oldest = key.history[0].mod_revision == row.mod_revision && key.omitted[0] == 0;
    let is_first = is_oldest || row.version == 1;
    let has_lines = matches!(difference.as_deref(), Some(Comparison::Diff(diff)) if !diff.lines.is_empty());
    let is_decrypted = (has_lines || whole.is_some()) && compares_ciphertext(key, from, to);
    let no_base = if is_first { msg::COMPARE_NOTHING } else { msg::COMPARE_PREVIOUS };
    html! {
        <>
            <p class="key-diff-title">
                <b>
                    { t.s(if is_first && base.is_none() { msg::VERSIONS_VALUE } else { msg::VERSIONS_CHANGE }) }
                </b>
                if is_decrypted {
                    <span class="label">{ t.s(msg::VERSIONS_DECRYPTED) }</span>
                } else if row.is_object {
                    <span class="label">{ t.s(msg::VERSIONS_DECODED) }</span>
                }
                if !others.is_empty() && (base.is_some() || ui.parts.offers(Tool::Chooser)) {
                    { base_select(ui, &others, base, no_base) }
                }
            </p>
            { value.and_then(|value| unknown_fields(t, value)) }
            <div
                class="key-diff scroll"
                ref={node}
                tabindex="0"
                role="group"
                aria-label={t.s(msg::VERSIONS_CHANGE)}
            >
                if let Some(text) = whole {
                    <pre class="whole-value" lang="en" data-part={Part::Diff.name()}>{ text }</pre>
                } else {
                    { difference.map(|difference| comparison(ui, &difference, rows, Some(Part::Diff.name()))) }
                }
            </div>
        </>
    }
}

fn base_select(ui: &Ui, others: &[i64], base: Option<i64>, no_base: Msg) -> Html {
    let (t, ui) = (ui.t, ui.clone());
    let onchange = move |e: Event| {
        ui.dispatch(KeysAction::Base(e.target_unchecked_into::<HtmlSelectElement>().value().parse().ok()))
    };
    // A browser ignores `selected` on an option that the user has picked, so the key replaces the element.
    let option = |revision: Option<i64>| {
        let (value, selected) = (revision.map(|r| r.to_string()).unwrap_or_default(), revision == base);
        let text = if revision.is_some() { value.clone() } else { t.s(no_base).into() };
        let key = format!("{value}-{selected}");
        html! { <option {key} {value} {selected}>{ text }</option> }
    };
    html! {
        <label class="label">
            { t.s(msg::COMPARE_WITH) }
            { " " }
            <select autocomplete="off" data-do="compare-base" {onchange}>
                { for [None].into_iter().chain(others.iter().copied().map(Some)).map(option) }
            </select>
        </label>
    }
}
