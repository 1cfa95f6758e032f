//! Explains how a list, get or watch was served, and offers the same list with other `resourceVersion` parameters.

use protocol::lesson::Part;
use protocol::query::CacheQuery;
use protocol::query::cache::{Cache, Read, Rule};
use trace::ReadSource;
use yew::prelude::*;

use crate::actions::command;
use crate::query::use_query;
use crate::state::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::watch_cache::CacheAction;
use crate::state::views::watch_cache::requests::{Expected, SampleRequest, samples};
use crate::ui::Ui;
use i18n::{Msg, T, msg, num, say};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cache: Ptr<Cache>,
    pub paused: bool,
}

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

fn expectation(expected: Expected) -> Msg {
    match expected {
        Expected::Latest => msg::RULE_LATEST,
        Expected::NeedsQuorum => msg::RULE_NEEDS_QUORUM,
        Expected::Any => msg::RULE_ANY,
        Expected::AtLeast => msg::RULE_AT_LEAST,
        Expected::Exact => msg::RULE_EXACT,
        Expected::Future => msg::RULE_FUTURE,
        Expected::TooOld => msg::RULE_OLD,
        Expected::NoneTooOld => msg::RULE_OLD_NONE,
        Expected::NotReady => msg::RULE_NOT_READY,
    }
}

/// Renders list requests that differ only in their `resourceVersion`.
#[component(Experiments)]
pub fn experiments(props: &Props) -> Html {
    let c = &props.cache;
    // The requests stay the same during later writes, so that their responses stay beside them.
    let exact = *use_memo((c.name.clone(), c.revision > 0), |_| c.revision.max(1));
    variants(props, exact)
}

fn recent(ui: &Ui, cache: &Cache, selected: u64) -> Html {
    html! {
        <div class="recent-reads">
            <h4>{ ui.t.s(msg::READS_TITLE) }</h4>
            <ul class="plain">
                { for cache.reads.iter().map(|r| {
                let (view, trace, on) = (ui.view.clone(), r.trace, r.trace == selected);
                let onclick = move |_| view.dispatch(ViewAction::Cache(CacheAction::Read(Some(trace))));
                let source = r.source.map(|source| source.to_string()).unwrap_or_default();
                let outcome = if r.code >= 400 { r.status() } else { source };
                html! {
                    <li>
                        <button class={classes!("rdrow", on.then_some("on"))} aria-pressed={on.to_string()} {onclick}>
                            <code lang="en">{ format!("{} {}", r.verb, r.target) }</code>
                            <span class="lab cut" lang="en">{ r.client.name() }</span>
                            <span class="lab" lang="en">{ outcome }</span>
                        </button>
                    </li>
                }
            }) }
            </ul>
        </div>
    }
}

/// Returns the selected read, or else the user's latest, or else the latest of any client.
fn shown(cache: &Cache, selected: Option<u64>) -> Option<&Read> {
    cache.reads.iter().find(|read| Some(read.trace) == selected).or(cache.reads.first())
}

#[derive(Properties, PartialEq)]
pub struct DetailProps {
    pub ui: Ui,
    /// The selected resource.
    pub name: String,
    /// The trace of the selected read. `None` follows the latest.
    pub selected: Option<u64>,
}

/// The view's detail panel: how the selected read was served.
#[component(ReadDetail)]
pub fn read_detail(DetailProps { ui, name, selected }: &DetailProps) -> Html {
    let cache = use_query(Some(CacheQuery { name: name.clone() })).found();
    let read = cache.as_ref().and_then(|cache| Some((cache, shown(cache, *selected)?)));
    // The list is below the response, so selecting from it scrolls back up.
    let pane = use_node_ref();
    use_effect_with((*selected, pane.clone()), |(_, pane)| {
        pane.cast::<web_sys::Element>().into_iter().for_each(|pane| pane.set_scroll_top(0))
    });
    html! {
        <div
            class="read-detail scroll pad"
            ref={pane}
            tabindex="0"
            role="group"
            aria-label={ui.t.s(msg::DETAIL_READ)}
        >
            if let Some((cache, read)) = read {
                { response(ui.t, cache, read) }
                if cache.reads.len() > 1 { { recent(ui, cache, read.trace) } }
            } else if cache.is_some() {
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
            <h3 class="asked"><code lang="en">{ format!("{verb} {}", r.target) }</code></h3>
            <p class="lab">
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

/// Lists requests that differ only in their `resourceVersion`, each with a button that sends it from terminal 1.
/// `exact` is a recent revision.
fn variants(props: &Props, exact: u64) -> Html {
    let t = props.ui.t;
    let c = &props.cache;
    html! {
        <div class="sec wide">
            <h3>{ t.s(msg::READS_OTHER) }</h3>
            <table class="tbl read-variants">
                <thead>
                    <tr>
                        <th lang="en">{ "resourceVersion" }</th>
                        <th>{ t.s(msg::READS_RULE) }</th>
                        <th class="r">{ t.s(msg::READS_GOT) }</th>
                        <th><span class="vh">{ t.s(msg::TABLE_ACTIONS) }</span></th>
                    </tr>
                </thead>
                <tbody>
                    { for samples(c, exact).into_iter().map(|SampleRequest { label: name, target, expected }| {
                    // The latest response to this request, if it was sent.
                    let response = c.reads.iter().find(|r| r.target == target);
                    let paused = props.paused;
                    let (view, server) = (props.ui.view.clone(), props.ui.server.clone());
                    let click = Callback::from(move |_: MouseEvent| {
                        view.dispatch(ViewAction::Cache(CacheAction::Read(None)));
                        command::raw(&server, &target, paused);
                    });
                    let outcome = response.map(|r| match r.code {
                        400.. => format!("✕ {}", r.code),
                        _ => r.revision.map(num).unwrap_or_default(),
                    });
                    html! {
                        <tr>
                            <td class="mono" lang="en">{ name.clone() }</td>
                            <td class="wrap">{ t.s(expectation(expected)) }</td>
                            <td class="r">{ outcome.unwrap_or_default() }</td>
                            <td class="r">
                                <button
                                    class="btn sm"
                                    disabled={expected == Expected::NoneTooOld}
                                    aria-label={say!(t, msg::READS_SEND_LABEL, version = name)}
                                    onclick={click}
                                >
                                    { t.s(msg::READS_SEND) }
                                </button>
                            </td>
                        </tr>
                    }
                }) }
                </tbody>
            </table>
            <p class="lab">{ t.s(msg::WHY_QUORUM) }</p>
        </div>
    }
}
