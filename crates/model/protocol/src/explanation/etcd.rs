//! Summaries of the phases that run in etcd.

use serde::{Deserialize, Serialize};
use trace::{RangeRead, TxnKind};

use super::MessageKind;

/// etcdctl's request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RpcSummary {
    /// The gRPC method, such as `Put`.
    pub method: String,
    /// The first fields of the request message, with their values as text.
    pub fields: Vec<(String, String)>,
}

/// An exchange of Raft messages, as a sequence diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sequence {
    /// The members, sorted by name.
    pub lanes: Vec<Lane>,
    /// What they did, in causal order.
    pub nodes: Vec<Node>,
    /// The messages between the nodes.
    pub exchanges: Vec<Exchange>,
}

impl Sequence {
    /// Reports whether a message is known to have arrived.
    pub fn has_arrived(&self, exchange: &Exchange) -> bool {
        !matches!(self.nodes[exchange.to].kind, NodeKind::Uncounted | NodeKind::Unreached)
    }

    /// Returns the role that a lane's member has in the sequence; `None` if the sequence does not show one.
    pub fn role(&self, lane: usize) -> Option<LaneRole> {
        let mut own = self.nodes.iter().filter(|node| node.lane == lane).peekable();
        let took_part = own.peek().is_some();
        let follows = took_part && self.lanes.iter().any(|other| other.leader);
        if self.lanes[lane].leader {
            Some(LaneRole::Leader)
        } else if own
            .any(|node| matches!(node.kind, NodeKind::Orders(_) | NodeKind::Elected(_) | NodeKind::Unreached))
        {
            Some(LaneRole::FormerLeader)
        } else if !took_part
            && self.nodes.iter().any(|node| matches!(node.kind, NodeKind::Commits(..) | NodeKind::NoQuorum))
        {
            Some(LaneRole::Silent)
        } else {
            follows.then_some(LaneRole::Follower)
        }
    }
}

/// The role of a member in a [`Sequence`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneRole {
    /// It leads at the end.
    Leader,
    /// It led until an election, or until it stopped or stepped down.
    FormerLeader,
    /// It never leads.
    Follower,
    /// The leader counted its followers' responses, and it had taken no part.
    Silent,
}

/// One member in a [`Sequence`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lane {
    /// Its name.
    pub member: String,
    /// Whether it is the last leader in the sequence.
    pub leader: bool,
}

/// Something that a member did.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Node {
    /// An index into [`Sequence::lanes`].
    pub lane: usize,
    /// The position in time, from 0. Nodes in one column are concurrent.
    pub column: usize,
    /// What it did.
    pub kind: NodeKind,
}

/// What a [`Node`] stands for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NodeKind {
    /// It received the request.
    Receives,
    /// The proposal was sent to it as the leader, but it has not appended it.
    Unreached,
    /// As the leader, it gave the entry this index.
    Orders(u64),
    /// As a follower, it wrote the entry to its WAL.
    Appends,
    /// It did so too, but the leader had a quorum without it.
    AppendsUncounted,
    /// It did so after the commit, because it was slow or had to catch up.
    AppendsLater,
    /// It won the election for this term, with the entry in its log.
    Elected(u64),
    /// It counted this many acknowledgements of this many voters, and committed the entry.
    Commits(usize, usize),
    /// It stopped leading, or the client gave up, before it had a quorum.
    NoQuorum,
    /// As the leader, it noted this commit index.
    NotesIndex(u64),
    /// It responded to the leader's heartbeat.
    Acknowledges,
    /// The leader sent it a heartbeat, but had a quorum without its response.
    Uncounted,
    /// It counted this many heartbeat responses of this many voters.
    Confirms(usize, usize),
    /// It has applied this index, and may read.
    Applied(u64),
    /// No leader confirmed its read.
    Unconfirmed,
}

/// A message between two nodes of a [`Sequence`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exchange {
    /// The type of message.
    pub kind: MessageKind,
    /// The sending node, as an index into [`Sequence::nodes`].
    pub from: usize,
    /// The receiving node.
    pub to: usize,
}

/// The replication of a write.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplicateSummary {
    /// The member that proposed it; `None` if none has.
    pub receiver: Option<String>,
    /// The entry's index, once a leader has appended it.
    pub index: Option<u64>,
    /// The number of members that make a quorum, once a leader has appended the entry.
    pub quorum: Option<usize>,
    /// The members that have the entry in their WAL.
    pub holders: Vec<String>,
    /// Whether a member acknowledged the entry without syncing its WAL.
    pub unsynced: bool,
    /// The commit, once there is one.
    pub commit: Option<CommitResult>,
    /// The messages.
    pub sequence: Sequence,
}

