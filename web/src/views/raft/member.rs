//! The Raft view's detail panel: the state of one member, its faults, and a preview of their consequences.

use protocol::query::network::Network;
use protocol::query::raft::Messages;
use protocol::query::{Cluster, Member, RaftRole, Startup};
use yew::prelude::*;

use super::faults;
use crate::state::Ptr;
use crate::state::views::raft::consequences;
use crate::state::views::raft::faults::Action;
use crate::ui::Ui;
use i18n::{msg, num, say};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub messages: Ptr<Messages>,
    pub selected: Option<String>,
}

/// Returns the selected member, or else the leader of the highest term, or else the first member.
pub fn shown<'a>(cluster: &'a Cluster, selected: Option<&str>) -> Option<&'a Member> {
    let selected = cluster.members.iter().find(|m| Some(m.name.as_str()) == selected);
    selected.or_else(|| cluster.leader()).or(cluster.members.first())
}

#[component(MemberDetail)]
pub fn member_detail(Props { ui, cluster, messages, selected }: &Props) -> Html {
    let t = ui.t;
    let pointed = use_state_eq(|| None::<Action>);
    let Some(m) = shown(cluster, selected.as_deref()) else { return Html::default() };
    let network = Network { cluster, holds: &messages.rules };
    let (reachable, unreachable): (Vec<_>, Vec<_>) =
        network.others(m).partition(|peer| network.reaches(m, peer));
    let names = |members: &[&Member]| members.iter().map(|m| m.name.as_str()).collect::<Vec<_>>().join(", ");
    let actions = Action::available(network, m);
    let previewed = pointed.filter(|action| actions.contains(action)).or(actions.first().copied());
    let preview = previewed.map(|action| consequences::of_action(t, network, m, action));
    let button = |&action: &Action| {
        let (hover, focus) = (pointed.setter(), pointed.setter());
        let disabled = action == Action::Lead && network.transfer_to(m).is_none();
        html! {
            <button
                class="button small"
                {disabled}
                data-action={action.name()}
                aria-describedby="fault-preview"
                onclick={faults::on_click(action.faults(network, m))}
                onpointerenter={move |_| hover.set(Some(action))}
                onfocus={move |_| focus.set(Some(action))}
            >
                { t.s(action.label_key()) }
            </button>
        }
    };
    let (last, commit) = (num(m.last_index), num(m.commit));
    let role = t.s(i18n::raft::caption(cluster, m));
    let stopped = m.role == RaftRole::Stopped;
    let log = if stopped {
        say!(t, msg::RAFT_MEMBER_ON_DISK, commit, last)
    } else {
        say!(t, msg::RAFT_MEMBER_INDEXES, applied = num(m.applied), commit, last)
    };
    html! {
        <div class="member-detail scroll" tabindex="0" role="group" aria-label={m.name.clone()}>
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
            <div class="row wrap">{ for actions.iter().map(button) }</div>
            if let Some((condition, consequence)) = preview {
                <p id="fault-preview"><b>{ condition }</b>{ " " }{ consequence }</p>
            }
            if stopped && m.startup == Startup::Impossible {
                <p>{ t.s(msg::RAFT_MEMBER_UNSTARTABLE) }</p>
            }
        </div>
    }
}
