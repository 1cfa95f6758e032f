//! The messages that are in flight or held, and the details of the selected one.

use protocol::query::MessagesQuery;
use protocol::query::raft::{Delivery, Message, Messages};
use yew::prelude::*;

use crate::query::use_query;
use crate::state::Ptr;
use crate::state::session::Session;
use crate::state::view::ViewAction;
use crate::state::views::raft::RaftAction;
use crate::state::views::raft::messages::{SEARCHED, pending, title};
use crate::ui::Ui;
use i18n::raft_messages::{describe, sentence};
use i18n::{T, duration, msg, num, say};

/// The maximum number of messages listed.
const LISTED: usize = 50;

/// Returns the latest messages including heartbeats, while time is not running.
#[hook]
pub fn use_recent(session: &Session) -> Ptr<Messages> {
    use_query((!session.in_real_time()).then_some(MessagesQuery { count: SEARCHED, heartbeats: true }))
        .found()
        .unwrap_or_default()
}

/// Renders the list. The newest message is expanded unless the selected one is still pending.
pub fn list(ui: &Ui, session: &Session, recent: &[Message], selected: Option<u64>) -> Html {
    let (t, list) = (ui.t, pending(session, recent));
    let expanded = list.iter().find(|m| Some(m.id) == selected).or(list.first()).map(|m| m.id);
    let item = |m: &&Message| {
        let (view, id, open) = (ui.view.clone(), m.id, expanded == Some(m.id));
        let state = match m.delivery {
            Delivery::Arrives(at) => {
                say!(t, msg::RAFT_MESSAGES_ARRIVES, time = duration(at - session.progress.now))
            }
            _ => t.s(msg::NET_HELD).into(),
        };
        html! {
            <li key={id}>
                <button
                    aria-expanded={open.to_string()}
                    onclick={move |_| view.dispatch(ViewAction::Raft(RaftAction::Message(id)))}
                >
                    <b lang="en">{ format!("{} → {}", m.from, m.to) }</b>
                    { " " }
                    <span lang="en">{ &m.kind }</span>
                    { " " }
                    <span class="label">{ state }</span>
                </button>
                if open { { details(t, m) } }
            </li>
        }
    };
    let hint = match list.len() {
        _ if session.cluster.members.len() == 1 => Some(t.s(msg::RAFT_MESSAGES_SINGLE).into()),
        _ if session.in_real_time() => Some(t.s(msg::RAFT_MESSAGES_RUNNING).into()),
        0 => Some(t.s(msg::RAFT_MESSAGES_NONE).into()),
        n => (n > LISTED).then(|| say!(t, msg::CACHE_MORE, n = num((n - LISTED) as u64))),
    };
    html! {
        <div class="message-list">
            <h3>{ title(t, session, recent) }</h3>
            if !list.is_empty() { <ul class="plain">{ for list.iter().take(LISTED).map(item) }</ul> }
            if let Some(hint) = hint { <p class="ink2">{ hint }</p> }
        </div>
    }
}

fn details(t: T, m: &Message) -> Html {
    html! {
        <div class="message-details">
            <p>{ sentence(t, m, m.to.clone()) }</p>
            <p class="label">{ describe(t, m) }{ " · " }{ say!(t, msg::BYTES, n = num(m.size)) }</p>
        </div>
    }
}
