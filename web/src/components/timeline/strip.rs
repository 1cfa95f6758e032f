//! Draws spans over virtual time, with lanes for the clients, the API server and each etcd member. The future is
//! hatched. Clicking a span goes to its stage, and dragging the playhead to a time. While no request is followed the
//! spans scroll, so those of one colour are merged into a single path.

use core::fmt::Write as _;

use protocol::query::{Strip, StripSpan};
use yew::prelude::*;

use super::STRIP;
use super::playhead::{Playhead, pointer_x};
use crate::actions::step;
use crate::state::Ptr;
use crate::state::components::api_server;
use crate::state::components::timeline::strip::{lane, starts, tick};
use crate::state::components::timeline::time_scale::TimeScale;
use crate::ui::Ui;
use i18n::{duration, msg, say};

const LEFT: f64 = 124.0;
const LABELS: f64 = 112.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub strip: Ptr<Strip>,
    pub width: i32,
    pub past: bool,
    pub even: bool,
    pub following: bool,
    /// The names of the etcd members.
    pub members: Vec<String>,
    /// The span of the current stage.
    pub current: Option<u64>,
    /// The index of the current event.
    pub event: u64,
}

#[component(TraceStrip)]
pub fn trace_strip(props: &Props) -> Html {
    let t = props.ui.t;
    // The drawing does not scroll while the playhead is dragged over it.
    let frozen = use_state(|| None::<Ptr<Strip>>);
    let strip = frozen.as_ref().unwrap_or(&props.strip);
    let width = f64::from(props.width.max(320));
    let now_x = LEFT + (width - LEFT) * if props.following { 0.62 } else { 0.82 };
    let still = props.following || props.even;
    let elapsed = if still { strip.now.saturating_sub(strip.start).max(1) } else { STRIP };
    let scale = match props.even {
        true => TimeScale::even(strip),
        false => TimeScale::Linear { now: strip.now, duration: elapsed },
    };
    let x = |at: u64| ((now_x - LEFT) * scale.position(at)).round();
    let members: Vec<&str> = props.members.iter().map(String::as_str).collect();
    // A narrow timeline has room for fewer labels.
    let step = tick(elapsed * 2 * (700.0 / (width - LEFT)).ceil() as u64);
    // Ticks count from the request's start, or are at round times if no request is followed.
    let first = if props.following { 0 } else { step - strip.start % step };
    let ticks: Vec<u64> = (0..24u64)
        .map(|i| strip.start + first + i * step)
        .take_while(|at| !props.even && x(*at) < width - LEFT - 40.0)
        .collect();
    let lines: String = ticks.iter().map(|at| format!("M{} 0v64", x(*at))).collect();
    let (ui, shown, clicked) = (props.ui.clone(), strip.clone(), scale.clone());
    let open = Callback::from(move |e: MouseEvent| {
        let span = e.target_dyn_into::<web_sys::Element>().and_then(|at| at.closest("[data-past]").ok()?);
        let event = span.and_then(|span| span.get_attribute("data-past")?.parse().ok());
        let time = clicked.time_at((pointer_x(&e) - LEFT) / (now_x - LEFT));
        if let Some(event) = event.or_else(|| event_at(&shown, time)) {
            step::to(&ui, event);
        }
    });
    let (freeze, current) = (frozen.setter(), strip.clone());
    let ondrag = Callback::from(move |dragging: bool| freeze.set(dragging.then(|| current.clone())));
    let starts = starts(strip, &members);
    // The width of the caption to the right of the current time, in px.
    let caption_width = if props.past { 360.0 } else { 220.0 };
    html! {
        <svg
            width={width.to_string()}
            height="64"
            role="img"
            aria-label={say!(t, msg::STRIP_LABEL, n = strip.spans.len())}
        >
            <defs>
                <pattern
                    id="nyet"
                    width="6"
                    height="6"
                    patternUnits="userSpaceOnUse"
                    patternTransform="rotate(45)"
                >
                    <line x1="0" y1="0" x2="0" y2="6" stroke="var(--line)" stroke-width="1.5" />
                </pattern>
            </defs>
            <line x1={LABELS.to_string()} x2={LABELS.to_string()} y1="0" y2="64" stroke="var(--line)" />
            <text x="12" y="14" lang="en">{ "kubectl" }</text>
            <text x="12" y="28" lang="en">{ "kube-apiserver" }</text>
            <text x="12" y="47" lang="en">{ members.join(" ") }</text>
            <rect
                x={now_x.to_string()}
                y="0"
                width={(width - now_x).to_string()}
                height="64"
                fill="url(#nyet)"
            />
            <svg x={LEFT.to_string()} width={(width - LEFT).to_string()} height="64">
                <g onclick={open}>
                    <path d={lines} stroke="var(--line)" />
                    <g>
                        { for ticks.into_iter().filter(|at| (x(*at) - (now_x - LEFT)).abs() > 50.0).map(|at| {
                    let since = at - strip.start;
                    let label = match (props.following, since) {
                        (true, 0) => "+0".to_string(),
                        (true, _) => format!("+{}", duration(since)),
                        _ => duration(at),
                    };
                    html! { <text key={at.to_string()} x={(x(at) + 4.0).to_string()} y="61">{ label }</text> }
                }) }
                    </g>
                    if still {
                        { for strip.spans.iter().map(|s| span(props, strip.now, s, &members, &starts, &x)) }
                    }
                    if !still {
                        { request_spans(strip, &members, &starts, &x) }
                    }
                </g>
            </svg>
            <Playhead
                ui={props.ui.clone()}
                scale={scale.clone()}
                left={LEFT}
                x={now_x}
                right={width}
                past={props.past}
                origin={props.following.then_some(strip.start)}
                {ondrag}
            />
            if width - now_x > caption_width && frozen.is_none() {
                <text x={(now_x + 8.0).to_string()} y="30">
                    { if props.past { t.s(msg::STRIP_PAST) } else { t.s(msg::STRIP_FUTURE) } }
                </text>
            }
        </svg>
    }
}

