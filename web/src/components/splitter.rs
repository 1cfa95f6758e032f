//! A line between two parts that can be dragged, or moved with the arrow keys.

use wasm_bindgen::JsCast;
use yew::prelude::*;

/// Px (or per cent) that an arrow key moves it.
const STEP: i32 = 20;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub label: AttrValue,
    /// Between columns; else between rows.
    #[prop_or_default]
    pub upright: bool,
    /// Where it is, and the ends of its way.
    pub now: i32,
    pub min: i32,
    pub max: i32,
    /// A place in the window, px, that the pointer has dragged it to.
    pub drag: Callback<(i32, i32)>,
    /// A place that the keys have moved it to.
    pub step: Callback<i32>,
}

#[component(Splitter)]
pub fn splitter(props: &Props) -> Html {
    let down = Callback::from(|e: PointerEvent| {
        if let Some(target) = e.target_dyn_into::<web_sys::Element>() {
            // Without a capture the drag ends at the line's edge; nothing else depends on it.
            let _ = target.set_pointer_capture(e.pointer_id());
        }
        e.prevent_default();
    });
    let drag = props.drag.clone();
    let moved = Callback::from(move |e: PointerEvent| {
        let held = e.target().and_then(|t| t.dyn_into::<web_sys::Element>().ok());
        if held.is_some_and(|t| t.has_pointer_capture(e.pointer_id())) {
            drag.emit((e.client_x(), e.client_y()));
        }
    });
    let (step, now, upright) = (props.step.clone(), props.now, props.upright);
    let keys = Callback::from(move |e: KeyboardEvent| {
        let by = match (e.key().as_str(), upright) {
            ("ArrowUp", false) | ("ArrowRight", true) => STEP,
            ("ArrowDown", false) | ("ArrowLeft", true) => -STEP,
            _ => return,
        };
        e.prevent_default();
        step.emit(now + by);
    });
    html! {
        <div class={classes!("split", props.upright.then_some("upright"))} role="separator" tabindex="0" aria-label={props.label.clone()}
            aria-orientation={if props.upright { "vertical" } else { "horizontal" }} aria-valuenow={props.now.to_string()}
            aria-valuemin={props.min.to_string()} aria-valuemax={props.max.to_string()}
            onpointerdown={down} onpointermove={moved} onkeydown={keys} />
    }
}
