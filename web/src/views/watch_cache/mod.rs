//! The watch cache of a resource: its ring buffer, watchers and store, and how reads were served.

mod reads;
mod ring;
mod short_names;

use protocol::lesson::Part;
use protocol::query::cache::{Cache, CacheWatcher, Closed};
use protocol::query::{CacheQuery, Cluster, Held, Now};
use trace::Stage;
use yew::prelude::*;

use self::reads::Experiments;
pub use self::reads::ReadDetail;
use self::ring::TRACKS;
use self::short_names::short_names;
use crate::actions::{self, command};
use crate::components::answer_line::answer_line;
use crate::components::glossary::Prose;
use crate::query::{QueryState, use_query};
use crate::state::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::watch_cache::CacheAction;
use crate::ui::{TableToggle, Ui};
use i18n::{duration, msg, num, say, view_answer};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    /// The selected resource.
    pub name: String,
    /// Virtual time, ns.
    pub now: u64,
    pub table: bool,
    /// The hold that pauses the reflectors.
    pub held: Option<Held>,
    pub paused: bool,
}

/// How many characters of a name and a revision fit on a line in the middle of the ring.
const STORE_COLUMNS: usize = 16;

/// The stage at which a cache receives etcd's watch events.
const REFLECTOR: Stage = Stage::Reflector;

/// Returns the hold that pauses the reflectors of an API server.
pub fn hold(now: &Now, server: &str) -> Option<Held> {
    let applies = |hold: &&Held| hold.process.as_ref().is_none_or(|process| process == server);
    now.holds.iter().filter(applies).find(|hold| hold.trace.is_none() && hold.stage == REFLECTOR).cloned()
}

#[component(CacheView)]
pub fn cache_view(props: &Props) -> Html {
    let t = props.ui.t;
    let chosen = use_state(|| None::<u64>);
    let cache = use_query(Some(CacheQuery { name: props.name.clone() }));
    let c = match &cache {
        QueryState::Found(c) if c.name == props.name => c,
        QueryState::Loading | QueryState::Found(_) => return Html::default(),
        QueryState::Unavailable => return server_down(props),
        QueryState::NotFound(_) => return uncached(props),
    };
    let paused = props.paused;
    let view = props.ui.view.clone();
    let pick = Callback::from(move |e: Event| {
        if let Some(select) = e.target_dyn_into::<web_sys::HtmlSelectElement>() {
            view.dispatch(ViewAction::Cache(CacheAction::Resource(select.value())));
        }
    });
    // The selected event is identified by revision, because its index changes as the buffer advances.
    let at = chosen.and_then(|r| c.events.iter().position(|e| e.revision == r));
    let choose = {
        let (chosen, cache) = (chosen.clone(), c.clone());
        Callback::from(move |i: usize| chosen.set(cache.events.get(i).map(|e| e.revision)))
    };
    let (held, server) = (props.held.clone(), props.ui.server.clone());
    let process = server.several.then(|| server.name.to_string());
    let hold = move |_| match &held {
        Some(held) => actions::hold::release(held),
        None => actions::hold::all(REFLECTOR, process.clone()),
    };
    let hold_label = t.s(if server.several { msg::CACHE_HOLD_SERVER } else { msg::CACHE_HOLD });
    let answer = view_answer::cache(t, &props.cluster.source, c, &server.name);
    let restart_label = say!(t, msg::CACHE_RESTART, name = server.name);
    html! {
        <div class="wc">
            <div class="ph">
                <select class="pick mono" lang="en" aria-label={t.s(msg::CACHE_RESOURCE)} onchange={pick}>
                    for r in &c.all {
                        <option value={r.name.clone()} selected={r.name == c.name}>
                            { format!("{} ({})", r.name, r.objects) }
                        </option>
                    }
                </select>
                <span class="summary" data-part={Part::Window.name()}>{ window_text(props, c) }</span>
                <button
                    class="btn sm"
                    data-do="hold-reflector"
                    aria-pressed={props.held.is_some().to_string()}
                    onclick={hold}
                >
                    { hold_label }
                </button>
                <button
                    class="btn sm"
                    data-do="restart-server"
                    onclick={move |_| command::restart_server(&server, paused)}
                >
                    { restart_label }
                </button>
                <TableToggle ui={props.ui.clone()} table={props.table} />
            </div>
            { answer_line(&props.ui, &props.cluster, answer) }
            <div class="wcbody">
                if props.table { { table(props, c) } } else { { diagram(props, c, at, &choose) } }
                <div
                    class="scroll cache-clients"
                    tabindex="0"
                    role="group"
                    aria-label={t.s(msg::READS_LABEL)}
                >
                    if !c.replicas.is_empty() { { replicas(props, c) } }
                    if !props.table { { watchers(props, c) } }
                    <Experiments ui={props.ui.clone()} cache={c.clone()} paused={props.paused} />
                </div>
            </div>
        </div>
    }
}

