//! The Watch cache view: whether a write has reached the cache, and which watchers it was sent to.

mod detail;
mod figure;
mod reads;
mod table;
mod try_request;

use i18n::{headline, msg, say};
use protocol::Input;
use protocol::query::watch_cache::{Cache, Reflector, Window};
use protocol::query::{CacheQuery, Cluster, Held, Now};
use trace::Stage;
use yew::prelude::*;

use crate::components::motion::use_motion;
use crate::components::size::Size;
use crate::components::view_layout::{MenuItem, ViewLayout};
use crate::effects::query::{QueryState, use_query};
use crate::state::frame::parts::Tool;
use crate::state::page::ClusterIntent;
use crate::state::ptr::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::watch_cache::{CacheAction, CachePanel, CacheSelection, motion};
use crate::ui::Ui;

#[derive(Clone, Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub selection: CacheSelection,
    /// The revision of the user's write.
    pub write: Option<u64>,
    /// Virtual time, ns.
    pub now: u64,
    pub table: bool,
    /// The hold that pauses the reflectors.
    pub held: Option<Held>,
    pub size: Size,
}

impl Props {
    fn on_click(&self, action: CacheAction) -> Callback<MouseEvent> {
        self.ui.on(ViewAction::Cache(action))
    }

    /// Renders a button that shows something in the detail.
    fn opener(&self, panel: CachePanel, class: Classes, content: Html) -> Html {
        let pressed = (self.selection.panel == panel).to_string();
        html! {
            <button {class} aria-pressed={pressed} onclick={self.on_click(CacheAction::Panel(panel))}>
                { content }
            </button>
        }
    }

    fn restart<E>(&self) -> Callback<E> {
        self.ui.on(ClusterIntent::RestartServer)
    }
}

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
    let Props { ui, selection, table, write, .. } = props;
    let events = if *table { TABLE_ROWS } else { figure::capacity(props.size) };
    let window = Window { events, end: selection.end, write: *write, first_watcher: selection.first_watcher };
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
        QueryState::Unavailable => return without_cache(props, false, ""),
        QueryState::NotFound(error) => return without_cache(props, true, error),
    };
    let restart = MenuItem {
        tool: Tool::Faults,
        name: "restart-server",
        label: msg::CACHE_RESTART_SERVER,
        is_on: None,
        choose: props.restart(),
    };
    let figure = {
        let (props, c) = (props.clone(), c.clone());
        move |size| match props.table {
            true => table::table(&props, &c, size),
            false => figure::figure(&props, &c, moving.as_ref(), size),
        }
    };
    html! {
        <div class="watch-cache">
            <ViewLayout
                ui={ui.clone()}
                headline={headline::cache(ui.t, &props.cluster.source, c)}
                cluster={props.cluster.clone()}
                tools={vec![(Tool::Faults, suspend_button(props))]}
                menu={vec![restart, MenuItem::table(ui, *table)]}
                notes={error_note(reflector_error(c))}
                {figure}
                detail={detail::detail(props, c)}
            />
        </div>
    }
}

fn suspend_button(Props { ui, held, .. }: &Props) -> Html {
    let label = ui.t.s(if held.is_some() { msg::CACHE_RELEASE } else { msg::CACHE_HOLD });
    let hold = Input::Hold {
        trace: None,
        stage: REFLECTOR,
        process: ui.server.several.then(|| ui.server.name.to_string()),
    };
    let onclick = ui.on(held.as_ref().map_or(hold, |held| held.release()));
    html! { <button class="button small" data-do="hold-reflector" {onclick}>{ label }</button> }
}

/// Renders the name of the resource, as a list of all that have a cache if they can be chosen.
fn resource(Props { ui, selection, .. }: &Props, c: &Cache) -> Html {
    if !ui.parts.offers(Tool::Chooser) {
        return html! { <code class="cut" lang="en">{ &c.name }</code> };
    }
    let view = ui.dispatcher.clone();
    let onchange = move |e: Event| {
        let name = e.target_unchecked_into::<web_sys::HtmlSelectElement>().value();
        view.dispatch(ViewAction::Cache(CacheAction::Resource(name)));
    };
    html! {
        <select
            autocomplete="off"
            class="pick cut"
            lang="en"
            aria-label={ui.t.s(msg::CACHE_RESOURCE)}
            {onchange}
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
    }
}

/// Returns why the reflector makes no progress. It is empty if there is no error.
fn reflector_error(cache: &Cache) -> &str {
    match &cache.reflector {
        Reflector::Stuck(error) => error,
        _ if cache.ready => "",
        _ => &cache.error,
    }
}

fn error_note(error: &str) -> Html {
    html! { if !error.is_empty() { <p class="err cache-error"><code lang="en">{ error }</code></p> } }
}

/// Renders the view for a resource that has no cache. With an `error`, it is not served at all.
fn without_cache(props: &Props, is_running: bool, error: &str) -> Html {
    let (ui, t, resource) = (&props.ui, props.ui.t, &props.selection.resource);
    let server = (!props.cluster.apiservers.is_empty()).then_some(&*ui.server.name);
    let button = |label: String, onclick| html! { <button class="button small" {onclick}>{ label }</button> };
    let (state, tool) = match server {
        None => (msg::LINE_NO_API_SERVER, None),
        Some(name) if !is_running => (
            msg::PROCESS_DOWN,
            Some((Tool::Faults, button(say!(t, msg::CACHE_RESTART, name), props.restart()))),
        ),
        Some(_) => {
            let pods = button(
                t.s(msg::CACHE_SHOW_PODS).into(),
                props.on_click(CacheAction::Resource("pods".into())),
            );
            let state = if error.is_empty() { msg::CACHE_OFF_TEXT } else { msg::TRY_UNSET };
            (state, (resource != "pods").then_some((Tool::Chooser, pods)))
        }
    };
    let figure = figure::without_cache(props, t.s(state));
    html! {
        <div class="watch-cache">
            <ViewLayout
                ui={ui.clone()}
                headline={headline::no_cache(t, server, is_running, resource)}
                tools={Vec::from_iter(tool)}
                notes={error_note(error)}
                figure={move |_| figure.clone()}
            />
        </div>
    }
}
