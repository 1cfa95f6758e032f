//! Overview: a diagram of the followed request's path, and a panel for the current phase.
//!
//! Its headline is the command's outcome, which the frame shows above every view.

mod client;
mod cluster_events;
mod diagram;
mod envelope;
mod geometry;
mod members;
mod panel;
pub mod picture;
mod reach;
mod stages;
pub mod start;
mod stop;
mod summary;
mod token;

use i18n::{msg, say};
use protocol::explanation::command::{CommandExplanation, CommandStatus};
use protocol::query::raft::HoldRule;
use protocol::query::{Cluster, Held, Path};
use yew::prelude::*;

use self::client::ClientPanel;
use self::diagram::{DiagramView, StopList};
use self::panel::Panel;
use self::token::TokenLayer;
use crate::components::motion::use_motion;
use crate::components::size::Size;
use crate::components::view_layout::{MIN_DETAIL_HEIGHT, ViewLayout};
use crate::state::ptr::Ptr;
use crate::state::stepper::{Cursor, Screen, Stepper, StepperAction, StepperPosition};
use crate::state::views::overview::diagram::Diagram;
use crate::state::views::overview::reach::Reach;
use crate::state::views::overview::{motion, token::is_travelling};
use crate::ui::{Seg, Ui};

/// The height that a summary is made for, in px before scaling.
const PANEL_HEIGHT: f64 = 280.0;
const MAX_SCALE: f64 = 2.0;
/// The most that the diagram gains of the height that is left after scaling.
const MAX_SPARE: f64 = 80.0;

/// The state that the parts of Overview draw.
#[derive(Clone, PartialEq)]
pub struct Scene {
    pub ui: Ui,
    pub path: Ptr<Path>,
    /// The command that sent the request, or that has sent none.
    pub command: Option<Ptr<CommandExplanation>>,
    pub cluster: Ptr<Cluster>,
    pub hold_rules: Vec<HoldRule>,
    pub stepper: Stepper,
    /// The followed request can be held or interrupted: it is in progress and the cluster is not in the past.
    pub live: bool,
}

impl Scene {
    fn cursor(&self) -> Cursor {
        match self.stepper.cursor(&self.path) {
            cursor @ Cursor { screen: Screen::Start, missing: None, .. } if self.command.is_some() => {
                Cursor { screen: Screen::Client, ..cursor }
            }
            cursor => cursor,
        }
    }

