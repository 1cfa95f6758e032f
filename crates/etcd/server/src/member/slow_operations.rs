//! Warns of slow requests, slow syncs of the WAL and late heartbeats.

use super::Member;
use crate::metrics::SLOW_APPLIES;
use gocompat::time::format_std_duration;
use sim::{Duration, Time};

/// etcd's `warnSyncDuration`.
const SLOW_SYNC: Duration = Duration::from_secs(1);

impl Member {
    /// Logs and counts a request that began at `start`, if it exceeded `--warning-apply-duration` (etcd
    /// `etcdserver/txn/util.go`). `prefix` is empty for a Raft entry, and names the kind of a read.
    pub(crate) fn report_if_slow(&self, start: Time, prefix: &str, request: impl FnOnce() -> String) {
        let (took, expected) = (self.sim.now() - start, self.config.warning_apply_duration);
        if took > expected {
            self.registry.inc(SLOW_APPLIES, vec![]);
            let fields = vec![
                ("took", format_std_duration(took)),
                ("expected-duration", format_std_duration(expected)),
                ("prefix", prefix.to_owned()),
                ("request", request()),
            ];
            self.slot.log("warn", "apply request took too long", fields);
        }
    }

    /// Logs a sync of the WAL, if it was slow (etcd `WAL.sync`).
    pub(super) fn report_sync(&self, took: Duration) {
        if took > SLOW_SYNC {
            let fields = vec![
                ("took", format_std_duration(took)),
                ("expected-duration", format_std_duration(SLOW_SYNC)),
            ];
            self.slot.log("warn", "slow fdatasync", fields);
        }
    }

    /// Notes a heartbeat to a peer, and logs it if the last one is more than two intervals old (etcd
    /// `processMessages`). Heartbeats leave from the loop that also waits for the disk.
    pub(super) fn report_heartbeat(&self, to: u64) {
        let (now, expected) = (self.sim.now(), 2 * self.config.heartbeat);
        let last = self.raft.heartbeats_sent.borrow_mut().insert(to, now).unwrap_or(now);
        if now - last > expected {
            let fields = vec![
                ("to", format!("{to:x}")),
                ("heartbeat-interval", format_std_duration(self.config.heartbeat)),
                ("expected-duration", format_std_duration(expected)),
                ("exceeded-duration", format_std_duration(now - last - expected)),
            ];
            let message = "leader failed to send out heartbeat on time; took too long, \
                           leader is overloaded likely from slow disk";
            self.slot.log("warn", message, fields);
        }
    }
}
