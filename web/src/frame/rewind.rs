//! The slider that rewinds the cluster. It has a mark for each of the user's commands and faults.

use i18n::{clock, msg};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::state::frame::rewind::{Slider, action_name};
use crate::state::page::SteppingIntent;
use crate::state::session::Session;
use crate::store::Handle;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub session: Handle<Session>,
}

#[component(Rewind)]
pub fn rewind(Props { ui, session }: &Props) -> Html {
    let (t, slider) = (ui.t, Slider::new(&session.timeline));
    // The cluster moves only when the thumb is released.
    let dragged = use_state_eq(|| None::<u64>);
    let position = dragged.unwrap_or_else(|| slider.position(session.target_event()));
    let value = |e: &Event| e.target_unchecked_into::<HtmlInputElement>().value().parse().ok();
    let (on_drag, on_release, on_blur) = (dragged.setter(), dragged.setter(), dragged.setter());
    let (latest, dispatcher) = (session.clone(), ui.dispatcher.clone());
    let onchange = move |e: Event| {
        let event = value(&e).map(|position| Slider::new(&latest.timeline).event(position));
        event.into_iter().for_each(|event| dispatcher.dispatch(SteppingIntent::ShowMoment(event)));
        on_release.set(None);
    };
    let moment = slider.describe(t, position);
    html! {
        <div class="rewind">
            <label for="rewind">{ t.s(msg::REWIND_TITLE) }</label>
            <div>
                <input
                    type="range"
                    id="rewind"
                    autocomplete="off"
                    max={slider.end().to_string()}
                    value={position.to_string()}
                    aria-valuetext={moment.clone()}
                    disabled={!session.is_usable()}
                    oninput={move |e: InputEvent| on_drag.set(value(&e))}
                    onblur={move |_| on_blur.set(None)}
                    {onchange}
                />
                for (at, input) in slider.actions() {
                    <i
                        style={format!("--at:{}", at as f64 / slider.end().max(1) as f64)}
                        title={action_name(t, input)}
                    />
                }
            </div>
            <span class="mono label" title={t.s(msg::CLOCK_TIME)}>{ clock(session.progress.now).0 }</span>
            <span class="label cut" aria-hidden="true">{ moment }</span>
        </div>
    }
}
