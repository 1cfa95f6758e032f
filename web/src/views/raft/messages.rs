//! The detail of a message, and of those that are held, which can be delivered, dropped or duplicated.

use crate::ui::Ui;
use i18n::raft_messages::{broadcast, describe, reason, refusal};
use i18n::{Msg, msg, say};
use protocol::Fault;
use protocol::query::raft::{Meaning, Message};
use yew::prelude::*;

use super::{Props, detail_panel};
use crate::state::frame::parts::Tool;

/// The maximum number of held messages listed.
const HELD: usize = 6;

/// Explains a message. There is at least one copy.
pub fn detail(props: &Props, copies: &[&Message]) -> Html {
    let (t, message) = (props.ui.t, copies[copies.len() - 1]);
    let refusals: Vec<_> = copies.iter().filter_map(|copy| refusal(t, copy)).collect();
    let sentences: Vec<_> = refusals.iter().map(String::as_str).chain([reason(t, message)]).collect();
    let is_held =
        |held: &&Message| props.ui.parts.offers(Tool::Faults) && copies.iter().any(|copy| copy.id == held.id);
    let body = html! {
        <>
            <p>{ t.join(&sentences) }</p>
            <>{ for props.messages.held.iter().filter(is_held).map(|held| held_message(&props.ui, held)) }</>
        </>
    };
    let upstream = html! { <code class="label cut">{ describe(t, message) }</code> };
    let name = i18n::raft_messages::label(t, message, props.write_index());
    detail_panel("message", &name, broadcast(t, copies).into(), upstream, body)
}

/// Lists the oldest of the held messages.
pub fn held(props: &Props) -> Html {
    let (t, held) = (props.ui.t, &props.messages.held);
    let body = html! {
        <>
            <>{ for held.iter().take(HELD).map(|message| held_message(&props.ui, message)) }</>
            if held.len() > HELD { <p class="label">{ say!(t, msg::CACHE_MORE, n = held.len() - HELD) }</p> }
            <p class="label">{ t.s(msg::NET_DUPLICATE_HINT) }</p>
        </>
    };
    detail_panel("held", t.s(msg::RAFT_HELD_TITLE), Html::default(), Html::default(), body)
}

/// Renders a held message with its actions.
fn held_message(ui: &Ui, m: &Message) -> Html {
    let (t, from, to) = (ui.t, &m.from, &m.to);
    let then = match m.meaning() {
        Meaning::Append => say!(t, msg::THEN_APPEND, from, to),
        Meaning::Commit => say!(t, msg::THEN_COMMIT, to),
        Meaning::Heartbeat => say!(t, msg::THEN_HEARTBEAT, to),
        Meaning::Acknowledge => say!(t, msg::RAFT_HELD_APPEND_RESPONSE, from, to),
        Meaning::HeartbeatResponse => say!(t, msg::RAFT_HELD_HEARTBEAT_RESPONSE, from, to),
        Meaning::Campaign { .. } | Meaning::Grant { .. } | Meaning::Refuse { .. } => {
            t.s(msg::THEN_VOTE).into()
        }
        _ => say!(t, msg::THEN_OTHER, from),
    };
    let button = |name: &'static str, label: Msg, fault: Fault| {
        html! { <button class="button small" data-do={name} onclick={ui.on(fault)}>{ t.s(label) }</button> }
    };
    html! {
        <div class="held-message">
            <span>
                <b class="mono" lang="en">{ format!("{} → {}", m.from, m.to) }</b>
                { " " }
                { describe(t, m) }
                <br />
                <span class="label">{ then }</span>
            </span>
            { button("deliver", msg::NET_DELIVER, Fault::Deliver { message: m.id }) }
            { button("drop", msg::NET_DROP, Fault::Drop { message: m.id }) }
            { button("duplicate", msg::NET_DUPLICATE, Fault::Duplicate { message: m.id }) }
        </div>
    }
}
