//! What Overview's diagram shows at one step of a request: its boxes, its members and its arrows.
//!
//! This selects from the request's [`Explanation`] by step. It adds nothing but the present state of the members.

use protocol::explanation::command::{CommandExplanation, RowResult};
use protocol::explanation::{
    Endpoint, Explanation, Found, MemberReport, MessageKind, PhaseReport, PhaseState, ReadFrom, Summary,
};
use protocol::query::{Cluster, Member, Path, Pipeline, RaftRole, Standing, Steps};
use trace::{Phase, Stage};

use crate::stepper::{Cursor, Screen};

/// The diagram at one step.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    /// Selects the layout.
    pub pipeline: Pipeline,
    /// The first step of the attempt that it shows.
    pub attempt: usize,
    /// One for each phase of the pipeline.
    pub boxes: Vec<PhaseBox>,
    /// One for each member of the cluster, in its order.
    pub rows: Vec<MemberRow>,
    /// Whether another etcd, as in a terminal, served the request. The rows are then its members that took part.
    pub is_elsewhere: bool,
    /// Every arrow, and whether the request has travelled it.
    pub wires: Vec<(Wire, bool)>,
    /// The responses between members so far, with the rows of their senders and receivers. They have no arrows.
    pub replies: Vec<(MessageKind, usize, usize)>,
    /// The arrows between members on which the entry or the heartbeat was lost, and has not arrived since.
    pub lost: Vec<Wire>,
}

/// The box of a phase.
#[derive(Clone, Debug, PartialEq)]
pub struct PhaseBox {
    /// The phase and its result.
    pub report: PhaseReport,
    /// Its state at this step: a phase that is done but lies ahead is pending. A failure is marked at once.
    pub state: PhaseState,
    /// Whether the panel shows it.
    pub current: bool,
}

/// The row of an etcd member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberRow {
    /// Its name.
    pub name: String,
    /// Its role at the time of the request.
    pub role: RaftRole,
    /// Names its role, and says so if that is no longer its present one.
    pub caption: i18n::Msg,
    /// Whether its WAL has the request's entry.
    pub appended: bool,
    /// The revision that it created for the request, or read at.
    pub revision: Option<i64>,
    /// Whether the panel shows its database file.
    pub on_disk: bool,
}

