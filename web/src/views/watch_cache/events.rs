//! A column for each event and a row for each watcher, between what is too old and what has not arrived.

use i18n::{T, cache as words, msg, num, say};
use protocol::lesson::Part;
use protocol::query::watch_cache::{Cache, CacheEvent, CacheWatcher, Change, Delivery, WATCHERS};
use yew::prelude::*;

use super::Props;
use crate::components::size::Size;
use crate::state::views::watch_cache::short_names::short_names;
use crate::state::views::watch_cache::{CacheAction, CachePanel};

/// The characters of an object's name that fit in a column.
const NAME_WIDTH: usize = 12;

/// Returns how many buffered events fit in the view. The lengths are in em, as in `36-cache.css`.
pub fn capacity(size: Size) -> u16 {
    ((f64::from(size.width) / f64::from(size.font.max(1)) - 34.0) / 6.6).max(3.0) as u16
}

/// Returns the handler of a button that may disappear once it has scrolled.
fn scroll(props: &Props, action: CacheAction) -> Callback<MouseEvent> {
    props.on_click(action).reform(|event| {
        crate::dom::focus(".cache-events");
        event
    })
}

/// Renders the buttons that scroll to older and to newer events.
pub fn pagers(props: &Props, c: &Cache) -> [Html; 2] {
    let (t, [older, newer], shown) = (props.ui.t, c.hidden_events, c.events.len() as u64);
    let forward = (u64::from(newer) > shown).then(|| c.first_index() + 2 * shown);
    [(older, msg::CACHE_OLDER, Some(c.first_index())), (newer, msg::CACHE_NEWER, forward)].map(
        |(n, text, end)| {
            html! {
                if n > 0 {
                    <button class="link" onclick={scroll(props, CacheAction::End(end))}>
                        { say!(t, text, n = num(n)) }
                    </button>
                }
            }
        },
    )
}

/// Renders the buttons that scroll through the watchers, or says that there are none.
pub fn more_watchers(props: &Props, c: &Cache) -> Html {
    let (t, [before, after]) = (props.ui.t, c.hidden_watchers);
    let pages = [("▴ ", before, before.saturating_sub(WATCHERS)), ("▾ ", after, before + WATCHERS)];
    html! {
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

/// Renders a watcher's name and what it selects, as a button for its detail.
pub fn watcher(props: &Props, w: &CacheWatcher) -> Html {
    let about = words::closed(props.ui.t, w, props.now).unwrap_or_else(|| words::plain_scope(props.ui.t, w));
    let content = html! { <><b lang="en">{ w.name() }</b><span class="label">{ about }</span></> };
    props.opener(CachePanel::Watcher(w.id), classes!("watcher", w.closed.map(|_| "gone")), content)
}

fn delivery(t: T, delivery: Delivery, change: Change) -> Html {
    let text = words::delivery(t, delivery, change);
    match delivery {
        Delivery::Sent(sent) if sent == change => html! {
            <td class="watched">
                <b class="tick" role="img" aria-label={text.clone()} title={text}>{ "✓" }</b>
            </td>
        },
        Delivery::Sent(_) => html! { <td class="watched"><b class="tick">{ text }</b></td> },
        Delivery::Waiting => html! { <td class="watched"><span class="warn">{ text }</span></td> },
        Delivery::Filtered => html! { <td class="watched"><span>{ text }</span></td> },
        Delivery::BeforeStart | Delivery::NotWatching => {
            html! { <td><span class="label">{ text }</span></td> }
        }
    }
}

/// Renders the picture.
pub fn events(props: &Props, c: &Cache) -> Html {
    let (t, [older, newer]) = (props.ui.t, pagers(props, c));
    let (pending, ahead) = c.etcd.as_ref().map_or((&[][..], 0), |etcd| (&etcd.pending, etcd.ahead));
    let mut keys: Vec<_> = c.events.iter().chain(pending).map(|event| &*event.key).collect();
    keys.sort_unstable();
    keys.dedup();
    let names = short_names(&keys, NAME_WIDTH);
    let card = |event: &CacheEvent| {
        html! {
            <>
                <b>{ event.revision }</b>
                <span lang="en">{ event.change.name() }</span>
                <span class="cut" lang="en" title={event.key.clone()}>
                    { &names[keys.partition_point(|key| **key < *event.key)] }
                </span>
            </>
        }
    };
    let (columns, is_empty) = (usize::from(capacity(props.size)).max(c.events.len()), c.events.is_empty());
    let spare = |content: &str| {
        html! {
            if columns > c.events.len() {
                <td colspan={(columns - c.events.len()).to_string()}>{ content }</td>
            }
        }
    };
    let tried = props.selection.tried_watch(c);
    let card_class = |event: &CacheEvent| {
        let is_replayed = tried.is_some_and(|from| (c.oldest..event.revision).contains(&from));
        classes!("event-card", is_replayed.then_some("tried"))
    };
    let zone = classes!("not-yet", (ahead > 0).then_some("behind"));
    html! {
        <>
            <table class="event-grid">
                <thead>
                    <tr class="zones">
                        <td />
                        <th class="too-old">{ t.s(msg::CACHE_ZONE_OLD) }</th>
                        <th colspan={columns.to_string()}>
                            { older }
                            <span>{ t.s(msg::CACHE_ZONE_RING) }</span>
                            { newer }
                        </th>
                        <th class={zone.clone()}>
                            { t.s(msg::CACHE_ZONE_ETCD) }
                            if ahead > 0 { { format!(": {}", num(ahead)) } }
                        </th>
                    </tr>
                    <tr>
                        <th scope="row">{ t.s(msg::CACHE_EVENTS_TITLE) }</th>
                        <td class="too-old">
                            if c.oldest > 1 {
                                { say!(t, msg::CACHE_ZONE_OLD_TEXT, revision = c.oldest) }
                            } else {
                                { t.s(msg::TRY_UNSET) }
                            }
                            if let Some(revision) = tried.filter(|from| *from < c.oldest) {
                                <b class="tried">{ say!(t, msg::CACHE_ZONE_TRIED, revision) }</b>
                            }
                        </td>
                        for (index, event) in (c.first_index()..).zip(&c.events) {
                            <th scope="col">
                                { props.opener(CachePanel::Event(index), card_class(event), card(event)) }
                            </th>
                        }
                        { spare(if is_empty { t.s(msg::CACHE_ZONE_EMPTY) } else { "" }) }
                        <td class={zone.clone()}>
                            <div class="row">
                                for event in pending { <span class="event-card">{ card(event) }</span> }
                                if ahead as usize > pending.len() { <span>{ "…" }</span> }
                            </div>
                            if ahead == 0 {
                                { t.s(if c.differing == Some(0) { msg::TRY_UNSET } else { msg::CACHE_ZONE_UNKNOWN }) }
                            }
                        </td>
                    </tr>
                </thead>
                <tbody data-part={Part::Watchers.name()} data-part-rows="2">
                    for w in &c.watchers {
                        <tr key={w.id}>
                            <th scope="row">{ watcher(props, w) }</th>
                            <td class="too-old" />
                            for (got, event) in w.deliveries.iter().zip(&c.events) {
                                { delivery(t, *got, event.change) }
                            }
                            { spare("") }
                            <td class={zone.clone()} />
                        </tr>
                    }
                </tbody>
            </table>
            { more_watchers(props, c) }
        </>
    }
}
