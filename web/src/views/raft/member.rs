//! The detail of a member: its faults with a preview of their consequences, its links, and its state.

use i18n::{T, msg, num, say};
use protocol::query::{Member, RaftRole};
use yew::prelude::*;

use super::links::Links;
use super::{Props, detail_panel};
use crate::components::member::Faults;
use crate::state::frame::parts::Tool;
use crate::state::views::raft::consequences;
use crate::state::views::raft::faults::MemberAction;

#[component(MemberDetail)]
pub fn member_detail(props: &Props) -> Html {
    let (ui, network, pointed) = (&props.ui, props.network(), use_state_eq(|| None));
    let Some(m) = props.cluster.members.iter().find(|m| props.is_selected(&m.name)) else {
        return Html::default();
    };
    let faults =
        ui.parts.offers(Tool::Faults).then_some(Faults { ui, network, member: m, pointed: &pointed });
    let quick = MemberAction::quick(network, m);
    let mut actions = MemberAction::available(network, m);
    // Its row has that button. Reconnect takes the place of Isolate, under the pointer and with the focus.
    actions.retain(|action| props.panel.is_some() || Some(*action) != quick);
    actions.sort_by_key(|action| !matches!(action, MemberAction::Isolate | MemberAction::Reconnect));
    let buttons = faults.as_ref().map(|faults| faults.buttons(&actions, "button small", &Callback::noop()));
    let body = html! {
        <>
            if let Some(obstacle) = consequences::obstacle(ui.t, &props.cluster, m, !ui.parts.headline) {
                <p class="err">{ obstacle }</p>
            }
            if let Some(faults) = faults {
                { faults.previews(quick) }
                <Links
                    ui={ui.clone()}
                    cluster={props.cluster.clone()}
                    messages={props.messages.clone()}
                    member={m.name.clone()}
                />
            }
            { facts(ui.t, m) }
        </>
    };
    let role = ui.t.s(i18n::raft::exact_role(&props.cluster, m));
    detail_panel("member", &m.name, role.into(), html! { <div class="raft-faults">{ buttons }</div> }, body)
}

/// Renders a member's log indexes, revision and ID.
fn facts(t: T, m: &Member) -> Html {
    let (last, commit, is_stopped) = (num(m.last_index), num(m.commit), m.role == RaftRole::Stopped);
    let log = if is_stopped {
        say!(t, msg::RAFT_MEMBER_ON_DISK, commit, last)
    } else {
        say!(t, msg::RAFT_MEMBER_INDEXES, applied = num(m.applied), commit, last)
    };
    html! {
        <dl class="raft-facts">
            <div><dt>{ t.s(msg::RAFT_MEMBER_LOG) }</dt><dd>{ log }</dd></div>
            if !is_stopped {
                <div>
                    <dt>{ t.s(msg::RAFT_MEMBER_REVISION) }</dt>
                    <dd data-cell="member-revision">{ num(m.revision) }</dd>
                </div>
            }
            <div>
                <dt>{ t.s(msg::MEMBER_ID) }</dt>
                <dd class="mono">{ format!("{:x}", m.id) }</dd>
            </div>
        </dl>
    }
}
