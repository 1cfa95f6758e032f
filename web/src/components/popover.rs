//! The open state of a menu or popover.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::Node;
use yew::prelude::*;

/// Returns a state that becomes false when a click or the focus goes outside `root`.
#[hook]
pub fn use_popover(root: &NodeRef) -> UseStateHandle<bool> {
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
