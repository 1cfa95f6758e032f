//! A run's outcome in brief: the conclusion, and what went wrong.

use i18n::{Msg, T, msg, num, percent, say, size, vars};
use protocol::lesson::{Part, SizingTab};
use protocol::sizing::{MarkKind, Measured, Report};
use yew::prelude::*;

use super::figures::{self, run_name};
use super::start;
use crate::host;
use crate::state::views::sizing::{Interruption, Question, Run, Status};
use crate::ui::Ui;
use i18n::sizing::{self, Conclusion, period};

/// Renders the summary, with a CSV download once the run has finished.
pub fn render(ui: &Ui, run: &Run, question: Question) -> Html {
    let (t, requested) = (ui.t, run.plan.parameters);
    let export = match &run.status {
        Status::Done { csv, .. } => {
            let (name, csv) = (format!("etcdscope-sizing-{}.csv", run.number), csv.clone());
            html! {
                <button
                    class="button small"
                    data-do="sizing-csv"
                    onclick={move |_| host::download(&name, csv.as_bytes())}
                >
                    { t.s(msg::SIZING_EXPORT) }
                </button>
            }
        }
        _ => Html::default(),
    };
    html! {
        <div
            class="sizing-summary"
            data-run={run.number.to_string()}
            data-done={run.report().is_some().to_string()}
        >
            <div class="sizing-tools">
                <h4>{ run_name(t, run.number) }</h4>
                <span class="ink2 spacer">{ figures::cluster(t, requested.nodes, requested.pods) }</span>
                { export }
            </div>
            if let Status::Interrupted(why, _) = &run.status { { interruption(ui, run, why) } }
            if let Some(report) = run.report() { { failures(t, &report.measured) } }
            { cards(t, run, question) }
        </div>
    }
}

/// Renders the measured conclusion and, for the size, the projected one.
fn cards(t: T, run: &Run, question: Question) -> Html {
    let measured = run.plan.measured();
    let has_conclusion =
        if question == Question::Size { !run.samples().is_empty() } else { run.report().is_some() };
    let growth =
        |report: &Report| sizing::growth(t, &report.projected.requested, 60 * measured.duration_minutes);
    html! {
        <div class="sizing-cards">
            <div
                class="sizing-box sizing-measured"
                data-cell="measured"
                data-part={has_conclusion.then_some(Part::Conclusion.name())}
            >
                { figures::tag(t, SizingTab::Measured) }
                { match question {
                    Question::Size => database(t, run),
                    Question::Latency => conclusion(t, run, |report| sizing::latency(t, &report.measured.summary)),
                    Question::FanOut => conclusion(t, run, |report| sizing::fan_out(t, &report.measured.summary)),
                } }
                if run.plan.divisor > 1 {
                    <p class="strong" data-cell="scaled">
                        { say!(t, msg::SIZING_SCALED, cluster = figures::cluster(t, measured.nodes, measured.pods)) }
                    </p>
                }
            </div>
            if question == Question::Size {
                <div
                    class="sizing-box sizing-projected"
                    data-cell="verdict"
                    data-part={run.report().map(|_| Part::Conclusion.name())}
                >
                    { figures::tag(t, SizingTab::Projected) }
                    { conclusion(t, run, growth) }
                </div>
            }
        </div>
    }
}

/// Renders the placeholder of figures that only a finished run has.
pub fn no_report(t: T, run: &Run) -> Html {
    let running = matches!(run.status, Status::Running(_));
    html! {
        <p class="ink2">{ if running { t.s(msg::SIZING_PENDING) } else { t.s(msg::SIZING_UNFINISHED) } }</p>
    }
}

fn database(t: T, run: &Run) -> Html {
    let Some(last) = run.samples().last() else {
        return match run.status {
            Status::Running(_) => html! { <p class="ink2">{ t.s(msg::SIZING_NO_SAMPLES) }</p> },
            _ => no_report(t, run),
        };
    };
    let (measured, bytes) = (run.plan.measured(), last.db_size_bytes);
    let quota = measured.quota_bytes();
    let used = size(last.db_size_in_use_bytes);
    html! {
        <>
            <p class="sizing-headline" data-cell="db-size" data-bytes={bytes.to_string()}>
                { say!(t, msg::SIZING_SIZE, size = size(bytes), time = period(t, last.seconds.into())) }
            </p>
            <p>
                { say!(t, msg::SIZING_SIZE_SHARE, percent = percent(bytes, quota), quota = size(quota), used) }
            </p>
        </>
    }
}

/// Renders a conclusion that needs the run's report.
fn conclusion(t: T, run: &Run, conclusion: impl Fn(&Report) -> Conclusion) -> Html {
    let Some(Conclusion { headline, details }) = run.report().map(conclusion) else {
        return no_report(t, run);
    };
    html! { <><p class="sizing-headline">{ headline }</p><p>{ details.join(" ") }</p></> }
}

/// Reports the requests that failed, because the figures then describe less load than was requested.
fn failures(t: T, measured: &Measured) -> Html {
    let alarm = measured.marks.iter().find(|mark| mark.kind == MarkKind::QuotaExceeded);
    let count = |key: Msg<vars::N>, n: u32| (n > 0).then(|| say!(t, key, n = num(n)));
    let sentences = [
        alarm.map(|mark| match mark.seconds {
            0 => t.s(msg::SIZING_NOSPACE_LOAD).to_owned(),
            seconds => say!(t, msg::SIZING_NOSPACE, time = period(t, seconds.into())),
        }),
        count(msg::SIZING_NOT_CREATED, measured.objects_not_created),
        count(msg::SIZING_FAILED_REQUESTS, measured.failed_requests),
    ];
    let text = sentences.into_iter().flatten().collect::<Vec<_>>().join(" ");
    html! {
        if !text.is_empty() {
            <p class="sizing-warning" data-cell="failures">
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
            html! { <p class="sizing-warning" data-cell="cancelled">{ t.s(msg::SIZING_CANCELLED) }</p> }
        }
        Interruption::Failed(error) => {
            html! {
                <p class="err" role="alert">{ t.s(msg::SIZING_FAILED) }<code lang="en">{ error }</code></p>
            }
        }
        Interruption::OutOfMemory { bytes } => {
            let (ui, plan) = (ui.clone(), run.smaller_plan());
            html! {
                <div class="err" data-cell="out-of-memory">
                    <p role="alert">{ say!(t, msg::SIZING_OUT_OF_MEMORY, size = size(*bytes)) }</p>
                    <button
                        class="button small"
                        data-do="sizing-smaller"
                        onclick={move |_| start(&ui, plan)}
                    >
                        { t.s(msg::SIZING_PROJECT) }
                    </button>
                </div>
            }
        }
    }
}
