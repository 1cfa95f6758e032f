//! The Stages tab: the stages of a phase, and one stage's result, attributes, input and output.

mod changes;
mod encodings;
pub(super) mod layers;
mod members;
pub(super) mod read;

use std::collections::{BTreeMap, BTreeSet};

use protocol::explanation::PhaseState;
use protocol::query::{Path, StageDetail, StageSpan};
use trace::{Attribute, Phase, Stage, find};
use yew::prelude::*;

use self::changes::changes;
use self::encodings::encodings;
use self::members::members;
use super::cluster_events::cluster_events;
use super::{Scene, envelope};
use crate::components::glossary::Prose;
use crate::components::placement::placement;
use crate::components::size::Size;
use crate::highlight::use_highlight;
use crate::state::frame::transport;
use crate::state::page::SteppingIntent;
use crate::state::ptr::Ptr;
use crate::state::stepper::{self, Screen, StepperAction, StepperPosition};
use crate::ui::Seg;
use i18n::{T, duration, explain, msg, say, terms};

/// The height of the row of stages and a sentence of one line, and the body's horizontal padding, in px.
const HEADER: i32 = 76;
const PADDING: i32 = 32;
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

#[component(Stages)]
pub fn stages(props: &Props) -> Html {
    let scene = &props.scene;
    let (t, cursor) = (scene.ui.t, scene.cursor());
    let phase = match cursor.screen {
        Screen::Phase(phase) => Some(phase),
        Screen::Disk => Some(Phase::Store),
        Screen::Start | Screen::Client => None,
    };
    let span = cursor.span.and_then(|span| scene.path.span(span));
    html! {
        <>
            <div class="stage-bar">
                { phase.map(|phase| stage_buttons(scene, phase, cursor.missing.or(span.map(|span| span.stage)))) }
                <span class="spacer" />
                { span.map(|span| repetitions(scene, span)) }
            </div>
            if let Some(stage) = cursor.missing {
                { missing(scene, stage) }
            } else if span.is_some() {
                <Payload scene={scene.clone()} detail={props.detail.clone()} size={props.size} />
            } else {
                <p class="pad ink2">{ t.s(msg::PAYLOAD_NONE) }</p>
            }
        </>
    }
}

/// Renders the stages of a phase. A click shows the stage's payload, or its description if it has not run.
fn stage_buttons(scene: &Scene, phase: Phase, shown: Option<Stage>) -> Html {
    let t = scene.ui.t;
    let label = say!(t, msg::OVERVIEW_STAGES_OF, phase = t.s(terms::phase(phase)));
    let button = |stage: Stage| {
        let step = scene.path.steps.passed.iter().rfind(|step| step.phase == phase && step.stage == stage);
        let state = match step {
            None => PhaseState::Pending,
            Some(step) if step.failed => PhaseState::Failed,
            Some(_) => PhaseState::Done,
        };
        html! {
            <button
                class={state.id()}
                data-stage={stage.id()}
                aria-current={(shown == Some(stage)).then_some("step")}
                onclick={scene.go(step.map_or(StepperPosition::Stage(stage), |step| StepperPosition::Span(step.span)))}
            >
                <span lang="en">{ stage.name() }</span>
                <span class="visually-hidden">{ t.s(terms::phase_state(state)) }</span>
            </button>
        }
    };
    html! {
        <div class="stages" role="group" aria-label={label}>
            { for stepper::stages(&scene.path, phase).into_iter().map(button) }
        </div>
    }
}

