//! The top bar's menu.

use protocol::{ETCD, KUBERNETES, ViewKind};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::components::popover::{MenuHandle, use_menu};
use crate::effects::prefs::{Prefs, PrefsAction};
use crate::state::frame::place::Place;
use crate::state::learn::LearnPage;
use crate::state::page::{ClusterIntent, EditorIntent};
use crate::state::view::frame::FrameAction;
use crate::state::view::{Panel, ViewAction};
use crate::ui::{Icon, Ui, icon};
use i18n::{Lang, Msg, T, msg, num, say};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub prefs: UseReducerHandle<Prefs>,
    pub saved: Option<u64>,
    /// The view that is on screen, if any.
    pub view_kind: Option<ViewKind>,
    pub share: Callback<()>,
    /// Includes the items for which a narrow top bar has no room.
    pub narrow: bool,
    /// See [`super::top_bar::Props::is_focused`].
    pub is_focused: Option<bool>,
}

/// Returns the three places, each with its name for tests, its title and the way there.
pub fn places(ui: &Ui) -> [(Place, &'static str, Msg, Callback<()>); 3] {
    let open = |go: fn(&Ui)| {
        let ui = ui.clone();
        Callback::from(move |()| go(&ui))
    };
    let playground = ui.on(ClusterIntent::OpenPlayground);
    let learn = open(|ui| ui.dispatch(ViewAction::Learn(Some(LearnPage::Index))));
    let teach = ui.on(EditorIntent::OpenTools);
    [
        (Place::Playground, "playground", msg::PLACE_PLAYGROUND, playground),
        (Place::Learn, "learn", msg::LEARN_TITLE, learn),
        (Place::Teach, "teach", msg::TEACH_TITLE, teach),
    ]
}

/// Returns the name and the title of the control that shows or hides what a lesson's step does not use.
pub fn focus_toggle(is_focused: bool) -> (&'static str, Msg) {
    match is_focused {
        true => ("all-controls", msg::LESSON_ALL_CONTROLS),
        false => ("fewer-controls", msg::LESSON_FEWER_CONTROLS),
    }
}

#[component(Menu)]
pub fn menu(props: &Props) -> Html {
    let t = props.ui.t;
    let MenuHandle { root, button, open, close, onkeydown } = use_menu(".main-menu :is(button, a)");
    let entry =
        |name: &'static str, title: &'static str, shortcut: Option<&'static str>, act: Callback<()>| {
            let close = close.clone();
            let onclick = move |_| {
                close.emit(());
                act.emit(());
            };
            html! {
                <li>
                    <button data-menu={name} {onclick}>
                        { title }
                        if let Some(shortcut) = shortcut { <kbd>{ shortcut }</kbd> }
                    </button>
                </li>
            }
        };
    let item = |name, title, shortcut, action: fn() -> ViewAction| {
        let view = props.ui.dispatcher.clone();
        entry(name, title, shortcut, Callback::from(move |()| view.dispatch(action())))
    };
    let theme = say!(t, msg::THEME_LABEL, name = t.s(props.prefs.theme.key()));
    let prefs = props.prefs.dispatcher();
    let open_palette = || ViewAction::Frame(FrameAction::Palette(true));
    let toggle_focus = || ViewAction::Frame(FrameAction::ToggleAllControls);
    let present = || ViewAction::Frame(FrameAction::Present(true));
    let picture = props.view_kind.map(|_| props.ui.on(ClusterIntent::SavePicture));
    let label = html! { <>{ icon(Icon::Menu) }<span>{ t.s(msg::MENU_TITLE) }</span></> };
    html! {
        <div class="menu main-menu" ref={root} {onkeydown}>
            { button.render("button quiet", "menu", label) }
            if open {
                <ul class="menu-items">
                    if props.narrow {
                        for (_, name, title, open) in places(&props.ui) {
                            { entry(name, t.s(title), None, open) }
                        }
                        if let Some((name, title)) = props.is_focused.map(focus_toggle) {
                            { item(name, t.s(title), None, toggle_focus) }
                        }
                        { entry("share", t.s(msg::CLUSTER_SHARE), None, props.share.clone()) }
                    }
                    { item("palette", t.s(msg::PALETTE_TITLE), Some("Ctrl K"), open_palette) }
                    { item("files", t.s(msg::PANEL_FILES), None, || ViewAction::Panel(Some(Panel::Files))) }
                    { item("present", t.s(msg::PRESENT_START), Some("P"), present) }
                    { picture.map(|save| entry("picture", t.s(msg::MENU_PICTURE), None, save)) }
                    { item("glossary", t.s(msg::GLOSSARY_TITLE), None, || ViewAction::Panel(Some(Panel::Glossary))) }
                    { item("help", t.s(msg::HELP_TITLE), Some("?"), || ViewAction::Panel(Some(Panel::Help))) }
                    if let Some(href) = crate::host::asset_url("single-file") {
                        <li>
                            <a {href} download="" onclick={close.reform(|_| ())}>
                                { t.s(msg::MENU_OFFLINE) }
                            </a>
                        </li>
                    }
                    <li>
                        <button
                            data-menu="theme"
                            onclick={move |_| prefs.dispatch(PrefsAction::ToggleTheme)}
                        >
                            { theme }
                            { icon(Icon::SunMoon) }
                        </button>
                    </li>
                    if props.narrow { <li>{ language_select(t, &props.prefs) }</li> }
                    if let Some(revision) = props.saved {
                        <li class="label">{ say!(t, msg::SAVED, revision = num(revision)) }</li>
                    }
                    <li
                        class="label"
                        data-cell="versions"
                    >
                        { say!(t, msg::MENU_VERSIONS, kubernetes = KUBERNETES.series(), etcd = ETCD.series()) }
                    </li>
                </ul>
            }
        </div>
    }
}

/// Renders the language selector.
pub fn language_select(t: T, prefs: &UseReducerHandle<Prefs>) -> Html {
    let dispatcher = prefs.dispatcher();
    let onchange = move |e: Event| {
        if let Some(lang) = Lang::from_tag(&e.target_unchecked_into::<HtmlSelectElement>().value()) {
            dispatcher.dispatch(PrefsAction::Lang(lang));
        }
    };
    html! {
        <span class="language">
            { icon(Icon::Globe) }
            <select autocomplete="off" class="button quiet lang" aria-label={t.s(msg::LANGUAGE)} {onchange}>
                for lang in Lang::ALL {
                    <option value={lang.tag()} lang={lang.tag()} selected={lang == prefs.lang}>
                        { lang.own_name() }
                    </option>
                }
            </select>
        </span>
    }
}
