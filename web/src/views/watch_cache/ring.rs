//! Draws the ring buffer of a watch cache. The oldest event is at nine o'clock and time runs clockwise. Each watcher
//! has a track outside the ring that ends at the last event it has read.

use protocol::query::cache::{Cache, CacheEvent, CacheWatcher, Change};
use trace::Client;
use yew::prelude::*;

use i18n::{T, msg, say};

/// Width and height of the diagram in px.
pub const SIZE: f64 = 420.0;
const CENTER: f64 = SIZE / 2.0;
const OUTER: f64 = 164.0;
const INNER: f64 = 146.0;
/// Radius of the store's circle.
const STORE: f64 = 68.0;
/// The maximum number of tracks. The table lists all watchers.
pub const TRACKS: usize = 5;
/// A ring with a larger capacity is drawn as one band instead of individual slots.
const MAX_SLOTS: u32 = 400;

/// Returns the watchers that have a track, starting with the user's.
pub fn tracked(c: &Cache) -> impl Iterator<Item = &CacheWatcher> {
    let by_user = |watcher: &&CacheWatcher| watcher.client == Client::Kubectl.name();
    c.watchers.iter().filter(by_user).chain(c.watchers.iter().filter(move |w| !by_user(w))).take(TRACKS)
}

/// Converts a radius and a fraction of a full turn to coordinates.
#[expect(clippy::disallowed_methods, reason = "the result is only drawn and cannot affect the simulation")]
fn point(radius: f64, turn: f64) -> (f64, f64) {
    let angle = (turn + 0.5) * std::f64::consts::TAU;
    (CENTER + radius * angle.cos(), CENTER + radius * angle.sin())
}

/// Returns the SVG path of a slot between two fractions of a turn.
fn slot(from: f64, to: f64) -> String {
    let ((ax, ay), (bx, by)) = (point(OUTER, from), point(OUTER, to));
    let ((cx, cy), (dx, dy)) = (point(INNER, to), point(INNER, from));
    format!(
        "M{ax:.1} {ay:.1}A{OUTER} {OUTER} 0 0 1 {bx:.1} {by:.1}L{cx:.1} {cy:.1}A{INNER} {INNER} 0 0 0 {dx:.1} {dy:.1}z"
    )
}

/// Returns the SVG path of an arc from nine o'clock to a fraction of a turn.
fn arc(radius: f64, to: f64) -> String {
    let to = to.clamp(0.002, 0.998);
    let ((ax, ay), (bx, by)) = (point(radius, 0.0), point(radius, to));
    format!("M{ax:.1} {ay:.1}A{radius} {radius} 0 {} 1 {bx:.1} {by:.1}", u8::from(to > 0.5))
}

/// Returns the watch event type.
pub fn change(event: &CacheEvent) -> &'static str {
    match event.change {
        Change::Added => "ADDED",
        Change::Modified => "MODIFIED",
        Change::Deleted => "DELETED",
    }
}

/// Counts the events in the buffer up to a revision.
fn events_until(c: &Cache, revision: u64) -> f64 {
    let hidden = c.count as usize - c.events.len().min(c.count as usize);
    let seen = c.events.partition_point(|e| e.revision <= revision);
    if seen == 0 { 0.0 } else { (hidden + seen) as f64 }
}

