//! The Raft view: a row for each member with its log, and the messages between them. Its tools are a sequence
//! diagram, tables and the guarantees.

mod arrows;
mod guarantees;
mod links;
mod logs;
mod member;
mod messages;
mod rows;
mod scenario_controls;
mod sequence;
mod tables;
mod write_outcome;

use i18n::{Msg, headline, msg, say};
use predict::network::Network;
use protocol::TermId;
use protocol::lesson::RaftTab;
use protocol::query::guarantees::WorkloadRun;
use protocol::query::raft::{Exchange, Message, Messages, Replication};
use protocol::query::{Cluster, GuaranteesQuery, Path, PathQuery};
use protocol::scenario::State;
use yew::prelude::*;

use self::member::MemberDetail;
use self::scenario_controls::{ScenarioMenu, scenario_bar};
use crate::components::motion::{Moving, use_motion};
use crate::components::size::Size;
use crate::components::view_layout::{MenuItem, OpenTool, ViewLayout};
use crate::effects::query::use_query;
use crate::state::frame::parts::Tool;
use crate::state::frame::transport::at_message;
use crate::state::page::ClusterIntent;
use crate::state::ptr::Ptr;
use crate::state::scenario::Moment;
use crate::state::scenario::ScenarioAction;
use crate::state::view::ViewAction;
use crate::state::views::raft::{RaftAction, Selected};
use crate::ui::{PageProps, Ui};

/// The tools that take the place of the rows, each with its `data-menu` and its label.
const PANELS: [(Tool, &str, Msg); 3] = [
    (Tool::Sequence, "sequence", msg::RAFT_TAB_SEQUENCE),
    (Tool::Guarantees, "guarantees", msg::RAFT_TAB_GUARANTEES),
    (Tool::Table, "table", msg::TWIN_TABLE),
];

#[derive(Clone, Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub messages: Ptr<Messages>,
    pub replication: Ptr<Replication>,
    /// The request of the write that `replication` follows.
    pub request: Option<Ptr<Path>>,
    pub selected: Selected,
    /// Whether the user is stepping by message, and has stopped at one.
    pub is_stepping: bool,
    /// The event at which the last leader was elected.
    pub election: Option<u64>,
    pub heartbeats: bool,
    /// The one of [`PANELS`] that is open.
    pub panel: Option<Tool>,
    /// The latest run of the Guarantees panel.
    pub workload: Option<Ptr<WorkloadRun>>,
    pub paused: bool,
    /// The terminals in which a command is running.
    pub busy_terminals: Vec<TermId>,
    /// The Raft scenario as of `event`.
    pub scenario: Option<Moment>,
    pub event: u64,
    pub is_rewound: bool,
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

    /// Returns the messages that are drawn. Heartbeats and background entries are among them only while stepping.
    fn exchange(&self) -> Option<&Exchange> {
        if self.is_stepping {
            Some(&self.replication.newest)
        } else {
            predict::situation::current_exchange(self.network(), &self.replication)
        }
    }

    /// Returns the log index of the user's write.
    fn write_index(&self) -> Option<u64> {
        self.replication.write.as_ref().map(|write| write.entry.index)
    }

    /// Returns the copies of the message that the detail is about.
    fn selected_messages(&self) -> Vec<&Message> {
        let Exchange { requests, responses } = &self.replication.newest;
        let known = || self.exchange().into_iter().flat_map(Exchange::messages).chain(&self.messages.list);
        match &self.selected {
            Selected::Message(copies) => {
                let sent = copies.iter().filter(|copy| copy.sent <= self.messages.now);
                sent.map(|copy| known().find(|m| m.id == copy.id).unwrap_or(copy)).collect()
            }
            Selected::Step if self.is_stepping => match self.replication.messages.last() {
                Some(last) if responses.contains(last) => vec![last],
                _ => requests.iter().collect(),
            },
            _ => Vec::new(),
        }
    }

    fn is_selected(&self, member: &str) -> bool {
        matches!(&self.selected, Selected::Member(name) if name == member)
    }

    /// Returns a click handler that selects something.
    fn select(&self, selected: Selected) -> Callback<MouseEvent> {
        self.ui.on(ViewAction::Raft(RaftAction::Select(selected)))
    }
}

/// Restores every link. That is either the scenario's next step, or its end.
fn heal(props: &Props) {
    if let Some(Moment { state: State::Paused { heals: true, .. }, .. }) =
        props.scenario.as_ref().filter(|_| !props.is_rewound)
    {
        return props.ui.dispatch(ViewAction::Scenario(ScenarioAction::Resume));
    }
    let heals = props.network().heals();
    props.ui.dispatch(if props.scenario.is_some() {
        ClusterIntent::ExitScenario(heals)
    } else {
        ClusterIntent::Faults(heals)
    });
}

