//! Times and limits of a member that flags set, with etcd's own defaults (etcd `server/embed/config.go`).

use core::time::Duration;

/// What a request may take beside two elections.
const REQUEST_MARGIN: Duration = Duration::from_secs(5);
/// Longest election timeout.
const MAX_ELECTION: Duration = Duration::from_secs(50);

/// Default of `--quota-backend-bytes`.
pub const QUOTA_BACKEND_BYTES: u64 = 2_147_483_648;

/// What of the history is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Retention {
    /// `--auto-compaction-mode=periodic`: as long as this.
    Time(Duration),
    /// `--auto-compaction-mode=revision`: so many revisions.
    Revisions(i64),
}

/// The configuration of a cluster. All members use the same settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterConfig {
    /// The initial number of members, 1 to 9.
    pub members: u32,
    /// `--initial-cluster-token`
    pub token: String,
    /// `--quota-backend-bytes`
    pub quota_backend_bytes: u64,
    /// `--auto-compaction-retention`; `None` disables automatic compaction.
    pub retention: Option<Retention>,
    /// `--heartbeat-interval`, also called a tick.
    pub heartbeat: Duration,
    /// `--election-timeout`: how long a follower waits for its leader, at least; at most twice as long.
    pub election: Duration,
    /// `--snapshot-count`: a member that lacks more entries than these gets a snapshot instead.
    pub snapshot_count: u64,
    /// `--snapshot-catchup-entries`: entries kept in memory behind what every member has.
    pub catch_up_entries: u64,
    /// `--max-txn-ops`
    pub max_txn_ops: u32,
    /// `--max-request-bytes`
    pub max_request_bytes: u64,
}

impl Default for ClusterConfig {
    fn default() -> ClusterConfig {
        ClusterConfig {
            members: 3,
            token: "etcd-cluster".into(),
            quota_backend_bytes: QUOTA_BACKEND_BYTES,
            retention: None,
            heartbeat: Duration::from_millis(100),
            election: Duration::from_secs(1),
            snapshot_count: 10_000,
            catch_up_entries: 5000,
            max_txn_ops: mvcc::validate::MAX_TXN_OPS,
            max_request_bytes: mvcc::validate::MAX_REQUEST_BYTES,
        }
    }
}

impl ClusterConfig {
    /// What etcd says of times that do not fit together.
    ///
    /// # Errors
    /// Its sentence (`Config.Validate`).
    pub(crate) fn check(&self) -> Result<(), String> {
        let [heartbeat, election] = [self.heartbeat, self.election].map(|d| d.as_millis());
        for (name, value) in [("heartbeat-interval", heartbeat), ("election-timeout", election)] {
            if value == 0 {
                return Err(format!("--{name} must be >0 (set to 0ms)"));
            }
        }
        if 5 * heartbeat > election {
            return Err(format!(
                "--election-timeout[{election}ms] should be at least as 5 times as --heartbeat-interval[{heartbeat}ms]"
            ));
        }
        if self.election > MAX_ELECTION {
            return Err(format!(
                "--election-timeout[{election}ms] is too long, and should be set less than {}ms",
                MAX_ELECTION.as_millis()
            ));
        }
        Ok(())
    }

    /// Heartbeats after which an election starts.
    pub(crate) fn election_ticks(&self) -> u32 {
        u32::try_from(self.election.as_nanos() / self.heartbeat.as_nanos()).unwrap_or(u32::MAX)
    }

    /// Longest that a request waits for its entry to be applied: 5 s and two election timeouts.
    pub(crate) fn request_timeout(&self) -> Duration {
        REQUEST_MARGIN + 2 * self.election
    }

    /// Largest message a member takes.
    pub(crate) fn max_message_bytes(&self) -> u64 {
        self.max_request_bytes.saturating_add(mvcc::validate::GRPC_OVERHEAD_BYTES)
    }

    /// What the store is told: the shortest lease is one and a half election timeouts, in whole seconds.
    pub(crate) fn store(&self) -> mvcc::Config {
        let shortest = self.heartbeat * (3 * self.election_ticks() / 2);
        mvcc::Config {
            min_lease_ttl: i64::try_from(shortest.as_millis().div_ceil(1000)).unwrap_or(i64::MAX),
            watch_fragment_bytes: self.max_message_bytes(),
            ..mvcc::Config::default()
        }
    }
}
