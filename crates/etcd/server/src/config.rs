//! The configuration of one member (etcd `server/embed/config.go`).

use crate::flags::Flags;
use core::time::Duration;
use gocompat::strconv::parse_bool;
use gocompat::time::parse_std_duration;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Added to two election timeouts to obtain the request timeout.
const REQUEST_MARGIN: Duration = Duration::from_secs(5);
const MAX_ELECTION_MS: u128 = 50_000;
const MIN_PROGRESS_INTERVAL: Duration = Duration::from_millis(100);
/// The values of `--log-level`, lowest first.
const LOG_LEVELS: [&str; 7] = ["debug", "info", "warn", "error", "dpanic", "panic", "fatal"];
/// The feature gates that are off by default and not modelled.
const UNMODELLED_GATES: [&str; 8] = [
    "AllAlpha",
    "AllBeta",
    "CompactHashCheck",
    "LeaseCheckpoint",
    "LeaseCheckpointPersist",
    "PriorityRequest",
    "SetMemberLocalAddr",
    "StopGRPCServiceOnDefrag",
];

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

/// The configuration of one member. `data/flags.tsv` describes the flags.
#[derive(Clone)]
pub struct MemberConfig {
    /// All flags, including those that are read only once and have no field.
    pub flags: Flags,
    /// Reads certificates and keys. By default every file is missing.
    pub read_file: tls::ReadFile,
    /// `--client-cert-auth`
    pub client_cert_auth: bool,
    /// The settings that have no effect here, as flag names without dashes and their values.
    pub not_modelled: Vec<(String, String)>,
    /// `--name`
    pub name: String,
    /// `--data-dir`
    pub data_dir: String,
    /// `--wal-dir`, or `member/wal` in the data directory.
    pub wal_dir: String,
    /// `--listen-client-urls`
    pub listen_client_urls: Vec<String>,
    /// `--advertise-client-urls`
    pub advertise_client_urls: Vec<String>,
    /// `--listen-peer-urls`
    pub listen_peer_urls: Vec<String>,
    /// `--initial-advertise-peer-urls`
    pub advertise_peer_urls: Vec<String>,
    /// `--listen-metrics-urls`
    pub listen_metrics_urls: Vec<String>,
    /// `--initial-cluster`, which defaults to this member alone.
    pub initial_cluster: String,
    /// The `InitialCorruptCheck` feature gate.
    pub initial_corrupt_check: bool,
    /// `--quota-backend-bytes`. The flag's 0 selects the default, and a negative value disables the limit.
    pub quota_backend_bytes: u64,
    /// `--auto-compaction-retention`; `None` disables automatic compaction.
    pub retention: Option<Retention>,
    /// `--heartbeat-interval`, also called a tick.
    pub heartbeat: Duration,
    /// `--election-timeout`. Each member randomizes it to between one and two times this value.
    pub election: Duration,
    /// `--snapshot-count`: the entries between two `.snap` files.
    pub snapshot_count: u64,
    /// `--snapshot-catchup-entries`: how many extra entries are kept after log compaction.
    pub catch_up_entries: u64,
    /// `--max-txn-ops`
    pub max_txn_ops: u32,
    /// `--max-request-bytes`
    pub max_request_bytes: u64,
    /// `--backend-batch-interval`: the longest delay before an applied change is committed.
    pub batch_interval: Duration,
    /// `--backend-batch-limit`: the number of pending writes that triggers an early commit.
    pub batch_limit: u64,
    /// `--compaction-batch-limit`, in rows.
    pub compaction_batch_limit: u32,
    /// `--compaction-sleep-interval`
    pub compaction_pause: Duration,
    /// `--watch-progress-notify-interval`
    pub progress_interval: Duration,
    /// `--warning-apply-duration`
    pub warning_apply_duration: Duration,
    /// Whether the client URLs also accept TLS with the built-in certificates, as in a [`crate::ClusterConfig`].
    pub(crate) accepts_both_schemes: bool,
    /// The position of `--log-level` in [`LOG_LEVELS`].
    log_level: usize,
}

