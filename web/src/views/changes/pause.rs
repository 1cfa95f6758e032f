//! Pauses and resumes the scheduler, the controller manager and the kubelets, and says who is not acting.

use protocol::Fault;
use protocol::explanation::changes::Changes;
use protocol::query::{Cluster, Process};
use yew::prelude::*;

use crate::components::popover::{MenuHandle, use_menu};
use crate::state::frame::parts::Tool;
use crate::state::ptr::Ptr;
use crate::state::views::raft::consequences::of_process;
use crate::ui::{Icon, Ui, icon};
use i18n::{T, msg, say};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    /// The processes that can be paused here.
    pub names: Vec<String>,
}

fn listed<'a>(cluster: &'a Cluster, names: &'a [String]) -> impl Iterator<Item = &'a Process> {
    cluster
        .processes
        .iter()
        .filter(|process| names.contains(&process.name) && !cluster.lacks_manifest(&process.name))
}

/// Returns the fault that pauses a process or lets it run again, and its label.
fn toggle(t: T, Process { name, alive, paused, .. }: &Process) -> (Fault, String) {
    let process = name.clone();
    let (fault, key) = match (alive, paused) {
        (false, _) => (Fault::Restart { process }, msg::CHANGES_RESTART),
        (_, true) => (Fault::Resume { process }, msg::CHANGES_RESUME),
        _ => (Fault::Pause { process }, msg::CHANGES_PAUSE_ONE),
    };
    (fault, say!(t, key, name))
}

#[component(PauseMenu)]
pub fn pause_menu(Props { ui, cluster, names }: &Props) -> Html {
    let MenuHandle { root, button, open, close, onkeydown } = use_menu(".pause-menu button");
    let item = |process: &Process| {
        let ((fault, label), close, ui) = (toggle(ui.t, process), close.clone(), ui.clone());
        let onclick = move |_| {
            close.emit(());
            ui.dispatch(fault.clone());
        };
        html! { <li><button data-menu={process.name.clone()} {onclick}>{ label }</button></li> }
    };
    let label = html! { <>{ ui.t.s(msg::CHANGES_PAUSE) }{ icon(Icon::ChevronDown) }</> };
    html! {
        if !names.is_empty() {
            <div class="menu pause-menu" ref={root} {onkeydown}>
                { button.render("button small", "pause-menu", label) }
                if open { <ul class="menu-items">{ for listed(cluster, names).map(item) }</ul> }
            </div>
        }
    }
}

/// Renders a bar while processes are paused or stopped. It names the events that they have not received.
pub fn stopped(ui: &Ui, cluster: &Cluster, changes: &Changes) -> Html {
    let t = ui.t;
    let is_waiting = |p: &Process| changes.waiting.iter().any(|waiting| waiting.process == p.name);
    let is_idle =
        |p: &&Process| is_waiting(p) || (p.paused || !p.alive) && changes.components.contains(&p.name);
    let idle: Vec<_> = cluster.processes.iter().filter(is_idle).collect();
    let line = |process: &&Process| {
        let (fault, label) = match cluster.host_of(&process.name).filter(|host| !host.running) {
            Some(host) => (Fault::StartHost { host: host.name.clone() }, t.s(msg::HOST_START).into()),
            None => toggle(t, process),
        };
        let onclick = ui.on(fault).reform(|_| crate::dom::focus("[data-do=pause-menu]"));
        html! {
            <p>
                <b>{ i18n::changes::idle(t, changes, &process.name, process.alive) }</b>
                if ui.parts.offers(Tool::Faults) && !cluster.lacks_manifest(&process.name) {
                    <button class="link" data-do="resume-process" {onclick}>{ label }</button>
                }
            </p>
        }
    };
    let kubelets = idle.iter().filter(|process| changes.kubelets.contains(&process.name));
    let mut notes: Vec<_> = kubelets.map(|process| of_process(t, cluster, &process.name)).collect();
    notes.dedup();
    html! {
        if !idle.is_empty() {
            <div class="stopped" role="status">
                { for idle.iter().map(line) }
                for note in notes { <p class="label">{ note }</p> }
            </div>
        }
    }
}
