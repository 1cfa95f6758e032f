//! Keyboard shortcuts. Keys that the focused widget uses are left to it, as are letters typed into a field or an input
//! method.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::window;
use protocol::ViewKind;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::{hook, use_effect_with, use_mut_ref};

use crate::dom::{exists, focus, next_region, press};
use crate::effects::terminals;
use crate::host;
use crate::state::components::field_footer;
use crate::state::frame::transport;
use crate::state::highlight::{Highlight, HighlightAction, parent, related};
use crate::state::inspected::Inspected;
use crate::state::learn::LearnPage;
use crate::state::page::{SlideIntent, SteppingIntent};
use crate::state::ptr::Ptr;
use crate::state::session::Session;
use crate::state::stepper::{StepperAction, StepperPosition};
use crate::state::view::frame::{FrameAction, Tab};
use crate::state::view::snapshot::{Snapshot, SnapshotAction};
use crate::state::view::{Panel, View, ViewAction};
use crate::state::views::keys::KeysAction;
use crate::store::Handle;
use crate::ui::Ui;

/// The keys that open the views, in the order of `ViewKind::ALL`. Any further view has none.
pub const VIEW_KEYS: [&str; 10] = ["1", "2", "3", "4", "5", "6", "7", "8", "9", "0"];

/// The state that shortcuts act on.
#[derive(Clone, PartialEq)]
pub struct Keys {
    pub ui: Ui,
    pub session: Handle<Session>,
    pub view: Handle<View>,
    pub inspected: Inspected,
    pub highlight: Ptr<RefCell<Highlight>>,
}

/// Whether the event's target is inside an element that matches `selector`.
fn within(e: &KeyboardEvent, selector: &str) -> bool {
    let Some(target) = e.target().and_then(|t| t.dyn_into::<Element>().ok()) else { return false };
    target.closest(selector).ok().flatten().is_some()
}

/// Whether the focused element accepts text.
fn typing(e: &KeyboardEvent) -> bool {
    within(e, "input,textarea,select,.xterm,.cm-editor")
}

/// Whether Space and Enter activate the focused element.
fn pressing(e: &KeyboardEvent) -> bool {
    within(e, "button,a,summary")
}

impl Keys {
    fn chosen(&self) -> Option<Rc<str>> {
        self.highlight.borrow().chosen().cloned()
    }

    /// Handles a key press that no widget has consumed.
    pub fn handle(&self, e: &KeyboardEvent) {
        if within(e, "dialog[open]") {
            return;
        }
        let command = e.ctrl_key() || e.meta_key();
        if let Some(file) = &self.view.cluster.snapshot {
            if !(command || e.alt_key() || e.is_composing() || e.default_prevented())
                && self.press_in_file(file, e)
            {
                e.prevent_default();
            }
            return;
        }
        if self.view.frame.presenting && !command && !e.alt_key() && self.turn_slide(e) {
            return e.prevent_default();
        }
        // A clicker's button for starting a slide show sends Esc and F5 in turn.
        let can_resume = !self.view.frame.presenting && self.session.slides.show.is_some();
        if can_resume && !command && !e.shift_key() && matches!(e.key().as_str(), "F5" | "PageDown") {
            self.ui.dispatch(FrameAction::Present(true));
            return e.prevent_default();
        }
        // The editor prevents the default line break, but leaves the shortcut to the page.
        if e.key() == "Enter" && command && !e.is_composing() && self.view.shows_view() {
            let has_primary = transport::has_steps(&self.session, &self.view)
                || transport::start_screen_has_primary(&self.session, &self.view);
            match within(e, ".cm-editor") {
                true if self.session.lesson.is_some() => _ = press(".file-buttons [data-do=apply]"),
                true => self.ui.dispatch(SteppingIntent::PrimaryInEditor),
                false if exists(".in-lesson") && !exists(".transport") => {
                    _ = press(".lesson .button.primary:enabled")
                }
                false if !has_primary => {}
                false => self.ui.dispatch(SteppingIntent::Primary),
            }
            e.prevent_default();
            return;
        }
        if e.is_composing() || e.default_prevented() {
            return;
        }
        if command && matches!(e.key().as_str(), "k" | "K") && !within(e, ".xterm") {
            self.ui.dispatch(FrameAction::Palette(!self.view.frame.palette));
            e.prevent_default();
            return;
        }
        if command && e.key() == "`" {
            let terms = &self.view.frame.terminals;
            self.terminal(terms.iter().position(|n| within(e, &format!("[data-term='{n}']"))));
            e.prevent_default();
            return;
        }
        if e.key() == "F6" {
            next_region(!e.shift_key());
            e.prevent_default();
            return;
        }
        // A terminal handles Escape itself, and a search field clears its text.
        if e.key() == "Escape" && !within(e, ".xterm, .search-field:not(:placeholder-shown)") {
            self.escape();
            return;
        }
        if self.view.teach.is_some() || typing(e) || command || e.alt_key() || e.key() == " " && pressing(e) {
            return;
        }
        // The first hour hides what these keys do, and a beginner who misses the terminal types them by accident.
        if exists(".app.focused") && e.key().chars().count() == 1 && e.key() != "?" {
            return;
        }
        // In Learn, the other keys scroll the text, and likewise in the list of commands.
        let navigates = VIEW_KEYS.iter().chain(&["l", "L", "?"]).any(|key| *key == e.key());
        let scrolls = self.view.learn.is_some() || within(e, ".commands:has(.command-list)");
        if (!scrolls || navigates) && self.press(&e.key(), e.shift_key()) {
            e.prevent_default();
        }
    }

