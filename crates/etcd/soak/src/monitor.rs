//! Observes the members: their committed log, their membership, Raft's invariants and the recovery paths they take.
//!
//! The checks need to know what should have happened. The monitor therefore applies the committed log to a reference
//! store, with which watches, acknowledged writes and replicas are compared. In a cluster that is already in use, the
//! start of the log may be gone, so that store begins as a copy of the leader's backend.

use crate::{Coverage, Guarantee, Reached, Verdict, Violation};
use checker::raft::{InvariantViolation, Observer};
use etcd_server::{Cluster, MemberEvent};
use indexmap::IndexMap;
use mvcc::backend::meta::CONSISTENT_INDEX;
use mvcc::{Backend, Bucket};
use prost::Message as _;
use sim::{Duration, Process, Sim};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wire::etcdserverpb::alarm_request::AlarmAction;
use wire::etcdserverpb::{InternalRaftRequest, Member};
use wire::raftpb::{ENTRY_CONF_CHANGE, Entry};

/// Interval between samples of the members' Raft status.
const SAMPLE_INTERVAL: Duration = Duration::from_millis(50);
/// The number of log entries in a sample. Every entry is also compared when it is applied.
const SAMPLED_ENTRIES: u64 = 2;

/// Collects the evidence of a run. Clones share it.
#[derive(Clone)]
pub struct Monitor {
    pub(crate) sim: Sim,
    pub(crate) cluster: Cluster,
    state: Rc<RefCell<State>>,
}

#[derive(Default)]
struct State {
    /// The state on which `log` builds. A new cluster has none.
    baseline: Option<Baseline>,
    /// The committed log after the baseline. Where members disagree, the later term wins, as it does in the cluster.
    log: Vec<Entry>,
    /// The members after the newest configuration change, and its index.
    members: Vec<Member>,
    members_index: u64,
    initial_members: u64,
    raft: Observer,
    coverage: Coverage,
    verdicts: BTreeMap<Guarantee, Verdict>,
}

/// A member's backend at the time the monitor was attached.
struct Baseline {
    backend: Backend,
    /// The index of the last entry that the backend contains.
    index: u64,
    /// The store's revision. Changes up to it are not the workload's.
    revision: i64,
}

impl Monitor {
    /// Starts observing a new `cluster` from `process`, before any member has applied an entry.
    pub fn start(process: &Process, cluster: &Cluster) -> Monitor {
        Monitor::observe(
            process,
            cluster,
            State { initial_members: cluster.len() as u64, ..State::default() },
        )
    }

    /// Starts observing a running `cluster` from the state of its leader. Returns `None` if it has none.
    pub(crate) fn attach(process: &Process, cluster: &Cluster) -> Option<Monitor> {
        let leader = cluster.leader()?;
        let (status, backend) =
            (cluster.status(leader, 0)?, cluster.with_backend(leader, Backend::reopened)?);
        let index = backend.get(Bucket::Meta, CONSISTENT_INDEX).and_then(|value| value[..].try_into().ok());
        let index = index.map_or(0, u64::from_be_bytes);
        let state = State {
            log: (index + 1..=status.commit).map(|i| cluster.log_entry(leader, i)).collect::<Option<_>>()?,
            baseline: Some(Baseline { backend, index, revision: status.revision }),
            members: cluster.membership()?.1,
            members_index: status.applied,
            ..State::default()
        };
        Some(Monitor::observe(process, cluster, state))
    }

    fn observe(process: &Process, cluster: &Cluster, state: State) -> Monitor {
        let state = Rc::new(RefCell::new(state));
        let monitor = Monitor { sim: process.sim().clone(), cluster: cluster.clone(), state: state.clone() };
        cluster.observe(move |_, event| state.borrow_mut().observe(event));
        process.spawn(monitor.clone().sample_loop());
        monitor
    }

    async fn sample_loop(self) {
        let mut starts = IndexMap::new();
        loop {
            self.sim.sleep(SAMPLE_INTERVAL).await;
            for slot in 0..self.cluster.len() {
                let count = self.cluster.process(slot).starts();
                if starts.insert(slot, count) != Some(count) {
                    self.state.borrow_mut().raft.restarted(self.cluster.member_id(slot));
                }
            }
            let statuses = self.cluster.statuses(SAMPLED_ENTRIES);
            let result = self.state.borrow_mut().raft.observe(statuses.iter().flatten());
            if let Err(violation) = result {
                self.report(Violation::Raft(violation));
            }
        }
    }

    /// Records a violation, unless its guarantee already has one.
    pub fn report(&self, violation: Violation) {
        self.state.borrow_mut().report(violation);
    }

    /// Records that a check could not be completed. A violation takes precedence.
    pub fn report_unknown(&self, guarantee: Guarantee) {
        self.state.borrow_mut().verdicts.entry(guarantee).or_insert(Verdict::Unknown);
    }

    /// Counts a fault or a recovery path.
    pub fn count(&self, reached: Reached) {
        self.state.borrow_mut().coverage.add(reached, 1);
    }

    /// Returns the verdict on a guarantee whose checks have run.
    pub fn verdict(&self, guarantee: Guarantee) -> Verdict {
        self.state.borrow().verdicts.get(&guarantee).cloned().unwrap_or(Verdict::Passed)
    }