/// Says that the API server is down, and offers to start it.
fn server_down(Props { ui, paused, .. }: &Props) -> Html {
    let (server, paused) = (ui.server.clone(), *paused);
    html! {
        <div class="pad row wrap">
            <b class="warn">{ say!(ui.t, msg::CACHE_STOPPED, name = ui.server.name) }</b>
            <button class="btn sm" onclick={move |_| command::restart_server(&server, paused)}>
                { say!(ui.t, msg::CACHE_RESTART, name = ui.server.name) }
            </button>
        </div>
    }
}

/// Says that the resource has no cache. Its definition may have been deleted, so another is offered.
fn uncached(Props { ui, cluster, name, .. }: &Props) -> Html {
    let view = ui.view.clone();
    let onclick = move |_| view.dispatch(ViewAction::Cache(CacheAction::Resource("pods".into())));
    html! {
        <div class="pad row wrap">
            if cluster.apiservers.is_empty() {
                <b>{ ui.t.s(msg::LINE_NO_API_SERVER) }</b>
            } else {
                <b>{ say!(ui.t, msg::CACHE_UNCACHED, name = ui.server.name, resource = name) }</b>
            }
            if name != "pods" {
                <button class="btn sm" {onclick}>{ ui.t.s(msg::CACHE_SHOW_PODS) }</button>
            }
        </div>
    }
}

/// Describes the revisions at which a watch can start, or why the cache is not ready.
fn window_text(props: &Props, c: &Cache) -> String {
    let t = props.ui.t;
    if !c.ready && c.error.is_empty() {
        return t.s(msg::CACHE_LOADING).into();
    }
    if !c.ready {
        return say!(t, msg::CACHE_FILLING, why = c.error);
    }
    say!(t, msg::CACHE_WINDOW, from = num(c.oldest), to = num(c.revision))
}

fn diagram(props: &Props, c: &Ptr<Cache>, at: Option<usize>, choose: &Callback<usize>) -> Html {
    let t = props.ui.t;
    let last = c.events.len().saturating_sub(1);
    let onkeydown = {
        let choose = choose.clone();
        let count = c.events.len();
        Callback::from(move |e: KeyboardEvent| {
            let next = match (e.key().as_str(), at) {
                _ if count == 0 || e.ctrl_key() || e.alt_key() || e.meta_key() => return,
                ("ArrowRight" | "ArrowUp", Some(at)) => (at + 1).min(last),
                ("ArrowLeft" | "ArrowDown", Some(at)) => at.saturating_sub(1),
                ("ArrowRight" | "ArrowLeft" | "ArrowUp" | "ArrowDown" | "End", _) => last,
                ("Home", _) => 0,
                _ => return,
            };
            e.prevent_default();
            choose.emit(next);
        })
    };
    let event = at.and_then(|i| c.events.get(i));
    let description = match event {
        Some(e) => say!(
            t,
            msg::CACHE_EVENT,
            revision = num(e.revision),
            change = ring::change(e),
            key = e.key,
            age = duration(props.now.saturating_sub(e.time))
        ),
        None => say!(t, msg::CACHE_EVENTS, n = num(c.count), capacity = num(c.capacity)),
    };
    let shown = &c.store[..c.store.len().min(3)];
    let keys: Vec<&str> = shown.iter().map(|(key, _)| key.as_str()).collect();
    let names = short_names(&keys, STORE_COLUMNS.saturating_sub(c.revision.to_string().len()));
    html! {
        <section class="scroll ringside" aria-label={t.s(msg::CACHE_DRAWING)}>
            <div
                class="ringhold"
                data-part={Part::Ring.name()}
                tabindex="0"
                role="slider"
                aria-label={t.s(msg::CACHE_RING)}
                aria-valuemin="0"
                aria-valuemax={last.to_string()}
                aria-valuenow={at.unwrap_or(last).to_string()}
                aria-valuetext={description.clone()}
                {onkeydown}
            >
                { ring::ring(t, c, at, choose) }
                <div class="storetext">
                    <b>{ say!(t, msg::CACHE_STORE, n = num(c.objects)) }</b>
                    for ((key, revision), name) in shown.iter().zip(names) {
                        <span class="so mono" lang="en" title={key.clone()}>
                            <span class="cut">{ name }</span>
                            { *revision }
                        </span>
                    }
                    if c.objects > 3 {
                        <span class="lab">{ say!(t, msg::CACHE_MORE, n = num(c.objects - 3)) }</span>
                    }
                    <span
                        class="lab"
                        lang="en"
                    >
                        { "resourceVersion " }
                        <b>{ c.revision }</b>
                    </span>
                </div>
            </div>
            <p class="evline">{ description }</p>
            <p class="legend">
                <span><i class="lg added" /><span lang="en">{ "ADDED" }</span></span>
                <span><i class="lg modified" /><span lang="en">{ "MODIFIED" }</span></span>
                <span><i class="lg deleted" /><span lang="en">{ "DELETED" }</span></span>
                <span><i class="lg free" />{ t.s(msg::CACHE_FREE) }</span>
            </p>
            <p class="lab"><Prose ui={props.ui.clone()} text={t.s(msg::CACHE_FULL)} /></p>
        </section>
    }
}