    /// Runs a shortcut of an opened file, and returns whether there is one. None reaches the hidden cluster.
    fn press_in_file(&self, file: &Snapshot, e: &KeyboardEvent) -> bool {
        let ui = &self.ui;
        match e.key().as_str() {
            "F6" => next_region(!e.shift_key()),
            "Escape" if file.form.is_some() => ui.dispatch(SnapshotAction::Form(None)),
            "Escape" if self.chosen().is_some() => ui.dispatch(HighlightAction::Pin(None)),
            "Escape" if file.keys.at.or(file.keys.revision).is_some() => ui.dispatch(KeysAction::At(None)),
            _ if typing(e) => return false,
            "t" | "T" if file.view_kind == ViewKind::Keys => ui.dispatch(ViewAction::Table(!file.table)),
            key @ ("[" | "]" | "g" | "G" | "f" | "F" | "c" | "C") => return self.press(key, e.shift_key()),
            key => return VIEW_KEYS.contains(&key) && self.press(key, false),
        }
        true
    }

    /// Handles the keys of a presentation, and returns whether this is one. A clicker sends Page Down and Page Up,
    /// which also work in a terminal. A key that is held down counts once.
    fn turn_slide(&self, e: &KeyboardEvent) -> bool {
        let (slides, is_on_script) = (&self.session.slides, self.session.on_script().is_some());
        let is_free = !typing(e) && !e.default_prevented();
        let action = match e.key().as_str() {
            _ if slides.show.is_none() && !slides.is_pending() || e.shift_key() => return false,
            "PageDown" => SlideIntent::Forward,
            "PageUp" => SlideIntent::Back,
            // A clicker's button for starting a slide show would reload the page.
            "F5" => return true,
            _ if !is_free => return false,
            "ArrowRight" | "ArrowDown" => SlideIntent::Forward,
            " " | "Enter" if !pressing(e) => SlideIntent::Forward,
            "ArrowLeft" | "ArrowUp" => SlideIntent::Back,
            // The blank button of a clicker sends one of these.
            "b" | "B" | "." if is_on_script => {
                self.ui.dispatch(FrameAction::Blank(!self.view.frame.is_blank));
                return true;
            }
            "n" | "N" if is_on_script => {
                self.ui.dispatch(FrameAction::Cues(!self.view.frame.shows_cues));
                return true;
            }
            // These would move the cluster.
            "," | "Home" | "End" if is_on_script => return true,
            _ => return false,
        };
        if !e.repeat() && !slides.is_pending() {
            self.ui.dispatch(action);
            focus("#region-main");
        }
        true
    }

    /// Does the first that applies: closes the panel, shrinks the terminal, leaves Learn or presenter mode, unpins the
    /// field, deselects the stage, returns to the present.
    pub fn escape(&self) {
        let stored = matches!(self.view.view_kind, ViewKind::Keys | ViewKind::Bytes);
        if self.view.panel.is_some() {
            self.ui.dispatch(ViewAction::Panel(None));
        } else if self.view.frame.expanded {
            self.ui.dispatch(FrameAction::Expand(false));
        } else if self.view.learn.is_some() {
            self.ui.dispatch(ViewAction::Learn(None));
            focus("[data-do=learn], [data-page=learn]");
        } else if self.view.frame.presenting && !host::embedded() {
            self.ui.dispatch(FrameAction::Present(false));
        } else if self.chosen().is_some() {
            self.ui.dispatch(HighlightAction::Pin(None));
        } else if self.view.stepper.stage_selected(&self.session.path) {
            self.ui.dispatch(StepperAction::Go(self.session.trace(), StepperPosition::Latest));
        } else if self.session.is_rewound() {
            self.ui.dispatch(SteppingIntent::Last);
        } else if stored && (self.view.cluster.keys.at.is_some() || self.view.cluster.keys.revision.is_some())
        {
            self.ui.dispatch(KeysAction::At(None));
        }
    }

