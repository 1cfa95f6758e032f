//! The detail: *Try a request*, the selected part, event or watcher, or the recent reads.

use i18n::{cache as words, duration, msg, num, say};
use protocol::lesson::{CacheTab, Part};
use protocol::query::watch_cache::{Cache, Delivery, object_name};
use yew::prelude::*;

use super::{Props, reads, try_request};
use crate::components::glossary::Prose;
use crate::components::tabbed_detail::tabbed_detail;
use crate::state::view::ViewAction;
use crate::state::views::watch_cache::{CacheAction, CachePanel};

/// A panel's name, its headline and its body.
type Content = (String, String, Html);

/// Renders the selected panel, or *Try a request* if its subject is no longer shown.
pub fn detail(props: &Props, c: &Cache) -> Html {
    let (selected, view) = (props.selection.panel, props.ui.dispatcher.clone());
    let content = match selected {
        CachePanel::Tab(tab) => Some(of_tab(props, c, tab)),
        CachePanel::Event(index) => event(props, c, index),
        CachePanel::Watcher(id) => watcher(props, c, id),
    };
    let mut tabs = vec![
        (CachePanel::Tab(CacheTab::Request), msg::TRY_TITLE),
        (CachePanel::Tab(CacheTab::Reads), msg::READS_TITLE),
    ];
    if content.is_some() && tabs.iter().all(|(tab, _)| *tab != selected) {
        tabs.push((selected, msg::CACHE_SELECTION));
    }
    let (name, headline, body) = content.unwrap_or_else(|| of_tab(props, c, CacheTab::Request));
    let heading = html! {
        <>if !name.is_empty() { <span class="detail-name part-api">{ name }</span>{ " " } }{ headline }</>
    };
    let select = move |panel| view.dispatch(ViewAction::Cache(CacheAction::Panel(panel)));
    tabbed_detail(&props.ui, tabs, selected, select, (heading, body))
}

fn of_tab(props: &Props, c: &Cache, tab: CacheTab) -> Content {
    let t = props.ui.t;
    let (name, headline, body) = match tab {
        CacheTab::Request => ("", t.s(msg::TRY_QUESTION).into(), try_request::try_request(props, c)),
        CacheTab::Reads => {
            ("", t.s(msg::READS_QUESTION).into(), reads::reads(&props.ui, c, props.selection.read))
        }
        CacheTab::Store if c.ready => (t.s(msg::CACHE_STORE), String::new(), store(props, c)),
        CacheTab::Ring if c.ready => {
            let body = html! {
                <>
                    <p>
                        <b data-part={Part::Window.name()}>{ say!(t, msg::CACHE_WINDOW, from = c.oldest) }</b>
                    </p>
                    <p>
                        { say!(t, msg::CACHE_EVENTS, n = num(c.count), capacity = num(c.capacity)) }
                        <code lang="en">
                            { format!(" (startIndex {}, endIndex {})", c.start, c.start + u64::from(c.count)) }
                        </code>
                    </p>
                    <p class="ink2"><Prose ui={props.ui.clone()} text={t.s(msg::CACHE_FULL)} /></p>
                </>
            };
            (t.s(msg::CACHE_RING), String::new(), body)
        }
        CacheTab::Reflector | CacheTab::Store | CacheTab::Ring => {
            let body = html! {
                <>
                    <p><b>{ words::reflector(t, c).1 }</b></p>
                    <p>{ t.s(msg::REFLECTOR_ABOUT) }</p>
                    if c.ready { <p>{ say!(t, msg::CACHE_REFLECTOR, loaded = num(c.loaded)) }</p> }
                </>
            };
            ("Reflector", String::new(), body)
        }
    };
    (name.into(), headline, body)
}

fn store(props: &Props, c: &Cache) -> Html {
    let (t, more) = (props.ui.t, c.objects - c.store.len() as u32);
    html! {
        <>
            <p><b>{ words::differences(t, c) }</b></p>
            if !c.replicas.is_empty() { { replicas(props, c) } }
            <table class="table">
                <thead>
                    <tr>
                        <th>{ t.s(msg::KEYS_KEY) }</th>
                        <th class="numeric" lang="en">{ "resourceVersion" }</th>
                    </tr>
                </thead>
                <tbody>
                    for (key, revision) in &c.store {
                        <tr>
                            <td class="wrap mono" lang="en">{ key }</td>
                            <td class="numeric">{ *revision }</td>
                        </tr>
                    }
                </tbody>
            </table>
            if more > 0 { <p class="label">{ say!(t, msg::CACHE_MORE, n = num(more)) }</p> }
        </>
    }
}

fn event(props: &Props, c: &Cache, index: u64) -> Option<Content> {
    let position = index.checked_sub(c.first_index())? as usize;
    let (t, event) = (props.ui.t, c.events.get(position)?);
    let deliveries = || c.watchers.iter().filter_map(|w| Some((w, *w.deliveries.get(position)?)));
    let body = html! {
        <>
            <p><code lang="en">{ &event.key }</code></p>
            <p>{ say!(t, msg::CACHE_EVENT_AGE, ago = duration(props.now.saturating_sub(event.time))) }</p>
            if deliveries().any(|(_, got)| matches!(got, Delivery::Sent(sent) if sent != event.change)) {
                <p>{ t.s(msg::CACHE_EVENT_CONVERTED) }</p>
            }
            <p
                class="legend"
            >
                for (w, got) in deliveries() {
                    <span><b lang="en">{ w.name() }</b>{ " " }{ words::delivery(t, got, event.change) }</span>
                }
            </p>
        </>
    };
    let headline = format!("{} {}", event.change.name(), object_name(&event.key));
    Some((say!(t, msg::CACHE_EVENT, revision = event.revision), headline, body))
}

fn watcher(props: &Props, c: &Cache, id: u64) -> Option<Content> {
    let (t, w) = (props.ui.t, c.watchers.iter().find(|w| w.id == id)?);
    let body = html! {
        <>
            <p><b>{ words::scope(t, w) }</b></p>
            <p>
                { say!(t, msg::CACHE_WATCHER, revision = w.start, sent = num(w.sent), n = w.queued, of = w.capacity) }
            </p>
            <p>{ words::closed(t, w, props.now) }</p>
        </>
    };
    Some((w.name(), String::new(), body))
}

/// Compares the resource's cache in each API server.
fn replicas(props: &Props, c: &Cache) -> Html {
    let t = props.ui.t;
    html! {
        <div>
            <table class="table cache-replicas">
                <thead>
                    <tr>
                        <th>{ t.s(msg::SERVERS_ONE) }</th>
                        <th class="numeric">{ t.s(msg::SERVERS_OBJECTS) }</th>
                        <th class="numeric" lang="en">{ "resourceVersion" }</th>
                    </tr>
                </thead>
                <tbody>
                    for replica in &c.replicas {
                        <tr>
                            <td lang="en">
                                if *replica.server == *props.ui.server.name {
                                    <b>{ &replica.server }</b>
                                } else {
                                    { &replica.server }
                                }
                            </td>
                            <td class="numeric">{ num(replica.objects) }</td>
                            <td class={classes!("numeric", replica.lags.then_some("warn"))}>
                                if replica.lags { { t.s(msg::SERVERS_BEHIND) }{ " · " } }
                                { replica.revision }
                            </td>
                        </tr>
                    }
                </tbody>
            </table>
            if c.replicas.iter().any(|replica| replica.lags) {
                <p class="label">{ t.s(msg::SERVERS_LAGS_TEXT) }</p>
            }
        </div>
    }
}
