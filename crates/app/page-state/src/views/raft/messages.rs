//! The messages that are in flight or held, and the title of their list.

use i18n::{T, msg};
use protocol::query::raft::{Delivery, Message};

use crate::session::Session;

/// The number of recent messages that are searched for those in flight.
pub const SEARCHED: u16 = 512;

/// Returns the messages that have not arrived, newest first. While time runs, only held ones last long enough to list.
pub fn pending<'a>(session: &'a Session, recent: &'a [Message]) -> Vec<&'a Message> {
    let now = session.progress.now;
    let in_flight = |m: &&Message| matches!(m.delivery, Delivery::Arrives(at) if (m.sent..at).contains(&now));
    let recent = recent.iter().filter(|_| !session.in_real_time());
    let mut list: Vec<&Message> = recent.filter(in_flight).chain(&session.messages.held).collect();
    list.sort_by_key(|m| std::cmp::Reverse(m.id));
    list.dedup_by_key(|m| m.id);
    list
}

/// Returns the list's title, with the number of pending messages if it is known.
pub fn title(t: T, session: &Session, recent: &[Message]) -> String {
    let count = pending(session, recent).len();
    if session.in_real_time() && count == 0 {
        return t.s(msg::NET_TITLE).into();
    }
    // Messages older than those searched can still be on a slow link.
    let slowest = session.cluster.links.iter().map(|link| link.latency).max().unwrap_or(0);
    let partial = session.in_real_time()
        || recent.len() == usize::from(SEARCHED) && recent[0].sent + slowest > session.progress.now;
    format!("{} ({count}{})", t.s(msg::NET_TITLE), if partial { "+" } else { "" })
}

#[cfg(test)]
mod tests {
    use protocol::query::raft::Messages;
    use protocol::{Mode, RunProgress};

    use super::*;
    use crate::Ptr;
    use i18n::Lang;

    #[test]
    fn messages_are_pending_until_they_arrive() {
        let message = |id, sent, delivery| Message { id, sent, delivery, ..Message::default() };
        let held = message(2, 4, Delivery::Held);
        let recent = vec![
            message(1, 3, Delivery::Arrives(10)),
            held.clone(),
            message(3, 5, Delivery::Lost),
            message(4, 10, Delivery::Arrives(11)),
        ];
        let mut session = Session {
            progress: RunProgress { now: 10, mode: Mode::Paused, ..RunProgress::default() },
            messages: Ptr::new(Messages { held: vec![held], ..Messages::default() }),
            ..Session::default()
        };
        assert_eq!(pending(&session, &recent).iter().map(|m| m.id).collect::<Vec<_>>(), [4, 2]);
        assert_eq!(title(T(Lang::En), &session, &recent), "Messages (2)");
        session.progress.mode = Mode::RealTime { speed: 1000 };
        assert_eq!(title(T(Lang::En), &session, &recent), "Messages (1+)");
    }
}
