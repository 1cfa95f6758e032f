//! Hooks that measure the window and elements.

use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// The inner size of an element and the size of its font, in px.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Size {
    pub width: i32,
    pub height: i32,
    pub font: i32,
}

impl Size {
    fn of(element: &Element) -> Size {
        let style = gloo::utils::window().get_computed_style(element).ok().flatten();
        let font =
            style.and_then(|s| s.get_property_value("font-size").ok()?.trim_end_matches("px").parse().ok());
        Size { width: element.client_width(), height: element.client_height(), font: font.unwrap_or(14) }
    }

    /// Returns how many monospace characters fit across. A character is 0.6 em wide.
    pub fn columns(self) -> i32 {
        self.width * 10 / (self.font * 6).max(1)
    }
}

/// Tracks the size of an element that exists for as long as the component. Returns `None` on the first render.
#[hook]
pub fn use_size(node: &NodeRef) -> Option<Size> {
    let size = use_state_eq(|| None);
    let setter = size.setter();
    use_effect_with(node.clone(), move |node| {
        let observed = node.cast::<Element>().and_then(|element| {
            setter.set(Some(Size::of(&element)));
            let target = element.clone();
            let resized = Closure::<dyn FnMut()>::new(move || {
                // The next render can resize further elements, which the browser may report a frame later.
                drop(crate::host::pending::Pending::begin());
                setter.set(Some(Size::of(&target)));
            });
            let observer = ResizeObserver::new(resized.as_ref().unchecked_ref()).ok()?;
            observer.observe(&element);
            Some((observer, resized))
        });
        move || observed.into_iter().for_each(|(observer, _)| observer.disconnect())
    });
    *size
}
