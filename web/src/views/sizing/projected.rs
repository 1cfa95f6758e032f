//! The projected figures: the growth of the database, its formulas with their numbers, and larger clusters.

use i18n::{T, msg, num, size};
use protocol::lesson::SizingTab;
use protocol::sizing::{Projection, Report, Term};
use yew::prelude::*;

use super::figures::{self, bytes_per_second, decimal};
use i18n::sizing::{self, period};

/// Renders a run's projections.
pub fn render(t: T, report: &Report) -> Html {
    let projection = &report.projected.requested;
    html! {
        <>
            { figures::explained(t, SizingTab::Projected, sizing::causes(t, projection), terms(t, projection)) }
            <h3>{ t.s(msg::SIZING_FORMULA) }</h3>
            { formulas(t, projection) }
            if !report.projected.larger.is_empty() {
                <h3>{ t.s(msg::SIZING_LARGER) }</h3>
                { larger(t, &report.projected.larger) }
            }
        </>
    }
}

fn terms(t: T, projection: &Projection) -> Html {
    let head = [
        msg::SIZING_RESOURCE,
        msg::SIZING_TERM_SHARE,
        msg::SIZING_TERM_CHANGES,
        msg::SIZING_TERM_CHANGE_BYTES,
        msg::SIZING_TERM_OBJECTS,
        msg::SIZING_TERM_OBJECT_BYTES,
    ];
    let row = |term: &Term| {
        let numbers =
            [term.changes_per_second, term.bytes_per_change, term.objects.into(), term.bytes_per_object];
        let name = [term.resource.name().into(), format!("{:.0}%", 100.0 * term.growth_share)];
        name.into_iter().chain(numbers.map(decimal)).collect()
    };
    figures::table(
        t.s(msg::SIZING_TERMS),
        &head.map(|key| t.s(key)),
        projection.terms.iter().map(row).collect(),
        Some(0),
    )
}

/// Renders each formula in words, and again with its numbers.
fn formulas(t: T, p: &Projection) -> Html {
    let sum = |factors: fn(&Term) -> (f64, f64)| {
        let products = p.terms.iter().map(factors).filter(|(a, b)| a * b > 0.0);
        let products: Vec<_> =
            products.map(|(a, b)| format!("{}\u{a0}×\u{a0}{}", decimal(a), bytes(b))).collect();
        if products.is_empty() { "0".into() } else { products.join(" + ") }
    };
    let (initial, growth) = (size(p.initial_bytes), bytes_per_second(t, p.growth_bytes_per_second));
    let objects = sum(|term| (term.objects.into(), term.bytes_per_object));
    let changes = sum(|term| (term.changes_per_second, term.bytes_per_change));
    let mut lines = vec![
        (
            msg::SIZING_FORMULA_INITIAL,
            format!("{} + {} × ({objects})", size(p.empty_bytes), decimal(p.initial_overhead)),
            initial.clone(),
        ),
        (msg::SIZING_FORMULA_GROWTH, format!("{} × ({changes})", decimal(p.growth_overhead)), growth.clone()),
        (
            msg::SIZING_FORMULA_TIME,
            format!("({} − {initial}) ÷ {growth}", size(p.quota_bytes)),
            period(t, p.seconds_to_quota),
        ),
    ];
    if let Some((history, steady)) = p.history_seconds.zip(p.steady_bytes) {
        lines.push((
            msg::SIZING_FORMULA_STEADY,
            format!("{initial} + {growth} × {}\u{a0}s", num(history)),
            size(steady),
        ));
    }
    html! {
        <>
            <dl class="sizing-formulas" data-cell="formulas">
                { for lines.into_iter().map(|(words, numbers, result)| html! {
                <div>
                    <dt class="ink2">{ t.s(words) }</dt>
                    <dd>{ numbers }{ " " }<b>{ format!("≈\u{a0}{result}") }</b></dd>
                </div>
            }) }
            </dl>
            <p class="label">{ t.s(msg::SIZING_FORMULA_OVERHEAD) }</p>
        </>
    }
}

/// Formats the exact size of one object or change.
fn bytes(value: f64) -> String {
    format!("{}\u{a0}B", num(value.round() as u64))
}

fn larger(t: T, projections: &[Projection]) -> Html {
    let head = [
        msg::CLUSTER_TITLE,
        msg::SIZING_LARGER_INITIAL,
        msg::SIZING_LARGER_GROWTH,
        msg::SIZING_LARGER_TIME,
        msg::SIZING_LARGER_STEADY,
    ];
    let compacts = projections.iter().any(|p| p.steady_bytes.is_some());
    let row = |p: &Projection| {
        let time = period(t, p.seconds_to_quota);
        let figures = [size(p.initial_bytes), bytes_per_second(t, p.growth_bytes_per_second), time];
        let figures =
            figures.into_iter().chain(p.steady_bytes.map(size)).map(|figure| format!("≈\u{a0}{figure}"));
        std::iter::once(figures::cluster(t, p.nodes, p.pods)).chain(figures).collect()
    };
    let head = &head.map(|key| t.s(key))[..if compacts { 5 } else { 4 }];
    figures::table(t.s(msg::SIZING_LARGER), head, projections.iter().map(row).collect(), None)
}