    /// Returns a click handler that selects a position in this request.
    fn go(&self, position: StepperPosition) -> Callback<MouseEvent> {
        self.ui.on(StepperAction::Go(Some(self.path.request.trace), position))
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
    pub holds: Vec<Held>,
    /// Whether the cluster is paused or taking a step.
    pub is_stopped: bool,
    pub size: Size,
}

#[component(Overview)]
pub fn overview(props: &Props) -> Html {
    let earlier = props.scene.cursor().step.and_then(|step| props.scene.path.in_earlier_attempt(step));
    let earlier = earlier.map(|path| Scene { path: Ptr::new(path), ..props.scene.clone() });
    let (scene, size) = (earlier.as_ref().unwrap_or(&props.scene), props.size);
    let (t, cursor) = (scene.ui.t, scene.cursor());
    let vertical = f64::from(size.width) < geometry::WIDTH;
    let fitting = f64::from(size.width) / geometry::WIDTH;
    let unscaled = geometry::height(scene.cluster.members.len());
    let needed = unscaled + if scene.ui.parts.detail { PANEL_HEIGHT } else { 0.0 };
    let scale = (f64::from(size.height) / needed).clamp(1.0, MAX_SCALE).min(fitting);
    let spare = ((f64::from(size.height) / scale - needed) / 2.0).clamp(0.0, MAX_SPARE).floor();
    let top_height = ((unscaled + spare) * scale) as i32;
    let has_panel = scene.ui.parts.detail && (cursor.screen != Screen::Start || cursor.missing.is_some());
    let compact = has_panel && !vertical && size.height - top_height < MIN_DETAIL_HEIGHT;
    // With space for only one of them, selecting a stage or a phase shows the panel. Stepping keeps what is shown.
    let position =
        Some(scene.stepper.position(&scene.path)).filter(|at| !matches!(at, StepperPosition::Move(..)));
    let selected = has_panel
        && position.is_some_and(|at| !matches!(at, StepperPosition::Latest | StepperPosition::Opening));
    let (show_panel, shown) = (use_state_eq(|| selected), use_mut_ref(|| 0));
    use_effect_with((scene.path.request.trace, position, selected), {
        let show_panel = show_panel.setter();
        move |(trace, position, selected)| {
            if shown.replace(*trace) != *trace || position.is_some() {
                show_panel.set(*selected);
            }
        }
    });

    let kms = scene
        .cluster
        .encryption
        .iter()
        .any(|(_, prefix)| matches!(trace::provider_and_key(prefix), Some(("kms", _))));
    let diagram = match &scene.command {
        Some(command)
            if command.mark != CommandStatus::Running
                && command.selection.is_none()
                && cursor.step.is_none() =>
        {
            Diagram::without_request(command, &scene.cluster, kms)
        }
        _ => Diagram::of(&scene.path, &scene.cluster, cursor, kms),
    };
    let travels =
        cursor.screen != Screen::Client && is_travelling(&scene.path, &scene.stepper, props.is_stopped);
    let diagram = if travels { motion::without_later_failures(diagram) } else { diagram };
    let at = (scene.path.request.trace, cursor.step, travels);
    let moving = use_motion(at, (at, diagram.clone()), |((trace, step, travelled), before), _| {
        let is_first = cursor.screen == Screen::Phase(trace::Phase::Request);
        match () {
            () if !travels || position.is_some() || vertical || compact && *show_panel => Vec::new(),
            () if *trace == at.0 && *step < cursor.step => {
                motion::frames(&motion::without_later_failures(before.clone()), &diagram)
            }
            () if is_first && (*trace != at.0 || !travelled) => {
                let start = Diagram::of(&scene.path, &scene.cluster, Cursor::default(), kms);
                motion::frames(&motion::without_later_failures(start), &diagram)
            }
            () => Vec::new(),
        }
    });
    let layout = geometry::Layout::of(&diagram, spare);
    let layer =
        |hops| html! { <TokenLayer path={scene.path.clone()} diagram={diagram.clone()} {layout} {hops} /> };
    let tokens = match &moving {
        Some(moving) => moving.stage(layer(moving.frame().hops.clone())),
        None => layer(Vec::new()),
    };
    let diagram = moving.map_or(diagram, |moving| moving.frame().diagram.clone());
    let height = if vertical || compact { size.height } else { size.height - top_height };
    let detail = (has_panel && (!compact || *show_panel)).then(|| match cursor.screen {
        Screen::Client => html! { <ClientPanel scene={scene.clone()} /> },
        _ => html! { <Panel scene={scene.clone()} size={Size { height, ..size }} {vertical} {scale} /> },
    });
    let holds = props.holds.iter().map(|held| hold_bar(&scene.ui, held));
    let drawing =
        match Reach::of(t, scene.command.as_deref(), &scene.path.explanation, cursor.screen, &diagram) {
            Some(reach) => reach::figure(scene, &diagram, &reach, (!vertical).then(|| layout.style(scale))),
            None if vertical => html! { <StopList scene={scene.clone()} {diagram} {tokens} /> },
            None => html! { <DiagramView scene={scene.clone()} {diagram} {scale} {spare} {tokens} /> },
        };
    let figure = html! {
        if vertical { { for holds }{ drawing } } else { if !compact || !*show_panel { { drawing } }{ for holds } }
    };
    let step =
        cursor.step.filter(|_| cursor.screen != Screen::Client).map(|step| scene.path.steps.passed[step]);
    let switch = show_panel.setter();
    let gap = scene.command.as_ref().filter(|e| e.mark == CommandStatus::NotModelled).map(|_| "not-modelled");
    html! {
        <div
            class={classes!("overview", vertical.then_some("vertical"), compact.then_some("compact"), gap)}
            style={format!("--scale:{:.3}", scale.max(1.0))}
            data-step={step.map(|step| step.span.to_string())}
            data-stage={step.map(|step| step.stage.id())}
            data-phase={step.map(|step| step.phase.id())}
        >
            <ViewLayout ui={scene.ui.clone()} figure={move |_| figure.clone()} {detail} />
            if compact {
                <Seg
                    label={t.s(msg::VIEW_OVERVIEW)}
                    options={vec![AttrValue::from(t.s(msg::OVERVIEW_DIAGRAM)), t.s(msg::OVERVIEW_PAYLOAD).into()]}
                    chosen={usize::from(*show_panel)}
                    choose={move |i| switch.set(i == 1)}
                />
            }
        </div>
    }
}

/// Shows an active hold, with the request that waits at it.
pub fn hold_bar(ui: &Ui, held: &Held) -> Html {
    let t = ui.t;
    html! {
        <div class="hold-bar" data-cell="held">
            <b>{ say!(t, msg::HOLD_AT, stage = held.stage.name()) }</b>
            if let Some(process) = &held.process { <span lang="en">{ process }</span> }
            <span class="mono cut" lang="en">{ held.waiting.first().map(ToString::to_string) }</span>
            <span class="spacer" />
            <button class="button small" data-do="release" onclick={ui.on(held.release())}>
                { t.s(msg::HOLD_RELEASE) }
            </button>
        </div>
    }
}
