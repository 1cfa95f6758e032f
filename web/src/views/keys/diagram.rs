//! Draws [`Versions`] in a grid: the keys' names, a column for each revision, and the results of a read.

use std::ops::Range;
use std::rc::Rc;

use i18n::{key_text, msg, num, say, versions as words};
use protocol::lesson::Part;
use protocol::query::versions::{Bar, KeyVersions, Versions};
use yew::prelude::*;

use super::{cursor, select};
use crate::components::size::Size;
use crate::evidence::Item;
use crate::state::view::KeysAction;
use crate::ui::Ui;

/// What stands out in the diagram.
#[derive(Clone, Copy)]
pub struct Marks<'a> {
    /// The selected key.
    pub key: Option<&'a [u8]>,
    /// The revision of its selected version.
    pub selected: Option<i64>,
    /// Whether to mark what a compaction would drop.
    pub previews: bool,
}

/// Returns how many rows and columns fit in the view. The lengths are in em, as in `36-keys.css`.
pub fn capacity(size: Size, has_panel: bool, is_search: bool) -> (u16, u16) {
    let em = |px: i32| f64::from(px) / f64::from(size.font.max(1));
    let rows = (em(size.height) - if has_panel { 29.0 } else { 16.0 }) / 2.3;
    let columns = (em(size.width) - if is_search { 45.0 } else { 37.0 }) / 3.7;
    (rows.clamp(3.0, if has_panel { 10.0 } else { 30.0 }) as u16, columns.max(3.0) as u16)
}

/// Places an element in some of the revisions' columns.
fn span(columns: Range<usize>) -> String {
    format!("grid-column:{}/{}", columns.start + 2, columns.end + 2)
}

/// Renders the diagram. `page` is the number of rows by which it scrolls.
pub fn diagram(ui: &Ui, v: &Versions, marks: Marks, page: u16) -> Html {
    let (t, [above, below]) = (ui.t, v.hidden_rows);
    let compacted = v.columns.partition_point(|revision| *revision < v.compacted);
    let cursor = v.columns.partition_point(|revision| *revision < v.cursor).min(v.columns.len() - 1);
    let column = |(index, &revision): (usize, &i64)| {
        let go = cursor::move_to::<()>(ui, v, revision);
        let (onclick, text) = (go.reform(drop), revision.to_string());
        // The columns of a bumped revision differ only at the end.
        let short = if text.len() > 6 { format!("…{}", &text[text.len() - 4..]) } else { text.clone() };
        html! {
            <button
                class="column"
                style={span(index..index + 1)}
                tabindex="-1"
                title={text}
                aria-pressed={(revision == v.cursor).to_string()}
                {onclick}
                onmouseenter={move |e: MouseEvent| if e.buttons() == 1 { go.emit(()) }}
            >
                { short }
            </button>
        }
    };
    let scroll = |arrow: &'static str, count: u32, first: u32| {
        let ui = ui.clone();
        html! {
            <button
                class="link"
                aria-disabled={(count == 0).to_string()}
                onclick={move |_| select(&ui, KeysAction::FirstRow(first))}
            >
                { arrow }
                { say!(t, msg::KEYS_BELOW, n = num(count)) }
            </button>
        }
    };
    let jump = |to: Option<i64>, label: String| {
        to.map(|to| html! { <button class="link" onclick={cursor::move_to(ui, v, to)}>{ label }</button> })
    };
    html! {
        <section class="versions" aria-label={t.s(msg::VERSIONS_LABEL)}>
            <div
                class="version-grid"
                style={format!("--columns:{};--rows:{}", v.columns.len(), v.rows.len().max(1))}
            >
                <span class="label corner" title={t.s(msg::VERSIONS_GAPS)}>
                    { t.s(msg::START_REVISION) }
                    { jump(v.beyond[0], format!("‹ {}", t.s(msg::VERSIONS_EARLIER))) }
                </span>
                <span class="label corner result">{ say!(t, msg::VERSIONS_READ, revision = v.cursor) }</span>
                if compacted > 0 { <i class="compacted" style={span(0..compacted)} /> }
                <>{ for v.columns.iter().enumerate().map(column) }</>
                <>{ for v.rows.iter().enumerate().map(|(index, key)| row(ui, v, index, key, marks)) }</>
                <div class="handle" style={span(cursor..cursor + 1)}>{ cursor::handle(ui, v) }</div>
            </div>
            <p class="legend">
                if above + below > 0 {
                    { scroll("▴ ", above, above.saturating_sub(page.into())) }
                    { scroll("▾ ", below, above + u32::from(page)) }
                }
                <span>
                    <i class="sample current" />
                    { t.s(msg::VERSIONS_CURRENT) }
                </span>
                <span><i class="sample" />{ t.s(msg::VERSIONS_REPLACED) }</span>
                <span>{ "✕ " }{ t.s(msg::HISTORY_TOMBSTONE) }</span>
                if compacted > 0 {
                    <span>
                        <i class="sample compacted" />
                        { say!(t, msg::VERSIONS_COMPACTED, revision = v.compacted) }
                    </span>
                } else if above + below == 0 {
                    <span>{ t.s(msg::VERSIONS_GAPS) }</span>
                }
                { jump(v.beyond[1], format!("{} ›", t.s(msg::VERSIONS_LATER))) }
            </p>
        </section>
    }
}

