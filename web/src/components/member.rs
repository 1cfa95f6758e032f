//! A member of etcd, which is the same row in every picture. Selecting it offers its faults.

use i18n::msg;
use predict::network::Network;
use protocol::query::raft::HoldRule;
use protocol::query::{Cluster, Member};
use yew::prelude::*;

use super::popover::use_floating_menu;
use crate::state::components::member::{MemberLook, MemberState};
use crate::state::page::ClusterIntent;
use crate::state::ptr::Ptr;
use crate::state::views::raft::consequences;
use crate::state::views::raft::faults::MemberAction;
use crate::ui::{Icon, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    /// The Raft messages that are held back, which changes what a fault would do.
    pub holds: Vec<HoldRule>,
    /// It may be of the past. The faults are those of the cluster's member with its name, if there is one.
    pub member: MemberLook,
    /// What the row has at its right.
    #[prop_or_default]
    pub children: Html,
}

/// Returns the class of a row, and the icon beside its caption.
pub fn state_class(state: MemberState) -> (Option<&'static str>, Option<Icon>) {
    match state {
        MemberState::Leader => (Some("leads"), Some(Icon::Crown)),
        MemberState::Down => (Some("down"), Some(Icon::X)),
        MemberState::Plain | MemberState::Other => (None, None),
    }
}

/// Fills the width and the height of its parent.
#[component(MemberRow)]
pub fn member_row(Props { ui, cluster, holds, member, children }: &Props) -> Html {
    let (menu, pointed) = (use_floating_menu(), use_state_eq(|| None));
    let (name, caption) = (&member.name, ui.t.s(member.caption));
    let (state, sign) = state_class(member.state);
    let class = if member.state == MemberState::Plain { "visually-hidden" } else { "member-caption" };
    let title = html! {
        <>
            <b lang="en">{ name }</b>
            { " " }
            <span {class} title={caption}><span class="cut">{ caption }</span>{ sign.map(icon) }</span>
        </>
    };
    html! {
        <div class={classes!("member", state)} data-member={name.clone()}>
            if let Some(m) = cluster.members.iter().find(|m| m.name == *name) {
                { menu.0.button.clone().render("member-name", "member", title) }
                { menu.render(name, || faults(ui, Network { cluster, holds }, m, &pointed, &menu.0.close)) }
            } else {
                <span class="member-name">{ title }</span>
            }
            { children.clone() }
        </div>
    }
}

/// Renders a member's present state, its faults, and what the one under the pointer or with the focus would do.
fn faults(
    ui: &Ui,
    network: Network,
    m: &Member,
    pointed: &UseStateHandle<Option<MemberAction>>,
    close: &Callback<()>,
) -> Html {
    let (t, faults) = (ui.t, Faults { ui, network, member: m, pointed });
    html! {
        <>
            <p class="label">
                <b lang="en">{ &m.name }</b>
                { " · " }
                { t.s(i18n::raft::caption(network.cluster, m)) }
                if let Some(host) = network.cluster.host_of(&m.name) {
                    { format!(" · {} {}", t.s(msg::HOST_ONE), host.name) }
                }
            </p>
            if let Some(obstacle) = consequences::obstacle(t, network.cluster, m, !ui.parts.headline) {
                <p class="err">{ obstacle }</p>
            }
            { faults.buttons(&MemberAction::available(network, m), "", close) }
            { faults.previews(None) }
        </>
    }
}

/// A member's faults, and what each would do.
pub struct Faults<'a> {
    pub ui: &'a Ui,
    pub network: Network<'a>,
    pub member: &'a Member,
    /// The one that was last under the pointer, or had the focus.
    pub pointed: &'a UseStateHandle<Option<MemberAction>>,
}

impl Faults<'_> {
    /// Renders a button for each of `actions`, which also calls `pressed`.
    pub fn buttons(&self, actions: &[MemberAction], class: &'static str, pressed: &Callback<()>) -> Html {
        let button = |&action: &MemberAction| {
            let (hover, focus) = (self.pointed.setter(), self.pointed.setter());
            let (session, name, pressed) =
                (self.ui.dispatcher.clone(), self.member.name.clone(), pressed.clone());
            let onclick = move |_| {
                pressed.emit(());
                session.dispatch(ClusterIntent::Member(name.clone(), action));
            };
            html! {
                <button
                    key={action.slot()}
                    {class}
                    data-fault={action.name()}
                    disabled={!action.is_enabled(self.network, self.member)}
                    aria-describedby={format!("if-{}", action.name())}
                    {onclick}
                    onpointerenter={move |_| hover.set(Some(action))}
                    onfocus={move |_| focus.set(Some(action))}
                >
                    { self.ui.t.s(action.label_key()) }
                </button>
            }
        };
        actions.iter().map(button).collect()
    }

    /// Renders the previews, of which that of the pointed fault is visible, or else that of `default`.
    pub fn previews(&self, default: Option<MemberAction>) -> Html {
        let actions = MemberAction::available(self.network, self.member);
        let current = self.pointed.filter(|action| actions.contains(action)).or(default);
        let preview = |&action: &MemberAction| {
            let (condition, consequence) =
                consequences::of_action(self.ui.t, self.network, self.member, action);
            html! {
                <p
                    id={format!("if-{}", action.name())}
                    class={(current == Some(action)).then_some("current")}
                >
                    <b>{ condition }</b>
                    { " " }
                    { consequence }
                </p>
            }
        };
        html! { <div class="label member-previews">{ for actions.iter().map(preview) }</div> }
    }
}