/// Returns the event of the last span that started by `time`.
fn event_at(strip: &Strip, time: u64) -> Option<u64> {
    strip.spans.iter().filter(|s| s.start <= time).max_by_key(|s| s.start).map(|s| s.event)
}

/// Renders the scrolling spans of whole requests.
fn request_spans(strip: &Strip, members: &[&str], starts: &[(u32, u64)], x: &impl Fn(u64) -> f64) -> Html {
    let mut paths =
        [("var(--line)", String::new()), ("var(--ink-2)", String::new()), ("var(--ink)", String::new())];
    let mut names = Vec::new();
    for s in &strip.spans {
        let (top, high) = lane(&s.process, members);
        let (left, right) = (x(s.start), x(s.end.unwrap_or(strip.now)));
        let wide = (right - left - 1.0).max(2.0);
        let colour = if s.waiting { 0 } else { 2 - usize::from(s.process.starts_with(api_server::FIRST)) };
        let _ = write!(paths[colour].1, "M{left} {top}h{wide}v{high}h-{wide}z");
        if fits(s, (top, high), (left, wide), &s.label, starts, x) {
            names.push(html! {
                <text
                    key={s.span.to_string()}
                    x={(left + 5.0).to_string()}
                    y={(top + 10.0).to_string()}
                    lang="en"
                    class="inbar"
                    style="fill:var(--card)"
                >
                    { &s.label }
                </text>
            });
        }
    }
    html! {
        <>
            { for paths.into_iter().map(|(fill, d)| html! { <path class="span" {fill} {d} /> }) }
            <g>{ for names }</g>
        </>
    }
}

/// Reports whether a label fits in its span, before the next span of its lane.
fn fits(
    s: &StripSpan,
    (top, high): (f64, f64),
    (left, wide): (f64, f64),
    name: &str,
    starts: &[(u32, u64)],
    x: &impl Fn(u64) -> f64,
) -> bool {
    let next = starts.get(starts.partition_point(|k| *k <= (top as u32, s.start)));
    let free = next.filter(|(lane, _)| *lane == top as u32).map_or(f64::MAX, |(_, at)| x(*at));
    high > 8.0 && !s.waiting && wide.min(free - left) > 10.0 + name.len() as f64 * 7.0
}

fn span(
    props: &Props,
    now: u64,
    s: &StripSpan,
    members: &[&str],
    starts: &[(u32, u64)],
    x: &impl Fn(u64) -> f64,
) -> Html {
    let (top, high) = lane(&s.process, members);
    let (left, right) = (x(s.start), x(s.end.unwrap_or(now)));
    let wide = (right - left - 1.0).max(1.5);
    let name = s.label.clone();
    let room = fits(s, (top, high), (left, wide), &name, starts, x);
    let current = props.current == Some(s.span) && !props.past;
    let fill = match (current && !s.waiting, s.waiting, s.process.starts_with(api_server::FIRST)) {
        (true, _, _) => "var(--now)",
        (_, true, _) => "var(--line)",
        (_, _, true) => "var(--ink-2)",
        _ => "var(--ink)",
    };
    let took = duration(s.end.unwrap_or(now).saturating_sub(s.start));
    html! {
        <g key={s.span.to_string()} data-past={s.event.to_string()} class="span">
            <rect
                x={left.to_string()}
                y={top.to_string()}
                width={wide.to_string()}
                height={high.to_string()}
                {fill}
            >
                <title>{ format!("{name} {took}") }</title>
            </rect>
            if room {
                <text
                    x={(left + 5.0).to_string()}
                    y={(top + 10.0).to_string()}
                    lang="en"
                    class="inbar"
                    style="fill:var(--card)"
                >
                    { name }
                </text>
            }
        </g>
    }
}
