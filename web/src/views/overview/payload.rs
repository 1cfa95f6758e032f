//! The payload of the current step: a question, the stage's result, and its input and output.

use std::collections::BTreeMap;

use protocol::query::{Path, StageDetail, StageSpan};
use trace::{Attribute, Phase, Stage, find};
use yew::prelude::*;

use super::changes::changes;
use super::cluster_events::cluster_events;
use super::encodings::encodings;
use super::members::members;
use super::{Scene, envelope, key, layers, phases, read};
use crate::actions::{hold, step};
use crate::components::glossary::Prose;
use crate::components::placement::placement;
use crate::components::size::Size;
use crate::state::Ptr;
use crate::state::cluster_changes::newest_leader;
use crate::state::highlight::{HighlightAction, use_highlight};
use crate::state::stepper::{Position, StepperAction};
use crate::state::view::{KeysAction, RequestSelection, Subject, ViewAction, ViewKind};
use crate::ui::Seg;
use i18n::explain;
use i18n::{T, duration};

/// The height of the header and the body's padding, and the width of the column of results, in px.
const HEADER: i32 = 56;
const ASIDE: i32 = 280;
/// The height of a KMS provider's keys, in px.
const KEY_CHAIN: i32 = 68;
/// The height of the collapsed comparison of formats, in px.
const ENCODINGS: i32 = 32;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
    /// The payloads. They can be those of the previous span while the current ones are on their way.
    pub detail: Option<Ptr<StageDetail>>,
    pub size: Size,
}

#[component(Payload)]
pub fn payload(props: &Props) -> Html {
    let scene = &props.scene;
    let (t, path, cursor, highlight) = (scene.ui.t, &scene.path, scene.cursor(), use_highlight());
    // To show what the ciphertext hides, the object's data is highlighted unless the user has pinned a field.
    let hidden = props.detail.as_ref().and_then(|detail| layers::encrypted_data(detail));
    let (link, unpinned) = (scene.ui.highlight.clone(), highlight.state.pinned.is_none());
    use_effect_with(hidden, move |field| {
        if let Some(field) = field.as_deref().filter(|_| unpinned) {
            link.dispatch(HighlightAction::Pin(Some(field.into())));
        }
    });
    if let Some(stage) = cursor.missing {
        return missing(scene, stage);
    }
    let Some((span, index)) = cursor.span.and_then(|span| path.span(span)).zip(cursor.step) else {
        return Html::default();
    };
    let phase = path.steps.passed[index].phase;
    let detail = props.detail.as_ref().filter(|detail| detail.span.span == span.span);
    let boxes = scene.phases();
    let number =
        boxes.iter().position(|other| *other == phases::box_of(&boxes, phase)).map(|i| format!("{} ", i + 1));
    let number = number.filter(|_| span.stage != Stage::DbPage);
    let question = if span.stage == Stage::DbPage { "disk" } else { phase.id() };
    let failed = path.steps.failure == Some(index);
    let response_error = path
        .request
        .outcome
        .as_ref()
        .filter(|outcome| outcome.failed && (failed || span.stage == Stage::Response));
    let error = response_error.map(|outcome| outcome.message.as_str()).or(span.attributes.error());
    let resource =
        path.spans.iter().find_map(|span| find!(span.attributes, Attribute::Http(info) => &*info.resource));
    let key = span.attributes.key().zip(span.attributes.key_parts());
    let key =
        key.map(|(text, parts)| key::key(&scene.ui, &highlight, text, parts, resource.unwrap_or_default()));
    let sentence = explain::sentence(t, path, span);
    let latest = scene.live && index + 1 == path.steps.passed.len();
    let key_chain = find!(span.attributes, Attribute::Envelope(_) => KEY_CHAIN).unwrap_or(0);
    let comparison = if detail.is_some_and(|detail| !detail.encodings.is_empty()) { ENCODINGS } else { 0 };
    let size = Size {
        width: (props.size.width - ASIDE).max(320),
        height: (props.size.height - HEADER - key_chain - comparison).min(480),
        ..props.size
    };
    let in_raft =
        matches!(span.stage, Stage::Propose | Stage::Append | Stage::Quorum | Stage::Commit | Stage::Apply);
    // Faults and elections explain what happens in etcd. Elsewhere the payload matters more.
    let events_first = in_raft || span.stage == Stage::ReadIndex || error.is_some();
    let routing_rules =
        find!(span.attributes, Attribute::Route(reason) => read::routing_rules(t, *reason)).flatten();
    html! {
        <section
            class={classes!("payload", failed.then_some("failed"))}
            aria-labelledby="payload-title"
            data-stage={detail.map(|detail| detail.span.stage.id())}
        >
            <header>
                <h2 id="payload-title">
                    <span class="phase-name">{ number }{ explain::phase_name(t, span.stage, phase) }</span>
                    { " " }
                    { t.f(&format!("question.{question}"), &[]) }
                </h2>
                <span class="sp" />
                { repetitions(scene, span) }
                <span class="lab nowrap">
                    { t.s("payload.stage") }
                    { " " }
                    <span lang="en" data-cell="stage">{ span.stage.name() }</span>
                </span>
                { open_button(scene, span) }
            </header>
            <div
                class="payload-body scroll"
                key={span.span}
                tabindex="0"
                role="group"
                aria-label={t.s("overview.payload")}
            >
                if phase == Phase::Key { { key.clone() } }
                <div class="results">
                    if error.is_none_or(|error| !sentence.ends_with(error)) {
                        <p class="result"><Prose ui={scene.ui.clone()} text={sentence} /></p>
                    }
                    if let Some(error) = error {
                        <div class="err" role="alert"><code lang="en">{ error }</code></div>
                    }
                    { find!(span.attributes,
                        Attribute::Decrypt { providers, .. } => Some(read::providers(t, providers)),
                        Attribute::Range(range) => range.index.as_ref().map(|index| read::key_index(t, index)),
                    ).flatten() }
                    if span.stage == Stage::Response { { read::watch_events(&scene.ui, &path.watch_events) } }
                    if latest && (scene.expanded().is_some() || scene.stage_selected()) {
                        { interventions(scene) }
                    }
                    { detail.map(|detail| layers::size_breakdown(t, detail)) }
                    { detail.map(|detail| layers::message_fields(detail)) }
                    { attributes(scene, span) }
                </div>
                <div class="panes">
                    if events_first { { cluster_events(t, path) } }
                    { find!(span.attributes, Attribute::Envelope(keys) => envelope::key_chain(t, span.stage, keys)) }
                    if phase == Phase::Notify && span.stage != Stage::DbPage { { watchers(t, path) } }
                    { find!(span.attributes, Attribute::DbRow(row) => placement(&scene.ui, Some(&span.process), row)) }
                    if in_raft { { members(t, path, &scene.cluster) } }
                    if let Some(detail) = detail {
                        { encodings(t, &detail.encodings) }
                        if !detail.changes.is_empty() { { changes(&scene.ui, &highlight, &detail.changes) } }
                        { layers::layers(&scene.ui, &highlight, detail, size) }
                    }
                    if let Some(rules) = routing_rules {
                        { rules }
                    } else if span.before.is_none() && span.after.is_none() && span.stage != Stage::DbPage {
                        <p class="full ink2">
                            <Prose ui={scene.ui.clone()} text={explain::about(t, span.stage)} />
                        </p>
                    }
                    if !events_first {
                        { cluster_events(t, path) }
                    }
                </div>
                if phase != Phase::Key { { key } }
            </div>
        </section>
    }
}

