//! What Overview's diagram shows at one step of a request: its stops, its members and the lines between them.
//!
//! This selects from the request's [`Explanation`] by step. Without a request, it has the present state of the members.

use i18n::{Msg, msg};
use predict::network::Network;
use protocol::explanation::command::{CommandExplanation, RowResult};
use protocol::explanation::{
    Condition, Endpoint, Explanation, Found, KMS_PLUGIN, MemberReport, MessageKind, PhaseReport, PhaseState,
    ProcessHistory, ReadFrom, Stall, Summary,
};
use protocol::query::{Cluster, Member, Path, ProcessState, RaftRole};
use trace::{Phase, Pipeline, Stage};

use crate::components::member::{MemberLook, MemberState};
use crate::stepper::{Cursor, Screen};

/// The diagram at one step.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    /// Selects the layout.
    pub pipeline: Pipeline,
    /// The first step of the attempt that it shows.
    pub attempt: usize,
    /// One for each phase of the pipeline.
    pub stops: Vec<Stop>,
    /// One for each member of the cluster, in its order.
    pub rows: Vec<Row>,
    /// Whether another etcd, as in a terminal, served the request. The rows are then its members that took part.
    pub is_elsewhere: bool,
    /// Every line, and whether the request has travelled it.
    pub wires: Vec<(Wire, bool)>,
    /// Whether the request has called the KMS plugin, if the API server has one.
    pub kms: Option<bool>,
    /// The API servers and the KMS plugin that are not running at this step, each with the word for that.
    pub faults: Vec<(String, Msg)>,
}

/// A phase on the line.
#[derive(Clone, Debug, PartialEq)]
pub struct Stop {
    /// The phase and its result.
    pub report: PhaseReport,
    /// Its state at this step: a phase that is done but lies ahead is pending. A failure is marked at once.
    pub state: PhaseState,
    /// Whether the panel shows it.
    pub current: bool,
}

impl Stop {
    /// Reports whether the request has ended here because another part did not respond, which is then the red one.
    pub fn has_only_waited(&self) -> bool {
        self.state == PhaseState::Failed && self.report.has_only_waited()
    }
}

/// The row of an etcd member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// Its name, and its role or state at this step.
    pub look: MemberLook,
    /// Whether it leads at this step.
    pub leads: bool,
    /// Whether it is stopped or suspended at this step.
    pub is_down: bool,
    /// Whether it is in another condition now.
    pub has_changed: bool,
    /// Its part in the quorum.
    pub ack: Ack,
    /// The revision that it created for the request, or read at.
    pub revision: Option<i64>,
    /// Whether the panel shows its database file.
    pub on_disk: bool,
}

/// Whether a member counts towards the request's quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ack {
    /// Not at this step.
    Pending,
    /// Its WAL has the entry of a write, or it has confirmed the leader for a read.
    Given,
    /// The entry or the heartbeat was lost on its way there, and has not arrived since.
    Lost,
}

/// A piece of the line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wire {
    /// From the client to the first phase.
    Enter,
    /// From one phase to the next.
    Next(Phase, Phase),
    /// From the last phase before etcd to the first in it.
    ToEtcd(Phase, Phase),
    /// From etcd to the phase that gets its response.
    FromEtcd(Phase),
    /// From a phase straight to Respond, without etcd.
    Return(Phase),
    /// From Respond to the client.
    Leave,
    /// A watch event from etcd to Notify.
    Event,
    /// From Notify to the watch cache.
    ToCache,
    /// From the watch cache, or from Notify if there is none, to the watchers.
    ToWatchers,
    /// From the watch cache to Read.
    FromCache,
    /// From etcd to Read, with the object.
    Fetched,
    /// From Read to etcd, which has not responded.
    Fetching,
    /// From Store back to Read, for another attempt.
    Retry,
}

struct Builder<'a> {
    path: &'a Path,
    e: &'a Explanation,
    /// The number of steps up to and including the current one.
    count: usize,
    /// The indexes of the steps of the current attempt.
    attempt: std::ops::Range<usize>,
}

impl Diagram {
    /// Reports whether a watch cache is between Notify and the watchers.
    pub fn has_cache(&self) -> bool {
        self.wires.iter().any(|(wire, _)| *wire == Wire::ToCache)
    }