fn row(ui: &Ui, v: &Versions, index: usize, row: &KeyVersions, marks: Marks) -> Html {
    let (t, is_selected, key) = (ui.t, marks.key == Some(&row.key), Rc::<[u8]>::from(&row.key[..]));
    let name = key_text(Some(&key[v.prefix.len()..]).filter(|rest| !rest.is_empty()).unwrap_or(&key));
    let choose = |revision: Option<i64>| {
        let (ui, key) = (ui.clone(), key.clone());
        move |_| {
            if !is_selected || revision.is_none() {
                select(&ui, KeysAction::Select(Some(key.clone())));
            }
            if revision.is_some() {
                select(&ui, KeysAction::Revision(revision));
            }
        }
    };
    let bar = |bar: &Bar| {
        let (pressed, label) = (is_selected && marks.selected == Some(bar.revision), words::bar(t, bar));
        let title =
            format!("{name}: {label}, {} {}", say!(t, msg::LABEL_REVISION, n = bar.revision), bar.preview);
        let class = classes!(
            if bar.version == 0 { "tombstone" } else { "version" },
            bar.is_current.then_some("current"),
            bar.is_recreation.then_some("recreated"),
            (bar.revision < v.columns[0]).then_some("continued"),
            (marks.previews && bar.is_droppable).then_some("droppable")
        );
        html! {
            <button
                {class}
                style={span(bar.columns.start.into()..bar.columns.end.into())}
                title={title.clone()}
                aria-pressed={pressed.to_string()}
                tabindex={(!is_selected).then_some("-1")}
                data-revision={bar.revision.to_string()}
                data-part={pressed.then(|| Item::Revision.name())}
                onclick={choose(Some(bar.revision))}
            >
                <span class="visually-hidden">{ title }</span>
                <span aria-hidden="true">
                    if bar.version == 0 {
                        { "✕" }
                    } else {
                        <span class="long">{ label }</span>
                        <span class="short">{ format!("v{}", bar.version) }</span>
                        { " " }
                        <code lang="en">{ &bar.preview }</code>
                    }
                </span>
            </button>
        }
    };
    html! {
        <div
            class="version-row"
            style={format!("grid-row:{}", index + 2)}
            data-part={is_selected.then(|| Part::History.name())}
        >
            <button
                class="mono cut key"
                lang="en"
                title={key_text(&key)}
                aria-pressed={is_selected.to_string()}
                onclick={choose(None)}
            >
                <bdi>{ &name }</bdi>
            </button>
            { for row.bars.iter().map(bar) }
            <span class="result">
                { words::read(t, row.read) }
                { " " }
                <code lang="en">{ &row.read_preview }</code>
            </span>
        </div>
    }
}
