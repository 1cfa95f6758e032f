//! The cluster's status: the one line in the top bar that says whether it runs and what is wrong.

use i18n::{Msg, T, cluster_events, msg, num, say};
use protocol::Mode;
use protocol::query::availability::{Capability, Reason, Works};
use protocol::query::{Cluster, DataSource};

use crate::learn::Guidance;
use crate::session::{Lifecycle, Session};

/// How long a fault or an election is reported, in virtual nanoseconds.
const RECENT: u64 = 10_000_000_000;

/// How much attention the cluster needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Health {
    /// The page does not know, or leaves it to the learner to find out.
    Unknown,
    /// It runs, and everything works.
    Ok,
    /// It is paused, or a request may fail.
    Attention,
    /// Something is down.
    Failure,
}

/// Returns the status, such as "Paused · m3 is down". It names any speed other than that of real time.
pub fn status(t: T, s: &Session) -> (Health, String) {
    let alone = match s.lifecycle {
        _ if s.download.error.is_some() => Some((Health::Failure, msg::NOW_UNLOADED)),
        _ if s.notices.unresponsive.is_some() => Some((Health::Failure, msg::STATUS_UNRESPONSIVE)),
        Lifecycle::Loading => Some((Health::Unknown, msg::NOW_LOADING)),
        Lifecycle::Reopening => Some((Health::Unknown, msg::NOW_RESTORING)),
        Lifecycle::Switching => Some((Health::Unknown, msg::NOW_SWITCHING)),
        Lifecycle::Rewinding { .. } => Some((Health::Attention, msg::NOW_REWINDING)),
        Lifecycle::Ready => None,
    };
    if let Some((health, text)) = alone {
        return (health, t.s(text).into());
    }
    // In an incident, finding out what is wrong is the exercise.
    let is_known = s.guidance() != Guidance::Incident && !s.cluster.availability.rows.is_empty();
    let (health, problem) = problem(t, &s.cluster).filter(|_| is_known).unzip();
    let paused = s.paused().then(|| match &s.cluster.source {
        DataSource::Current(copy) if problem.is_none() => {
            say!(t, msg::STATUS_PAUSED_AT, revision = num(copy.revision))
        }
        _ => t.s(msg::STATUS_PAUSED).into(),
    });
    let rewound = s.is_rewound().then(|| t.s(msg::NOW_PAST).into());
    let parts: Vec<String> = [paused, rewound, problem].into_iter().flatten().collect();
    let (health, text) = match (parts.is_empty(), is_known, s.has_api_server()) {
        (false, ..) => (health.unwrap_or(Health::Attention), parts.join(" · ")),
        (true, false, _) => (Health::Unknown, t.s(msg::STATUS_RUNNING).into()),
        (true, true, false) => (Health::Ok, t.s(msg::STATUS_ONLY_ETCD).into()),
        (true, true, true) => (Health::Ok, t.s(msg::STATUS_OK).into()),
    };
    match s.progress.mode {
        Mode::RealTime { speed } if speed != 1000 => {
            (health, format!("{text} · ×{}", f64::from(speed) / 1000.0))
        }
        _ => (health, text),
    }
}

/// Names what matters most: failing writes, then a process that is down, then anything else.
fn problem(t: T, cluster: &Cluster) -> Option<(Health, String)> {
    let writes = cluster.availability.of(Capability::Writes)?;
    let down: Vec<_> = cluster.processes.iter().filter(|p| !p.alive || p.paused).collect();
    let (health, text) = match (writes.works, &writes.reason, down.as_slice()) {
        (_, Reason::NoQuorum { .. }, _) => (Health::Failure, msg::STATUS_NO_QUORUM),
        (_, Reason::Election, _) => (Health::Failure, msg::STATUS_NO_LEADER),
        (Works::No, ..) => (Health::Failure, msg::STATUS_WRITES_FAIL),
        // The controller manager and the scheduler may be down because of that.
        (_, Reason::CutOff(process), _) => {
            let health = if down.is_empty() { Health::Attention } else { Health::Failure };
            return Some((health, say!(t, msg::STATUS_CUT_OFF, process)));
        }
        (.., [one]) => {
            let text = if one.alive { msg::STATUS_SUSPENDED } else { msg::STATUS_DOWN };
            return Some((Health::Failure, say!(t, text, process = one.name)));
        }
        (.., [_, _, ..]) => {
            return Some((Health::Failure, say!(t, msg::STATUS_SEVERAL_DOWN, n = down.len())));
        }
        (Works::Uncertain, ..) => (Health::Attention, msg::STATUS_WRITES_MAY_FAIL),
        _ => (Health::Attention, warning(cluster)?),
    };
    Some((health, t.s(text).into()))
}

/// Names what is wrong although writes succeed and every process runs.
fn warning(cluster: &Cluster) -> Option<Msg> {
    let availability = &cluster.availability;
    let first_failure = availability.failures().next().map(|verdict| &verdict.reason);
    let has_cut_link = cluster.links.iter().any(|link| link.cut);
    let has_stale_cache =
        availability.of(Capability::CachedReads).is_some_and(|v| v.reason == Reason::StaleCache);
    if let Some(Reason::PodsRefused { .. }) = first_failure {
        Some(msg::STATUS_PODS_REFUSED)
    } else if let Some(Reason::PodsAwaitRetry(_)) = first_failure {
        Some(msg::STATUS_PODS_AWAIT_RETRY)
    } else if availability.is_degraded() {
        Some(msg::WORKS_DEGRADED)
    } else if has_cut_link {
        Some(msg::STATUS_LINK_CUT)
    } else {
        has_stale_cache.then_some(msg::STATUS_STALE_CACHE)
    }
}

