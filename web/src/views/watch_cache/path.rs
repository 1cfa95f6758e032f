//! The path of an event: etcd, the reflector, the store and the ring buffer, and the watchers.

use i18n::{cache as words, msg, num, say};
use protocol::lesson::{CacheTab, Part};
use protocol::query::watch_cache::{Cache, Reflector};
use yew::prelude::*;

use super::Props;
use crate::components::motion::travel;
use crate::state::views::watch_cache::CachePanel;
use crate::state::views::watch_cache::motion::Hop;

fn label(title: &str, state: &str) -> Html {
    html! { <><b>{ title }</b><span class="label">{ state }</span></> }
}

fn link(text: String, is_broken: bool) -> Html {
    html! { <span class={classes!("path-link", is_broken.then_some("broken"))}>{ text }</span> }
}

/// Returns why the reflector makes no progress, if it has an error.
pub fn error(cache: &Cache) -> Option<&str> {
    match &cache.reflector {
        Reflector::Stuck(error) => Some(error),
        _ => Some(&*cache.error).filter(|error| !error.is_empty() && !cache.ready),
    }
}

/// Renders the path through a cache.
pub fn path(props: &Props, c: &Cache) -> Html {
    let (t, flows) = (props.ui.t, c.reflector == Reflector::Watching);
    let part = |tab, class: Option<&'static str>, content| {
        props.opener(CachePanel::Tab(tab), classes!("path-box", class), content)
    };
    let held = |tab, title, state: String| match c.ready {
        true => part(tab, None, label(t.s(title), &state)),
        false => part(tab, Some("absent"), label(t.s(title), t.s(msg::CACHE_LOADING))),
    };
    let trouble = error(c).map(|_| "failed").or((!flows).then_some("halted"));
    let objects = say!(t, msg::CACHE_STORE_STATE, n = num(c.objects), revision = c.revision);
    let inside = html! {
        <>
            { part(CacheTab::Reflector, trouble, label("Reflector", words::reflector(t, c).0)) }
            { link(String::new(), !flows) }
            <span class="cache-parts" data-part={Part::Ring.name()}>
                { held(CacheTab::Store, msg::CACHE_STORE, objects) }
                { held(CacheTab::Ring, msg::CACHE_RING, say!(t, msg::CACHE_RING_STATE, n = num(c.count))) }
            </span>
        </>
    };
    let watches = |n: u32| say!(t, msg::CACHE_WATCHES, n = num(n));
    let from_etcd = link(if c.is_confirmed { watches(1) } else { String::new() }, !c.is_confirmed);
    frame(props, from_etcd, inside, link(watches(c.watching), c.watching == 0))
}

/// Renders the path of a resource that has no cache.
pub fn without_cache(props: &Props) -> Html {
    let t = props.ui.t;
    let inside =
        html! { <span class="path-box absent">{ label(t.s(msg::VIEW_CACHE), t.s(msg::CACHE_OFF)) }</span> };
    frame(props, link(String::new(), false), inside, link(String::new(), false))
}

/// Renders the cache's newest event on its way along the boxes.
pub fn token(props: &Props, c: &Cache, hop: Hop) -> Html {
    // The middle of etcd, of the ring buffer and of the watchers, as fractions of the width.
    let way = match hop {
        Hop::ToBuffer => [0.07, 0.68],
        Hop::ToWatchers => [0.68, 0.93],
    };
    let style = travel(&way.map(|x| (x * f64::from(props.size.width), 22.0)));
    let text = c.events.last().map(|event| format!("{} {}", event.change.name(), event.revision));
    html! { <code class="token" lang="en" {style}>{ text }</code> }
}

fn frame(props: &Props, from_etcd: Html, inside: Html, to_watchers: Html) -> Html {
    let (t, copy) = (props.ui.t, props.cluster.source.copy());
    let etcd = match copy {
        Some(copy) if props.cluster.source.is_current() => say!(t, msg::LABEL_REVISION, n = copy.revision),
        Some(_) => t.s(msg::CACHE_ZONE_UNKNOWN).into(),
        None => t.s(msg::PROCESS_DOWN).into(),
    };
    html! {
        <div class="cache-path">
            <span class={classes!("path-box", "part-etcd", copy.is_none().then_some("absent"))}>
                { label("etcd", &etcd) }
            </span>
            { from_etcd }
            <div class="path-server"><b lang="en">{ &*props.ui.server.name }</b>{ inside }</div>
            { to_watchers }
            <span class="path-box part-client"><b>{ t.s(msg::CACHE_WATCHERS) }</b></span>
        </div>
    }
}
