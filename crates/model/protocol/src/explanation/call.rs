//! A call to etcd by a client of its own, such as etcdctl: which members it reached, and what they replied.
//!
//! ```text
//!   etcdctl lease grant 60
//!     ── LeaseGrant ──▶ m1   Delivery::Responded, applied entry 315      Reply::Granted(60)
//!                       m2   applied entry 315
//! ```

use serde::{Deserialize, Serialize};

/// One gRPC call, with its retries.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EtcdCall {
    /// Such as `Put`.
    pub method: String,
    /// What it concerns, such as a key, `lease 694d77aa9e38260f` or `alarms`.
    pub title: String,
    /// Whether it reads, writes or watches keys. Only such a call is drawn with its phases.
    pub is_about_keys: bool,
    /// What a successful call has found or done, unless it is about keys or its payloads have been evicted.
    pub reply: Option<Reply>,
    /// The members that it was meant for, and then those that have its log entry.
    pub members: Vec<Reached>,
}

impl EtcdCall {
    /// Returns the members that it was meant for, and how it got on with each.
    pub fn deliveries(&self) -> impl DoubleEndedIterator<Item = (&str, &CallStatus)> {
        self.members.iter().filter_map(|member| Some((member.name.as_str(), member.delivery.as_ref()?)))
    }
}

/// A member's part in a call.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reached {
    /// Its name, or the address if no member is known there.
    pub name: String,
    /// `None` if it has only got the log entry.
    pub delivery: Option<CallStatus>,
    /// The index of the call's entry, if its log has that.
    pub entry: Option<u64>,
    /// Whether it has applied the entry.
    pub has_applied: bool,
}

/// How a call got on with a member that it was meant for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CallStatus {
    /// The client is waiting for a connection or for the response.
    Waiting,
    /// The client has given up without a connection.
    NoConnection,
    /// The client has sent it, and given up.
    NoResponse,
    /// It has failed with this message.
    Error(String),
    /// It has succeeded.
    Responded,
}

/// What a call that is not about keys has found or done. Sizes are in bytes, and TTLs in seconds. A member that has no
/// name is given by its ID in hexadecimal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "each variant documents its fields")]
pub enum Reply {
    /// The member's own view of itself, with the `errors` that it reports, such as an alarm.
    Status { is_leader: bool, is_learner: bool, revision: i64, size: u64, errors: Vec<String> },
    /// The verdict of `etcdctl endpoint health` on all calls to the endpoint: its error, unless it is healthy.
    Health(Option<String>),
    /// The hash of the member's keys up to a revision.
    Hash { hash: u32, revision: i64 },
    /// The size of the member's database file.
    Defragmented { before: u64, after: u64 },
    /// The member has sent its database, as of this revision.
    Snapshot(i64),
    /// The leader has handed over to this member.
    LeaderMoved(String),
    /// The cluster's members.
    Members(Vec<String>),
    /// A change of the membership, after which the cluster has this number of `voters`.
    Member { edit: Edit, name: String, is_learner: bool, voters: usize },
    /// The active alarms, such as `NOSPACE (m1)`.
    Alarms(Vec<String>),
    /// The alarms that were active.
    Disarmed(Vec<String>),
    /// The history before this revision was compacted.
    Compacted(i64),
    /// The lease was granted with this TTL.
    Granted(i64),
    /// The lease was renewed to this TTL.
    Renewed(i64),
    /// The lease has this TTL left.
    Remaining(i64),
    /// The lease has expired, or does not exist.
    LeaseGone,
    /// The lease was revoked.
    Revoked,
    /// The number of leases, users or roles.
    Count(usize),
    /// Whether authentication is enabled afterwards.
    Authentication(bool),
    /// The client has got a token.
    LoggedIn,
    /// The user or the role was edited, or else read.
    Account(Option<Edit>),
    /// The cluster's version, which a downgrade request has left as it was.
    Version(String),
}

/// What has happened to a member, a user or a role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Edit {
    /// It is new.
    Added,
    /// It has other URLs, roles or permissions, or another password.
    Changed,
    /// The learner has become a voter.
    Promoted,
    /// It is gone.
    Removed,
}