/// Lists the clients that have received the write's event, with the time since the request began.
fn watchers(t: T, path: &Path) -> Html {
    let start = path.spans.first().map_or(0, |span| span.start);
    let mut first = BTreeMap::new();
    for span in path.spans.iter().filter(|span| span.passed) {
        if let Some(name) = span.attributes.watcher() {
            first.entry(name).or_insert(span.start.saturating_sub(start));
        }
    }
    let row = |(name, delay): (&&str, &u64)| {
        html! { <li><code lang="en">{ *name }</code>{ format!(" +{}", duration(*delay)) }</li> }
    };
    html! {
        if !first.is_empty() {
            <div class="full notified">
                <h3>{ t.s("overview.watchers") }</h3>
                <ul>{ for first.iter().map(row) }</ul>
            </div>
        }
    }
}

/// Describes a selected stage that has not run.
fn missing(scene: &Scene, stage: Stage) -> Html {
    let (t, steps) = (scene.ui.t, &scene.path.steps);
    html! {
        <section class="payload" aria-labelledby="payload-title">
            <header>
                <h2 id="payload-title">
                    { t.s("payload.stage") }
                    { " " }
                    <span lang="en" data-cell="stage">{ stage.name() }</span>
                </h2>
            </header>
            <div class="pad scroll">
                <p><Prose ui={scene.ui.clone()} text={explain::about(t, stage)} /></p>
                if steps.finished {
                    <p class="ink2">{ t.s("payload.unused") }</p>
                } else if !steps.passed.is_empty() {
                    <div class="row gap">
                        <button class="btn" data-do="until" onclick={move |_| step::until(stage)}>
                            { t.f("payload.until", &[("stage", stage.name().into())]) }
                        </button>
                    </div>
                }
            </div>
        </section>
    }
}

