//! The Guarantees panel: the safeguards, a workload with faults, and the checkers' verdicts on it.

mod fault_strip;
mod timeline;

use protocol::Input;
use protocol::WorkloadAction;
use protocol::lesson::Part;
use protocol::query::Member;
use protocol::query::guarantees::{Check, Guarantee, RunPhase, Verdict, WorkloadRun};
use trace::Safeguard;
use yew::prelude::*;

use self::timeline::Violation;
use super::Props;
use crate::dom;
use crate::state::page::{ClusterIntent, SteppingIntent};
use crate::ui::{Icon, Ui, icon};
use i18n::{T, msg, num, say, terms};

/// Renders the panel. A violation of durability is listed first.
pub fn panel(props: &Props) -> Html {
    let (t, run) = (props.ui.t, props.workload.as_deref());
    let checks = run.map_or(&[][..], |run| &run.checks);
    let mut violated: Vec<_> =
        checks.iter().filter(|check| matches!(check.verdict, Verdict::Violated { .. })).collect();
    // A lost write is the cause of the other violations.
    violated.sort_by_key(|check| check.guarantee != Guarantee::Durability);
    let all_passed = !checks.is_empty() && checks.iter().all(|check| check.verdict == Verdict::Passed);
    let note = match run.is_some_and(|run| run.lacked_safeguard) {
        true => all_passed.then(|| t.s(msg::WORKLOAD_NOT_PROVOKED)),
        false => (!violated.is_empty()).then(|| t.s(msg::WORKLOAD_OTHER_CAUSE)),
    };
    let violation = |(index, check): (usize, &Check)| {
        let faults = run.map_or(Vec::new(), |run| run.faults.clone());
        html! {
            <Violation
                key={check.guarantee.name()}
                ui={props.ui.clone()}
                check={check.clone()}
                {faults}
                first={index == 0}
            />
        }
    };
    html! {
        <div class="guarantees">
            <div class="guarantees-columns">
                <fieldset>
                    <legend>{ t.s(msg::SAFEGUARDS_TITLE) }</legend>
                    { for Safeguard::ALL.iter().map(|safeguard| switch(props, *safeguard)) }
                </fieldset>
                <section aria-labelledby="guarantees-workload">
                    <h3 id="guarantees-workload">{ t.s(msg::WORKLOAD_TITLE) }</h3>
                    { controls(props, run) }
                    <p role="status" data-cell="workload">{ status(t, run) }</p>
                    if let Some(note) = note { <p class="label">{ note }</p> }
                    if let Some(run) = run.filter(|run| !matches!(run.phase, RunPhase::Failed(_))) {
                        <p class="label">
                            { say!(t, msg::WORKLOAD_COUNTS, succeeded = num(run.succeeded), failed = num(run.failed)) }
                        </p>
                        { for props.cluster.members.iter().map(|member| member_row(t, run, member)) }
                        { fault_strip::legend(t, run) }
                    }
                </section>
                <section aria-labelledby="guarantees-verdicts">
                    <h3 id="guarantees-verdicts">{ t.s(msg::RAFT_TAB_GUARANTEES) }</h3>
                    <ul>{ for Guarantee::ALL.map(|guarantee| verdict(t, guarantee, checks)) }</ul>
                </section>
            </div>
            <div>{ for violated.into_iter().enumerate().map(violation) }</div>
        </div>
    }
}

fn switch(props: &Props, safeguard: Safeguard) -> Html {
    let (t, name) = (props.ui.t, safeguard.name());
    let enabled = !props.cluster.safeguards.disabled.contains(&safeguard);
    let applies = safeguard != Safeguard::ModRevisionComparison || !props.cluster.apiservers.is_empty();
    let about =
        if applies { t.s(terms::safeguard_about(safeguard)) } else { t.s(msg::SAFEGUARD_NO_APISERVER) };
    // The box follows the engine's state, which a rewind can change too.
    let onclick = props
        .ui
        .on(Input::Safeguard { safeguard, enabled: !enabled })
        .reform(|e: MouseEvent| e.prevent_default());
    html! {
        <label class="guarantees-switch">
            <input
                type="checkbox"
                data-safeguard={name}
                checked={enabled}
                disabled={!applies && enabled}
                {onclick}
            />
            <span>{ t.s(terms::safeguard(safeguard)) }{ " " }<span class="label">{ about }</span></span>
        </label>
    }
}

