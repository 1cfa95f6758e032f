//! Injects faults, and restarts and joins members as an operator would.
//!
//! A fault is either a request (see `operations.rs`) or a condition that lasts for a while. Conditions overlap, so the
//! state of the processes, disks and links is always derived from all that are in effect.

use crate::{Fault, FaultKind, InjectedFault, Monitor, Reached, Target, Violation};
use collect::CollectTree;
use etcd_server::{Cluster, ClusterConfig, ExitReason, ShutdownSignal};
use sim::{Duration, LinkState, Process, Sim};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use trace::Shutdown;

/// Interval at which new members are started and exits are noticed.
const RECONCILE_INTERVAL: Duration = Duration::from_millis(200);
/// A crash that waits for an append checks this often, and this many times.
const APPEND_POLL: (Duration, u32) = (Duration::from_micros(200), 1000);
/// The share of a delayed link's messages that are reordered, in parts per million.
const REORDERED: u32 = 200_000;

/// The lasting effect of a fault on some members.
enum Condition {
    Down,
    Stopped,
    Paused,
    SlowDisk(Duration),
    /// Affects the links to the `peers` if `outbound` is set, and those from them if `inbound` is.
    Links {
        peers: Vec<usize>,
        outbound: bool,
        inbound: bool,
        state: LinkState,
    },
}

/// Injects faults into a cluster that was started from a [`ClusterConfig`].
pub struct Injector {
    pub(crate) sim: Sim,
    pub(crate) cluster: Cluster,
    pub(crate) monitor: Monitor,
    pub(crate) process: Process,
    /// The peer URL of each slot.
    pub(crate) peer_urls: RefCell<Vec<String>>,
    /// The slots whose removal has been requested. It can commit after the request has failed.
    pub(crate) leaving: RefCell<BTreeSet<usize>>,
    pub(crate) config: ClusterConfig,
    /// Whether it starts and stops the members. Otherwise it only finds them for the clients.
    pub(crate) supervises: bool,
    /// The members and the condition of each fault in effect.
    conditions: RefCell<BTreeMap<usize, (Vec<usize>, Condition)>>,
    injected: RefCell<Vec<InjectedFault>>,
}

impl Injector {
    /// Starts supervising the monitored cluster from `process`. `config` is what the cluster was started with.
    pub fn start(process: &Process, monitor: &Monitor, config: ClusterConfig) -> Rc<Injector> {
        let injector = Rc::new(Injector { config, supervises: true, ..Injector::passive(process, monitor) });
        let this = injector.clone();
        process.spawn(async move {
            loop {
                this.sim.sleep(RECONCILE_INTERVAL).await;
                this.reconcile();
            }
        });
        injector
    }

    /// Creates an injector for a cluster that something else supervises. It must not be given faults.
    pub(crate) fn passive(process: &Process, monitor: &Monitor) -> Injector {
        let cluster = monitor.cluster.clone();
        let peer_url = |slot| cluster.config(slot)?.advertise_peer_urls.first().cloned();
        Injector {
            peer_urls: RefCell::new(
                (0..cluster.len()).map(|slot| peer_url(slot).unwrap_or_default()).collect(),
            ),
            sim: process.sim().clone(),
            cluster,
            monitor: monitor.clone(),
            process: process.clone(),
            leaving: RefCell::default(),
            config: ClusterConfig::default(),
            supervises: false,
            conditions: RefCell::default(),
            injected: RefCell::default(),
        }
    }

    /// Injects `faults`, whose times count from now, and returns when the last has ended.
    pub async fn inject(self: &Rc<Self>, faults: &[Fault]) {
        let spawn =
            |(index, fault): (usize, &Fault)| self.process.spawn(self.clone().run(index, fault.clone()));
        futures::future::join_all(faults.iter().enumerate().map(spawn)).await;
    }

    /// Returns the faults that have ended.
    pub fn injected(&self) -> Vec<InjectedFault> {
        self.injected.borrow().clone()
    }

    /// Returns the slots of the current members, with their IDs and whether they are learners.
    pub fn members(&self) -> BTreeMap<usize, wire::etcdserverpb::Member> {
        let urls = self.peer_urls.borrow();
        let with_slot = |member: wire::etcdserverpb::Member| {
            Some((urls.iter().position(|url| member.peer_urls.contains(url))?, member))
        };
        self.monitor.members().into_iter().filter_map(with_slot).collect_tree()
    }

