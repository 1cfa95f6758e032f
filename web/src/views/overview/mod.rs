//! Overview: a diagram of the followed request's path, and the payload of its current step.

pub mod changes;
pub mod cluster_events;
mod diagram;
mod encodings;
mod envelope;
mod following;
mod geometry;
mod key;
mod layers;
mod members;
mod payload;
mod phase_button;
pub mod phases;
mod read;
mod ruler;
pub mod start;

use protocol::query::{ClientFilter, Cluster, Held, Path, Stride};
use trace::Phase;
use yew::prelude::*;

use self::diagram::Diagram;
use self::following::Following;
use self::payload::Payload;
use self::phase_button::{phase_button, stage_buttons};
use self::start::Start;
use crate::actions::hold;
use crate::components::size::Size;
use crate::query::{self, use_query};
use crate::state::Ptr;
use crate::state::stepper::{Cursor, Position, Stepper, StepperAction};
use crate::ui::{Seg, Ui};

/// Below this width the phases are a vertical list, in px.
const MIN_DIAGRAM_WIDTH: i32 = 900;
/// The payload needs this height to be shown together with the diagram, in px.
const MIN_PAYLOAD_HEIGHT: i32 = 160;
/// Below this height most of a payload is out of view, in px.
const CRAMPED_HEIGHT: i32 = 400;
const MAX_SCALE: f64 = 1.45;

/// The state that the parts of Overview draw.
#[derive(Clone, PartialEq)]
pub struct Scene {
    pub ui: Ui,
    pub path: Ptr<Path>,
    pub cluster: Ptr<Cluster>,
    pub stepper: Stepper,
    /// The followed request can be held or interrupted: it is in progress and the cluster is not in the past.
    pub live: bool,
    /// The speed at which the cluster resumes, in thousandths of real time.
    pub speed: u32,
}

impl Scene {
    fn cursor(&self) -> Cursor {
        self.stepper.cursor(&self.path)
    }

    /// Returns the phase of the current step.
    fn phase(&self) -> Option<Phase> {
        Some(self.path.steps.passed[self.cursor().step?].phase)
    }

    /// Returns the phases of the diagram.
    fn phases(&self) -> Vec<Phase> {
        phases::of(&self.path, self.phase().unwrap_or_default())
    }

    /// Returns the phase whose box is current.
    fn current_box(&self) -> Option<Phase> {
        Some(phases::box_of(&self.phases(), self.phase()?))
    }

    /// Returns the phase whose stages are listed.
    fn expanded(&self) -> Option<Phase> {
        let chosen = self.stepper.expanded.filter(|phase| self.phases().contains(phase));
        if self.stepper.stride == Stride::Stage { self.current_box().or(chosen) } else { chosen }
    }

    /// Reports whether a stage was selected by a click or by a lesson, not by stepping.
    fn stage_selected(&self) -> bool {
        matches!(self.stepper.position(&self.path), Position::Stage(_) | Position::Span(_))
    }

