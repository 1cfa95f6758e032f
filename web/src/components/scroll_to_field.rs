//! Scrolls the highlighted field into view in every pane that has it.

use web_sys::Element;
use yew::prelude::*;

use crate::host;
use crate::state::highlight::use_highlight;

/// How long the pointer must stay on a field before other panes scroll, in ms.
const HOVER_DELAY: u32 = 150;

/// Calls `show` with a pane and the highlighted field's path when that or `content` changes: immediately for a pinned
/// field, and after a delay for a hovered one. The pane that has the pointer or the focus does not scroll.
#[hook]
pub fn use_scroll_to_field<T, F>(pane: &NodeRef, content: T, show: F)
where
    T: PartialEq + 'static,
    F: FnOnce(&Element, &str) + 'static,
{
    let highlight = use_highlight().state;
    let pane = pane.clone();
    use_effect_with(
        (highlight.active().cloned(), highlight.pinned.is_some(), content),
        move |(path, pinned, _)| {
            let timer = path.clone().zip(pane.cast::<Element>()).and_then(|(path, pane)| {
                if *pinned {
                    show(&pane, &path);
                    return None;
                }
                Some(host::timeout(HOVER_DELAY, move || {
                    if pane.matches(":hover,:focus-visible") == Ok(false) {
                        show(&pane, &path);
                    }
                }))
            });
            move || drop(timer)
        },
    );
}