    /// Returns what has been reached so far.
    pub fn coverage(&self) -> Coverage {
        let (mut coverage, effects) = (self.state.borrow().coverage.clone(), self.sim.fault_effects());
        for (reached, count) in [
            (Reached::LostWrite, effects.lost_writes),
            (Reached::TornWrite, effects.torn_writes),
            (Reached::Pause, effects.paused_tasks),
            (Reached::OneWayPartition, effects.one_way_drops),
            (Reached::TwoWayPartition, effects.two_way_drops),
            (Reached::Loss, effects.lost_packets),
            (Reached::Duplication, effects.duplicated_packets),
            (Reached::Reordering, effects.reordered_packets),
            (Reached::SlowFsync, effects.slow_fsyncs),
        ] {
            coverage.add(reached, count);
        }
        coverage
    }

    /// Returns the members after the newest configuration change that any member has applied.
    pub(crate) fn members(&self) -> Vec<Member> {
        self.state.borrow().members.clone()
    }

    /// Returns the highest index that any member has applied.
    pub(crate) fn last_index(&self) -> u64 {
        let state = self.state.borrow();
        state.first_index() - 1 + state.log.len() as u64
    }

    /// Returns the first revision that the workload can have written.
    pub(crate) fn first_revision(&self) -> i64 {
        self.state.borrow().baseline.as_ref().map_or(1, |baseline| baseline.revision + 1)
    }

    /// Reports whether an alarm was raised or authentication was enabled, which [`Monitor::reference_store`] ignores.
    pub(crate) fn writes_were_restricted(&self) -> bool {
        self.state.borrow().requests().any(|request| {
            request.auth_enable.is_some()
                || request.alarm.is_some_and(|alarm| alarm.action == AlarmAction::Activate as i32)
        })
    }

    /// Applies the committed log to a new store that never crashes or compacts, and so has every revision.
    ///
    /// Alarms and authentication are ignored.
    pub fn reference_store(&self) -> mvcc::Store {
        let (state, config) = (self.state.borrow(), mvcc::Config::default());
        let mut store = match &state.baseline {
            Some(baseline) => mvcc::Store::restore(config, &baseline.backend),
            None => mvcc::Store::new(config),
        };
        for request in state.requests() {
            // A request that fails here has failed on the members too.
            request.put.inspect(|r| drop(store.put(r)));
            request.delete_range.inspect(|r| drop(store.delete_range(r)));
            request.txn.inspect(|r| drop(store.txn(r)));
            request.lease_grant.inspect(|r| drop(store.lease_grant(r, 0)));
            request.lease_revoke.inspect(|r| drop(store.lease_revoke(r)));
        }
        store
    }
}

impl State {
    /// Returns the index of the first entry in `log`.
    fn first_index(&self) -> u64 {
        self.baseline.as_ref().map_or(1, |baseline| baseline.index + 1)
    }

    fn requests(&self) -> impl Iterator<Item = InternalRaftRequest> {
        let normal = self.log.iter().filter(|entry| entry.r#type != ENTRY_CONF_CHANGE);
        normal.filter_map(|entry| InternalRaftRequest::decode(entry.data.clone()?).ok())
    }

    fn report(&mut self, violation: Violation) {
        let verdict = self.verdicts.entry(violation.guarantee()).or_insert(Verdict::Unknown);
        if *verdict == Verdict::Unknown {
            *verdict = Verdict::Violated(violation);
        }
    }

    fn observe(&mut self, event: MemberEvent) {
        match event {
            MemberEvent::Applying(entry) => self.record_entry(entry),
            MemberEvent::MembershipChanged { index, members } => self.record_members(index, members),
            MemberEvent::Recovered { torn_wal, backend_ahead, compaction_pending } => {
                self.coverage.add(Reached::Restart, 1);
                self.coverage.add(Reached::TornWalRepaired, torn_wal.into());
                self.coverage.add(Reached::BackendAhead, backend_ahead.into());
                self.coverage.add(Reached::CompactionResumed, compaction_pending.into());
            }
            MemberEvent::LogOverwritten => self.coverage.add(Reached::LogOverwritten, 1),
            MemberEvent::WalSegmentCut => self.coverage.add(Reached::WalSegmentCut, 1),
            MemberEvent::SnapshotInstalled => self.coverage.add(Reached::SnapshotCatchUp, 1),
            MemberEvent::Compacted => self.coverage.add(Reached::Compaction, 1),
            MemberEvent::Defragmented => self.coverage.add(Reached::Defragmentation, 1),
        }
    }

    /// Checks state machine safety: no two members apply different entries at the same index.
    fn record_entry(&mut self, entry: &Entry) {
        let Some(position) = entry.index.checked_sub(self.first_index()).map(|n| n as usize) else { return };
        if let Some(known) = self.log.get(position) {
            if known.term == entry.term && known.payload() == entry.payload() {
                return;
            }
            let (index, first, second) = (entry.index, known.term, entry.term);
            self.report(Violation::Raft(InvariantViolation::CommittedEntryChanged { index, first, second }));
            if self.log.last().is_some_and(|last| entry.term > last.term) {
                self.log.truncate(position);
            }
        }
        let last_term = self.log.last().map_or(1, |last| last.term);
        if position == self.log.len() && entry.term >= last_term {
            self.coverage.add(Reached::Election, (entry.term > last_term).into());
            self.log.push(entry.clone());
        }
    }

    fn record_members(&mut self, index: u64, members: &[Member]) {
        if index <= self.members_index {
            return;
        }
        let learners = |members: &[Member]| members.iter().filter(|member| member.is_learner).count();
        // The log starts with one change for each initial member.
        if index > self.initial_members {
            if members.len() > self.members.len() {
                self.coverage.add(Reached::MemberAdded, 1);
            } else if members.len() < self.members.len() {
                self.coverage.add(Reached::MemberRemoved, 1);
            } else if learners(members) < learners(&self.members) {
                self.coverage.add(Reached::LearnerPromoted, 1);
            }
        }
        (self.members, self.members_index) = (members.to_vec(), index);
    }
}
