//! The ways to a view: the rail, the list behind a view's name, and the bar at the bottom of a phone.

use i18n::{T, msg, terms};
use protocol::ViewKind;
use yew::prelude::*;

use crate::components::popover::{MenuHandle, use_menu};
use crate::state::learn::LearnPage;
use crate::state::view::frame::{FrameAction, Tab};
use crate::state::view::{View, ViewAction};
use crate::ui::{Icon, Ui, icon};

/// A part that views look into.
#[derive(Clone, Copy)]
enum Part {
    ApiServer,
    Etcd,
}

const GROUPS: [(Option<Part>, &[ViewKind]); 4] = [
    (None, &[ViewKind::Overview, ViewKind::Changes]),
    (Some(Part::ApiServer), &[ViewKind::Bytes, ViewKind::Encryption, ViewKind::Cache]),
    (Some(Part::Etcd), &[ViewKind::Raft, ViewKind::Keys, ViewKind::Storage]),
    (None, &[ViewKind::Metrics, ViewKind::Sizing]),
];

fn view_icon(kind: ViewKind) -> Html {
    icon(match kind {
        ViewKind::Overview => Icon::Route,
        ViewKind::Changes => Icon::GitBranch,
        ViewKind::Bytes => Icon::Binary,
        ViewKind::Encryption => Icon::Lock,
        ViewKind::Cache => Icon::Layers,
        ViewKind::Raft => Icon::Network,
        ViewKind::Keys => Icon::KeyRound,
        ViewKind::Storage => Icon::Database,
        ViewKind::Metrics => Icon::ChartLine,
        ViewKind::Sizing => Icon::Ruler,
    })
}

/// Renders the button that opens a view.
pub fn view_button(t: T, kind: ViewKind, current: ViewKind, open: Callback<MouseEvent>) -> Html {
    html! {
        <button aria-current={(kind == current).then_some("page")} data-view={kind.id()} onclick={open}>
            { view_icon(kind) }
            <span>{ t.s(terms::view(kind)) }</span>
        </button>
    }
}

/// Renders a button for each view, under the part that it looks into.
fn groups(t: T, current: ViewKind, open: Callback<ViewKind>) -> Html {
    let item = |&kind: &ViewKind| view_button(t, kind, current, open.reform(move |_| kind));
    let group = |(part, views): (Option<Part>, &[ViewKind])| {
        let (class, name) = part
            .map(|part| match part {
                Part::ApiServer => ("part-api", t.s(msg::PICTURE_SERVER)),
                Part::Etcd => ("part-etcd", "etcd"),
            })
            .unzip();
        html! {
            <div class={classes!("view-group", class)} role={name.map(|_| "group")} aria-label={name}>
                if let Some(name) = name { <b aria-hidden="true">{ name }</b> }
                { for views.iter().map(item) }
            </div>
        }
    };
    GROUPS.into_iter().map(group).collect()
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub current: ViewKind,
}

#[component(Rail)]
pub fn rail(Props { ui, current }: &Props) -> Html {
    let view = ui.dispatcher.clone();
    html! {
        <nav class="rail" id="region-views" aria-label={ui.t.s(msg::VIEWS_LABEL)}>
            { groups(ui.t, *current, Callback::from(move |kind| view.dispatch(ViewAction::Open(kind)))) }
        </nav>
    }
}

/// The view's name, which opens the list of views where there is no rail.
#[component(ViewMenu)]
pub fn view_menu(Props { ui, current }: &Props) -> Html {
    let MenuHandle { root, button, open, close, onkeydown } = use_menu(".view-menu button");
    let (t, view) = (ui.t, ui.dispatcher.clone());
    let choose = Callback::from(move |kind| {
        close.emit(());
        view.dispatch(ViewAction::Open(kind));
    });
    let label =
        html! { <>{ view_icon(*current) }{ t.s(terms::view(*current)) }{ icon(Icon::ChevronDown) }</> };
    html! {
        <nav class="menu view-menu" aria-label={t.s(msg::VIEWS_LABEL)} ref={root} {onkeydown}>
            { button.render("button small", "views", label) }
            if open { <div class="menu-items">{ groups(t, *current, choose) }</div> }
        </nav>
    }
}

/// Renders the bar with which a phone shows the view, the editor, the terminal or Learn.
pub fn pages(ui: &Ui, view: &View) -> Html {
    let (t, frame) = (ui.t, &view.frame);
    let shown = frame.drawer_open.then_some(frame.drawer_tab);
    let in_terminal = matches!(shown, Some(Tab::Terminal(_)));
    let item = |name: &'static str, picture, label, is_current: bool, onclick: Callback<MouseEvent>| {
        html! {
            <button data-page={name} aria-current={is_current.then_some("page")} {onclick}>
                { icon(picture) }
                <span>{ t.s(label) }</span>
            </button>
        }
    };
    let page = |name, picture, label, is_current: bool, action: FrameAction| {
        let actions = [ViewAction::Panel(None), ViewAction::Open(view.view_kind), ViewAction::Frame(action)];
        let onclick = ui.on_each(actions);
        item(name, picture, label, is_current && view.shows_view(), onclick)
    };
    let learn = ui.on(ViewAction::Learn(Some(LearnPage::Index)));
    let (editor, terminal) =
        (FrameAction::Show(Tab::Editor), FrameAction::Show(Tab::Terminal(frame.terminal)));
    html! {
        <nav class="bottom-bar" aria-label={t.s(msg::PLACE_PAGES)}>
            { page("view", Icon::Route, msg::PLACE_VIEW, shown.is_none(), FrameAction::Drawer(false)) }
            { page("editor", Icon::FileCode, msg::EDITOR_TITLE, shown.is_some() && !in_terminal, editor) }
            { page("terminal", Icon::SquareTerminal, msg::PLACE_TERMINAL, in_terminal, terminal) }
            { item("learn", Icon::GraduationCap, msg::LEARN_TITLE, view.learn.is_some(), learn) }
        </nav>
    }
}