    /// Runs the shortcut of a key without Ctrl. Returns false if there is none in the current state.
    pub fn press(&self, key: &str, shift: bool) -> bool {
        let (ui, s) = (&self.ui, &*self.session);
        let frame = &self.view.frame;
        match key {
            "ArrowRight" | "ArrowLeft" | "Home" | "PageDown" if !transport::has_steps(s, &self.view) => {
                return false;
            }
            // Presentation clickers send these keys.
            "PageDown" if frame.presenting => ui.dispatch(SteppingIntent::Primary),
            "PageUp" if frame.presenting => return self.press("ArrowLeft", false),
            // The cluster has not started.
            "ArrowRight" | "ArrowLeft" | "." | "," | " " | "Home" | "End" if !s.is_usable() => {
                return false;
            }
            "ArrowRight" => ui.dispatch(SteppingIntent::Forward),
            "ArrowLeft" => ui.dispatch(SteppingIntent::Back),
            "." => ui.dispatch(SteppingIntent::NextEvent),
            "," => ui.dispatch(SteppingIntent::PreviousEvent),
            " " => ui.dispatch(SteppingIntent::ToggleRun),
            "Home" => ui.dispatch(SteppingIntent::First),
            "End" => ui.dispatch(SteppingIntent::Last),
            _ if let Some(at) = VIEW_KEYS.iter().position(|digit| *digit == key) => {
                let Some(view_kind) = ViewKind::ALL.get(at) else { return false };
                ui.dispatch(ViewAction::Open(*view_kind));
            }
            "`" => self.terminal(None),
            "[" | "]" => self.group(key == "]"),
            "g" | "G" => return focus("#region-main :is(input.prefix, [data-do=search-keys])"),
            "d" | "D" => return message("deliver"),
            "x" | "X" => return message("drop"),
            "u" | "U" => return message("duplicate"),
            "k" | "K" => return press(".raft [data-do=link]"),
            "f" | "F" => self.field(if shift { -1 } else { 1 }),
            "c" | "C" => {
                if let Some(path) = &self.chosen() {
                    copy(&self.inspected, path, shift);
                }
            }
            "t" | "T" => ui.dispatch(ViewAction::Table(!self.view.presentation().table)),
            "l" | "L" => {
                ui.dispatch(ViewAction::Learn(self.view.learn.is_none().then_some(LearnPage::Index)))
            }
            "y" | "Y" => {
                let editing = exists(".editor-pane:not([hidden])");
                ui.dispatch(FrameAction::Show(if editing { Tab::Detail } else { Tab::Editor }));
            }
            "+" | "=" if frame.presenting => ui.dispatch(FrameAction::Resize(1)),
            "-" if frame.presenting => ui.dispatch(FrameAction::Resize(-1)),
            "p" | "P" if !host::embedded() => ui.dispatch(FrameAction::Present(!frame.presenting)),
            "?" => ui.dispatch(ViewAction::TogglePanel(Panel::Help)),
            _ => return false,
        }
        true
    }

    /// Focuses the selected terminal, or the one after position `at`.
    pub fn terminal(&self, at: Option<usize>) {
        let frame = &self.view.frame;
        let id = at.map_or(frame.terminal, |at| frame.terminals[(at + 1) % frame.terminals.len()]);
        self.ui.dispatch(FrameAction::Show(Tab::Terminal(id)));
        terminals::focus(id);
    }

    /// Pins the highlighted field's parent or its first child.
    fn group(&self, into: bool) {
        let (Some(active), Some(value)) = (&self.chosen(), self.inspected.value_or_text()) else {
            return;
        };
        let inside = |path: &&str| path.len() > active.len() && related(active, path);
        let next =
            if into { value.fields.iter().map(|f| f.path.as_str()).find(inside) } else { parent(active) };
        if let Some(next) = next {
            self.ui.dispatch(HighlightAction::Pin(Some(next.into())));
        }
    }

    /// Pins the next or previous field that the user wrote.
    fn field(&self, by: i32) {
        let subject = self.inspected.value_or_text();
        let next = subject.and_then(|v| field_footer::neighbour(&v, self.chosen().as_deref(), by));
        if let Some(next) = next {
            self.ui.dispatch(HighlightAction::Pin(Some(next.into())));
        }
    }
}

/// Copies a field's value, optionally with its path.
fn copy(inspected: &Inspected, path: &str, with_path: bool) {
    let subject = inspected.value_or_text();
    let Some(field) = subject.as_ref().and_then(|v| v.fields.iter().find(|f| f.path == path)) else { return };
    let text = if with_path { format!("{path}: {}", field.value) } else { field.value.clone() };
    host::then(host::copy(&text), |_| {});
}

/// Delivers, drops or duplicates the focused held message, or else the first.
fn message(choice: &str) -> bool {
    press(&format!(".held-message:focus-within [data-do={choice}]"))
        || press(&format!(".held-message [data-do={choice}]"))
}

/// Handles the keyboard shortcuts, always with the latest state.
#[hook]
pub fn use_shortcuts(keys: &Keys) {
    let latest = use_mut_ref(|| keys.clone());
    latest.replace(keys.clone());
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = EventListener::new_with_options(&window(), "keydown", options, move |e| {
            // Handling a key can render the page, which replaces `latest`.
            let keys = latest.borrow().clone();
            if let Some(e) = e.dyn_ref() {
                keys.handle(e);
            }
        });
        move || drop(listener)
    });
}