#[component(Payload)]
fn payload(props: &Props) -> Html {
    let scene = &props.scene;
    let (t, path, cursor, highlight) = (scene.ui.t, &scene.path, scene.cursor(), use_highlight());
    // A selected field can be below what a low panel shows.
    let loaded = props.detail.as_ref().map(|detail| detail.span.span);
    let is_pinned = highlight.pinned.is_some();
    use_effect_with(loaded, move |loaded| {
        if loaded.is_some() && is_pinned {
            crate::dom::reveal(".payload-body :is(.err, .highlighted)");
        }
    });
    let Some((span, index)) = cursor.span.and_then(|span| path.span(span)).zip(cursor.step) else {
        return Html::default();
    };
    let phase = path.steps.passed[index].phase;
    let detail = props.detail.as_ref().filter(|detail| detail.span.span == span.span);
    let failed = path.steps.failure == Some(index);
    let response_error = path
        .request
        .outcome
        .as_ref()
        .filter(|outcome| outcome.failed && (failed || span.stage == Stage::Response));
    let error = response_error.map(|outcome| outcome.message.as_str()).or(span.attributes.error());
    let sentence = explain::sentence(t, path, span);
    let latest = scene.live && index + 1 == path.steps.passed.len();
    let key_chain = find!(span.attributes, Attribute::Envelope(_) => KEY_CHAIN).unwrap_or(0);
    let comparison = if detail.is_some_and(|detail| !detail.encodings.is_empty()) { ENCODINGS } else { 0 };
    let panes = detail.map_or(0, |detail| layers::shown(detail).len());
    let size = Size {
        // A single pane has the attributes beside it.
        width: (props.size.width - PADDING) / if panes == 1 { 2 } else { 1 },
        height: (props.size.height - HEADER - key_chain - comparison).min(480),
        ..props.size
    };
    let in_raft =
        matches!(span.stage, Stage::Propose | Stage::Append | Stage::Quorum | Stage::Commit | Stage::Apply);
    // Faults and elections explain what happens in etcd. Elsewhere the payload matters more.
    let events_first = in_raft || span.stage == Stage::ReadIndex || error.is_some();
    html! {
        <div
            class="payload-body scroll"
            key={span.span}
            data-stage={detail.map(|detail| detail.span.stage.id())}
            tabindex="0"
            role="group"
            aria-label={t.s(msg::OVERVIEW_PAYLOAD)}
        >
            <div class="results">
                if error.is_none_or(|error| !sentence.ends_with(error)) {
                    <p class="result"><Prose ui={scene.ui.clone()} text={sentence} /></p>
                }
                if let Some(error) = error {
                    <div class="err" role="alert"><code lang="en">{ error }</code></div>
                }
                if span.before.is_none() && span.after.is_none() && span.stage != Stage::DbPage {
                    <p class="ink2"><Prose ui={scene.ui.clone()} text={explain::about(t, span.stage)} /></p>
                }
                if latest {
                    { interventions(scene) }
                }
            </div>
            if events_first { { cluster_events(t, path) } }
            { find!(span.attributes, Attribute::Envelope(keys) => envelope::key_chain(t, span.stage, keys)) }
            if let Some(row) = find!(span.attributes, Attribute::DbRow(row) => row) {
                { placement(&scene.ui, &scene.cluster, Some(&span.process), row) }
            }
            if span.stage == Stage::Response {
                { read::watch_events(&scene.ui, &path.watch_events) }
            }
            if in_raft { { members(t, path, &scene.cluster) } }
            { find!(span.attributes, Attribute::Range(range) => range.index.as_ref()).flatten()
                .map(|index| read::key_index(t, index)) }
            if let Some(detail) = detail {
                { encodings(t, &detail.encodings) }
                if !detail.changes.is_empty() { { changes(&scene.ui, &highlight, &detail.changes) } }
                if panes > 0 {
                    <div class={classes!("panes", (panes == 1).then_some("half-width"))}>
                        { layers::layers(&scene.ui, &highlight, detail, size) }
                    </div>
                }
            }
            { find!(span.attributes, Attribute::Decrypt { providers, .. } => read::providers(t, providers)) }
            { attributes(scene, span, detail.map(|detail| &**detail)) }
            { detail.map(|detail| layers::size_breakdown(t, detail)) }
            if phase == Phase::Notify && span.stage != Stage::DbPage {
                { watchers(t, path) }
            }
            if !events_first { { cluster_events(t, path) } }
        </div>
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
            <div class="notified">
                <h3>{ t.s(msg::OVERVIEW_WATCHERS) }</h3>
                <ul>{ for first.iter().map(row) }</ul>
            </div>
        }
    }
}

