//! Draws [`Versions`] in a grid: the keys' names, a column for each revision, and the results of a read.

use std::ops::Range;
use std::rc::Rc;

use i18n::{key_text, msg, num, say, versions as words};
use protocol::lesson::Part;
use protocol::query::Key;
use protocol::query::versions::{Bar, KeyVersions, Versions};
use yew::prelude::*;

use super::cursor;
use crate::components::size::Size;
use crate::components::writer::sign;
use crate::evidence::Item;
use crate::state::views::keys::{Figure, KeysAction};
use crate::ui::Ui;

/// What stands out in the diagram.
#[derive(Clone, Copy)]
pub struct Marks<'a> {
    /// The history of the selected key, which names its writers.
    pub history: Option<&'a Key>,
    /// The revision of its selected version.
    pub selected: Option<i64>,
    /// Whether to mark the revision that is read.
    pub has_cursor: bool,
    /// Whether to mark what a compaction would drop.
    pub previews: bool,
}

/// Returns how many rows and columns fit in the view. The lengths are in em, as in `36-keys.css`.
pub fn capacity(size: Size, has_tree: bool, figure: Figure) -> (u16, u16) {
    let em = |px: i32| f64::from(px) / f64::from(size.font.max(1));
    let tree = if has_tree && size.width >= super::MIN_FOLDER_WIDTH {
        (em(size.width) / 4.0).max(14.0)
    } else {
        0.0
    };
    let beside = if figure == Figure::Folder { 20.0 } else { 6.5 };
    let (rows, columns) = ((em(size.height) - 14.5) / 2.5, (em(size.width) - tree - beside) / 4.0);
    (if figure == Figure::Folder { rows.clamp(3.0, 30.0) as u16 } else { 1 }, columns.max(3.0) as u16)
}

/// Renders the key or the prefix that a figure is about.
pub fn key_name(key: &[u8]) -> Html {
    html! {
        <span class="key-name mono cut" lang="en" title={key_text(key)} data-part={Item::Key.name()}>
            <bdi>{ key_text(key) }</bdi>
        </span>
    }
}

/// Places an element in some of the revisions' columns.
fn span(columns: Range<usize>) -> String {
    format!("grid-column:{}/{}", columns.start + 2, columns.end + 2)
}

/// Renders the diagram of one key or of a folder. `page` is the number of rows by which it scrolls.
pub fn diagram(ui: &Ui, v: &Versions, is_one_key: bool, marks: Marks, page: u16) -> Html {
    let (t, [above, below]) = (ui.t, v.hidden_rows);
    let compacted = v.columns.partition_point(|revision| *revision < v.compacted);
    let is_written = |revision| v.rows.iter().flat_map(|row| &row.bars).any(|bar| bar.revision == revision);
    let column = |(index, &revision): (usize, &i64)| {
        let text = revision.to_string();
        let label = match text.len() {
            _ if revision == v.latest && !is_written(revision) => t.s(msg::VERSIONS_NOW).into(),
            // The columns of a bumped revision differ only at the end.
            7.. => format!("…{}", &text[text.len() - 4..]),
            _ => text.clone(),
        };
        html! {
            <button
                class="column"
                style={span(index..index + 1)}
                tabindex="-1"
                title={text}
                aria-pressed={(marks.has_cursor && revision == v.cursor).to_string()}
                onclick={cursor::move_to(ui, v, revision)}
            >
                { label }
            </button>
        }
    };
    let scroll = |arrow: &'static str, count: u32, first: u32| {
        html! {
            <button
                class="link"
                aria-disabled={(count == 0).to_string()}
                onclick={ui.on(KeysAction::FirstRow(first))}
            >
                { arrow }
                { say!(t, msg::KEYS_BELOW, n = num(count)) }
            </button>
        }
    };
    // One key moves its selection, and a folder the revision that is read.
    let jump = |to: Option<i64>, name: &'static str, label: String| {
        let to = to?;
        let onclick = match is_one_key {
            true => ui.on(KeysAction::Revision(Some(to))),
            false => cursor::move_to(ui, v, to),
        };
        Some(html! { <button class="link" data-do={name} {onclick}>{ label }</button> })
    };
    html! {
        <section
            class={classes!("versions", is_one_key.then_some("one-key"))}
            aria-label={t.s(msg::VERSIONS_LABEL)}
        >
            <p class="key-caption">
                { key_name(&v.prefix) }
                { jump(v.beyond[0], "earlier", format!("‹ {}", t.s(msg::VERSIONS_EARLIER))) }
                { jump(v.beyond[1], "later", format!("{} ›", t.s(msg::VERSIONS_LATER))) }
            </p>
            <div
                class="version-grid"
                style={format!("--columns:{};--rows:{}", v.columns.len(), v.rows.len())}
            >
                <span class="label corner" title={t.s(msg::VERSIONS_GAPS)}>{ t.s(msg::START_REVISION) }</span>
                if !is_one_key {
                    <span class="label corner result">
                        { say!(t, msg::VERSIONS_READ, revision = v.cursor) }
                    </span>
                }
                if compacted > 0 {
                    <i class="compacted" style={span(0..compacted)} />
                }
                <>{ for v.columns.iter().enumerate().map(column) }</>
                <>
                    { for v.rows.iter().enumerate().map(|(index, key)| row(ui, v, index, key, is_one_key, marks)) }
                </>
            </div>
            <p class="legend-line">
                if above + below > 0 {
                    { scroll("▴ ", above, above.saturating_sub(page.into())) }
                    { scroll("▾ ", below, above + u32::from(page)) }
                }
                if !is_one_key {
                    <span><i class="sample current" />{ t.s(msg::VERSIONS_CURRENT) }</span>
                    <span><i class="sample" />{ t.s(msg::VERSIONS_REPLACED) }</span>
                }
                if compacted > 0 {
                    <span>
                        <i class="sample compacted" />
                        { say!(t, msg::VERSIONS_COMPACTED, revision = v.compacted) }
                    </span>
                }
            </p>
        </section>
    }
}

