//! The one table of virtual latencies: links, fsync, and the time each stage takes.
//!
//! Links and fsync are medians of etcd 3.6 and kube-apiserver 1.36 on one small Linux machine, rounded. The stages' figures are
//! estimates whose sums come to what whole requests took there. Real disks and networks differ by a factor of ten either way: the
//! table decides in which order things happen and what a drawing's axis shows. A world may put another one in force (zero everywhere
//! when real clients are served).

use core::time::Duration;
use trace::Stage;

/// What takes time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Latency {
    /// One way between a client and the API server.
    ClientLink,
    /// One way between the API server (or etcdctl) and an etcd member.
    EtcdLink,
    /// One way between two etcd members.
    PeerLink,
    /// One fsync of a WAL.
    Fsync,
    /// The work of one stage.
    Stage(Stage),
}

/// A table of latencies. See the module's text for where the figures come from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Latencies {
    /// One way between a client and the API server.
    pub client_link: Duration,
    /// One way between the API server (or etcdctl) and an etcd member.
    pub etcd_link: Duration,
    /// One way between two etcd members.
    pub peer_link: Duration,
    /// One fsync of a WAL.
    pub fsync: Duration,
    /// Multiplies the stages' own figures, in thousandths: 1000 as estimated, 0 none.
    pub stages: u32,
}

impl Latencies {
    /// The table a world starts with. See the module's text for its source.
    pub fn usual() -> Latencies {
        Latencies {
            client_link: Duration::from_micros(200),
            etcd_link: Duration::from_micros(250),
            peer_link: Duration::from_micros(150),
            fsync: Duration::from_micros(1000),
            stages: 1000,
        }
    }

    /// No virtual latency anywhere; what takes no time still happens in order.
    pub fn zero() -> Latencies {
        Latencies {
            client_link: Duration::ZERO,
            etcd_link: Duration::ZERO,
            peer_link: Duration::ZERO,
            fsync: Duration::ZERO,
            stages: 0,
        }
    }

    /// The latency of `what`.
    pub fn of(&self, what: Latency) -> Duration {
        match what {
            Latency::ClientLink => self.client_link,
            Latency::EtcdLink => self.etcd_link,
            Latency::PeerLink => self.peer_link,
            Latency::Fsync => self.fsync,
            Latency::Stage(s) => Duration::from_nanos(stage_nanos(s) * u64::from(self.stages) / 1000),
        }
    }
}

/// Nanoseconds of work a stage takes, as estimated. Stages whose time is a link's or a disk's have none of their own.
fn stage_nanos(s: Stage) -> u64 {
    match s {
        Stage::Kubectl => 90_000,
        Stage::Http => 40_000,
        Stage::Authn => 12_000,
        Stage::Authz => 15_000,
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
        Stage::Reflector => 30_000,
        Stage::WatchCache => 12_000,
        Stage::Watcher => 20_000,
    }
}
