//! The watchers as a list, and the events as rows, newest first.

use i18n::{msg, num, say};
use protocol::lesson::Part;
use protocol::query::watch_cache::{Cache, CacheEvent, Delivery, object_name};
use yew::prelude::*;

use super::Props;
use super::figure::{more_watchers, pagers, watcher};
use crate::components::size::Size;

/// Renders both.
pub fn table(props: &Props, c: &Cache, size: Size) -> Html {
    let t = props.ui.t;
    let row = |event: &CacheEvent, class: Option<&'static str>, fate: String| {
        html! {
            <tr {class}>
                <td class="numeric">{ event.revision }</td>
                <td class="wrap" lang="en" title={event.key.clone()}>
                    { event.change.name() }
                    { " " }
                    { object_name(&event.key) }
                </td>
                <td class="wrap">{ fate }</td>
            </tr>
        }
    };
    let receivers = |index: usize| {
        let sent = c.watchers.iter().filter(|w| matches!(w.deliveries.get(index), Some(Delivery::Sent(_))));
        t.list(&sent.map(|w| w.name()).collect::<Vec<_>>())
    };
    let (pending, ahead) = c.etcd.as_ref().map_or((&[][..], 0), |etcd| (&etcd.pending, etcd.ahead));
    html! {
        <div
            class="cache-events cache-table scroll"
            style={format!("max-height:{}px", size.height)}
            tabindex="0"
            role="group"
            aria-label={t.s(msg::TWIN_TABLE)}
        >
            <p class="row wrap">
                { super::resource(props, c) }
                { if c.ready { say!(t, msg::CACHE_WINDOW, from = c.oldest) } else { t.s(msg::CACHE_LOADING).into() } }
                { pagers(props, c) }
            </p>
            <div class="watcher-list" data-part={Part::Watchers.name()} data-part-rows="2">
                { for c.watchers.iter().map(|w| watcher(props, w)) }
            </div>
            { more_watchers(props, c) }
            if ahead as usize > pending.len() {
                <p class="warn">{ t.s(msg::CACHE_ZONE_ETCD) }{ ": " }{ num(ahead) }</p>
            }
            <table
                class="table"
            >
                <thead>
                    <tr>
                        <th class="numeric">{ t.s(msg::START_REVISION) }</th>
                        <th>{ t.s(msg::CACHE_CHANGE) }</th>
                        <th>{ t.s(msg::CACHE_SENT) }</th>
                    </tr>
                </thead>
                <tbody>
                    for event in pending.iter().rev() {
                        { row(event, Some("warn"), t.s(msg::CACHE_ZONE_ETCD).into()) }
                    }
                    { for c.events.iter().enumerate().rev().map(|(index, event)| row(event, None, receivers(index))) }
                </tbody>
            </table>
        </div>
    }
}
