//! A list of the dock's tabs. It is one tab stop, and the arrow keys move within it.

use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::state::view::frame::{FrameAction, Tab};
use crate::ui::Ui;

/// A tab and its label.
#[derive(Clone, PartialEq)]
pub struct TabItem {
    pub tab: Tab,
    pub title: String,
    /// Shown instead of the title when the tabs are crowded.
    pub abbreviation: Option<String>,
    /// A state that is drawn as a dot after the title, such as a running command.
    pub badge: Option<&'static str>,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub label: AttrValue,
    pub items: Vec<TabItem>,
    pub selected: Tab,
}

fn name(tab: Tab) -> String {
    match tab {
        Tab::Editor => "editor".into(),
        Tab::Detail => "detail".into(),
        Tab::Terminal(id) => format!("terminal-{id}"),
    }
}

#[component(TabList)]
pub fn tab_list(props: &Props) -> Html {
    let list = use_node_ref();
    let onkeydown = {
        let (ui, list) = (props.ui.clone(), list.clone());
        let tabs: Vec<Tab> = props.items.iter().map(|item| item.tab).collect();
        let selected = tabs.iter().position(|tab| *tab == props.selected).unwrap_or(0);
        Callback::from(move |e: KeyboardEvent| {
            let next = match e.key().as_str() {
                "ArrowRight" => (selected + 1) % tabs.len(),
                "ArrowLeft" => (selected + tabs.len() - 1) % tabs.len(),
                "Home" => 0,
                "End" => tabs.len() - 1,
                _ => return,
            };
            e.prevent_default();
            ui.dispatch(FrameAction::Show(tabs[next]));
            if let Some(button) = list.cast::<web_sys::Element>().and_then(|l| l.children().item(next as u32))
            {
                let _ = button.unchecked_into::<web_sys::HtmlElement>().focus();
            }
        })
    };
    html! {
        <div class="tab-list" role="tablist" aria-label={props.label.clone()} ref={list} {onkeydown}>
            { for props.items.iter().map(|item| {
                let selected = item.tab == props.selected;
                html! {
                    <button
                        type="button"
                        class="tab"
                        role="tab"
                        key={name(item.tab)}
                        data-tab={name(item.tab)}
                        aria-selected={selected.to_string()}
                        tabindex={if selected { "0" } else { "-1" }}
                        onclick={props.ui.on(FrameAction::Show(item.tab))}
                    >
                        if let Some(abbreviation) = &item.abbreviation {
                            <span aria-hidden="true">{ abbreviation }</span>
                            <span class="visually-hidden">{ &item.title }</span>
                        } else {
                            <span class="cut">{ &item.title }</span>
                        }
                        if let Some(badge) = item.badge {
                            <span class="dot" role="img" aria-label={badge} title={badge} />
                        }
                    </button>
                }
            }) }
        </div>
    }
}
