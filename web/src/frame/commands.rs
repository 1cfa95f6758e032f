//! *Commands*: the user's latest commands, and below them the components' latest writes.

use i18n::{command, msg, num, say};
use protocol::explanation::command::{CommandExplanation, CommandLine};
use protocol::query::{ClientFilter, CommandsQuery, ShownCommand, TracedRequest};
use protocol::{RunId, TraceId};
use yew::prelude::*;

use super::command::Status;
use crate::components::popover::{MenuHandle, use_menu};
use crate::effects::query::{self, use_query};
use crate::state::session::SessionAction;
use crate::state::views::overview::following::title;
use crate::ui::{Icon, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// The command on screen.
    pub run: Option<RunId>,
    /// The request on screen.
    pub trace: TraceId,
}

#[component(Commands)]
pub fn commands(props: &Props) -> Html {
    let MenuHandle { root, button, open, close, onkeydown } = use_menu(
        ".commands > button, .command-list > ul > li > button, .command-list summary, .command-list [open] button",
    );
    let label = html! { <><span>{ props.ui.t.s(msg::FOLLOWING_LABEL) }</span>{ icon(Icon::ChevronDown) }</> };
    html! {
        <div class="commands" ref={root} {onkeydown}>
            { button.render("button quiet small", "commands", label) }
            if open { <List ui={props.ui.clone()} run={props.run} trace={props.trace} {close} /> }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ListProps {
    ui: Ui,
    run: Option<RunId>,
    trace: TraceId,
    close: Callback<()>,
}

#[component(List)]
fn list(props: &ListProps) -> Html {
    let t = props.ui.t;
    // The list stays as it was when it was opened, so that a click selects what was under the pointer.
    let kept = use_state(|| None);
    let lines = use_query(kept.is_none().then_some(CommandsQuery {})).found();
    let writes = use_query(kept.is_none().then(|| query::writes(8, ClientFilter::Components))).found();
    if let Some(both) = lines.zip(writes).filter(|_| kept.is_none()) {
        kept.set(Some(both));
    }
    let Some((lines, writes)) = &*kept else { return Html::default() };
    let entry = |line: u64, e: &CommandExplanation, text: &str, note: String| {
        let (session, close, run, selection) =
            (props.ui.dispatcher.clone(), props.close.clone(), e.run, e.selection);
        let onclick = move |_| {
            session.dispatch(SessionAction::ChooseCommand(ShownCommand { line, run }, selection));
            close.emit(());
        };
        html! {
            <button aria-current={(props.run == Some(run)).then_some("true")} {onclick}>
                { Status::of(e.mark).sign(t) }
                <code lang="en">{ text.to_owned() }</code>
                <span class="label">{ note }</span>
                <span class="said">{ command::headline(t, e) }</span>
            </button>
        }
    };
    let line = |line: &CommandLine| {
        let terminal = line.terminal.map(|n| say!(t, msg::COMMAND_TERMINAL, n)).unwrap_or_default();
        html! {
            <li>
                { entry(line.id, &line.shown, &line.text, terminal) }
                if !line.runs.is_empty() {
                    <details>
                        <summary>{ say!(t, msg::COMMAND_RUNS, n = num(line.count)) }</summary>
                        <ul>
                            for run in &line.runs {
                                <li>{ entry(line.id, run, &run.line, String::new()) }</li>
                            }
                        </ul>
                    </details>
                }
            </li>
        }
    };
    let write = |request: &TracedRequest| {
        let (ui, close, trace) = (props.ui.clone(), props.close.clone(), request.trace);
        let onclick = move |_| {
            ui.dispatch(SessionAction::Follow(Some(trace)));
            close.emit(());
        };
        html! {
            <li>
                <button aria-current={(props.trace == trace).then_some("true")} {onclick}>
                    <code lang="en">{ title(request) }</code>
                </button>
            </li>
        }
    };
    html! {
        <div class="command-list scroll" role="group" aria-label={t.s(msg::FOLLOWING_LABEL)}>
            if lines.is_empty() { <p class="label">{ t.s(msg::COMMAND_NONE) }</p> }
            <ul>{ for lines.iter().map(line) }</ul>
            if !writes.is_empty() {
                <h3 class="label">{ t.s(msg::FOLLOWING_COMPONENTS) }</h3>
                <ul>{ for writes.iter().map(write) }</ul>
            }
        </div>
    }
}
