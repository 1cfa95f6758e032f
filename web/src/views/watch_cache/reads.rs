//! Explains how a list, get or watch was served, and offers the same list with other `resourceVersion` parameters.

use protocol::query::CacheQuery;
use protocol::query::cache::{Cache, Read, Rule};
use trace::{Client, ReadSource};
use yew::prelude::*;

use crate::actions::command;
use crate::query::use_query;
use crate::state::Ptr;
use crate::state::view::{Select, ViewAction};
use crate::state::views::watch_cache::freshness;
use crate::ui::Ui;
use i18n::{T, num};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cache: Ptr<Cache>,
    pub paused: bool,
}

/// Returns the locale key of a rule's explanation.
fn reason_key(rule: Rule) -> &'static str {
    match rule {
        Rule::Latest => "why.latest",
        Rule::Any => "why.any",
        Rule::AtLeast => "why.at-least",
        Rule::Exact => "why.exact",
        Rule::Continue => "why.continue",
        Rule::Quorum => "why.quorum",
        Rule::State => "why.state",
        Rule::Events => "why.events",
    }
}

/// Returns the locale key of the response's data source.
fn source(r: &Read) -> &'static str {
    match (r.source, r.rule) {
        (Some(ReadSource::Etcd), _) => "from.etcd",
        (_, Rule::Exact | Rule::Continue) => "from.past",
        (_, Rule::State) => "from.state",
        (_, Rule::Events) => "from.ring",
        _ => "from.store",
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
            <h4>{ ui.t.s("reads.title") }</h4>
            <ul class="plain">
                { for cache.reads.iter().map(|r| {
                let (view, trace, on) = (ui.view.clone(), r.trace, r.trace == selected);
                let onclick = move |_| view.dispatch(ViewAction::Select(Select::Read(Some(trace))));
                let source = r.source.map(|source| source.to_string()).unwrap_or_default();
                let outcome = if r.code >= 400 { r.status() } else { source };
                html! {
                    <li>
                        <button class={classes!("rdrow", on.then_some("on"))} aria-pressed={on.to_string()} {onclick}>
                            <code lang="en">{ format!("{} {}", r.verb, r.target) }</code>
                            <span class="lab cut" lang="en">{ &r.client }</span>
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
    let by_user = || cache.reads.iter().find(|read| read.client == Client::Kubectl.name());
    cache.reads.iter().find(|read| Some(read.trace) == selected).or_else(by_user).or(cache.reads.first())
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
            aria-label={ui.t.s("detail.read")}
        >
            if let Some((cache, read)) = read {
                { response(ui.t, cache, read) }
                if cache.reads.len() > 1 { { recent(ui, cache, read.trace) } }
            } else {
                <p class="ink2">{ ui.t.s("reads.none") }</p>
            }
        </div>
    }
}

fn response(t: T, cache: &Cache, r: &Read) -> Html {
    let failed = r.code >= 400;
    let by = match r.source {
        Some(ReadSource::Etcd) => t.s("by.etcd").to_string(),
        None => t.s("by.nobody").to_string(),
        Some(ReadSource::WatchCache) if r.etcd.is_some() => t.f("by.asked", &[("name", cache.name.clone())]),
        Some(ReadSource::WatchCache) => t.f("by.cache", &[("name", cache.name.clone())]),
    };
    let verb = if r.verb == "watch" { "WATCH" } else { "GET" };
    html! {
        <div aria-live="polite">
            <h3 class="asked"><code lang="en">{ format!("{verb} {}", r.target) }</code></h3>
            <p class="lab">
                <span lang="en">{ &r.client }</span>
                if r.code > 0 {
                    { " · " }
                    <span class={classes!("tag", failed.then_some("bad"))}>
                        { if failed { "✕ " } else { "" } }
                        { r.status() }
                    </span>
                }
                if let Some(n) = r.items {
                    { " · " }
                    { t.f("reads.items", &[("n", num(n))]) }
                }
            </p>
            if !r.error.is_empty() {
                <p class="err"><code lang="en">{ &r.error }</code></p>
                if matches!(r.code, 410 | 504) {
                    <p>
                        if r.code == 410 {
                            { t.f("refused.410", &[("oldest", num(cache.oldest))]) }
                        } else {
                            { t.s("refused.504") }
                        }
                    </p>
                }
            }
            <dl
                class="facts"
            >
                if !failed || r.source.is_some() { <div><dt>{ t.s("reads.by") }</dt><dd>{ by }</dd></div> }
                if !failed && r.source.is_some() {
                    <div><dt>{ t.s("reads.from") }</dt><dd>{ t.f(source(r), &[]) }</dd></div>
                    if let Some(text) = freshness::describe(t, r) {
                        <div><dt>{ t.s("reads.fresh") }</dt><dd>{ text }</dd></div>
                    }
                }
                <div>
                    <dt>{ t.s("reads.why") }</dt>
                    <dd>{ t.f(reason_key(r.rule), &[]) }</dd>
                </div>
            </dl>
        </div>
    }
}

/// Lists requests that differ only in their `resourceVersion`, each with a button that sends it from terminal 1.
/// `exact` is a recent revision.
fn variants(props: &Props, exact: u64) -> Html {
    let t = props.ui.t;
    let c = &props.cache;
    let old = c.oldest.saturating_sub(1);
    let requests = [
        ("–".to_string(), String::new(), "rule.latest"),
        ("0".to_string(), "?resourceVersion=0".to_string(), "rule.any"),
        (exact.to_string(), format!("?resourceVersion={exact}"), "rule.at-least"),
        (
            format!("{exact} Exact"),
            format!("?resourceVersion={exact}&resourceVersionMatch=Exact"),
            "rule.exact",
        ),
        ("999999".to_string(), "?resourceVersion=999999".to_string(), "rule.future"),
        (format!("watch {old}"), format!("?watch=1&resourceVersion={old}&timeoutSeconds=5"), "rule.old"),
    ];
    // No revision is too old until the cache has been reloaded or has dropped an event.
    let none_old = old == 0;
    html! {
        <div class="sec wide">
            <h3>{ t.s("reads.other") }</h3>
            <table class="tbl read-variants">
                <thead>
                    <tr>
                        <th lang="en">{ "resourceVersion" }</th>
                        <th>{ t.s("reads.rule") }</th>
                        <th class="r">{ t.s("reads.got") }</th>
                        <th><span class="vh">{ t.s("table.actions") }</span></th>
                    </tr>
                </thead>
                <tbody>
                    { for requests.into_iter().map(|(name, query, rule)| {
                    let target = format!("{}{query}", c.path);
                    // The latest response to this request, if it was sent.
                    let response = c.reads.iter().find(|r| r.target == target);
                    let paused = props.paused;
                    let off = none_old && rule == "rule.old";
                    let (name, rule) = if off { ("watch".to_string(), "rule.old.none") } else { (name, rule) };
                    let (view, server) = (props.ui.view.clone(), props.ui.server.clone());
                    let click = Callback::from(move |_: MouseEvent| {
                        view.dispatch(ViewAction::Select(Select::Read(None)));
                        command::raw(&server, &target, paused);
                    });
                    let outcome = response.map(|r| match r.code {
                        400.. => format!("✕ {}", r.code),
                        _ => r.revision.map(num).unwrap_or_default(),
                    });
                    html! {
                        <tr>
                            <td class="mono" lang="en">{ name.clone() }</td>
                            <td class="wrap">{ t.f(rule, &[]) }</td>
                            <td class="r">{ outcome.unwrap_or_default() }</td>
                            <td class="r">
                                <button
                                    class="btn sm"
                                    disabled={off}
                                    aria-label={t.f("reads.send.label", &[("version", name.clone())])}
                                    onclick={click}
                                >
                                    { t.s("reads.send") }
                                </button>
                            </td>
                        </tr>
                    }
                }) }
                </tbody>
            </table>
            <p class="lab">{ t.s("why.quorum") }</p>
        </div>
    }
}
