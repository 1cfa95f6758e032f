//! The user's preferences, which the browser stores: the language, the theme and the dock's sizes.

use std::rc::Rc;

use yew::prelude::*;

use super::storage::{pref, set_pref};
use crate::host;
use crate::state::view::frame::Frame;
use i18n::{Lang, Msg, msg};

/// Names of the preferences that store the splitters' positions.
const SIZE_PREFS: [&str; 2] = ["side-width", "terminal-height"];

/// The colour scheme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    #[default]
    Auto,
    Light,
    Dark,
}

impl Theme {
    /// Returns the locale key of its name.
    pub fn key(self) -> Msg {
        match self {
            Theme::Auto => msg::THEME_AUTO,
            Theme::Light => msg::THEME_LIGHT,
            Theme::Dark => msg::THEME_DARK,
        }
    }

    pub const ALL: [Theme; 3] = [Theme::Auto, Theme::Light, Theme::Dark];

    /// Returns the name used in URLs and in storage.
    pub fn name(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }
}

/// The language and the colour scheme.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prefs {
    pub lang: Lang,
    pub theme: Theme,
}

impl Prefs {
    /// Reads the preferences from the URL, or else from storage, or else from the browser's settings.
    pub fn load() -> Prefs {
        let theme = host::param("theme").or(pref("theme")).unwrap_or_default();
        let theme = Theme::ALL.into_iter().find(|t| t.name() == theme).unwrap_or_default();
        let prefs = Prefs { lang: lang(), theme };
        prefs.show();
        prefs
    }

    /// Returns the theme with `Auto` resolved.
    fn shown(&self) -> Theme {
        if self.theme == Theme::Auto { system() } else { self.theme }
    }

    /// Sets the language and theme on the document.
    pub fn show(&self) {
        let document = web_sys::window().and_then(|w| w.document());
        let Some(root) = document.and_then(|d| d.document_element()) else { return };
        let _ = root.set_attribute("lang", self.lang.tag());
        let _ = root.set_attribute("data-theme", self.shown().name());
    }
}

pub(super) fn lang() -> Lang {
    let browser = web_sys::window().and_then(|w| w.navigator().language());
    host::param("lang").or(pref("lang")).or(browser).and_then(|tag| Lang::from_tag(&tag)).unwrap_or_default()
}

/// Returns the system's colour scheme.
fn system() -> Theme {
    let dark = web_sys::window().and_then(|w| w.match_media("(prefers-color-scheme: dark)").ok().flatten());
    if dark.is_some_and(|m| m.matches()) { Theme::Dark } else { Theme::Light }
}

/// A change to the [`Prefs`].
pub enum PrefsAction {
    Lang(Lang),
    Theme(Theme),
    /// Switches between light and dark. If that is the system's scheme, the theme becomes `Auto`.
    ToggleTheme,
}

impl Reducible for Prefs {
    type Action = PrefsAction;

    fn reduce(self: Rc<Self>, action: PrefsAction) -> Rc<Self> {
        let mut next = (*self).clone();
        match action {
            PrefsAction::ToggleTheme => {
                let other = if self.shown() == Theme::Dark { Theme::Light } else { Theme::Dark };
                return self.reduce(PrefsAction::Theme(if other == system() { Theme::Auto } else { other }));
            }
            PrefsAction::Lang(lang) => {
                next.lang = lang;
                set_pref("lang", lang.tag());
            }
            PrefsAction::Theme(theme) => {
                next.theme = theme;
                set_pref("theme", theme.name());
            }
        }
        next.show();
        next.into()
    }
}

/// Returns the default frame with the sizes saved by [`use_saved_sizes`].
pub(super) fn saved_frame() -> Frame {
    let [side_width, terminal_height] = SIZE_PREFS.map(|name| pref(name)?.parse().ok());
    Frame { side_width, terminal_height, ..Frame::default() }
}

/// Saves the splitters' positions for the next visit.
#[hook]
pub fn use_saved_sizes(frame: &Frame) {
    use_effect_with([frame.side_width, frame.terminal_height], |sizes| {
        for (name, size) in SIZE_PREFS.into_iter().zip(sizes) {
            if let Some(size) = size {
                set_pref(name, &size.to_string());
            }
        }
    });
}
