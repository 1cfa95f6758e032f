//! Membership changes: adding, promoting and removing members, and catching up by snapshot.

use crate::common::*;
use sim::Duration;
use wire::etcdserverpb::*;
use wire::rpc::{Status, errors};

const FOURTH: &str = "http://127.0.0.1:42380";

fn add(w: &World, url: &str, is_learner: bool) -> Result<MemberAddResponse, Status> {
    let req = MemberAddRequest { peer_urls: vec![url.into()], is_learner };
    let c = w.client.with_timeout(Duration::from_secs(5));
    w.block(async move { c.member_add(None, req).await })
}

fn promote(w: &World, id: u64) -> Result<MemberPromoteResponse, Status> {
    let c = w.client.with_timeout(Duration::from_secs(5));
    w.block(async move { c.member_promote(None, MemberPromoteRequest { id }).await })
}

fn remove(w: &World, id: u64) -> Result<MemberRemoveResponse, Status> {
    let c = w.client.with_timeout(Duration::from_secs(5));
    w.block(async move { c.member_remove(None, MemberRemoveRequest { id }).await })
}

#[test]
fn learner_catches_up_from_a_snapshot_and_is_promoted() {
    for seed in 0..4 {
        let w = World::new(seed, 3);
        let c = w.client.clone();
        // Write more entries than the log retains.
        w.block(async move {
            for i in 0..5400 {
                c.put(None, put(&format!("k{}", i % 50), &i.to_string())).await.unwrap();
            }
        });
        w.run(Duration::from_secs(6));
        let id = add(&w, FOURTH, true).unwrap().member.unwrap().id;
        assert_eq!(promote(&w, id).unwrap_err(), errors::LEARNER_NOT_READY.status(), "seed {seed}");
        assert_eq!(add(&w, "http://h:1", true).unwrap_err(), errors::TOO_MANY_LEARNERS.status());
        let index = w.cluster.add_slot("m4");
        w.cluster.start_member(index, etcd_server::ClusterConfig::default().member(3).unwrap());
        w.run(Duration::from_secs(8));
        w.settle();
        let s = w.cluster.status(index, 0).unwrap();
        assert!(s.first_index > 1, "seed {seed}: it began with a snapshot");
        assert_hashes_match(&w);

        // A learner rejects writes but serves serializable reads.
        let at = member_client(&w, index);
        w.block(async move {
            let expected = errors::NOT_SUPPORTED_FOR_LEARNER.status();
            assert_eq!(at.put(None, put("a", "1")).await.unwrap_err(), expected);
            let r = at.range(None, RangeRequest { serializable: true, ..get("k1") }).await.unwrap();
            assert_eq!(r.kvs.len(), 1);
        });
        let members = promote(&w, id).unwrap().members;
        assert!(members.iter().all(|m| !m.is_learner));
        assert_eq!(promote(&w, id).unwrap_err(), errors::MEMBER_NOT_LEARNER.status());
        // The quorum of four members is three.
        w.cluster.crash(w.cluster.leader().unwrap());
        w.settle();
        w.put("after", "the leader died");
        assert_hashes_match(&w);
    }
}

#[test]
fn removed_member_stops() {
    for seed in 0..4 {
        let w = World::new(seed, 3);
        w.run(Duration::from_secs(6));
        let removed = (w.cluster.leader().unwrap() + seed as usize % 2) % 3;
        let left = remove(&w, w.cluster.member_id(removed)).unwrap();
        assert_eq!(left.members.len(), 2);
        w.run(Duration::from_secs(5));
        assert!(!w.cluster.process(removed).alive(), "seed {seed}");
        w.put("a", "1");
        assert_eq!(remove(&w, 1).unwrap_err(), errors::MEMBER_NOT_FOUND.status());
        assert_hashes_match(&w);
    }
}

