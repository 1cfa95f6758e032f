//! Changes: the writes that a command caused, and the chain of the selected one.

mod detail;
mod diagram;
mod pause;
mod table;

use i18n::msg;
use protocol::explanation::changes::{Changes, Scope, Selection};
use protocol::lesson::Part;
use protocol::query::{ChangesQuery, Cluster};
use yew::prelude::*;

use self::detail::DetailPanel;
use self::diagram::Diagram;
use self::pause::{PauseMenu, stopped};
use crate::actions::{changes, command};
use crate::components::size::Size;
use crate::query::use_query;
use crate::state::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::changes::ChangesAction;
use crate::ui::{TableToggle, Ui};

/// Below this width there is only the table, in px.
const DIAGRAM_WIDTH: i32 = 600;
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
    pub paused: bool,
    pub size: Size,
}

#[component(ChangesView)]
pub fn changes_view(props: &Props) -> Html {
    let (ui, t) = (&props.ui, props.ui.t);
    let result = use_query(Some(ChangesQuery { selection: props.selection.clone() })).found();
    let loaded = result.as_ref().map(|changes| ChangesAction::Loaded {
        cursor: changes.cursor,
        scope: changes.totals.map(|totals| totals.scope),
    });
    let view = ui.view.clone();
    use_effect_with(loaded, move |loaded| {
        loaded.iter().for_each(|loaded| view.dispatch(ViewAction::Changes(*loaded)));
    });
    let Some(changes) = result else { return Html::default() };
    let narrow = props.size.width < DIAGRAM_WIDTH;
    let totals = changes.totals.map(|totals| i18n::changes::totals(t, &totals));
    let (example, paused) = (if props.has_api_server { EXAMPLE } else { ETCD_EXAMPLE }, props.paused);
    html! {
        <div class={classes!("changes", narrow.then_some("stacked"))}>
            <header>
                <p class="totals" data-part={Part::Totals.name()}>
                    if let Some((main, rest)) = totals { <b>{ main }</b>{ " " }<span>{ rest }</span> }
                </p>
                { everything(ui, &changes) }
                <PauseMenu
                    ui={ui.clone()}
                    cluster={props.cluster.clone()}
                    names={changes.components.clone()}
                />
                if !narrow { <TableToggle ui={ui.clone()} table={props.table} /> }
            </header>
            { stopped(t, &props.cluster, &changes) }
            if !props.cluster.separate_clusters().is_empty() {
                <p class="gap label">{ t.s(msg::CHANGES_SEPARATE) }</p>
            } else if let Some(gap) = changes.gap {
                <p class="gap label">{ i18n::changes::gap(t, gap) }</p>
            }
            if props.connected && changes.totals.is_some_and(|totals| totals.scope != Scope::Everything) {
                <p class="gap label">{ t.s(msg::CHANGES_EXTERNAL) }</p>
            }
            if let Some(detail) = &changes.detail {
                if props.table || narrow {
                    <table::Table ui={ui.clone()} changes={changes.clone()} />
                } else {
                    <Diagram ui={ui.clone()} changes={changes.clone()} width={props.size.width} />
                }
                { footer(props, &changes) }
                <DetailPanel
                    ui={ui.clone()}
                    detail={detail.clone()}
                    tall={props.size.height > 800}
                />
            } else if changes.totals.is_none() && ui.in_lesson() {
                <p class="nothing">{ t.s(msg::CHANGES_EMPTY_LESSON) }</p>
            } else if changes.totals.is_none() {
                <div class="nothing">
                    <p>{ t.s(msg::CHANGES_EMPTY) }</p>
                    <button
                        class="button"
                        data-do="changes-example"
                        onclick={move |_| command::run(example, paused)}
                    >
                        <code lang="en">{ example }</code>
                    </button>
                </div>
            } else {
                { footer(props, &changes) }
            }
        </div>
    }
}

/// Switches between the writes of the command and all writes.
fn everything(ui: &Ui, changes: &Changes) -> Html {
    let is_on = changes.totals.is_some_and(|totals| totals.scope == Scope::Everything);
    html! {
        <button
            class="button small"
            data-do="all-writes"
            aria-pressed={is_on.to_string()}
            onclick={changes::on_click(ui, ChangesAction::Scope((!is_on).then_some(Scope::Everything)))}
        >
            { ui.t.s(msg::CHANGES_EVERYTHING) }
        </button>
    }
}

/// The legend of a diagram or the folds of a table, and the way to the other pages.
fn footer(props: &Props, changes: &Changes) -> Html {
    let (ui, t) = (&props.ui, props.ui.t);
    let is_drawn = changes.detail.is_some() && !props.table && props.size.width >= DIAGRAM_WIDTH;
    let page = |id: Option<u64>, key| {
        let onclick = changes::on_click(ui, ChangesAction::Select(id?));
        Some(html! { <button class="link" {onclick}>{ t.s(key) }</button> })
    };
    html! {
        <div class="legend-line">
            if is_drawn {
                for entry in &changes.legend {
                    <span lang="en">
                        <span class={classes!("write", format!("writer-{}", entry.colour))}>
                            { entry.letter }
                        </span>
                        { &entry.writer }
                    </span>
                }
                <span class="spacer" />
                <span class="label">{ t.s(msg::CHANGES_SHAPES) }</span>
            } else {
                { for changes.folds.iter().map(|folded| diagram::fold_button(ui, folded)) }
                <span class="spacer" />
            }
            { page(changes.earlier, msg::CHANGES_EARLIER) }
            { page(changes.later, msg::CHANGES_LATER) }
        </div>
    }
}
