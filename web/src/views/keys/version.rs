//! The selected version of a key: who wrote it, and its stored bytes beside its decoded difference.

use i18n::{Msg, T, headline, key_text, msg};
use protocol::ViewKind;
use protocol::explanation::{Comparison, LineKind};
use protocol::lesson::Part;
use protocol::query::{CompareQuery, Key, KeyRow, Value};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::{COMPACTED, select};
use crate::actions::{changes, command};
use crate::components::diff::comparison;
use crate::components::inspector::{absent, unknown_fields};
use crate::highlight::use_highlight;
use crate::query::use_query;
use crate::state::Ptr;
use crate::state::shell::quoted;
use crate::state::view::{KeysAction, Subject, ViewAction};
use crate::state::views::bytes::{BytesAction, layers};
use crate::state::views::changes::ChangesAction;
use crate::state::views::keys::compares_ciphertext;
use crate::state::views::keys::excerpt::{Excerpt, LINE, decoded_text, excerpt};
use crate::state::views::keys::list::last_segment;
use crate::ui::Ui;

/// The lines of a difference that are shown until the user asks for all.
const DIFF_ROWS: usize = 40;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub view: super::Props,
    pub history: Ptr<Key>,
}

#[component(VersionPanel)]
pub fn version_panel(Props { view, history: key }: &Props) -> Html {
    let (ui, t, selection) = (&view.ui, view.ui.t, &view.selection);
    let entry = selection.entry(key).filter(|_| !selection.is_compacted(key));
    let at = entry.map(|(row, _)| row.mod_revision);
    let others: Vec<_> =
        key.history.iter().map(|row| row.mod_revision).filter(|other| Some(*other) != at).collect();
    let base = selection.base.filter(|base| others.contains(base));
    // The difference always leads from the older to the newer.
    let pair = at.map(|at| (base.map(|base| base.min(at)), base.unwrap_or(at).max(at)));
    let difference =
        use_query(pair.map(|(from, to)| CompareQuery { key: key.key.clone(), from, to })).found();
    let Some((row, write)) = entry else {
        return html! {
            <section class="detail-panel version-panel">
                if selection.is_compacted(key) {
                    <p class="err"><code lang="en">{ COMPACTED }</code></p>
                } else {
                    <p class="pad ink2">{ absent(t, view.source(), selection.revision) }</p>
                }
                { read_command(view, key, selection.revision) }
            </section>
        };
    };
    let (revision, writer) = (row.mod_revision, write.and_then(|write| write.writer.as_ref()));
    let lines = match difference.as_deref() {
        Some(Comparison::Diff(diff)) => &diff.lines[..],
        _ => &[],
    };

    let changed = lines
        .iter()
        .find(|line| line.kind == LineKind::Added && row.version > 1)
        .map(|line| line.path.clone());
    let value = view.value.clone().filter(|value| value.revision == Some(revision) && row.version > 0);
    let unknown = value.as_ref().and_then(|value| unknown_fields(t, value));
    // The version before it can be gone while this one is intact.
    let has_no_base = matches!(difference.as_deref(), Some(Comparison::Compacted(_)));
    let whole = value.as_deref().filter(|_| has_no_base).and_then(|value| decoded_text(value, DIFF_ROWS));
    let is_oldest = key.history[0].mod_revision == revision && key.omitted[0] == 0;
    let no_base = if is_oldest || row.version == 1 { msg::COMPARE_NOTHING } else { msg::COMPARE_PREVIOUS };
    let is_decrypted = (!lines.is_empty() || whole.is_some())
        && pair.is_some_and(|(from, to)| compares_ciphertext(key, from, to));
    let stored = value.as_ref().and_then(|value| headline::bytes(t, None, value, None)).map(|line| line.lead);
    let name = key_text(last_segment(&key.key));
    html! {
        <section class="detail-panel version-panel" aria-labelledby="version-title">
            <header>
                <h2 id="version-title">
                    <span class="detail-name">{ i18n::changes::revision(t, revision) }</span>
                    { " " }
                    { i18n::versions::write(t, &name, row, writer.map(|(name, _)| &**name)) }
                </h2>
                <span class="spacer" />
                if let Some((_, id)) = writer {
                    <button
                        class="button small"
                        data-do="open-changes"
                        title={t.s(msg::CHANGES_OPEN)}
                        onclick={changes::open(ui, ChangesAction::Reveal(*id))}
                    >
                        { t.s(msg::VIEW_CHANGES) }
                    </button>
                }
                <button
                    class="button small"
                    data-do="open-bytes"
                    onclick={open_in_bytes(ui, row)}
                >
                    { t.s(msg::VERSIONS_BYTES) }
                </button>
            </header>
            <div class="version-body scroll" tabindex="0" role="group" aria-labelledby="version-title">
                <div class="stored-form">
                    <p>
                        <b>{ t.s(msg::BYTES_STORED) }</b>
                        { " " }
                        <span class="label">
                            if row.version == 0 { { t.s(msg::LINE_BYTES_TOMBSTONE) } }
                            { stored }
                        </span>
                    </p>
                    if let Some(value) = value { <StoredBytes {t} {value} {changed} /> }
                </div>
                <div class="key-diff">
                    <p>
                        <b>{ t.s(if is_decrypted { msg::BYTES_PLAIN } else { msg::VERSIONS_DECODED }) }</b>
                        if is_decrypted {
                            <span class="label">{ t.s(msg::VERSIONS_DECODED_KEY) }</span>
                        } else if row.is_object {
                            <span class="label">{ t.s(msg::VERSIONS_DECODED_FORM) }</span>
                        }
                        if !others.is_empty() { { base_select(ui, &others, base, no_base) } }
                    </p>
                    { unknown }
                    if let Some(text) = whole {
                        <pre class="whole-value" lang="en" data-part={Part::Diff.name()}>{ text }</pre>
                    } else {
                        { difference.map(|difference| comparison(ui, &difference, DIFF_ROWS, Some(Part::Diff.name()))) }
                    }
                </div>
            </div>
            if row.version > 0 { { facts(t, row) } }
            { read_command(view, key, selection.revision.map(|at| at.max(key.compacted).min(key.revision))) }
        </section>
    }
}