/// Describes a recent fault or election and an election in progress, and names the processes that are down.
pub fn news(t: T, s: &Session) -> Option<String> {
    // What happened while the cluster was starting is no news.
    let recent = s.cluster.latest_change.as_ref().filter(|(event, change)| {
        *event >= s.timeline.first && s.progress.now.saturating_sub(change.time) < RECENT
    });
    let election = i18n::raft::election(t, s.network());
    let down = i18n::availability::several_down(t, &s.cluster.processes);
    let parts: Vec<_> = recent
        .map(|(_, change)| cluster_events::sentence(t, change))
        .into_iter()
        .chain(election)
        .chain(down)
        .collect();
    (!parts.is_empty() && s.guidance() != Guidance::Incident).then(|| parts.join(" · "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ptr::Ptr;
    use protocol::RunProgress;
    use protocol::query::availability::Verdict;
    use protocol::query::{ApiServer, Process, StoreCopy};
    use protocol::worker::Unresponsive;

    const QUORUM: Reason = Reason::Quorum { reached: 2, voters: 3 };
    const RUNNING: Mode = Mode::RealTime { speed: 1000 };

    fn session(mode: Mode, works: Works, reason: Reason, down: &[&str]) -> Session {
        let process =
            |name: &str| Process { name: name.into(), alive: !down.contains(&name), ..Process::default() };
        let mut cluster = Cluster {
            processes: ["m1", "m2", "m3"].map(process).into(),
            apiservers: vec![ApiServer::default()],
            source: DataSource::Current(StoreCopy { member: "m1".into(), revision: 7 }),
            ..Cluster::default()
        };
        cluster.availability.rows = vec![(Capability::Writes, Verdict { works, reason, wait: None })];
        let progress = RunProgress { mode, ..RunProgress::default() };
        Session { lifecycle: Lifecycle::Ready, progress, cluster: Ptr::new(cluster), ..Session::default() }
    }

    #[test]
    fn the_status_names_the_pause_and_the_worst_problem() {
        use {Health::*, Works::*};
        for (mode, works, reason, down, health, text) in [
            (RUNNING, Yes, QUORUM, &[][..], Ok, "Everything works"),
            (Mode::RealTime { speed: 100 }, Yes, QUORUM, &[], Ok, "Everything works · ×0.1"),
            (Mode::Paused, Yes, QUORUM, &[], Attention, "Paused at revision 7"),
            (Mode::Paused, Yes, QUORUM, &["m3"], Failure, "Paused · m3 is down"),
            (RUNNING, Uncertain, Reason::Election, &["m1"], Failure, "No leader"),
            (RUNNING, No, Reason::NoSpace, &[], Failure, "Writes fail"),
            (RUNNING, Uncertain, Reason::Slow, &[], Attention, "Writes may fail"),
            (RUNNING, Uncertain, Reason::CutOff("m3".into()), &[], Attention, "Requests to m3 time out"),
            (RUNNING, Yes, QUORUM, &["m2", "m3"], Failure, "2 processes are down"),
        ] {
            assert_eq!(status(T::default(), &session(mode, works, reason, down)), (health, text.into()));
        }
    }

    #[test]
    fn a_change_is_news_for_ten_seconds_unless_it_was_part_of_the_start() {
        let news_at = |event, seconds: u64| {
            let mut s = session(RUNNING, Works::Yes, QUORUM, &[]);
            let kind = trace::ClusterEventKind::Restarted;
            let change = trace::ClusterEvent { time: 0, process: "m1".into(), kind, log_line: String::new() };
            s.cluster = Ptr::new(Cluster { latest_change: Some((event, change)), ..(*s.cluster).clone() });
            (s.timeline.first, s.progress.now) = (100, seconds * 1_000_000_000);
            news(T::default(), &s)
        };
        assert_eq!(news_at(100, 9).as_deref(), Some("m1 has restarted"));
        assert_eq!([news_at(100, 10), news_at(99, 0)], [None, None]);
    }

    #[test]
    fn what_is_not_known_is_no_all_clear() {
        let mut s = session(RUNNING, Works::Yes, QUORUM, &[]);
        let mut cluster = (*s.cluster).clone();
        let stale = Verdict { works: Works::Yes, reason: Reason::StaleCache, wait: None };
        cluster.availability.rows.push((Capability::CachedReads, stale));
        s.cluster = Ptr::new(cluster.clone());
        assert_eq!(status(T::default(), &s), (Health::Attention, "Cache may be stale".into()));
        let reason = Reason::PodsRefused { owner: Default::default(), message: String::new() };
        let refused = Verdict { works: Works::Uncertain, reason, wait: None };
        cluster.availability.rows.push((Capability::Controllers, refused));
        s.cluster = Ptr::new(cluster);
        assert_eq!(status(T::default(), &s), (Health::Attention, "Pods cannot be created".into()));
        s.cluster = Ptr::default();
        assert_eq!(status(T::default(), &s), (Health::Unknown, "Running".into()));
        s.notices.unresponsive = Some(Unresponsive { kind: s.kind, has_unstored_work: false });
        assert_eq!(status(T::default(), &s), (Health::Failure, "Not responding".into()));
    }
}