/// Compares the resource's cache in each API server.
fn replicas(props: &Props, c: &Cache) -> Html {
    let t = props.ui.t;
    html! {
        <div class="sec wide">
            <table class="tbl cache-replicas">
                <thead>
                    <tr>
                        <th>{ t.s(msg::SERVERS_ONE) }</th>
                        <th class="r">{ t.s(msg::SERVERS_OBJECTS) }</th>
                        <th class="r" lang="en">{ "resourceVersion" }</th>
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
                            <td class="r">{ num(replica.objects) }</td>
                            <td class={classes!("r", replica.lags.then_some("warn"))}>
                                if replica.lags { { t.s(msg::SERVERS_BEHIND) }{ " · " } }
                                { replica.revision }
                            </td>
                        </tr>
                    }
                </tbody>
            </table>
            if c.replicas.iter().any(|replica| replica.lags) {
                <p class="lab">{ t.s(msg::SERVERS_LAGS_TEXT) }</p>
            }
        </div>
    }
}

fn watchers(props: &Props, c: &Cache) -> Html {
    let t = props.ui.t;
    let heading = if c.is_confirmed { msg::CACHE_WATCHING } else { msg::CACHE_WATCHING_COUNT };
    html! {
        <ol
            class="sec watchers"
            data-part={Part::Watchers.name()}
            data-part-rows="3"
            aria-label={t.s(msg::CACHE_WATCHERS)}
        >
            <li class="lab">
                { say!(t, heading, n = num(c.watchers.len() as u64)) }
                if c.ready { <br />{ say!(t, msg::CACHE_REFLECTOR, loaded = num(c.loaded)) } }
            </li>
            { for ring::tracked(c).map(|w| watcher(props, c, w)) }
            if c.watchers.len() > TRACKS {
                <li class="lab">{ say!(t, msg::CACHE_MORE, n = num((c.watchers.len() - TRACKS) as u64)) }</li>
            }
            { for c.gone.iter().map(|w| watcher(props, c, w)) }
        </ol>
    }
}

fn watcher_status(props: &Props, c: &Cache, w: &CacheWatcher) -> String {
    let t = props.ui.t;
    if let Some((why, at)) = w.closed {
        let key = match why {
            Closed::Client => msg::CACHE_CLOSED_CLIENT,
            Closed::Deadline => msg::CACHE_CLOSED_DEADLINE,
            Closed::Slow => msg::CACHE_CLOSED_SLOW,
            Closed::Reloaded => msg::CACHE_CLOSED_RELOADED,
        };
        return say!(t, key, ago = duration(props.now.saturating_sub(at)));
    }
    if w.queue.is_empty() && w.read >= c.revision {
        return say!(t, msg::CACHE_CURRENT, n = num(c.revision));
    }
    say!(t, msg::CACHE_BEHIND, read = num(w.read), n = num(w.queue.len() as u64), of = num(w.capacity))
}

