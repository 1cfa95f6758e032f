//! A row for each object, with its writes and its state now, and the arrows of the selected write.

use i18n::{T, changes as words, msg};
use protocol::explanation::changes::{Arrow, Figure, Health, Mark, Objects, Row, Selection, Shape};
use protocol::query::ChangesFigureQuery;
use yew::prelude::*;

use crate::components::size::Size;
use crate::components::writer::sign;
use crate::effects::query::use_query;
use crate::state::components::motion::Point;
use crate::state::views::changes::ChangesAction;
use crate::state::views::changes::arrow::Curve;
use crate::state::views::changes::grid::{Form, Grid, HEAD, MARGIN};
use crate::ui::{Icon, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub selection: Selection,
    /// Whether some writes also follow from other commands.
    pub is_shared: bool,
    pub size: Size,
}

#[component(WriteFigure)]
pub fn write_figure(Props { ui, selection, is_shared, size }: &Props) -> Html {
    let (t, grid) = (ui.t, Grid::new(size.width, size.height, ui.parts.detail));
    let figure =
        use_query(Some(ChangesFigureQuery { selection: selection.clone(), space: grid.space })).found();
    use_effect_with(figure.as_ref().map(|figure| figure.selected), |_| {
        crate::dom::follow_selection(".lanes .write")
    });
    let Some(figure) = figure.filter(|figure| !figure.rows.is_empty()) else { return Html::default() };
    let rows = figure.rows.len();
    let centres: Vec<_> = figure.marks.iter().map(|mark| grid.centre(mark, rows)).collect();
    let style = format!(
        "--names:{}px;--track:{}px;--row:{}px;--head:{HEAD}px;--margin:{MARGIN}px",
        grid.names,
        grid.space.width,
        grid.row(rows)
    );
    let limit =
        selection.subject.as_ref().map(|_| msg::CHANGES_SUBJECT).or(is_shared.then_some(msg::CHANGES_SHARED));
    let class = match grid.form {
        Form::Wide => "lanes",
        Form::TwoLines => "lanes slim two-lines",
        Form::Compact => "lanes slim compact",
    };
    html! {
        <div {class} {style} role="group" aria-label={t.s(msg::CHANGES_DIAGRAM)}>
            <div class="lane-head">
                <span class="cut">{ limit.map(|key| t.s(key)) }</span>
                { axis(t, &figure) }
                <span>{ t.s(msg::CHANGES_NOW) }</span>
            </div>
            for index in 0..rows { { lane(ui, &figure, index) } }
            <svg aria-hidden="true">{ for figure.arrows.iter().map(|a| arrow(&figure, &centres, a)) }</svg>
            { legend(&figure) }
        </div>
    }
}

/// Returns the class of a shape and its name, unless it is the plain one.
fn shape(shape: Shape) -> Option<(&'static str, i18n::Msg)> {
    match shape {
        Shape::Created => Some(("created", msg::CHANGES_SHAPE_CREATED)),
        Shape::Deleted => Some(("deleted", msg::CHANGES_SHAPE_DELETED)),
        Shape::Lost => Some(("lost", msg::CHANGES_SHAPE_LOST)),
        Shape::Refused => Some(("refused", msg::CHANGES_SHAPE_REFUSED)),
        Shape::Updated => None,
    }
}

/// The first and the last revision, and between them what the shapes mean.
fn axis(t: T, Figure { marks, revisions: (first, last), .. }: &Figure) -> Html {
    let is_drawn = |wanted: &Shape| marks.iter().any(|mark| mark.has_icon && mark.shape == *wanted);
    let shapes = [Shape::Created, Shape::Deleted, Shape::Lost, Shape::Refused];
    let shapes = shapes.into_iter().filter(is_drawn).filter_map(shape);
    let end = marks.last().map_or(0, |mark| mark.x + mark.width / 2);
    html! {
        <span class="lane-axis" style={format!("--end:{end}px")}>
            <span>{ words::revision(t, *first) }</span>
            <span class="shapes" aria-hidden="true">
                for (class, name) in shapes {
                    <span><i class={classes!("writer", class)} />{ t.s(name) }</span>
                }
            </span>
            if last > first { <span>{ last }</span> }
        </span>
    }
}

