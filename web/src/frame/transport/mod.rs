//! The transport bar: Back, Play and Next for the followed request, the status line, and the cluster's clock.

mod breakpoints;

use i18n::{clock, msg};
use protocol::query::Stride;
use web_sys::{HtmlElement, HtmlSelectElement};
use yew::prelude::*;

use self::breakpoints::Breakpoints;
use crate::actions::primary;
use crate::actions::step;
use crate::components::learn_link;
use crate::components::popover::use_popover;
use crate::dom;
use crate::state::frame::FrameAction;
use crate::state::frame::transport;
use crate::state::frame::transport::primary::Primary;
use crate::state::frame::transport::status::{self, Tone};
use crate::state::learn::catalog::ILLUSTRATED;
use crate::state::session::{Lifecycle, Session};
use crate::state::stepper::StepperAction;
use crate::state::view::View;
use crate::store::Handle;
use crate::ui::{Icon, Seg, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub session: Handle<Session>,
    pub view: Handle<View>,
}

impl Props {
    fn on_click(&self, action: fn(&Ui, &Session, &View)) -> Callback<MouseEvent> {
        let (ui, session, view) = (self.ui.clone(), self.session.clone(), self.view.clone());
        Callback::from(move |_| action(&ui, &session, &view))
    }
}

#[component(Transport)]
pub fn transport(props: &Props) -> Html {
    let (t, s, v) = (props.ui.t, &*props.session, &*props.view);
    let (action, status) = (Primary::of(s, v), status::status(t, s, v, props.ui.in_incident()));
    let (playing, running) = (v.stepper.playing, !s.paused());
    let tone = match status.tone {
        Tone::Present | Tone::Idle => None,
        Tone::Past => Some("past"),
        Tone::Failure => Some("bad"),
    };
    let can_play = !s.path.steps.passed.is_empty()
        || transport::steps_by_message(s, v)
        || transport::write_cursor(v).is_some();
    let is_announced = s.trace().is_some() && status.tone != Tone::Idle || !s.in_real_time();
    let has_steps = transport::has_steps(s, v);
    // The start screen's button gives way to the one here, and takes the focus with it.
    let was_at_start = use_mut_ref(|| false);
    use_effect_with(transport::start_screen_has_primary(s, v), move |is_at_start| {
        let has_left = was_at_start.replace(*is_at_start) && !is_at_start;
        if has_left && has_steps && (dom::exists(".start-buttons :focus") || !dom::exists("body :focus")) {
            dom::focus_primary();
        }
    });
    let embedded = *use_memo((), |()| crate::host::embedded());
    let toggle = t.s(if running { msg::CLOCK_PAUSE } else { msg::DO_RESUME });
    html! {
        <section
            class={classes!("transport", (!has_steps).then_some("only-clock"))}
            aria-label={t.s(msg::TRANSPORT_LABEL)}
        >
            if has_steps {
                <button
                    class="button"
                    data-do="back"
                    disabled={!transport::can_go_back(s, v)}
                    onclick={props.on_click(step::back)}
                >
                    { icon(Icon::ChevronLeft) }
                    <span>{ t.s(msg::TRANSPORT_BACK) }</span>
                </button>
                <button
                    class="button"
                    data-do="play"
                    disabled={!can_play}
                    onclick={props.on_click(step::toggle_play)}
                >
                    { icon(if playing { Icon::Pause } else { Icon::Play }) }
                    <span>{ t.s(if playing { msg::TRANSPORT_PAUSE } else { msg::TRANSPORT_PLAY }) }</span>
                </button>
                // Not `disabled` during a step, which would take the keyboard focus away.
                <button
                    class="button primary"
                    id="primary"
                    disabled={action.is_disabled() && !action.is_waiting()}
                    aria-disabled={action.is_disabled().to_string()}
                    onclick={props.on_click(primary::press)}
                >
                    { action.label(t, s, v) }
                    if action.is_step() { { icon(Icon::ChevronRight) } }
                </button>
            }
            <div
                class={classes!("status", tone, status.is_long().then_some("long"))}
                data-cell="now"
                aria-live={if is_announced { "polite" } else { "off" }}
            >
                <p title={status.text.clone()}>
                    if !status.label.is_empty() { <b>{ status.label }</b>{ " " } }
                    <span>{ status.text }</span>
                </p>
                if !s.has_cluster() && s.download.error.is_none() {
                    <progress
                        max="100"
                        value={s.download.percent.to_string()}
                        aria-label={t.s(msg::NOW_LOADING)}
                    />
                }
                if matches!(s.lifecycle, Lifecycle::Rewinding { .. }) {
                    <p class="late">{ t.s(msg::NOW_REWINDING) }</p>
                }
            </div>
            if s.lifecycle == Lifecycle::Loading && !embedded {
                { learn_link::to_answer(&props.ui, ILLUSTRATED, t.s(msg::FIRST_READ).into()) }
            } else {
                { super::availability::button(&props.ui, &s.cluster.availability) }
                <button
                    class="button quiet clock"
                    data-do={if running { "pause" } else { "run" }}
                    title={toggle}
                    disabled={!s.has_cluster()}
                    onclick={props.on_click(step::toggle_run)}
                >
                    { icon(if running { Icon::CirclePause } else { Icon::CirclePlay }) }
                    <span class={has_steps.then_some("visually-hidden")}>{ toggle }</span>
                    <span class="mono time">{ clock(s.progress.now).0 }</span>
                </button>
                <Options ui={props.ui.clone()} session={props.session.clone()} view={props.view.clone()} />
                <button
                    class="button quiet"
                    data-do="timeline"
                    aria-expanded={v.frame.timeline.to_string()}
                    onclick={props.ui.on_frame(FrameAction::ToggleTimeline)}
                >
                    <span>{ t.s(msg::TIMELINE_TITLE) }</span>
                    { icon(if v.frame.timeline { Icon::ChevronDown } else { Icon::ChevronUp }) }
                </button>
            }
        </section>
    }
}

