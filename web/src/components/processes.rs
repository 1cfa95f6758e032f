//! The Cluster panel's table of processes, and its summary of encryption at rest.

use protocol::query::{Cluster, Member, Process, RaftRole};
use yew::prelude::*;

use super::turn_on_encryption::TurnOnEncryption;
use crate::ui::Ui;
use i18n::{T, msg, num, say, terms};

/// Renders the state of every process, and which resources are encrypted.
pub fn processes(ui: &Ui, cluster: &Cluster) -> Html {
    let t = ui.t;
    let is_member = |name: &str| cluster.members.iter().any(|m| m.name == name);
    html! {
        <>
            <table class="table processes">
                <thead>
                    <tr>
                        <th>{ t.s(msg::START_PROCESS) }</th>
                        <th>{ t.s(msg::START_STATE) }</th>
                        <th class="numeric">{ t.s(msg::START_REVISION) }</th>
                        <th class="numeric">{ t.s(msg::CLUSTER_DATA) }</th>
                    </tr>
                </thead>
                <tbody>
                    { for cluster.members.iter().map(|m| member(t, cluster, m)) }
                    for p in cluster.processes.iter().filter(|p| !is_member(&p.name)) {
                        <tr>
                            <td lang="en">{ &p.name }</td>
                            <td colspan="3">{ t.s(terms::process_state(p.state)) }{ back_off(t, p) }</td>
                        </tr>
                    }
                </tbody>
            </table>
            { encryption(ui, cluster) }
        </>
    }
}

fn back_off(t: T, process: &Process) -> Html {
    html! {
        if let Some(n) = process.restart_in { <div class="label">{ say!(t, msg::PROCESSES_RESTART, n) }</div> }
    }
}

fn member(t: T, cluster: &Cluster, m: &Member) -> Html {
    let term = (m.role == RaftRole::Leader).then(|| say!(t, msg::CLUSTER_TERM, n = m.term));
    let process = cluster.processes.iter().find(|p| p.name == m.name);
    let running = m.role != RaftRole::Stopped;
    html! {
        <tr>
            <td lang="en">
                { format!("etcd {}", m.name) }
                <div class="mono label">{ format!("{:x}", m.id) }</div>
            </td>
            <td>{ t.s(i18n::raft::caption(cluster, m)) }{ term }{ for process.map(|p| back_off(t, p)) }</td>
            <td class="numeric">{ running.then(|| num(m.revision)) }</td>
            <td class="numeric">{ running.then(|| i18n::size(m.db_size)) }</td>
        </tr>
    }
}

fn encryption(ui: &Ui, cluster: &Cluster) -> Html {
    let t = ui.t;
    let rest = if cluster.encryption.is_empty() {
        t.s(msg::ENCRYPTION_EVERYTHING)
    } else {
        t.s(msg::ENCRYPTION_REST)
    };
    // Only a running server has a configuration in force.
    if cluster.apiservers.get(ui.server.index).is_none_or(|server| !server.process.alive) {
        return Html::default();
    }
    let has_wildcard = cluster.encryption.iter().any(|(resource, _)| resource == "*.*");
    html! {
        <>
            <h3>{ t.s(msg::ENCRYPTION_TITLE) }</h3>
            <dl class="facts">
                for (resource, prefix) in &cluster.encryption {
                    <div>
                        <dt lang="en">{ resource }</dt>
                        if prefix.is_empty() {
                            <dd>{ t.s(msg::ENCRYPTION_PLAIN) }</dd>
                        } else {
                            <dd class="mono" lang="en">{ prefix }</dd>
                        }
                    </div>
                }
                if !has_wildcard { <div><dt>{ rest }</dt><dd>{ t.s(msg::ENCRYPTION_PLAIN) }</dd></div> }
            </dl>
            <TurnOnEncryption ui={ui.clone()} resource="secrets" />
        </>
    }
}
