//! The property that every component gets, and small shared components and helpers.

use yew::prelude::*;

use crate::state::components::api_server::SelectedServer;
use crate::state::frame::FrameAction;
use crate::state::session::{Guidance, SessionAction};
use crate::state::stepper::StepperAction;
use crate::state::view::ViewAction;
use crate::store::{Dispatcher, HighlightDispatcher};
use i18n::{T, msg};

/// The translations and the dispatchers. It changes only with the language, the selected API server and the lesson.
#[derive(Clone, PartialEq)]
pub struct Ui {
    pub t: T,
    pub server: SelectedServer,
    pub guidance: Guidance,
    pub view: Dispatcher<ViewAction>,
    pub highlight: HighlightDispatcher,
    pub session: Dispatcher<SessionAction>,
}

impl Ui {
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

    /// Changes the frame.
    pub fn frame(&self, action: FrameAction) {
        self.view.dispatch(ViewAction::Frame(action));
    }

    /// Changes the position in the followed request, or the stepping options.
    pub fn stepper(&self, action: StepperAction) {
        self.view.dispatch(ViewAction::Stepper(action));
    }

    /// Returns a click handler that changes the frame.
    pub fn on_frame(&self, action: FrameAction) -> Callback<MouseEvent> {
        let ui = self.clone();
        Callback::from(move |_| ui.frame(action))
    }
}

/// Renders a 16 × 16 line icon.
pub fn icon(name: &str) -> Html {
    let d = match name {
        "first" => "M3 3v10M13 3 7 8l6 5z",
        "back" => "M11 3 5 8l6 5z",
        "run" => "M4 2.5 13 8l-9 5.5z",
        "pause" => "M5 3v10M11 3v10",
        "clock-run" => "M1 8a7 7 0 1 0 14 0A7 7 0 1 0 1 8M6.5 5.5 10.5 8l-4 2.5z",
        "clock-pause" => "M1 8a7 7 0 1 0 14 0A7 7 0 1 0 1 8M6.5 5.5v5M9.5 5.5v5",
        "forward" => "M5 3l6 5-6 5z",
        "last" => "M13 3v10M3 3l6 5-6 5z",
        "widen" => "M2 8h12M5 5 2 8l3 3M11 5l3 3-3 3",
        "left" => "M10 3.5 5.5 8l4.5 4.5",
        "right" => "M6 3.5 10.5 8 6 12.5",
        "down" => "M4.5 6.5 8 10l3.5-3.5",
        "up" => "M4.5 9.5 8 6l3.5 3.5",
        "rename" => "M3 13l.8-3L11 2.8 13.2 5 6 12.2zM9.5 4.3l2.2 2.2",
        "download" => "M8 2.5v8M4.5 7 8 10.5 11.5 7M3 13.5h10",
        "delete" => "M2.5 4.5h11M6 4.5v-2h4v2M4 4.5l.7 9h6.6l.7-9",
        "plus" => "M8 3.5v9M3.5 8h9",
        "light" => {
            "M8 1v1.5M8 13.5V15M1 8h1.5M13.5 8H15M3 3l1 1M12 12l1 1M3 13l1-1M12 4l1-1M5 8a3 3 0 1 0 6 0 3 3 0 1 0-6 0"
        }
        "cross" => "M4 4l8 8M12 4l-8 8",
        "check" => "M3 8.5 6.5 12 13 4.5",
        "pulse" => "M1.5 8.5h3L6.5 3l3 10 2-4.5h3",
        "warning" => "M8 2 14.5 13.5h-13zM8 6.5v3M8 11v1",
        "lock" => "M4 7h8v6H4zM5.5 7V5a2.5 2.5 0 0 1 5 0v2",
        _ => "",
    };
    html! { <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={d} /></svg> }
}

/// Renders the logo.
pub fn logo() -> Html {
    html! {
        <svg width="20" height="20" viewBox="0 0 20 20" aria-hidden="true">
            <path d="M2 4.5h5.5v11H18" fill="none" stroke="currentColor" stroke-width="2" />
            <rect x="12" y="2.5" width="6" height="4" fill="var(--now)" />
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

/// Switches the current view between drawings and tables of the same data.
#[derive(Properties, PartialEq)]
pub struct TableToggleProps {
    pub ui: Ui,
    pub table: bool,
}

#[component(TableToggle)]
pub fn table_toggle(props: &TableToggleProps) -> Html {
    let t = props.ui.t;
    let view = props.ui.view.clone();
    let choose = Callback::from(move |i| view.dispatch(ViewAction::Table(i == 1)));
    let options: Vec<AttrValue> = vec![t.s(msg::TWIN_DRAWING).into(), t.s(msg::TWIN_TABLE).into()];
    html! { <Seg label={t.s(msg::TWIN_LABEL)} {options} chosen={usize::from(props.table)} {choose} /> }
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