    /// Returns a click handler that selects a position in this request.
    fn go(&self, position: Position) -> Callback<MouseEvent> {
        let (ui, trace) = (self.ui.clone(), self.path.request.trace);
        Callback::from(move |_| ui.stepper(StepperAction::Go(Some(trace), position)))
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
    pub holds: Vec<Held>,
    pub size: Size,
}

#[component(Overview)]
pub fn overview(props: &Props) -> Html {
    let (scene, size) = (&props.scene, props.size);
    let (t, cursor) = (scene.ui.t, scene.cursor());
    let detail = use_query(cursor.span.map(|span| query::stage(scene.path.request.trace, span))).found();
    let user_requests = use_query(Some(query::user_requests())).found().unwrap_or_default();
    let component_writes =
        use_query(Some(query::writes(8, ClientFilter::Components))).found().unwrap_or_default();
    let vertical = size.width < MIN_DIAGRAM_WIDTH;
    let scale = (f64::from(size.width) / geometry::WIDTH)
        .min(f64::from(size.height) / 2.0 / geometry::HEIGHT)
        .clamp(1.0, MAX_SCALE);
    let scale = scale.min(f64::from(size.width) / geometry::WIDTH);
    let diagram_height = (geometry::HEIGHT * scale) as i32;
    let compact = !vertical && size.height - diagram_height < MIN_PAYLOAD_HEIGHT;
    // With space for only one of them, a selected stage is shown by its payload.
    let stage_selected = scene.stage_selected();
    let show_payload = use_state_eq(|| stage_selected);
    use_effect_with(stage_selected, {
        let show_payload = show_payload.setter();
        move |selected| show_payload.set(*selected)
    });
    use_effect_with((vertical, cursor.span), |(vertical, _)| {
        if *vertical {
            crate::keys::reveal(".phase.current");
        }
    });

    // A lesson selects a stage and a field. In its small subject area they have to be scrolled into view.
    let loaded = detail.as_ref().map(|detail| detail.span.span);
    let cramped = stage_selected && size.height < CRAMPED_HEIGHT;
    use_effect_with(loaded.filter(|_| cramped), move |loaded| {
        if loaded.is_some() {
            if vertical {
                crate::keys::reveal(".payload .key-parts, .payload .panes");
            }
            crate::keys::reveal(".payload .err, .payload .yaml .highlighted, .payload .diffs .selr");
        }
    });

    let payload_height = if vertical || compact { size.height } else { size.height - diagram_height };
    let payload = if cursor.step.is_some() || cursor.missing.is_some() {
        html! { <Payload scene={scene.clone()} {detail} size={Size { height: payload_height, ..size }} /> }
    } else {
        html! { <Start ui={scene.ui.clone()} /> }
    };
    let following = html! {
        <Following
            ui={scene.ui.clone()}
            shown={scene.path.request.clone()}
            {user_requests}
            {component_writes}
        />
    };
    let holds = props.holds.iter().map(|held| hold_bar(&scene.ui, held));
    let step = cursor.step.map(|step| scene.path.steps.passed[step]);
    let switch = show_payload.setter();
    html! {
        <div
            class={classes!("overview", vertical.then_some("vertical"), compact.then_some("compact"))}
            data-step={step.map(|step| step.span.to_string())}
            data-stage={step.map(|step| step.stage.id())}
            data-phase={step.map(|step| step.phase.id())}
        >
            if vertical {
                <div class="scroll fill">
                    { following }
                    { for holds }
                    if scene.current_box().is_none() { { payload.clone() } }
                    <ol>
                        { for scene.phases().into_iter().map(|phase| html! {
                        <li>{ phase_button(scene, phase, None) }
                            if scene.expanded() == Some(phase) { { stage_buttons(scene, phase) } }
                            if scene.current_box() == Some(phase) { { payload.clone() } }</li>
                    }) }
                    </ol>
                </div>
            } else {
                if !compact || !*show_payload {
                    <Diagram scene={scene.clone()} {scale} pointer={!compact}>{ following }</Diagram>
                }
                { for holds }
                if !compact || *show_payload {
                    { payload }
                }
                if compact {
                    <Seg
                        label={t.s("view.overview")}
                        options={vec![AttrValue::from(t.s("overview.diagram")), t.s("overview.payload").into()]}
                        chosen={usize::from(*show_payload)}
                        choose={move |i| switch.set(i == 1)}
                    />
                }
            }
        </div>
    }
}

/// Shows an active hold, with the request that waits at it.
fn hold_bar(ui: &Ui, held: &Held) -> Html {
    let (t, release) = (ui.t, held.clone());
    html! {
        <div class="hold-bar" data-cell="held">
            <b>{ t.f("hold.at", &[("stage", held.stage.name().into())]) }</b>
            if let Some(process) = &held.process { <span lang="en">{ process }</span> }
            <span class="mono cut" lang="en">{ held.waiting.first().map(ToString::to_string) }</span>
            <span class="sp" />
            <button class="btn sm" data-do="release" onclick={move |_| hold::release(&release)}>
                { t.s("hold.release") }
            </button>
        </div>
    }
}
