//! Lease requests that race with writes, a slow apply loop or a change of leader.

use crate::common::*;
use sim::Duration;
use wire::etcdserverpb::*;

const LEASE: i64 = 7;

/// Grants [`LEASE`] and attaches the key `k` to it.
fn grant_with_key(w: &World, ttl: i64) {
    let c = w.client.clone();
    w.block(async move {
        c.lease_grant(None, LeaseGrantRequest { id: LEASE, ttl }).await.unwrap();
        c.put(None, PutRequest { lease: LEASE, ..put("k", "1") }).await.unwrap();
    });
}

#[test]
fn a_revocation_reports_its_own_revision() {
    let w = World::new(1, 1);
    grant_with_key(&w, 60);
    let c = w.client.clone();
    let (first, revoked, last) = w.block(async move {
        let revoke = c.lease_revoke(None, LeaseRevokeRequest { id: LEASE });
        futures::future::join3(c.put(None, put("a", "1")), revoke, c.put(None, put("b", "1"))).await
    });
    let headers = [first.unwrap().header, revoked.unwrap().header, last.unwrap().header];
    let mut revisions = headers.map(|header| header.unwrap().revision);
    revisions.sort_unstable();
    assert_eq!(revisions, [3, 4, 5]);
}

#[test]
fn the_leader_applies_a_grant_before_it_looks_up_the_lease() {
    let w = World::new(1, 3);
    let leader = w.cluster.leader().unwrap();
    // A defragmentation holds up the leader's apply loop for two syncs, and its WAL takes one.
    w.sim.disk(w.cluster.process(leader).name()).set_fsync_latency(Some(Duration::from_millis(250)));
    let c = member_client(&w, leader);
    w.sim.process("client").spawn(async move { c.defragment(None, DefragmentRequest::default()).await });
    w.run(Duration::from_millis(50));
    let c = member_client(&w, (leader + 1) % 3);
    let (renewed, found) = w.block(async move {
        c.lease_grant(None, LeaseGrantRequest { id: LEASE, ttl: 60 }).await.unwrap();
        let find = c.lease_time_to_live(None, LeaseTimeToLiveRequest { id: LEASE, keys: false });
        futures::future::join(c.lease_keep_alive_once(None, LEASE), find).await
    });
    assert_eq!((renewed.unwrap().ttl, found.unwrap().granted_ttl), (60, 60));
}

#[test]
fn a_leader_that_is_stuck_on_its_disk_does_not_revoke_a_renewed_lease() {
    let w = World::new(1, 3);
    grant_with_key(&w, 5);
    w.run(Duration::from_millis(500));
    let old = w.cluster.leader().unwrap();
    let disk = w.sim.disk(w.cluster.process(old).name());
    disk.set_fsync_latency(Some(Duration::from_secs(8)));
    let c = member_client(&w, old);
    w.sim.process("client").spawn(async move { c.put(None, put("other", "1")).await });
    w.run(Duration::from_millis(4000));
    disk.set_fsync_latency(None);
    for _ in 0..10 {
        let c = member_client(&w, (old + 1) % 3);
        w.block(async move { c.lease_keep_alive_once(None, LEASE).await }).unwrap();
        w.run(Duration::from_secs(1));
    }
    assert_eq!(w.get("k").count, 1);
}
