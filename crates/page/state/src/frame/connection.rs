//! How the cluster in the tab appears to the real programs that connect to it.

use i18n::{Msg, T, msg, say};
use protocol::external::process_name;
use protocol::query::Cluster;
use protocol::socket::RelayInfo;

use crate::session::Session;

const SECOND: u64 = 1_000_000_000;
/// How long the page delays a program's watches, in seconds. That is enough to type a second command.
pub const WATCH_DELAY: u64 = 10;
/// A smaller difference between the cluster's clock and the date is not reported, in seconds.
const TOLERANCE: u64 = 10;

/// What a real program would notice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// Its requests are served.
    Serving,
    /// The same, but timestamps are this many seconds old.
    Behind(u64),
    /// The same, but timestamps are this many seconds in the future.
    Ahead(u64),
    /// Its requests wait until the cluster runs.
    Paused,
    /// They wait until the cluster is back in the present, and an input closes its connections.
    Rewound,
    /// It cannot connect.
    Disconnected,
}

/// Returns the virtual time in ns that corresponds to a `date` in seconds since the Unix epoch.
pub fn virtual_time(relay: &RelayInfo, date: u64) -> u64 {
    date.saturating_sub(relay.start_date.into()) * SECOND
}

/// Returns by how many seconds the watches of a process are delayed at present, if they are.
pub fn watch_delay(cluster: &Cluster, process: &str) -> Option<u64> {
    let program = cluster.programs.iter().find(|program| process_name(&program.name) == process)?;
    (program.watch_delay > 0).then_some(program.watch_delay / SECOND)
}

impl Status {
    /// Returns the status at a `date` in seconds since the Unix epoch.
    pub fn of(session: &Session, date: u64) -> Status {
        let Some(relay) = &session.relay else { return Status::Disconnected };
        let (now, due) = (session.progress.now, virtual_time(relay, date));
        match now.abs_diff(due) / SECOND {
            _ if session.is_rewound() => Status::Rewound,
            _ if !session.in_real_time() => Status::Paused,
            ..TOLERANCE => Status::Serving,
            seconds if now < due => Status::Behind(seconds),
            seconds => Status::Ahead(seconds),
        }
    }

    /// Describes the status.
    pub fn sentence(self, t: T) -> String {
        match self {
            Status::Serving => t.s(msg::CONNECTION_SERVING).into(),
            Status::Behind(seconds) => say!(t, msg::CONNECTION_BEHIND, n = seconds),
            Status::Ahead(seconds) => say!(t, msg::CONNECTION_AHEAD, n = seconds),
            Status::Paused => t.s(msg::CONNECTION_PAUSED).into(),
            Status::Rewound => t.s(msg::CONNECTION_REWOUND).into(),
            Status::Disconnected => t.s(msg::CONNECTION_CLOSED).into(),
        }
    }

    /// Returns the locale key of the button that brings the cluster to the present date, if it is not there.
    pub fn remedy(self) -> Option<Msg> {
        match self {
            Status::Behind(_) => Some(msg::CONNECTION_CATCH_UP),
            Status::Paused | Status::Rewound => Some(msg::CONNECTION_RESUME),
            Status::Serving | Status::Ahead(_) | Status::Disconnected => None,
        }
    }
}

#[test]
fn the_status_follows_the_clock() {
    let mut session = Session::default();
    assert_eq!(Status::of(&session, 1000), Status::Disconnected);
    session.relay = Some(RelayInfo { setup: String::new(), start_date: 1000 });
    assert_eq!(Status::of(&session, 1000), Status::Paused);
    (session.progress.mode, session.progress.now) = (protocol::Mode::RealTime { speed: 1000 }, 60 * SECOND);
    assert_eq!(
        [1020, 1069, 1070].map(|date| Status::of(&session, date)),
        [Status::Ahead(40), Status::Serving, Status::Behind(10)]
    );
    session.timeline.newest = 1;
    assert_eq!(Status::of(&session, 1060), Status::Rewound);
}

#[test]
fn only_the_process_of_a_delayed_program_has_a_delay() {
    let program =
        |(name, watch_delay): (&str, u64)| protocol::query::Program { name: name.into(), watch_delay };
    let cluster =
        Cluster { programs: [("Helm", 10 * SECOND), ("k9s", 0)].map(program).into(), ..Cluster::default() };
    assert_eq!(
        ["external Helm", "external k9s", "Helm"].map(|p| watch_delay(&cluster, p)),
        [Some(10), None, None]
    );
}
