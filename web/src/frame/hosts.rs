//! The hosts of the cluster, with the processes that fail together and the effect of stopping each host.

use predict::network::Network;
use protocol::Fault;
use protocol::query::raft::Messages;
use protocol::query::{Cluster, Host};
use yew::prelude::*;

use crate::state::views::raft::consequences;
use crate::ui::Ui;
use i18n::{T, msg};

/// Returns the label and the fault that stop a running host or start a stopped one.
pub fn toggle(t: T, host: &Host) -> (&'static str, Fault) {
    match (host.running, host.name.clone()) {
        (true, host) => (t.s(msg::HOST_STOP), Fault::StopHost { host }),
        (false, host) => (t.s(msg::HOST_START), Fault::StartHost { host }),
    }
}

/// Renders the hosts, if the cluster has a topology.
pub fn hosts(ui: &Ui, cluster: &Cluster, messages: &Messages) -> Html {
    let t = ui.t;
    if cluster.hosts.is_empty() {
        return Html::default();
    }
    let row = |host: &Host| {
        let (label, fault) = toggle(t, host);
        let preview = match host.running {
            true => consequences::of_host(t, Network { cluster, holds: &messages.rules }, host),
            false => t.s(msg::HOST_STOPPED).to_owned(),
        };
        let id = format!("host-preview-{}", host.name);
        html! {
            <li data-host={host.name.clone()}>
                <span lang="en">
                    <b class={(!host.running).then_some("down")}>{ &host.name }</b>
                    { " " }
                    { host.processes.join(", ") }
                </span>
                <button
                    class="button small"
                    aria-label={format!("{label}: {}", host.name)}
                    aria-describedby={id.clone()}
                    onclick={ui.on(fault)}
                >
                    { label }
                </button>
                <span class="label" {id}>{ preview }</span>
            </li>
        }
    };
    html! {
        <>
            <h3>{ t.s(msg::HOST_TITLE) }</h3>
            <ul class="hosts">{ for cluster.hosts.iter().map(row) }</ul>
            if cluster.members.len() > 1 && !cluster.apiservers.is_empty() {
                <p class="label">{ t.s(msg::HOST_ALL_MEMBERS) }</p>
            }
        </>
    }
}
