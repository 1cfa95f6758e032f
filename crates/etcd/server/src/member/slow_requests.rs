//! Reports the requests that take longer than `--warning-apply-duration` (etcd `server/etcdserver/txn/util.go`).

use super::Member;
use crate::metrics::SLOW_APPLIES;
use gocompat::time::format_std_duration;
use sim::Time;

impl Member {
    /// Logs and counts a request that began at `start`, if it was slow. `prefix` is empty for a Raft entry, and
    /// names the kind of a read.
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
}
