//! Parses the `etcd` flags that the simulation supports (etcd `server/config`, `server/embed`).

use crate::{ClusterConfig, ConfigError, Retention};
use core::time::Duration;
use gocompat::time::parse_std_duration;

/// Names of all flags of etcd 3.6.
const KNOWN: &str = "
advertise-client-urls auth-token auth-token-ttl auto-compaction-mode auto-compaction-retention auto-tls
backend-batch-interval backend-batch-limit backend-bbolt-freelist-type bcrypt-cost
bootstrap-defrag-threshold-megabytes cert-file cipher-suites client-cert-allowed-hostname client-cert-auth
client-cert-file client-crl-file client-key-file compact-hash-check-time compaction-batch-limit
compaction-sleep-interval corrupt-check-time cors data-dir discovery discovery-cacert discovery-cert
discovery-dial-timeout discovery-endpoints discovery-fallback discovery-insecure-skip-tls-verify
discovery-insecure-transport discovery-keepalive-time discovery-keepalive-timeout discovery-key
discovery-password discovery-proxy discovery-request-timeout discovery-srv discovery-srv-name discovery-token
discovery-user distributed-tracing-address distributed-tracing-instance-id distributed-tracing-sampling-rate
distributed-tracing-service-name downgrade-check-time election-timeout enable-distributed-tracing
enable-grpc-gateway enable-log-rotation enable-pprof experimental-bootstrap-defrag-threshold-megabytes
experimental-compact-hash-check-enabled experimental-compact-hash-check-time
experimental-compaction-batch-limit experimental-compaction-sleep-interval experimental-corrupt-check-time
experimental-distributed-tracing-address experimental-distributed-tracing-instance-id
experimental-distributed-tracing-sampling-rate experimental-distributed-tracing-service-name
experimental-downgrade-check-time experimental-enable-distributed-tracing experimental-enable-lease-checkpoint
experimental-enable-lease-checkpoint-persist experimental-initial-corrupt-check experimental-memory-mlock
experimental-peer-skip-client-san-verification experimental-snapshot-catchup-entries
experimental-stop-grpc-service-on-defrag experimental-txn-mode-write-with-shared-buffer
experimental-warning-apply-duration experimental-warning-unary-request-duration
experimental-watch-progress-notify-interval feature-gates force-new-cluster grpc-keepalive-interval
grpc-keepalive-min-time grpc-keepalive-timeout heartbeat-interval host-whitelist initial-advertise-peer-urls
initial-cluster initial-cluster-state initial-cluster-token initial-election-tick-advance key-file
listen-client-http-urls listen-client-urls listen-metrics-urls listen-peer-urls log-format log-level
log-outputs log-rotation-config-json logger max-concurrent-streams max-learners max-request-bytes
max-snapshots max-txn-ops max-wals memory-mlock metrics name peer-auto-tls peer-cert-allowed-cn
peer-cert-allowed-hostname peer-cert-file peer-client-cert-auth peer-client-cert-file peer-client-key-file
peer-crl-file peer-key-file peer-skip-client-san-verification peer-trusted-ca-file pre-vote
quota-backend-bytes raft-read-timeout raft-write-timeout self-signed-cert-validity snapshot-catchup-entries
snapshot-count socket-reuse-address socket-reuse-port strict-reconfig-check tls-max-version tls-min-version
trusted-ca-file unsafe-no-fsync v2-deprecation wal-dir warning-apply-duration warning-unary-request-duration
watch-progress-notify-interval";

