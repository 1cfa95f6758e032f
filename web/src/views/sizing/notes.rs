//! What the figure would mislead without: that a run is scaled down, or that its requests failed.

use i18n::sizing::period;
use i18n::{Msg, T, msg, num, say, size, vars};
use protocol::sizing::{MEMORY_LIMIT, Measured, Plan, SizingEventKind};
use yew::prelude::*;

use super::{figures, switch};
use crate::state::views::sizing::{Interruption, RunStatus, Sizing, SizingAction, SizingRun};
use crate::ui::Ui;

/// Renders the notes about the selected runs, or about the next one if the figure shows none.
pub fn render(ui: &Ui, sizing: &Sizing, shows_form: bool) -> Html {
    let runs = if shows_form { Vec::new() } else { sizing.selected_runs() };
    let offered = sizing.form.plan().filter(|plan| plan.divisor > 1 && runs.is_empty());
    let of_run = |run: &&SizingRun| {
        let name = (runs.len() > 1).then(|| format!("{}: ", figures::run_name(ui.t, run.number)));
        html! { for (cell, text) in notes(ui, run) { <p data-cell={cell}>{ name.clone() }{ text }</p> } }
    };
    html! {
        <><div role="status">{ offered.map(|plan| offer(ui.t, plan)) }</div>{ for runs.iter().map(of_run) }</>
    }
}

/// Explains that a run does not fit in memory, and what would be measured instead.
fn offer(t: T, plan: Plan) -> Html {
    let (memory, limit) = (size(plan.parameters.memory_estimate()), size(MEMORY_LIMIT));
    let cluster = figures::cluster(t, plan.measured().nodes, plan.measured().pods);
    html! { <p data-cell="offer">{ say!(t, msg::SIZING_OFFER, cluster, limit, memory) }</p> }
}

/// Returns a run's notes, each with its `data-cell`.
fn notes(ui: &Ui, run: &SizingRun) -> impl Iterator<Item = (&'static str, Html)> {
    let (t, measured, smaller) = (ui.t, run.plan.measured(), run.smaller_plan());
    let cluster = figures::cluster(t, measured.nodes, measured.pods);
    let scaled = (run.plan.divisor > 1).then(|| ("scaled", say!(t, msg::SIZING_SCALED, cluster).into()));
    let problem = match &run.status {
        RunStatus::Done { report, .. } => failures(t, &report.measured),
        RunStatus::Interrupted(Interruption::Failed(error), _) => {
            Some(html! { <code lang="en">{ error }</code> })
        }
        RunStatus::Interrupted(Interruption::OutOfMemory { .. }, _) => Some(html! {
            <button
                class="button small"
                data-do="sizing-smaller"
                onclick={switch(ui, move || SizingAction::Start(smaller))}
            >
                { t.s(msg::SIZING_PROJECT) }
            </button>
        }),
        RunStatus::Running(_) | RunStatus::Interrupted(Interruption::Cancelled, _) => None,
    };
    scaled.into_iter().chain(problem.map(|text| ("failures", text)))
}

/// Reports the requests that failed, because the figures then describe less load than was requested.
fn failures(t: T, measured: &Measured) -> Option<Html> {
    let alarm = measured.marks.iter().find(|mark| mark.kind == SizingEventKind::QuotaExceeded);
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
    let error = measured.first_error.as_ref().map(|error| html! { <code lang="en">{ error }</code> });
    (!text.is_empty()).then(|| html! { <>{ text }{ " " }{ error }</> })
}