fn watcher(props: &Props, c: &Cache, w: &CacheWatcher) -> Html {
    let gone = w.closed.is_some();
    html! {
        <li class={classes!("watcher", gone.then_some("gone"))} key={w.id.to_string()}>
            <span class="letter mono">{ if gone { "✕".to_string() } else { w.id.to_string() } }</span>
            <span class="who">
                <b lang="en">{ &w.client }</b>
                <span class="lab" lang="en">{ [w.agent.as_str(), w.selectors.as_str()].join(" ") }</span>
                <span class="lab">{ watcher_status(props, c, w) }</span>
            </span>
        </li>
    }
}

fn table(props: &Props, c: &Cache) -> Html {
    let t = props.ui.t;
    html! {
        <section class="scroll" tabindex="0" role="group" aria-label={t.s(msg::CACHE_TABLE)}>
            <div class="sec wide">
                <h3>{ t.s(msg::CACHE_WATCHERS) }</h3>
                <table class="tbl">
                    <thead>
                        <tr>
                            <th>{ t.s(msg::CACHE_CLIENT) }</th>
                            <th lang="en">{ "User-Agent" }</th>
                            <th>{ t.s(msg::CACHE_WATCHES) }</th>
                            <th class="r">{ t.s(msg::CACHE_READ) }</th>
                            <th class="r">{ t.s(msg::CACHE_QUEUED) }</th>
                            <th class="r">{ t.s(msg::CACHE_SENT) }</th>
                        </tr>
                    </thead>
                    <tbody>
                        for w in c.watchers.iter().chain(&c.gone) {
                            <tr>
                                <td lang="en">
                                    <b>{ &w.client }</b>
                                    if w.closed.is_some() {
                                        <br />
                                        <span class="lab" lang={t.0.tag()}>
                                            { watcher_status(props, c, w) }
                                        </span>
                                    }
                                </td>
                                <td lang="en">{ &w.agent }</td>
                                <td class="mono" lang="en">{ format!("{} {}", w.key, w.selectors) }</td>
                                <td class="r">{ w.read }</td>
                                <td class="r">{ format!("{}/{}", w.queue.len(), w.capacity) }</td>
                                <td class="r">{ num(w.sent) }</td>
                            </tr>
                        }
                    </tbody>
                </table>
            </div>
            <div class="sec wide">
                <h3>{ say!(t, msg::CACHE_EVENTS, n = num(c.count), capacity = num(c.capacity)) }</h3>
                <table class="tbl">
                    <thead>
                        <tr>
                            <th class="r">{ t.s(msg::START_REVISION) }</th>
                            <th>{ t.s(msg::CACHE_CHANGE) }</th>
                            <th>{ t.s(msg::KEYS_KEY) }</th>
                            <th class="r">{ t.s(msg::CACHE_AGE) }</th>
                        </tr>
                    </thead>
                    <tbody>
                        for e in c.events.iter().rev() {
                            <tr>
                                <td class="r">{ e.revision }</td>
                                <td lang="en">{ ring::change(e) }</td>
                                <td class="mono" lang="en">{ &e.key }</td>
                                <td class="r">{ duration(props.now.saturating_sub(e.time)) }</td>
                            </tr>
                        }
                    </tbody>
                </table>
            </div>
            <div class="sec wide">
                <h3>{ say!(t, msg::CACHE_STORE, n = num(c.objects)) }</h3>
                <table class="tbl">
                    <thead>
                        <tr>
                            <th>{ t.s(msg::KEYS_KEY) }</th>
                            <th class="r" lang="en">{ "resourceVersion" }</th>
                        </tr>
                    </thead>
                    <tbody>
                        for (key, revision) in &c.store {
                            <tr><td class="mono" lang="en">{ key }</td><td class="r">{ *revision }</td></tr>
                        }
                    </tbody>
                </table>
                if c.objects as usize > c.store.len() {
                    <p class="lab">
                        { say!(t, msg::CACHE_MORE, n = num(u64::from(c.objects) - c.store.len() as u64)) }
                    </p>
                }
            </div>
        </section>
    }
}
