//! The bar that selects one of several API servers, crashes or suspends it, and flags where they disagree.

use i18n::{Msg, msg, say, terms};
use protocol::query::{ApiServer, ProcessState, TracedRequest};
use protocol::{Fault, ViewKind};
use yew::prelude::*;

use crate::state::page::ClusterIntent;
use crate::state::ptr::Ptr;
use crate::state::session::Session;
use crate::state::view::{View, ViewAction};
use crate::ui::{Seg, Ui};

/// Whether what a view shows or does depends on the selected API server.
fn depends_on_server(kind: ViewKind) -> bool {
    use ViewKind::*;
    match kind {
        Overview | Keys | Bytes | Cache | Encryption => true,
        Changes | Raft | Storage | Metrics | Sizing => false,
    }
}

/// Renders the bar, if the cluster has several API servers and the view depends on which is selected.
pub fn bar(ui: &Ui, session: &Session, view: &View, requests: Ptr<Vec<TracedRequest>>) -> Html {
    let (t, kind, all) = (ui.t, view.view_kind, &session.cluster.apiservers);
    let applies = ui.server.several && depends_on_server(kind);
    let Some(selected) = all.get(ui.server.index).filter(|_| applies) else { return Html::default() };
    let state = |server: &ApiServer| t.s(terms::process_state(server.process.state));
    let option = |(index, server): (usize, &ApiServer)| match server.process.state == ProcessState::Ready {
        true => AttrValue::from((index + 1).to_string()),
        false => format!("{} {}", index + 1, state(server)).into(),
    };
    let options: Vec<_> = all.iter().enumerate().map(option).collect();
    let chooser = ui.clone();
    let process = || selected.process.name.clone();
    let fault = |name: &str, label: Msg, fault: Fault| {
        html! {
            <button class="button small" data-fault={name.to_owned()} onclick={ui.on(fault)}>
                { t.s(label) }
            </button>
        }
    };
    html! {
        <div class="api-servers">
            <b class="part-api">{ t.s(msg::SERVERS_ONE) }</b>
            <Seg
                label={t.s(msg::SERVERS_ONE)}
                {options}
                chosen={ui.server.index}
                choose={move |index| chooser.dispatch(ClusterIntent::SelectServer(index, requests.clone()))}
            />
            <code class="label" lang="en">{ &selected.url }</code>
            if !selected.process.alive {
                { fault("restart", msg::FAULT_RESTART, Fault::Restart { process: process() }) }
            } else {
                if selected.process.paused {
                    { fault("resume", msg::FAULT_RESUME, Fault::Resume { process: process() }) }
                } else {
                    { fault("pause", msg::FAULT_PAUSE, Fault::Pause { process: process() }) }
                }
                { fault("crash", msg::FAULT_CRASH, Fault::Crash { process: process() }) }
            }
            if !ui.in_incident() {
                <span class="disagreements" role="status">{ disagreements(ui, all) }</span>
            }
        </div>
    }
}

/// Renders a link to the view that explains each disagreement.
fn disagreements(ui: &Ui, all: &[ApiServer]) -> Html {
    let t = ui.t;
    let lagging: Vec<_> =
        all.iter().enumerate().filter_map(|(i, server)| Some((i, server.lagging_caches.first()?))).collect();
    let lag = lagging.first().map(|&(index, resource)| {
        let onclick = ui.on(ClusterIntent::OpenCache(index, resource.clone()));
        let numbers: Vec<_> = lagging.iter().map(|(index, _)| (index + 1).to_string()).collect();
        html! {
            <button class="link" data-cell="cache-lags" {onclick}>
                { say!(t, msg::SERVERS_LAGS, servers = numbers.join(", ")) }
            </button>
        }
    });
    html! {
        <>
            if ui.server.encryption_differs {
                <button
                    class="link"
                    data-cell="encryption-differs"
                    onclick={ui.on(ViewAction::Show(ViewKind::Encryption))}
                >
                    { t.s(msg::SERVERS_DIFFER) }
                </button>
            }
            { lag }
        </>
    }
}
