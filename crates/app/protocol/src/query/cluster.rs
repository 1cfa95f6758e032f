//! The cluster: members with their Raft state, the other processes, and the links between members.

use serde::{Deserialize, Serialize};

/// Everything that runs in the world, and what connects the members.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Cluster {
    /// In the order of their names.
    pub members: Vec<Member>,
    /// The event in which the last leader was elected; 0: none was yet.
    pub elected: u64,
    /// The members, the API server and the controllers.
    pub processes: Vec<Process>,
    /// Both directions between any two members.
    pub links: Vec<Link>,
    /// Names of the providers that write, by resource, first match first; empty: not encrypted.
    pub encryption: Vec<(String, String)>,
}

/// An etcd member: Raft's state and log, and how far its store has got. Of one that is down, what its disk
/// holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    /// `m1`, `m2`, ….
    pub name: String,
    /// As etcd derives it from the member's URLs; printed in hexadecimal.
    pub id: u64,
    /// What it is for Raft.
    pub role: RaftRole,
    /// Raft's term, as it knows it.
    pub term: u64,
    /// The member it voted for in this term; 0: none.
    pub vote: u64,
    /// Of the oldest entry still in the log: older ones are in a snapshot.
    pub first_index: u64,
    /// Of the newest entry in the log.
    pub last_index: u64,
    /// Index up to which it knows that a majority has the entries.
    pub commit: u64,
    /// Index up to which entries have changed its store.
    pub applied: u64,
    /// Its store's revision: equal in all members that have applied the same entries.
    pub revision: u64,
    /// Bytes of the backend.
    pub db_size: u64,
    /// The newest entries, oldest first.
    pub log: Vec<Entry>,
}

/// What a member is in its term; `StateType` of `go.etcd.io/raft/v3`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum RaftRole {
    /// Takes entries from a leader, or waits for one.
    #[default]
    Follower,
    /// Gives entries to the others.
    Leader,
    /// Asks for votes in a new term.
    Candidate,
    /// Asks whether it would get votes, without a new term.
    PreCandidate,
    /// Takes entries and has no vote.
    Learner,
    /// The process is down.
    Stopped,
}

/// An entry of a member's Raft log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// Its place: 1 for the first ever.
    pub index: u64,
    /// The term of the leader that appended it.
    pub term: u64,
    /// `txn /registry/pods/default/dnsutils`, `lease grant`, `empty`, …
    pub what: String,
    /// Payload, bytes.
    pub size: u32,
}

/// Something that can be crashed, paused and cut off.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Process {
    /// As [`crate::Fault`] names it.
    pub name: String,
    /// False from a crash to the restart.
    pub alive: bool,
    /// Whether a person stopped it where it stands.
    pub paused: bool,
    /// `ready`, or why not.
    pub state: String,
}

/// One direction between two members.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    /// The sending member.
    pub from: String,
    /// The receiving member.
    pub to: String,
    /// Whether everything on it is lost.
    pub cut: bool,
    /// One-way latency, ns, with what was added to it.
    pub latency: u64,
    /// What a person added to the latency, ns.
    pub delay: u64,
    /// Messages of a thousand that are lost.
    pub loss: u16,
}
