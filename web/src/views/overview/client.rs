//! The client's phase: the requests of a command, in a row for each object.

use i18n::{command, msg, num, say};
use protocol::TraceId;
use protocol::explanation::command::{
    CommandExplanation, CommandResult, CommandStatus, ObjectRow, RowKind, RowResult, SentRequest,
};
use protocol::query::{CommandQuery, MergeQuery};
use trace::{FileLine, Phase};
use yew::prelude::*;

use super::Scene;
use super::summary::body;
use super::summary::merge::three_way;
use super::summary::parts::{error, head, path};
use crate::effects::query::{COMMAND_ROWS, use_query};
use crate::highlight::use_highlight;
use crate::state::frame::parts::Tool;
use crate::state::page::{FileIntent, SteppingIntent};
use crate::state::stepper::StepperPosition;
use crate::state::views::changes::ChangesAction;
use crate::ui::{Seg, Ui};

/// The number of rows that the button below the table adds.
const MORE_ROWS: u32 = 200;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
}

#[component(ClientPanel)]
pub fn client_panel(props: &Props) -> Html {
    let (scene, t) = (&props.scene, props.scene.ui.t);
    // The command for which more rows have been requested, and their number.
    let more = use_state(|| (0, COMMAND_ROWS));
    let run = scene.command.as_ref().map_or(0, |command| command.run);
    let longer = use_query((more.0 == run && run != 0).then(|| CommandQuery { run, rows: more.1 })).found();
    let e = longer.filter(|e| e.run == run).or(scene.command.clone());
    // The command for which a tab has been chosen, and whether that is Merge.
    let tab = use_state(|| None::<(protocol::RunId, bool)>);
    let of_merge = e.as_ref().and_then(|e| e.row_of(scene.path.request.trace)?.merge);
    let (merge, highlight) = (use_query(of_merge.map(|trace| MergeQuery { trace })).found(), use_highlight());
    let Some(e) = e else {
        return html! { <section class="detail-panel" /> };
    };
    let (ui, selected) = (&scene.ui, scene.path.request.trace);
    // The merge is the point of an apply that changes one object.
    let changes_one = e.subject_count() == 1 && e.count(RowKind::Updated) == 1;
    let merge = merge.filter(|_| of_merge.is_some());
    let shown_merge =
        merge.as_ref().filter(|_| tab.filter(|(of, _)| *of == run).map_or(changes_one, |(_, merge)| merge));
    let named = e.row_of(selected).filter(|_| shown_merge.is_some() && e.subject_count() > 1);
    let (question, conclusion, picture) = match shown_merge {
        Some(merge) => {
            (msg::QUESTION_MERGE, i18n::merge::conclusion(t, merge), three_way(ui, &highlight, merge))
        }
        None => {
            let shown = e.rows.len() as u32;
            let show_more = Callback::from(move |_| more.set((run, shown + MORE_ROWS)));
            (msg::QUESTION_CLIENT, command::conclusion(t, &e), requests(ui, &e, selected, show_more))
        }
    };
    html! {
        <section
            class={classes!("detail-panel", (e.mark == CommandStatus::Failure).then_some("failed"))}
            aria-labelledby="panel-title"
            data-screen={Phase::Client.id()}
        >
            <header>
                <h2 id="panel-title">
                    <span class="detail-name part-client" lang="en">{ &e.program }</span>
                    { " " }
                    { t.s(question) }
                    if let Some(row) = named { { " " }<span class="label" lang="en">{ &row.title }</span> }
                </h2>
                <span class="spacer" />
                if merge.is_some() && ui.parts.offers(Tool::Stages) {
                    <Seg
                        label={t.s(msg::PANEL_LABEL)}
                        options={vec![AttrValue::from(t.s(msg::MERGE_TAB)), t.s(msg::CLIENT_TAB_REQUESTS).into()]}
                        chosen={usize::from(shown_merge.is_none())}
                        choose={move |chosen| tab.set(Some((run, chosen == 0)))}
                    />
                }
            </header>
            { body(t, Some(Phase::Client), conclusion, picture) }
        </section>
    }
}

