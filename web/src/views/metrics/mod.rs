//! Metrics as small charts that share a virtual time axis. Each has its own scale.

mod definition;

use protocol::query::metrics::{Line, Metrics, Series, SeriesKind};
use yew::prelude::*;

pub use self::definition::Definition;
use crate::state::Ptr;
use crate::state::view::{Select, ViewAction};
use crate::ui::{Twin, Ui};
use i18n::{T, duration, num};

const WIDTH: f32 = 300.0;
const HEIGHT: f32 = 64.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub metrics: Option<Ptr<Metrics>>,
    /// The index of the metric shown in the detail panel.
    pub selected: usize,
    pub table: bool,
}

/// Formats a value with its unit.
fn text(t: T, kind: SeriesKind, value: f32) -> String {
    if !value.is_finite() {
        return "–".to_string();
    }
    let short =
        |v: f32| if v >= 100.0 || v.fract() == 0.0 { num(v.round() as u64) } else { format!("{v:.1}") };
    match kind {
        SeriesKind::Rate => t.f("metrics.rate", &[("n", short(value))]),
        SeriesKind::Level => short(value),
        SeriesKind::Bytes => t.f("kilobytes", &[("n", num((value / 1000.0) as u64))]),
        SeriesKind::Mean => duration((value * 1e9) as u64),
    }
}

fn highest(series: &Series) -> f32 {
    series.lines.iter().flat_map(|l| &l.values).copied().filter(|v| v.is_finite()).fold(0.0, f32::max)
}

fn last(line: &Line) -> f32 {
    line.values.iter().rev().copied().find(|v| v.is_finite()).unwrap_or(f32::NAN)
}

/// Returns the SVG path of a line. A missing sample leaves a gap, unless `join` is set.
fn line_path(times: &[u64], values: &[f32], max: f32, join: bool) -> String {
    let (first, end) = (times.first().copied().unwrap_or(0), times.last().copied().unwrap_or(1));
    let span = (end - first).max(1) as f32;
    let (mut out, mut pen) = (String::new(), false);
    for (time, value) in times.iter().zip(values) {
        if !value.is_finite() {
            pen &= join;
            continue;
        }
        let x = (time - first) as f32 / span * WIDTH;
        let y = HEIGHT - 1.0 - value / max.max(f32::MIN_POSITIVE) * (HEIGHT - 4.0);
        out.push_str(&format!("{}{x:.1} {y:.1}", if pen { 'L' } else { 'M' }));
        pen = true;
    }
    out
}

#[component(MetricsView)]
pub fn metrics_view(props: &Props) -> Html {
    let t = props.ui.t;
    let Some(m) = props.metrics.as_ref() else { return Html::default() };
    let (first, end) = (m.times.first().copied().unwrap_or(0), m.times.last().copied().unwrap_or(0));
    html! {
        <div class="wc">
            <div class="ph"><span class="summary">{ t.f("metrics.span", &[("from", duration(first)), ("to", duration(end))]) }</span><Twin ui={props.ui.clone()} table={props.table} /></div>
            <div class="scroll fill" tabindex="0" role="group" aria-label={t.s("view.metrics")}>
                if props.table { { table(t, m) } } else { <div class="multiples">{ for (0..m.series.len()).map(|index| chart(props, m, index)) }</div> }
            </div>
        </div>
    }
}

fn chart(props: &Props, m: &Metrics, index: usize) -> Html {
    let (t, view, s) = (props.ui.t, props.ui.view.clone(), &m.series[index]);
    let max = highest(s);
    html! {
        <figure class="multiple">
            <figcaption><button class="strong" aria-pressed={(index == props.selected).to_string()} onclick={move |_| view.dispatch(ViewAction::Select(Select::Metric(index)))}>{ t.f(&format!("metric.{}", s.name), &[]) }</button><code class="lab" lang="en">{ &s.name }</code></figcaption>
            <span class="lab most">{ text(t, s.kind, max) }</span>
            <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} preserveAspectRatio="none" aria-hidden="true">
                <path class="base" d={format!("M0 {}H{WIDTH}", HEIGHT - 0.5)} />
                { for s.lines.iter().enumerate().map(|(i, l)| html! { <path class={format!("ln l{i}")} d={line_path(&m.times, &l.values, max, s.kind == SeriesKind::Mean)} /> }) }
            </svg>
            <span class="lab">{ for s.lines.iter().enumerate().map(|(i, l)| html! {
                <span class="now1">if !l.label.is_empty() { <i class={format!("key l{i}")} /><span lang="en">{ &l.label }</span>{ " " } }{ text(t, s.kind, last(l)) }</span>
            }) }</span>
        </figure>
    }
}

fn table(t: T, m: &Metrics) -> Html {
    html! {
        <table class="tbl padtbl"><thead><tr><th>{ t.s("view.metrics") }</th><th>{ t.s("start.process") }</th><th class="r">{ t.s("now.label") }</th><th class="r">{ t.s("metrics.highest") }</th></tr></thead>
            <tbody>{ for m.series.iter().flat_map(|s| s.lines.iter().map(move |l| (s, l))).map(|(s, l)| html! {
                <tr><td class="mono" lang="en">{ &s.name }</td><td lang="en">{ if l.label.is_empty() { "kube-apiserver" } else { l.label.as_str() } }</td>
                    <td class="r">{ text(t, s.kind, last(l)) }</td>
                    <td class="r">{ text(t, s.kind, l.values.iter().copied().filter(|v| v.is_finite()).fold(f32::NAN, f32::max)) }</td></tr>
            }) }</tbody></table>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_sample_leaves_a_gap() {
        assert_eq!(
            line_path(&[0, 1, 2, 3], &[0.0, 2.0, f32::NAN, 2.0], 2.0, false),
            "M0.0 63.0L100.0 3.0M300.0 3.0"
        );
    }
}
