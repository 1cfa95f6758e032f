//! The Scenarios menu, and the bar that describes the current step. The transport's primary button takes the steps.

use predict::network::Outlook;
use protocol::scenario::{RaftScenario, ScenarioId};
use yew::prelude::*;

use super::Props;
use crate::components::popover::{MenuHandle, use_menu};
use crate::state::page::ClusterIntent;
use crate::state::scenario::title;
use crate::state::views::raft::Selected;
use crate::ui::{Icon, Ui, icon};
use i18n::msg;

#[component(ScenarioMenu)]
pub fn scenario_menu(props: &Props) -> Html {
    let (t, network) = (props.ui.t, props.network());
    let MenuHandle { root, button, open, close, onkeydown } = use_menu(".scenarios button:enabled");
    let terminal = [1, 2].into_iter().find(|id| !props.busy_terminals.contains(id));
    let recovery = network.recovery();
    let is_healthy = matches!(network.outlook(), Outlook::Commits { .. }) && recovery.is_empty();
    let obstacle = match terminal {
        _ if props.is_rewound => Some(t.s(msg::RAFT_SCENARIOS_PAST)),
        _ if network.voters() < 3 => Some(t.s(msg::RAFT_SCENARIOS_TOO_SMALL)),
        _ if !is_healthy => Some(t.s(msg::RAFT_SCENARIOS_UNHEALTHY)),
        None => Some(t.s(msg::RAFT_SCENARIOS_BUSY)),
        Some(_) => None,
    };
    let item = |scenario: RaftScenario| {
        let (ui, close) = (props.ui.clone(), close.clone());
        let select = props.select(Selected::Write);
        let onclick = move |e| {
            select.emit(e);
            ui.dispatch(ClusterIntent::StartScenario(ScenarioId::Raft(scenario)));
            close.emit(());
        };
        html! {
            <li>
                <button data-scenario={scenario.name()} disabled={obstacle.is_some()} {onclick}>
                    { t.s(title(scenario)) }
                </button>
            </li>
        }
    };
    let recover = {
        let (ui, close, recovery) = (props.ui.clone(), close.clone(), recovery.clone());
        move |_| {
            close.emit(());
            ui.dispatch(ClusterIntent::ExitScenario(recovery.clone()));
        }
    };
    let label = html! { <>{ t.s(msg::RAFT_SCENARIOS) }{ icon(Icon::ChevronDown) }</> };
    html! {
        <div class="menu scenarios" ref={root} {onkeydown}>
            { button.render("button small", "scenarios", label) }
            if open {
                <ul class="menu-items">
                    { for RaftScenario::ALL.map(item) }
                    if let Some(obstacle) = obstacle { <li class="label">{ obstacle }</li> }
                    if !recovery.is_empty() {
                        <li>
                            <button data-do="recover" onclick={recover}>
                                { t.s(msg::RAFT_SCENARIOS_RECOVER) }
                            </button>
                        </li>
                    }
                </ul>
            }
        </div>
    }
}

/// Renders the description of the current step, and the button that exits the scenario.
pub fn scenario_bar(ui: &Ui, title: String, text: String) -> Html {
    let t = ui.t;
    html! {
        <div class="scenario-bar" role="group" aria-label={title.clone()}>
            <p aria-live="polite"><b>{ title }</b>{ " " }{ text }</p>
            <button
                class="button small"
                data-do="scenario-exit"
                onclick={ui.on(ClusterIntent::ExitScenario(Vec::new()))}
            >
                { t.s(msg::RAFT_STEP_EXIT) }
            </button>
        </div>
    }
}
