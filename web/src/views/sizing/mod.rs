//! Sizing: runs a separate cluster of a chosen size under load, and shows measured, projected and quoted figures.

mod figures;
mod form;
mod measured;
mod projected;
mod quoted;
mod results;
mod summary;

use i18n::{T, msg, num, say, size};
use protocol::sizing::{MEMORY_LIMIT, Parameters, Phase, Plan, Progress, Tier};
use yew::prelude::*;

use self::form::Fields;
use self::results::Results;
use crate::dom::focus;
use crate::state::view::ViewAction;
use crate::state::views::sizing::{Form, Interruption, Question, Sizing, SizingAction, Status};
use crate::ui::{Seg, Ui};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub sizing: Sizing,
    pub table: bool,
}

fn dispatch(ui: &Ui, action: SizingAction) {
    ui.view.dispatch(ViewAction::Sizing(action));
}

/// Starts a run. Where the results are below the form, moving the focus also scrolls to them.
fn start(ui: &Ui, plan: Plan) {
    dispatch(ui, SizingAction::Start(plan));
    focus(".sizing-results");
}

#[component(SizingView)]
pub fn sizing_view(Props { ui, sizing, table }: &Props) -> Html {
    let (t, plan) = (ui.t, sizing.form.plan());
    let onsubmit = {
        let (ui, running) = (ui.clone(), sizing.running().is_some());
        move |e: SubmitEvent| {
            e.prevent_default();
            match plan {
                None => _ = focus(".sizing-form [aria-invalid=true]"),
                Some(plan) if !running => start(&ui, plan),
                Some(_) => {}
            }
        }
    };
    // The summary of a run that was scaled down says the same as the offer.
    let offered = plan.filter(|plan| plan.divisor > 1 && sizing.shown().is_none_or(|run| run.plan != *plan));
    html! {
        <div class="sizing">
            { header(ui, sizing, plan) }
            <div class="sizing-body">
                <form
                    class="sizing-form"
                    id="sizing-form"
                    aria-label={t.s(msg::SIZING_PARAMETERS)}
                    novalidate=true
                    {onsubmit}
                >
                    <Fields ui={ui.clone()} form={sizing.form.clone()} />
                </form>
                <div class="sizing-results" tabindex="0" role="group" aria-label={t.s(msg::SIZING_RESULTS)}>
                    <div class="sizing-offer" role="status">
                        if let Some(plan) = offered { { offer(t, plan) } }
                    </div>
                    if let Some(shown) = sizing.shown() {
                        <Results
                            ui={ui.clone()}
                            runs={sizing.runs.clone()}
                            shown={shown.clone()}
                            compared={sizing.compared().cloned()}
                            tab={sizing.tab}
                            table={*table}
                        />
                    } else {
                        { introduction(ui) }
                    }
                </div>
            </div>
        </div>
    }
}

fn header(ui: &Ui, sizing: &Sizing, plan: Option<Plan>) -> Html {
    let t = ui.t;
    let tiers = Tier::ALL.map(|tier| figures::tier_name(t, tier));
    let options: Vec<AttrValue> =
        tiers.into_iter().chain([t.s(msg::SIZING_TIER_CUSTOM)]).map(Into::into).collect();
    let choose = {
        let ui = ui.clone();
        move |index: usize| {
            let preset = Tier::ALL.get(index).map(|tier| SizingAction::Set(Form::new(tier.parameters())));
            dispatch(&ui, preset.unwrap_or(SizingAction::Customize));
        }
    };
    let announcement = sizing.runs.last().map(|run| match run.status {
        Status::Running(_) => t.s(msg::SIZING_STATUS_RUNNING),
        Status::Done { .. } => t.s(msg::SIZING_STATUS_DONE),
        Status::Interrupted(..) => t.s(msg::SIZING_STATUS_STOPPED),
    });
    let (progress, button) = match sizing.running() {
        Some((run, progress)) => {
            let (ui, number) = (ui.clone(), run.number);
            // The click must not go on to submit the form, when this has become the Run button.
            let cancel = move |e: MouseEvent| {
                e.prevent_default();
                dispatch(&ui, SizingAction::Interrupt(number, Interruption::Cancelled));
            };
            (
                progress_bar(t, progress),
                html! {
                    <button class="button small" type="button" data-do="sizing-cancel" onclick={cancel}>
                        { t.s(msg::SIZING_CANCEL) }
                    </button>
                },
            )
        }
        None => {
            let projects = plan.is_some_and(|plan| plan.divisor > 1);
            let label = if projects { t.s(msg::SIZING_PROJECT) } else { t.s(msg::SIZING_RUN) };
            (
                Html::default(),
                html! {
                    <button
                        class="button small primary"
                        type="submit"
                        form="sizing-form"
                        data-do="sizing-run"
                    >
                        { label }
                    </button>
                },
            )
        }
    };
    html! {
        <div class="panel-head">
            <h3>{ t.s(msg::SIZING_TITLE) }</h3>
            <Seg
                label={t.s(msg::SIZING_TIER)}
                {options}
                chosen={sizing.form.tier.map_or(Tier::ALL.len(), |tier| tier as usize)}
                {choose}
            />
            { button }
            { progress }
            <span class="visually-hidden" role="status">{ announcement.unwrap_or_default() }</span>
        </div>
    }
}

