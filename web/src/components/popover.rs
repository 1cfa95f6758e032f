//! The open state of a menu or popover.

use gloo::events::EventListener;
use gloo::utils::{body, document_element};
use wasm_bindgen::JsCast;
use web_sys::{DomRect, Element, HtmlElement, Node};
use yew::prelude::*;

use crate::dom::{focus, move_focus};

/// Returns a state that becomes false when a click or the focus goes outside all of `parts`.
#[hook]
fn use_popover(parts: [NodeRef; 2]) -> UseStateHandle<bool> {
    let open = use_state_eq(|| false);
    use_effect_with(*open, {
        let setter = open.setter();
        move |open| {
            let dismiss = move |e: &Event| {
                let target = e.target().and_then(|target| target.dyn_into::<Node>().ok());
                setter.set(parts.iter().filter_map(NodeRef::get).any(|part| part.contains(target.as_ref())));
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
#[derive(Clone)]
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
    let open = use_popover([root.clone(), button.clone()]);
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

/// Returns a menu that is drawn above the whole page, next to its button.
///
/// No ancestor can clip or zoom such a menu. It is not next in the order of the Tab key, so it takes the focus.
#[hook]
pub fn use_floating_menu() -> FloatingMenu {
    const ITEMS: &str = ".floating-menu button:enabled";
    let menu = use_menu(ITEMS);
    use_effect_with(menu.open, |open| _ = *open && (focus(ITEMS) || focus(".floating-menu")));
    FloatingMenu(menu)
}

/// Returns the style that puts a `floating-menu` above or below a button, wherever there is more room.
pub fn beside(button: &DomRect) -> String {
    let (above, below) = (button.top(), f64::from(document_element().client_height()) - button.bottom());
    let side = if below >= above { "top" } else { "bottom" };
    format!("--left:{}px;--room:{}px;{side}:var(--offset)", button.left(), above.max(below))
}

/// See [`use_floating_menu`].
pub struct FloatingMenu(pub MenuHandle);

impl FloatingMenu {
    /// Renders the menu if it is open.
    pub fn render(&self, label: &str, content: impl FnOnce() -> Html) -> Html {
        let MenuHandle { root, button, open, close, onkeydown } = &self.0;
        let Some(button) = button.node.cast::<Element>().filter(|_| *open) else { return Html::default() };
        let style = beside(&button.get_bounding_client_rect());
        let (close, onkeydown) = (close.clone(), onkeydown.clone());
        let onkeydown = move |e: KeyboardEvent| match e.key().as_str() {
            "Tab" => close.emit(()),
            _ => onkeydown.emit(e),
        };
        let menu = html! {
            <div
                class="menu-items floating-menu"
                ref={root}
                role="dialog"
                aria-label={label.to_owned()}
                tabindex="-1"
                {style}
                {onkeydown}
            >
                { content() }
            </div>
        };
        create_portal(menu, body().into())
    }
}