fn requests(ui: &Ui, e: &CommandExplanation, selected: TraceId, show_more: Callback<MouseEvent>) -> Html {
    let (t, hidden) = (ui.t, e.row_count() - e.rows.len());
    let auxiliary = || e.rows.iter().flat_map(|row| &row.requests).filter(|request| request.is_auxiliary);
    let has_expected = auxiliary().any(|request| request.is_absent && !request.is_failure);
    let expected = if has_expected { t.s(msg::CLIENT_LEGEND_ABSENT) } else { "" };
    html! {
        <>
            { e.error.as_deref().map(error) }
            for text in &e.warnings { <p class="warn">{ say!(t, msg::COMMAND_WARNING, text) }</p> }
            { objects(ui, e, selected) }
            if hidden > 0 {
                <p>
                    <button class="button small" data-do="more-objects" onclick={show_more}>
                        { say!(t, msg::ROW_MORE, n = num(hidden.min(MORE_ROWS as usize) as u64)) }
                    </button>
                </p>
            }
            if e.is_truncated {
                <p class="warn">{ t.s(msg::CLIENT_TRUNCATED) }</p>
            }
            if auxiliary().next().is_some() {
                <p class="label">{ t.join(&[t.s(msg::CLIENT_LEGEND), expected]) }</p>
            }
            if !e.discovery.is_empty() {
                <details class="fold">
                    <summary>
                        { say!(t, msg::CLIENT_DISCOVERY_FOLD, n = num(e.discovery_count as u64)) }
                    </summary>
                    <span class="requests">
                        for request in &e.discovery { { chip(ui, e, request, true, selected) } }
                    </span>
                </details>
            }
        </>
    }
}

fn objects(ui: &Ui, e: &CommandExplanation, selected: TraceId) -> Html {
    let t = ui.t;
    if let [ObjectRow { result: RowResult::Invalid(_, message), line, .. }] = &e.rows[..] {
        return html! {
            <>{ error(message) }<p>{ line.as_ref().map(|at| line_link(ui, at, "button small")) }</p></>
        };
    }
    if let [row] = &e.rows[..]
        && !row.requests.is_empty()
        && e.row_count() == 1
    {
        return html! {
            <>
                <ol class="exchanges" data-cell="objects">
                    for request in &row.requests { <li>{ chip(ui, e, request, true, selected) }</li> }
                    { omitted(row).map(|text| html! { <li>{ text }</li> }) }
                </ol>
                // The headline has the result.
                { result(ui, e, row, !matches!(e.result, CommandResult::One(_))) }
            </>
        };
    }
    let folds = e.count(RowKind::Empty) > 1 && e.count(RowKind::Empty) < e.row_count();
    let (empty, rows): (Vec<_>, Vec<_>) = e.rows.iter().partition(|row| folds && row.kind == RowKind::Empty);
    let subject = if e.is_direct() { msg::CLIENT_SUBJECT } else { msg::CLIENT_OBJECT };
    let table = |rows: &[&ObjectRow]| {
        html! {
            <table class="summary-table objects" data-cell="objects">
                { head(t, &[subject, msg::CLIENT_TAB_REQUESTS, msg::UPDATE_RESULT]) }
                <tbody>{ for rows.iter().map(|own| row(ui, e, own, selected)) }</tbody>
            </table>
        }
    };
    html! {
        <>
            if !rows.is_empty() { { table(&rows) } }
            if !empty.is_empty() {
                <details class="fold">
                    <summary>{ say!(t, msg::COMMAND_COUNT_EMPTY, n = num(empty.len() as u64)) }</summary>
                    { table(&empty) }
                </details>
            }
        </>
    }
}

fn row(ui: &Ui, e: &CommandExplanation, row: &ObjectRow, selected: TraceId) -> Html {
    let is_selected = row.requests.iter().any(|request| request.trace == selected);
    html! {
        <tr class={is_selected.then_some("selected-row")}>
            <th scope="row" lang="en">
                if row.title.is_empty() { { ui.t.s(msg::ROW_DOCUMENT) } } else { { &row.title } }
            </th>
            <td>
                <span class="requests">
                    for request in &row.requests { { chip(ui, e, request, false, selected) } }
                    { omitted(row) }
                </span>
            </td>
            <td>{ result(ui, e, row, true) }</td>
        </tr>
    }
}

