//! The figure: a column for each event, which goes down from etcd through the cache to the watchers.
//!
//! ```text
//!   etcd                      345       348       350
//!     reflector                ↓         ↓         ┆
//!   watch cache   too old    ADDED    MODIFIED   missing
//!     2 watches                ↓         ↓
//!   kubectl                    ✓         ✓
//!   kubelet                 no match     ✓
//! ```

use i18n::{T, cache as words, msg, num, say};
use protocol::lesson::{CacheTab, Part};
use protocol::query::watch_cache::{Cache, CacheEvent, CacheWatcher, Change, Delivery, Reflector, WATCHERS};
use yew::prelude::*;

use super::Props;
use crate::components::motion::{Moving, travel};
use crate::components::size::Size;
use crate::state::views::watch_cache::motion::Hop;
use crate::state::views::watch_cache::short_names::short_names;
use crate::state::views::watch_cache::{CacheAction, CachePanel};
use crate::ui::{Icon, icon};

/// The characters of an object's name that fit in a column.
const NAME_WIDTH: usize = 10;
/// In a larger view than this, in em, the figure is magnified.
const NATURAL: (f64, f64) = (54.0, 42.0);
const MAX_SCALE: f64 = 1.25;
/// The height that watchers with two lines must leave for the rest, and that of each, in em.
const HEIGHTS: (f64, f64) = (17.0, 2.7);

fn scale(size: Size) -> f64 {
    let px_per_em = (f64::from(size.width) / NATURAL.0).min(f64::from(size.height) / NATURAL.1);
    (px_per_em / f64::from(size.font.max(1))).clamp(1.0, MAX_SCALE)
}

/// Returns how many buffered events fit in the view. The lengths are in em, as in `36-cache.css`.
pub fn capacity(size: Size) -> u16 {
    ((f64::from(size.width) / f64::from(size.font.max(1)) / scale(size) - 21.0) / 6.0).max(3.0) as u16
}

/// Returns the handler of a button that may disappear once it has scrolled.
fn scroll(props: &Props, action: CacheAction) -> Callback<MouseEvent> {
    props.on_click(action).reform(|event| {
        crate::dom::focus(".cache-events");
        event
    })
}

/// Renders the buttons that scroll to older and to newer events.
pub fn pagers(props: &Props, c: &Cache) -> Html {
    let (t, [older, newer], shown) = (props.ui.t, c.hidden_events, c.events.len() as u64);
    let forward = if u64::from(newer) > shown { c.first_index() + 2 * shown } else { u64::MAX };
    let pages = [(older, msg::CACHE_OLDER, c.first_index()), (newer, msg::CACHE_NEWER, forward)];
    html! {
        for (n, text, end) in pages.into_iter().filter(|(n, ..)| *n > 0) {
            <button class="link" onclick={scroll(props, CacheAction::End(Some(end)))}>
                { say!(t, text, n = num(n)) }
            </button>
        }
    }
}

/// Renders the buttons that scroll through the watchers, or says that there are none.
pub fn more_watchers(props: &Props, c: &Cache) -> Html {
    let (t, [before, after]) = (props.ui.t, c.hidden_watchers);
    let pages = [("▴ ", before, before.saturating_sub(WATCHERS)), ("▾ ", after, before + WATCHERS)];
    html! {
        if c.watchers.is_empty() || before + after > 0 {
            <p class="legend">
                if c.watchers.is_empty() { { t.s(msg::CACHE_UNWATCHED) } }
                for (arrow, n, first) in pages.into_iter().filter(|(_, n, _)| *n > 0) {
                    <button class="link" onclick={scroll(props, CacheAction::FirstWatcher(first))}>
                        { arrow }
                        { say!(t, msg::CACHE_WATCHING_COUNT, n = num(n)) }
                    </button>
                }
            </p>
        }
    }
}

fn named(name: &str, state: &str) -> Html {
    html! { <><b>{ name }</b>{ " " }<span class="cut">{ state }</span></> }
}

/// Renders a watcher's name and what it selects, as a button for its detail.
pub fn watcher(props: &Props, w: &CacheWatcher) -> Html {
    let about = words::closed(props.ui.t, w, props.now).unwrap_or_else(|| words::plain_scope(props.ui.t, w));
    let class = classes!("flow-name", "watcher", w.closed.map(|_| "gone"));
    props.opener(CachePanel::Watcher(w.id), class, named(&w.name(), &about))
}

