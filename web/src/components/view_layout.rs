//! The structure of a view: a headline with tools beside it, a figure and a detail.
//!
//! A view passes all that it has, and this shows the [parts](crate::state::views::parts) that were asked for.

use i18n::headline::{Headline, Tone};
use i18n::{Msg, msg};
use yew::prelude::*;

use super::popover::{MenuHandle, use_menu};
use super::size::{Size, use_size};
use crate::state::views::parts::Tool;
use crate::ui::{Icon, Ui, icon};

/// The height that the figure leaves for the detail, in px.
pub const MIN_DETAIL_HEIGHT: i32 = 128;

/// A tool in the view's menu, which turns something on or off.
#[derive(Clone, PartialEq)]
pub struct MenuItem {
    pub tool: Tool,
    /// Its `data-menu`.
    pub name: &'static str,
    pub label: Msg,
    pub is_on: bool,
    pub toggle: Callback<()>,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    #[prop_or_default]
    pub headline: Option<Headline>,
    /// The `data-part` of the headline.
    #[prop_or_default]
    pub headline_part: Option<&'static str>,
    /// What is in the headline's place while a tool replaces the figure: its name, and the way back.
    #[prop_or_default]
    pub title: Html,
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
    let headline = props.headline.as_ref().filter(|_| parts.headline);
    let tools =
        props.tools.iter().filter(|(tool, _)| parts.offers(*tool)).map(|(_, control)| control.clone());
    let items: Vec<_> = props.menu.iter().filter(|item| parts.offers(item.tool)).cloned().collect();
    let detail = props.detail.clone().filter(|_| parts.detail);
    let reserved = if detail.is_some() { MIN_DETAIL_HEIGHT } else { 0 };
    html! {
        <div class="view-layout">
            <div class="view-top">
                { headline.map(|line| heading(line, props.headline_part)) }
                { props.title.clone() }
                <div class="view-tools">
                    { for tools }
                    if !items.is_empty() { <ToolMenu ui={props.ui.clone()} {items} /> }
                </div>
            </div>
            { props.notes.clone() }
            <div class="view-body" ref={body}>
                <div class="view-figure">
                    { size.map(|size| props.figure.emit(Size { height: size.height - reserved, ..size })) }
                </div>
                { detail }
            </div>
        </div>
    }
}

fn heading(Headline { tone, lead, rest, .. }: &Headline, part: Option<&'static str>) -> Html {
    let class = match tone {
        Tone::Plain => None,
        Tone::Warning | Tone::Stale | Tone::Unknown => Some("warn"),
        Tone::Failure => Some("bad"),
    };
    html! {
        <p class="view-headline" data-cell="headline" data-part={part}>
            <b {class}>{ lead }</b>
            { " " }
            <span>{ rest }</span>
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
        let (close, toggle) = (close.clone(), item.toggle.clone());
        let onclick = move |_| {
            close.emit(());
            toggle.emit(());
        };
        html! {
            <li>
                <button data-menu={item.name} aria-pressed={item.is_on.to_string()} {onclick}>
                    { ui.t.s(item.label) }
                    { item.is_on.then(|| icon(Icon::Check)) }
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
