//! The results of one run, or of two side by side.

use i18n::{T, msg};
use protocol::lesson::SizingTab;
use protocol::sizing::Report;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::figures::{self, KINDS, run_name};
use super::{dispatch, form, measured, projected, quoted, summary};
use crate::state::Ptr;
use crate::state::views::sizing::{Run, SizingAction};
use crate::ui::{Seg, TableToggle, Ui};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub runs: Vec<Ptr<Run>>,
    pub shown: Ptr<Run>,
    pub compared: Option<Ptr<Run>>,
    pub tab: SizingTab,
    pub table: bool,
}

#[component(Results)]
pub fn results(props: &Props) -> Html {
    let Props { ui, shown, compared, tab, table, .. } = props;
    let t = ui.t;
    let runs: Vec<&Run> = compared.iter().chain([shown]).map(|run| &**run).collect();
    let choose = {
        let ui = ui.clone();
        move |index: usize| dispatch(&ui, SizingAction::Tab(KINDS[index]))
    };
    let options = KINDS.map(|kind| AttrValue::from(figures::name(t, kind))).to_vec();
    let per_report = |render: &dyn Fn(&Report) -> Html| -> Html {
        let column = |run: &&Run| {
            html! {
                <div class={classes!("sizing-box", figures::class(*tab))}>
                    if runs.len() > 1 { <h4>{ run_name(t, run.number) }</h4> }
                    { run.report().map_or_else(|| summary::no_report(t, run), render) }
                </div>
            }
        };
        html! { <div class="sizing-columns">{ for runs.iter().map(column) }</div> }
    };
    html! {
        <div class={classes!("sizing-runs", compared.is_some().then_some("sizing-pair"))}>
            if props.runs.len() > 1 { { selectors(props) } }
            if let [a, b] = runs[..] { { differences(t, a, b) } }
            <div class="sizing-columns">
                { for runs.iter().map(|run| summary::render(ui, run, shown.question)) }
            </div>
            <div class="sizing-tools">
                <Seg label={t.s(msg::SIZING_KIND)} {options} chosen={*tab as usize} {choose} />
                <span class="spacer" />
                if *tab != SizingTab::Quoted { <TableToggle ui={ui.clone()} table={*table} /> }
            </div>
            { figures::definition(t, *tab) }
            { match tab {
                SizingTab::Measured => measured::render(t, &runs, shown.question, *table),
                SizingTab::Projected => per_report(&|report| projected::render(t, report, *table)),
                SizingTab::Quoted => per_report(&|report| quoted::render(t, &report.quoted)),
            } }
        </div>
    }
}

/// Renders the choice of the run to show, and of the one to compare it with.
fn selectors(Props { ui, runs, shown, compared, .. }: &Props) -> Html {
    let t = ui.t;
    // A browser ignores `selected` on an option that the user has picked, so the key replaces the element.
    let option = |value: String, text: String, selected: bool| {
        html! {
            <option key={format!("{value}-{selected}")} value={value.clone()} {selected}>{ text }</option>
        }
    };
    let of_run = |run: &Ptr<Run>, selected| {
        let cluster = figures::cluster(t, run.plan.parameters.nodes, run.plan.parameters.pods);
        option(run.number.to_string(), format!("{}: {cluster}", run_name(t, run.number)), selected)
    };
    let onchange = |action: fn(Option<u32>) -> Option<SizingAction>| {
        let ui = ui.clone();
        move |e: Event| {
            if let Some(action) = action(e.target_unchecked_into::<HtmlSelectElement>().value().parse().ok())
            {
                dispatch(&ui, action);
            }
        }
    };
    let none = option(String::new(), t.s(msg::SIZING_COMPARE_NONE).into(), compared.is_none());
    let others =
        runs.iter().filter(|run| *run != shown).map(|run| of_run(run, Some(run) == compared.as_ref()));
    html! {
        <div class="sizing-tools">
            <label>
                { t.s(msg::SIZING_SHOW) }
                <select
                    autocomplete="off"
                    class="small"
                    name="shown"
                    onchange={onchange(|number| number.map(SizingAction::Show))}
                >
                    { for runs.iter().map(|run| of_run(run, run == shown)) }
                </select>
            </label>
            <label>
                { t.s(msg::SIZING_COMPARE) }
                <select
                    autocomplete="off"
                    class="small"
                    name="compared"
                    onchange={onchange(|number| Some(SizingAction::Compare(number)))}
                >
                    { for std::iter::once(none).chain(others) }
                </select>
            </label>
        </div>
    }
}

fn differences(t: T, a: &Run, b: &Run) -> Html {
    let rows = form::differences(t, a.plan.parameters, b.plan.parameters);
    let title = t.s(msg::SIZING_DIFFERENCES);
    html! {
        <div class="sizing-differences" data-cell="differences">
            if rows.is_empty() {
                <p class="ink2">{ t.s(msg::SIZING_DIFFERENCES_NONE) }</p>
            } else {
                { figures::table(title, &[title, &run_name(t, a.number), &run_name(t, b.number)], rows, None) }
            }
        </div>
    }
}
