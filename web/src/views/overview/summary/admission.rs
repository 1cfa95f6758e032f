//! Admission: who changed which fields, or why the object was rejected.

use protocol::explanation::{Actor, AdmissionSummary, Diff, FieldError, Verdict, WriteKind};
use yew::prelude::*;

use super::parts::error;
use crate::components::diff::DiffView;
use crate::components::glossary::Prose;
use crate::state::highlight::related;
use crate::ui::Ui;
use i18n::{T, msg, num, say};

/// The lines of a diff whose place the row of actors takes.
const ACTOR_ROWS: usize = 2;
const MAX_ERRORS: usize = 2;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub summary: AdmissionSummary,
    /// The lines of a diff that fit below the conclusion.
    pub rows: usize,
    /// Whether the object is a Secret, whose data a diff shows in base64.
    pub is_secret: bool,
}

/// Returns the name of an actor, and what it does in general.
fn describe(t: T, actor: &Actor) -> (String, &'static str) {
    match actor {
        Actor::Request => (String::new(), ""),
        Actor::Defaults => (t.s(msg::ADMISSION_DEFAULTS).into(), t.s(msg::ADMISSION_DEFAULTS_TEXT)),
        Actor::Plugin(name) => {
            let text = match name.as_str() {
                "DefaultTolerationSeconds" => msg::PLUGIN_DEFAULT_TOLERATION_SECONDS,
                "LimitRanger" => msg::PLUGIN_LIMIT_RANGER,
                "Priority" => msg::PLUGIN_PRIORITY,
                "ServiceAccount" => msg::PLUGIN_SERVICE_ACCOUNT,
                _ => msg::ADMISSION_PLUGIN_TEXT,
            };
            (name.clone(), t.s(text))
        }
        Actor::Server => (t.s(msg::ADMISSION_SERVER).into(), t.s(msg::ADMISSION_SERVER_TEXT)),
    }
}

#[component(Changes)]
pub fn changes(props: &Props) -> Html {
    let (ui, t, summary) = (&props.ui, props.ui.t, &props.summary);
    let steps = summary.steps.as_deref().unwrap_or_default();
    let creates = summary.kind == WriteKind::Create;
    let finalizer_note = match &summary.kind {
        WriteKind::MarkForDeletion { in_spec: true, .. } => Some(msg::ADMISSION_FINALIZER_SPEC),
        WriteKind::MarkForDeletion { finalizers, .. } if !finalizers.is_empty() => {
            Some(msg::ADMISSION_FINALIZER_TEXT)
        }
        _ => None,
    };
    let rows = props.rows - if creates { ACTOR_ROWS } else { 0 };
    let chosen = use_state(|| 0);
    let shown = steps.get(*chosen).or(steps.first());
    let mut lines = shown.iter().flat_map(|step| &step.diff.lines);
    let shows_base64 = props.is_secret && lines.any(|line| related("data", &line.path));
    let actor = |(index, step): (usize, &protocol::explanation::AdmissionStep)| {
        let chosen = chosen.clone();
        html! {
            <li>
                <button
                    aria-pressed={(Some(step) == shown).to_string()}
                    onclick={move |_| chosen.set(index)}
                >
                    <b>{ describe(t, &step.actor).0 }</b>
                    <span class="label">{ say!(t, msg::LABEL_ADDED, n = num(step.fields)) }</span>
                </button>
            </li>
        }
    };
    html! {
        <>
            if creates && !steps.is_empty() {
                <ol class="actors" aria-label={t.s(msg::ADMISSION_ACTORS)}>
                    { for steps.iter().enumerate().map(actor) }
                    if summary.verdict == Verdict::Valid {
                        <li>
                            <div>
                                <b><span class="good">{ "✓ " }</span>{ t.s(msg::ADMISSION_VALIDATION) }</b>
                                <span class="label">{ t.s(msg::ADMISSION_NO_ERRORS) }</span>
                            </div>
                        </li>
                    }
                </ol>
            }
            <div
                class="columns"
            >
                if let Some(step) = shown.filter(|step| !step.diff.lines.is_empty()) {
                    <DiffView key={*chosen} ui={ui.clone()} diff={step.diff.clone()} {rows} />
                }
                <div
                    class="side-notes"
                >
                    if let Some(step) = shown.filter(|_| creates) {
                        <p><Prose ui={ui.clone()} text={describe(t, &step.actor).1} /></p>
                        if step.prunes { <p>{ t.s(msg::ADMISSION_PRUNED_TEXT) }</p> }
                    } else if let Some(note) = finalizer_note {
                        <p><Prose ui={ui.clone()} text={t.s(note)} /></p>
                    } else if !summary.plugins.is_empty() {
                        <p>{ say!(t, msg::ADMISSION_PLUGINS, names = t.list(&summary.plugins)) }</p>
                    }
                    if shows_base64 { <p>{ t.s(msg::ADMISSION_BASE64) }</p> }
                </div>
            </div>
        </>
    }
}

/// Renders the invalid fields beside the first errors.
pub fn invalid(ui: &Ui, excerpt: &Diff, errors: &[FieldError], rows: usize) -> Html {
    let text = |e: &FieldError| {
        if e.field.is_empty() { e.message.clone() } else { format!("{}: {}", e.field, e.message) }
    };
    html! {
        <div class="columns">
            if !excerpt.lines.is_empty() { <DiffView ui={ui.clone()} diff={excerpt.clone()} {rows} /> }
            <div class="side-notes">
                { for errors.iter().take(MAX_ERRORS).map(|cause| error(&text(cause))) }
                if errors.len() > MAX_ERRORS { <p>{ ui.t.s(msg::ADMISSION_MORE_ERRORS) }</p> }
            </div>
        </div>
    }
}
