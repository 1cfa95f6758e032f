//! The introduction and the list of processes, shown until a request is followed.

use protocol::query::{Cluster, Member, RaftRole};
use yew::prelude::*;

use crate::actions::open;
use crate::components::glossary::Prose;
use crate::state::Ptr;
use crate::state::view::{ViewAction, ViewKind};
use crate::ui::Ui;
use i18n::num;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
}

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

#[component(Start)]
pub fn start(props: &Props) -> Html {
    let t = props.ui.t;
    let view = props.ui.view.clone();
    let configure =
        Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Show(ViewKind::Encryption)));
    let term = |m: &Member| match m.role {
        RaftRole::Leader => t.f("start.term", &[("n", m.term.to_string())]),
        _ => String::new(),
    };
    let is_member = |name: &str| props.cluster.members.iter().any(|m| m.name == name);
    let unencrypted = if props.cluster.encryption.is_empty() {
        t.s("encryption.everything")
    } else {
        t.s("encryption.rest")
    };
    html! {
        <div class="start scroll" tabindex="0" role="group" aria-label={t.s("start.label")}>
            <div class="intro">
                <h2>{ t.s("start.title") }</h2>
                <p><Prose ui={props.ui.clone()} text={t.s("start.text")} /></p>
            </div>
            <div class="sec wide">
                <h3>{ t.s("start.running") }</h3>
                <table class="tbl">
                    <thead>
                        <tr>
                            <th>{ t.s("start.process") }</th>
                            <th>{ t.s("start.state") }</th>
                            <th class="r">{ t.s("start.revision") }</th>
                            <th class="r">{ t.s("start.data") }</th>
                        </tr>
                    </thead>
                    <tbody>
                        for p in props.cluster.processes.iter().filter(|p| !is_member(&p.name)) {
                            <tr>
                                <td lang="en"><b>{ &p.name }</b></td>
                                <td>{ t.f(&format!("process.{}", p.state), &[]) }</td>
                                <td />
                                <td />
                            </tr>
                        }
                        for m in &props.cluster.members {
                            <tr>
                                <td lang="en">
                                    <b>{ format!("etcd {}", m.name) }</b>
                                    { " " }
                                    <span class="mono dimtext member-id">{ format!("{:x}", m.id) }</span>
                                </td>
                                <td>{ t.s(role_key(m.role)) }{ term(m) }</td>
                                if m.role == RaftRole::Stopped {
                                    <td />
                                    <td />
                                } else {
                                    <td class="r">{ num(m.revision) }</td>
                                    <td class="r">{ t.f("kilobytes", &[("n", num(m.db_size / 1000))]) }</td>
                                }
                            </tr>
                        }
                    </tbody>
                </table>
            </div>
            <div class="sec wide">
                <h3>{ t.s("encryption.title") }</h3>
                <dl class="facts">
                    { for props.cluster.encryption.iter().map(|(resource, provider)| html! {
                        <div><dt lang="en">{ resource }</dt><dd lang="en">{ provider }</dd></div>
                    }) }
                    <div><dt>{ unencrypted }</dt><dd>{ t.s("encryption.plain") }</dd></div>
                </dl>
                <button class="l" onclick={configure}>
                    { t.s(if props.cluster.encryption.is_empty() { "encryption.open" } else { "encryption.config" }) }
                </button>
            </div>
            <div class="sec wide">
                <h3>{ t.s("start.other") }</h3>
                <ul class="plain">
                    { for open::samples().map(|(name, key)| {
                        let ui = props.ui.clone();
                        let onclick = Callback::from(move |_| open::open(&ui, name));
                        html! {
                            <li class="row"><button class="l" lang="en" {onclick}>{ name }</button>
                                <span class="sp" /><span class="lab">{ t.f(key, &[]) }</span></li>
                        }
                    }) }
                </ul>
            </div>
            <p class="lab pad">{ t.s("start.honest") }</p>
        </div>
    }
}
