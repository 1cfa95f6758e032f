//! The Cluster panel's table of processes, and its summary of encryption at rest.

use protocol::query::{Cluster, Member, RaftRole};
use yew::prelude::*;

use super::turn_on_encryption::TurnOnEncryption;
use crate::ui::Ui;
use i18n::{T, num};

/// Returns the locale key of a role's name.
pub fn role_key(role: RaftRole) -> &'static str {
    match role {
        RaftRole::Follower => "role.follower",
        RaftRole::Leader => "role.leader",
        RaftRole::Candidate | RaftRole::PreCandidate => "role.candidate",
        RaftRole::Learner => "role.learner",
        RaftRole::Stopped => "role.stopped",
    }
}

/// Renders the state of every process, and which resources are encrypted.
pub fn processes(ui: &Ui, cluster: &Cluster, paused: bool) -> Html {
    let t = ui.t;
    let is_member = |name: &str| cluster.members.iter().any(|m| m.name == name);
    html! {
        <>
            <h3>{ t.s("processes.title") }</h3>
            <table class="tbl processes">
                <thead>
                    <tr>
                        <th>{ t.s("start.process") }</th>
                        <th>{ t.s("start.state") }</th>
                        <th class="r">{ t.s("start.revision") }</th>
                        <th class="r">{ t.s("cluster.data") }</th>
                    </tr>
                </thead>
                <tbody>
                    { for cluster.members.iter().map(|m| member(t, m)) }
                    for p in cluster.processes.iter().filter(|p| !is_member(&p.name)) {
                        <tr>
                            <td lang="en">{ &p.name }</td>
                            <td colspan="3">{ t.f(&format!("process.{}", p.state), &[]) }</td>
                        </tr>
                    }
                </tbody>
            </table>
            { encryption(ui, cluster, paused) }
        </>
    }
}

fn member(t: T, m: &Member) -> Html {
    let term = (m.role == RaftRole::Leader).then(|| t.f("cluster.term", &[("n", m.term.to_string())]));
    let running = m.role != RaftRole::Stopped;
    html! {
        <tr>
            <td lang="en">
                { format!("etcd {}", m.name) }
                <div class="mono lab">{ format!("{:x}", m.id) }</div>
            </td>
            <td>{ t.s(role_key(m.role)) }{ term }</td>
            <td class="r">{ running.then(|| num(m.revision)) }</td>
            <td class="r">{ running.then(|| i18n::size(m.db_size)) }</td>
        </tr>
    }
}

fn encryption(ui: &Ui, cluster: &Cluster, paused: bool) -> Html {
    let t = ui.t;
    let rest =
        if cluster.encryption.is_empty() { t.s("encryption.everything") } else { t.s("encryption.rest") };
    // Only a running server has a configuration in force.
    if cluster.apiservers.get(ui.server.index).is_none_or(|server| !server.process.alive) {
        return Html::default();
    }
    let has_wildcard = cluster.encryption.iter().any(|(resource, _)| resource == "*.*");
    html! {
        <>
            <h3>{ t.s("encryption.title") }</h3>
            <dl class="facts">
                for (resource, prefix) in &cluster.encryption {
                    <div>
                        <dt lang="en">{ resource }</dt>
                        if prefix.is_empty() {
                            <dd>{ t.s("encryption.plain") }</dd>
                        } else {
                            <dd class="mono" lang="en">{ prefix }</dd>
                        }
                    </div>
                }
                if !has_wildcard { <div><dt>{ rest }</dt><dd>{ t.s("encryption.plain") }</dd></div> }
            </dl>
            <TurnOnEncryption ui={ui.clone()} resource="secrets" {paused} />
        </>
    }
}
