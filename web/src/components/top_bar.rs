//! The top bar: the views, the search, Learn, Teach, Cluster, Share, the language and the menu.

use i18n::{msg, say, terms};
use protocol::ViewKind;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::menu::{Menu, language_select};
use super::popover::{MenuHandle, use_menu};
use super::search_field::search_field;
use crate::actions::{cluster, page};
use crate::prefs::Prefs;
use crate::state::frame::FrameAction;
use crate::state::learn::LearnPage;
use crate::state::teach::TeachTab;
use crate::state::view::{Panel, ViewAction};
use crate::ui::{Icon, Ui, icon, logo};

/// Whether a view is under More where the bar is too narrow for all. The others must fit in 1366 px, in every language.
fn is_under_more(kind: &ViewKind) -> bool {
    use ViewKind::*;
    match kind {
        Overview | Changes | Keys | Bytes | Raft | Cache | Encryption | Storage => false,
        Metrics | Sizing => true,
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// `None` while Learn or the teacher's tools are shown.
    pub view_kind: Option<ViewKind>,
    pub in_learn: bool,
    /// The text of the search.
    pub query: AttrValue,
    pub panel: Option<Panel>,
    pub prefs: UseReducerHandle<Prefs>,
    /// The number of etcd members, or 0 before the engine has started.
    pub members: usize,
    /// The last revision saved in the browser.
    pub saved: Option<u64>,
    /// What a share link would show.
    pub focus: protocol::view::Focus,
    /// Cluster, Share and the language are in the menu.
    pub narrow: bool,
    /// Whether the controls that a lesson's step does not use are hidden; `None` if the step cannot hide them.
    pub is_focused: Option<bool>,
}

#[component(TopBar)]
pub fn top_bar(props: &Props) -> Html {
    let Props { ui, narrow, .. } = props;
    let t = ui.t;
    let on = |action: fn() -> ViewAction| {
        let view = ui.view.clone();
        move |_| view.dispatch(action())
    };
    let (home, view) = (ui.clone(), ui.view.clone());
    let teach = move |_| {
        let tab = if crate::host::recorder::is_active() { TeachTab::Editor } else { TeachTab::Results };
        view.dispatch(ViewAction::Teach(Some(tab)));
    };
    let (sender, focus) = (ui.clone(), props.focus);
    let share = Callback::from(move |()| cluster::share(&sender, focus));
    let members = (props.members > 0).then(|| say!(t, msg::CLUSTER_MEMBER_COUNT, n = props.members));
    let cluster = html! {
        <>
            <span>
                { t.s(msg::CLUSTER_TITLE) }
                if let Some(members) = members { <span class="member-count">{ ": " }{ members }</span> }
            </span>
            { icon(Icon::ChevronDown) }
        </>
    };
    html! {
        <header class="top" id="region-top">
            <h1 class="brand">
                <button
                    data-do="home"
                    title={t.s(msg::START_SHOW)}
                    onclick={move |_| page::show_start(&home)}
                >
                    { logo() }
                    <span lang="en">{ "etcdscope" }</span>
                </button>
            </h1>
            { views(props) }
            if let Some(is_focused) = props.is_focused {
                <button
                    class="button quiet focus-toggle"
                    data-do={if is_focused { "all-controls" } else { "fewer-controls" }}
                    onclick={ui.on_frame(FrameAction::ToggleAllControls)}
                >
                    { t.s(if is_focused { msg::LESSON_ALL_CONTROLS } else { msg::LESSON_FEWER_CONTROLS }) }
                </button>
            }
            <div
                class="tools"
            >
                { search_field(ui, &props.query, msg::SEARCH_TITLE) }
                <button
                    class="tab"
                    data-do="learn"
                    aria-current={props.in_learn.then_some("page")}
                    onclick={on(|| ViewAction::Learn(Some(LearnPage::Index)))}
                >
                    { t.s(msg::LEARN_TITLE) }
                </button>
                if !narrow {
                    <button
                        class="tab"
                        data-do="teach"
                        aria-current={(props.view_kind.is_none() && !props.in_learn).then_some("page")}
                        onclick={teach}
                    >
                        { t.s(msg::TEACH_TITLE) }
                    </button>
                    <span class="separator" />
                    <button
                        class="button quiet"
                        data-panel="cluster"
                        aria-haspopup="dialog"
                        aria-expanded={(props.panel == Some(Panel::Cluster)).to_string()}
                        onclick={on(|| ViewAction::TogglePanel(Panel::Cluster))}
                    >
                        { cluster }
                    </button>
                    <button class="button quiet" data-do="share" onclick={share.reform(|_| ())}>
                        { t.s(msg::CLUSTER_SHARE) }
                    </button>
                    { language_select(t, &props.prefs) }
                }
                <Menu
                    ui={ui.clone()}
                    prefs={props.prefs.clone()}
                    saved={props.saved}
                    view_kind={props.view_kind}
                    {share}
                    {narrow}
                />
            </div>
        </header>
    }
}

/// The views as tabs, in a menu and as a select. The style sheet shows what fits.
fn views(props: &Props) -> Html {
    let (t, view) = (props.ui.t, props.ui.view.clone());
    let onchange = move |e: Event| {
        if let Some(kind) = ViewKind::from_id(&e.target_unchecked_into::<HtmlSelectElement>().value()) {
            view.dispatch(ViewAction::Open(kind));
        }
    };
    html! {
        <nav class="views" aria-label={t.s(msg::VIEWS_LABEL)}>
            { for ViewKind::ALL.into_iter().map(|kind| {
                let view = props.ui.view.clone();
                html! {
                    <button
                        type="button"
                        class={classes!("tab", is_under_more(&kind).then_some("secondary"))}
                        aria-current={(Some(kind) == props.view_kind).then_some("page")}
                        data-view={kind.id()}
                        onclick={move |_| view.dispatch(ViewAction::Open(kind))}
                    >
                        { t.s(terms::view(kind)) }
                    </button>
                }
            }) }
            <MoreViews ui={props.ui.clone()} current={props.view_kind.filter(is_under_more)} />
            <select autocomplete="off" class="view-select" aria-label={t.s(msg::VIEWS_LABEL)} {onchange}>
                if props.view_kind.is_none() {
                    <option selected=true>
                        { t.s(if props.in_learn { msg::LEARN_TITLE } else { msg::TEACH_TITLE }) }
                    </option>
                }
                // A browser ignores `selected` on an option that the user has picked, so the key replaces the element.
                { for ViewKind::ALL.into_iter().map(|kind| {
                    let selected = Some(kind) == props.view_kind;
                    html! {
                        <option key={format!("{}-{selected}", kind.id())} value={kind.id()} {selected}>
                            { t.s(terms::view(kind)) }
                        </option>
                    }
                }) }
            </select>
        </nav>
    }
}

#[derive(Properties, PartialEq)]
struct MoreProps {
    ui: Ui,
    /// The current view, if it is in the menu. Its name then replaces the menu's.
    current: Option<ViewKind>,
}

#[component(MoreViews)]
fn more_views(MoreProps { ui, current }: &MoreProps) -> Html {
    let MenuHandle { root, button, open, close, onkeydown } = use_menu(".more-views button");
    let (t, toggle) = (ui.t, open.clone());
    let item = |kind: ViewKind| {
        let (view, close) = (ui.view.clone(), close.clone());
        let onclick = move |_| {
            close.emit(());
            view.dispatch(ViewAction::Open(kind));
        };
        html! { <li><button data-menu={kind.id()} {onclick}>{ t.s(terms::view(kind)) }</button></li> }
    };
    html! {
        <div class="menu more-views" ref={root} {onkeydown}>
            <button
                class="tab"
                ref={button}
                data-do="more-views"
                aria-current={current.map(|_| "page")}
                aria-expanded={open.to_string()}
                onclick={move |_| toggle.set(!*toggle)}
            >
                { t.s(current.map_or(msg::VIEWS_MORE, terms::view)) }
                { icon(Icon::ChevronDown) }
            </button>
            if *open {
                <ul class="menu-items">{ for ViewKind::ALL.into_iter().filter(is_under_more).map(item) }</ul>
            }
        </div>
    }
}
