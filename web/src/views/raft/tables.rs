//! The Table tool: members, log entries, messages and the other processes.

use std::collections::BTreeMap;

use predict::entry_state::EntryState;
use protocol::Fault;
use protocol::query::{Entry, Member, RaftRole};
use yew::prelude::*;

use super::Props;
use crate::state::views::raft::{Selected, consequences};
use i18n::raft_messages::{delivery_text, describe};
use i18n::{msg, num, terms};

/// The number of log entries listed.
const ENTRIES: usize = 8;

/// Lists the members, with their state.
pub fn members(props: &Props) -> Html {
    let t = props.ui.t;
    let row = |m: &Member| {
        let role = t.s(i18n::raft::exact_role(&props.cluster, m));
        let vote =
            props.cluster.members.iter().find(|peer| peer.id == m.vote).map_or("–", |peer| &peer.name);
        let (select, is_selected) =
            (props.select(Selected::Member(m.name.clone())), props.is_selected(&m.name));
        html! {
            <tr data-member={m.name.clone()} class={is_selected.then_some("selected-row")}>
                <td lang="en">
                    <button class="link strong" aria-pressed={is_selected.to_string()} onclick={select}>
                        { &m.name }
                    </button>
                </td>
                <td>{ role }</td>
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
        </section>
    }
}

/// Lists the newest entries. Conflicting entries at one index have a row each.
pub fn entries(props: &Props) -> Html {
    let (t, members) = (props.ui.t, &props.cluster.members);
    let entries: BTreeMap<_, _> =
        members.iter().flat_map(|m| &m.log).map(|e| ((e.index, e.term), e)).collect();
    let state = |m: &Member, entry: &Entry| {
        let replica = props.replication.replica(&m.name);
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

/// Lists the latest messages, newest first.
pub fn messages(props: &Props) -> Html {
    let (t, m) = (props.ui.t, &props.messages);
    html! {
        <section class="section wide">
            <h3>{ t.s(msg::NET_TITLE) }</h3>
            <table class="table">
                <thead>
                    <tr>
                        <th>{ t.s(msg::NET_SENT) }</th>
                        <th>{ t.s(msg::LINKS_FROM) }</th>
                        <th>{ t.s(msg::LINKS_TO) }</th>
                        <th>{ t.s(msg::NET_MESSAGE) }</th>
                        <th class="numeric">{ t.s(msg::TREE_BYTES) }</th>
                        <th>{ t.s(msg::NET_DELIVERY) }</th>
                    </tr>
                </thead>
                <tbody>
                    for x in m.list.iter().rev() {
                        <tr>
                            <td class="mono">{ format!("{:.6}", x.sent as f64 / 1e9) }</td>
                            <td lang="en">{ &x.from }</td>
                            <td lang="en">{ &x.to }</td>
                            <td>{ describe(t, x) }</td>
                            <td class="numeric">{ num(x.size) }</td>
                            <td>{ delivery_text(t, x, m.now) }</td>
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
                let button = |fault: Fault, key| html! {
                    <button class="button small" onclick={props.ui.on(fault)}>{ t.s(key) }</button>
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
