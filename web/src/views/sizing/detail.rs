//! The detail: the measured, projected or quoted figures of the selected runs, or what a run sends.

use i18n::{T, msg, num, percent, say, size};
use protocol::lesson::SizingTab;
use protocol::sizing::{Report, ResourceUsage};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::figures::{self, KINDS, bytes_per_second, run_name};
use super::{form, projected, quoted};
use crate::state::frame::parts::Tool;
use crate::state::views::sizing::{Question, RunStatus, Sizing, SizingAction, SizingRun};
use crate::ui::{Seg, Ui};

fn panel(title: &str, tools: Html, body: Html) -> Html {
    html! {
        <section class="detail-panel chart-detail sizing-detail" aria-labelledby="sizing-detail">
            <header><h2 id="sizing-detail" class="spacer">{ title }</h2>{ tools }</header>
            <div class="scroll" tabindex="0" role="group" aria-labelledby="sizing-detail">{ body }</div>
        </section>
    }
}

/// Describes the load.
pub fn load(t: T) -> Html {
    let items = [
        msg::SIZING_LOAD_NODES,
        msg::SIZING_LOAD_PODS,
        msg::SIZING_LOAD_UPDATES,
        msg::SIZING_LOAD_REST,
        msg::SIZING_LOAD_SEPARATE,
    ];
    panel(
        t.s(msg::SIZING_LOAD_TITLE),
        Html::default(),
        html! { <ul>for key in items { <li>{ t.s(key) }</li> }</ul> },
    )
}

/// Renders the selected kind of figure for each selected run.
pub fn runs(ui: &Ui, sizing: &Sizing) -> Html {
    let (t, runs, chooser) = (ui.t, sizing.selected_runs(), ui.clone());
    let options = KINDS.map(|kind| AttrValue::from(figures::name(t, kind))).to_vec();
    let choose = move |index: usize| chooser.dispatch(SizingAction::Tab(KINDS[index]));
    let tools = html! {
        <>
            if sizing.runs.len() > 1 && ui.parts.offers(Tool::Chooser) { { selectors(ui, sizing) } }
            if ui.parts.offers(Tool::Tabs) {
                <Seg label={t.s(msg::SIZING_KIND)} {options} chosen={sizing.tab as usize} {choose} />
            }
        </>
    };
    let figures = |run: &SizingRun| match (&run.status, sizing.tab) {
        (RunStatus::Running(_), _) => html! { <p class="ink2">{ t.s(msg::SIZING_PENDING) }</p> },
        (RunStatus::Interrupted(..), _) => html! { <p class="ink2">{ t.s(msg::SIZING_UNFINISHED) }</p> },
        (RunStatus::Done { report, .. }, SizingTab::Measured) => measured(t, report, sizing.question),
        (RunStatus::Done { report, .. }, SizingTab::Projected) => projected::render(t, report),
        (RunStatus::Done { report, .. }, SizingTab::Quoted) => quoted::render(t, &report.quoted),
    };
    let title = |run: &SizingRun| {
        let cluster = figures::cluster(t, run.plan.parameters.nodes, run.plan.parameters.pods);
        format!("{}: {cluster}", run_name(t, run.number))
    };
    let body = html! {
        <>
            if let [a, b] = runs[..] { { differences(t, a, b) } }
            for run in &runs { if runs.len() > 1 { <h3>{ title(run) }</h3> }{ figures(run) } }
        </>
    };
    panel(&runs.last().map(|run| title(run)).unwrap_or_default(), tools, body)
}

fn measured(t: T, report: &Report, question: Question) -> Html {
    let head = [msg::SIZING_RESOURCE, msg::STORAGE_KEYS, msg::SIZING_STORED, msg::SIZING_WRITTEN]
        .map(|key| t.s(key));
    let row = |usage: &ResourceUsage| {
        let written = bytes_per_second(t, usage.written_bytes_per_second);
        vec![usage.resource.name().into(), num(usage.keys), size(usage.stored_bytes), written]
    };
    let (summary, quota) = (&report.measured.summary, report.measured.parameters.quota_bytes());
    let (bytes, used) = (summary.db_size_bytes, size(summary.db_size_in_use_bytes));
    let text = match question {
        Question::Size => t.join(&[
            &say!(t, msg::SIZING_SIZE_SHARE, percent = percent(bytes, quota), quota = size(quota), used),
            i18n::sizing::still_growing(t, &report.projected.requested, summary.seconds),
        ]),
        Question::Latency => t.s(msg::SIZING_LATENCY_NOTE).into(),
        Question::Writes | Question::FanOut | Question::Reads => {
            say!(t, msg::SIZING_SENT, rate = bytes_per_second(t, summary.etcd_sent_bytes))
        }
    };
    let rows = report.measured.resources.iter().map(row).collect();
    figures::explained(
        t,
        SizingTab::Measured,
        text,
        figures::table(t.s(msg::SIZING_RESOURCES), &head, rows, None),
    )
}

/// Renders the choice of the run to show, and of the one to compare it with.
fn selectors(ui: &Ui, sizing: &Sizing) -> Html {
    let t = ui.t;
    let select = |name,
                  label,
                  options: Vec<(Option<u32>, String)>,
                  current,
                  action: fn(_) -> SizingAction| {
        let ui = ui.clone();
        let onchange = move |e: Event| {
            ui.dispatch(action(e.target_unchecked_into::<HtmlSelectElement>().value().parse().ok()))
        };
        // A browser ignores `selected` on an option that the user has picked, so the key replaces the element.
        let option = |(number, text): (Option<u32>, String)| {
            let (value, selected) = (number.map(|n| n.to_string()).unwrap_or_default(), number == current);
            html! {
                <option key={format!("{value}-{selected}")} value={value.clone()} {selected}>{ text }</option>
            }
        };
        html! {
            <select autocomplete="off" {name} aria-label={t.s(label)} {onchange}>
                { for options.into_iter().map(option) }
            </select>
        }
    };
    let [shown, compared] = [sizing.shown(), sizing.compared()].map(|run| run.map(|run| run.number));
    let all: Vec<_> = sizing.runs.iter().map(|run| (Some(run.number), run_name(t, run.number))).collect();
    let mut others = vec![(None, t.s(msg::SIZING_COMPARE_NONE).into())];
    for (number, run) in all.iter().filter(|(number, _)| *number != shown) {
        others.push((*number, say!(t, msg::SIZING_COMPARE_WITH, run)));
    }
    html! {
        <>
            { select("shown", msg::SIZING_SHOW, all, shown, SizingAction::Show) }
            { select("compared", msg::SIZING_COMPARE, others, compared, SizingAction::Compare) }
        </>
    }
}

fn differences(t: T, a: &SizingRun, b: &SizingRun) -> Html {
    let rows = form::differences(t, a.plan.parameters, b.plan.parameters);
    let title = t.s(msg::SIZING_DIFFERENCES);
    html! {
        <div data-cell="differences">
            if rows.is_empty() {
                <p class="ink2">{ t.s(msg::SIZING_DIFFERENCES_NONE) }</p>
            } else {
                { figures::table(title, &[title, &run_name(t, a.number), &run_name(t, b.number)], rows, None) }
            }
        </div>
    }
}
