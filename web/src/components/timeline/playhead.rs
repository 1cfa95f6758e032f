//! The line at the timeline's present. Releasing it at another time moves the cluster there.

use web_sys::Element;
use yew::prelude::*;

use crate::actions::step;
use crate::state::components::timeline::time_scale::TimeScale;
use crate::ui::Ui;
use i18n::{duration, msg};

/// The width of the area that starts a drag, and the distance below which a drag is only a click, in px.
const GRIP: f64 = 24.0;
const MIN_DRAG: f64 = 4.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub scale: TimeScale,
    /// The start of the axis, the present and the end of the axis, in px.
    pub left: f64,
    pub x: f64,
    pub right: f64,
    /// The cluster is rewound, so it can also move forward.
    pub past: bool,
    /// The start of the followed request, from which the label counts.
    pub origin: Option<u64>,
    /// Notified when a drag starts and ends.
    pub ondrag: Callback<bool>,
}

/// Returns the pointer's distance from the left edge of the timeline, in the drawing's pixels.
pub fn pointer_x(e: &MouseEvent) -> f64 {
    let timeline = e.target_dyn_into::<Element>().and_then(|at| at.closest(".timeline").ok()?);
    timeline.map_or(0.0, |timeline| {
        let rect = timeline.get_bounding_client_rect();
        (f64::from(e.client_x()) - rect.left()) * f64::from(timeline.client_width()) / rect.width()
    })
}

#[component(Playhead)]
pub fn playhead(props: &Props) -> Html {
    let Props { left, x: home, right, past, .. } = *props;
    let dragged = use_state_eq(|| None::<f64>);
    // Where in the grip the drag started, relative to the line.
    let offset = use_mut_ref(|| 0.0);
    let position = move |x: f64| (x - left) / (home - left);
    let target = {
        let offset = offset.clone();
        move |e: &PointerEvent| {
            let x = (pointer_x(e) - *offset.borrow()).min(if past { right } else { home }).max(left);
            let is_dragging = e.target_unchecked_into::<Element>().has_pointer_capture(e.pointer_id());
            (is_dragging && (x - home).abs() >= MIN_DRAG).then_some(x)
        }
    };
    let ondrag = props.ondrag.clone();
    let onpointerdown = move |e: PointerEvent| {
        if e.button() == 0 && e.target_unchecked_into::<Element>().set_pointer_capture(e.pointer_id()).is_ok()
        {
            offset.replace(pointer_x(&e) - home);
            ondrag.emit(true);
        }
    };
    let onpointermove = {
        let (dragged, target) = (dragged.setter(), target.clone());
        move |e: PointerEvent| dragged.set(target(&e))
    };
    let (ui, scale) = (props.ui.clone(), props.scale.clone());
    let onpointerup = move |e: PointerEvent| {
        if let Some(x) = target(&e) {
            step::to_time(&ui, scale.time_at(position(x)));
        }
    };
    let (setter, ondrag) = (dragged.setter(), props.ondrag.clone());
    let onlostpointercapture = move |_| {
        setter.set(None);
        ondrag.emit(false);
    };
    let x = dragged.unwrap_or(home);
    let time = props.scale.time_at(position(x));
    let label = match props.origin {
        Some(origin) => format!("+{}", duration(time.saturating_sub(origin))),
        None => duration(time),
    };
    html! {
        <g
            class={classes!("playhead", (past || dragged.is_some()).then_some("rewound"))}
            transform={format!("translate({x})")}
        >
            <path d="M-5 0h10l-5 6z" />
            <line y2="64" />
            <text x="8" y="14">{ label }</text>
            <rect
                x={(-GRIP / 2.0).to_string()}
                width={GRIP.to_string()}
                height="64"
                {onpointerdown}
                {onpointermove}
                {onpointerup}
                {onlostpointercapture}
            >
                <title>{ props.ui.t.s(msg::STRIP_DRAG) }</title>
            </rect>
        </g>
    }
}
