//! The view's footer: Back, Play and Next, the current step, and the *Stepping* menu.

mod breakpoints;

use i18n::{clock, msg};
use protocol::ViewKind;
use protocol::query::Stride;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use self::breakpoints::Breakpoints;
use crate::components::learn_link;
use crate::components::popover::{MenuHandle, use_menu};
use crate::dom;
use crate::state::frame::transport;
use crate::state::frame::transport::position::{Position, position};
use crate::state::frame::transport::primary::Primary;
use crate::state::learn::catalog::ILLUSTRATED;
use crate::state::page::SteppingIntent;
use crate::state::session::Lifecycle;
use crate::state::stepper::StepperAction;
use crate::ui::{Icon, PageProps, Seg, icon};

/// Renders the footer, if there is something to step through.
#[component(Transport)]
pub fn transport(props: &PageProps) -> Html {
    let (t, s, v) = (props.ui.t, &*props.session, &*props.view);
    let (action, playing) = (Primary::of(s, v), v.stepper.playing);
    let can_play = !s.path.steps.passed.is_empty()
        || transport::steps_by_message(s, v)
        || transport::write_cursor(v).is_some();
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
    if s.lifecycle == Lifecycle::Loading && s.download.error.is_none() {
        return html! {
            <p class="loading">
                <progress
                    max="100"
                    value={s.download.percent.to_string()}
                    aria-label={t.s(msg::NOW_LOADING)}
                />
                if !embedded { { learn_link::to_answer(&props.ui, ILLUSTRATED, t.s(msg::FIRST_READ).into()) } }
            </p>
        };
    }
    if !has_steps {
        return Html::default();
    }
    let Position { label, text, failed } = position(t, s, v).unwrap_or_default();
    html! {
        <section class="card-foot transport" id="region-transport" aria-label={t.s(msg::TRANSPORT_LABEL)}>
            <button
                class="button"
                data-do="back"
                disabled={!transport::can_go_back(s, v)}
                onclick={props.ui.on(SteppingIntent::Back)}
            >
                { icon(Icon::ChevronLeft) }
                <span>{ t.s(msg::TRANSPORT_BACK) }</span>
            </button>
            <button
                class="button"
                data-do="play"
                disabled={!can_play}
                onclick={props.ui.on(SteppingIntent::TogglePlay)}
            >
                { icon(if playing { Icon::Pause } else { Icon::Play }) }
                <span>{ t.s(if playing { msg::TRANSPORT_STOP } else { msg::TRANSPORT_PLAY }) }</span>
            </button>
            // Not `disabled` during a step, which would take the keyboard focus away.
            <button
                class="button primary"
                id="primary"
                disabled={action.is_disabled() && !action.is_waiting()}
                aria-disabled={action.is_disabled().to_string()}
                onclick={props.ui.on(SteppingIntent::Primary)}
            >
                { action.label(t, s, v) }
                if action.is_step() { { icon(Icon::ChevronRight) } }
            </button>
            <p class={classes!("position", failed.then_some("failed"))} data-cell="now" aria-live="polite">
                <span>{ label }</span>
                { " " }
                // Overview's text only names an object. Elsewhere it is a sentence, which needs a line of its own.
                <span class={(v.view_kind != ViewKind::Overview).then_some("sentence")}>{ text }</span>
            </p>
            <Options ui={props.ui.clone()} session={props.session.clone()} view={props.view.clone()} />
            if s.paused() && !matches!(action, Primary::Resume | Primary::ScenarioResume) {
                <button class="button" data-do="run" onclick={props.ui.on(SteppingIntent::Resume)}>
                    { t.s(msg::DO_RESUME) }
                </button>
            }
        </section>
    }
}

/// The size of a step, the speed of virtual time and the breakpoints.
#[component(Options)]
fn options(props: &PageProps) -> Html {
    let (t, s, v) = (props.ui.t, &*props.session, &*props.view);
    let MenuHandle { root, button, open, onkeydown, .. } = use_menu(".step-options > button");
    let strides = [(Stride::Phase, msg::STRIDE_PHASE), (Stride::Stage, msg::STRIDE_STAGE)];
    let chosen = usize::from(v.stepper.stride == Stride::Stage);
    let ui = props.ui.clone();
    let choose = Callback::from(move |i: usize| ui.dispatch(StepperAction::Stride(strides[i].0)));
    let ui = props.ui.clone();
    let set_speed = move |e: Event| {
        if let Ok(speed) = e.target_unchecked_into::<HtmlSelectElement>().value().parse() {
            ui.dispatch(SteppingIntent::Speed(speed));
        }
    };
    let by_message = transport::steps_by_message(s, v);
    let by_write = transport::write_cursor(v).is_some();
    let (time, fraction) = clock(s.progress.now);
    let label = html! { <><span>{ t.s(msg::TRANSPORT_LABEL) }</span>{ icon(Icon::ChevronUp) }</> };
    html! {
        <div class="step-options" ref={root} {onkeydown}>
            { button.render("button quiet", "options", label) }
            if open {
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
                            onclick={props.ui.on(StepperAction::StepCommands(!v.stepper.step_commands))}
                        />
                        { t.s(msg::STRIDE_COMMANDS) }
                    </label>
                    <label class="row">
                        <span>{ t.s(msg::CLOCK_SPEED) }</span>
                        <span class="spacer" />
                        <select autocomplete="off" class="speed" onchange={set_speed}>
                            for (speed, name) in transport::SPEEDS {
                                <option value={speed.to_string()} selected={speed == v.cluster.speed}>
                                    { name }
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
                            onclick={props.ui.on(SteppingIntent::PreviousEvent)}
                        >
                            { icon(Icon::ChevronLeft) }
                        </button>
                        <button
                            class="button small"
                            data-do="next-event"
                            aria-label={t.s(msg::TRANSPORT_EVENT_FORWARD)}
                            title={t.s(msg::TRANSPORT_EVENT_FORWARD)}
                            disabled={!s.has_cluster()}
                            onclick={props.ui.on(SteppingIntent::NextEvent)}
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