impl ClusterConfig {
    /// Applies the flags of an etcd command line. A quota of 0 selects the default; a negative quota disables
    /// the limit.
    pub fn with_flags(mut self, line: &str) -> Result<ClusterConfig, ConfigError> {
        let mut words = line.split_whitespace();
        let (mut mode, mut keep) = ("periodic", "0");
        while let Some(word) = words.next() {
            let name = word.trim_start_matches('-');
            let (name, value) = match name.split_once('=') {
                Some((n, v)) => (n, v),
                None => (name, words.next().unwrap_or_default()),
            };
            match name {
                "quota-backend-bytes" => {
                    self.quota_backend_bytes = match number::<i64>(name, value)? {
                        0 => crate::QUOTA_BACKEND_BYTES,
                        n => u64::try_from(n).unwrap_or(u64::MAX),
                    };
                }
                "heartbeat-interval" => self.heartbeat = Duration::from_millis(number(name, value)?),
                "election-timeout" => self.election = Duration::from_millis(number(name, value)?),
                "snapshot-count" => self.snapshot_count = number(name, value)?,
                "snapshot-catchup-entries" => self.catch_up_entries = number(name, value)?,
                "max-txn-ops" => self.max_txn_ops = number(name, value)?,
                "max-request-bytes" => self.max_request_bytes = number(name, value)?,
                "auto-compaction-mode" if matches!(value, "periodic" | "revision") => mode = value,
                "auto-compaction-mode" => return Err(ConfigError::CompactionMode(value.into())),
                "auto-compaction-retention" => keep = value,
                _ if KNOWN.split_whitespace().any(|known| known == name) => {
                    return Err(ConfigError::NotModelled(name.into()));
                }
                _ => return Err(ConfigError::UnknownFlag(name.into())),
            }
        }
        self.retention = retention(mode, keep)?;
        self.validate()?;
        Ok(self)
    }
}

fn number<T: core::str::FromStr>(name: &str, value: &str) -> Result<T, ConfigError> {
    value.parse().map_err(|_| ConfigError::InvalidNumber { flag: name.into(), value: value.into() })
}

/// Parses the retention (etcd `parseCompactionRetention`). A plain number means hours or revisions, depending
/// on the mode.
fn retention(mode: &str, text: &str) -> Result<Option<Retention>, ConfigError> {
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

    fn config(line: &str) -> Result<ClusterConfig, String> {
        ClusterConfig::default().with_flags(line).map_err(|e| e.to_string())
    }

    #[test]
    fn compaction_retention() {
        let keep = |line: &str| config(line).map(|c| c.retention);
        assert_eq!(keep("--auto-compaction-retention=0"), Ok(None));
        assert_eq!(
            keep("--auto-compaction-retention=1"),
            Ok(Some(Retention::Time(Duration::from_secs(3600))))
        );
        assert_eq!(
            keep("--auto-compaction-retention=1m30s"),
            Ok(Some(Retention::Time(Duration::from_secs(90))))
        );
        let revisions = "--auto-compaction-retention=1000 --auto-compaction-mode=revision";
        assert_eq!(keep(revisions), Ok(Some(Retention::Revisions(1000))));
        assert!(keep("--auto-compaction-retention=soon").is_err_and(|e| e.contains("invalid duration")));
    }

    #[test]
    fn quota() {
        let quota = |line: &str| config(line).map(|c| c.quota_backend_bytes);
        assert_eq!(quota("--quota-backend-bytes=4194304"), Ok(4_194_304));
        assert_eq!(quota("--quota-backend-bytes 0"), Ok(crate::QUOTA_BACKEND_BYTES));
        assert_eq!(quota("--quota-backend-bytes=-1"), Ok(u64::MAX));
        assert!(
            quota("--quota-backend-bytes=x").is_err_and(|e| e.ends_with("-quota-backend-bytes: parse error"))
        );
        assert_eq!(quota("--name=x"), Err("not modelled here: the flag --name of etcd".into()));
        assert_eq!(quota("--nope=1"), Err("flag provided but not defined: -nope".into()));
    }

    #[test]
    fn times_and_limits() {
        let slow = config("--heartbeat-interval=500 --election-timeout=5000").unwrap();
        assert_eq!((slow.election_ticks(), slow.request_timeout()), (10, Duration::from_secs(15)));
        assert_eq!(slow.store().min_lease_ttl, 8);
        assert_eq!(ClusterConfig::default().store(), mvcc::Config::default());
        assert_eq!(
            config("--heartbeat-interval=300"),
            Err("--election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[300ms]"
                .into())
        );
        assert_eq!(
            config("--election-timeout=60000"),
            Err("--election-timeout[60000ms] is too long, and should be set less than 50000ms".into())
        );
        assert_eq!(
            config("--heartbeat-interval 0"),
            Err("--heartbeat-interval must be >0 (set to 0ms)".into())
        );
        assert_eq!(
            config("--snapshot-count=-1"),
            Err("invalid value \"-1\" for flag -snapshot-count: parse error".into())
        );
    }
}