    fn resolve(&self, target: Target) -> Vec<usize> {
        let mut slots: Vec<usize> = self.members().into_keys().collect();
        let leader = self.cluster.leader();
        slots.sort_by_key(|slot| Some(*slot) != leader);
        match target {
            Target::Member(index) => slots.retain(|slot| *slot == index as usize),
            Target::Leader => slots.truncate(1),
            Target::Follower(n) if slots.len() > 1 => slots = vec![slots[1 + n as usize % (slots.len() - 1)]],
            Target::Follower(_) => slots.clear(),
            Target::LeaderMinority => slots.truncate((slots.len().saturating_sub(1) / 2).max(1)),
            Target::All => {}
        }
        slots
    }

    async fn run(self: Rc<Self>, index: usize, fault: Fault) {
        self.sim.sleep(millis(fault.at_ms)).await;
        let (members, condition) = self.plan(&fault.kind);
        if let (FaultKind::Crash { after_append_us: Some(delay), .. }, Some(first)) =
            (&fault.kind, members.first())
        {
            self.next_append(*first).await;
            self.sim.sleep(Duration::from_micros((*delay).into())).await;
        }
        let start = self.sim.now();
        let end = start + millis(fault.duration_ms);
        let lasts = condition.is_some();
        self.conditions.borrow_mut().extend(condition.map(|condition| (index, (members.clone(), condition))));
        self.reconcile();
        self.request(&fault.kind, &members, end).await;
        if lasts {
            if matches!(fault.kind, FaultKind::Stop { .. }) {
                self.await_shutdown(&members).await;
            }
            self.sim.sleep_until(end).await;
            self.conditions.borrow_mut().remove(&index);
        }
        self.reconcile();
        let injected = InjectedFault { fault: index, members, start: start.0, end: self.sim.now().0 };
        self.injected.borrow_mut().push(injected);
    }

    /// Returns the members that a fault targets now, and the condition that it puts them in.
    fn plan(&self, kind: &FaultKind) -> (Vec<usize>, Option<Condition>) {
        let both_ways = |state| {
            Some(Condition::Links { peers: self.resolve(Target::All), outbound: true, inbound: true, state })
        };
        let (healthy, cut) = (LinkState::default(), LinkState { cut: true, ..LinkState::default() });
        let (target, condition) = match *kind {
            FaultKind::Crash { target, .. } => (target, Some(Condition::Down)),
            FaultKind::Stop { target } => (target, Some(Condition::Stopped)),
            FaultKind::Pause { target } => (target, Some(Condition::Paused)),
            FaultKind::SlowDisk { target, fsync_ms } => (target, Some(Condition::SlowDisk(millis(fsync_ms)))),
            FaultKind::Partition { from, to, one_way } => {
                let (target, other, outbound) =
                    if from == Target::All { (to, from, false) } else { (from, to, true) };
                let (members, mut peers) = (self.resolve(target), self.resolve(other));
                peers.retain(|slot| target == Target::All || !members.contains(slot));
                let (outbound, inbound) = (outbound || !one_way, !outbound || !one_way);
                (target, Some(Condition::Links { peers, outbound, inbound, state: cut }))
            }
            FaultKind::Loss { target, percent } => {
                (target, both_ways(LinkState { loss: percent * 10_000, ..healthy }))
            }
            FaultKind::Duplication { target, percent } => {
                (target, both_ways(LinkState { duplicate: percent * 10_000, ..healthy }))
            }
            FaultKind::Delay { target, delay_ms } => {
                (target, both_ways(LinkState { delay: millis(delay_ms), reorder: REORDERED, ..healthy }))
            }
            FaultKind::SnapshotCatchUp { target, .. } => (target, both_ways(cut)),
            FaultKind::TransferLeader { to: target }
            | FaultKind::RemoveMember { target }
            | FaultKind::Defragment { target } => (target, None),
            FaultKind::AddMember { .. } | FaultKind::Compact { .. } => return (Vec::new(), None),
        };
        (self.resolve(target), condition)
    }

    /// Waits until members have exited, and counts those that finished their shutdown.
    async fn await_shutdown(&self, slots: &[usize]) {
        for slot in slots {
            self.cluster.process(*slot).exited().await;
            if let Some(Shutdown::Finished { successor }) = self.cluster.shutdown(*slot) {
                self.monitor.count(Reached::GracefulStop);
                successor.inspect(|_| self.monitor.count(Reached::Handover));
            }
        }
    }

    /// Waits until a member's log grows, or for a short while if it does not.
    async fn next_append(&self, slot: usize) {
        let last_index = || self.cluster.status(slot, 0).map(|status| status.last_index);
        let (before, (interval, attempts)) = (last_index(), APPEND_POLL);
        for _ in (0..attempts).take_while(|_| before.is_some() && last_index() == before) {
            self.sim.sleep(interval).await;
        }
    }