    /// Returns the diagram of a command that has ended, and has no request to draw.
    pub fn without_request(command: &CommandExplanation, cluster: &Cluster, kms: bool) -> Diagram {
        let mut diagram = Diagram::of(&Path::default(), cluster, Cursor::default(), kms);
        let is_unknown = command.rows.iter().any(|row| row.result == RowResult::Evicted);
        let state = if is_unknown { PhaseState::Undecided } else { PhaseState::Unused };
        diagram.stops.iter_mut().for_each(|phase| (phase.state, phase.report.state) = (state, state));
        diagram
    }

    /// Returns the diagram of `path` at `cursor`. `kms` is whether the cluster has a KMS provider configured.
    pub fn of(path: &Path, cluster: &Cluster, cursor: Cursor, kms: bool) -> Diagram {
        let count = cursor.step.map_or(0, |step| step + 1);
        let attempt = path.steps.attempt(cursor.step.unwrap_or(0));
        let earlier = path.steps.retries.iter().position(|start| *start == attempt.end);
        let e = earlier.and_then(|index| path.explanation.earlier.get(index)).unwrap_or(&path.explanation);
        let b = Builder { path, e, count, attempt };
        let pipeline = match cursor.screen {
            Screen::Start if cluster.apiservers.is_empty() && !cluster.members.is_empty() => {
                Pipeline::EtcdWrite
            }
            _ => path.steps.pipeline,
        };
        let stop = |phase: &Phase| {
            let report = b.e.phase(*phase).cloned().unwrap_or(PhaseReport::new(*phase, PhaseState::Pending));
            let ahead =
                report.state == PhaseState::Done && !b.reached(*phase) && !b.is_of_earlier_attempt(*phase);
            let state = if ahead { PhaseState::Pending } else { report.state };
            Stop { report, state, current: cursor.screen == Screen::Phase(*phase) }
        };
        let other = b.other_cluster(cluster);
        let mut rows = b.rows(other.as_ref().unwrap_or(cluster), cursor.screen);
        // The page has no roles for the members of another cluster.
        for row in rows.iter_mut().filter(|_| other.is_some()) {
            (row.look.caption, row.look.state) = (msg::ROLE_MEMBER, MemberState::Plain);
        }
        Diagram {
            pipeline,
            attempt: b.attempt.start,
            stops: pipeline.phases().iter().map(stop).collect(),
            rows,
            is_elsewhere: other.is_some(),
            wires: b.wires(pipeline),
            kms: b.kms(pipeline, kms),
            faults: b.faults(cluster),
        }
    }

    /// Returns the row of the member that leads.
    pub fn leader(&self) -> Option<usize> {
        self.rows.iter().position(|row| row.leads)
    }

    /// Returns the stop at which the request waited in vain for another part, and what it waited for.
    pub fn stall(&self) -> Option<(Phase, &Stall)> {
        let stop = self.stops.iter().find(|stop| stop.has_only_waited())?;
        Some((stop.report.phase, stop.report.stall.as_ref()?))
    }
}

