//! Benchmarks the store in isolation: `cargo bench -p etcdscope-mvcc`.
//!
//! Prints `name<TAB>value<TAB>target` rows for `cargo xtask bench`.

use bytes::Bytes;
use mvcc::{Backend, Config, Store};
use wire::etcdserverpb::{CompactionRequest, PutRequest, RangeRequest};

#[allow(clippy::disallowed_methods)] // A benchmark measures wall time; it is not part of the engine.
fn timed<T>(name: &str, n: u64, goal: &str, f: impl FnOnce() -> T) -> T {
    let start = std::time::Instant::now();
    let out = f();
    let s = start.elapsed().as_secs_f64();
    println!("{name}, 1/s\t{:.0}\t{goal}", n as f64 / s);
    out
}

fn key(i: u64) -> Bytes {
    format!("/registry/pods/default/pod-{:06}", i.wrapping_mul(7919) % 100_000).into()
}

fn main() {
    let value = Bytes::from(vec![b'v'; 1500]);
    let n = 1_000_000;
    // Share one value buffer, as requests decoded from a Raft entry do.
    let requests: Vec<PutRequest> =
        (0..n).map(|i| PutRequest { key: key(i), value: value.clone(), ..PutRequest::default() }).collect();
    let mut s = Store::new(Config::default());
    timed("MVCC puts", n, "500000", || {
        for r in &requests {
            s.put(r).expect("a plain put succeeds");
            if s.pending_writes() >= 10_000 {
                s.take_writes();
            }
        }
    });
    let reads: Vec<RangeRequest> =
        (0..n).map(|i| RangeRequest { key: key(i), ..RangeRequest::default() }).collect();
    timed("MVCC single-key reads", n, "", || {
        for r in &reads {
            s.range(r).expect("range succeeds");
        }
    });
    let r = CompactionRequest { revision: s.revision() - 10, physical: true };
    s.compact(&r).expect("the revision exists");
    let rows = s.rows_from(mvcc::Revision::default()).count() as u64;
    timed("MVCC rows compacted", rows, "", || {
        while s.compaction_step(mvcc::COMPACTION_BATCH) != mvcc::CompactionStep::Idle {}
    });
    let mut s = Store::new(Config::default());
    let mut backend = Backend::new();
    timed("MVCC puts with backend commits", 100_000, "", || {
        for r in &requests[..100_000] {
            s.put(r).expect("a plain put succeeds");
            if s.pending_writes() >= 10_000 {
                backend.commit(s.take_writes());
            }
        }
    });
}
