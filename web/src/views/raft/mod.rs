//! The Raft view: the topology and the members' logs, with tabs for the sequence diagram, tables and guarantees.

mod faults;
mod guarantees;
mod links;
mod logs;
mod member;
mod messages;
mod node;
mod scenario_controls;
mod sequence;
mod tables;
mod topology;
mod traffic;
mod write_outcome;

use i18n::{headline, msg};
use protocol::TermId;
use protocol::lesson::RaftTab;
use protocol::query::guarantees::WorkloadRun;
use protocol::query::network::Network;
use protocol::query::raft::{Message, Messages, Replication};
use protocol::query::{Cluster, GuaranteesQuery};
use protocol::scenario::State;
use yew::prelude::*;

use self::member::MemberFaults;
use self::scenario_controls::{ScenarioMenu, scenario_bar};
use self::sequence::SequenceDiagram;
use crate::actions;
use crate::components::headline_bar::headline_bar;
use crate::components::motion::{Moving, use_motion};
use crate::components::size::{Size, use_size};
use crate::query::use_query;
use crate::state::Ptr;
use crate::state::scenario::Moment;
use crate::state::session::Session;
use crate::state::view::{View, ViewAction};
use crate::state::views::raft::RaftAction;
use crate::state::views::raft::messages::pending;
use crate::store::Handle;
use crate::ui::{Seg, Ui};

/// Below this width, in px, the logs are placed under the topology.
const STACKED_BELOW: i32 = 720;
/// From this width, a short view shows the outcome of the write beside the logs.
const THREE_PANES_FROM: i32 = 900;
/// It does so if it has less than this height for them, in px.
const THREE_PANES_BELOW: i32 = 340;
/// What a stacked topology leaves for the first row of fault buttons, in px.
const FAULT_BUTTONS: i32 = 48;

#[derive(Clone, Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub messages: Ptr<Messages>,
    pub replication: Ptr<Replication>,
    /// The member that the user has selected.
    pub selected: Option<String>,
    /// The message that is selected in Details, until it arrives.
    pub message: Option<Message>,
    /// The event at which the last leader was elected.
    pub election: Option<u64>,
    pub heartbeats: bool,
    pub tab: RaftTab,
    /// Shows tables in place of the topology or the sequence diagram.
    pub table: bool,
    /// The latest run of the Guarantees panel.
    pub workload: Option<Ptr<WorkloadRun>>,
    /// The speed at which a paused cluster resumes, in thousandths of real time.
    pub speed: u32,
    pub paused: bool,
    /// The terminals in which a command is running.
    pub busy_terminals: Vec<TermId>,
    /// The Raft scenario as of `event`.
    pub scenario: Option<Moment>,
    pub event: u64,
    pub is_rewound: bool,
    pub size: Size,
    /// While messages travel to their receivers, the rest is as it was before their arrival.
    pub arriving: Option<Moving<Arrival>>,
}

/// The messages that a step delivers, and the view before it.
#[derive(Clone, PartialEq)]
pub struct Arrival {
    messages: Vec<Message>,
    before: Props,
}

impl Props {
    fn network(&self) -> Network<'_> {
        Network { cluster: &self.cluster, holds: &self.messages.rules }
    }
}

/// Restores every link. That is either the scenario's next step, or its end.
fn heal(props: &Props) {
    if let Some(Moment { state: State::Paused { heals: true, .. }, .. }) =
        props.scenario.as_ref().filter(|_| !props.is_rewound)
    {
        return actions::scenario::resume(&props.ui);
    }
    faults::inject(&props.network().heals());
    if props.scenario.is_some() {
        actions::scenario::exit(&props.ui);
    }
}

/// Returns a style that sets `--term` to the hue of a term. Consecutive terms differ, and a new cluster's, which
/// is 2, has etcd's own.
fn term_color(term: u64) -> String {
    format!("--term:var(--{});", ["series-3", "series-4", "etcd", "series-1"][(term % 4) as usize])
}

