//! The selected write: what it changed, why, and what it led to.

use protocol::ViewKind;
use protocol::explanation::Comparison;
use protocol::explanation::changes::{Detail, Reason, Verb, Write};
use protocol::lesson::Part;
use yew::prelude::*;

use crate::components::diff::comparison;
use crate::components::size::use_size;
use crate::components::writer::sign;
use crate::evidence::Item;
use crate::highlight::other_object;
use crate::state::frame::parts::Tool;
use crate::state::page::SteppingIntent;
use crate::state::view::ViewAction;
use crate::state::views::changes::ChangesAction;
use crate::state::views::keys::KeysAction;
use crate::ui::Ui;
use i18n::{T, changes as words, msg, say};

/// The height of a line of the diff, in px.
const DIFF_LINE: i32 = 19;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub detail: Detail,
}

#[component(DetailPanel)]
pub fn detail_panel(Props { ui, detail }: &Props) -> Html {
    let (t, write) = (ui.t, &detail.write);
    let suggests = ui.parts.offers(Tool::Suggestions);
    let step = detail.trace.filter(|_| suggests).map(|trace| {
        let ui = ui.clone();
        let key = if write.verb.is_attempt() { msg::CHANGES_STEP_ATTEMPT } else { msg::CHANGES_STEP };
        html! {
            <button
                class="button small"
                data-do="step-write"
                onclick={ui.on(SteppingIntent::StepThrough(trace))}
            >
                { t.s(key) }
            </button>
        }
    });
    let (view, key, revision) =
        (ui.dispatcher.clone(), detail.key.clone(), detail.stored.map(|_| write.revision));
    let has_old_object =
        !write.target.kind.is_empty() && matches!(detail.comparison, Some(Comparison::Diff(_)));
    let can_restore = write.verb == Verb::Deleted && has_old_object && !ui.in_lesson();
    let history = move |_| {
        crate::dom::focus_primary();
        view.dispatch(ViewAction::Show(ViewKind::Keys));
        view.dispatch(KeysAction::Select(Some(key.as_slice().into())));
        view.dispatch(KeysAction::Revision(revision));
    };
    let causes = detail.causes.iter().enumerate().map(|(i, reason)| {
        let is_first = i == 0 || detail.causes[i - 1].origin != reason.origin;
        html! { <>if is_first { <p>{ words::because(t, reason.origin, true) }</p> }{ cause(ui, reason) }</> }
    });
    let body = use_node_ref();
    let rows = use_size(&body).filter(|size| size.width >= 600).map_or(0, |size| size.height / DIFF_LINE - 3);
    let rows = rows.clamp(5, 14) as usize;
    let effects =
        detail.effects.iter().map(|effect| link(ui, effect, detail.joint_effects.contains(&effect.id)));
    let class = classes!("detail-panel", "write-panel", detail.refusal.is_some().then_some("failed"));
    html! {
        <section {class} aria-labelledby="write-title">
            <header>
                { sign(&write.writer, None, None) }
                <h2 id="write-title" data-part={Item::Write(write.id).name()} aria-live="polite">
                    <span class="detail-name">{ words::label(t, write) }</span>
                    { " " }
                    { joined(&words::headline(t, detail)) }
                </h2>
                <span class="spacer" />
                { step }
            </header>
            <div class="write-body" ref={body} tabindex="0" role="group" aria-labelledby="write-title">
                { problem(t, detail) }
                <dl
                    key={format!("facts-{}", write.id)}
                    class="write-facts"
                    data-part={Part::Causes.name()}
                    data-part-rows="2"
                >
                    <dt>{ t.s(msg::CHANGES_BECAUSE) }</dt>
                    <dd>
                        if detail.is_external && detail.command.is_some() {
                            { t.s(msg::CHANGES_BECAUSE_EXTERNAL) }
                        } else if detail.causes.is_empty() {
                            { words::because(t, detail.origin, false) }
                        }
                        if let Some(line) = &detail.command { { " " }<code lang="en">{ line }</code> }
                        { first_few(t, causes.collect(), detail.more_causes) }
                    </dd>
                    if !write.verb.is_attempt() {
                        <dt>{ t.s(msg::CHANGES_LED) }</dt>
                        <dd>
                            if !detail.unread_by.is_empty() {
                                <p class="unread">
                                    { say!(t, msg::CHANGES_UNREAD, names = t.list(&detail.unread_by)) }
                                </p>
                            }
                            { first_few(t, effects.collect(), detail.more_effects) }
                            if detail.events > 0 {
                                <p>
                                    { words::kinds(t, &[("Event".into(), detail.events)]) }
                                    if !detail.event_reasons.is_empty() {
                                        <span lang="en">{ ": " }{ detail.event_reasons.join(", ") }</span>
                                    }
                                    if detail.events > detail.event_reasons.len().max(3) {
                                        { " …" }
                                    }
                                </p>
                            } else if detail.effects.is_empty() && detail.unread_by.is_empty() {
                                { t.s(msg::CHANGES_LED_NOTHING) }
                            }
                        </dd>
                    }
                    <dt>
                        { t.s(msg::CHANGES_REQUEST) }
                    </dt>
                    <dd>
                        if let Some(request) = &detail.request {
                            <code lang="en">{ request }</code>
                            if detail.trace.is_none() { <p class="label">{ t.s(msg::CHANGES_TRACE_GONE) }</p> }
                        } else {
                            { words::no_request(t, detail) }
                        }
                    </dd>
                </dl>
                <div key={write.id} class="write-difference">
                    { detail.comparison.as_ref().map(|c| other_object(comparison(ui, c, rows, None))) }
                    <p class={detail.comparison.is_some().then_some("label")}>
                        { words::stored(t, detail) }
                        { " " }
                        if suggests && detail.refusal.is_none() {
                            <button class="link" data-do="open-history" onclick={history}>
                                { t.s(if can_restore { msg::CHANGES_RESTORE } else { msg::CHANGES_HISTORY }) }
                            </button>
                        }
                    </p>
                </div>
            </div>
        </section>
    }
}