/// The stepping options, the speed of virtual time and the breakpoints.
#[component(Options)]
fn options(props: &Props) -> Html {
    let (t, s, v) = (props.ui.t, &*props.session, &*props.view);
    let (root, button) = (use_node_ref(), use_node_ref());
    let open = use_popover(&root);
    let strides = [(Stride::Phase, msg::STRIDE_PHASE), (Stride::Stage, msg::STRIDE_STAGE)];
    let chosen = usize::from(v.stepper.stride == Stride::Stage);
    let ui = props.ui.clone();
    let choose = Callback::from(move |i: usize| ui.stepper(StepperAction::Stride(strides[i].0)));
    let (ui, session) = (props.ui.clone(), props.session.clone());
    let set_speed = move |e: Event| {
        if let Ok(speed) = e.target_unchecked_into::<HtmlSelectElement>().value().parse() {
            step::speed(&ui, &session, speed);
        }
    };
    let onkeydown = {
        let (open, button) = (open.clone(), button.clone());
        move |e: KeyboardEvent| {
            if e.key() == "Escape" && *open {
                e.prevent_default();
                open.set(false);
                let _ = button.cast::<HtmlElement>().map(|button| button.focus());
            }
        }
    };
    let toggle = open.clone();
    let by_message = transport::steps_by_message(s, v);
    let by_write = transport::write_cursor(v).is_some();
    let stride = if !transport::has_steps(s, v) {
        msg::CLOCK_OPTIONS
    } else if by_message {
        msg::STRIDE_MESSAGE
    } else if by_write {
        msg::STRIDE_WRITE
    } else {
        strides[chosen].1
    };
    let (time, fraction) = clock(s.progress.now);
    html! {
        <div class="step-options" ref={root} {onkeydown}>
            <button
                class="button quiet"
                ref={button}
                data-do="options"
                aria-expanded={open.to_string()}
                onclick={move |_| toggle.set(!*toggle)}
            >
                <span>{ t.s(stride) }</span>
                { icon(Icon::ChevronUp) }
            </button>
            if *open {
                <div class="popover">
                    if !by_message && !by_write {
                        <div class="row">
                            <span>{ t.s(msg::STRIDE_LABEL) }</span>
                            <span class="spacer" />
                            <Seg
                                label={t.s(msg::STRIDE_LABEL)}
                                options={strides.map(|(_, key)| AttrValue::from(t.s(key))).to_vec()}
                                {chosen}
                                {choose}
                            />
                        </div>
                    }
                    <label
                        class="row"
                    >
                        <input
                            type="checkbox"
                            data-do="step-commands"
                            checked={v.stepper.step_commands}
                            onclick={props.on_click(|ui, _, v| {
                                ui.stepper(StepperAction::StepCommands(!v.stepper.step_commands))
                            })}
                        />
                        { t.s(msg::STRIDE_COMMANDS) }
                    </label>
                    <label class="row">
                        <span>{ t.s(msg::CLOCK_SPEED) }</span>
                        <span class="spacer" />
                        <select autocomplete="off" class="speed" onchange={set_speed}>
                            for (speed, name) in step::SPEEDS.iter() {
                                <option value={speed.to_string()} selected={*speed == v.cluster.speed}>
                                    { *name }
                                </option>
                            }
                        </select>
                    </label>
                    <div class="row">
                        <span>{ t.s(msg::CLOCK_TIME) }</span>
                        <span class="mono">{ time }{ fraction }</span>
                        <span class="spacer" />
                        <button
                            class="button small"
                            data-do="previous-event"
                            aria-label={t.s(msg::TRANSPORT_EVENT_BACK)}
                            title={t.s(msg::TRANSPORT_EVENT_BACK)}
                            disabled={s.progress.event <= s.timeline.first}
                            onclick={props.on_click(|ui, s, _| step::previous_event(ui, s))}
                        >
                            { icon(Icon::ChevronLeft) }
                        </button>
                        <button
                            class="button small"
                            data-do="next-event"
                            aria-label={t.s(msg::TRANSPORT_EVENT_FORWARD)}
                            title={t.s(msg::TRANSPORT_EVENT_FORWARD)}
                            disabled={!s.has_cluster()}
                            onclick={props.on_click(|ui, _, _| step::next_event(ui))}
                        >
                            { icon(Icon::ChevronRight) }
                        </button>
                    </div>
                    <Breakpoints ui={props.ui.clone()} list={v.cluster.breakpoints.clone()} />
                </div>
            }
        </div>
    }
}