#[test]
fn unstarted_members_cannot_break_quorum() {
    let w = World::new(5, 3);
    w.run(Duration::from_secs(6));
    let first = add(&w, FOURTH, false).unwrap();
    assert_eq!(first.members.len(), 4);
    assert_eq!(
        add(&w, FOURTH, false).unwrap_err(),
        errors::MEMBER_EXIST.status(),
        "the same id in the same second"
    );
    w.run(Duration::from_secs(1));
    assert_eq!(add(&w, FOURTH, false).unwrap_err(), errors::PEER_URL_EXIST.status());
    add(&w, "http://127.0.0.1:52380", false).unwrap();
    let third = add(&w, "http://127.0.0.1:62380", false);
    assert_eq!(third.unwrap_err(), errors::MEMBER_NOT_ENOUGH_STARTED.as_sent());
    assert_eq!(add(&w, "127.0.0.1:1", false).unwrap_err(), errors::MEMBER_BAD_URLS.status());
    w.put("a", "1");
    remove(&w, first.member.unwrap().id).unwrap();
}

#[test]
fn lagging_member_receives_a_snapshot() {
    let w = World::new(6, 3);
    w.put("a", "0");
    let offline = (w.cluster.leader().unwrap() + 1) % 3;
    w.cluster.crash(offline);
    let c = w.client.clone();
    w.block(async move {
        for i in 0..6000 {
            c.put(None, put(&format!("k{}", i % 50), &i.to_string())).await.unwrap();
        }
    });
    w.run(Duration::from_secs(1));
    w.put("b", "1");
    let leader = w.cluster.status(w.cluster.leader().unwrap(), 0).unwrap();
    assert!((5000..5200).contains(&(leader.last_index - leader.first_index)), "{leader:?}");
    w.cluster.restart(offline);
    w.run(Duration::from_secs(8));
    w.settle();
    assert!(w.cluster.status(offline, 0).unwrap().first_index > 900);
    assert_hashes_match(&w);
    // The snapshot survives a restart.
    w.cluster.crash(offline);
    w.cluster.restart(offline);
    w.settle();
    w.put("c", "2");
    assert_hashes_match(&w);
}

#[test]
fn a_membership_change_waits_for_a_leader() {
    let w = World::new(1, 3);
    [1, 2].into_iter().for_each(|member| w.cluster.stop(member));
    w.run(Duration::from_secs(5));
    let (sim, cluster, start) = (w.sim.clone(), w.cluster.clone(), w.sim.now());
    w.sim.process("client").spawn(async move {
        sim.sleep(Duration::from_secs(20)).await;
        cluster.restart(1);
    });
    let c = member_client(&w, 0).with_timeout(Duration::from_secs(15));
    let request = MemberUpdateRequest { id: w.cluster.member_id(2), peer_urls: vec![FOURTH.into()] };
    let error = w.block(async move { c.member_update(None, request).await }).unwrap_err();
    assert_eq!((error.code, (w.sim.now() - start).as_secs()), (wire::rpc::Code::DeadlineExceeded, 15));
    // The abandoned change is not proposed once there is a leader.
    w.settle();
    assert!(w.cluster.membership().unwrap().1.iter().all(|member| member.peer_urls != [FOURTH]));
}

#[test]
fn a_member_can_join_through_one_that_has_received_no_entries() {
    let w = World::with_flags(1, 1, "--max-learners=2");
    let url = |n| format!("http://127.0.0.1:{n}2380");
    for n in [2, 3] {
        add(&w, &url(n), true).unwrap();
    }
    w.sim.net().hold(sim::HoldRule { from: "m1".into(), to: "m2".into(), kind: String::new() });
    // m3 requests the members from m2, whose URL sorts first.
    for n in [2, 3] {
        let config = etcd_server::ClusterConfig { members: 1, ..Default::default() };
        let mut config = config.with_flags("--max-learners=2").unwrap().member(n - 1).unwrap();
        config.initial_cluster = format!("m1=http://127.0.0.1:2380,m2={},m3={}", url(2), url(3));
        w.cluster.start_member(w.cluster.add_slot(&format!("m{n}")), config);
        w.run(Duration::from_secs(1));
    }
    assert_eq!((w.cluster.applied(1), w.cluster.exit_reason(2)), (Some(0), None));
    assert_eq!(w.cluster.applied(2), w.cluster.applied(0));
}
