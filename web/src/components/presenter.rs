//! Presenter mode: the full screen, and the bar at its top.

use gloo::events::EventListener;
use gloo::utils::document;
use i18n::{Msg, T, msg, say};
use yew::prelude::*;

use super::lesson::text::plain;
use crate::host;
use crate::state::page::SlideIntent;
use crate::state::teach::slides::Show;
use crate::state::view::frame::FrameAction;
use crate::ui::{Icon, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// The cluster's status.
    pub children: Html,
    /// The presentation, if there is one and not only a view.
    pub show: Option<Show>,
    /// Whether the presenter needs the bar, because the cues are on or the script has been left.
    pub is_needed: bool,
    /// Without one, the last command of the selected terminal.
    pub command: Option<String>,
}

/// Renders the keys of presenter mode. Some are only for slides.
pub fn keys(t: T, has_slides: bool) -> Html {
    let of_slides = [("B", msg::PRESENT_KEY_BLANK), ("N", msg::PRESENT_KEY_CUES)];
    let all = [
        ("→", if has_slides { msg::PRESENT_KEY_FORWARD } else { msg::PRESENT_KEY_STEP }),
        ("←", msg::PRESENT_KEY_BACK),
        ("+ −", msg::PRESENT_KEY_SIZE),
        ("1–9", msg::PRESENT_KEY_VIEWS),
        ("`", msg::PRESENT_KEY_TERMINAL),
    ];
    html! {
        <ul class="plain presenter-keys">
            for (key, name) in all.into_iter().chain(of_slides.into_iter().filter(|_| has_slides)) {
                <li><kbd>{ key }</kbd>{ " " }{ t.s(name) }</li>
            }
        </ul>
    }
}

/// Names the step of the slide on screen, unless there is only one.
pub fn place(t: T, show: &Show) -> String {
    match (show.slide().step + 1, show.deck.steps) {
        (n, all) if n > all => t.s(msg::LESSON_RECAP).into(),
        (_, 1) => String::new(),
        (n, all) => say!(t, msg::LESSON_AT, n, all),
    }
}

/// Keeps the page in full screen while it is mounted. If the browser refuses, presenter mode fills the window instead.
#[component(Presenter)]
pub fn presenter(props: &Props) -> Html {
    let (ui, t) = (props.ui.clone(), props.ui.t);
    use_effect_with((), move |()| {
        // An embedded presentation stays in its frame, and leaves the focus to the page around it.
        if !host::embedded() {
            host::request_fullscreen();
            crate::dom::focus("#region-main");
        }
        // In full screen the browser handles Esc itself.
        let listener = EventListener::new(&document(), "fullscreenchange", move |_| {
            if document().fullscreen_element().is_none() {
                ui.dispatch(FrameAction::Present(false));
            }
        });
        move || {
            drop(listener);
            if document().fullscreen_element().is_some() {
                document().exit_fullscreen();
            }
        }
    });
    let turn = |name: &'static str, label: Msg, picture: Icon, intent: SlideIntent| {
        html! {
            <button
                class="button quiet small"
                data-do={name}
                aria-label={t.s(label)}
                onclick={props.ui.on(intent)}
            >
                { icon(picture) }
            </button>
        }
    };
    let is_quiet =
        props.show.as_ref().is_some_and(|show| show.index > 0) && !props.is_needed && !host::embedded();
    html! {
        <header class={classes!("presenter-bar", is_quiet.then_some("quiet"))}>
            if let Some(show) = &props.show {
                <h1 class="cut">{ plain(&show.deck.title) }</h1>
                <span class="dim-text nowrap" data-cell="place">{ place(t, show) }</span>
                <span class="spacer" />
                { turn("slide-back", msg::PRESENT_KEY_BACK, Icon::ChevronLeft, SlideIntent::Back) }
                { turn("slide-forward", msg::PRESENT_KEY_FORWARD, Icon::ChevronRight, SlideIntent::Forward) }
            } else {
                <h1 class="visually-hidden" lang="en">{ "etcdscope" }</h1>
                if let Some(command) = &props.command {
                    <code class="cut" lang="en">{ "$ " }{ command }</code>
                }
                <span
                    class="spacer"
                />
            }
            { props.children.clone() }
            if !host::embedded() {
                <button
                    class="button quiet small"
                    data-do="stop-presenting"
                    onclick={props.ui.on(FrameAction::Present(false))}
                >
                    { t.s(if props.show.is_some() { msg::PRESENT_LEAVE } else { msg::PRESENT_STOP }) }
                </button>
            }
        </header>
    }
}

#[derive(Properties, PartialEq)]
pub struct HintProps {
    pub t: T,
    /// Changes when the teacher does anything.
    pub activity: (protocol::ViewKind, i8, bool, Option<protocol::TraceId>),
}

/// Shows the keys from the entry into presenter mode until one of them is used.
#[component(KeyHint)]
pub fn key_hint(HintProps { t, activity }: &HintProps) -> Html {
    let (at_entry, is_used) = (use_memo((), |()| *activity), use_mut_ref(|| false));
    *is_used.borrow_mut() |= *at_entry != *activity;
    html! { if !*is_used.borrow() { <div class="notice left">{ keys(*t, false) }</div> } }
}
