//! Members, processes and links, and what works now. The Cluster panel and every view use them.

mod apiservers;
mod availability;

pub(crate) use apiservers::cache_replicas;

use self::availability::seconds;
use crate::views::raft::state::{MAX_LOG_ENTRIES, StoppedMembers, entry};
use cluster::{ApiServerSupervisor, RosterEntry, Slot, World};
use protocol::query::{
    Cluster, Link, Member, Outage, OutageCause, Process, ProcessState, RaftRole, Setting, Standing, Startup,
};
use raft::StateRole;
use trace::{ClusterEvent, ClusterEventKind, Shutdown};

fn row(process: &sim::Process, ready: bool) -> Process {
    let state = match (process.alive(), process.paused()) {
        (false, _) if process.has_crashed() => ProcessState::Crashed,
        (false, _) => ProcessState::Stopped,
        (true, true) => ProcessState::Paused,
        (true, false) if ready => ProcessState::Ready,
        (true, false) => ProcessState::Starting,
    };
    Process {
        name: process.name().to_owned(),
        alive: process.alive(),
        paused: process.paused(),
        state,
        restart_in: None,
    }
}

/// Returns the prefix that each configured resource is written with, such as `k8s:enc:aescbc:v1:key1:`.
fn writing_providers(server: &apiserver::ApiServer) -> Vec<(String, String)> {
    let transformers = server.transformers();
    transformers.entries().map(|(resource, t)| (resource.to_string(), t.write_prefix())).collect()
}

/// Decides whether a restart would bring a stopped member back.
fn startup(world: &World, entry: &RosterEntry) -> Startup {
    let pod = world.static_pod(&entry.name);
    let Some(slot) = entry.slot.as_ref().filter(|_| pod.is_none_or(|pod| pod.has_manifest())) else {
        return Startup::Impossible;
    };
    if slot.etcd.process(slot.index).alive() || pod.is_some_and(|pod| pod.is_restarting()) {
        return Startup::Underway;
    }
    let is_intact = matches!(entry.standing, Standing::Voter | Standing::Learner)
        && slot.ids().1 == entry.id
        && slot.etcd.exit_reason(slot.index).is_none()
        && !crate::source::has_dropped_a_running_member(world, slot)
        && pod.is_none_or(|pod| pod.starts_as_before() && !world.is_wal_removed(slot.index));
    if is_intact { Startup::Possible } else { Startup::Doubtful }
}

/// Adds a member and its process. `on_disk` is its state while it is stopped.
fn add_member(out: &mut Cluster, world: &World, listed: &RosterEntry, on_disk: Option<&Member>) {
    let (name, id, standing, slot) = (listed.name.clone(), listed.id, listed.standing, listed.slot.as_ref());
    let client_url = slot.map(Slot::client_url).unwrap_or_default();
    let status = slot.and_then(|slot| slot.etcd.status(slot.index, MAX_LOG_ENTRIES));
    out.processes.extend(slot.map(|slot| row(&slot.etcd.process(slot.index), status.is_some())));
    let shutdown = slot.and_then(|slot| slot.etcd.shutdown(slot.index));
    let Some(s) = status else {
        let (startup, role, on_disk) =
            (startup(world, listed), RaftRole::Stopped, on_disk.cloned().unwrap_or_default());
        return out.members.push(Member {
            name,
            id,
            client_url,
            standing,
            startup,
            shutdown,
            role,
            ..on_disk
        });
    };
    let role = match s.role {
        _ if !s.alive => RaftRole::Stopped,
        _ if s.is_learner => RaftRole::Learner,
        StateRole::Follower => RaftRole::Follower,
        StateRole::Candidate => RaftRole::Candidate,
        StateRole::PreCandidate => RaftRole::PreCandidate,
        StateRole::Leader => RaftRole::Leader,
    };
    out.elected = out.elected.max(s.elected_in);
    out.members.push(Member {
        name,
        id,
        client_url,
        standing,
        startup: Startup::Possible,
        shutdown,
        role,
        term: s.term,
        vote: s.vote,
        first_index: s.first_index,
        last_index: s.last_index,
        commit: s.commit,
        applied: s.applied,
        revision: s.revision.max(0) as u64,
        db_size: s.db_size.0,
        log: s.log.iter().map(entry).collect(),
    });
}