fn progress_bar(t: T, progress: &Progress) -> Html {
    let (done, total) = (num(progress.done), num(progress.total));
    let text = match progress.phase {
        _ if progress.total == 0 => t.s(msg::SIZING_PROGRESS_START).to_owned(),
        Phase::Load => say!(t, msg::SIZING_PROGRESS_LOAD, done, total),
        Phase::Measure => say!(t, msg::SIZING_PROGRESS_MEASURE, done, total),
    };
    html! {
        <span class="sizing-progress">
            <progress max="100" value={progress.percent.to_string()} aria-label={t.s(msg::SIZING_PROGRESS)} />
            <span class="label">{ text }</span>
        </span>
    }
}

/// Explains that a run does not fit in memory, and what would be measured instead.
fn offer(t: T, plan: Plan) -> Html {
    let (memory, limit) = (size(plan.parameters.memory_estimate()), size(MEMORY_LIMIT));
    let cluster = figures::cluster(t, plan.measured().nodes, plan.measured().pods);
    html! {
        <p class="sizing-warning" data-cell="offer">{ say!(t, msg::SIZING_OFFER, cluster, limit, memory) }</p>
    }
}

/// Renders what is shown before the first run: questions that each set the parameters and start one.
fn introduction(ui: &Ui) -> Html {
    let t = ui.t;
    let [small, medium, _] = Tier::ALL.map(Tier::parameters);
    let examples = [
        (
            "quota",
            Question::Size,
            say!(t, msg::SIZING_EXAMPLE_QUOTA, quota = size(medium.quota_bytes())),
            Parameters { compaction_minutes: 0, ..medium },
        ),
        (
            "disk",
            Question::Latency,
            t.s(msg::SIZING_EXAMPLE_DISK).into(),
            Parameters { disk_latency_ms: 50, ..small },
        ),
        (
            "watchers",
            Question::FanOut,
            t.s(msg::SIZING_EXAMPLE_WATCHERS).into(),
            Parameters { watchers: 100, ..small },
        ),
    ];
    html! {
        <div class="sizing-introduction">
            <p>{ t.s(msg::SIZING_INTRODUCTION) }</p>
            <h4>{ t.s(msg::SIZING_EXAMPLES) }</h4>
            <ul>
                { for examples.map(|(name, question, text, parameters)| {
                let ui = ui.clone();
                let onclick = move |_| {
                    dispatch(&ui, SizingAction::Ask(question, parameters));
                    start(&ui, Plan::new(parameters, MEMORY_LIMIT));
                };
                html! { <li><button class="button" data-example={name} {onclick}>{ text }</button></li> }
            }) }
            </ul>
            { figures::legend(t) }
        </div>
    }
}

/// Renders the *Details*, which describe the load.
pub fn detail(t: T) -> Html {
    let items = [
        msg::SIZING_LOAD_NODES,
        msg::SIZING_LOAD_PODS,
        msg::SIZING_LOAD_UPDATES,
        msg::SIZING_LOAD_REST,
        msg::SIZING_LOAD_SEPARATE,
    ];
    html! {
        <div class="sizing-detail scroll" tabindex="0" role="group" aria-label={t.s(msg::SIZING_LOAD_TITLE)}>
            <h3>{ t.s(msg::SIZING_LOAD_TITLE) }</h3>
            <ul>{ for items.map(|key| html! { <li>{ t.s(key) }</li> }) }</ul>
        </div>
    }
}
