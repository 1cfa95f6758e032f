//! The newest message on each link of the topology.

use protocol::query::Member;
use protocol::query::raft::{Delivery, Message};
use yew::prelude::*;

use super::topology::at;
use super::{Props, term_color};
use crate::components::motion::travel;
use crate::state::views::raft::layout::{Point, Space, along, text_width};
use i18n::raft_messages::just_sent;

/// While time runs, a delivered message stays on its link for this long, in virtual ns: just over a heartbeat interval.
const RECENT: u64 = 120_000_000;

/// Returns a message's type, with the index of the last entry that it carries or acknowledges.
fn label(message: &Message) -> String {
    match message.kind.as_str() {
        "MsgApp" if message.entries > 0 => format!("MsgApp {}", message.index + u64::from(message.entries)),
        "MsgAppResp" if !message.reject => format!("MsgAppResp {}", message.index),
        kind if message.reject => format!("{kind} ✕"),
        kind => kind.to_string(),
    }
}

/// Renders one message per link. A label without room shrinks to its arrow or is omitted. While paused, the selected or
/// newest has priority.
pub fn traffic(props: &Props, members: &[(&Member, Point)], mut space: Space) -> Html {
    let (now, paused, font) = (props.messages.now, props.paused, f64::from(props.size.font));
    let find = |name: &str| members.iter().find(|(m, _)| m.name == name);
    let sent = just_sent(&props.replication.messages, now);
    let current: Vec<&Message> = props.message.as_ref().map_or(sent, |selected| vec![selected]);
    let (mut links, mut starts) = (Vec::new(), Vec::new());
    let packet = |message: &Message| {
        let (&(sender, from), &(receiver, to)) = find(&message.from).zip(find(&message.to))?;
        // A response follows within microseconds, so while time runs it would hide every request.
        let readable = !paused && !message.kind.ends_with("Resp");
        let (state, mark) = match message.delivery {
            Delivery::Arrives(at) if at > now && paused => ("in-flight", ""),
            Delivery::Arrives(at)
                if at + RECENT > now && readable && !props.network().is_cut(sender, receiver) =>
            {
                ("", "")
            }
            Delivery::Held => ("held", "❙❙ "),
            Delivery::Lost | Delivery::Dropped if paused && message.sent == now => ("lost", "✕ "),
            _ => return None,
        };
        if links.contains(&(to, from)) || links.contains(&(from, to)) {
            return None;
        }
        let text = format!("{mark}{}", label(message));
        // Padding, border and arrow take 33 px, and 2 px separate neighbours.
        let (width, height) = (text_width(&text, font - 2.0) + 35.0, font + 8.0);
        let label = space.take(along(from, to, width, height)).map(|place| (place, Some(text)));
        let label = label.or_else(|| {
            space
                .take(along(from, to, height, height).filter(|_| !state.is_empty()))
                .map(|place| (place, None))
        });
        links.push((from, to));
        let (dx, dy) = (to.0 - from.0, to.1 - from.1);
        if props.arriving.as_ref().is_some_and(|moving| moving.frame().messages.contains(message)) {
            let start = label.map_or(from, |(place, _)| place.centre);
            starts.push((message.id, start));
            return None;
        }
        let is_current = paused && current.iter().any(|m| m.id == message.id);
        Some(html! {
            <div
                key={format!("{}-{}", message.from, message.to)}
                class={classes!("packet", state, is_current.then_some("current"))}
                style={term_color(message.term)}
            >
                if let Some((place, text)) = label {
                    <b class={text.is_none().then_some("heading-only")} style={at(place.centre)} lang="en">
                        { text }
                        <i class="heading" style={format!("rotate:{:.2}rad", dy.atan2(dx))} />
                    </b>
                }
            </div>
        })
    };
    let mut messages: Vec<&Message> = props.replication.messages.iter().rev().collect();
    if paused {
        messages.retain(|message| current.iter().all(|m| m.id != message.id));
        messages.splice(..0, current.iter().copied());
    } else {
        // A fixed order keeps the labels still.
        messages.sort_by_key(|message| (&message.from, &message.to));
    }
    let labels: Html = messages.into_iter().filter_map(packet).collect();
    // A message continues from where its label was.
    let token = |message: &Message| {
        let (&(_, from), &(_, to)) = find(&message.from).zip(find(&message.to))?;
        let start = starts.iter().find(|(id, _)| *id == message.id).map_or(from, |(_, start)| *start);
        Some(html! {
            <b class="token" lang="en" style={term_color(message.term) + &travel(&[start, to])}>
                { label(message) }
            </b>
        })
    };
    let tokens = props
        .arriving
        .as_ref()
        .map(|moving| moving.stage(moving.frame().messages.iter().filter_map(token).collect()));
    html! { <>{ labels }{ tokens }</> }
}
