//! What a request can change.

/// The most that a request can change, whether or not it succeeds.
///
/// For etcd's methods, `wire::grpc::METHODS` has the values.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Modifies {
    /// It only reads, even if it passes through the Raft log, as `etcdctl alarm list` does.
    #[default]
    Nothing,
    /// The state of a member, without a log entry: its database file, who leads, or a lease's remaining time.
    Member,
    /// Replicated state that has no revision: leases, members, alarms, users and roles.
    Metadata,
    /// Keys or their history.
    Keys,
}

impl Modifies {
    /// Classifies a request to the API server.
    pub fn of_http(method: &str) -> Modifies {
        if matches!(method, "POST" | "PUT" | "PATCH" | "DELETE") { Modifies::Keys } else { Modifies::Nothing }
    }

    /// Reports whether the change takes a Raft log entry.
    pub fn is_write(self) -> bool {
        self >= Modifies::Metadata
    }
}