#[derive(Properties, PartialEq)]
pub struct DetailsProps {
    pub ui: Ui,
    pub session: Handle<Session>,
    pub view: Handle<View>,
}

/// Shows the state of the selected member, and the messages that have not arrived.
#[component(RaftDetails)]
pub fn raft_details(DetailsProps { ui, session, view }: &DetailsProps) -> Html {
    let (recent, selection) = (messages::use_recent(session), &view.cluster.raft);
    let member = member::shown(&session.cluster, selection.member.as_deref());
    html! {
        <div class="scroll pad raft-details" tabindex="0" role="group" aria-label={ui.t.s(msg::VIEW_RAFT)}>
            { member.map(|m| member::facts(ui.t, session.network(), m)) }
            { messages::list(ui, session, &recent.list, selection.message) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct RaftProps {
    pub ui: Ui,
    pub session: Handle<Session>,
    pub view: Handle<View>,
    pub size: Size,
}

/// Gathers what the view's panels draw.
#[component(Raft)]
pub fn raft(RaftProps { ui, session, view, size }: &RaftProps) -> Html {
    let recent = messages::use_recent(session);
    let pending = pending(session, &recent.list);
    let scenario = view.cluster.scenario.as_ref().filter(|playing| playing.example().is_none());
    let props = Props {
        ui: ui.clone(),
        cluster: session.cluster.clone(),
        messages: session.messages.clone(),
        replication: session.replication.clone(),
        selected: view.cluster.raft.member.clone(),
        message: pending.into_iter().find(|m| Some(m.id) == view.cluster.raft.message).cloned(),
        election: session.election(),
        heartbeats: view.cluster.raft.heartbeats,
        tab: view.cluster.raft.tab,
        table: view.presentation().table,
        workload: use_query(Some(GuaranteesQuery {})).found(),
        speed: view.cluster.speed,
        paused: !session.in_real_time(),
        busy_terminals: session.terminals.running.keys().copied().collect(),
        scenario: scenario.and_then(|playing| playing.at(session.progress.event)).cloned(),
        event: session.progress.event,
        is_rewound: session.is_rewound(),
        size: *size,
        arriving: None,
    };
    let (now, is_drawn) = (props.messages.now, props.tab == RaftTab::Topology && !props.table);
    let moving = use_motion((now, props.event, props.paused, is_drawn), props.clone(), |before, _| {
        let mut messages = before.replication.arrivals(before.messages.now, now);
        let is_member = |name: &String| before.cluster.members.iter().any(|m| m.name == *name);
        messages.retain(|message| is_member(&message.from) && is_member(&message.to));
        let is_step = is_drawn && before.paused && props.paused && !messages.is_empty();
        Vec::from_iter(is_step.then(|| Arrival { messages, before: before.clone() }))
    });
    let props = moving
        .map_or(props, |moving| Props { arriving: Some(moving.clone()), ..moving.frame().before.clone() });
    html! { <RaftView ..props /> }
}

#[component(RaftView)]
fn raft_view(props: &Props) -> Html {
    let (t, network) = (props.ui.t, props.network());
    let body = use_node_ref();
    let size = use_size(&body);
    let names = [
        t.s(msg::RAFT_TAB_TOPOLOGY),
        t.s(msg::RAFT_TAB_SEQUENCE),
        t.s(msg::TWIN_TABLE),
        t.s(msg::RAFT_TAB_GUARANTEES),
    ];
    let options: Vec<AttrValue> = names.map(Into::into).into();
    let chosen = match props.tab {
        RaftTab::Guarantees => 3,
        _ if props.table => 2,
        RaftTab::Sequence => 1,
        RaftTab::Topology => 0,
    };
    let view = props.ui.view.clone();
    let choose = move |index: usize| {
        let tab = [RaftTab::Topology, RaftTab::Sequence, RaftTab::Topology, RaftTab::Guarantees][index];
        view.dispatch(ViewAction::Raft(RaftAction::Tab(tab)));
        view.dispatch(ViewAction::Table(index == 2));
    };
    let heal = {
        let props = props.clone();
        move |_| heal(&props)
    };
    let content = |size: Size| match chosen {
        0 => topology_and_logs(props, size),
        3 => guarantees::panel(props),
        _ => html! {
            <>
                if props.table {
                    { tables::members(props) }
                    { tables::entries(props) }
                    { write_outcome::summary(t, network, &props.replication) }
                }
                <SequenceDiagram
                    ui={props.ui.clone()}
                    cluster={props.cluster.clone()}
                    messages={props.messages.clone()}
                    election={props.election}
                    heartbeats={props.heartbeats}
                    table={props.table}
                    width={f64::from((size.width - 32).max(300))}
                />
                if props.table {
                    { tables::processes(props) }
                } else {
                    { links::links(&props.ui, &props.cluster, &props.messages) }
                }
            </>
        },
    };
    let heal_label = if network.groups().len() > 1 { msg::RAFT_HEAL_PARTITION } else { msg::RAFT_HEAL_LINKS };
    html! {
        <div class="raft">
            <div class="panel-head">
                if props.ui.in_lesson() { <h2>{ i18n::raft::quorum(t, &props.cluster) }</h2> }
                <span class="spacer" />
                if chosen != 3 && props.workload.as_ref().is_some_and(|run| run.phase.is_active()) {
                    <span class="tag">{ t.s(msg::WORKLOAD_ACTIVE) }</span>
                }
                if props.cluster.links.iter().any(|link| link.cut) {
                    <button class="button small" data-do="heal" onclick={heal}>{ t.s(heal_label) }</button>
                }
                <ScenarioMenu ..props.clone() />
                <Seg label={t.s(msg::RAFT_TABS)} {options} {chosen} {choose} />
            </div>
            if let Some((title, text)) = props.scenario.as_ref().and_then(|now| now.describe(props.ui.t)) {
                { scenario_bar(&props.ui, title, text) }
            } else {
                { headline_bar(&props.ui, &props.cluster, headline::raft(t, network)) }
            }
            <div
                class="raft-body scroll"
                ref={body}
                tabindex="0"
                role="group"
                aria-label={t.s(msg::VIEW_RAFT)}
            >
                { size.map(content) }
            </div>
            if chosen == 0 && !is_stacked(props) { <MemberFaults ..props.clone() /> }
        </div>
    }
}

fn is_stacked(props: &Props) -> bool {
    props.size.width < STACKED_BELOW
}

fn topology_and_logs(props: &Props, size: Size) -> Html {
    let (t, network) = (props.ui.t, props.network());
    let members = props.cluster.members.len() as i32;
    let stacked = is_stacked(props);
    let three_panes = size.width >= THREE_PANES_FROM && size.height < THREE_PANES_BELOW;
    let (width, logs_width) = match (stacked, three_panes) {
        (true, _) => (size.width, size.width),
        (_, true) => (size.width * 38 / 100, size.width * 36 / 100),
        _ => (size.width / 2, size.width / 2),
    };
    // The view scrolls if it is lower than the topology needs.
    let least = match (members > 3, network.groups().len() > 1) {
        (true, _) => 340,
        (_, true) => 240,
        _ => 200,
    };
    let height = if stacked {
        (size.height - FAULT_BUTTONS).clamp(least, least.max(300))
    } else {
        size.height.max(least)
    };
    let dense = !stacked && size.height < 300 + 48 * members;
    let columns = (logs_width - 72) / (size.font * 5 + 2);
    let class = classes!(
        "raft-panes",
        stacked.then_some("stacked"),
        three_panes.then_some("three"),
        dense.then_some("dense")
    );
    html! {
        <div {class} style={format!("--logs:{logs_width}px")}>
            <div style={format!("width:{width}px")}>
                { topology::topology(props, width.into(), height.into()) }
                if stacked { <MemberFaults ..props.clone() /> }
            </div>
            <div>
                if props.cluster.separate_clusters().is_empty() {
                    { logs::logs(&props.ui, network, &props.replication, columns.max(0) as usize) }
                }
                { write_outcome::summary(t, network, &props.replication) }
            </div>
        </div>
    }
}
