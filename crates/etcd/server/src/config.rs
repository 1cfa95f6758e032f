//! Cluster configuration, with etcd's defaults (etcd `server/embed/config.go`).

use core::time::Duration;

/// Added to two election timeouts to obtain the request timeout.
const REQUEST_MARGIN: Duration = Duration::from_secs(5);
const MAX_ELECTION_MS: u128 = 50_000;

/// Default of `--quota-backend-bytes`.
pub const QUOTA_BACKEND_BYTES: u64 = 2_147_483_648;

/// How much history automatic compaction keeps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Retention {
    /// `--auto-compaction-mode=periodic`: keep the revisions of this period.
    Time(Duration),
    /// `--auto-compaction-mode=revision`: keep this many revisions.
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
    /// `--election-timeout`. Each member randomizes it to between one and two times this value.
    pub election: Duration,
    /// `--snapshot-count`: how many entries are retained for a lagging member before it needs a snapshot.
    pub snapshot_count: u64,
    /// `--snapshot-catchup-entries`: how many extra entries are kept after log compaction.
    pub catch_up_entries: u64,
    /// `--max-txn-ops`
    pub max_txn_ops: u32,
    /// `--max-request-bytes`
    pub max_request_bytes: u64,
}

/// An invalid flag or setting. Except for `NotModelled`, the messages are etcd's.
#[derive(Debug, thiserror::Error)]
#[allow(missing_docs)]
pub enum ConfigError {
    #[error("not modelled here: the flag --{0} of etcd")]
    NotModelled(String),
    #[error("flag provided but not defined: -{0}")]
    UnknownFlag(String),
    #[error("invalid value {value:?} for flag -{flag}: parse error")]
    InvalidNumber { flag: String, value: String },
    #[error("unknown auto-compaction-mode {0:?}")]
    CompactionMode(String),
    #[error("error parsing CompactionRetention: {0}")]
    CompactionRetention(String),
    #[error("--{0} must be >0 (set to 0ms)")]
    Zero(&'static str),
    #[error(
        "--election-timeout[{election}ms] should be at least as 5 times as --heartbeat-interval[{heartbeat}ms]"
    )]
    ElectionTooShort { election: u128, heartbeat: u128 },
    #[error("--election-timeout[{0}ms] is too long, and should be set less than {MAX_ELECTION_MS}ms")]
    ElectionTooLong(u128),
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
    /// Validates the heartbeat interval and election timeout (etcd `Config.Validate`).
    pub(crate) fn validate(&self) -> Result<(), ConfigError> {
        match [self.heartbeat, self.election].map(|d| d.as_millis()) {
            [0, _] => Err(ConfigError::Zero("heartbeat-interval")),
            [_, 0] => Err(ConfigError::Zero("election-timeout")),
            [heartbeat, election] if 5 * heartbeat > election => {
                Err(ConfigError::ElectionTooShort { election, heartbeat })
            }
            [_, election] if election > MAX_ELECTION_MS => Err(ConfigError::ElectionTooLong(election)),
            _ => Ok(()),
        }
    }

    /// Returns the election timeout in ticks.
    pub(crate) fn election_ticks(&self) -> u32 {
        u32::try_from(self.election.as_nanos() / self.heartbeat.as_nanos()).unwrap_or(u32::MAX)
    }

    /// Returns how long a proposal waits to be applied.
    pub(crate) fn request_timeout(&self) -> Duration {
        REQUEST_MARGIN + 2 * self.election
    }

    /// Returns the maximum size of an incoming gRPC message.
    pub(crate) fn max_message_bytes(&self) -> u64 {
        self.max_request_bytes.saturating_add(mvcc::validate::GRPC_OVERHEAD_BYTES)
    }

    /// Derives the store's settings. The minimum lease TTL is 1.5 election timeouts, rounded up to seconds.
    pub(crate) fn store(&self) -> mvcc::Config {
        let shortest = self.heartbeat * (3 * self.election_ticks() / 2);
        mvcc::Config {
            min_lease_ttl: i64::try_from(shortest.as_millis().div_ceil(1000)).unwrap_or(i64::MAX),
            watch_fragment_bytes: self.max_message_bytes(),
            ..mvcc::Config::default()
        }
    }
}
