//! Members, processes and links.

use super::Playground;
use protocol::Event;
use protocol::window::{Cluster, Entry, Link, Member, Process, RaftRole};
use raft::StateRole;

/// Entries of a member's log that are sent.
const LOG: u64 = 40;

fn row(process: &sim::Process, ready: bool) -> Process {
    let state = match (process.alive(), process.paused()) {
        (false, _) => "stopped",
        (true, true) => "paused",
        (true, false) if ready => "ready",
        (true, false) => "starting",
    };
    Process {
        name: process.name().to_owned(),
        alive: process.alive(),
        paused: process.paused(),
        state: state.to_owned(),
    }
}

/// What each resource named in the encryption configuration is written with: `k8s:enc:aescbc:v1:key1:`.
fn writing_providers(server: &apiserver::ApiServer) -> Vec<(String, String)> {
    let seals = server.transformers();
    seals.entries().map(|(resource, t)| (resource.to_string(), t.write_prefix())).collect()
}

fn entry(e: &etcd_server::EntryView) -> Entry {
    Entry { index: e.index, term: e.term, what: e.summary.clone(), size: e.bytes as u32 }
}

impl Playground {
    /// What a member that was stopped will know when it starts again, read from its disk once.
    pub(super) fn note_stopped(&mut self, index: usize) {
        let Some((state, log)) = self.world.cluster().on_disk(index, LOG as usize) else { return };
        let member = Member {
            term: state.term,
            vote: state.vote,
            commit: state.commit,
            first_index: log.first().map_or(0, |e| e.index),
            last_index: log.last().map_or(0, |e| e.index),
            log: log.iter().map(entry).collect(),
            ..Member::default()
        };
        self.stopped.insert(index, member);
    }

    /// A leader gives leadership up within an election timeout, or keeps it and says nothing.
    pub(super) fn look_after_heir(&mut self) {
        let cluster = self.world.cluster();
        let (Some(heir), Some(leader)) = (self.heir, cluster.leader()) else { return };
        let asked = cluster.status(leader, 0).is_some_and(|s| s.lead_transferee == cluster.member_id(heir));
        if leader == heir {
            self.heir = None;
        } else if !asked {
            self.heir = None;
            let process = cluster.process(heir).name().to_owned();
            self.outbox.borrow_mut().push(Event::Stayed { process });
        }
    }

    pub(super) fn cluster(&self) -> Cluster {
        let cluster = self.world.cluster();
        let sim = self.world.sim();
        let mut out = Cluster::default();
        for i in 0..cluster.len() {
            let process = cluster.process(i);
            out.processes.push(row(&process, true));
            let Some(s) = cluster.status(i, LOG) else {
                let gone = Member {
                    name: process.name().to_owned(),
                    id: cluster.member_id(i),
                    role: RaftRole::Stopped,
                    ..self.stopped.get(&i).cloned().unwrap_or_default()
                };
                out.members.push(gone);
                continue;
            };
            let role = match s.role {
                _ if !process.alive() => RaftRole::Stopped,
                StateRole::Follower => RaftRole::Follower,
                StateRole::Candidate => RaftRole::Candidate,
                StateRole::PreCandidate => RaftRole::PreCandidate,
                StateRole::Leader => RaftRole::Leader,
            };
            out.elected = out.elected.max(s.elected_in);
            out.members.push(Member {
                name: s.name,
                id: s.id,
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
        if let Some(plane) = self.world.plane() {
            let ready = plane.with_server(|s| s.ready()).unwrap_or(false);
            out.processes.push(row(plane.process(), ready));
            out.encryption = plane.with_server(writing_providers).unwrap_or_default();
        }
        if let Some(controllers) = self.world.controllers() {
            let all = controllers.names().into_iter().filter_map(|n| controllers.process(&n));
            out.processes.extend(all.map(|p| row(&p, true)));
        }
        let names: Vec<String> = out.members.iter().map(|m| m.name.clone()).collect();
        let latency = sim.latencies().peer_link.as_nanos() as u64;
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
        out
    }
}