/// Reports running members that belong to different clusters, under the name of one in the smallest.
fn cluster_id_mismatch(world: &World) -> Option<Outage> {
    let clusters = crate::source::separate_clusters(world);
    let (_, smallest) = clusters.first()?;
    let is_forced = crate::source::is_forced_apart(world);
    Some(Outage {
        process: smallest[0].clone(),
        cause: OutageCause::ClusterIdMismatch { clusters, is_forced },
    })
}

fn latest_change(sim: &sim::Sim, cluster: &Cluster) -> Option<(u64, ClusterEvent)> {
    // The exit of a leader that has handed over is less important than who took over.
    let has_handed_over = |name: &str| {
        let member = cluster.members.iter().find(|m| m.name == name);
        member.is_some_and(|m| matches!(m.shutdown, Some(Shutdown::Finished { successor: Some(_) })))
    };
    let processes = cluster.processes.iter().filter(|process| !has_handed_over(&process.name));
    let changes = processes.filter_map(|process| sim.latest_change(&process.name));
    changes.max_by_key(|(event, _)| *event).filter(|(_, change)| {
        !matches!(change.kind, ClusterEventKind::BecameLeader(_))
            || cluster.leader().is_some_and(|leader| leader.name == change.process)
    })
}

/// Describes the cluster.
pub fn cluster(world: &World, selected: Option<&ApiServerSupervisor>, stopped: &StoppedMembers) -> Cluster {
    let (sim, roster) = (world.sim(), world.roster());
    let mut out = Cluster {
        configuration_of: roster.according_to,
        source: crate::source::of(world),
        profile: world.config().profile,
        elects_leaders: world.config().elects_leaders(),
        hosts: world.hosts(),
        safeguards: sim.safeguards(),
        ..Cluster::default()
    };
    for entry in &roster.entries {
        let wal = entry.slot.as_ref().and_then(|slot| stopped.wals.get(&slot.name()));
        add_member(&mut out, world, entry, wal.map(|wal| &wal.member));
    }
    out.apiservers = apiservers::apiservers(world);
    out.processes.extend(out.apiservers.iter().map(|server| server.process.clone()));
    out.processes.extend(world.kms_plugin().map(|plugin| row(plugin.process(), true)));
    if let Some(controllers) = world.controllers() {
        let all = controllers.names().into_iter().filter_map(|n| controllers.process(&n));
        out.processes.extend(all.map(|p| row(&p, true)));
    }
    out.latest_change = latest_change(sim, &out);
    out.encryption = selected.and_then(|server| server.with_server(writing_providers)).unwrap_or_default();
    for pod in world.static_pods() {
        for setting in pod.not_modelled() {
            let setting = Setting { program: pod.program().into(), flag: setting.flag, value: setting.value };
            if !out.not_modelled.contains(&setting) {
                out.not_modelled.push(setting);
            }
        }
        // The manifest of a member that the cluster does not have is not missing.
        let is_listed = out.processes.iter().any(|process| process.name == pod.name());
        let is_expected = is_listed || pod.has_manifest();
        // A lost Lease needs no repair of the Pod, and is reported with what works now.
        let causes = pod.outages().into_iter().filter(|_| is_expected && !world.has_lost_lease(pod.name()));
        out.outages.extend(causes.map(|cause| Outage { process: pod.name().to_owned(), cause }));
    }
    let stale = world.apiservers().iter().filter(|server| crate::source::has_missed_restore(world, server));
    let stale =
        stale.map(|server| Outage { process: server.instance().name(), cause: OutageCause::MissedRestore });
    // A restart helps only once etcd has the right data.
    out.outages.extend(cluster_id_mismatch(world));
    if out.outages.is_empty() {
        out.outages.extend(stale);
    }
    let names: Vec<String> = out.members.iter().map(|m| m.name.clone()).collect();
    let latency = sim::latency::PEER_LINK.as_nanos() as u64;
    for from in &names {
        for to in names.iter().filter(|t| *t != from) {
            let link = sim.net().link(from, to);
            let delay = link.delay.as_nanos() as u64;
            out.links.push(Link {
                from: from.clone(),
                to: to.clone(),
                cut: link.cut,
                latency: latency + delay,
                delay,
                loss: (link.loss / 1000) as u16,
            });
        }
    }
    for process in out.processes.iter_mut().filter(|process| !process.alive) {
        process.restart_in = world.static_pod(&process.name).and_then(|pod| pod.restart_in()).map(seconds);
    }
    out.availability = availability::of(world, &out, selected);
    out
}