fn delivery(t: T, delivery: Delivery, change: Change) -> Html {
    let text = words::delivery(t, delivery, change);
    match delivery {
        Delivery::Sent(sent) if sent == change => html! {
            <b class="tick" role="img" aria-label={text.clone()} title={text}>{ icon(Icon::Check) }</b>
        },
        Delivery::Sent(_) => html! { <b class="tick">{ text }</b> },
        Delivery::Waiting => html! { <span class="warn">{ text }</span> },
        Delivery::Filtered | Delivery::BeforeStart | Delivery::NotWatching => html! { <span>{ text }</span> },
    }
}

/// Renders the figure, or the state that it is `moving` from.
pub fn figure(props: &Props, newest: &Cache, moving: Option<&Moving<(Hop, Cache)>>, size: Size) -> Html {
    let (t, c) = (props.ui.t, moving.map_or(newest, |moving| &moving.frame().1));
    let pending = c.etcd.as_ref().map_or(&[][..], |etcd| &etcd.pending);
    let columns = usize::from(capacity(props.size)).max(c.events.len() + pending.len());
    let token = |hop| {
        let (moving, event) = moving.filter(|moving| moving.frame().0 == hop).zip(newest.events.last())?;
        let (style, text) = (travel(&[(0.0, -24.0), (0.0, 48.0)]), event.change.name());
        let token = html! { <code class="token" lang="en" {style}>{ text }{ " " }{ event.revision }</code> };
        let style = format!("grid-column-start:{}", 2 + newest.events.len());
        Some(html! { <div class="flow-token" {style}>{ moving.stage(token) }</div> })
    };
    let is_sent =
        |index| c.watchers.iter().any(|w| matches!(w.deliveries.get(index), Some(Delivery::Sent(_))));
    let trouble = match c.reflector {
        Reflector::Watching if c.is_confirmed => None,
        _ if super::reflector_error(c).is_empty() => Some("warn"),
        _ => Some("bad"),
    };
    let reflector = named("Reflector", words::reflector(t, c).0);

    let scale = scale(props.size);
    let height = f64::from(size.height) / scale;
    let is_dense = (HEIGHTS.0 + HEIGHTS.1 * c.watchers.len() as f64) * f64::from(size.font) > height;
    let style = format!("zoom:{scale:.2};--columns:{columns};--height:{height:.0}px");
    html! {
        <div
            class={classes!("cache-events", "cache-flow", is_dense.then_some("dense"))}
            {style}
            tabindex="-1"
            role="group"
            aria-label={t.s(msg::CACHE_DRAWING)}
        >
            <div class="flow-band part-etcd">
                { etcd_name(props) }
                <span class="flow-gap" />
                for event in c.events.iter().chain(pending) { { revision(props, c, event) } }
            </div>
            <div class="flow-link">
                { props.opener(CachePanel::Tab(CacheTab::Reflector), classes!("flow-name", trouble), reflector) }
                <span class="flow-gap" />
                for _ in &c.events { <i class="flow-arrow" /> }
                for _ in pending { <i class="flow-arrow stopped" /> }
                { token(Hop::ToBuffer) }
            </div>
            { cache(props, c, pending) }
            <div class="flow-link">
                <p class="flow-name" data-cell="watches">
                    { say!(t, msg::CACHE_WATCHES, n = num(c.watching)) }
                </p>
                <span class="flow-gap" />
                for index in 0..c.events.len() { <i class={is_sent(index).then_some("flow-arrow")} /> }
                { token(Hop::ToWatchers) }
            </div>
            <div class="flow-band flow-watchers part-client" data-part={Part::Watchers.name()}>
                for w in &c.watchers {
                    <div key={w.id} class="watcher-row">
                        { watcher(props, w) }
                        for (got, event) in w.deliveries.iter().zip(&c.events) {
                            { delivery(t, *got, event.change) }
                        }
                    </div>
                }
                { more_watchers(props, c) }
            </div>
        </div>
    }
}

fn etcd_name(Props { ui, cluster, .. }: &Props) -> Html {
    let state = match cluster.source.copy() {
        Some(copy) if cluster.source.is_current() => say!(ui.t, msg::LABEL_REVISION, n = copy.revision),
        Some(_) => ui.t.s(msg::CACHE_ZONE_UNKNOWN).into(),
        None => ui.t.s(msg::PROCESS_DOWN).into(),
    };
    html! { <p class="flow-name">{ named("etcd", &state) }</p> }
}

