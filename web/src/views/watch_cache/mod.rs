//! Watch cache: the path from etcd to the watchers, the recent events and who got them, and a panel.

mod events;
mod panel;
mod path;
mod reads;
mod table;
mod try_request;

use i18n::{headline, msg, say};
use protocol::query::watch_cache::Window;
use protocol::query::{CacheQuery, Cluster, Held, Now};
use trace::Stage;
use yew::prelude::*;

use crate::actions::{self, command};
use crate::components::headline_bar::headline_bar;
use crate::components::motion::use_motion;
use crate::components::size::Size;
use crate::query::{QueryState, use_query};
use crate::state::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::watch_cache::{CacheAction, CachePanel, CacheSelection, motion};
use crate::ui::{TableToggle, Ui};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub selection: CacheSelection,
    /// Virtual time, ns.
    pub now: u64,
    pub table: bool,
    /// The hold that pauses the reflectors.
    pub held: Option<Held>,
    pub paused: bool,
    pub size: Size,
}

impl Props {
    fn on_click(&self, action: CacheAction) -> Callback<MouseEvent> {
        let view = self.ui.view.clone();
        Callback::from(move |_| view.dispatch(ViewAction::Cache(action.clone())))
    }

    /// Renders a button that shows something in the panel.
    fn opener(&self, panel: CachePanel, class: Classes, content: Html) -> Html {
        let pressed = (self.selection.panel == panel).to_string();
        html! {
            <button {class} aria-pressed={pressed} onclick={self.on_click(CacheAction::Panel(panel))}>
                { content }
            </button>
        }
    }
}

/// Below this width in px, the events are a table.
const MIN_DIAGRAM_WIDTH: i32 = 720;
/// The number of events in the table.
const TABLE_ROWS: u16 = 20;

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
    let (selection, table) = (&props.selection, props.table || props.size.width < MIN_DIAGRAM_WIDTH);
    let events = if table { TABLE_ROWS } else { events::capacity(props.size) };
    let window = Window { events, end: selection.end, first_watcher: selection.first_watcher };
    let cache = use_query(Some(CacheQuery { name: selection.resource.clone(), window }));
    let found = cache.found();
    let newest = found.as_ref().map(|c| (c.name.clone(), c.start + u64::from(c.count)));
    let moving = use_motion(newest, found.clone(), |before, was_moving| {
        let both = before.as_ref().zip(found.as_ref()).filter(|_| !was_moving && !table);
        both.map(|(before, after)| motion::frames(before, after)).unwrap_or_default()
    });
    let c = match &cache {
        QueryState::Found(c) => c,
        QueryState::Loading => return Html::default(),
        QueryState::Unavailable => return server_down(props),
        QueryState::NotFound(error) => return uncached(props, error),
    };
    let drawn = moving.as_ref().map_or(&**c, |moving| &moving.frame().1);
    let token = moving.as_ref().map(|moving| moving.stage(path::token(props, c, moving.frame().0)));
    let paused = props.paused;
    let view = props.ui.view.clone();
    let pick = Callback::from(move |e: Event| {
        if let Some(select) = e.target_dyn_into::<web_sys::HtmlSelectElement>() {
            view.dispatch(ViewAction::Cache(CacheAction::Resource(select.value())));
        }
    });
    let (held, server) = (props.held.clone(), props.ui.server.clone());
    let process = server.several.then(|| server.name.to_string());
    let hold = move |_| match &held {
        Some(held) => actions::hold::release(held),
        None => actions::hold::all(REFLECTOR, process.clone()),
    };
    let hold_label = t.s(if props.held.is_some() { msg::CACHE_RELEASE } else { msg::CACHE_HOLD });
    let line = headline::cache(t, &props.cluster.source, c, &server.name);
    let restart_label = say!(t, msg::CACHE_RESTART, name = server.name);
    html! {
        <div class="watch-cache">
            <div class="panel-head">
                <select
                    autocomplete="off"
                    class="pick mono subject"
                    lang="en"
                    aria-label={t.s(msg::CACHE_RESOURCE)}
                    onchange={pick}
                >
                    for r in &c.all {
                        // A browser ignores `selected` on an option that was picked, so the key replaces it.
                        <option
                            key={format!("{} {}", r.name, r.name == selection.resource)}
                            value={r.name.clone()}
                            selected={r.name == selection.resource}
                        >
                            { format!("{} ({})", r.name, r.objects) }
                        </option>
                    }
                </select>
                <span class="spacer" />
                <button class="button small" data-do="hold-reflector" onclick={hold}>{ hold_label }</button>
                <button
                    class="button small"
                    data-do="restart-server"
                    onclick={move |_| command::restart_server(&server, paused)}
                >
                    { restart_label }
                </button>
                if props.size.width >= MIN_DIAGRAM_WIDTH { <TableToggle ui={props.ui.clone()} {table} /> }
            </div>
            { headline_bar(&props.ui, &props.cluster, line) }
            <div class="cache-tokens">{ token }</div>
            { path::path(props, drawn) }
            <div class="cache-events scroll" tabindex="0" role="group" aria-label={t.s(msg::CACHE_DRAWING)}>
                if let Some(error) = path::error(c) { <p class="err"><code lang="en">{ error }</code></p> }
                if c.ready && table {
                    { table::table(props, c) }
                } else if c.ready {
                    { events::events(props, drawn) }
                }
            </div>
            { panel::panel(props, c) }
        </div>
    }
}

/// Says that the API server is down, and offers to start it.
fn server_down(Props { ui, paused, .. }: &Props) -> Html {
    let (server, paused) = (ui.server.clone(), *paused);
    html! {
        <div class="pad row wrap">
            <b class="warn">{ say!(ui.t, msg::CACHE_STOPPED, name = ui.server.name) }</b>
            <button class="button small" onclick={move |_| command::restart_server(&server, paused)}>
                { say!(ui.t, msg::CACHE_RESTART, name = ui.server.name) }
            </button>
        </div>
    }
}

/// Says that the resource has no cache. With an `error`, it is not served at all.
fn uncached(props: &Props, error: &str) -> Html {
    let (t, name) = (props.ui.t, &props.selection.resource);
    if props.cluster.apiservers.is_empty() {
        return html! { <p class="pad"><b>{ t.s(msg::LINE_NO_API_SERVER) }</b></p> };
    }
    html! {
        <div class="watch-cache">
            <div class="headline-bar">
                <p>
                    <b>{ say!(t, msg::CACHE_UNCACHED, name = props.ui.server.name, resource = name) }</b>
                    { " " }
                    if error.is_empty() { { t.s(msg::CACHE_OFF_TEXT) } }
                </p>
                if name != "pods" {
                    <button
                        class="button small"
                        onclick={props.on_click(CacheAction::Resource("pods".into()))}
                    >
                        { t.s(msg::CACHE_SHOW_PODS) }
                    </button>
                }
            </div>
            if error.is_empty() {
                { path::without_cache(props) }
            } else {
                <p class="err"><code lang="en">{ error }</code></p>
            }
        </div>
    }
}
