//! The top bar: the mark, the views, the world, language, theme, help; and on a phone the tabs below.

use yew::prelude::*;

use crate::i18n::{Lang, num};
use crate::state::prefs::{Prefs, PrefsAction, Theme};
use crate::state::view::{Pane, Panel, Subject, View, ViewAction, ViewKind};
use crate::ui::{Ui, icon, mark};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub view_kind: ViewKind,
    pub panel: Option<Panel>,
    pub prefs: UseReducerHandle<Prefs>,
    pub members: usize,
    /// A lesson's world is shown, not the person's own.
    pub lesson: bool,
    pub encrypted: bool,
    pub saved: Option<u64>,
    pub clock: AttrValue,
    /// The terminals are one of the views, and whether they are the open one.
    pub terminal: Option<bool>,
}

#[component(TopBar)]
pub fn top_bar(props: &Props) -> Html {
    let t = props.ui.t;
    let panel = |panel: Panel| {
        let view = props.ui.view.clone();
        Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::TogglePanel(panel)))
    };
    let lang = {
        let prefs = props.prefs.dispatcher();
        Callback::from(move |e: Event| {
            if let Some(select) = e.target_dyn_into::<web_sys::HtmlSelectElement>()
                && let Some(lang) = Lang::from_tag(&select.value())
            {
                prefs.dispatch(PrefsAction::Lang(lang));
            }
        })
    };
    let theme = {
        let prefs = props.prefs.dispatcher();
        Callback::from(move |_: MouseEvent| prefs.dispatch(PrefsAction::Other))
    };
    let theme_name = match props.prefs.theme {
        Theme::Auto => t.s("theme.auto"),
        Theme::Light => t.s("theme.light"),
        Theme::Dark => t.s("theme.dark"),
    };
    let theme_label = t.f("theme.label", &[("name", theme_name.to_string())]);
    // Until the first response nothing is known of it.
    let world = if props.members == 0 {
        String::new()
    } else {
        let members = t.f("world.members", &[("n", props.members.to_string())]);
        if props.encrypted { t.f("world.encrypted", &[("members", members)]) } else { members }
    };
    html! {
        <header class="top">
            <h1 class="brand">{ mark() }<span lang="en">{ "etcdscope" }</span></h1>
            <nav class="views" aria-label={t.s("views.label")}>
                { for ViewKind::ALL.into_iter().map(|view_kind| {
                    let view = props.ui.view.clone();
                    html! {
                        <button type="button" aria-current={(view_kind == props.view_kind && props.terminal != Some(true)).then_some("page")} data-view={view_kind.key().trim_start_matches("view.")}
                            onclick={Callback::from(move |_| view.dispatch(ViewAction::Show(view_kind)))}>{ t.s(view_kind.key()) }</button>
                    }
                }) }
                if let Some(open) = props.terminal {
                    <button type="button" aria-current={open.then_some("page")} data-do="terminals"
                        onclick={let view = props.ui.view.clone(); Callback::from(move |_| view.dispatch(ViewAction::Pane(Pane::Terminal)))}>{ t.s("view.terminal") }</button>
                }
            </nav>
            <div class="tools">
                <span class="mono small-clock">{ props.clock.clone() }</span>
                if let Some(revision) = props.saved {
                    <span class="lab saved">{ t.f("saved", &[("revision", num(revision))]) }</span>
                }
                if props.lesson {
                    <button class="tool running" aria-pressed={(props.panel == Some(Panel::Lesson)).to_string()} onclick={panel(Panel::Lesson)}>{ icon("lesson") }{ t.s("lesson.running") }</button>
                }
                <button class="tool world" aria-pressed={(props.panel == Some(Panel::World)).to_string()} onclick={panel(Panel::World)}>
                    <span class="dimtext">{ t.s("world.title") }</span><span>{ world }</span>
                </button>
                <button class="tool" aria-label={t.s("palette.title")} title={format!("{} (Ctrl K)", t.s("palette.title"))} data-do="palette"
                    onclick={let view = props.ui.view.clone(); Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Palette(true)))}>{ icon("find") }</button>
                <span class="vsep" />
                <select class="tool lang" aria-label={t.s("language")} onchange={lang}>
                    { for Lang::ALL.into_iter().map(|l| html! {
                        <option value={l.tag()} lang={l.tag()} selected={l == props.prefs.lang}>{ l.own_name() }</option>
                    }) }
                </select>
                <button class="tool" aria-label={theme_label.clone()} title={theme_label} onclick={theme}>{ icon("light") }</button>
                <button class="tool" aria-label={t.s("help.label")} aria-pressed={(props.panel == Some(Panel::Help)).to_string()} onclick={panel(Panel::Help)}>{ "?" }</button>
            </div>
        </header>
    }
}

