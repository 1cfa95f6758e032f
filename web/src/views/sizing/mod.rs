//! The Sizing view: runs a separate cluster of a chosen size under load, and charts the answer to one question.
//!
//! Before a run, the figure offers sizes and questions to start from. The form of all parameters is a tool.

mod detail;
mod figures;
mod form;
mod notes;
mod projected;
mod quoted;
mod results;
mod start;

use i18n::msg;
use protocol::lesson::Part;
use protocol::sizing::Plan;
use yew::prelude::*;

use crate::components::chart::frame;
use crate::components::view_layout::{MenuItem, OpenTool, ViewLayout};
use crate::dom::focus;
use crate::state::frame::parts::Tool;
use crate::state::page::FileIntent;
use crate::state::views::sizing::{Interruption, RunStatus, Sizing, SizingAction};
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub sizing: Sizing,
    pub table: bool,
}

/// Returns a handler for a control that replaces the figure, and itself with it. The view takes the focus.
fn switch<E>(ui: &Ui, action: impl Fn() -> SizingAction + 'static) -> Callback<E> {
    let ui = ui.clone();
    Callback::from(move |_| {
        ui.dispatch(action());
        focus("#region-main");
    })
}

#[component(SizingView)]
pub fn sizing_view(Props { ui, sizing, table }: &Props) -> Html {
    let (t, shown) = (ui.t, sizing.shown());
    let shows_form = sizing.shows_form() && ui.parts.offers(Tool::Chooser);
    let open_tool = shows_form.then(|| OpenTool {
        name: msg::SIZING_PARAMETERS,
        back: if shown.is_some() { msg::SIZING_RESULTS } else { msg::VIEW_SIZING },
        close: switch(ui, || SizingAction::ShowForm(false)),
    });
    let (figure, detail) = match shown {
        _ if shows_form => (frame(None, form::render(ui, sizing)), detail::load(t)),
        None => (frame(None, start::render(ui, sizing)), detail::load(t)),
        Some(_) => (
            frame(results::controls(ui, sizing), results::charts(t, sizing, *table)),
            detail::runs(ui, sizing),
        ),
    };
    let announcement = sizing.runs.last().map(|run| match run.status {
        RunStatus::Running(_) => t.s(msg::SIZING_STATUS_RUNNING),
        RunStatus::Done { .. } => t.s(msg::SIZING_STATUS_DONE),
        RunStatus::Interrupted(..) => t.s(msg::SIZING_STATUS_STOPPED),
    });
    let notes = html! {
        <div class="sizing-notes">
            <span class="visually-hidden" role="status">{ announcement.unwrap_or_default() }</span>
            { notes::render(ui, sizing, shows_form) }
        </div>
    };
    html! {
        <ViewLayout
            ui={ui.clone()}
            headline={sizing.headline(t)}
            headline_part={shown.and_then(|run| run.report()).map(|_| Part::Conclusion.name())}
            {open_tool}
            menu={if shows_form { Vec::new() } else { menu(ui, sizing, *table) }}
            {notes}
            {figure}
            {detail}
        />
    }
}

fn menu(ui: &Ui, sizing: &Sizing, table: bool) -> Vec<MenuItem> {
    let item = |tool, name, label, choose| MenuItem { tool, name, label, is_on: None, choose };
    let show = |number| switch(ui, move || SizingAction::Show(number));
    let Some(run) = sizing.shown() else {
        let last = sizing.runs.last().map(|last| show(Some(last.number)));
        return Vec::from_iter(
            last.map(|show| item(Tool::Chooser, "sizing-results", msg::SIZING_RESULTS, show)),
        );
    };
    let mut items =
        vec![item(Tool::Chooser, "sizing-start", msg::SIZING_START, show(None)), MenuItem::table(ui, table)];
    if let RunStatus::Done { csv, .. } = &run.status {
        let (name, csv) = (format!("etcdscope-sizing-{}.csv", run.number), csv.clone());
        let download = ui.on(FileIntent::SaveText(name, csv.to_string()));
        items.push(item(Tool::Table, "sizing-csv", msg::SIZING_EXPORT, download));
    }
    items
}

/// Renders the button that opens the form.
fn parameters_button(ui: &Ui, class: &'static str) -> Option<Html> {
    let onclick = switch(ui, || SizingAction::ShowForm(true));
    ui.parts.offers(Tool::Chooser).then(|| {
        html! {
            <button {class} data-do="sizing-parameters" {onclick}>{ ui.t.s(msg::SIZING_PARAMETERS) }</button>
        }
    })
}

/// Renders the button that runs what the form describes, or cancels the run in progress.
fn run_button(ui: &Ui, sizing: &Sizing, class: &'static str) -> Option<Html> {
    let run = |plan: Option<Plan>| match plan {
        Some(plan) => switch(ui, move || SizingAction::Start(plan)),
        None => Callback::from(|_| _ = focus(".sizing-form [aria-invalid=true]")),
    };
    let (running, plan) = (sizing.running().map(|(run, _)| run.number), sizing.form.plan());
    let (name, label, onclick) = match (running, plan) {
        (Some(number), _) => {
            let cancel = switch(ui, move || SizingAction::Interrupt(number, Interruption::Cancelled));
            ("sizing-cancel", msg::SIZING_CANCEL, cancel)
        }
        (None, Some(Plan { divisor: 2.., .. })) => ("sizing-run", msg::SIZING_PROJECT, run(plan)),
        (None, _) => ("sizing-run", msg::SIZING_RUN, run(plan)),
    };
    // The form must not be submitted: Enter in a field clicks its submit button.
    let onclick = onclick.reform(|e: MouseEvent| e.prevent_default());
    let (class, kind) = match running {
        Some(_) => (classes!(class), "button"),
        None => (classes!(class, "primary"), "submit"),
    };
    ui.parts
        .offers(Tool::Operations)
        .then(|| html! { <button {class} type={kind} data-do={name} {onclick}>{ ui.t.s(label) }</button> })
}