fn row(ui: &Ui, v: &Versions, index: usize, row: &KeyVersions, is_one_key: bool, marks: Marks) -> Html {
    let (t, key) = (ui.t, Rc::<[u8]>::from(&row.key[..]));
    let name = key_text(Some(&key[v.prefix.len()..]).filter(|rest| !rest.is_empty()).unwrap_or(&key));
    let choose = |revision: Option<i64>| {
        let (ui, key) = (ui.clone(), key.clone());
        move |_| {
            if !is_one_key {
                ui.dispatch(KeysAction::Select(Some(key.clone())));
            }
            if revision.is_some() {
                ui.dispatch(KeysAction::Revision(revision));
            }
        }
    };
    let bar = |bar: &Bar| {
        let (pressed, label) = (marks.selected == Some(bar.revision), words::bar(t, bar));
        let write = marks.history.and_then(|key| key.recorded_write(bar.revision));
        let revision = say!(t, msg::LABEL_REVISION, n = bar.revision);
        let said = write.map_or_else(|| name.clone(), |write| i18n::changes::brief(t, write));
        let title = format!("{said}: {label}, {revision} {}", bar.preview);
        let class = classes!(
            "version",
            (bar.version == 0).then_some("tombstone"),
            bar.is_current.then_some("current"),
            (bar.version > 99 || !bar.preview.is_empty()).then_some("crowded"),
            (bar.revision < v.columns[0]).then_some("continued"),
            (marks.previews && bar.is_droppable).then_some("droppable")
        );
        html! {
            <button
                {class}
                style={span(bar.columns.start.into()..bar.columns.end.into())}
                title={title.clone()}
                aria-pressed={pressed.to_string()}
                tabindex={(!is_one_key).then_some("-1")}
                data-revision={bar.revision.to_string()}
                data-part={pressed.then(|| Item::Revision.name())}
                onclick={choose(Some(bar.revision))}
            >
                <span class="visually-hidden">{ title }</span>
                <span aria-hidden="true">
                    { write.map(|write| sign(&write.writer, None, None)) }
                    <span class="long">{ label }</span>
                    <span class="short">
                        if bar.version == 0 { { "✕" } } else { { format!("v{}", bar.version) } }
                    </span>
                    <code class="cut" lang="en">{ &bar.preview }</code>
                    if let Some(write) = write {
                        <span class="label cut wide" lang="en">{ &write.writer }</span>
                    }
                </span>
            </button>
        }
    };
    html! {
        <div
            class="version-row"
            style={format!("grid-row:{}", index + 2)}
            data-part={is_one_key.then(|| Part::History.name())}
        >
            if !is_one_key {
                <button class="mono cut key" lang="en" title={key_text(&key)} onclick={choose(None)}>
                    <bdi>{ &name }</bdi>
                </button>
            }
            <>
                { for row.bars.iter().map(bar) }
            </>
            if !is_one_key {
                <span class="result cut">
                    { words::read(t, row.read) }
                    { " " }
                    <code lang="en">{ &row.read_preview }</code>
                </span>
            }
        </div>
    }
}
