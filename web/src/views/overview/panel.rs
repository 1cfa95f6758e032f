//! The panel below the diagram: a phase's question, and its summary or its stages.

use i18n::{msg, terms};
use protocol::ViewKind;
use protocol::explanation::{Explanation, Summary};
use protocol::query::Stride;
use trace::Phase;
use yew::prelude::*;

use super::Scene;
use super::stages::Stages;
use super::stop::part_of;
use super::summary::SummaryView;
use crate::components::size::Size;
use crate::effects::query::{self, use_query};
use crate::state::frame::parts::Tool;
use crate::state::page::SteppingIntent;
use crate::state::session::SessionAction;
use crate::state::stepper::{Screen, StepperAction, StepperPosition};
use crate::state::view::ViewAction;
use crate::state::views::bytes::{BytesAction, Subject};
use crate::state::views::changes::ChangesAction;
use crate::state::views::keys::KeysAction;

/// The height of the header, in px.
const HEADER: i32 = 40;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
    pub size: Size,
    pub vertical: bool,
    /// The diagram's scale, which a summary shares.
    pub scale: f64,
}

#[component(Panel)]
pub fn panel(props: &Props) -> Html {
    let scene = &props.scene;
    let (t, path, cursor) = (scene.ui.t, &scene.path, scene.cursor());
    let stages = scene.stepper.shows_stages(path);
    let payloads = cursor.span.filter(|_| stages || cursor.screen == Screen::Disk);
    let detail = use_query(payloads.map(|span| query::stage(path.request.trace, span))).found();

    let (id, part, failed) = match cursor.screen {
        Screen::Phase(phase) => {
            let report = path.explanation.phase(phase);
            let failed = report.is_some_and(|report| report.failure.is_some() && !report.has_only_waited());
            (Some(phase.id()), part_of(path.steps.pipeline, phase), failed)
        }
        Screen::Disk => (Some("disk"), "part-etcd", false),
        Screen::Start | Screen::Client => (None, "part-client", false),
    };
    let heading = match cursor.screen {
        Screen::Phase(phase) => {
            Some((terms::phase(phase), i18n::conclusion::question(&path.explanation, phase)))
        }
        Screen::Disk => Some((msg::PHASE_DISK, msg::QUESTION_DISK)),
        Screen::Start | Screen::Client => None,
    };
    let toggle = {
        let (ui, trace, selected) =
            (scene.ui.clone(), path.request.trace, scene.stepper.stage_selected(path));
        move |_| {
            ui.dispatch(StepperAction::ShowStages(!stages));
            if selected && stages {
                let position = cursor
                    .step
                    .map_or(StepperPosition::Latest, |step| StepperPosition::Move(step, Stride::Phase));
                ui.dispatch(StepperAction::Go(Some(trace), position));
            }
        }
    };
    let ends_write = matches!(cursor.screen, Screen::Phase(Phase::Notify) | Screen::Disk);
    let size = Size { height: props.size.height - HEADER, ..props.size };
    html! {
        <section
            class={classes!("detail-panel", failed.then_some("failed"))}
            aria-labelledby="panel-title"
            data-screen={id}
        >
            <header>
                <h2 id="panel-title">
                    if let Some((name, question)) = heading {
                        <span class={classes!("detail-name", part)}>
                            { failed.then_some("✕ ") }
                            { t.s(name) }
                        </span>
                        { " " }
                        { t.s(question) }
                    } else {
                        { t.s(msg::PANEL_STAGES) }
                    }
                </h2>
                <span class="spacer" />
                if scene.ui.parts.offers(Tool::Stages) {
                    <button
                        class="button small quiet"
                        data-do="stages"
                        aria-pressed={stages.to_string()}
                        onclick={toggle}
                    >
                        { t.s(msg::PANEL_STAGES) }
                    </button>
                }
                if scene.ui.parts.offers(Tool::Suggestions) {
                    if let Some(id) = path.explanation.change.filter(|_| ends_write && !stages) {
                        <button
                            class="button small"
                            data-do="open-changes"
                            onclick={scene.ui.on(SteppingIntent::OpenChanges(ChangesAction::Reveal(id)))}
                        >
                            { t.s(msg::CHANGES_CAUSED) }
                        </button>
                    }
                    { open_button(scene, stages) }
                }
            </header>
            if stages {
                <Stages scene={scene.clone()} {detail} {size} />
            } else {
                <SummaryView
                    scene={scene.clone()}
                    {detail}
                    {size}
                    vertical={props.vertical}
                    scale={props.scale}
                />
            }
        </section>
    }
}

/// Returns the one key that a request writes or reads.
fn key_of(e: &Explanation) -> Option<&str> {
    e.phases.iter().find_map(|report| match report.summary.as_ref()? {
        Summary::Key(key) => Some(key.key.as_str()),
        Summary::Read(read) => Some(read.key.as_ref().filter(|key| key.name.is_some())?.key.as_str()),
        Summary::Store(store) => Some(store.effect.row()?.key.as_str()),
        Summary::Range(range) if !range.probe => Some(range.row.as_ref()?.key.as_str()),
        _ => None,
    })
}

/// Opens the view that has more on the phase: Raft, Keys, Watch cache, or Bytes for a payload.
fn open_button(scene: &Scene, stages: bool) -> Html {
    let (t, cursor, explanation) = (scene.ui.t, scene.cursor(), &scene.path.explanation);
    let Some(span) = cursor.span.and_then(|span| scene.path.span(span)) else { return Html::default() };
    let show = ViewAction::Show;
    let phase = if let Screen::Phase(phase) = cursor.screen { Some(phase) } else { None };
    let has_bytes = span.before.is_some() || span.after.is_some() || phase.is_none();
    let (name, label, actions): (_, _, Callback<(), Vec<ViewAction>>) = match (phase, key_of(explanation)) {
        (Some(phase @ (Phase::Replicate | Phase::ReadIndex | Phase::Read)), _)
            if (phase != Phase::Read || span.stage == trace::Stage::ReadIndex) && !(stages && has_bytes) =>
        {
            ("open-raft", msg::PAYLOAD_RAFT, Callback::from(move |()| vec![show(ViewKind::Raft)]))
        }
        (Some(Phase::Key | Phase::Read | Phase::Store | Phase::Range), Some(key))
            if !(stages && has_bytes) =>
        {
            let key: std::rc::Rc<[u8]> = key.as_bytes().into();
            let select =
                move |()| vec![show(ViewKind::Keys), ViewAction::Keys(KeysAction::Select(Some(key.clone())))];
            ("open-keys", msg::PAYLOAD_KEYS, Callback::from(select))
        }
        (Some(Phase::Notify), _) if !stages && explanation.change.is_some() => return Html::default(),
        _ if has_bytes => {
            let (session, carried) = (scene.ui.dispatcher.clone(), Some(span.span));
            let select = move |()| {
                session.dispatch(SessionAction::KeepCommand);
                vec![
                    show(ViewKind::Bytes),
                    ViewAction::Bytes(BytesAction::Subject(Subject::Request)),
                    ViewAction::Bytes(BytesAction::Span(carried)),
                ]
            };
            ("open-bytes", msg::PAYLOAD_BYTES, Callback::from(select))
        }
        _ => return Html::default(),
    };
    let view = scene.ui.dispatcher.clone();
    let onclick = move |_| actions.emit(()).into_iter().for_each(|action| view.dispatch(action));
    html! { <button class="button small" data-do={name} {onclick}>{ t.s(label) }</button> }
}
