//! Draws a violation as a timeline of client operations.
//!
//! Only the order of calls and responses matters to the checkers, so each of them gets one grid line, whatever the time
//! between them.

use protocol::lesson::Part;
use protocol::query::guarantees::{Check, Guarantee, MemberFault, Operation, Request, Response, Verdict};
use web_sys::Element;
use yew::prelude::*;

use super::fault_strip::condition_name;
use crate::state::page::SteppingIntent;
use crate::state::views::raft::guarantees::timeline::grid_lines;
use crate::ui::Ui;
use i18n::{T, msg, say, terms};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub check: Check,
    pub faults: Vec<MemberFault>,
    /// The first violation is scrolled into view.
    pub first: bool,
}

#[component(Violation)]
pub fn violation(props: &Props) -> Html {
    let (t, name, root) = (props.ui.t, props.check.guarantee.name(), use_node_ref());
    use_effect_with((root.clone(), props.first), |(root, first)| _ = reveal(root, *first));
    let Verdict::Violated { message, timeline } = &props.check.verdict else { return Html::default() };
    let marked = timeline.iter().find(|operation| operation.marked);
    let guarantee = props.check.guarantee;
    let of_operation = match guarantee {
        Guarantee::Linearizability => Some(msg::GUARANTEE_LINEARIZABILITY_MARKED),
        Guarantee::Durability => Some(msg::GUARANTEE_DURABILITY_MARKED),
        Guarantee::Watch => Some(msg::GUARANTEE_WATCH_MARKED),
        Guarantee::RaftSafety | Guarantee::ReplicaEquality | Guarantee::Progress => None,
    };
    let explanation = match of_operation.zip(marked) {
        Some((key, operation)) => {
            say!(t, key, client = client_name(t, operation.client), operation = summary(t, operation))
        }
        None => t.s(terms::guarantee_violated(guarantee)).into(),
    };
    html! {
        <section
            class="guarantees-violation"
            data-violation={name}
            ref={root}
            aria-labelledby={format!("guarantees-{name}")}
        >
            <div class="guarantees-head">
                <h3 id={format!("guarantees-{name}")} class="guarantees-violated">
                    { say!(t, msg::VIOLATION_TITLE, guarantee = t.s(terms::guarantee(guarantee))) }
                </h3>
                <p>{ explanation }</p>
                if let Some(onclick) = marked.and_then(|operation| open(&props.ui, operation)) {
                    <button class="button small" data-do="open-request" {onclick}>
                        { t.s(msg::VIOLATION_OPEN) }
                    </button>
                }
            </div>
            if let Some(marked) = marked {
                { lanes(props, timeline) }
                <p class="label">{ say!(t, msg::VIOLATION_AXIS, key = marked.key) }</p>
            }
            <p
                class="label"
            >
                <code lang="en">{ message }</code>
            </p>
        </section>
    }
}

/// Centres the marked operation in its timeline, and scrolls the panel to the first violation.
fn reveal(root: &NodeRef, first: bool) -> Option<()> {
    let root = root.cast::<Element>()?;
    let panel = root.closest(".view-body").ok()??;
    let (own, view) = (root.get_bounding_client_rect(), panel.get_bounding_client_rect());
    if first {
        panel.set_scroll_top(
            panel.scroll_top() + (own.top() - view.top()).min(own.bottom() - view.bottom()) as i32,
        );
    }
    let lanes = root.query_selector(".guarantees-lanes").ok()??;
    let marked = lanes.query_selector(".marked").ok()??.get_bounding_client_rect();
    lanes.set_scroll_left((marked.left() + marked.width() / 2.0 - view.left() - view.width() / 2.0) as i32);
    Some(())
}

/// Returns a handler that shows an operation's request in Overview, if its trace is still there.
fn open(ui: &Ui, operation: &Operation) -> Option<Callback<MouseEvent>> {
    Some(ui.on(SteppingIntent::StepThrough(operation.trace?)))
}

fn client_name(t: T, client: u32) -> String {
    say!(t, msg::VIOLATION_CLIENT, n = client)
}

/// Describes a request and its response, as in `get → 1-7`.
fn summary(t: T, operation: &Operation) -> String {
    let value = |value: &Option<String>| value.clone().unwrap_or_else(|| "∅".into());
    let request = match &operation.request {
        Request::Get => "get".to_owned(),
        Request::Put(new) => format!("put {new}"),
        Request::Delete => "del".to_owned(),
        Request::CompareAndSwap { expected, new } => format!("put {new} if {}", value(expected)),
    };
    let response = match &operation.response {
        Response::Value(found) => value(found),
        Response::Done => "OK".to_owned(),
        Response::Conflict => t.s(msg::OPERATION_CONFLICT).into(),
        Response::Failed => t.s(msg::OPERATION_FAILED).into(),
    };
    format!("{request} → {response}")
}

fn lanes(props: &Props, operations: &[Operation]) -> Html {
    let t = props.ui.t;
    let mut clients: Vec<u32> = operations.iter().map(|operation| operation.client).collect();
    clients.sort_unstable();
    clients.dedup();
    let lane = |(row, client): (usize, &u32)| {
        html! {
            <span class="label guarantees-lane" aria-hidden="true" style={format!("grid-row:{}", row + 1)}>
                { client_name(t, *client) }
            </span>
        }
    };
    let bar = |(operation, (start, end)): (&Operation, (usize, usize))| {
        let row = clients.partition_point(|client| *client < operation.client) + 1;
        let during = |fault: &&MemberFault| {
            operation.servers.contains(&fault.member)
                && fault.start <= operation.end
                && fault.end.is_none_or(|end| end >= operation.start)
        };
        let condition = props.faults.iter().find(during).map(|fault| condition_name(t, fault.condition));
        let revision = (operation.revision > 0).then(|| format!("rev {}", operation.revision));
        let servers = (!operation.servers.is_empty()).then(|| operation.servers.join(" › "));
        let details = [Some(format!("#{}", operation.number)), revision, servers, condition];
        let onclick = open(&props.ui, operation);
        let class = classes!(
            "guarantees-operation",
            operation.marked.then_some("marked"),
            (operation.response == Response::Failed).then_some("failed")
        );
        html! {
            <button
                {class}
                style={format!("grid-area:{row}/{}/auto/{}", start + 2, end + 2)}
                data-part={operation.marked.then_some(Part::Violation.name())}
                disabled={onclick.is_none()}
                {onclick}
            >
                <span class="visually-hidden">
                    { client_name(t, operation.client) }
                    { ": " }
                    if operation.marked { { t.s(msg::VERDICT_VIOLATED) }{ ": " } }
                </span>
                <code>{ summary(t, operation) }</code>
                { " " }
                <span class="label">{ details.into_iter().flatten().collect::<Vec<_>>().join(" · ") }</span>
            </button>
        }
    };
    html! {
        <div class="guarantees-lanes" role="group" aria-label={t.s(msg::VIOLATION_TIMELINE)}>
            { for clients.iter().enumerate().map(lane) }
            { for operations.iter().zip(grid_lines(operations)).map(bar) }
        </div>
    }
}