/// Gathers what the view's parts draw.
#[component(Raft)]
pub fn raft(PageProps { ui, session, view }: &PageProps) -> Html {
    let (state, trace) = (&view.cluster.raft, session.replication.write.as_ref().map(|write| write.trace));
    let scenario = view.cluster.scenario.as_ref().filter(|playing| playing.example().is_none());
    let request = use_query(trace.map(|_| PathQuery { trace })).found();
    let props = Props {
        ui: ui.clone(),
        cluster: session.cluster.clone(),
        messages: session.messages.clone(),
        replication: session.replication.clone(),
        request: request.filter(|path| Some(path.request.trace) == trace),
        selected: state.selected.clone(),
        is_stepping: state.has_stepped && (at_message(session) || session.stepping()),
        election: session.election(),
        heartbeats: state.heartbeats,
        panel: match state.tab {
            RaftTab::Guarantees => Some(Tool::Guarantees),
            _ if view.presentation().table => Some(Tool::Table),
            RaftTab::Sequence => Some(Tool::Sequence),
            RaftTab::Topology => None,
        },
        workload: use_query(Some(GuaranteesQuery {})).found(),
        paused: !session.in_real_time(),
        busy_terminals: session.terminals.running.keys().copied().collect(),
        scenario: scenario.and_then(|playing| playing.at(session.progress.event)).cloned(),
        event: session.progress.event,
        is_rewound: session.is_rewound(),
        arriving: None,
    };
    let (now, is_drawn) = (props.messages.now, props.panel.is_none());
    let moving = use_motion((now, props.event, props.paused, is_drawn), props.clone(), |before, _| {
        let mut messages = before.replication.arrivals(now);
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
    let (ui, t) = (&props.ui, props.ui.t);
    let open = |panel: Option<Tool>| {
        let view = ui.dispatcher.clone();
        Callback::from(move |()| {
            let tab = match panel {
                Some(Tool::Sequence) => RaftTab::Sequence,
                Some(Tool::Guarantees) => RaftTab::Guarantees,
                _ => RaftTab::Topology,
            };
            view.dispatch(ViewAction::Raft(RaftAction::Tab(tab)));
            view.dispatch(ViewAction::Table(panel == Some(Tool::Table)));
        })
    };
    let menu = PANELS.map(|(tool, name, label)| {
        let is_on = props.panel == Some(tool);
        MenuItem { tool, name, label, is_on: Some(is_on), choose: open((!is_on).then_some(tool)) }
    });
    let open_tool = menu.iter().find(|item| item.is_on == Some(true));
    let open_tool =
        open_tool.map(|item| OpenTool { name: item.label, back: msg::CLUSTER_MEMBERS, close: open(None) });
    let has_headline = !props.cluster.members.is_empty();
    let headline = has_headline.then(|| headline::raft(t, props.network(), &props.replication));
    let caption = props.scenario.as_ref().and_then(|now| now.describe(t));
    let figure = {
        let props = props.clone();
        move |size| figure(&props, size)
    };
    html! {
        <div class="raft">
            <ViewLayout
                ui={ui.clone()}
                {headline}
                {open_tool}
                tools={tools(props)}
                menu={Vec::from(menu)}
                notes={caption.map(|(title, text)| scenario_bar(ui, title, text)).unwrap_or_default()}
                {figure}
                detail={detail(props)}
            />
        </div>
    }
}

fn tools(props: &Props) -> Vec<(Tool, Html)> {
    let (t, mut tools) = (props.ui.t, Vec::new());
    if props.panel != Some(Tool::Guarantees)
        && props.workload.as_ref().is_some_and(|run| run.phase.is_active())
    {
        tools.push((Tool::Guarantees, html! { <span class="tag">{ t.s(msg::WORKLOAD_ACTIVE) }</span> }));
    }
    if !props.messages.held.is_empty() {
        let (label, onclick) =
            (say!(t, msg::RAFT_HELD_COUNT, n = props.messages.held.len()), props.select(Selected::Held));
        tools.push((
            Tool::Faults,
            html! { <button class="button small" data-do="held" {onclick}>{ label }</button> },
        ));
    }
    if props.cluster.links.iter().any(|link| link.cut) {
        let (label, props) = (t.s(msg::FAULT_HEAL), props.clone());
        let onclick = move |_| heal(&props);
        tools.push((
            Tool::Faults,
            html! { <button class="button small" data-do="heal" {onclick}>{ label }</button> },
        ));
    }
    tools.push((Tool::Scenarios, html! { <ScenarioMenu ..props.clone() /> }));
    tools
}

fn figure(props: &Props, size: Size) -> Html {
    match props.panel {
        None => rows::figure(props, size),
        Some(Tool::Guarantees) => guarantees::panel(props),
        Some(Tool::Sequence) => sequence::diagram(props, f64::from((size.width - 32).max(300))),
        Some(_) => html! {
            <div
                class="raft-tables scroll"
                style={format!("max-height:{}px", size.height)}
                tabindex="0"
                role="group"
                aria-label={props.ui.t.s(msg::TWIN_TABLE)}
            >
                { tables::members(props) }
                { tables::entries(props) }
                { tables::messages(props) }
                { tables::processes(props) }
            </div>
        },
    }
}

fn detail(props: &Props) -> Option<Html> {
    let member = props.cluster.members.iter().find(|m| props.is_selected(&m.name));
    Some(match (member, &props.selected_messages()[..]) {
        _ if props.panel == Some(Tool::Guarantees) => return None,
        (Some(m), _) => html! { <><MemberDetail key={m.name.clone()} ..props.clone() /></> },
        (None, []) if props.selected == Selected::Held && !props.messages.held.is_empty() => {
            messages::held(props)
        }
        (None, []) => write_outcome::detail(props),
        (None, copies) => messages::detail(props, copies),
    })
}

/// Renders the detail, with a name and a question as its heading, and `aside` at the end of that line.
fn detail_panel(kind: &'static str, name: &str, heading: Html, aside: Html, body: Html) -> Html {
    html! {
        <section class="detail-panel raft-detail" aria-labelledby="raft-detail" data-detail={kind}>
            <header>
                <h2 id="raft-detail">
                    <span class="detail-name part-etcd cut">{ name }</span>
                    { " " }
                    { heading }
                </h2>
                { aside }
            </header>
            <div class="scroll" tabindex="0" role="group" aria-labelledby="raft-detail">{ body }</div>
        </section>
    }
}
