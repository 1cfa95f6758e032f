//! The ring of a watch cache, drawn as one: the oldest event is at nine o'clock and time runs clockwise. Each watcher
//! is a track outside it that ends where the watcher has read to.

use protocol::query::cache::{Cache, CacheEvent, CacheWatcher, Change};
use trace::Client;
use yew::prelude::*;

use crate::i18n::T;

/// Side of the square it is drawn in, px.
pub const SIZE: f64 = 420.0;
const MIDDLE: f64 = SIZE / 2.0;
const OUTER: f64 = 164.0;
const INNER: f64 = 146.0;
/// Radius of the store's circle.
const STORE: f64 = 68.0;
/// Tracks that have room; the table has all.
pub const TRACKS: usize = 5;
/// A ring with more slots is drawn with this many stretches of several slots.
const MOST: u32 = 400;

/// Returns the watchers that have a track, starting with the user's.
pub fn tracked(c: &Cache) -> impl Iterator<Item = &CacheWatcher> {
    let by_user = |watcher: &&CacheWatcher| watcher.client == Client::Kubectl.name();
    c.watchers.iter().filter(by_user).chain(c.watchers.iter().filter(move |w| !by_user(w))).take(TRACKS)
}

/// A point at a radius and a part of the full turn.
#[expect(clippy::disallowed_methods, reason = "pixels of a drawing never enter a world")]
fn point(radius: f64, turn: f64) -> (f64, f64) {
    let angle = (turn + 0.5) * std::f64::consts::TAU;
    (MIDDLE + radius * angle.cos(), MIDDLE + radius * angle.sin())
}

/// The outline of a slot from one part of the turn to another.
fn slot(from: f64, to: f64) -> String {
    let ((ax, ay), (bx, by)) = (point(OUTER, from), point(OUTER, to));
    let ((cx, cy), (dx, dy)) = (point(INNER, to), point(INNER, from));
    format!(
        "M{ax:.1} {ay:.1}A{OUTER} {OUTER} 0 0 1 {bx:.1} {by:.1}L{cx:.1} {cy:.1}A{INNER} {INNER} 0 0 0 {dx:.1} {dy:.1}z"
    )
}

/// An arc from nine o'clock to a part of the turn.
fn arc(radius: f64, to: f64) -> String {
    let to = to.clamp(0.002, 0.998);
    let ((ax, ay), (bx, by)) = (point(radius, 0.0), point(radius, to));
    format!("M{ax:.1} {ay:.1}A{radius} {radius} 0 {} 1 {bx:.1} {by:.1}", u8::from(to > 0.5))
}

/// What happened, as the API names it.
pub fn change(event: &CacheEvent) -> &'static str {
    match event.change {
        Change::Added => "ADDED",
        Change::Modified => "MODIFIED",
        Change::Deleted => "DELETED",
    }
}

/// Events up to a revision, counted from the oldest in the ring.
fn passed(c: &Cache, revision: u64) -> f64 {
    let hidden = c.count as usize - c.events.len().min(c.count as usize);
    let seen = c.events.partition_point(|e| e.revision <= revision);
    if seen == 0 { 0.0 } else { (hidden + seen) as f64 }
}

/// The drawing. `chosen` is an index into the events; `choose` is notified of a click.
pub fn ring(t: T, c: &Cache, chosen: Option<usize>, choose: &Callback<usize>) -> Html {
    let capacity = c.capacity.max(1);
    let part = |n: f64| n / f64::from(capacity);
    let hidden = (c.count as usize).saturating_sub(c.events.len());
    let key = chosen.and_then(|i| c.events.get(i)).map(|e| e.key.as_str());
    let end = part(f64::from(c.count));
    let mark = |turn: f64, class: &'static str| {
        let ((ax, ay), (bx, by)) = (point(INNER - 10.0, turn), point(INNER + 2.0, turn));
        html! { <line class={class} x1={ax.to_string()} y1={ay.to_string()} x2={bx.to_string()} y2={by.to_string()} /> }
    };
    let (ex, ey) = point(INNER - 16.0, end.clamp(0.035, 0.965));
    let anchor = if (0.3..0.7).contains(&end) { "end" } else { "start" };
    html! {
        <svg class="ring" width={SIZE.to_string()} height={SIZE.to_string()} viewBox={format!("0 0 {SIZE} {SIZE}")} aria-hidden="true">
            if capacity > MOST {
                // Several slots are one stretch: only what is filled can be shown.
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
                    html! { <path class={classes!("slot", class, same.then_some("same"), (chosen == Some(at)).then_some("on"))} d={d} onclick={click} /> }
                }) }
            }
            { for tracked(c).enumerate().map(|(i, w)| {
                let radius = OUTER + 9.0 + 8.0 * i as f64;
                let to = if w.read >= c.revision { end } else { part(passed(c, w.read)) };
                let (x, y) = point(radius, to.clamp(0.002, 0.998));
                let late = !w.queue.is_empty();
                html! {
                    <>
                        <path class={classes!("track", late.then_some("late"))} d={arc(radius, to)} />
                        <circle class={classes!("pin", late.then_some("late"))} cx={x.to_string()} cy={y.to_string()} r="3.5" />
                    </>
                }
            }) }
            <circle class="store" cx={MIDDLE.to_string()} cy={MIDDLE.to_string()} r={STORE.to_string()} />
            { mark(0.0, "mk") }{ mark(end, "mk now") }
            { label("", t.f("cache.start", &[("n", c.start.to_string())]), (MIDDLE - INNER + 5.0, MIDDLE + 26.0), "start") }
            { label("now", t.f("cache.end", &[("n", (c.start + u64::from(c.count)).to_string())]), (ex, ey - 18.0), anchor) }
        </svg>
    }
}

/// Name and number below each other: between ring and store there is little room.
fn label(class: &'static str, text: String, (x, y): (f64, f64), anchor: &'static str) -> Html {
    let line = |(i, word): (usize, &str)| {
        html! { <tspan x={x.to_string()} y={(y + 14.0 * i as f64).to_string()}>{ word.to_string() }</tspan> }
    };
    html! { <text {class} text-anchor={anchor}>{ for text.split(' ').enumerate().map(line) }</text> }
}

/// The filled stretch of a ring that is too large for slots.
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
    fn the_oldest_event_stands_at_nine_o_clock_and_time_runs_clockwise() {
        let near = |(x, y): (f64, f64), (a, b): (f64, f64)| (x - a).abs() < 0.01 && (y - b).abs() < 0.01;
        assert!(near(point(100.0, 0.0), (MIDDLE - 100.0, MIDDLE)));
        assert!(near(point(100.0, 0.25), (MIDDLE, MIDDLE - 100.0)));
        assert!(near(point(100.0, 0.5), (MIDDLE + 100.0, MIDDLE)));
    }

    #[test]
    fn a_watcher_stands_after_the_last_event_it_was_told() {
        let event = |revision| CacheEvent { revision, ..CacheEvent::default() };
        let c = Cache { count: 3, events: vec![event(225), event(231), event(247)], ..Cache::default() };
        assert_eq!(passed(&c, 231), 2.0);
        assert_eq!(passed(&c, 240), 2.0);
        assert_eq!(passed(&c, 3), 0.0);
    }
}