/// How an entry was committed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommitResult {
    /// The leader that committed it.
    pub leader: String,
    /// The number of voting members.
    pub voters: usize,
    /// The time since the proposal.
    pub took: u64,
}

/// The confirmation of a linearizable read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadIndexSummary {
    /// The member that serves the read.
    pub member: String,
    /// The number of members that make a quorum.
    pub quorum: usize,
    /// The result.
    pub result: ReadIndexResult,
    /// The messages.
    pub sequence: Sequence,
}

/// The result of ReadIndex.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadIndexResult {
    /// The member has applied the leader's commit index, which is this.
    Confirmed(u64),
    /// No quorum has confirmed a leader.
    Unconfirmed,
    /// The safeguard is switched off.
    Skipped,
}

/// A read of the MVCC store.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RangeSummary {
    /// The member that read.
    pub member: String,
    /// The revision that was read.
    pub revision: i64,
    /// The last request's range and result; `None` for a read-only transaction.
    pub read: Option<RangeRead>,
    /// Who wrote the revisions in the key's index, as far as the journal has them.
    pub writers: Vec<(i64, String)>,
    /// The first row returned.
    pub row: Option<BucketRow>,
    /// For a list that took several requests: their number, and that of the keys that they returned together.
    pub pages: Option<(usize, usize)>,
    /// Whether the revision had been compacted.
    pub compacted: bool,
    /// Whether the API server wanted only the current revision, to wait for it in the watch cache.
    pub probe: bool,
}

/// A row of etcd's key bucket.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BucketRow {
    /// The key.
    pub key: String,
    /// The revision that created the key; 0 in a tombstone.
    pub create_revision: i64,
    /// The row's revision.
    pub mod_revision: i64,
    /// The number of puts since the key was created; 0 in a tombstone.
    pub version: i64,
    /// The value's size.
    pub value_bytes: usize,
}

/// The application of a committed entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoreSummary {
    /// What was asked for.
    pub transaction: Transaction,
    /// The API server's purpose, and the mod_revision that it expects; `None` for etcdctl.
    pub guard: Option<(TxnKind, i64)>,
    /// The result.
    pub effect: Effect,
    /// The revisions of the first row's key, up to that row's. `None` stands for any that the trace does not show.
    pub history: Vec<Option<i64>>,
    /// The number of rows after the first.
    pub more_rows: usize,
    /// For an update: its latest transactions, up to this one.
    pub attempts: Vec<super::Attempt>,
}

/// A request in the form of a transaction. Its parts are pseudocode, and are limited in number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transaction {
    /// The comparisons; none for an unconditional request.
    pub compares: Vec<String>,
    /// The operations if all comparisons hold.
    pub success: Vec<String>,
    /// The operations otherwise.
    pub failure: Vec<String>,
    /// Whether all comparisons held; `None` if the request failed or its result is unknown.
    pub succeeded: Option<bool>,
}

/// What an entry did to the store.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// It created a revision.
    Revision {
        /// The revision.
        revision: i64,
        /// Its first row; `None` if the payload has been evicted.
        row: Option<BucketRow>,
    },
    /// It changed no key, so the store stayed at this revision.
    Unchanged(i64),
    /// It compacted the history before this revision.
    Compacted(i64),
    /// It was refused.
    Failed,
}

impl Effect {
    /// Returns the first row that the entry wrote.
    pub fn row(&self) -> Option<&BucketRow> {
        match self {
            Effect::Revision { row, .. } => row.as_ref(),
            Effect::Unchanged(_) | Effect::Compacted(_) | Effect::Failed => None,
        }
    }
}

/// A new watcher in etcd.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WatchCreated {
    /// The member that serves it.
    pub member: String,
    /// The first revision that it receives.
    pub start_revision: i64,
}

#[test]
fn a_member_that_sent_the_entry_is_not_called_a_follower() {
    let lane = |(member, leader): (&str, bool)| Lane { member: member.into(), leader };
    let node = |(lane, kind)| Node { lane, column: 0, kind };
    let sequence = Sequence {
        lanes: [("m1", false), ("m2", false), ("m3", true), ("m4", false)].map(lane).into(),
        nodes: [(1, NodeKind::Receives), (0, NodeKind::Orders(7)), (2, NodeKind::Elected(3))]
            .map(node)
            .into(),
        exchanges: Vec::new(),
    };
    let expected = [Some(LaneRole::FormerLeader), Some(LaneRole::Follower), Some(LaneRole::Leader), None];
    assert_eq!([0, 1, 2, 3].map(|lane| sequence.role(lane)), expected);
}
