//! A draggable edge that resizes the pane to its right or below it. The arrow keys also move it.

use std::ops::RangeInclusive;

use web_sys::Element;
use yew::prelude::*;

/// Distance per key press, in px.
const STEP: i32 = 20;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub label: AttrValue,
    /// Separates columns instead of rows.
    #[prop_or_default]
    pub vertical: bool,
    /// The pane's size in px.
    pub value: i32,
    pub range: RangeInclusive<i32>,
    pub onchange: Callback<i32>,
}

#[component(Splitter)]
pub fn splitter(props: &Props) -> Html {
    let Props { vertical, value, .. } = *props;
    let (min, max) = props.range.clone().into_inner();
    let resize = props.onchange.reform(move |size: i32| size.clamp(min, max));
    let position = move |e: &PointerEvent| if vertical { e.client_x() } else { e.client_y() };
    // The position of the pane's opposite edge during a drag.
    let anchor = use_mut_ref(|| 0);
    let onpointerdown = {
        let anchor = anchor.clone();
        Callback::from(move |e: PointerEvent| {
            anchor.replace(position(&e) + value);
            let _ = e.target_unchecked_into::<Element>().set_pointer_capture(e.pointer_id());
            e.prevent_default();
        })
    };
    let onpointermove = resize.filter_reform(move |e: PointerEvent| {
        let dragging = e.target_unchecked_into::<Element>().has_pointer_capture(e.pointer_id());
        dragging.then(|| *anchor.borrow() - position(&e))
    });
    let onkeydown = resize.filter_reform(move |e: KeyboardEvent| {
        let change = match (e.key().as_str(), vertical) {
            ("ArrowUp", false) | ("ArrowLeft", true) => STEP,
            ("ArrowDown", false) | ("ArrowRight", true) => -STEP,
            _ => return None,
        };
        e.prevent_default();
        Some(value + change)
    });
    html! {
        <div
            class="splitter"
            role="separator"
            tabindex="0"
            aria-label={props.label.clone()}
            aria-orientation={if vertical { "vertical" } else { "horizontal" }}
            aria-valuenow={value.to_string()}
            aria-valuemin={min.to_string()}
            aria-valuemax={max.to_string()}
            {onpointerdown}
            onpointermove={move |e| _ = onpointermove.emit(e)}
            onkeydown={move |e| _ = onkeydown.emit(e)}
        />
    }
}
