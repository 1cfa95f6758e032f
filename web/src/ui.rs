//! The property that every component gets, and small shared components and helpers.

use yew::prelude::*;

use crate::state::components::api_server::SelectedServer;
pub use crate::state::components::icon::Icon;
use crate::state::frame::parts::ViewParts;
use crate::state::learn::Guidance;
use crate::state::page::Message;
use crate::state::session::Session;
use crate::state::view::{View, ViewAction};
use crate::store::{Dispatcher, Handle};
use i18n::T;

/// The translations and the dispatcher. It changes only with the language, the API server and who uses the view.
#[derive(Clone, PartialEq)]
pub struct Ui {
    pub t: T,
    pub server: SelectedServer,
    pub guidance: Guidance,
    /// What is asked of the current view.
    pub parts: ViewParts,
    pub dispatcher: Dispatcher,
}

/// The properties of a component that needs nothing but the [`Ui`].
#[derive(Properties, PartialEq)]
pub struct UiProps {
    pub ui: Ui,
}

/// The properties of a component that reads the whole state, and so renders whenever that changes.
#[derive(Properties, PartialEq)]
pub struct PageProps {
    pub ui: Ui,
    pub session: Handle<Session>,
    pub view: Handle<View>,
}

impl Ui {
    /// Sends a message to the page.
    pub fn dispatch(&self, message: impl Into<Message>) {
        self.dispatcher.dispatch(message);
    }

    /// Returns an event handler that sends a message.
    pub fn on<E>(&self, message: impl Into<Message> + Clone + 'static) -> Callback<E> {
        let dispatcher = self.dispatcher.clone();
        Callback::from(move |_| dispatcher.dispatch(message.clone()))
    }

    /// Returns an event handler that applies several actions, in order.
    pub fn on_each<E, const N: usize>(&self, actions: [ViewAction; N]) -> Callback<E> {
        let dispatcher = self.dispatcher.clone();
        Callback::from(move |_| actions.iter().for_each(|action| dispatcher.dispatch(action.clone())))
    }

    /// Reports whether a lesson is running.
    pub fn in_lesson(&self) -> bool {
        self.guidance != Guidance::Free
    }

    /// Reports whether the learner is to do a task without a button that does it.
    pub fn in_challenge(&self) -> bool {
        matches!(self.guidance, Guidance::Challenge | Guidance::Incident)
    }

    /// Reports whether the learner is to find the cause of a fault.
    pub fn in_incident(&self) -> bool {
        self.guidance == Guidance::Incident
    }
}

/// Renders an icon, which screen readers skip.
pub fn icon(icon: Icon) -> Html {
    html! { <i class="icon" data-icon={icon.name()} aria-hidden="true" /> }
}

/// Renders the logo.
pub fn logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 24 24" aria-hidden="true">
            <rect width="24" height="24" rx="6" />
            <path d="M5 7.5h5v9h9" />
            <rect x="13.5" y="5.5" width="5.5" height="4" rx="1.5" />
        </svg>
    }
}

/// A group of buttons of which one is pressed. Arrow keys move within it.
#[derive(Properties, PartialEq)]
pub struct SegProps {
    pub label: AttrValue,
    pub options: Vec<AttrValue>,
    pub chosen: usize,
    pub choose: Callback<usize>,
}

#[component(Seg)]
pub fn seg(props: &SegProps) -> Html {
    let count = props.options.len();
    let keys = {
        let (choose, chosen) = (props.choose.clone(), props.chosen);
        Callback::from(move |e: KeyboardEvent| {
            let next = match e.key().as_str() {
                "ArrowRight" => (chosen + 1) % count,
                "ArrowLeft" => (chosen + count - 1) % count,
                _ => return,
            };
            e.prevent_default();
            choose.emit(next);
            // The chosen button is the group's tab stop.
            if let Some(group) = e.target_dyn_into::<web_sys::Element>().and_then(|b| b.parent_element())
                && let Some(button) = group.children().item(next as u32)
            {
                let _ = wasm_bindgen::JsCast::unchecked_into::<web_sys::HtmlElement>(button).focus();
            }
        })
    };
    html! {
        <span class="segmented" role="group" aria-label={props.label.clone()} onkeydown={keys}>
            { for props.options.iter().enumerate().map(|(i, option)| {
                let choose = props.choose.clone();
                html! {
                    <button type="button" aria-pressed={(i == props.chosen).to_string()}
                        tabindex={if i == props.chosen { "0" } else { "-1" }}
                        onclick={Callback::from(move |_| choose.emit(i))}>{ option.clone() }</button>
                }
            }) }
        </span>
    }
}

/// Returns the value of the input or textarea that an event is from.
pub fn typed(e: &InputEvent) -> String {
    let value = e.target().and_then(|field| js_sys::Reflect::get(&field, &"value".into()).ok());
    value.and_then(|v| v.as_string()).unwrap_or_default()
}

/// Formats bytes as in `6b 38 73 00`.
pub fn hex_text(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().join(" ")
}
