//! Virtual latencies, which determine the order of events and the durations in traces.
//!
//! Link and fsync latencies are rounded medians of etcd 3.6 and kube-apiserver 1.36 on one small Linux machine.
//! Stage latencies are estimates that add up to the request durations measured there. Real disks and networks
//! can be ten times faster or slower.

use core::time::Duration;
use trace::Stage;

/// One-way latency between a client and the API server.
pub(crate) const CLIENT_LINK: Duration = Duration::from_micros(200);
/// One-way latency between an etcd client and a member.
pub(crate) const ETCD_LINK: Duration = Duration::from_micros(250);
/// One-way latency between two etcd members.
pub const PEER_LINK: Duration = Duration::from_micros(150);
/// The duration of an fsync on a healthy disk.
pub const FSYNC: Duration = Duration::from_millis(1);
/// The time to read or write one byte of a database file: 200 MB/s, an estimate for a cloud disk.
pub(crate) const DISK_NANOS_PER_BYTE: u64 = 5;

/// Returns the processing time of a stage. It is zero for stages that only wait for the network or the disk.
pub(crate) fn of_stage(stage: Stage) -> Duration {
    Duration::from_nanos(match stage {
        Stage::Kubectl => 90_000,
        Stage::Etcdctl => 0,
        Stage::Http => 40_000,
        Stage::Authn => 12_000,
        Stage::Authz => 15_000,
        Stage::Route => 10_000,
        Stage::CacheWait | Stage::ReadIndex => 0,
        Stage::CacheRead => 2_000,
        Stage::Range => 28_000,
        Stage::Decrypt => 8_000,
        Stage::Deserialize => 12_000,
        Stage::Decode => 60_000,
        Stage::Default => 20_000,
        Stage::Mutate => 70_000,
        Stage::Strategy => 18_000,
        Stage::Validate => 80_000,
        Stage::Admit => 25_000,
        Stage::Storage => 10_000,
        Stage::Convert => 22_000,
        Stage::Codec => 35_000,
        Stage::Transformer => 30_000,
        Stage::ClientTxn => 15_000,
        Stage::Propose => 10_000,
        Stage::Append | Stage::Quorum | Stage::Commit => 0,
        Stage::Apply => 12_000,
        Stage::Mvcc => 18_000,
        Stage::DbPage => 0,
        Stage::TxnResponse => 10_000,
        Stage::Response => 45_000,
        Stage::EtcdWatch => 15_000,
        Stage::Reflector => 10_000,
        Stage::WatchCache => 12_000,
        Stage::Watcher => 20_000,
    })
}
