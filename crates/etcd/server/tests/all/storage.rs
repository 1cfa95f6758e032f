//! The database file of a running member: sizes, quota, defragmentation and provenance.

use crate::common::*;
use bytes::Bytes;
use etcd_server::backend::FILE;
use mvcc::Backend;
use prost::Message;
use sim::Duration;
use trace::{Attribute, Stage, find};
use wire::etcdserverpb::*;
use wire::mvccpb::KeyValue;
use wire::rpc::errors;

fn backend(w: &World, member: usize) -> Backend {
    w.cluster.with_backend(member, Backend::clone).unwrap()
}

/// Compacts to the current revision, and waits until the rows are gone.
fn compact(w: &World) {
    let (client, revision) = (w.client.clone(), w.get("k").header.unwrap().revision);
    w.block(async move { client.compact(None, CompactionRequest { revision, physical: true }).await })
        .unwrap();
    w.run(Duration::from_secs(1));
}

fn defragment(w: &World, member: usize) {
    let client = member_client(w, member);
    w.block(async move { client.defragment(None, DefragmentRequest::default()).await }).unwrap();
}

#[test]
fn previews_predict_compaction_and_defragmentation() {
    let w = World::new(1, 1);
    for round in 0..25 {
        let success = (round..100).map(|key| op_put(&format!("k{key}"), &"v".repeat(key * 20))).collect();
        let client = w.client.clone();
        w.block(async move { client.txn(None, TxnRequest { success, ..Default::default() }).await }).unwrap();
        w.run(Duration::from_millis(200));
    }
    let before = backend(&w, 0);
    let obsolete = |row: mvcc::BucketKey, value: &mvcc::backend::Value| {
        let key = &value.key_value().unwrap().key;
        w.cluster.with_store(0, |store| store.key_index(key).unwrap().modified() != row.rev).unwrap()
    };
    let preview = mvcc::backend::compacted(before.database(), obsolete, 26, Bytes::from(vec![0; 17]).into());
    compact(&w);
    let after = backend(&w, 0);
    assert_eq!((before.rows().count(), after.rows().count()), (2200, 100));
    assert_eq!((after.size(), after.size_in_use()), (preview.size(), preview.size_in_use()));
    assert!(after.database().free_pages().eq(preview.free_pages()));
    assert!(after.size() >= before.size() && after.size_in_use() < before.size_in_use() / 10);
    defragment(&w, 0);
    assert_eq!(w.sim.disk("m1").len(FILE), preview.defragmented().size());
    assert!(backend(&w, 0).size_in_use() <= after.size_in_use());
}

#[test]
fn requests_wait_for_a_defragmentation_and_count_as_slow() {
    let w = World::with_flags(2, 1, "--warning-apply-duration=5ms");
    w.put("big", &"v".repeat(1_000_000));
    let sample = || w.cluster.sample_metrics(0).unwrap();
    assert_eq!((sample().slow_applies, sample().defragmentation), (0.0, (0.0, 0.0)));
    let (client, sim) = (w.client.clone(), w.sim.clone());
    w.block(async move {
        let requests = async {
            sim.sleep(Duration::from_millis(1)).await;
            futures::join!(client.put(None, put("k", "v")), client.range(None, get("other")))
        };
        let (defragmented, (put, got)) =
            futures::join!(client.defragment(None, Default::default()), requests);
        assert!(defragmented.is_ok() && put.is_ok() && got.is_ok());
    });
    // The commit writes 1 MB, and the copy reads and writes it, at 200 MB/s.
    let (seconds, count) = sample().defragmentation;
    assert!((0.015..0.02).contains(&seconds), "{seconds}");
    assert_eq!((count, sample().slow_applies), (1.0, 2.0));
    assert_eq!(w.cluster.log(0).iter().filter(|line| line.text == "apply request took too long").count(), 2);
}

#[test]
fn a_member_that_was_not_defragmented_raises_the_alarm() {
    let w = World::with_flags(3, 3, "--quota-backend-bytes=1000000");
    w.put("k", &"v".repeat(600_000));
    w.run(Duration::from_secs(1));
    w.put("k", "small");
    compact(&w);
    defragment(&w, 0);
    defragment(&w, 1);
    let client = member_client(&w, 0);
    let alarms = w.block(async move {
        client.put(None, put("k", "accepted by m1")).await.unwrap();
        client.range(None, get("k")).await.unwrap();
        assert!(client.put(None, put("k", "refused")).await.unwrap_err().is(errors::NO_SPACE));
        client.alarm(None, AlarmRequest::default()).await.unwrap().alarms
    });
    assert_eq!(alarms, [AlarmMember { member_id: w.cluster.member_id(2), alarm: AlarmType::NoSpace as i32 }]);
    assert_hashes_match(&w);
}

#[test]
fn a_trace_gives_the_offset_of_the_row_in_each_members_file() {
    let w = World::new(4, 3);
    // The first value fits in the root page, and the second needs overflow pages.
    for (size, overflow) in [(10, 0), (10_000, 2)] {
        let ctx = w.sim.trace().begin(trace::Request::etcdctl("put", "k"), trace::Client::Etcdctl);
        let client = w.client.clone();
        w.block(async move { client.put(Some(ctx), put("k", &"v".repeat(size))).await }).unwrap();
        w.run(Duration::from_millis(300));
        let trace = w.sim.trace().get(ctx.trace).unwrap();
        assert_eq!(trace.spans_of(Stage::DbPage).count(), 3);
        for span in trace.spans_of(Stage::DbPage) {
            let row = find!(span.attributes, Attribute::DbRow(row) => row).unwrap();
            let commit = find!(span.attributes, Attribute::DbPage { commit, .. } => commit).unwrap();
            let file = w.sim.disk(&span.process).read(FILE);
            let kv = KeyValue::decode(&file[row.file_offset() as usize..][..row.value.len()]).unwrap();
            assert_eq!((kv.value.len(), kv.mod_revision, row.overflow), (size, row.revision, overflow));
            assert!(commit.written.runs.iter().any(|run| run.contains(&row.page)));
        }
    }
}
