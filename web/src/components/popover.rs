//! The open state of a menu or popover.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, Node};
use yew::prelude::*;

use crate::dom::move_focus;

/// Returns a state that becomes false when a click or the focus goes outside `root`.
#[hook]
fn use_popover(root: &NodeRef) -> UseStateHandle<bool> {
    let open = use_state_eq(|| false);
    use_effect_with(*open, {
        let (root, setter) = (root.clone(), open.setter());
        move |open| {
            let dismiss = move |e: &Event| {
                let target = e.target().and_then(|target| target.dyn_into::<Node>().ok());
                setter.set(root.get().is_some_and(|root| root.contains(target.as_ref())));
            };
            let listen = |event| EventListener::new(&gloo::utils::document(), event, dismiss.clone());
            let listeners = open.then(|| ["pointerdown", "focusin"].map(listen));
            move || drop(listeners)
        }
    });
    open
}

/// The element references, state and handlers of a menu.
pub struct MenuHandle {
    pub root: NodeRef,
    pub button: MenuButton,
    pub open: bool,
    /// Closes the menu and returns the focus to its button.
    pub close: Callback<()>,
    pub onkeydown: Callback<KeyboardEvent>,
}

/// The button that opens and closes a menu.
pub struct MenuButton {
    node: NodeRef,
    open: UseStateHandle<bool>,
}

impl MenuButton {
    /// Renders it. `name` is its `data-do`.
    pub fn render(self, class: &'static str, name: &'static str, content: Html) -> Html {
        let MenuButton { node, open } = self;
        let expanded = open.to_string();
        let onclick = move |_| open.set(!*open);
        html! {
            <button {class} ref={node} data-do={name} aria-expanded={expanded} {onclick}>{ content }</button>
        }
    }
}

/// Returns a popover that Escape closes, and in which the arrow keys move among the elements that match `items`.
#[hook]
pub fn use_menu(items: &'static str) -> MenuHandle {
    let (root, button) = (use_node_ref(), use_node_ref());
    let open = use_popover(&root);
    let close = {
        let (button, open) = (button.clone(), open.setter());
        Callback::from(move |()| {
            let _ = button.cast::<HtmlElement>().map(|button| button.focus());
            open.set(false);
        })
    };
    let onkeydown = {
        let (close, open) = (close.clone(), *open);
        Callback::from(move |e: KeyboardEvent| {
            match e.key().as_str() {
                "Escape" if open => close.emit(()),
                "ArrowDown" if move_focus(&e, items, 1) => {}
                "ArrowUp" if move_focus(&e, items, -1) => {}
                _ => return,
            }
            e.prevent_default();
        })
    };
    MenuHandle { root, open: *open, button: MenuButton { node: button, open }, close, onkeydown }
}