#[derive(Properties, PartialEq)]
pub struct TabsProps {
    pub ui: Ui,
    pub view: UseReducerHandle<View>,
}

/// Views as tabs, where the screen is narrow.
#[component(Tabs)]
pub fn tabs(props: &TabsProps) -> Html {
    let t = props.ui.t;
    let v = &props.view;
    let tab = |label: &'static str, on: bool, action: fn() -> ViewAction| {
        let view = props.ui.view.clone();
        html! {
            <button type="button" aria-current={on.then_some("page")} onclick={Callback::from(move |_| view.dispatch(action()))}>{ label }</button>
        }
    };
    let view_kind = v.pane == Pane::Main;
    html! {
        <nav class="tabs" aria-label={t.s("views.label")}>
            { tab(t.s("view.pipeline"), view_kind && v.view_kind == ViewKind::Pipeline, || ViewAction::Show(ViewKind::Pipeline)) }
            { tab(t.s("view.bytes"), v.pane == Pane::Inspector || (view_kind && v.view_kind == ViewKind::Bytes), || ViewAction::Pane(Pane::Inspector)) }
            { tab(t.s("view.keys"), view_kind && v.view_kind == ViewKind::Keyspace, || ViewAction::Show(ViewKind::Keyspace)) }
            { tab(t.s("view.terminal"), v.pane == Pane::Terminal, || ViewAction::Pane(Pane::Terminal)) }
            { tab(t.s("view.more"), v.pane == Pane::More || (view_kind && !matches!(v.view_kind, ViewKind::Pipeline | ViewKind::Bytes | ViewKind::Keyspace)), || ViewAction::Pane(Pane::More)) }
        </nav>
    }
}

/// What has no tab of its own.
#[component(More)]
pub fn more(props: &TabsProps) -> Html {
    let t = props.ui.t;
    let item = |label: &'static str, action: fn() -> Vec<ViewAction>| {
        let view = props.ui.view.clone();
        html! {
            <li><button type="button" class="more-item" onclick={Callback::from(move |_| action().into_iter().for_each(|a| view.dispatch(a)))}>{ label }</button></li>
        }
    };
    html! {
        <nav class="more" aria-label={t.s("view.more")}><ul class="plain">
            { item(t.s("view.system"), || vec![ViewAction::Show(ViewKind::System)]) }
            { item(t.s("view.consensus"), || vec![ViewAction::Show(ViewKind::Consensus)]) }
            { item(t.s("view.cache"), || vec![ViewAction::Show(ViewKind::Cache)]) }
            { item(t.s("view.encryption"), || vec![ViewAction::Show(ViewKind::Encryption)]) }
            { item(t.s("view.metrics"), || vec![ViewAction::Show(ViewKind::Metrics)]) }
            { item(t.s("source.own"), || vec![ViewAction::Subject(Subject::Own), ViewAction::Show(ViewKind::Bytes)]) }
            { item(t.s("lesson.title"), || vec![ViewAction::Pane(Pane::Main), ViewAction::Panel(Some(Panel::Lesson))]) }
            { item(t.s("words.title"), || vec![ViewAction::Pane(Pane::Main), ViewAction::Panel(Some(Panel::Words))]) }
            { item(t.s("panel.files"), || vec![ViewAction::Pane(Pane::Main), ViewAction::Panel(Some(Panel::Files))]) }
            { item(t.s("panel.configuration"), || vec![ViewAction::Pane(Pane::Main), ViewAction::Panel(Some(Panel::Configuration))]) }
            { item(t.s("world.title"), || vec![ViewAction::Pane(Pane::Main), ViewAction::Panel(Some(Panel::World))]) }
            { item(t.s("palette.title"), || vec![ViewAction::Pane(Pane::Main), ViewAction::Palette(true)]) }
            { item(t.s("help.label"), || vec![ViewAction::Pane(Pane::Main), ViewAction::Panel(Some(Panel::Help))]) }
        </ul></nav>
    }
}
