//! Explains how a list, get or watch was served.

use i18n::{Msg, T, msg, num, say};
use protocol::lesson::Part;
use protocol::query::watch_cache::{Cache, Read, Rule};
use trace::ReadSource;
use yew::prelude::*;

use crate::state::view::ViewAction;
use crate::state::views::watch_cache::CacheAction;
use crate::ui::Ui;

/// Returns the locale key of the reason for a read's route.
fn reason_key(read: &Read) -> Msg {
    match read.rule {
        _ if read.bypassed_cache => msg::WHY_NOT_READY,
        Rule::Latest => msg::WHY_LATEST,
        Rule::Any => msg::WHY_ANY,
        Rule::AtLeast => msg::WHY_AT_LEAST,
        Rule::Exact => msg::WHY_EXACT,
        Rule::Continue => msg::WHY_CONTINUE,
        Rule::Quorum => msg::WHY_QUORUM,
        Rule::State => msg::WHY_STATE,
        Rule::Events => msg::WHY_EVENTS,
    }
}

/// Returns the locale key of the response's data source.
fn source(r: &Read) -> Msg {
    match (r.source, r.rule) {
        (Some(ReadSource::Etcd), _) => msg::FROM_ETCD,
        (_, Rule::Exact | Rule::Continue) => msg::FROM_PAST,
        (_, Rule::State) => msg::FROM_STATE,
        (_, Rule::Events) => msg::FROM_RING,
        _ => msg::FROM_STORE,
    }
}

fn recent(ui: &Ui, read: &Read, is_selected: bool) -> Html {
    let onclick = ui.on(ViewAction::Cache(CacheAction::Read(Some(read.trace))));
    let source = read.source.map(|source| source.to_string()).unwrap_or_default();
    html! {
        <li>
            <button class="read-row label" lang="en" aria-pressed={is_selected.to_string()} {onclick}>
                <code>{ format!("{} {}", read.verb, read.target) }</code>
                <span class="cut">{ read.client.name() }</span>
                <span>{ if read.code >= 400 { read.status() } else { source } }</span>
            </button>
        </li>
    }
}

/// Returns the selected read, or else the user's latest, or else the latest of any client.
fn shown(cache: &Cache, selected: Option<u64>) -> Option<&Read> {
    cache.reads.iter().find(|read| Some(read.trace) == selected).or(cache.reads.first())
}

/// Renders the selected read beside the list of recent ones.
pub fn reads(ui: &Ui, cache: &Cache, selected: Option<u64>) -> Html {
    html! {
        <div class="read-detail">
            if let Some(read) = shown(cache, selected) {
                { response(ui.t, cache, read) }
                <ul>{ for cache.reads.iter().map(|other| recent(ui, other, other.trace == read.trace)) }</ul>
            } else {
                <p class="ink2">{ ui.t.s(msg::READS_NONE) }</p>
            }
        </div>
    }
}

fn response(t: T, cache: &Cache, r: &Read) -> Html {
    let failed = r.code >= 400;
    let is_served = !failed && (r.code > 0 || r.source.is_none());
    let by = match r.source {
        Some(ReadSource::Etcd) => t.s(msg::BY_ETCD).to_string(),
        None => t.s(msg::BY_NOBODY).to_string(),
        Some(ReadSource::WatchCache) if !is_served => t.s(msg::OUTCOME_CACHE).into(),
        Some(ReadSource::WatchCache) if r.etcd.is_some() => say!(t, msg::BY_ASKED, name = cache.name),
        Some(ReadSource::WatchCache) => say!(t, msg::BY_CACHE, name = cache.name),
    };
    let verb = if r.verb == "watch" { "WATCH" } else { "GET" };
    html! {
        <div aria-live="polite">
            <h3><code lang="en">{ format!("{verb} {}", r.target) }</code></h3>
            <p class="label">
                <span lang="en">{ r.client.name() }</span>
                if r.code > 0 {
                    { " · " }
                    <span class={classes!("tag", failed.then_some("bad"))}>
                        { if failed { "✕ " } else { "" } }
                        { r.status() }
                    </span>
                }
                if let Some(n) = r.items {
                    { " · " }
                    { say!(t, msg::READS_ITEMS, n = num(n)) }
                }
            </p>
            if !r.error.is_empty() {
                <p class="err"><code lang="en">{ &r.error }</code></p>
                if let Some(refusal) = r.refusal { <p>{ i18n::read::refusal(t, cache, refusal) }</p> }
            }
            <dl
                class="facts"
                data-part={Part::Read.name()}
                data-part-rows="2"
            >
                if !failed || r.source.is_some() {
                    <div>
                        <dt>{ t.s(if is_served { msg::READS_BY } else { msg::READS_ROUTED }) }</dt>
                        <dd>{ by }</dd>
                    </div>
                }
                if is_served && r.source.is_some() {
                    <div><dt>{ t.s(msg::READS_FROM) }</dt><dd>{ t.s(source(r)) }</dd></div>
                    if let Some(text) = i18n::read::freshness(t, cache, r) {
                        <div><dt>{ t.s(msg::READS_FRESH) }</dt><dd>{ text }</dd></div>
                    }
                }
                <div><dt>{ t.s(msg::READS_WHY) }</dt><dd>{ t.s(reason_key(r)) }</dd></div>
            </dl>
        </div>
    }
}
