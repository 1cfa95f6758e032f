//! Changes: the writes that a command caused, and the chain of the selected one.

mod detail;
mod figure;
mod pause;
mod table;

use i18n::{msg, say};
use protocol::explanation::changes::{Changes, Scope, Selection};
use protocol::lesson::Part;
use protocol::query::{ChangesQuery, Cluster};
use yew::prelude::*;

use self::detail::DetailPanel;
use self::figure::WriteFigure;
use self::pause::{PauseMenu, stopped};
use self::table::Table;
use crate::components::size::Size;
use crate::components::view_layout::{MenuItem, ViewLayout};
use crate::effects::query::use_query;
use crate::state::frame::parts::Tool;
use crate::state::page::CommandIntent;
use crate::state::ptr::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::changes::ChangesAction;
use crate::ui::Ui;

/// The commands that the empty view offers.
const EXAMPLE: &str = "kubectl create deployment hello --image=nginx --replicas=3";
const ETCD_EXAMPLE: &str = "etcdctl put /greeting hello";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub selection: Selection,
    pub cluster: Ptr<Cluster>,
    pub has_api_server: bool,
    /// Whether real programs can have written.
    pub connected: bool,
    pub table: bool,
}

#[component(ChangesView)]
pub fn changes_view(props: &Props) -> Html {
    let ui = &props.ui;
    let selection =
        Selection { subject: ui.parts.subject.as_deref().map(str::to_owned), ..props.selection.clone() };
    let result = use_query(Some(ChangesQuery { selection: selection.clone() })).found();
    let loaded = result.as_ref().map(|changes| ChangesAction::Loaded {
        cursor: changes.cursor,
        scope: changes.totals.map(|totals| totals.scope),
    });
    let view = ui.dispatcher.clone();
    use_effect_with(loaded, move |loaded| {
        loaded.iter().for_each(|loaded| view.dispatch(ViewAction::Changes(*loaded)));
    });
    let Some(changes) = result else { return Html::default() };
    let pause = html! {
        <PauseMenu ui={ui.clone()} cluster={props.cluster.clone()} names={changes.components.clone()} />
    };
    let detail = changes.detail.clone().map(|detail| {
        html! { <DetailPanel ui={ui.clone()} {detail} /> }
    });
    html! {
        <div class="changes">
            <ViewLayout
                ui={ui.clone()}
                headline={i18n::changes::summary(ui.t, &changes)}
                headline_part={Part::Totals.name()}
                tools={vec![(Tool::Faults, pause)]}
                menu={menu(props, &changes)}
                notes={notes(props, &changes)}
                figure={figure(props, selection, changes.clone())}
                {detail}
            />
        </div>
    }
}

fn figure(props: &Props, selection: Selection, changes: Ptr<Changes>) -> Callback<Size, Html> {
    let (ui, table) = (props.ui.clone(), props.table);
    if changes.detail.is_none() {
        let nothing = nothing(props, &changes);
        return Callback::from(move |_| nothing.clone());
    }
    let is_shared = changes.totals.is_some_and(|totals| totals.is_shared);
    Callback::from(move |size: Size| {
        html! {
            if table {
                <Table ui={ui.clone()} changes={changes.clone()} height={size.height} />
            } else {
                <WriteFigure ui={ui.clone()} selection={selection.clone()} {is_shared} {size} />
            }
        }
    })
}

/// Says why there is no figure, unless the headline does.
fn nothing(props: &Props, changes: &Changes) -> Html {
    let (ui, t, parts) = (&props.ui, props.ui.t, &props.ui.parts);
    let example = if props.has_api_server { EXAMPLE } else { ETCD_EXAMPLE };
    let content = match (changes.totals, &parts.subject) {
        (Some(_), Some(key)) => html! { say!(t, msg::CHANGES_SUBJECT_NONE, key) },
        (Some(_), None) if parts.headline => return Html::default(),
        (Some(_), None) => html! { t.s(msg::CHANGES_TOTAL_NONE) },
        (None, _) if !parts.offers(Tool::Suggestions) => html! { t.s(msg::CHANGES_EMPTY_LESSON) },
        (None, _) => html! {
            <>
                <p>{ t.s(msg::CHANGES_EMPTY) }</p>
                <button
                    class="button"
                    data-do="changes-example"
                    onclick={ui.on(CommandIntent::Run(example.into()))}
                >
                    <code lang="en">{ example }</code>
                </button>
            </>
        },
    };
    html! { <div class="nothing">{ content }</div> }
}

fn menu(Props { ui, table, .. }: &Props, changes: &Changes) -> Vec<MenuItem> {
    let has_all = changes.totals.is_some_and(|totals| totals.scope == Scope::Everything);
    let (view, scope) =
        (ui.dispatcher.clone(), ChangesAction::Scope((!has_all).then_some(Scope::Everything)));
    let all_writes = MenuItem {
        tool: Tool::AllWrites,
        name: "all-writes",
        label: msg::CHANGES_EVERYTHING,
        is_on: Some(has_all),
        choose: Callback::from(move |()| view.dispatch(ViewAction::Changes(scope))),
    };
    vec![all_writes, MenuItem::table(ui, *table)]
}

/// Says who is not acting, and which writes are missing.
fn notes(Props { ui, cluster, connected, .. }: &Props, changes: &Changes) -> Html {
    html! {
        <>
            { stopped(ui, cluster, changes) }
            if !cluster.separate_clusters().is_empty() {
                <p class="gap label">{ ui.t.s(msg::CHANGES_SEPARATE) }</p>
            } else if let Some(gap) = changes.gap {
                <p class="gap label">{ i18n::changes::gap(ui.t, gap) }</p>
            }
            if *connected && changes.totals.is_some_and(|totals| totals.scope != Scope::Everything) {
                <p class="gap label">{ ui.t.s(msg::CHANGES_EXTERNAL) }</p>
            }
        </>
    }
}