/// Describes a selected stage that has not run.
fn missing(scene: &Scene, stage: Stage) -> Html {
    let (t, steps) = (scene.ui.t, &scene.path.steps);
    html! {
        <div class="pad scroll">
            <h3>
                { t.s(msg::PAYLOAD_STAGE) }
                { " " }
                <span lang="en" data-cell="stage">{ stage.name() }</span>
            </h3>
            <p><Prose ui={scene.ui.clone()} text={explain::about(t, stage)} /></p>
            if steps.finished {
                <p class="ink2">{ t.s(msg::PAYLOAD_UNUSED) }</p>
            } else if !steps.passed.is_empty() {
                <div class="row gap">
                    <button
                        class="button"
                        data-do="until"
                        onclick={scene.ui.on(SteppingIntent::Until(stage))}
                    >
                        { say!(t, msg::PAYLOAD_UNTIL, stage = stage.name()) }
                    </button>
                </div>
            }
        </div>
    }
}

/// Lists the fields of the etcd messages among the payloads, and the span's attributes, each once.
fn attributes(scene: &Scene, span: &StageSpan, detail: Option<&StageDetail>) -> Html {
    let t = scene.ui.t;
    let messages = detail.iter().flat_map(|detail| detail.before.iter().chain(&detail.after));
    let fields = messages.flat_map(|layer| &layer.rows).map(|(name, value)| (name.as_str(), value.clone()));
    let mut rows: Vec<_> = fields.chain(explain::details(span)).collect();
    let mut seen = BTreeSet::new();
    rows.retain(|row| seen.insert(row.clone()));
    html! {
        <dl class="attributes">
            for (name, value) in rows {
                <dt lang="en">{ breakable(name) }</dt>
                <dd lang="en">{ breakable(&value) }</dd>
            }
            if let Some(end) = span.end {
                <dt>{ t.s(msg::PAYLOAD_DURATION) }</dt>
                <dd>{ duration(end.saturating_sub(span.start)) }</dd>
            }
            <div>
                <dt>{ t.s(msg::PAYLOAD_SOURCE) }</dt>
                <dd lang="en">{ breakable(&span.source_file) }</dd>
            </div>
        </dl>
    }
}

/// Lets a path or a list without spaces wrap between its parts.
fn breakable(text: &str) -> Html {
    text.split_inclusive(['/', '.', ',']).map(|part| html! { <>{ part }<wbr /></> }).collect()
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
        false => AttrValue::from(say!(t, msg::PAYLOAD_ATTEMPT, n = i + 1)),
    };
    let options: Vec<_> = all.iter().enumerate().map(name).collect();
    let chosen = all.iter().position(|span| span.span == shown.span).unwrap_or(0);
    let (ui, trace, spans): (_, _, Vec<_>) =
        (scene.ui.clone(), path.request.trace, all.iter().map(|span| span.span).collect());
    html! {
        <Seg
            label={t.s(msg::PAYLOAD_REPETITIONS)}
            {options}
            {chosen}
            choose={move |i: usize| ui.dispatch(StepperAction::Go(Some(trace), StepperPosition::Span(spans[i])))}
        />
    }
}

/// Offers to hold the request before its next stage, or to crash the leader.
fn interventions(scene: &Scene) -> Html {
    let (t, trace) = (scene.ui.t, scene.path.request.trace);
    let leader = scene.cluster.leader().map(|m| m.name.clone());
    html! {
        <div class="row wrap">
            if let Some(stage) = transport::next_holdable(&scene.path.steps).filter(|_| !scene.path.request.held) {
                <button
                    class="button small"
                    data-do="hold"
                    title={t.s(msg::HOLD_TEXT)}
                    onclick={scene.ui.on(SteppingIntent::Hold(trace, stage))}
                >
                    { say!(t, msg::HOLD_HOLD, stage = stage.name()) }
                </button>
            }
            if let Some(leader) = leader {
                <button
                    class="button small"
                    data-do="crash-leader"
                    onclick={scene.ui.on(protocol::Fault::Crash { process: leader.clone() })}
                >
                    { say!(t, msg::FAULT_LEADER, process = leader) }
                </button>
            }
        </div>
    }
}
