//! A run's outcome in brief: its size against the quota, when it would reach the quota, and which resource causes that.

use i18n::{T, num, percent, size};
use protocol::lesson::SizingTab;
use protocol::sizing::{MarkKind, Measured, Projection};
use yew::prelude::*;

use super::figures::{self, period, run_name};
use super::start;
use crate::host;
use crate::state::sizing::{Interruption, Run, Status};
use crate::ui::Ui;

/// Renders the summary, with a CSV download once the run has finished.
pub fn render(ui: &Ui, run: &Run) -> Html {
    let (t, requested) = (ui.t, run.plan.parameters);
    let export = match &run.status {
        Status::Done { csv, .. } => {
            let (name, csv) = (format!("etcdscope-sizing-{}.csv", run.number), csv.clone());
            html! {
                <button
                    class="btn sm"
                    data-do="sizing-csv"
                    onclick={move |_| host::download(&name, csv.as_bytes())}
                >
                    { t.s("sizing.export") }
                </button>
            }
        }
        _ => Html::default(),
    };
    html! {
        <div
            class="sz-summary"
            data-run={run.number.to_string()}
            data-done={run.report().is_some().to_string()}
        >
            <div class="sz-tools">
                <h4>{ run_name(t, run.number) }</h4>
                <span class="ink2 sp">{ figures::cluster(t, requested.nodes, requested.pods) }</span>
                { export }
            </div>
            if let Status::Interrupted(why, _) = &run.status { { interruption(ui, run, why) } }
            if let Some(report) = run.report() { { failures(t, &report.measured) } }
            <div class="sz-cards">
                <div class="sz-box sz-measured">
                    { figures::tag(t, SizingTab::Measured) }
                    { database(t, run) }
                </div>
                <div class="sz-box sz-projected" data-cell="verdict">
                    { figures::tag(t, SizingTab::Projected) }
                    { run.report().map_or_else(|| no_report(t, run), |report| verdict(t, &report.projected.requested)) }
                </div>
            </div>
        </div>
    }
}

/// Renders the placeholder of figures that only a finished run has.
pub fn no_report(t: T, run: &Run) -> Html {
    let running = matches!(run.status, Status::Running(_));
    html! { <p class="ink2">{ if running { t.s("sizing.pending") } else { t.s("sizing.unfinished") } }</p> }
}

fn database(t: T, run: &Run) -> Html {
    let Some(last) = run.samples().last() else {
        return match run.status {
            Status::Running(_) => html! { <p class="ink2">{ t.s("sizing.no-samples") }</p> },
            _ => no_report(t, run),
        };
    };
    let (measured, bytes) = (run.plan.measured(), last.db_size_bytes);
    let quota = measured.quota_bytes();
    let values = [
        ("used", size(last.db_size_in_use_bytes)),
        ("percent", percent(bytes, quota)),
        ("quota", size(quota)),
    ];
    html! {
        <>
            <p class="sz-headline" data-cell="db-size" data-bytes={bytes.to_string()}>
                { t.f("sizing.size", &[("size", size(bytes)), ("time", period(t, last.seconds.into()))]) }
            </p>
            <p>{ t.f("sizing.size.share", &values) }</p>
            if run.plan.divisor > 1 {
                <p class="strong" data-cell="scaled">
                    { t.f("sizing.scaled", &[("cluster", figures::cluster(t, measured.nodes, measured.pods))]) }
                </p>
            }
        </>
    }
}

fn verdict(t: T, projection: &Projection) -> Html {
    let values = [
        ("quota", size(projection.quota_bytes)),
        ("time", period(t, projection.seconds_to_quota)),
        ("size", size(projection.steady_bytes.unwrap_or_default())),
    ];
    let full = projection.seconds_to_quota == 0;
    let headline = match (projection.steady_bytes, projection.reaches_quota) {
        _ if full => t.f("sizing.verdict.full", &values),
        (None, _) => t.f("sizing.verdict.reaches", &values),
        (Some(_), true) => t.f("sizing.verdict.despite", &values),
        (Some(_), false) => t.f("sizing.verdict.steady", &values),
    };
    let fastest = projection.terms.first().filter(|_| !full);
    let mut sentences = Vec::new();
    if !projection.reaches_quota {
        sentences.push(t.f("sizing.verdict.otherwise", &values));
    }
    sentences.extend(fastest.map(|term| {
        let share = format!("{:.0}", 100.0 * term.growth_share);
        t.f("sizing.verdict.growth", &[("resource", term.resource.name().into()), ("percent", share)])
    }));
    if projection.reaches_quota && fastest.is_none_or(|term| term.resource != projection.largest) {
        sentences.push(t.f("sizing.verdict.largest", &[("resource", projection.largest.name().into())]));
    }
    html! { <><p class="sz-headline">{ headline }</p><p>{ sentences.join(" ") }</p></> }
}

/// Reports the requests that failed, because the figures then describe less load than was requested.
fn failures(t: T, measured: &Measured) -> Html {
    let alarm = measured.marks.iter().find(|mark| mark.kind == MarkKind::QuotaExceeded);
    let count = |key, n: u32| (n > 0).then(|| t.f(key, &[("n", num(n))]));
    let sentences = [
        alarm.map(|mark| match mark.seconds {
            0 => t.s("sizing.nospace.load").to_owned(),
            seconds => t.f("sizing.nospace", &[("time", period(t, seconds.into()))]),
        }),
        count("sizing.not-created", measured.objects_not_created),
        count("sizing.failed-requests", measured.failed_requests),
    ];
    let text = sentences.into_iter().flatten().collect::<Vec<_>>().join(" ");
    html! {
        if !text.is_empty() {
            <p class="sz-warning" data-cell="failures">
                { text }
                if let Some(error) = &measured.first_error { <code lang="en">{ error }</code> }
            </p>
        }
    }
}

fn interruption(ui: &Ui, run: &Run, why: &Interruption) -> Html {
    let t = ui.t;
    match why {
        Interruption::Cancelled => {
            html! { <p class="sz-warning" data-cell="cancelled">{ t.s("sizing.cancelled") }</p> }
        }
        Interruption::Failed(error) => {
            html! { <p class="err" role="alert">{ t.s("sizing.failed") }<code lang="en">{ error }</code></p> }
        }
        Interruption::OutOfMemory { bytes } => {
            let (ui, plan) = (ui.clone(), run.smaller_plan());
            html! {
                <div class="err" data-cell="out-of-memory">
                    <p role="alert">{ t.f("sizing.out-of-memory", &[("size", size(*bytes))]) }</p>
                    <button class="btn sm" data-do="sizing-smaller" onclick={move |_| start(&ui, plan)}>
                        { t.s("sizing.project") }
                    </button>
                </div>
            }
        }
    }
}