fn attributes(scene: &Scene, span: &StageSpan) -> Html {
    let took = span.end.map(|end| duration(end.saturating_sub(span.start)));
    html! {
        <dl class="message">
            for (name, value) in explain::details(span) {
                <div lang="en"><dt>{ name }</dt><dd>{ value }</dd></div>
            }
            if let Some(took) = took {
                <div><dt>{ scene.ui.t.s("payload.duration") }</dt><dd>{ took }</dd></div>
            }
        </dl>
    }
}

/// Selects among the spans of one stage: attempts, members or watchers.
fn repetitions(scene: &Scene, shown: &StageSpan) -> Html {
    let (t, path) = (scene.ui.t, &scene.path);
    let is_step = |span: &StageSpan| {
        path.steps.passed.iter().find(|step| step.span == span.span).map(|step| step.phase)
    };
    let per_process =
        matches!(shown.stage, Stage::Append | Stage::Apply | Stage::Mvcc | Stage::DbPage | Stage::Watcher);
    let repeats = |span: &&StageSpan| {
        span.stage == shown.stage
            && span.passed
            && (per_process || is_step(span).is_some() && is_step(span) == is_step(shown))
    };
    let all: Vec<_> = path.spans.iter().filter(repeats).collect();
    if !(2..=5).contains(&all.len()) {
        return Html::default();
    }
    let name = |(i, span): (usize, &&StageSpan)| match per_process {
        true => span.attributes.watcher().unwrap_or(&span.process).to_owned().into(),
        false => AttrValue::from(t.f("payload.attempt", &[("n", (i + 1).to_string())])),
    };
    let options: Vec<_> = all.iter().enumerate().map(name).collect();
    let chosen = all.iter().position(|span| span.span == shown.span).unwrap_or(0);
    let (ui, trace, spans): (_, _, Vec<_>) =
        (scene.ui.clone(), path.request.trace, all.iter().map(|span| span.span).collect());
    html! {
        <Seg
            label={t.s("payload.repetitions")}
            {options}
            {chosen}
            choose={move |i: usize| ui.stepper(StepperAction::Go(Some(trace), Position::Span(spans[i])))}
        />
    }
}

/// Opens a key in Keys, or a payload in Bytes.
fn open_button(scene: &Scene, span: &StageSpan) -> Html {
    let (t, view) = (scene.ui.t, scene.ui.view.clone());
    if let Some(key) = span.attributes.key().filter(|key| !key.ends_with('/')) {
        let key = key.as_bytes().to_vec();
        let onclick = move |_| {
            view.dispatch(ViewAction::Show(ViewKind::Keys));
            view.dispatch(ViewAction::Keys(KeysAction::Select(Some(key.as_slice().into()))));
        };
        return html! { <button class="btn sm" data-do="open-keys" {onclick}>{ t.s("payload.keys") }</button> };
    }
    let carried = RequestSelection { trace: None, span: Some(span.span) };
    let onclick = move |_| {
        view.dispatch(ViewAction::Show(ViewKind::Bytes));
        view.dispatch(ViewAction::Subject(Subject::Request));
        view.dispatch(ViewAction::Request(carried));
    };
    let has_bytes = span.before.is_some() || span.after.is_some() || span.stage == Stage::DbPage;
    html! {
        if has_bytes {
            <button class="btn sm" data-do="open-bytes" {onclick}>{ t.s("payload.bytes") }</button>
        }
    }
}

/// Offers to hold the request before its next stage, or to crash the leader.
fn interventions(scene: &Scene) -> Html {
    let (t, trace, speed) = (scene.ui.t, scene.path.request.trace, scene.speed);
    let leader = newest_leader(&scene.cluster).map(|m| m.name.clone());
    html! {
        <div class="row wrap">
            if let Some(stage) = hold::next_holdable(&scene.path.steps).filter(|_| !scene.path.request.held) {
                <button
                    class="btn sm"
                    data-do="hold"
                    title={t.s("hold.text")}
                    onclick={move |_| hold::begin(trace, stage, speed)}
                >
                    { t.f("hold.hold", &[("stage", stage.name().into())]) }
                </button>
            }
            if let Some(leader) = leader {
                <button
                    class="btn sm"
                    data-do="crash-leader"
                    onclick={{ let leader = leader.clone(); move |_| hold::crash(&leader) }}
                >
                    { t.f("fault.leader", &[("process", leader)]) }
                </button>
            }
        </div>
    }
}