fn controls(props: &Props, run: Option<&WorkloadRun>) -> Html {
    let phase = run.map(|run| &run.phase);
    let active = phase.is_some_and(RunPhase::is_active);
    // A button that is disabled while it has the focus would lose it.
    let button = |action: WorkloadAction, enabled: bool| {
        let onclick = enabled.then(|| props.ui.on(ClusterIntent::Workload(action)));
        html! {
            <button
                class="button small"
                data-workload={action.name()}
                aria-disabled={(!enabled).to_string()}
                {onclick}
            >
                { props.ui.t.s(terms::workload_action(action)) }
            </button>
        }
    };
    let ui = props.ui.clone();
    html! {
        <div class="guarantees-buttons">
            { button(WorkloadAction::StartWithFaults, !active) }
            { button(WorkloadAction::Start, !active) }
            { button(WorkloadAction::Stop, phase == Some(&RunPhase::Running)) }
            if let Some(event) = run.filter(|_| !active).map(|run| run.start_event) {
                <button class="button small" data-do="rewind-workload" onclick={move |_| rewind(&ui, event)}>
                    { props.ui.t.s(msg::WORKLOAD_REWIND) }
                </button>
            }
        </div>
    }
}

fn rewind(ui: &Ui, event: u64) {
    dom::focus("[data-workload]");
    ui.dispatch(SteppingIntent::RewindBeforeInput(event));
}

fn status(t: T, run: Option<&WorkloadRun>) -> Html {
    let Some(run) = run else { return html! { <span class="ink2">{ t.s(msg::WORKLOAD_ABOUT) }</span> } };
    let count = |name| run.checks.iter().filter(|check| check.verdict.name() == name).count().to_string();
    match &run.phase {
        RunPhase::Running if run.random_faults => t.s(msg::WORKLOAD_RUNNING_RANDOM).into(),
        RunPhase::Running => t.s(msg::WORKLOAD_RUNNING).into(),
        RunPhase::Recovering => t.s(msg::WORKLOAD_RECOVERING).into(),
        RunPhase::Finished => say!(
            t,
            msg::WORKLOAD_FINISHED,
            passed = count("passed"),
            unknown = count("unknown"),
            violated = count("violated")
        )
        .into(),
        RunPhase::Failed(error) => {
            html! { <>{ t.s(msg::WORKLOAD_FAILED) }{ " " }<code lang="en">{ error }</code></> }
        }
    }
}

/// Renders a member's faults over time.
fn member_row(t: T, run: &WorkloadRun, member: &Member) -> Html {
    html! {
        <div class="guarantees-member">
            <b>{ &member.name }</b>
            { fault_strip::strip(t, run, &member.name) }
        </div>
    }
}

fn verdict(t: T, guarantee: Guarantee, checks: &[Check]) -> Html {
    let name = guarantee.name();
    let verdict = checks.iter().find(|check| check.guarantee == guarantee).map(|check| &check.verdict);
    let tag = |verdict: &Verdict| {
        let (mark, label) = match verdict {
            Verdict::Passed => (icon(Icon::Check), msg::VERDICT_PASSED),
            Verdict::Violated { .. } => (icon(Icon::X), msg::VERDICT_VIOLATED),
            Verdict::Unknown(_) => (Html::default(), msg::VERDICT_UNKNOWN),
        };
        html! { <b class={format!("guarantees-{}", verdict.name())}>{ mark }{ t.s(label) }</b> }
    };
    let about = match verdict {
        Some(Verdict::Unknown(reason)) => t.s(terms::unknown_reason(*reason)),
        _ => t.s(terms::guarantee_about(guarantee)),
    };
    html! {
        <li
            class="guarantees-verdict"
            data-part={Part::Verdicts.name()}
            data-guarantee={name}
            data-verdict={verdict.map(Verdict::name)}
        >
            <span>{ t.s(terms::guarantee(guarantee)) }{ " " }</span>
            { verdict.map(tag) }
            { " " }
            <span class="label">{ about }</span>
        </li>
    }
}
