//! One row per object and one column per revision, with the arrows of the selected write.

use i18n::msg;
use protocol::explanation::changes::{Arrow, Changes, Folded, Lane, Mark, Verb};
use yew::prelude::*;

use crate::actions::changes;
use crate::state::Ptr;
use crate::state::views::changes::ChangesAction;
use crate::state::views::changes::arrow::{Curve, Point};
use crate::state::views::changes::diagram::{MAX_COLUMN, column_width};
use crate::ui::Ui;

/// The width of the rows' labels and the margin after the last column, in px.
const LABELS: i32 = 200;
const MARGIN: i32 = 16;
/// The height of the revisions and of a row, in px.
const HEAD: i32 = 22;
const ROW: i32 = 30;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub changes: Ptr<Changes>,
    /// In px.
    pub width: i32,
}

/// The width of the labels and of a column, in px.
#[derive(Clone, Copy)]
struct Grid {
    labels: i32,
    column: i32,
}

impl Grid {
    fn x(self, column: usize) -> i32 {
        column as i32 * self.column + self.column / 2
    }

    fn centre(self, mark: &Mark) -> Point {
        (self.x(mark.column).into(), (HEAD + mark.lane as i32 * ROW + ROW / 2).into())
    }
}

#[component(Diagram)]
pub fn diagram(Props { ui, changes, width }: &Props) -> Html {
    let selected = changes.detail.as_ref().map(|detail| detail.write.id);
    use_effect_with((selected, changes.cursor.number), |_| crate::dom::follow_selection(".lanes .write"));
    let digits = changes.columns.iter().flatten().max().map_or(1, |last| last.ilog10() as i32 + 1);
    let count = changes.columns.len() as i32;
    // The labels take the width that a few columns leave, so that a whole key fits.
    let labels = LABELS.max(width / 5).max((width - MARGIN - count * MAX_COLUMN).min(width / 3));
    let grid = Grid { labels, column: column_width((width - labels - MARGIN) / count.max(1), digits) };
    let current = changes.marks.iter().find(|mark| Some(mark.write.id) == selected).map(|mark| mark.column);
    let centres: Vec<_> = changes.marks.iter().map(|mark| grid.centre(mark)).collect();
    let style = format!(
        "--labels:{}px;--track:{}px;--column:{}px;--row:{ROW}px;--head:{HEAD}px",
        grid.labels,
        count * grid.column,
        grid.column
    );
    html! {
        <div class="lanes" {style} role="group" aria-label={ui.t.s(msg::CHANGES_DIAGRAM)}>
            <div class="sheet-of-lanes">
                <div class="lane revisions" aria-hidden="true">
                    <span class="lane-name label">{ ui.t.s(msg::START_REVISION) }</span>
                    for (i, revision) in changes.columns.iter().enumerate() {
                        <span class={(current == Some(i)).then_some("current")}>{ *revision }</span>
                    }
                </div>
                for (i, lane) in changes.lanes.iter().enumerate() {
                    <div class="lane">
                        { name(ui, lane) }
                        <div class="track">
                            for mark in changes.marks.iter().filter(|mark| mark.lane == i) {
                                { write(ui, changes, grid, mark, Some(mark.write.id) == selected) }
                            }
                        </div>
                    </div>
                }
                for folded in &changes.folds {
                    <div class="lane folded">
                        <span class="lane-name">{ fold_button(ui, folded) }</span>
                        <div class="track" aria-hidden="true">
                            for column in &folded.ticks {
                                <i style={format!("left:{}px", grid.x(*column) + grid.column / 2)} />
                            }
                        </div>
                    </div>
                }
                <svg aria-hidden="true">{ for changes.arrows.iter().map(|a| arrow(&centres, a)) }</svg>
            </div>
        </div>
    }
}

fn name(ui: &Ui, Lane { target, key, count, depth }: &Lane) -> Html {
    let kind = if target.kind.is_empty() { ui.t.s(msg::KEYS_KEY) } else { &target.kind };
    html! {
        <span
            class="lane-name object"
            lang="en"
            style={format!("--depth:{depth}")}
            title={(*count == 1).then(|| key.clone())}
        >
            if *count > 1 {
                <b>{ kind }</b>
                <span>{ format!(" × {}", i18n::num(*count as u64)) }</span>
            } else {
                <b>{ &target.kind }</b>
                { " " }
                <span>{ &target.short_name }</span>
            }
        </span>
    }
}

fn write(ui: &Ui, changes: &Changes, grid: Grid, mark: &Mark, selected: bool) -> Html {
    let (write, legend) = (&mark.write, &changes.legend[mark.legend]);
    let shape = match write.verb {
        Verb::Created => Some("created"),
        Verb::Deleted | Verb::Expired => Some("deleted"),
        verb => verb.is_conflict().then_some("lost"),
    };
    let label = format!("{}: {}", i18n::changes::label(ui.t, write), i18n::changes::write(ui.t, write));
    html! {
        <button
            class={classes!("write", format!("writer-{}", legend.colour), shape, mark.is_waiting.then_some("waiting"))}
            style={format!("left:{}px", grid.x(mark.column))}
            data-write={write.id.to_string()}
            title={label.clone()}
            aria-label={label}
            aria-pressed={selected.to_string()}
            tabindex={if selected { "0" } else { "-1" }}
            onclick={changes::on_click(ui, ChangesAction::Select(write.id))}
        >
            { legend.letter }
        </button>
    }
}

fn arrow(centres: &[Point], arrow: &Arrow) -> Html {
    let curve = Curve::between(centres[arrow.from], centres[arrow.to], centres, HEAD.into());
    let (Curve { start: (sx, sy), control: (cx, cy), end: (ex, ey) }, angle) = (curve, curve.heading());
    html! {
        <g class={if arrow.is_effect { "effect" } else { "cause" }}>
            <path d={format!("M{sx:.1} {sy:.1}Q{cx:.1} {cy:.1} {ex:.1} {ey:.1}")} />
            <polygon
                points="1,0 -7,-4 -7,4"
                transform={format!("translate({ex:.1} {ey:.1}) rotate({angle:.0})")}
            />
        </g>
    }
}

pub fn fold_button(ui: &Ui, folded: &Folded) -> Html {
    html! {
        <button
            class="fold"
            aria-expanded={folded.is_open.to_string()}
            onclick={changes::on_click(ui, ChangesAction::Toggle(folded.fold))}
        >
            <span aria-hidden="true">{ if folded.is_open { "▾ " } else { "▸ " } }</span>
            { i18n::changes::fold(ui.t, folded.fold, folded.count) }
        </button>
    }
}
