//! Restarts in which the WAL, the backend and the snapshots disagree about how far the member got.

use crate::common::*;
use etcd_server::wal::{SEGMENT_BYTES, Wal};
use sim::Duration;
use wire::etcdserverpb::{MemberAddRequest, StatusRequest};
use wire::raftpb::HardState;

fn put_many(w: &World, count: usize) {
    (0..count).for_each(|i| drop(w.put("k", &i.to_string())));
    w.run(Duration::from_millis(300));
}

/// Stops a member and lowers the commit index in its WAL, as a crash can: a new commit index alone is not synced.
fn stop_and_forget_commits(w: &World, member: usize, count: u64) {
    w.cluster.stop(member);
    let (mut wal, contents) = Wal::open(&w.sim.disk(w.cluster.process(member).name())).unwrap().unwrap();
    wal.save(Some(HardState { commit: contents.hard_state.commit - count, ..contents.hard_state }), &[]);
}

#[test]
fn the_log_is_not_compacted_beyond_what_has_been_replayed() {
    let w = World::with_flags(1, 3, "--snapshot-catchup-entries=1");
    put_many(&w, 120);
    (0..3).for_each(|member| stop_and_forget_commits(&w, member, 10));
    (0..3).for_each(|member| w.cluster.restart(member));
    w.settle();
    assert_eq!(w.get("k").kvs[0].version, 120);
    assert_hashes_match(&w);
}

#[test]
fn entries_in_a_snapshot_beyond_its_index_are_not_applied_again() {
    let w = World::with_flags(1, 3, "--snapshot-count=15");
    let leader = w.cluster.leader().unwrap();
    let (behind, other) = ((leader + 1) % 3, (leader + 2) % 3);
    w.cluster.stop(behind);
    w.settle();
    put_many(&w, 20);
    put_many(&w, 2);
    w.cluster.stop(other);
    stop_and_forget_commits(&w, leader, 2);
    // The leader cannot commit the last two puts again until the member that is behind has its snapshot.
    [leader, behind].into_iter().for_each(|member| w.cluster.restart(member));
    w.settle();
    assert!(w.cluster.status(behind, 0).unwrap().first_index > 20);
    assert_eq!(w.cluster.status(behind, 0).unwrap().revision, 23);
    assert_hashes_match(&w);
}

#[test]
fn a_snapshot_from_the_leader_counts_as_committed() {
    let mut w = World::with_flags(1, 3, "--snapshot-catchup-entries=1");
    let leader = w.cluster.leader().unwrap();
    let behind = (leader + 1) % 3;
    let names = [leader, behind].map(|member| w.cluster.process(member).name().to_owned());
    w.client = member_client(&w, leader);
    w.sim.net().cut(&names[0], &names[1]);
    put_many(&w, 120);
    w.sim.net().heal(&names[0], &names[1]);
    w.settle();
    assert!(w.cluster.status(behind, 0).unwrap().first_index > 120);
    let client = member_client(&w, behind);
    let status = w.block(async move { client.status(None, StatusRequest {}).await }).unwrap();
    assert_eq!(status.raft_index, status.raft_applied_index);
}

#[test]
fn a_membership_change_at_the_end_of_a_wal_segment_outlives_the_segment() {
    let w = World::with_flags(1, 1, "--snapshot-catchup-entries=1");
    let disk = w.sim.disk("m1");
    let segments = || disk.list().into_iter().filter(|name| name.ends_with(".wal")).collect::<Vec<_>>();
    let first = segments().remove(0);
    let space = || SEGMENT_BYTES - disk.len(&first);
    w.put("large", &"x".repeat(space() as usize - 1000));
    // Leave less space than the membership change needs.
    while space() > 110 {
        w.put("k", "");
    }
    let (c, peer_urls) = (w.client.clone(), vec!["http://127.0.0.1:22380".into()]);
    w.block(async move { c.member_add(None, MemberAddRequest { peer_urls, is_learner: true }).await })
        .unwrap();
    let learner = w.cluster.add_slot("m2");
    let config = etcd_server::ClusterConfig { members: 1, args: Vec::new() };
    w.cluster.start_member(learner, config.member(1).unwrap());
    put_many(&w, 120);
    put_many(&w, 1);
    assert!(!segments().contains(&first));
    w.cluster.stop(0);
    w.cluster.restart(0);
    w.settle();
    assert_eq!(w.cluster.status(0, 0).unwrap().progress.len(), 2);
}