fn lane(ui: &Ui, figure: &Figure, index: usize) -> Html {
    let (row, marks) = (&figure.rows[index], figure.marks.iter().filter(|mark| mark.row == index));
    let position = |mark: &Mark| mark.ids.iter().position(|id| Some(*id) == figure.selected);
    let health = match row.state.health() {
        Health::Neutral => None,
        Health::Good => Some("good"),
        Health::Pending => Some("warn"),
        Health::Failed => Some("bad"),
    };
    let now = words::now(ui.t, row);
    html! {
        <div
            class={classes!("lane", marks.clone().any(|mark| position(mark).is_some()).then_some("current"))}
        >
            { name(ui, row) }
            <div class="track">{ for marks.map(|mark| write(ui, mark, position(mark))) }</div>
            <span class={classes!("lane-state", "cut", health)} title={now.clone()}>{ now }</span>
        </div>
    }
}

fn name(ui: &Ui, Row { objects, depth, is_open, toggle, .. }: &Row) -> Html {
    let (title, text) = match objects {
        Objects::One(target, key) => (
            key.clone(),
            html! {
                <span class="object" lang="en">
                    if target.kind.is_empty() {
                        <span dir="rtl"><bdi dir="ltr">{ &target.name }</bdi></span>
                    } else {
                        <b>{ &target.kind }</b>
                        { " " }
                        <span dir={(*depth > 0).then_some("rtl")}>
                            <bdi dir="ltr">{ &target.short_name }</bdi>
                        </span>
                    }
                </span>
            },
        ),
        Objects::Several(kinds) => {
            let text = words::kinds(ui.t, kinds);
            (text.clone(), html! { <b class="cut">{ text }</b> })
        }
    };
    let style = format!("--depth:{depth}");
    let Some(toggle) = toggle else {
        return html! { <span class="lane-name" {style} {title}>{ text }</span> };
    };
    let onclick = ui.on(ChangesAction::Focus(*toggle));
    html! {
        <button class="lane-name" {style} {title} aria-expanded={is_open.to_string()} {onclick}>
            { icon(if *is_open { Icon::ChevronDown } else { Icon::ChevronRight }) }
            { text }
        </button>
    }
}

/// Renders a mark. `selected` is the position of the selected write in it; a click then moves on to its next.
fn write(ui: &Ui, mark: &Mark, selected: Option<usize>) -> Html {
    let next = mark.ids[selected.map_or(0, |position| (position + 1) % mark.ids.len())];
    let (label, count) = (words::mark(ui.t, mark), (mark.count > 1).then(|| html! { { mark.count } }));
    let shape = shape(mark.shape).map(|(class, _)| class);
    html! {
        <button
            key={mark.write.id}
            class={classes!("write", mark.is_waiting.then_some("waiting"))}
            style={format!("left:{}px;width:{}px", mark.x, mark.width)}
            data-write={mark.write.id.to_string()}
            title={label.clone()}
            aria-label={label}
            aria-pressed={selected.is_some().to_string()}
            tabindex={if selected.is_some() { "0" } else { "-1" }}
            onclick={ui.on(ChangesAction::Select(next))}
        >
            if mark.shape == Shape::Refused {
                <span class="writer refused">{ icon(Icon::X) }{ count }</span>
            } else if mark.has_icon {
                { sign(&mark.write.writer, shape, count) }
            } else {
                <span class={classes!("writer", "plain", shape, count.is_some().then_some("several"))} />
            }
        </button>
    }
}

fn arrow(figure: &Figure, centres: &[Point], arrow: &Arrow) -> Html {
    // A mark with a count is wider, and would cover the arrowhead.
    let ((x, y), excess) = (centres[arrow.to], figure.marks[arrow.to].width - Mark::WIDTH);
    let curve = Curve::between(centres[arrow.from], (x - f64::from(excess) / 2.0, y), centres, 0.0);
    let (Curve { start: (sx, sy), control: (cx, cy), end: (ex, ey) }, angle) = (curve, curve.heading());
    html! {
        <g class={if arrow.is_effect { "effect" } else { "cause" }}>
            <path d={format!("M{sx:.1} {sy:.1}Q{cx:.1} {cy:.1} {ex:.1} {ey:.1}")} />
            <polygon
                points="1,0 -6,-3.5 -6,3.5"
                transform={format!("translate({ex:.1} {ey:.1}) rotate({angle:.0})")}
            />
        </g>
    }
}

/// Names the writers whose icons are drawn, in the order of their first writes.
fn legend(figure: &Figure) -> Html {
    let mut writers: Vec<&str> = Vec::new();
    for mark in figure.marks.iter().filter(|mark| mark.has_icon && mark.shape != Shape::Refused) {
        if !writers.contains(&&*mark.write.writer) {
            writers.push(&mark.write.writer);
        }
    }
    html! {
        <p class="legend-line" lang="en">
            for writer in writers {
                <span title={writer.to_owned()}>
                    { sign(writer, None, None) }
                    <span class="cut">{ writer }</span>
                </span>
            }
        </p>
    }
}