/// An arrow. A number is an index into [`Diagram::rows`]; without one, the arrow ends at etcd as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wire {
    /// From the client to the first phase.
    Enter,
    /// From one phase to the next.
    Next(Phase, Phase),
    /// From the last phase before etcd to a member.
    ToEtcd(Phase, Option<usize>),
    /// From a member to the phase that gets its response.
    FromEtcd(Option<usize>, Phase),
    /// From a phase straight to Respond, without etcd.
    Return(Phase),
    /// From Respond to the client.
    Leave,
    /// From a follower to the leader: a proposal, or a request for its commit index.
    Forward(usize, usize),
    /// From the leader to a member's WAL: an entry, or a heartbeat.
    Broadcast(usize, usize),
    /// A watch event from a member to Notify.
    Event(Option<usize>),
    /// From Notify to the watch cache.
    ToCache,
    /// From the watch cache, or from Notify if there is none, to the watchers.
    ToWatchers,
    /// From a phase to the KMS plugin.
    Kms(Phase),
    /// From the watch cache to Read.
    FromCache,
    /// From a member to Read, with the object.
    Fetched(Option<usize>),
    /// From Read to a member that has not responded.
    Fetching(Option<usize>),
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
        let pipeline = if command.is_direct() { Pipeline::EtcdWrite } else { Pipeline::Write };
        let path = Path { steps: Steps { pipeline, ..Steps::default() }, ..Path::default() };
        let mut diagram = Diagram::of(&path, cluster, Cursor::default(), kms);
        let is_unknown =
            command.rows.iter().any(|row| matches!(row.result, RowResult::Evicted | RowResult::Untraced));
        let state = if is_unknown { PhaseState::Undecided } else { PhaseState::Unused };
        diagram.boxes.iter_mut().for_each(|phase| (phase.state, phase.report.state) = (state, state));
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
        let phase_box = |phase: &Phase| {
            let idle = PhaseReport {
                phase: *phase,
                state: PhaseState::Pending,
                summary: None,
                failure: None,
                is_earlier: false,
            };
            let report = b.e.phase(*phase).cloned().unwrap_or(idle);
            let ahead =
                report.state == PhaseState::Done && !b.reached(*phase) && !b.is_of_earlier_attempt(*phase);
            let state = if ahead { PhaseState::Pending } else { report.state };
            PhaseBox { report, state, current: cursor.screen == Screen::Phase(*phase) }
        };
        let other = b.other_cluster(cluster);
        let mut rows = b.rows(other.as_ref().unwrap_or(cluster), cursor.screen);
        // The roles in another cluster are known only for some requests.
        rows.iter_mut().filter(|_| other.is_some()).for_each(|row| row.caption = i18n::msg::ROLE_MEMBER);
        let wires = b.wires(pipeline, &rows, kms);
        Diagram {
            pipeline,
            attempt: b.attempt.start,
            boxes: pipeline.phases().iter().map(phase_box).collect(),
            replies: b.replies(&rows),
            lost: b.lost(&rows),
            rows,
            is_elsewhere: other.is_some(),
            wires,
        }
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

    /// Returns the arrows by which an update's object has reached Read.
    fn read_wires(&self, rows: &[MemberRow]) -> Vec<(Wire, bool)> {
        let Some(Summary::Read(read)) = self.e.summary(Phase::Read) else { return Vec::new() };
        let mut wires = Vec::from_iter((self.attempt.start > 0).then_some((Wire::Retry, true)));
        for read in read.reads.iter().filter(|read| read.step < self.count) {
            let wire = match &read.from {
                ReadFrom::Response => continue,
                ReadFrom::WatchCache => Wire::FromCache,
                ReadFrom::Etcd(member) => {
                    let row = rows.iter().position(|row| Some(&row.name) == member.as_ref());
                    if read.found == Found::Unknown { Wire::Fetching(row) } else { Wire::Fetched(row) }
                }
            };
            wires.extend(Some((wire, true)).filter(|wire| !wires.contains(wire)));
        }
        wires
    }

    /// Returns the members that took part, if `cluster` has none of them.
    fn other_cluster(&self, cluster: &Cluster) -> Option<Cluster> {
        let is_foreign = |report: &MemberReport| cluster.members.iter().all(|m| m.name != report.name);
        let member = |report: &MemberReport| Member {
            name: report.name.clone(),
            role: if report.leads_from.is_some() { RaftRole::Leader } else { RaftRole::Follower },
            ..Member::default()
        };
        (!cluster.members.is_empty() && !self.e.members.is_empty() && self.e.members.iter().all(is_foreign))
            .then(|| Cluster { members: self.e.members.iter().map(member).collect(), ..Cluster::default() })
    }

    fn rows(&self, cluster: &Cluster, screen: Screen) -> Vec<MemberRow> {
        let shown = |step: &usize| *step < self.count;
        let leads = self.e.members.iter().filter_map(|m| Some((m.leads_from.filter(shown)?, &m.name)));
        // While a request runs, the cluster is at its time. Afterwards only the trace knows who led.
        let leader = leads.max().map(|(_, name)| name).filter(|_| self.path.steps.finished);
        let row = |member: &Member| {
            let report = self.e.members.iter().find(|report| report.name == member.name);
            let took_part = report.is_some_and(|r| r.appended.is_some() || r.revision.is_some())
                || self.e.messages.iter().any(|message| is_member(&message.from, &member.name));
            let role = match (leader, member.role) {
                (Some(_), RaftRole::Stopped) if !took_part => RaftRole::Stopped,
                (Some(leader), _) if *leader == member.name => RaftRole::Leader,
                (Some(_), _) if member.standing != Standing::Learner && report.is_some() => {
                    RaftRole::Follower
                }
                (_, role) => role,
            };
            MemberRow {
                name: member.name.clone(),
                role,
                caption: match role {
                    RaftRole::Leader if role != member.role => i18n::msg::ROLE_WAS_LEADER,
                    RaftRole::Follower if role != member.role && !cluster.is_stale_leader(member) => {
                        i18n::msg::ROLE_WAS_FOLLOWER
                    }
                    _ => i18n::raft::caption(cluster, member),
                },
                appended: report.and_then(|report| report.appended).is_some_and(|step| shown(&step)),
                revision: report
                    .and_then(|report| report.revision)
                    .filter(|(step, _)| shown(step))
                    .map(|(_, n)| n),
                on_disk: screen == Screen::Disk
                    && self.e.disk.as_ref().is_some_and(|d| d.member == member.name),
            }
        };
        cluster.members.iter().map(row).collect()
    }

    /// Finds the first message of one kind that `matches`. Returns the row of its member, and whether it has been sent.
    fn message(
        &self,
        rows: &[MemberRow],
        kind: MessageKind,
        matches: fn(&Endpoint, &Endpoint) -> bool,
    ) -> (Option<usize>, bool) {
        let found = self
            .e
            .messages
            .iter()
            .find(|message| message.kind == kind && matches(&message.from, &message.to));
        found.map_or((None, false), |m| (row_of(rows, &m.from).or(row_of(rows, &m.to)), m.step < self.count))
    }

    fn wires(&self, pipeline: Pipeline, rows: &[MemberRow], kms: bool) -> Vec<(Wire, bool)> {
        use Phase::*;
        let to_member = |_: &Endpoint, to: &Endpoint| matches!(to, Endpoint::Member(_));
        let from_member = |from: &Endpoint, _: &Endpoint| matches!(from, Endpoint::Member(_));
        let (entrance, sent) = self.message(rows, MessageKind::Request, to_member);
        let (exit, returned) = self.message(rows, MessageKind::Response, from_member);
        let (_, delivered) = self.message(rows, MessageKind::Response, |_, to| *to == Endpoint::Client);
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
        let mut wires = Vec::new();
        if !pipeline.is_direct() {
            wires.push((Wire::Enter, self.reached(Request)));
        }
        wires.extend((1..outward.len()).map(|i| (Wire::Next(outward[i - 1], outward[i]), passed(i))));
        wires.push((Wire::ToEtcd(outward[outward.len() - 1], entrance), in_etcd));
        match pipeline {
            Pipeline::Write | Pipeline::Update | Pipeline::EtcdWrite => {
                wires.push((Wire::Next(Replicate, Store), self.reached(Store)))
            }
            Pipeline::Read | Pipeline::EtcdRead => {
                wires.push((Wire::Next(ReadIndex, Range), self.reached(ReadIndex) && self.reached(Range)));
            }
            Pipeline::EtcdWatch => {}
        }

        let exit = exit.or(entrance);
        if pipeline == Pipeline::Read {
            let probe = matches!(self.e.summary(Range), Some(Summary::Range(range)) if range.probe);
            let values = returned && !probe;
            wires.extend([
                (Wire::FromEtcd(exit, Decrypt), values),
                (Wire::Next(Decrypt, Decode), values && (responded || self.reached(Decode))),
                (Wire::Next(Decode, Respond), values && responded),
                (Wire::Next(Route, Cache), cached),
                (Wire::Next(Cache, Respond), cached && responded),
            ]);
            wires.extend(probe.then_some((Wire::FromEtcd(exit, Cache), returned)));
        } else {
            wires.push((Wire::FromEtcd(exit, Respond), returned));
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
            wires.push((Wire::Leave, delivered));
        }

        if pipeline.is_write() {
            let (source, notified) = self.message(rows, MessageKind::WatchEvent, from_member);
            let (_, watched) = self.message(rows, MessageKind::WatchEvent, |_, to| *to == Endpoint::Watchers);
            let stage = |stage| self.path.steps.passed[..self.count].iter().any(|step| step.stage == stage);
            wires.extend([(Wire::Event(source), notified), (Wire::ToWatchers, watched)]);
            let is_uncached = matches!(
            self.e.summary(Notify),
            Some(Summary::Notify(notify)) if notify.caches == 0 && !notify.receivers.is_empty()
            );
            wires.extend(
                (!pipeline.is_direct() && !is_uncached).then_some((Wire::ToCache, stage(Stage::WatchCache))),
            );
        }
        let cipher = if pipeline.is_write() { Encrypt } else { Decrypt };
        let enveloped = match self.e.summary(cipher) {
            Some(Summary::Encrypt(value) | Summary::Decrypt(value)) => value.keys.is_some(),
            _ => false,
        };
        if !pipeline.is_direct() && (kms || enveloped) {
            let (_, called) = self.message(rows, MessageKind::Request, |_, to| *to == Endpoint::KmsPlugin);
            wires.push((Wire::Kms(cipher), called));
        }
        wires.extend(self.read_wires(rows));
        wires.extend(self.raft_wires(rows));
        wires
    }

    fn replies(&self, rows: &[MemberRow]) -> Vec<(MessageKind, usize, usize)> {
        use MessageKind::*;
        let all = self.e.messages.iter().filter(|m| {
            m.step < self.count && matches!(m.kind, AppendAck | HeartbeatAck | ReadIndexResponse)
        });
        all.filter_map(|m| Some((m.kind, row_of(rows, &m.from)?, row_of(rows, &m.to)?))).collect()
    }

    fn lost(&self, rows: &[MemberRow]) -> Vec<Wire> {
        let row = |name: &String| rows.iter().position(|row| row.name == *name);
        let wire = |(from, to): &(String, String)| match (row(from)?, row(to)?) {
            (_, to) if rows[to].appended => None,
            (from, to) if rows[from].appended => Some(Wire::Broadcast(from, to)),
            (from, to) if self.replies(rows).contains(&(MessageKind::HeartbeatAck, to, from)) => None,
            (from, to) => {
                let wire = if self.reached(Phase::ReadIndex) {
                    Wire::Broadcast(from, to)
                } else {
                    Wire::Forward(from, to)
                };
                Some(wire).filter(|wire| self.raft_wires(rows).contains(&(*wire, true)))
            }
        };
        self.path.lost.iter().filter_map(wire).collect()
    }

    /// Returns the arrows between members. Those of an earlier leader are left out, because its label has moved.
    fn raft_wires(&self, rows: &[MemberRow]) -> Vec<(Wire, bool)> {
        let leads = |row: usize| rows[row].role == RaftRole::Leader;
        let is_lost = |row: usize| rows[row].role == RaftRole::Stopped && !rows[row].appended;
        let mut wires = Vec::new();
        for message in self.e.messages.iter().filter(|message| message.step < self.count) {
            let Some((from, to)) = row_of(rows, &message.from).zip(row_of(rows, &message.to)) else {
                continue;
            };
            match message.kind {
                // A follower goes on forwarding to a leader that has stopped, until an election.
                MessageKind::Proposal | MessageKind::ReadIndexRequest if leads(to) || is_lost(to) => {
                    wires.push((Wire::Forward(from, to), true));
                }
                MessageKind::Append { .. } | MessageKind::Heartbeat { .. } if leads(from) => {
                    wires.push((Wire::Broadcast(from, to), true));
                }
                _ => {}
            }
        }
        let own = (0..rows.len()).filter(|row| leads(*row) && rows[*row].appended);
        wires.extend(own.map(|row| (Wire::Broadcast(row, row), true)));
        wires
    }
}

fn is_member(endpoint: &Endpoint, name: &str) -> bool {
    matches!(endpoint, Endpoint::Member(member) if member == name)
}

fn row_of(rows: &[MemberRow], endpoint: &Endpoint) -> Option<usize> {
    rows.iter().position(|row| is_member(endpoint, &row.name))
}

#[cfg(test)]
mod tests;
