//! Decides what works now, from the state of each process on a request's way. It sends no request.
//!
//! ```text
//!   scheduling, controllers ─▶ writes ─────┬─▶ API server ─▶ its connections ─▶ a quorum ─▶ alarms
//!                      consistent reads ───┘
//!                      reads from the cache ─▶ API server
//! ```
//!
//! Each check returns the first obstacle on that way as an error. A certain failure is looked for before a doubt.

mod daemons;
mod nodes;
mod pods;
mod requests;

use cluster::{ApiServerSupervisor, World};
use controllers::Daemon;
use kube_client::Informer;
use predict::network::Network;
use protocol::query::availability::{Availability, Capability, Reason, Verdict, Wait, Works};
use protocol::query::{Cluster, ProcessState};
use sim::{Duration, Time};

/// The reason why something works, or the verdict against it.
type Check = Result<Reason, Verdict>;

struct Situation<'a> {
    world: &'a World,
    network: Network<'a>,
}

/// Judges requests to the `selected` API server. `cluster` is the rest of the same query's result.
pub(super) fn of(world: &World, cluster: &Cluster, selected: Option<&ApiServerSupervisor>) -> Availability {
    let holds = &crate::views::raft::hold_rules(world);
    let situation = Situation { world, network: Network { cluster, holds } };
    let mut checks = vec![
        (Capability::Writes, situation.writes(selected)),
        (Capability::ConsistentReads, situation.consistent_reads(selected)),
    ];
    let (nodes, others) = situation.nodes(checks[0].1.is_ok());
    if let Some(server) = selected {
        // The components connect to the first server that listens.
        let writes =
            situation.writes(world.apiservers().iter().find(|server| server.process().alive()).or(selected));
        let controllers = situation.daemon(Daemon::Manager, &writes);
        let controllers = controllers.and_then(|reason| situation.require_admitted_pods().map(|()| reason));
        checks.extend([
            (Capability::CachedReads, situation.cached_reads(server)),
            (Capability::Scheduling, situation.daemon(Daemon::Scheduler, &writes)),
            (Capability::Controllers, controllers),
        ]);
    }
    let verdict = |check: Check| {
        check.map_or_else(|verdict| verdict, |reason| Verdict { works: Works::Yes, reason, wait: None })
    };
    Availability {
        rows: checks.into_iter().map(|(row, check)| (row, verdict(check))).collect(),
        nodes,
        others,
    }
}

/// Rounds up to whole seconds.
pub(super) fn seconds(duration: Duration) -> u64 {
    duration.as_secs() + u64::from(duration.subsec_nanos() > 0)
}

fn no(reason: Reason) -> Verdict {
    Verdict { works: Works::No, reason, wait: None }
}

fn uncertain(reason: Reason) -> Verdict {
    Verdict { works: Works::Uncertain, reason, wait: None }
}

/// Fails with an uncertain verdict if `is_doubtful`.
fn doubt(is_doubtful: bool, reason: Reason) -> Result<(), Verdict> {
    if is_doubtful { Err(uncertain(reason)) } else { Ok(()) }
}

impl Situation<'_> {
    /// Describes a timer, unless it has run out.
    fn until(&self, wait: Wait, end: Time) -> Option<(Wait, u64)> {
        Some((wait, seconds(end.since(self.world.sim().now())))).filter(|(_, left)| *left > 0)
    }

    fn restart_of(&self, name: &str) -> Option<(Wait, u64)> {
        let process = self.network.cluster.processes.iter().find(|process| process.name == name)?;
        Some((Wait::Restart(name.into()), process.restart_in?))
    }

    fn state_of(&self, name: &str) -> Option<ProcessState> {
        self.network
            .cluster
            .processes
            .iter()
            .find(|process| process.name == name)
            .map(|process| process.state)
    }

    /// Fails if a process is stopping, stopped or paused, or does not exist.
    fn require_running(&self, name: &str) -> Result<(), Verdict> {
        let reason = match self.state_of(name) {
            Some(ProcessState::Starting | ProcessState::Ready) => return Ok(()),
            Some(ProcessState::Stopped | ProcessState::Crashed) if self.world.has_lost_lease(name) => {
                Reason::LeaseLost(name.into())
            }
            Some(ProcessState::Stopped | ProcessState::Crashed)
                if self.network.cluster.lacks_manifest(name) =>
            {
                Reason::NoManifest(name.into())
            }
            Some(ProcessState::Stopped | ProcessState::Crashed) => Reason::Stopped(name.into()),
            Some(ProcessState::Stopping) => return Err(uncertain(Reason::ShuttingDown(name.into()))),
            Some(ProcessState::Paused) => Reason::Paused(name.into()),
            None => Reason::Off,
        };
        Err(Verdict { wait: self.restart_of(name), ..no(reason) })
    }

    /// Reports whether an informer has data from before a restore, which its watch will not correct.
    fn has_missed_restore(&self, informer: &Informer) -> bool {
        informer.seen().is_some_and(|seen| crate::source::has_left(self.world, seen))
    }

    /// Reports whether the user holds every request at a stage, other than those that `is_harmless`.
    fn is_held(&self, is_harmless: impl Fn(trace::Stage) -> bool) -> bool {
        self.world
            .sim()
            .trace()
            .holds()
            .iter()
            .any(|hold| hold.trace.is_none() && !hold.stage.is_some_and(&is_harmless))
    }
}
