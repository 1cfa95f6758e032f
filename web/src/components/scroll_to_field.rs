//! Scrolls the highlighted field into view in every pane that has it.

use web_sys::Element;
use yew::prelude::*;

use crate::highlight::use_highlight;
use crate::host;

/// How long the pointer must stay on a field before other panes scroll, in ms.
const HOVER_DELAY: u32 = 150;

/// Calls `show` when the highlighted field or its `position` in a pane changes: immediately for a pinned field, and
/// after a delay for a hovered one, unless the pane has the pointer or the focus. Other changes to the pane's content
/// must not undo the user's scrolling.
#[hook]
pub fn use_scroll_to_field<T, F>(pane: &NodeRef, position: Option<T>, show: F)
where
    T: Copy + PartialEq + 'static,
    F: FnOnce(&Element, T) + 'static,
{
    let highlight = use_highlight();
    let pane = pane.clone();
    use_effect_with(
        (highlight.scroll_target().cloned(), highlight.pinned.is_some(), position),
        move |(_, pinned, position)| {
            let timer = position.zip(pane.cast::<Element>()).and_then(|(position, pane)| {
                if *pinned {
                    show(&pane, position);
                    return None;
                }
                Some(host::timeout(HOVER_DELAY, move || {
                    if pane.matches(":hover,:focus-visible") == Ok(false) {
                        show(&pane, position);
                    }
                }))
            });
            move || drop(timer)
        },
    );
}
