//! The structure of a view: a headline with tools beside it, a figure and a detail.
//!
//! A view passes all that it has, and this shows the [parts](crate::state::frame::parts) that were asked for.

use i18n::headline::{Headline, Tone};
use i18n::{Msg, T, msg};
use protocol::ViewKind;
use protocol::query::Cluster;
use yew::prelude::*;

use super::popover::{MenuHandle, use_menu};
use super::size::{Size, use_size};
use crate::state::frame::parts::Tool;
use crate::state::page::ClusterIntent;
use crate::state::ptr::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::raft::faults::restart_members;
use crate::ui::{Icon, Ui, icon};

/// The height that the figure leaves for the detail, in px.
pub const MIN_DETAIL_HEIGHT: i32 = 128;

/// A tool in the view's menu.
#[derive(Clone, PartialEq)]
pub struct MenuItem {
    pub tool: Tool,
    /// Its `data-menu`.
    pub name: &'static str,
    pub label: Msg,
    /// Its state, if it turns something on and off.
    pub is_on: Option<bool>,
    pub choose: Callback<()>,
}

impl MenuItem {
    /// Returns the item that shows the figure as a table.
    pub fn table(ui: &Ui, is_on: bool) -> MenuItem {
        let view = ui.dispatcher.clone();
        let choose = Callback::from(move |()| view.dispatch(ViewAction::Table(!is_on)));
        MenuItem { tool: Tool::Table, name: "table", label: msg::TWIN_TABLE, is_on: Some(is_on), choose }
    }
}

/// A tool that has taken the figure's place. Its name and the way back replace the headline.
#[derive(Clone, PartialEq)]
pub struct OpenTool {
    pub name: Msg,
    /// The name of the figure.
    pub back: Msg,
    pub close: Callback<()>,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    #[prop_or_default]
    pub headline: Option<Headline>,
    /// The `data-part` of the headline.
    #[prop_or_default]
    pub headline_part: Option<&'static str>,
    /// The cluster to repair, if the headline says that the data is stale or unavailable.
    #[prop_or_default]
    pub cluster: Option<Ptr<Cluster>>,
    #[prop_or_default]
    pub open_tool: Option<OpenTool>,
    /// The controls beside the headline.
    #[prop_or_default]
    pub tools: Vec<(Tool, Html)>,
    #[prop_or_default]
    pub menu: Vec<MenuItem>,
    /// What the figure would mislead without, such as that a controller is suspended.
    #[prop_or_default]
    pub notes: Html,
    /// Draws the figure for the most space that it may take. The detail gets what it leaves.
    pub figure: Callback<Size, Html>,
    #[prop_or_default]
    pub detail: Option<Html>,
}

#[component(ViewLayout)]
pub fn view_layout(props: &Props) -> Html {
    let (parts, body) = (&props.ui.parts, use_node_ref());
    let size = use_size(&body);
    // Even an incident says that the data is in doubt.
    let is_shown = |line: &&Headline| line.is_doubt() || parts.headline && props.open_tool.is_none();
    let headline = props.headline.as_ref().filter(is_shown);
    let repair = headline
        .filter(|line| line.is_doubt() && !props.ui.in_lesson() && parts.offers(Tool::Faults))
        .zip(props.cluster.as_ref())
        .map(|(line, cluster)| way_back(&props.ui, cluster, line.tone));
    let tools =
        props.tools.iter().filter(|(tool, _)| parts.offers(*tool)).map(|(_, control)| control.clone());
    let items: Vec<_> = props.menu.iter().filter(|item| parts.offers(item.tool)).cloned().collect();
    let detail = props.detail.clone().filter(|_| parts.detail);
    let reserved = if detail.is_some() { MIN_DETAIL_HEIGHT } else { 0 };
    html! {
        <div class="view-layout">
            <div class="view-top">
                { props.open_tool.as_ref().map(|tool| tool_title(props.ui.t, tool)) }
                { headline.map(|line| heading(line, props.headline_part)) }
                <div class="view-tools">
                    { repair }
                    { for tools }
                    if !items.is_empty() { <ToolMenu ui={props.ui.clone()} {items} /> }
                </div>
            </div>
            { props.notes.clone() }
            <div class="view-body" ref={body}>
                <div class="view-figure">
                    { size.map(|size| props.figure.emit(Size { height: size.height - reserved, ..size })) }
                </div>
                // Without a placeholder, a detail that appears would recreate the figure, which would lose the focus.
                { detail.unwrap_or_default() }
            </div>
        </div>
    }
}

/// Renders the button that restarts the stopped members, or else opens Raft.
fn way_back(ui: &Ui, cluster: &Cluster, tone: Tone) -> Html {
    let (t, restarts) = (ui.t, restart_members(cluster));
    if tone == Tone::Stale || restarts.is_empty() {
        let onclick = ui.on(ViewAction::Open(ViewKind::Raft));
        return html! {
            <button class="button small" data-do="open-raft" {onclick}>{ t.s(msg::LINE_OPEN_RAFT) }</button>
        };
    }
    let onclick = ui.on(ClusterIntent::ExitScenario(restarts));
    html! {
        <button class="button small" data-do="restart-members" {onclick}>{ t.s(msg::LINE_RESTART) }</button>
    }
}

fn tool_title(t: T, OpenTool { name, back, close }: &OpenTool) -> Html {
    let onclick = close.reform(|_| _ = crate::dom::focus(".tool-menu > button"));
    html! {
        <div class="open-tool">
            <button class="button small" data-do="close-tool" {onclick}>
                { icon(Icon::ChevronLeft) }
                { t.s(*back) }
            </button>
            <h2>{ t.s(*name) }</h2>
        </div>
    }
}

fn heading(line: &Headline, part: Option<&'static str>) -> Html {
    let Headline { tone, lead, rest, source } = line;
    let class = match tone {
        Tone::Plain => None,
        Tone::Warning | Tone::Stale | Tone::Unknown => Some("warn"),
        Tone::Failure => Some("bad"),
    };
    html! {
        <p
            class="view-headline"
            data-cell="headline"
            data-part={part}
            role={line.is_doubt().then_some("status")}
        >
            <b {class}>{ lead }</b>
            { " " }
            <span class="rest">{ rest }</span>
            if !source.is_empty() { { " " }<small class="label">{ source }</small> }
        </p>
    }
}

#[derive(Properties, PartialEq)]
struct MenuProps {
    ui: Ui,
    items: Vec<MenuItem>,
}

#[component(ToolMenu)]
fn tool_menu(MenuProps { ui, items }: &MenuProps) -> Html {
    let MenuHandle { root, button, open, close, onkeydown } = use_menu(".tool-menu button");
    let entry = |item: &MenuItem| {
        let (close, choose) = (close.clone(), item.choose.clone());
        let onclick = move |_| {
            close.emit(());
            choose.emit(());
        };
        html! {
            <li>
                <button data-menu={item.name} aria-pressed={item.is_on.map(|on| on.to_string())} {onclick}>
                    { ui.t.s(item.label) }
                    if item.is_on == Some(true) { { icon(Icon::Check) } }
                </button>
            </li>
        }
    };
    let label = html! {
        <>{ icon(Icon::Ellipsis) }<span class="visually-hidden">{ ui.t.s(msg::MENU_TOOLS) }</span></>
    };
    html! {
        <div class="menu tool-menu" ref={root} {onkeydown}>
            { button.render("button quiet small", "tools", label) }
            if open { <ul class="menu-items">{ for items.iter().map(entry) }</ul> }
        </div>
    }
}
