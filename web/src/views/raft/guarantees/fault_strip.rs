//! A member's faults on the time axis of a run.

use protocol::query::guarantees::{Condition, MemberFault, WorkloadRun};
use yew::prelude::*;

use i18n::{T, msg, say, terms};

/// The shortest axis of a run in progress, in nanoseconds.
const MIN_SPAN: u64 = 30_000_000_000;

/// Returns the translated name of a condition.
pub fn condition_name(t: T, condition: Condition) -> String {
    t.s(terms::condition(condition)).into()
}

/// Renders a member's faults over the time of a run.
pub fn strip(t: T, run: &WorkloadRun, member: &str) -> Html {
    let elapsed = (run.end - run.start).max(1);
    let span = if run.phase.is_active() { elapsed.max(MIN_SPAN) } else { elapsed };
    let percent = |nanos: u64| nanos as f64 * 100.0 / span as f64;
    let seconds = |time: u64| format!("{:.1}", (time - run.start) as f64 / 1e9);
    let faults = || run.faults.iter().filter(|fault| fault.member == member);
    let describe = |fault: &MemberFault| {
        let (from, to) = (seconds(fault.start), seconds(fault.end.unwrap_or(run.end)));
        say!(t, msg::CONDITION_PERIOD, condition = condition_name(t, fault.condition), from, to)
    };
    let band = |fault: &MemberFault| {
        let (left, width) =
            (percent(fault.start - run.start), percent(fault.end.unwrap_or(run.end) - fault.start));
        html! {
            <i
                class={format!("guarantees-{}", fault.condition.name())}
                style={format!("left:{left:.1}%;width:{width:.1}%")}
                title={describe(fault)}
            />
        }
    };
    let periods: Vec<_> = faults().map(describe).collect();
    let label = if periods.is_empty() { t.s(msg::CONDITION_NONE).into() } else { periods.join("; ") };
    html! {
        <span
            class="guarantees-strip"
            role="img"
            aria-label={label}
            style={format!("--elapsed:{:.1}%", percent(elapsed))}
        >
            { for faults().map(band) }
        </span>
    }
}

/// Names the conditions that have occurred.
pub fn legend(t: T, run: &WorkloadRun) -> Html {
    let mut seen: Vec<Condition> = Vec::new();
    for fault in &run.faults {
        if !seen.contains(&fault.condition) {
            seen.push(fault.condition);
        }
    }
    let item = |condition: Condition| {
        html! {
            <span>
                <i class={format!("guarantees-{}", condition.name())} />
                { condition_name(t, condition) }
            </span>
        }
    };
    html! { <p class="label guarantees-legend" aria-hidden="true">{ for seen.into_iter().map(item) }</p> }
}