/// Draws the ring. `chosen` is an index into the events; `choose` is notified of a click.
pub fn ring(t: T, c: &Cache, chosen: Option<usize>, choose: &Callback<usize>) -> Html {
    let capacity = c.capacity.max(1);
    let part = |n: f64| n / f64::from(capacity);
    let hidden = (c.count as usize).saturating_sub(c.events.len());
    let key = chosen.and_then(|i| c.events.get(i)).map(|e| e.key.as_str());
    let end = part(f64::from(c.count));
    let mark = |turn: f64, class: &'static str| {
        let ((ax, ay), (bx, by)) = (point(INNER - 10.0, turn), point(INNER + 2.0, turn));
        html! {
            <line
                class={class}
                x1={ax.to_string()}
                y1={ay.to_string()}
                x2={bx.to_string()}
                y2={by.to_string()}
            />
        }
    };
    let (ex, ey) = point(INNER - 16.0, end.clamp(0.035, 0.965));
    let anchor = if (0.3..0.7).contains(&end) { "end" } else { "start" };
    let start_label = say!(t, msg::CACHE_START, n = c.start);
    let end_label = say!(t, msg::CACHE_END, n = c.start + u64::from(c.count));
    html! {
        <svg
            class="ring"
            width={SIZE.to_string()}
            height={SIZE.to_string()}
            viewBox={format!("0 0 {SIZE} {SIZE}")}
            aria-hidden="true"
        >
            if capacity > MAX_SLOTS {
                // The slots are too small to draw, so only the filled part is shown.
                <path class="slot free" d={slot(end, 0.9995)} />
                if c.count > 0 { <path class="slot modified" d={arc_band(end)} /> }
            } else {
                { for (0..capacity).map(|i| {
                    let d = slot(part(f64::from(i)) + 0.0004, part(f64::from(i + 1)) - 0.0009);
                    let at = (i as usize).checked_sub(hidden);
                    let Some((at, event)) = at.and_then(|at| Some((at, c.events.get(at)?))) else {
                        return html! { <path class="slot free" d={d} /> };
                    };
                    let class = match event.change {
                        Change::Added => "added",
                        Change::Modified => "modified",
                        Change::Deleted => "deleted",
                    };
                    let choose = choose.clone();
                    let click = Callback::from(move |_: MouseEvent| choose.emit(at));
                    let same = key == Some(event.key.as_str());
                    let class = classes!("slot", class, same.then_some("same"), (chosen == Some(at)).then_some("on"));
                    html! { <path {class} {d} onclick={click} /> }
                }) }
            }
            { for tracked(c).enumerate().map(|(i, w)| {
                let radius = OUTER + 9.0 + 8.0 * i as f64;
                let to = if w.read >= c.revision { end } else { part(events_until(c, w.read)) };
                let (x, y) = point(radius, to.clamp(0.002, 0.998));
                let late = !w.queue.is_empty();
                html! {
                    <>
                        <path class={classes!("track", late.then_some("late"))} d={arc(radius, to)} />
                        <circle
                            class={classes!("pin", late.then_some("late"))}
                            cx={x.to_string()}
                            cy={y.to_string()}
                            r="3.5"
                        />
                    </>
                }
            }) }
            <circle class="store" cx={CENTER.to_string()} cy={CENTER.to_string()} r={STORE.to_string()} />
            { mark(0.0, "mk") }
            { mark(end, "mk now") }
            { label("", start_label, (CENTER - INNER + 5.0, CENTER + 26.0), "start") }
            { label("now", end_label, (ex, ey - 18.0), anchor) }
        </svg>
    }
}

/// Draws a label with one word per line, to fit between the ring and the store.
fn label(class: &'static str, text: String, (x, y): (f64, f64), anchor: &'static str) -> Html {
    let line = |(i, word): (usize, &str)| {
        html! { <tspan x={x.to_string()} y={(y + 14.0 * i as f64).to_string()}>{ word.to_string() }</tspan> }
    };
    html! { <text {class} text-anchor={anchor}>{ for text.split(' ').enumerate().map(line) }</text> }
}

/// Returns the SVG path of the filled part of a large ring.
fn arc_band(to: f64) -> String {
    let to = to.clamp(0.001, 0.9985);
    let ((ax, ay), (bx, by)) = (point(OUTER, 0.0), point(OUTER, to));
    let ((cx, cy), (dx, dy)) = (point(INNER, to), point(INNER, 0.0));
    let long = u8::from(to > 0.5);
    format!(
        "M{ax:.1} {ay:.1}A{OUTER} {OUTER} 0 {long} 1 {bx:.1} {by:.1}L{cx:.1} {cy:.1}A{INNER} {INNER} 0 {long} 0 {dx:.1} {dy:.1}z"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_ring_starts_at_nine_o_clock_and_runs_clockwise() {
        let near = |(x, y): (f64, f64), (a, b): (f64, f64)| (x - a).abs() < 0.01 && (y - b).abs() < 0.01;
        assert!(near(point(100.0, 0.0), (CENTER - 100.0, CENTER)));
        assert!(near(point(100.0, 0.25), (CENTER, CENTER - 100.0)));
        assert!(near(point(100.0, 0.5), (CENTER + 100.0, CENTER)));
    }

    #[test]
    fn a_track_ends_at_the_last_event_read() {
        let event = |revision| CacheEvent { revision, ..CacheEvent::default() };
        let c = Cache { count: 3, events: vec![event(225), event(231), event(247)], ..Cache::default() };
        assert_eq!(events_until(&c, 231), 2.0);
        assert_eq!(events_until(&c, 240), 2.0);
        assert_eq!(events_until(&c, 3), 0.0);
    }
}
