//! The Table tab: members, log entries and the other processes.

use std::collections::BTreeMap;

use protocol::Fault;
use protocol::query::{Entry, EntryState, Member, RaftRole};
use yew::prelude::*;

use super::faults;
use super::member::MemberFaults;
use super::{Props, node};
use crate::state::view::ViewAction;
use crate::state::views::raft::{RaftAction, consequences};
use i18n::{msg, num, terms};

/// The number of log entries listed.
const ENTRIES: usize = 8;

/// Lists the members, with their state.
pub fn members(props: &Props) -> Html {
    let t = props.ui.t;
    let row = |m: &Member| {
        let (role, detail) = node::caption(props, m);
        let vote =
            props.cluster.members.iter().find(|peer| peer.id == m.vote).map_or("–", |peer| &peer.name);
        let (view, name) = (props.ui.view.clone(), m.name.clone());
        let select = move |_| view.dispatch(ViewAction::Raft(RaftAction::Member(name.clone())));
        let is_selected = props.selected.as_ref() == Some(&m.name);
        html! {
            <tr data-member={m.name.clone()} class={is_selected.then_some("selected-row")}>
                <td lang="en">
                    <button class="link strong" aria-pressed={is_selected.to_string()} onclick={select}>
                        { &m.name }
                    </button>
                </td>
                <td>{ role }<br /><span class="label">{ detail }</span></td>
                <td class="numeric">{ m.term }</td>
                <td lang="en">{ vote }</td>
                <td class="numeric">{ num(m.last_index) }</td>
                <td class="numeric">{ num(m.commit) }</td>
                <td class="numeric">
                    { if m.role == RaftRole::Stopped { "–".into() } else { num(m.applied) } }
                </td>
            </tr>
        }
    };
    html! {
        <section class="section wide">
            <h3>{ t.s(msg::CLUSTER_MEMBERS) }</h3>
            <table class="table">
                <thead>
                    <tr>
                        <th>{ t.s(msg::MEMBERS_MEMBER) }</th>
                        <th>{ t.s(msg::CLUSTER_ROLE) }</th>
                        <th class="numeric">{ t.s(msg::CLUSTER_TERM_NAME) }</th>
                        <th>{ t.s(msg::CLUSTER_VOTE) }</th>
                        <th class="numeric">{ t.s(msg::CLUSTER_LAST) }</th>
                        <th class="numeric">{ t.s(msg::CLUSTER_COMMIT) }</th>
                        <th class="numeric">{ t.s(msg::MEMBERS_APPLIED) }</th>
                    </tr>
                </thead>
                <tbody>{ for props.cluster.members.iter().map(row) }</tbody>
            </table>
            <MemberFaults ..props.clone() />
        </section>
    }
}

/// Lists the newest entries. Conflicting entries at one index have a row each.
pub fn entries(props: &Props) -> Html {
    let (t, members) = (props.ui.t, &props.cluster.members);
    let entries: BTreeMap<_, _> =
        members.iter().flat_map(|m| &m.log).map(|e| ((e.index, e.term), e)).collect();
    let state = |m: &Member, entry: &Entry| {
        let replica = props.replication.members.iter().find(|replica| replica.name == m.name);
        match replica.and_then(|replica| replica.term_at(entry.index)) {
            term if term != Some(entry.term) => t.s(msg::CLUSTER_ABSENT),
            _ => t.s(i18n::raft::entry_state(EntryState::of(&props.replication, m, entry.index, entry.term))),
        }
    };
    html! {
        <section class="section wide">
            <h3>{ t.s(msg::RAFT_LOGS) }</h3>
            <table class="table">
                <thead>
                    <tr>
                        <th class="numeric">{ t.s(msg::RAFT_LOG_INDEX) }</th>
                        <th class="numeric">{ t.s(msg::CLUSTER_TERM_NAME) }</th>
                        <th>{ t.s(msg::CLUSTER_ENTRY) }</th>
                        { for members.iter().map(|m| html! { <th lang="en">{ &m.name }</th> }) }
                    </tr>
                </thead>
                <tbody>
                    for entry in entries.values().rev().take(ENTRIES) {
                        <tr>
                            <td class="numeric">{ entry.index }</td>
                            <td class="numeric">{ entry.term }</td>
                            <td class="wrap" lang="en">{ &entry.summary }</td>
                            for m in members.iter() { <td>{ state(m, entry) }</td> }
                        </tr>
                    }
                </tbody>
            </table>
        </section>
    }
}

/// Lists the processes other than etcd members, with their faults.
pub fn processes(props: &Props) -> Html {
    let t = props.ui.t;
    let list: Vec<_> = props
        .cluster
        .processes
        .iter()
        .filter(|p| !props.cluster.members.iter().any(|m| m.name == p.name))
        .collect();
    if list.is_empty() {
        return Html::default();
    }
    html! {
        <section class="section wide" aria-label={t.s(msg::PROCESSES_TITLE)}>
            <h3>{ t.s(msg::PROCESSES_TITLE) }</h3>
            <table class="table">
                <tbody>
                    { for list.into_iter().map(|p| {
                let name = || p.name.clone();
                let button = |fault, key| html! {
                    <button class="button small" onclick={faults::on_click([fault])}>{ t.s(key) }</button>
                };
                html! {
                    <tr>
                        <td lang="en"><b>{ &p.name }</b></td>
                        <td>{ t.s(terms::process_state(p.state)) }</td>
                        <td class="wrap label">{ consequences::of_process(t, &props.cluster, &p.name) }</td>
                        <td class="numeric">
                            if !p.alive {
                                { button(Fault::Restart { process: name() }, msg::FAULT_RESTART) }
                            } else if p.paused {
                                { button(Fault::Resume { process: name() }, msg::FAULT_RESUME) }
                            } else {
                                { button(Fault::Pause { process: name() }, msg::FAULT_PAUSE) }
                                { " " }
                                { button(Fault::Crash { process: name() }, msg::FAULT_CRASH) }
                            }
                        </td>
                    </tr>
                }
            }) }
                </tbody>
            </table>
            <p class="label">{ t.s(msg::PROCESSES_HINT) }</p>
        </section>
    }
}