/// A command line that does not start a member. Except for `NotModelled`, the messages are etcd's.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)]
pub enum ConfigError {
    #[error("not modelled here: the flag --{0} of etcd")]
    NotModelled(String),
    #[error("flag: help requested")]
    HelpRequested,
    #[error("flag: version requested")]
    VersionRequested,
    #[error("bad flag syntax: {0}")]
    Syntax(String),
    #[error("flag provided but not defined: -{0}")]
    UnknownFlag(String),
    #[error("flag needs an argument: -{0}")]
    MissingValue(&'static str),
    #[error("invalid value {value:?} for flag -{flag}: {problem}")]
    InvalidValue { flag: &'static str, value: String, problem: String },
    #[error("invalid boolean value {value:?} for -{flag}: parse error")]
    InvalidBoolean { flag: &'static str, value: String },
    #[error("{0:?} is not a valid flag")]
    Positional(String),
    #[error("invalid value {value:?} for {variable}: {problem}")]
    InvalidVariable { variable: String, value: String, problem: String },
    #[error(
        "conflicting environment variable is shadowed by corresponding command-line flag (either unset environment \
         variable or disable flag)): {0}"
    )]
    ShadowedVariable(String),
    #[error("unrecognized level: {0:?}")]
    LogLevel(String),
    #[error("expected IP in URL for binding ({0})")]
    BindAddress(String),
    #[error("--advertise-client-urls is required when --listen-client-urls is set explicitly")]
    NoAdvertiseClientUrls,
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

impl ConfigError {
    /// Returns whether Go's `flag` package reports the error, before etcd has a log.
    pub fn is_usage_error(&self) -> bool {
        use ConfigError::{InvalidBoolean, InvalidValue, MissingValue, Syntax, UnknownFlag};
        matches!(
            self,
            Syntax(_) | UnknownFlag(_) | MissingValue(_) | InvalidValue { .. } | InvalidBoolean { .. }
        )
    }
}

impl MemberConfig {
    /// Parses and validates the arguments after `etcd`, and the `ETCD_*` variables in `env`.
    pub fn parse(args: &[String], env: &BTreeMap<String, String>) -> Result<MemberConfig, ConfigError> {
        let flags = Flags::parse(args, env)?;
        let text = |name, default: String| match flags.get(name) {
            "" => default,
            value => value.to_owned(),
        };
        let positive = |name, default| Some(flags.number(name)).filter(|n| *n > 0).unwrap_or(default);
        let duration = |name, millis| flags.duration(name).unwrap_or(Duration::from_millis(millis));
        let name = flags.get("name").to_owned();
        let data_dir = text("data-dir", format!("{name}.etcd"));
        let advertise_peer_urls = flags.list("initial-advertise-peer-urls");
        let initial_cluster = match flags.get("initial-cluster") {
            given if name == "default" || given != Flags::default().get("initial-cluster") => {
                given.to_owned()
            }
            _ => advertise_peer_urls.iter().map(|url| format!("{name}={url}")).collect::<Vec<_>>().join(","),
        };
        let level = flags.get("log-level");
        let mut config = MemberConfig {
            read_file: Rc::new(|_| None),
            client_cert_auth: flags.on("client-cert-auth"),
            not_modelled: flags.changed("not modelled"),
            wal_dir: text("wal-dir", format!("{}/member/wal", data_dir.trim_end_matches('/'))),
            listen_client_urls: flags.list("listen-client-urls"),
            advertise_client_urls: flags.list("advertise-client-urls"),
            listen_peer_urls: flags.list("listen-peer-urls"),
            listen_metrics_urls: flags.list("listen-metrics-urls"),
            initial_corrupt_check: false,
            quota_backend_bytes: match flags.get("quota-backend-bytes").starts_with('-') {
                true => u64::MAX,
                false => positive("quota-backend-bytes", QUOTA_BACKEND_BYTES),
            },
            retention: retention(flags.get("auto-compaction-mode"), flags.get("auto-compaction-retention"))?,
            heartbeat: Duration::from_millis(flags.number("heartbeat-interval")),
            election: Duration::from_millis(flags.number("election-timeout")),
            snapshot_count: positive("snapshot-count", 10_000),
            catch_up_entries: positive("snapshot-catchup-entries", 5000),
            max_txn_ops: u32::try_from(flags.number("max-txn-ops")).unwrap_or(u32::MAX),
            max_request_bytes: flags.number("max-request-bytes"),
            batch_interval: duration("backend-batch-interval", 100),
            batch_limit: positive("backend-batch-limit", 10_000),
            compaction_batch_limit: u32::try_from(positive(
                "compaction-batch-limit",
                mvcc::COMPACTION_BATCH.into(),
            ))
            .unwrap_or(u32::MAX),
            compaction_pause: duration("compaction-sleep-interval", 10),
            progress_interval: duration("watch-progress-notify-interval", 600_000).max(MIN_PROGRESS_INTERVAL),
            warning_apply_duration: duration("warning-apply-duration", 100),
            accepts_both_schemes: false,
            log_level: level_rank(level).ok_or_else(|| ConfigError::LogLevel(level.to_owned()))?,
            name,
            data_dir,
            advertise_peer_urls,
            initial_cluster,
            flags,
        };
        config.set_feature_gates()?;
        config.validate()?;
        Ok(config)
    }

    fn set_feature_gates(&mut self) -> Result<(), ConfigError> {
        let value = self.flags.get("feature-gates").to_owned();
        let invalid =
            |problem| ConfigError::InvalidValue { flag: "feature-gates", value: value.clone(), problem };
        for setting in self.flags.list("feature-gates") {
            let (gate, text) = setting
                .split_once('=')
                .ok_or_else(|| invalid(format!("missing bool value for {setting}")))?;
            let enabled = parse_bool(text.trim())
                .map_err(|e| invalid(format!("invalid value of {setting}, err: {e}")))?;
            match gate.trim() {
                "InitialCorruptCheck" => self.initial_corrupt_check = enabled,
                // These affect only performance.
                "FastLeaseKeepAlive" | "TxnModeWriteWithSharedBuffer" => {}
                gate if UNMODELLED_GATES.contains(&gate) => {
                    self.not_modelled.extend(enabled.then(|| ("feature-gates".to_owned(), setting.clone())));
                }
                gate => return Err(invalid(format!("unrecognized feature gate: {gate}"))),
            }
        }
        Ok(())
    }

    /// Validates the URLs and timeouts (etcd `Config.Validate`).
    fn validate(&self) -> Result<(), ConfigError> {
        for url in [&self.listen_peer_urls, &self.listen_client_urls, &self.listen_metrics_urls]
            .into_iter()
            .flatten()
        {
            let host = host_port(url).rsplit_once(':').map_or("", |(host, _)| host).trim_matches(['[', ']']);
            if host != "localhost" && host.parse::<core::net::IpAddr>().is_err() {
                return Err(ConfigError::BindAddress(url.clone()));
            }
        }
        match [self.heartbeat, self.election].map(|d| d.as_millis()) {
            [0, _] => Err(ConfigError::Zero("heartbeat-interval")),
            [_, 0] => Err(ConfigError::Zero("election-timeout")),
            [heartbeat, election] if 5 * heartbeat > election => {
                Err(ConfigError::ElectionTooShort { election, heartbeat })
            }
            [_, election] if election > MAX_ELECTION_MS => Err(ConfigError::ElectionTooLong(election)),
            _ if self.flags.is_set("listen-client-urls") && !self.flags.is_set("advertise-client-urls") => {
                Err(ConfigError::NoAdvertiseClientUrls)
            }
            _ => Ok(()),
        }
    }

    /// Returns whether `--log-level` lets through a line of `level`, in either case.
    pub(crate) fn logs(&self, level: &str) -> bool {
        level_rank(level).is_none_or(|rank| rank >= self.log_level)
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

fn level_rank(level: &str) -> Option<usize> {
    LOG_LEVELS.iter().position(|known| known.eq_ignore_ascii_case(level))
}

/// Removes the scheme of a URL.
pub(crate) fn host_port(url: &str) -> &str {
    url.split_once("://").map_or(url, |(_, rest)| rest)
}

/// Parses the retention (etcd `parseCompactionRetention`). A plain number means hours or revisions, depending
/// on the mode.
fn retention(mode: &str, text: &str) -> Result<Option<Retention>, ConfigError> {
    if !matches!(mode, "periodic" | "revision") {
        return Err(ConfigError::CompactionMode(mode.into()));
    }
    let number = text.parse::<i64>().ok().filter(|n| *n >= 0);
    let time = match number {
        Some(0) => return Ok(None),
        Some(n) if mode == "revision" => return Ok(Some(Retention::Revisions(n))),
        Some(hours) => Duration::from_secs(hours.unsigned_abs().saturating_mul(3600)),
        None => parse_std_duration(text).map_err(|e| ConfigError::CompactionRetention(e.to_string()))?,
    };
    if time.is_zero() {
        return Ok(None);
    }
    // As in etcd, revision mode reads a duration as its number of nanoseconds.
    Ok(Some(match mode {
        "revision" => Retention::Revisions(i64::try_from(time.as_nanos()).unwrap_or(i64::MAX)),
        _ => Retention::Time(time),
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn config(line: &str) -> Result<MemberConfig, String> {
        let args: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        MemberConfig::parse(&args, &BTreeMap::new()).map_err(|e| e.to_string())
    }

    #[test]
    fn defaults_follow_the_name() {
        let c = config("--name a --initial-advertise-peer-urls http://h:2,http://h:1").unwrap();
        assert_eq!((&*c.data_dir, &*c.wal_dir), ("a.etcd", "a.etcd/member/wal"));
        assert_eq!(c.initial_cluster, "a=http://h:1,a=http://h:2");
        assert_eq!(c.store(), mvcc::Config::default());
    }

    #[test]
    fn compaction_retention() {
        let keep = |line: &str| config(line).map(|c| c.retention);
        let seconds = |n| Ok(Some(Retention::Time(Duration::from_secs(n))));
        assert_eq!(keep("--auto-compaction-retention=0"), Ok(None));
        assert_eq!(keep("--auto-compaction-retention=1"), seconds(3600));
        assert_eq!(keep("--auto-compaction-retention=1m30s"), seconds(90));
        let revisions = "--auto-compaction-retention=1000 --auto-compaction-mode=revision";
        assert_eq!(keep(revisions), Ok(Some(Retention::Revisions(1000))));
        assert!(keep("--auto-compaction-retention=soon").is_err_and(|e| e.contains("invalid duration")));
    }

    #[test]
    fn quota() {
        let quota = |line: &str| config(line).map(|c| c.quota_backend_bytes);
        assert_eq!(quota("--quota-backend-bytes=4194304"), Ok(4_194_304));
        assert_eq!(quota("--quota-backend-bytes 0"), Ok(QUOTA_BACKEND_BYTES));
        assert_eq!(quota("--quota-backend-bytes=-1"), Ok(u64::MAX));
        assert!(
            quota("--quota-backend-bytes=x").is_err_and(|e| e.ends_with("-quota-backend-bytes: parse error"))
        );
    }

    #[test]
    fn feature_gates() {
        let c =
            config("--feature-gates=InitialCorruptCheck=true,LeaseCheckpoint=true,CompactHashCheck=false")
                .unwrap();
        assert!(c.initial_corrupt_check);
        assert_eq!(c.not_modelled, [("feature-gates".to_owned(), "LeaseCheckpoint=true".to_owned())]);
        assert!(config("--feature-gates=A=true").is_err_and(|e| e.ends_with("unrecognized feature gate: A")));
    }

    #[test]
    fn times_and_urls() {
        let slow = config("--heartbeat-interval=500 --election-timeout=5000").unwrap();
        assert_eq!((slow.election_ticks(), slow.request_timeout()), (10, Duration::from_secs(15)));
        assert_eq!(slow.store().min_lease_ttl, 8);
        for (line, error) in [
            (
                "--heartbeat-interval=300",
                "--election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[300ms]",
            ),
            (
                "--election-timeout=60000",
                "--election-timeout[60000ms] is too long, and should be set less than 50000ms",
            ),
            ("--heartbeat-interval 0", "--heartbeat-interval must be >0 (set to 0ms)"),
            ("--listen-peer-urls http://h:1", "expected IP in URL for binding (http://h:1)"),
        ] {
            assert_eq!(config(line).err().as_deref(), Some(error));
        }
    }
}