/// Reports whether an event is of the user's write. After a restore, etcd uses a revision again.
fn is_own(props: &Props, c: &Cache, event: &CacheEvent) -> bool {
    props.write == Some(event.revision) && !c.missed_restore
}

/// Renders the revision at which etcd wrote an event. It is in doubt if etcd is down or has been restored since.
fn revision(props: &Props, c: &Cache, event: &CacheEvent) -> Html {
    let is_own = is_own(props, c, event);
    let is_in_doubt = c.etcd.is_none() || c.missed_restore;
    html! {
        <p class={classes!("flow-card", is_own.then_some("own-write"), is_in_doubt.then_some("absent"))}>
            <b>{ event.revision }</b>
            if is_own { <span class="cut">{ props.ui.t.s(msg::RAFT_LOG_PINNED) }</span> }
        </p>
    }
}

/// Renders the cache: its ring buffer, with gaps for the `pending` events, and its store.
fn cache(props: &Props, c: &Cache, pending: &[CacheEvent]) -> Html {
    let (t, ahead) = (props.ui.t, c.etcd.as_ref().map_or(0, |etcd| etcd.ahead));
    let mut keys: Vec<_> = c.events.iter().chain(pending).map(|event| &*event.key).collect();
    keys.sort_unstable();
    keys.dedup();
    let names = short_names(&keys, NAME_WIDTH);
    let card = |title: &str, event: &CacheEvent| {
        html! {
            <>
                <b class="cut">{ title }</b>
                <span class="cut" lang="en" title={event.key.clone()}>
                    { &names[keys.partition_point(|key| **key < *event.key)] }
                </span>
            </>
        }
    };
    let tried = props.selection.tried_watch(c);
    let class = |event: &CacheEvent| {
        let is_replayed = tried.is_some_and(|from| (c.oldest..event.revision).contains(&from));
        let is_own = is_own(props, c, event);
        classes!("flow-card", "event-card", is_replayed.then_some("tried"), is_own.then_some("own-write"))
    };
    let part = |tab, title, state: String| {
        let state = if c.ready { &state } else { t.s(msg::CACHE_LOADING) };
        props.opener(CachePanel::Tab(tab), classes!("flow-name"), named(t.s(title), state))
    };
    let objects = say!(t, msg::CACHE_STORE_STATE, n = num(c.objects), revision = c.revision);
    html! {
        <div class="flow-band flow-cache part-api" data-part={Part::Ring.name()}>
            <div class="flow-name">
                { named(t.s(msg::VIEW_CACHE), &say!(t, msg::CACHE_IN_SERVER, name = props.ui.server.name)) }
                { super::resource(props, c) }
            </div>
            <div class="flow-line" data-cell="ring">
                { part(CacheTab::Ring, msg::CACHE_RING, say!(t, msg::CACHE_RING_STATE, n = num(c.count))) }
                { pagers(props, c) }
            </div>
            <p class={classes!("flow-gap", tried.is_some_and(|from| from < c.oldest).then_some("tried"))}>
                if c.hidden_events[0] > 0 {
                    { "…" }
                } else if c.ready && c.oldest > 1 {
                    { say!(t, msg::CACHE_TOO_OLD, revision = c.oldest) }
                }
            </p>
            for (index, event) in (c.first_index()..).zip(&c.events) {
                { props.opener(CachePanel::Event(index), class(event), card(event.change.name(), event)) }
            }
            for event in pending {
                <p class="flow-card absent not-yet">{ card(t.s(msg::CACHE_MISSING), event) }</p>
            }
            if c.ready && c.events.is_empty() && pending.is_empty() {
                <p class="flow-card flow-empty absent">{ t.s(msg::CACHE_ZONE_EMPTY) }</p>
            }
            <div
                class="flow-line"
                data-cell="store"
            >
                { part(CacheTab::Store, msg::CACHE_STORE, objects) }
                if ahead as usize > pending.len() {
                    <b class="warn">{ t.s(msg::CACHE_ZONE_ETCD) }{ ": " }{ num(ahead) }</b>
                }
            </div>
        </div>
    }
}

/// Renders etcd and the place of a cache, with the `state` that explains its absence.
pub fn without_cache(props: &Props, state: &str) -> Html {
    html! {
        <div class="no-cache">
            <div class="flow-band part-etcd">{ etcd_name(props) }</div>
            <div class="flow-band absent">
                <p class="flow-name"><b>{ props.ui.t.s(msg::VIEW_CACHE) }</b>{ state }</p>
            </div>
        </div>
    }
}
