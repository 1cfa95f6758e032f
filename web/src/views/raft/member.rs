//! The selected member: its faults with a preview of their consequences, and its state.

use protocol::query::network::Network;
use protocol::query::{Cluster, Member, RaftRole};
use yew::prelude::*;

use super::Props;
use crate::state::session::SessionAction;
use crate::state::view::ViewAction;
use crate::state::views::raft::faults::Action;
use crate::state::views::raft::{RaftAction, consequences};
use i18n::{T, msg, num, say};

/// Returns the selected member, or else the leader of the highest term, or else the first member.
pub fn shown<'a>(cluster: &'a Cluster, selected: Option<&str>) -> Option<&'a Member> {
    let selected = cluster.members.iter().find(|m| Some(m.name.as_str()) == selected);
    selected.or_else(|| cluster.leader()).or(cluster.members.first())
}

#[component(MemberFaults)]
pub fn member_faults(props: &Props) -> Html {
    let (t, network) = (props.ui.t, props.network());
    let pointed = use_state_eq(|| None::<Action>);
    let Some(m) = shown(&props.cluster, props.selected.as_deref()) else { return Html::default() };
    let mut actions = Action::available(network, m);
    let previewed = pointed.filter(|action| actions.contains(action)).or(actions.first().copied());
    let preview = previewed.map(|action| consequences::of_action(t, network, m, action));
    // Restart takes the place of Crash, under the pointer and with the focus.
    actions.sort_by_key(|action| !matches!(action, Action::Isolate | Action::Reconnect));
    let button = |&action: &Action| {
        let (hover, focus) = (pointed.setter(), pointed.setter());
        let (ui, name) = (props.ui.clone(), m.name.clone());
        // Selecting the member keeps its buttons here when another becomes the leader.
        let onclick = move |_| {
            ui.view.dispatch(ViewAction::Raft(RaftAction::Member(name.clone())));
            ui.session.dispatch(SessionAction::Member(name.clone(), action));
        };
        html! {
            <button
                class="button small"
                disabled={!action.is_enabled(network, m)}
                data-do={format!("{}-{}", action.name(), m.name)}
                aria-describedby="fault-preview"
                {onclick}
                onpointerenter={move |_| hover.set(Some(action))}
                onfocus={move |_| focus.set(Some(action))}
            >
                { t.s(action.label_key()) }
            </button>
        }
    };
    html! {
        <div
            class={classes!("member-faults", props.selected.is_none().then_some("needs-toolbar"))}
            role="group"
            aria-label={m.name.clone()}
        >
            <div class="row wrap">
                <b class="part-etcd cut" lang="en">{ &m.name }</b>
                { for actions.iter().map(button) }
                if props.selected.is_none() && !props.table && props.cluster.members.len() > 1 {
                    <span class="label">{ t.s(msg::RAFT_HINT) }</span>
                }
            </div>
            <p id="fault-preview">
                if let Some(obstacle) = consequences::obstacle(t, &props.cluster, m, props.ui.in_incident()) {
                    { obstacle }
                    { " " }
                }
                if let Some((condition, consequence)) = preview {
                    <b>{ condition }</b>
                    { " " }
                    { consequence }
                }
            </p>
        </div>
    }
}

/// Renders a member's ID and log indexes, and which members it reaches.
pub fn facts(t: T, network: Network, m: &Member) -> Html {
    let (reachable, unreachable): (Vec<_>, Vec<_>) =
        network.others(m).partition(|peer| network.reaches(m, peer));
    let names = |members: &[&Member]| members.iter().map(|m| m.name.as_str()).collect::<Vec<_>>().join(", ");
    let (last, commit) = (num(m.last_index), num(m.commit));
    let role = t.s(i18n::raft::caption(network.cluster, m));
    let stopped = m.role == RaftRole::Stopped;
    let log = if stopped {
        say!(t, msg::RAFT_MEMBER_ON_DISK, commit, last)
    } else {
        say!(t, msg::RAFT_MEMBER_INDEXES, applied = num(m.applied), commit, last)
    };
    html! {
        <>
            <h3>{ say!(t, msg::RAFT_MEMBER_TITLE, name = m.name, role, term = num(m.term)) }</h3>
            <dl class="facts">
                <div><dt>{ t.s(msg::MEMBER_ID) }</dt><dd class="mono">{ format!("{:x}", m.id) }</dd></div>
                <div><dt>{ t.s(msg::RAFT_MEMBER_LOG) }</dt><dd>{ log }</dd></div>
                if !stopped {
                    <div>
                        <dt>{ t.s(msg::RAFT_MEMBER_REVISION) }</dt>
                        <dd data-cell="member-revision">{ num(m.revision) }</dd>
                    </div>
                }
                if !reachable.is_empty() {
                    <div><dt>{ t.s(msg::MEMBER_REACHES) }</dt><dd>{ names(&reachable) }</dd></div>
                }
                if !unreachable.is_empty() {
                    <div>
                        <dt>{ t.s(msg::MEMBER_UNREACHABLE) }</dt>
                        <dd class="bad">{ "✕ " }{ names(&unreachable) }</dd>
                    </div>
                }
            </dl>
        </>
    }
}