/// Renders the API server's message for a refusal, or else the scheduler's for a Pod that it cannot place.
fn problem(t: T, detail: &Detail) -> Option<Html> {
    let response = detail.refusal.as_ref().map(|refusal| &refusal.response);
    let message = response.or(detail.unschedulable.as_ref())?;
    Some(html! {
        <p class="err">
            if response.is_none() { { t.s(msg::CHANGES_UNSCHEDULABLE) }{ " " } }
            <code lang="en">{ message }</code>
        </p>
    })
}

/// Renders the first three entries, and folds the others. `unnamed` more exist.
fn first_few(t: T, mut entries: Vec<Html>, unnamed: usize) -> Html {
    let more = |n: usize| say!(t, msg::CHANGES_MORE, n = i18n::num(n as u64));
    let rest = entries.split_off(entries.len().min(3));
    html! {
        <>
            { for entries }
            if !rest.is_empty() {
                <details>
                    <summary class="label">{ more(rest.len() + unnamed) }</summary>
                    { for rest }
                    if unnamed > 0 { <p class="label">{ more(unnamed) }</p> }
                </details>
            }
        </>
    }
}

/// Keeps a line from breaking after the `…` of a short name.
fn joined(text: &str) -> String {
    text.replace('…', "…\u{2060}")
}

fn link(ui: &Ui, write: &Write, has_other_causes: bool) -> Html {
    let (select, text) = (ui.on(ChangesAction::Select(write.id)), words::brief(ui.t, write));
    // The link is about to be replaced.
    let onclick = select.reform(|e| {
        crate::dom::focus(".write-body");
        e
    });
    html! {
        <p>
            <button class="link" {onclick}>{ words::label(ui.t, write) }</button>
            { ": " }
            { joined(&text) }
            if has_other_causes { { " " }<span class="label">{ ui.t.s(msg::CHANGES_JOINT) }</span> }
        </p>
    }
}

fn cause(ui: &Ui, reason: &Reason) -> Html {
    match &reason.write {
        Some(write) => link(ui, write, false),
        None => html! { <p>{ say!(ui.t, msg::CHANGES_UNRECORDED, revision = reason.revision) }</p> },
    }
}