fn open_in_bytes(ui: &Ui, row: &KeyRow) -> Callback<MouseEvent> {
    let (ui, tombstone) = (ui.clone(), (row.version == 0).then_some(row.mod_revision));
    Callback::from(move |_| {
        crate::dom::focus("#region-main");
        if tombstone.is_some() {
            select(&ui, KeysAction::Revision(tombstone));
        }
        ui.view.dispatch(ViewAction::Bytes(BytesAction::Subject(Subject::Stored)));
        ui.view.dispatch(ViewAction::Show(ViewKind::Bytes));
    })
}

fn base_select(ui: &Ui, others: &[i64], base: Option<i64>, no_base: Msg) -> Html {
    let (t, ui) = (ui.t, ui.clone());
    let onchange = move |e: Event| {
        select(&ui, KeysAction::Base(e.target_unchecked_into::<HtmlSelectElement>().value().parse().ok()))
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
            { "· " }
            { t.s(msg::COMPARE_WITH) }
            { " " }
            <select autocomplete="off" data-do="compare-base" {onchange}>
                { for [None].into_iter().chain(others.iter().copied().map(Some)).map(option) }
            </select>
        </label>
    }
}

#[derive(Properties, PartialEq)]
struct BytesProps {
    t: T,
    value: Ptr<Value>,
    /// The first field that this version changed.
    changed: Option<String>,
}

#[component(StoredBytes)]
fn stored_bytes(BytesProps { t, value, changed }: &BytesProps) -> Html {
    let highlight = use_highlight();
    let Some(layer) = layers::stored(value) else { return Html::default() };
    let Excerpt { lines, marked } =
        excerpt(layer, &value.fields, highlight.active().map(|path| &**path), changed.as_deref());
    let cells = |start: usize, text: fn(u8) -> String| {
        html! {
            <code>
                for (at, byte) in layer.data.iter().enumerate().skip(start).take(LINE) {
                    <span class={marked.contains(&at).then_some("highlighted")}>{ text(*byte) }</span>
                }
            </code>
        }
    };
    let letter = |byte: u8| if (0x20..0x7f).contains(&byte) { char::from(byte).into() } else { "·".into() };
    html! {
        <>
            <div class="stored-bytes" lang="en">
                for (index, &start) in lines.iter().enumerate() {
                    { cells(start, |byte| format!("{byte:02x}")) }
                    { cells(start, letter) }
                    if start + LINE < lines.get(index + 1).copied().unwrap_or(layer.total as usize) {
                        <span class="gap">{ "…" }</span>
                    }
                }
            </div>
            if headline::has_raw_secret(value) {
                <p class="label">{ t.s(msg::VERSIONS_RAW_SECRET) }</p>
            } else if headline::is_protobuf_secret(value) {
                <p class="label">{ t.s(msg::VERSIONS_BASE64) }</p>
            }
        </>
    }
}

fn facts(t: T, row: &KeyRow) -> Html {
    let fact = |name: &'static str, value: i64, meaning| {
        html! { <span lang="en" title={t.s(meaning)}><code>{ name }</code>{ " " }{ value }</span> }
    };
    html! {
        <p class="key-facts">
            <span>{ t.s(msg::HISTORY_FACTS) }</span>
            { fact("create_revision", row.create_revision, msg::HISTORY_CREATE) }
            <span>
                { fact("mod_revision", row.mod_revision, msg::HISTORY_MOD) }
                if row.is_object { { " = resourceVersion" } }
            </span>
            { fact("version", row.version, msg::HISTORY_VERSION) }
            <span>
                if row.lease == 0 {
                    { t.s(msg::HISTORY_NO_LEASE) }
                } else {
                    <code>{ format!("lease {:x}", row.lease) }</code>
                }
            </span>
        </p>
    }
}

/// Renders the command that makes this read. In a lesson, writing it can be the task.
fn read_command(view: &super::Props, key: &Key, revision: Option<i64>) -> Option<Html> {
    let name = Some(key_text(&key.key))
        .filter(|name| name.as_bytes() == key.key && !name.starts_with('-') && !view.ui.in_lesson())?;
    let at = revision.map(|revision| format!(" --rev={revision}")).unwrap_or_default();
    let (line, paused) = (view.etcdctl(&format!("get {}{at}", quoted(&name)))?, view.paused);
    let text = line.clone();
    Some(html! {
        <p class="read-command">
            <code lang="en">{ text }</code>
            <button
                class="button small"
                data-do="read-version"
                onclick={move |_| command::run(&line, paused)}
            >
                { view.ui.t.s(msg::EDITOR_RUN) }
            </button>
        </p>
    })
}