    /// Brings every process, disk and link into the state that the conditions call for.
    fn reconcile(&self) {
        let (conditions, members) = (self.conditions.borrow(), self.members());
        let obstacles = if conditions.is_empty() { self.obstacles_to_joining() } else { Vec::new() };
        for slot in 0..self.cluster.len() {
            let own = || conditions.values().filter(|(slots, _)| slots.contains(&slot)).map(|(_, c)| c);
            let process = self.cluster.process(slot);
            let fsync = own().filter_map(|c| if let Condition::SlowDisk(d) = c { Some(*d) } else { None });
            self.sim.disk(process.name()).set_fsync_latency(fsync.max());
            let down = own().any(|c| matches!(c, Condition::Down));
            if down && process.alive() {
                self.cluster.crash(slot);
                self.monitor.count(Reached::Crash);
            } else if own().any(|c| matches!(c, Condition::Stopped)) {
                // Each round sends the signal again, which must have no effect.
                self.cluster.shut_down(slot, ShutdownSignal::Terminate);
            } else if obstacles.contains(&slot) {
                self.cluster.stop(slot);
            } else if !down && !process.alive() && members.contains_key(&slot) {
                self.start_member(slot);
            }
            if process.alive() && own().any(|c| matches!(c, Condition::Paused)) {
                process.pause();
            } else {
                process.resume();
            }
            for to in (0..self.cluster.len()).filter(|to| *to != slot) {
                let state = link_state(conditions.values(), slot, to);
                self.sim.net().set_link(process.name(), self.cluster.process(to).name(), state);
            }
        }
    }

    /// Returns the running members that keep a new one from joining, and that an operator would stop meanwhile.
    ///
    /// A joining member believes the first peer that responds, and exits if that peer has missed its addition. If the
    /// quorum needs the new member, there is no leader to update that peer, so etcd stays unavailable too.
    ///
    /// If a crash has made every member forget the addition, none is stopped: they can elect a leader without it.
    fn obstacles_to_joining(&self) -> Vec<usize> {
        let members = self.members();
        let is_refused = |slot: &usize| {
            matches!(self.cluster.exit_reason(*slot), Some(ExitReason::PeerUrlMismatch { .. }))
        };
        if self.cluster.leader().is_some() || !members.keys().any(is_refused) {
            return Vec::new();
        }
        let ids: BTreeSet<u64> = members.values().map(|member| member.id).collect_tree();
        let is_current =
            |slot: &usize| self.cluster.applied_membership(*slot).map(|known| known.members.keys().eq(&ids));
        if !members.keys().any(|slot| is_current(slot) == Some(true)) {
            return Vec::new();
        }
        members.keys().copied().filter(|slot| is_current(slot) == Some(false)).collect()
    }

    /// Starts a member that is down, unless it exited for a reason that no fault explains.
    fn start_member(&self, slot: usize) {
        let name = |slot| self.cluster.process(slot).name().to_owned();
        let is_replaced = ![0, self.members()[&slot].id].contains(&self.cluster.member_id(slot));
        match self.cluster.exit_reason(slot) {
            // A delayed request has added the URL of a removed member again. The new member needs an empty disk.
            _ if is_replaced => self.sim.disk(&name(slot)).import(Vec::new()),
            // Joining fails while the peers are down or have not applied the same changes.
            None | Some(ExitReason::CannotFetchCluster | ExitReason::PeerUrlMismatch { .. }) => {}
            Some(reason) => {
                return self
                    .monitor
                    .report(Violation::MemberExited { member: name(slot), reason: reason.to_string() });
            }
        }
        let mut config = self.config.member(slot as u32).expect("the cluster was started with these flags");
        if slot >= self.config.members as usize {
            let entry = |slot: usize| format!("{}={}", name(slot), self.peer_urls.borrow()[slot]);
            config.initial_cluster = self.members().into_keys().map(entry).collect::<Vec<_>>().join(",");
        }
        self.cluster.start_member(slot, config);
    }
}

/// Combines the conditions on one direction of a link.
fn link_state<'a>(
    conditions: impl Iterator<Item = &'a (Vec<usize>, Condition)>,
    from: usize,
    to: usize,
) -> LinkState {
    let mut link = LinkState::default();
    for (members, condition) in conditions {
        let Condition::Links { peers, outbound, inbound, state } = condition else { continue };
        let joins = |member, peer| members.contains(&member) && peers.contains(&peer);
        if *outbound && joins(from, to) || *inbound && joins(to, from) {
            link = LinkState {
                cut: link.cut || state.cut,
                delay: link.delay.max(state.delay),
                loss: link.loss.max(state.loss),
                duplicate: link.duplicate.max(state.duplicate),
                reorder: link.reorder.max(state.reorder),
            };
        }
    }
    link
}

fn millis(ms: u32) -> Duration {
    Duration::from_millis(ms.into())
}