fn omitted(row: &ObjectRow) -> Option<Html> {
    (row.omitted > 0)
        .then(|| html! { <span class="label">{ format!("+{}", num(row.omitted as u64)) }</span> })
}

/// Renders what has become of an object, with the links that explain it.
fn result(ui: &Ui, e: &CommandExplanation, row: &ObjectRow, names_result: bool) -> Html {
    let t = ui.t;
    let tone = match row.kind {
        RowKind::Failed => Some("bad"),
        RowKind::Unknown => Some("warn"),
        RowKind::Supporting | RowKind::Unfinished => Some("label"),
        _ => None,
    };
    html! {
        <span class="row-result">
            if names_result { <span class={tone}>{ command::result(t, e, row) }</span> }
            if row.is_pruned { <span>{ t.s(msg::ROW_PRUNED) }</span> }
            if !row.since.other_revisions.is_empty() { <span>{ command::other_writes(t, row) }</span> }
            if row.since.recreated_at.is_some() { <span>{ command::recreation(t, row) }</span> }
            { row.line.as_ref().map(|at| line_link(ui, at, "link")) }
            { reason_link(ui, row) }
            if let Some((id, n)) = row.since.effects {
                <button
                    class="link"
                    data-do="open-changes"
                    onclick={ui.on(SteppingIntent::OpenChanges(ChangesAction::Reveal(id)))}
                >
                    { say!(t, msg::ROW_EFFECTS, n = num(n as u64)) }
                </button>
            }
        </span>
    }
}

/// Renders a link to the phase that explains a row's result.
fn reason_link(ui: &Ui, row: &ObjectRow) -> Option<Html> {
    let (ui, trace, phase) = (ui.clone(), row.main?, row.reason?);
    let text = ui.t.s(match phase {
        Phase::Admission if row.kind == RowKind::Updated => msg::ROW_CHANGES,
        _ => msg::ROW_WHY,
    });
    let onclick = move |_| {
        ui.dispatch(SteppingIntent::Select(trace, StepperPosition::Phase(phase)));
        crate::dom::focus("#primary");
    };
    Some(html! { <button class="link" data-do="show-reason" {onclick}>{ text }</button> })
}

/// Renders a request as a button that draws it.
fn chip(ui: &Ui, e: &CommandExplanation, request: &SentRequest, has_target: bool, selected: TraceId) -> Html {
    let (ui, trace, role) = (ui.clone(), request.trace, request.is_auxiliary.then_some("auxiliary"));
    // Here, the figure has all of the command's calls.
    let phase = if e.calls.is_empty() { Phase::Client } else { Phase::Request };
    html! {
        <button
            class={classes!("request", role, request.is_failure.then_some("bad"))}
            lang="en"
            title={format!("{} {}", request.verb, request.target)}
            aria-pressed={(trace == selected).to_string()}
            disabled={!request.has_steps}
            onclick={ui.on(SteppingIntent::Select(trace, StepperPosition::Phase(phase)))}
        >
            <b>{ &request.verb }</b>
            { " " }
            if has_target { <span class="target">{ path(&request.target) }{ " " }</span> }
            <span>{ &request.status }</span>
        </button>
    }
}

/// Renders the number of a line, which opens it unless its text was not a file.
fn line_link(ui: &Ui, at: &FileLine, class: &'static str) -> Html {
    let (ui, line, text) = (ui.clone(), at.line, say!(ui.t, msg::ROW_LINE, n = at.line));
    let Some(path) = at.path.clone() else { return html! { <span class="label">{ text }</span> } };
    let text = say!(ui.t, msg::ROW_FILE_LINE, file = path.rsplit('/').next().unwrap_or_default(), n = line);
    html! {
        <button
            {class}
            data-do="show-line"
            title={path.clone()}
            onclick={ui.on(FileIntent::Open(path, Some(line)))}
        >
            { text }
        </button>
    }
}