impl Builder<'_> {
    fn reached(&self, phase: Phase) -> bool {
        let start = if phase == Phase::Request { 0 } else { self.attempt.start };
        let steps = &self.path.steps;
        // An endpoint that stores nothing, such as a review, responds without a step of its own.
        let has_responded = phase == Phase::Respond
            && self.count == steps.passed.len()
            && self.e.phase(phase).is_some_and(|report| report.state == PhaseState::Done);
        has_responded || steps.passed[start..self.count].iter().any(|step| step.phase == phase)
    }

    /// Reports whether an earlier attempt has passed a phase, and the last one ends without it.
    fn is_of_earlier_attempt(&self, phase: Phase) -> bool {
        let (earlier, rest) = self.path.steps.passed.split_at(self.attempt.start);
        earlier.iter().any(|step| step.phase == phase) && rest.iter().all(|step| step.phase != phase)
    }

    /// Returns the lines by which an update's object has reached Read.
    fn read_wires(&self) -> Vec<(Wire, bool)> {
        let Some(Summary::Read(read)) = self.e.summary(Phase::Read) else { return Vec::new() };
        let mut wires = Vec::from_iter((self.attempt.start > 0).then_some((Wire::Retry, true)));
        for read in read.reads.iter().filter(|read| read.step < self.count) {
            let wire = match &read.from {
                ReadFrom::Response => continue,
                ReadFrom::WatchCache => Wire::FromCache,
                ReadFrom::Etcd(_) if read.found == Found::Unknown => Wire::Fetching,
                ReadFrom::Etcd(_) => Wire::Fetched,
            };
            wires.extend(Some((wire, true)).filter(|wire| !wires.contains(wire)));
        }
        wires
    }

    /// Returns the members that took part, if `cluster` has none of them.
    fn other_cluster(&self, cluster: &Cluster) -> Option<Cluster> {
        let is_foreign = |report: &MemberReport| cluster.members.iter().all(|m| m.name != report.name);
        let member = |report: &MemberReport| Member { name: report.name.clone(), ..Member::default() };
        (!cluster.members.is_empty() && !self.e.members.is_empty() && self.e.members.iter().all(is_foreign))
            .then(|| Cluster { members: self.e.members.iter().map(member).collect(), ..Cluster::default() })
    }

    fn step(&self) -> usize {
        self.count.saturating_sub(1)
    }

    fn history(&self, process: &str) -> Option<&ProcessHistory> {
        self.e.processes.iter().find(|history| history.process == process)
    }

    fn rows(&self, cluster: &Cluster, screen: Screen) -> Vec<Row> {
        let row = |member: &Member| {
            let report = self.e.members.iter().find(|report| report.name == member.name);
            let (now, history) =
                (MemberLook::of(Network { cluster, holds: &[] }, member), self.history(&member.name));
            let then = history.map(|history| history.at(self.step()));
            Row {
                look: history.map(|history| now.clone().at(history, self.step())).unwrap_or(now),
                leads: then.map_or(member.role == RaftRole::Leader, |then| then == Condition::Leader),
                is_down: then.map_or(member.role == RaftRole::Stopped, Condition::is_down),
                has_changed: then != history.map(|history| history.now),
                ack: self.ack(&member.name, report),
                revision: report
                    .and_then(|report| report.revision)
                    .filter(|(step, _)| *step < self.count)
                    .map(|(_, n)| n),
                on_disk: screen == Screen::Disk
                    && self.e.disk.as_ref().is_some_and(|d| d.member == member.name),
            }
        };
        cluster.members.iter().map(row).collect()
    }

    /// Returns what was wrong with the API servers and the KMS plugin.
    fn faults(&self, cluster: &Cluster) -> Vec<(String, Msg)> {
        let fault = |process: &str| {
            let now = cluster.processes.iter().find(|p| p.name == process).map(|p| p.state);
            let caption = match self.history(process).map(|history| (history.at(self.step()), history.now)) {
                Some((then, _)) if !then.is_down() => return None,
                Some((then, now)) if then != now => i18n::raft::past_condition(then),
                _ if matches!(now, Some(ProcessState::Starting | ProcessState::Ready)) => return None,
                _ => now.map_or(msg::PROCESS_DOWN, i18n::terms::process_state),
            };
            Some((process.to_owned(), caption))
        };
        let servers = cluster.apiservers.iter().map(|server| server.process.name.as_str());
        servers.chain([KMS_PLUGIN]).filter_map(fault).collect()
    }

    fn ack(&self, member: &str, report: Option<&MemberReport>) -> Ack {
        let has_entry = report.and_then(|report| report.appended).is_some_and(|step| step < self.count);
        // The leader counts itself.
        let has_confirmed = self
            .has_sent(MessageKind::HeartbeatAck, |from, to| is_member(from, member) || is_member(to, member));
        let is_due = self.reached(Phase::Replicate) || self.reached(Phase::ReadIndex);
        if has_entry || has_confirmed && !self.path.steps.pipeline.is_write() {
            Ack::Given
        } else if is_due && self.path.lost.iter().any(|(_, to)| to == member) {
            Ack::Lost
        } else {
            Ack::Pending
        }
    }

    /// Reports whether a message of one kind has been sent by this step, between a sender and a receiver that match.
    fn has_sent(&self, kind: MessageKind, matches: impl Fn(&Endpoint, &Endpoint) -> bool) -> bool {
        self.e.messages.iter().any(|m| m.kind == kind && m.step < self.count && matches(&m.from, &m.to))
    }

    fn wires(&self, pipeline: Pipeline) -> Vec<(Wire, bool)> {
        use Phase::*;
        let from_member = |from: &Endpoint, _: &Endpoint| matches!(from, Endpoint::Member(_));
        let sent = self.has_sent(MessageKind::Request, |_, to| matches!(to, Endpoint::Member(_)));
        let returned = self.has_sent(MessageKind::Response, from_member);
        let (responded, cached) = (self.reached(Respond), self.reached(Cache));

        // The phases on the way to etcd. One that is skipped is still passed if a later one is reached.
        let outward: &[Phase] = match pipeline {
            Pipeline::Write => &[Request, Admission, Key, Encode, Encrypt],
            Pipeline::Update => &[Request, Read, Admission, Encode, Encrypt],
            Pipeline::Read => &[Request, Route],
            _ => &[Request],
        };
        let in_etcd = sent || self.reached(Replicate);
        let passed = |from: usize| in_etcd || outward[from..].iter().any(|phase| self.reached(*phase));
        let mut wires = vec![(Wire::Enter, self.reached(Request))];
        wires.extend((1..outward.len()).map(|i| (Wire::Next(outward[i - 1], outward[i]), passed(i))));
        wires.push((Wire::ToEtcd(outward[outward.len() - 1], pipeline.phases()[outward.len()]), in_etcd));
        match pipeline {
            Pipeline::Write | Pipeline::Update | Pipeline::EtcdWrite => {
                wires.push((Wire::Next(Replicate, Store), self.reached(Store)))
            }
            Pipeline::Read | Pipeline::EtcdRead => {
                wires.push((Wire::Next(ReadIndex, Range), self.reached(Range)));
            }
            Pipeline::EtcdWatch => {}
        }

        if pipeline == Pipeline::Read {
            let probe = matches!(self.e.summary(Range), Some(Summary::Range(range)) if range.probe);
            let values = returned && !probe;
            wires.extend([
                (Wire::FromEtcd(Decrypt), values),
                (Wire::Next(Decrypt, Decode), values && (responded || self.reached(Decode))),
                (Wire::Next(Decode, Respond), values && responded),
                (Wire::Next(Route, Cache), cached),
                (Wire::Next(Cache, Respond), cached && responded),
            ]);
            wires.extend(probe.then_some((Wire::FromEtcd(Cache), returned)));
        } else {
            wires.push((Wire::FromEtcd(Respond), returned));
        }
        if !pipeline.is_direct() {
            let has_failed =
                |phase: &&Phase| self.e.phase(**phase).is_some_and(|report| report.failure.is_some());
            let last = outward
                .iter()
                .find(has_failed)
                .or_else(|| outward.iter().rfind(|phase| self.reached(**phase)));
            wires.extend(
                last.filter(|_| responded && !in_etcd && !cached).map(|last| (Wire::Return(*last), true)),
            );
        }
        wires.push((Wire::Leave, self.has_sent(MessageKind::Response, |_, to| *to == Endpoint::Client)));

        if pipeline.is_write() {
            let notified = self.has_sent(MessageKind::WatchEvent, from_member);
            let watched = self.has_sent(MessageKind::WatchEvent, |_, to| *to == Endpoint::Watchers);
            let stage = |stage| self.path.steps.passed[..self.count].iter().any(|step| step.stage == stage);
            wires.extend([(Wire::Event, notified), (Wire::ToWatchers, watched)]);
            let is_uncached = matches!(
            self.e.summary(Notify),
            Some(Summary::Notify(notify)) if notify.caches == 0 && !notify.receivers.is_empty()
            );
            wires.extend(
                (!pipeline.is_direct() && !is_uncached).then_some((Wire::ToCache, stage(Stage::WatchCache))),
            );
        }
        wires.extend(self.read_wires());
        wires
    }

    fn kms(&self, pipeline: Pipeline, is_configured: bool) -> Option<bool> {
        let has_keys = |report: &PhaseReport| match &report.summary {
            Some(Summary::Encrypt(value) | Summary::Decrypt(value)) => value.keys.is_some(),
            _ => false,
        };
        (!pipeline.is_direct() && (is_configured || self.e.phases.iter().any(has_keys)))
            .then(|| self.has_sent(MessageKind::Request, |_, to| *to == Endpoint::KmsPlugin))
    }
}

fn is_member(endpoint: &Endpoint, name: &str) -> bool {
    matches!(endpoint, Endpoint::Member(member) if member == name)
}

#[cfg(test)]
mod tests;
