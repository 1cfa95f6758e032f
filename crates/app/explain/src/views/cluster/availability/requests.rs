//! Whether writes and reads succeed. `server` is `None` if only etcd runs.

use super::{Check, Situation, doubt, no, uncertain};
use apiserver::ApiServer;
use cluster::{ApiServerSupervisor, Slot};
use etcd_client::Connection;
use predict::network::{Outlook, Transfer};
use protocol::query::availability::{Reason, Verdict, Wait};
use protocol::query::{Member, ProcessState, RaftRole, Standing};
use sim::Duration;
use trace::Stage;
use wire::etcdserverpb::AlarmType;

/// From this delay of a link or a sync on, a round trip is no longer well within the election timeout.
const SLOW: Duration = Duration::from_millis(250);

impl Situation<'_> {
    pub(super) fn writes(&self, server: Option<&ApiServerSupervisor>) -> Check {
        let (reason, members) = self.route(server)?;
        if reason == Reason::Held {
            return Err(no(reason));
        }
        if self.etcd_has(|slot| slot.etcd.has_alarm(slot.index, AlarmType::NoSpace)) {
            return Err(no(Reason::NoSpace));
        }
        self.doubts(server, &members).map(|()| reason)
    }

    pub(super) fn consistent_reads(&self, server: Option<&ApiServerSupervisor>) -> Check {
        let (reason, members) = self.route(server)?;
        self.doubts(server, &members)?;
        if let Some(server) = server {
            // A consistent list comes from the cache too.
            doubt(
                crate::source::has_missed_restore(self.world, server),
                Reason::MissedRestore(server.instance().name()),
            )?;
            caches(server).map_err(|verdict| uncertain(verdict.reason))?;
            let registries = server.with_server(ApiServer::registries).unwrap_or_default();
            let stalled =
                registries.iter().find(|r| r.storage.cacher.as_ref().is_some_and(|cache| cache.is_stalled()));
            if let Some(registry) = stalled {
                return Err(uncertain(Reason::Unreadable(registry.qualified())));
            }
        }
        Ok(reason)
    }

    pub(super) fn cached_reads(&self, server: &ApiServerSupervisor) -> Check {
        self.require_server(server)?;
        if server.with_server(|s| s.registries().iter().all(|r| r.storage.cacher.is_none())) == Some(true) {
            return Err(no(Reason::Off));
        }
        caches(server)?;
        doubt(self.is_held(|stage| stage == Stage::Reflector), Reason::Held)?;
        let is_following = self.consistent_reads(Some(server)).is_ok() && !self.is_held(|_| false);
        Ok(if is_following { Reason::FromMemory } else { Reason::StaleCache })
    }

    fn require_server(&self, server: &ApiServerSupervisor) -> Result<(), Verdict> {
        let process = server.instance().name();
        let other =
            self.network.cluster.apiservers.iter().find(|other| other.process.state == ProcessState::Ready);
        self.require_running(&process).map_err(|verdict| match other {
            Some(other) => {
                Verdict { reason: Reason::OtherServer { process, url: other.url.clone() }, ..verdict }
            }
            None => verdict,
        })
    }

    fn etcd_has(&self, holds: impl Fn(&Slot) -> bool) -> bool {
        self.world.newest_member().is_some_and(|slot| holds(&slot))
    }

    /// Fails if no request can reach a quorum. Returns the state of the quorum, and the members that get requests.
    fn route(&self, server: Option<&ApiServerSupervisor>) -> Result<(Reason, Vec<&Member>), Verdict> {
        let quorum = self.quorum();
        // An API server cannot start without etcd, so a lost quorum is named first.
        if !matches!(quorum, Err(Verdict { reason: Reason::NoQuorum { .. }, .. })) {
            server.iter().try_for_each(|server| self.require_server(server))?;
        }
        let reason = quorum?;
        // A client passes over a learner.
        let members = self.network.cluster.members.iter();
        let mut members: Vec<_> =
            members.filter(|m| m.standing != Standing::Learner && m.role != RaftRole::Stopped).collect();
        if let Some(first) = members.first().filter(|_| members.iter().all(|m| m.is_shutting_down())) {
            return Err(no(Reason::ShuttingDown(first.name.clone())));
        }
        members.retain(|m| !m.is_shutting_down());
        if let Some(server) = server {
            let connections = server.with_server(ApiServer::etcd_connections).unwrap_or_default();
            members.retain(|m| {
                connections.iter().any(|c| matches!(c, Connection::Open(peer) if *peer == m.name))
            });
            if !members.iter().any(|m| self.serves(m)) {
                let retries = connections
                    .iter()
                    .filter_map(|c| if let Connection::Pending(at) = c { Some(*at) } else { None });
                let wait = retries.min().and_then(|at| self.until(Wait::Retry, at));
                return Err(Verdict { wait, ..no(Reason::Disconnected(server.instance().name())) });
            }
        }
        if self.etcd_has(|slot| slot.etcd.has_alarm(slot.index, AlarmType::Corrupt)) {
            return Err(no(Reason::Corrupt));
        }
        Ok((reason, members))
    }

    fn quorum(&self) -> Check {
        let (cluster, voters) = (self.network.cluster, self.network.voters());
        match self.network.outlook() {
            Outlook::Commits { reached, .. } => Ok(Reason::Quorum { reached, voters }),
            Outlook::Split => Err(uncertain(Reason::SeparateClusters)),
            Outlook::Held { .. } => Ok(Reason::Held),
            // A leader that has been removed confirms reads until it exits, a second later.
            Outlook::Election if cluster.members.iter().any(is_removed_leader) => {
                Err(uncertain(Reason::Election))
            }
            Outlook::Election | Outlook::Starting => Err(no(Reason::Election)),
            Outlook::NoQuorum => {
                let wait =
                    cluster.voters().filter_map(|m| self.restart_of(&m.name)).min_by_key(|(_, left)| *left);
                let down = cluster.voters().filter(|m| !self.network.is_running(m));
                let mut down: Vec<_> = down.map(|m| m.name.clone()).collect();
                down.sort();
                let (paused, stopped) =
                    down.into_iter().partition(|name| self.state_of(name) == Some(ProcessState::Paused));
                let reason = Reason::NoQuorum { quorum: cluster.quorum(), voters, stopped, paused };
                Err(Verdict { wait, ..no(reason) })
            }
        }
    }

    fn serves(&self, member: &Member) -> bool {
        self.network.leader_of(member).is_some()
    }

    /// Fails if only some of the requests to these members succeed.
    fn doubts(&self, server: Option<&ApiServerSupervisor>, members: &[&Member]) -> Result<(), Verdict> {
        if let Some(member) = members.iter().find(|m| !self.serves(m)) {
            return Err(uncertain(Reason::CutOff(member.name.clone())));
        }
        doubt(
            !self.network.holds.is_empty() || self.is_held(|stage| stage == Stage::Reflector),
            Reason::Held,
        )?;
        let cluster = self.network.cluster;
        // The quorum may be about to go, or the leader without a successor.
        if let Some(member) = cluster.members.iter().find(|m| m.is_shutting_down()) {
            let lasts = match self.network.outlook_after(&[]) {
                Outlook::Commits { .. } => true,
                Outlook::Election => {
                    matches!(self.network.handover_after(&[]), Some((_, Transfer::Succeeds)))
                }
                Outlook::NoQuorum => return Err(uncertain(Reason::QuorumEnding(member.name.clone()))),
                _ => false,
            };
            doubt(!lasts, Reason::ShuttingDown(member.name.clone()))?;
        }
        let has_slow_link =
            cluster.links.iter().any(|link| link.loss > 0 || Duration::from_nanos(link.delay) >= SLOW);
        let has_slow_disk = members.iter().any(|m| self.world.sim().disk(&m.name).fsync_latency() >= SLOW);
        doubt(has_slow_link || has_slow_disk, Reason::Slow)?;
        doubt(self.etcd_has(|slot| slot.etcd.requires_authentication(slot.index)), Reason::Authentication)?;
        let Some(server) = server else { return Ok(()) };
        let is_plugin_down = self
            .world
            .kms_plugin()
            .is_some_and(|plugin| self.require_running(plugin.process().name()).is_err());
        doubt(is_plugin_down && server.uses_kms(), Reason::Kms)?;
        let name = server.instance().name();
        doubt(self.state_of(&name) != Some(ProcessState::Ready), Reason::NotReady(name))
    }
}

fn is_removed_leader(member: &Member) -> bool {
    (member.role, member.standing) == (RaftRole::Leader, Standing::Removed)
}

/// Fails unless every watch cache of a running server is ready.
fn caches(server: &ApiServerSupervisor) -> Result<(), Verdict> {
    let registries = server.with_server(ApiServer::registries).unwrap_or_default();
    let first = |ready| {
        registries.iter().find(|r| r.storage.cacher.as_ref().is_some_and(|cache| cache.ready() == ready))
    };
    match (first(true), first(false)) {
        (_, None) => Ok(()),
        (Some(_), Some(registry)) => Err(uncertain(Reason::CacheNotReady(registry.qualified()))),
        (None, Some(_)) => Err(no(Reason::CachesLost)),
    }
}
