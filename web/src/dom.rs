//! Finds, focuses and scrolls to the elements of the page.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement, KeyboardEvent};

fn document() -> Option<web_sys::Document> {
    web_sys::window()?.document()
}

fn find(selector: &str) -> Option<HtmlElement> {
    document()?.query_selector(selector).ok().flatten()?.dyn_into().ok()
}

/// Returns the window's width and height in px.
pub fn window_size() -> (i32, i32) {
    let px = |value: Result<JsValue, JsValue>| value.ok().and_then(|v| v.as_f64()).unwrap_or(0.0) as i32;
    let window = gloo::utils::window();
    (px(window.inner_width()), px(window.inner_height()))
}

/// Reports whether any element matches `selector`.
pub fn exists(selector: &str) -> bool {
    find(selector).is_some()
}

/// Focuses an element. Returns false if it does not exist.
pub fn focus(selector: &str) -> bool {
    find(selector).is_some_and(|field| field.focus().is_ok())
}

/// Focuses the transport's main button, or the view if a lesson hides the transport.
pub fn focus_primary() {
    _ = focus(".transport #primary") || focus("#region-main");
}

/// Clicks a button. Returns false if it does not exist.
pub fn press(selector: &str) -> bool {
    find(selector).is_some_and(|button| {
        button.click();
        true
    })
}

/// Scrolls an element to the top of its pane, below any sticky `header`. A page that embeds this one does not scroll.
pub fn scroll_to_top(selector: &str, header: Option<&str>) {
    let margin = header.and_then(find).map_or(0, |header| header.offset_height());
    if let Some(element) = find(selector)
        && let Ok(Some(pane)) = element.closest(".scroll")
    {
        let offset = element.get_bounding_client_rect().top() - pane.get_bounding_client_rect().top();
        pane.set_scroll_top(pane.scroll_top() + offset as i32 - margin);
    }
}

/// Scrolls only an element's own pane, by the least distance that shows it below a header of `header` px.
pub fn reveal_in_pane(selector: &str, header: i32) {
    if let Some(element) = find(selector)
        && let Ok(Some(pane)) = element.closest(".scroll")
    {
        let (outer, inner) = (pane.get_bounding_client_rect(), element.get_bounding_client_rect());
        let hidden =
            (inner.bottom() - outer.bottom()).max(0.0).min(inner.top() - outer.top() - f64::from(header));
        pane.set_scroll_top(pane.scroll_top() + hidden.ceil() as i32);
    }
}

/// Scrolls an element into view if it exists.
pub fn reveal(selector: &str) {
    if let Some(element) = document().and_then(|d| d.query_selector(selector).ok().flatten()) {
        let options = web_sys::ScrollIntoViewOptions::new();
        options.set_block(web_sys::ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Scrolls to the pressed one of some buttons, and gives it the focus if another of them has that.
pub fn follow_selection(buttons: &str) {
    let pressed = format!("{buttons}[aria-pressed=true]");
    if exists(&format!("{buttons}:focus")) {
        focus(&pressed);
    }
    reveal(&pressed);
}

const REGIONS: [&str; 7] = [
    "region-top",
    "region-lesson",
    "region-views",
    "region-main",
    "region-transport",
    "region-panel",
    "region-terminals",
];

/// Focuses the next or previous visible region.
pub fn next_region(forward: bool) {
    let Some(document) = document() else { return };
    let active = document.active_element();
    let inside =
        |id: &str| active.as_ref().is_some_and(|a| a.closest(&format!("#{id}")).ok().flatten().is_some());
    let here = REGIONS.iter().position(|id| inside(id));
    let count = REGIONS.len();
    let mut at = match (here, forward) {
        (Some(at), _) => at,
        (None, true) => count - 1,
        (None, false) => 0,
    };
    for _ in 0..count {
        at = if forward { (at + 1) % count } else { (at + count - 1) % count };
        let Some(region) = document.get_element_by_id(REGIONS[at]) else { continue };
        let Some(region) = region.dyn_ref::<HtmlElement>() else { continue };
        if region.offset_width() == 0 {
            continue;
        }
        let stops = match REGIONS[at] {
            "region-terminals" => "textarea",
            _ => "button:enabled:not([tabindex='-1']),[tabindex='0'],textarea,input,select,.cm-content",
        };
        // A hidden element does not take the focus.
        let focused = |stops| {
            let Ok(all) = region.query_selector_all(stops) else { return false };
            let mut all = (0..all.length()).filter_map(|i| all.item(i)?.dyn_into::<HtmlElement>().ok());
            all.any(|stop| stop.focus().is_ok() && document.active_element().is_some_and(|a| a == *stop))
        };
        let takes_focus =
            || region.focus().is_ok() && document.active_element().is_some_and(|a| a == **region);
        if focused(stops) || focused("[aria-selected=true]") || takes_focus() {
            return;
        }
    }
}

/// Moves the focus `by` positions among the elements that match. Returns whether it moved.
pub fn move_focus(e: &KeyboardEvent, selector: &str, by: i32) -> bool {
    let Some(here) = e.target().and_then(|t| t.dyn_into::<Element>().ok()) else { return false };
    let Some(document) = document() else { return false };
    let Ok(all) = document.query_selector_all(selector) else { return false };
    let at = (0..all.length()).find(|i| all.item(*i).is_some_and(|n| *n == **here));
    let Some(next) = at.and_then(|at| at.checked_add_signed(by)).and_then(|i| all.item(i)) else {
        return false;
    };
    match next.dyn_into::<HtmlElement>() {
        Ok(next) => next.focus().is_ok(),
        Err(_) => false,
    }
}
