//! A chart of time series over virtual time, or a table that summarizes it.
//!
//! The legend has the values under the cursor, or else the latest. To the keyboard and to screen readers the plot is a
//! slider over the samples, whose value is the legend's text.

mod plot;

use std::rc::Rc;

use i18n::{T, msg, say};
use yew::prelude::*;

use super::size::Size;
use crate::state::components::chart::{ChartData, ChartMarkKind, Series, format_time};

#[derive(Clone, Properties, PartialEq)]
pub struct Props {
    pub t: T,
    /// The accessible name. The parent shows the title.
    pub label: AttrValue,
    pub data: Rc<ChartData>,
    /// Charts of one group share the cursor.
    #[prop_or_default]
    pub group: AttrValue,
    #[prop_or_default]
    pub table: bool,
}

/// Returns the figure of a view whose charts take the space that there is, below a row of controls.
pub fn frame(controls: Option<Html>, content: Html) -> Callback<Size, Html> {
    Callback::from(move |size: Size| {
        html! {
            <div class="chart-frame" style={format!("--available:{}px", size.height)}>
                { controls.clone().map(|controls| html! { <div class="chart-controls">{ controls }</div> }) }
                { content.clone() }
            </div>
        }
    })
}

/// A chart that fills its parent, which is a column.
#[component(Chart)]
pub fn chart(props: &Props) -> Html {
    if props.table {
        table(props)
    } else {
        html! { <Drawing ..props.clone() /> }
    }
}

#[component(Drawing)]
fn drawing(Props { t, label, data, group, .. }: &Props) -> Html {
    let (t, node) = (*t, use_node_ref());
    let cursor = plot::use_plot(&node, t, group, data);
    let last = data.times.len().saturating_sub(1);
    let index = cursor.unwrap_or_else(|| data.latest());
    let time = data.times.get(index).map(|time| format_time(*time)).unwrap_or_default();
    let value = |series: &Series| data.unit.format(t, series.at(index));
    let values = data.series.iter().map(|series| format!("{} {}", series.label, value(series)));
    let marks = data.marks_at(index).map(|mark| mark.kind.name(t).to_owned());
    let value_text = format!("{time}: {}", values.chain(marks).collect::<Vec<_>>().join(", "));
    let kinds =
        ChartMarkKind::ALL.into_iter().filter(|kind| data.visible_marks().any(|mark| mark.kind == *kind));
    html! {
        <div class="chart">
            <div
                class="chart-plot"
                ref={node}
                role="slider"
                tabindex="0"
                aria-label={label}
                aria-valuemin="0"
                aria-valuemax={last.to_string()}
                aria-valuenow={index.to_string()}
                aria-valuetext={value_text}
            />
            <ul class="chart-legend">
                <li class="chart-time">{ say!(t, msg::CHART_AT, time) }</li>
                for series in &data.series {
                    <li>{ key(series) }{ &series.label }{ " " }<b>{ value(series) }</b></li>
                }
                if let Some(threshold) = &data.threshold {
                    <li>
                        <i class="chart-key chart-limit" />
                        { &threshold.label }
                        { " " }
                        { data.unit.format(t, threshold.value) }
                    </li>
                }
                for kind in kinds {
                    <li><span aria-hidden="true">{ kind.symbol() }{ " " }</span>{ kind.name(t) }</li>
                }
            </ul>
        </div>
    }
}

/// Renders a sample of a series' line.
fn key(series: &Series) -> Html {
    let style = format!("border-top:2px {} var({})", series.stroke.pattern().0, series.color_variable());
    html! { <i class="chart-key" {style} /> }
}

fn table(Props { t, label, data, .. }: &Props) -> Html {
    let format = |value| data.unit.format(*t, value);
    let row = |series: &Series| {
        let samples = || data.times.iter().zip(&series.values).filter(|(_, value)| value.is_finite());
        let lowest = samples().map(|(_, value)| *value).fold(f64::NAN, f64::min);
        let highest = samples().map(|(_, value)| *value).fold(f64::NAN, f64::max);
        let peak = samples().find(|(_, value)| **value == highest).map(|(time, _)| format_time(*time));
        html! {
            <tr>
                <td>{ &series.label }</td>
                for value in [series.at(data.latest()), lowest, highest] {
                    <td class="numeric">{ format(value) }</td>
                }
                <td class="numeric">{ peak }</td>
            </tr>
        }
    };
    let marks = ChartMarkKind::ALL.into_iter().filter_map(|kind| {
        let times: Vec<_> =
            data.visible_marks().filter(|m| m.kind == kind).map(|m| format_time(m.time)).collect();
        (!times.is_empty()).then(|| html! { <li>{ kind.name(*t) }{ ": " }{ times.join(", ") }</li> })
    });
    let headings =
        [t.s(msg::CHART_LATEST), t.s(msg::CHART_LOWEST), t.s(msg::CHART_HIGHEST), t.s(msg::CHART_HIGHEST_AT)];
    html! {
        <div class="chart">
            <table class="table" aria-label={label}>
                <thead>
                    <tr>
                        <th>{ t.s(msg::CHART_SERIES) }</th>
                        for heading in headings { <th class="numeric">{ heading }</th> }
                    </tr>
                </thead>
                <tbody>{ for data.series.iter().map(row) }</tbody>
            </table>
            <ul class="chart-legend">
                if let Some(threshold) = &data.threshold {
                    <li>{ &threshold.label }{ ": " }{ format(threshold.value) }</li>
                }
                { for marks }
            </ul>
        </div>
    }
}
