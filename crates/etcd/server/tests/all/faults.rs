//! Durability and client-visible errors under crashes, pauses and partitions.

use crate::common::*;
use sim::{Duration, HoldRule, Sim};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::Stage;
use wire::etcdserverpb::*;
use wire::rpc::{Code, errors};

#[test]
fn the_leader_crashes_at_each_stage_and_nothing_acknowledged_is_lost() {
    let stages = [
        Stage::Propose,
        Stage::Append,
        Stage::Quorum,
        Stage::Commit,
        Stage::Apply,
        Stage::Mvcc,
        Stage::TxnResponse,
        Stage::DbPage,
    ];
    for seed in 0..8 {
        for stage in stages {
            let w = World::new(seed, 3);
            w.put("k", "0");
            let leader = w.cluster.leader().unwrap();
            let ctx = w.sim.trace().begin(trace::Request::etcdctl("put", "k"), trace::Client::Etcdctl);
            let c = member_client(&w, leader);
            let result = Rc::new(RefCell::new(None));
            let slot = result.clone();
            w.sim.process("client").spawn(async move {
                let r = c.with_timeout(Duration::from_secs(5)).put(Some(ctx), put("k", "1")).await;
                *slot.borrow_mut() = Some(r);
            });
            let end = w.sim.now() + Duration::from_secs(1);
            w.sim.trace().set_breakpoints(vec![
                sim::Hold { trace: Some(ctx.trace), stage: Some(stage), process: None }.into(),
            ]);
            while !w.sim.stop_requested() {
                assert!(w.sim.step() && w.sim.now() < end, "seed {seed}: {stage:?} was not reached");
            }
            w.sim.clear_stop();
            w.sim.trace().set_breakpoints(vec![]);
            w.cluster.crash(leader);
            w.settle();
            w.run(Duration::from_secs(6));
            let result = result.borrow_mut().take().expect("the call ended");
            let value = w.get("k").kvs[0].value.clone();
            match &result {
                Ok(_) => assert_eq!(&value[..], b"1", "seed {seed}, {stage:?}: acknowledged and lost"),
                Err(s) => assert!(
                    matches!(s.code, Code::Unavailable | Code::DeadlineExceeded),
                    "seed {seed}, {stage:?}: {s}"
                ),
            }
            if matches!(stage, Stage::Commit | Stage::Apply | Stage::Mvcc) {
                assert_eq!(&value[..], b"1", "seed {seed}, {stage:?}: committed and lost");
            }
            w.cluster.restart(leader);
            w.settle();
            w.put("k", "2");
            assert_hashes_match(&w);
        }
    }
}

#[test]
fn a_link_that_duplicates_messages_does_not_repeat_a_forwarded_write() {
    let w = World::new(1, 3);
    let leader = w.cluster.leader().unwrap();
    let follower = (leader + 1) % 3;
    let link = sim::LinkState { duplicate: 1_000_000, ..Default::default() };
    w.sim.net().set_link(w.cluster.process(follower).name(), w.cluster.process(leader).name(), link);
    let c = member_client(&w, follower);
    w.block(async move { c.put(None, put("a", "1")).await }).unwrap();
    w.settle();
    assert_eq!(w.get("a").kvs[0].version, 1);
    assert!(w.sim.fault_effects().duplicated_packets > 0);
}

#[test]
fn cluster_recovers_from_disk() {
    for seed in 0..6 {
        let w = World::new(seed, 3);
        for i in 0..50 {
            w.put(&format!("k{}", i % 7), &i.to_string());
        }
        let before = w.get("k0");
        (0..3).for_each(|i| w.cluster.crash(i));
        w.run(Duration::from_millis(100));
        (0..3).for_each(|i| w.cluster.restart(i));
        w.settle();
        let after = w.get("k0");
        assert_eq!(after.kvs, before.kvs, "seed {seed}");
        assert_eq!(after.header.unwrap().revision, 51);
        w.put("k0", "new");
        assert_hashes_match(&w);
        // After a graceful stop, the backend contains every write.
        (0..3).for_each(|i| w.cluster.stop(i));
        let disk = w.sim.disk("m1");
        let rows = etcd_server::backend::DiskBackend::open(&disk).unwrap();
        assert_eq!(mvcc::Store::restore(mvcc::Config::default(), rows.rows()).revision(), 52);
        (0..3).for_each(|i| w.cluster.restart(i));
        w.settle();
        assert_eq!(&w.get("k0").kvs[0].value[..], b"new");
    }
}

#[test]
fn without_a_quorum() {
    let w = World::new(3, 3);
    w.put("a", "1");
    let leader = w.cluster.leader().unwrap();
    for i in (0..3).filter(|i| *i != leader) {
        w.cluster.crash(i);
    }
    let c = member_client(&w, leader);
    let (cc, sim) = (c.clone(), w.sim.clone());
    w.block(async move {
        // A watch that requires a leader is canceled.
        let watch = cc.require_leader().watch(None).await.unwrap();
        watch.create(WatchCreateRequest { key: "a".into(), ..Default::default() }).unwrap();
        assert!(watch.recv().await.unwrap().created);
        let start = sim.now();
        let e = watch.recv().await.unwrap_err();
        assert_eq!(e, errors::NO_LEADER.status());
        let took = sim.now() - start;
        assert!(took >= Duration::from_secs(3) && took <= Duration::from_secs(6), "{took:?}");
    });
    let (cc, sim) = (c.clone(), w.sim.clone());
    w.block(async move {
        let start = sim.now();
        let e = cc.with_timeout(Duration::from_secs(5)).put(None, put("a", "2")).await.unwrap_err();
        assert_eq!((e.code, e.message.as_str()), (Code::DeadlineExceeded, "context deadline exceeded"));
        assert_eq!(sim.now() - start, Duration::from_secs(5));
        let e = cc.with_timeout(Duration::from_secs(5)).range(None, get("a")).await.unwrap_err();
        assert_eq!(e.message, "context deadline exceeded");
        let r = cc.range(None, RangeRequest { serializable: true, ..get("a") }).await.unwrap();
        assert_eq!(&r.kvs[0].value[..], b"1");
        let s = cc.status(None, StatusRequest {}).await.unwrap();
        assert_eq!((s.leader, s.errors.join(",").as_str()), (0, "etcdserver: no leader"));
        let e = cc.lease_time_to_live(None, LeaseTimeToLiveRequest { id: 5, keys: false });
        let e = sim.timeout(Duration::from_secs(8), e).await;
        assert!(e.is_err(), "expected endless retries: {e:?}");
    });
    let term = w.cluster.status(leader, 0).unwrap().term;
    w.run(Duration::from_secs(600));
    assert_eq!(w.cluster.status(leader, 0).unwrap().term, term, "with pre-vote the term stays");
    let back = (leader + 1) % 3;
    let start = w.sim.now();
    w.cluster.restart(back);
    w.settle();
    assert!(w.sim.now() - start < Duration::from_secs(3));
    assert_eq!(w.cluster.status(leader, 0).unwrap().term, term + 1);
    assert!(w.put("a", "3").header.unwrap().revision > 2);
}

#[test]
fn timed_out_write_can_still_commit() {
    let w = World::new(4, 3);
    let leader = w.cluster.leader().unwrap();
    (0..3).filter(|i| *i != leader).for_each(|i| w.cluster.pause(i));
    let c = member_client(&w, leader);
    let e = w.block(async move { c.put(None, put("a", "1")).await }).unwrap_err();
    assert_eq!(e, errors::TIMEOUT.status());
    (0..3).filter(|i| *i != leader).for_each(|i| w.cluster.resume(i));
    w.settle();
    assert_eq!(&w.get("a").kvs[0].value[..], b"1");
}

#[test]
fn forwarded_put_times_out_if_the_leader_is_paused() {
    let mut due_to_leader = 0;
    for seed in 0..6 {
        let w = World::new(seed, 3);
        w.put("a", "0");
        let leader = w.cluster.leader().unwrap();
        let follower = (leader + 1) % 3;
        w.cluster.pause(leader);
        let (c, sim) = (member_client(&w, follower), w.sim.clone());
        let (put_err, took) = w.block(async move {
            let start = sim.now();
            let e = c.put(None, put("a", "1")).await.unwrap_err();
            (e, sim.now() - start)
        });
        assert!(took >= Duration::from_secs(7) && took < Duration::from_millis(7200), "{took:?}");
        // Only a follower that became the new leader reports the specific cause.
        if put_err == errors::TIMEOUT_DUE_TO_LEADER_FAIL.status() {
            due_to_leader += 1;
        } else {
            assert_eq!(put_err, errors::TIMEOUT.status());
        }
        let c = member_client(&w, follower);
        w.block(async move { c.range(None, get("a")).await }).unwrap();
        w.cluster.resume(leader);
        w.settle();
        assert_hashes_match(&w);
    }
    assert!(due_to_leader > 0);
}

#[test]
fn a_read_outlives_a_change_of_leader() {
    let w = World::new(9, 3);
    w.put("a", "0");
    let leader = w.cluster.leader().unwrap();
    let follower = (leader + 1) % 3;
    w.cluster.pause(leader);
    let (c, sim) = (member_client(&w, follower), w.sim.clone());
    let took = w.block(async move {
        let start = sim.now();
        c.range(None, get("a")).await.unwrap();
        sim.now() - start
    });
    assert!(took > Duration::from_millis(500) && took < Duration::from_secs(4), "{took:?}");
}

#[test]
fn watcher_resumes_after_a_member_crash() {
    let w = World::new(10, 3);
    let options = etcd_client::WatchOptions { key: "k".into(), start_revision: 2, ..Default::default() };
    let seen = Rc::new(RefCell::new(Vec::new()));
    let (mut watcher, s) = (w.client.watcher(None, options), seen.clone());
    w.sim.process("watcher").spawn(async move {
        while let Some(Ok(r)) = watcher.recv().await {
            s.borrow_mut().extend(r.events.iter().map(|e| e.kv.as_ref().unwrap().mod_revision));
        }
    });
    let mut last = 1;
    for round in 0..12 {
        last = w.put("k", &round.to_string()).header.unwrap().revision;
        if round % 3 == 1 {
            let victim = round / 3 % 3;
            w.cluster.crash(victim);
            w.settle();
            last = w.put("k", "while down").header.unwrap().revision;
            w.cluster.restart(victim);
            w.settle();
        }
    }
    w.run(Duration::from_secs(2));
    assert_eq!(*seen.borrow(), (2..=last).collect::<Vec<_>>());
}

/// Hashes the events, messages, disks and traces of a run.
fn fingerprint(seed: u64) -> (u64, u64, u32) {
    let w = World::new(seed, 3);
    let ctx = w.sim.trace().begin(trace::Request::etcdctl("put", "k"), trace::Client::Etcdctl);
    let c = w.client.clone();
    w.block(async move { c.put(Some(ctx), put("t", "1")).await }).unwrap();
    let rng = w.sim.rng("test");
    for i in 0..40 {
        let c = w.client.with_timeout(Duration::from_secs(2));
        let _ = w.block(async move { c.put(None, put(&format!("k{i}"), "v")).await });
        if i % 10 == 5 {
            let victim = rng.below(3) as usize;
            w.cluster.crash(victim);
            w.run(Duration::from_millis(rng.below(3000)));
            w.cluster.restart(victim);
        }
    }
    w.settle();
    let mut crc = 0;
    for m in w.sim.net().message_log(usize::MAX, |_| true) {
        crc = crc32c::crc32c_append(crc, &m.body);
        crc = crc32c::crc32c_append(crc, &m.sent.0.to_be_bytes());
    }
    for d in ["m1", "m2", "m3"] {
        for (name, parts) in w.sim.disk(d).export() {
            let bytes = parts.concat();
            crc = crc32c::crc32c_append(crc, name.as_bytes());
            crc = crc32c::crc32c_append(crc, &bytes);
        }
    }
    w.sim.trace().for_each(|t| crc = crc32c::crc32c_append(crc, format!("{:?}", t.spans).as_bytes()));
    (w.sim.event(), w.sim.now().0, crc)
}

#[test]
fn two_runs_of_a_seed_are_the_same() {
    for seed in 0..10 {
        assert_eq!(fingerprint(seed), fingerprint(seed), "seed {seed}");
    }
    assert_ne!(fingerprint(1), fingerprint(2));
}

#[test]
fn traced_write_records_every_stage() {
    let w = World::new(11, 3);
    let options = etcd_client::WatchOptions { key: "k".into(), ..Default::default() };
    let mut watcher = w.client.watcher(None, options);
    w.sim.process("watcher").spawn(async move { watcher.recv().await });
    w.run(Duration::from_millis(50));
    let ctx = w.sim.trace().begin(trace::Request::etcdctl("put", "k"), trace::Client::Etcdctl);
    let c = member_client(&w, w.cluster.leader().unwrap());
    w.block(async move { c.put(Some(ctx), put("k", "v")).await }).unwrap();
    w.run(Duration::from_millis(300));
    let trace = w.sim.trace().get(ctx.trace).unwrap();
    let mut count: BTreeMap<Stage, usize> = BTreeMap::new();
    for s in &trace.spans {
        assert!(s.end.is_some(), "{} did not end", s.name);
        if let Some(st) = s.stage {
            *count.entry(st).or_default() += 1;
        }
    }
    let want = [
        (Stage::Propose, 1),
        (Stage::Append, 3),
        (Stage::Quorum, 1),
        (Stage::Commit, 1),
        (Stage::Apply, 3),
        (Stage::Mvcc, 3),
        (Stage::DbPage, 3),
        (Stage::TxnResponse, 1),
        (Stage::EtcdWatch, 1),
    ];
    assert_eq!(count, BTreeMap::from(want));
    let propose = trace.spans.iter().find(|s| s.stage == Some(Stage::Propose)).unwrap();
    let entry = propose.output().cloned().unwrap();
    for a in trace.spans.iter().filter(|s| s.stage == Some(Stage::Append)) {
        assert_eq!(a.input().unwrap(), &entry);
        let frame = a.output().cloned().unwrap();
        assert!(frame.windows(entry.len()).any(|w| w == entry), "the WAL record holds the entry");
    }
    let quorum = trace.spans.iter().find(|s| s.stage == Some(Stage::Quorum)).unwrap();
    assert!(quorum.end.unwrap() - quorum.start >= Duration::from_micros(300), "a round trip and a sync");
}

#[test]
fn log_is_compacted_once_replicated() {
    let w = World::new(12, 3);
    let c = w.client.clone();
    w.block(async move {
        for i in 0..6000 {
            c.put(None, put(&format!("k{}", i % 10), "v")).await.unwrap();
        }
    });
    w.run(Duration::from_secs(1));
    w.put("a", "1");
    w.run(Duration::from_millis(300));
    for s in w.cluster.statuses(10).into_iter().flatten() {
        assert!(s.first_index > 900 && s.last_index - s.first_index < 5300, "{s:?}");
        assert_eq!(s.log.len(), 10);
    }
    // A restart still recovers all writes.
    (0..3).for_each(|i| w.cluster.crash(i));
    (0..3).for_each(|i| w.cluster.restart(i));
    w.settle();
    assert_eq!(w.get("a").header.unwrap().revision, 6002);
    assert_hashes_match(&w);
}

#[test]
fn health_and_metrics_over_http() {
    let w = World::new(13, 3);
    w.put("a", "1");
    async fn fetch(sim: Sim, addr: &str, target: &str) -> (u16, String) {
        let conn = sim.net().connect(&sim.process("client"), addr).await.unwrap();
        let req = wire::http::Request::new("GET", target).with_header("Host", addr);
        conn.send(req.encode(), None).await.unwrap();
        let mut parser = wire::http::Parser::responses(wire::http::Limits::default());
        let mut partial = None;
        loop {
            if let Some(r) = parser.next_response(&mut partial).unwrap() {
                return (r.status, String::from_utf8_lossy(&r.body).into_owned());
            }
            parser.push(&conn.recv().await.unwrap().body);
        }
    }
    let http_get = |addr: &'static str, target: &'static str| {
        let sim = w.sim.clone();
        w.block(async move { fetch(sim, addr, target).await })
    };
    assert_eq!(http_get("127.0.0.1:2379", "/health"), (200, r#"{"health":"true","reason":""}"#.into()));
    assert_eq!(
        http_get("127.0.0.1:22379", "/version"),
        (200, r#"{"etcdserver":"3.7.5","etcdcluster":"3.7.0","storage":"3.7.0"}"#.into())
    );
    assert_eq!(http_get("127.0.0.1:2379", "/readyz"), (200, "ok\n".into()));
    assert_eq!(http_get("127.0.0.1:2379", "/nothing").0, 404);
    let (_, metrics) = http_get("127.0.0.1:2379", "/metrics");
    for line in
        ["etcd_server_has_leader 1\n", "etcd_debugging_mvcc_current_revision 2\n", "etcd_mvcc_put_total 1\n"]
    {
        assert!(metrics.contains(line), "{line}");
    }
    assert!(http_get("127.0.0.1:2380", "/members").1.contains("\"name\":\"m3\""));
    w.cluster.crash(1);
    w.cluster.crash(2);
    w.run(Duration::from_secs(5));
    assert_eq!(
        http_get("127.0.0.1:2379", "/health"),
        (503, "{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}\n".into())
    );
    assert_eq!(http_get("127.0.0.1:2379", "/health?serializable=true").0, 200);
}

/// The stale read of etcd-io/etcd#20418.
#[test]
fn a_delayed_retry_of_a_read_does_not_confirm_a_deposed_leader() {
    let w = World::new(1, 3);
    w.put("k", "old");
    let leader = w.cluster.leader().unwrap();
    let (follower, other, net) = ((leader + 1) % 3, (leader + 2) % 3, w.sim.net());
    let hold = |from: usize, kind: &str| {
        let [from, to] = [from, leader].map(|member| w.cluster.process(member).name().to_owned());
        net.hold(HoldRule { from, to, kind: kind.into() });
    };
    let held = |kind: &str| -> Vec<_> { net.held().into_iter().filter(|h| h.packet.kind == kind).collect() };
    let read = |member| {
        let (client, value) = (member_client(&w, member), Rc::new(RefCell::new(None)));
        let result = value.clone();
        w.sim.process("client").spawn(async move {
            *result.borrow_mut() = Some(client.range(None, get("k")).await.unwrap().kvs[0].value.clone());
        });
        value
    };

    // The follower's read is confirmed, but its retry and the other member's heartbeat response are delayed.
    hold(follower, "MsgReadIndex");
    hold(other, "MsgHeartbeatResp");
    let first = read(follower);
    w.run(Duration::from_millis(600));
    let [request, retry] = &held("MsgReadIndex")[..] else { panic!("expected one retry") };
    net.deliver(request.id);
    w.run(Duration::from_millis(50));
    assert_eq!(first.take().unwrap(), "old");
    let responses = held("MsgHeartbeatResp");

    // The others elect a leader and accept a write, which the paused leader does not notice.
    w.cluster.pause(leader);
    hold(follower, "");
    hold(other, "");
    w.run(Duration::from_secs(5));
    let client = member_client(&w, follower);
    w.block(async move { client.put(None, put("k", "new")).await }).unwrap();
    w.cluster.process(leader).resume();

    let second = read(leader);
    for delayed in [std::slice::from_ref(retry), &responses] {
        w.run(Duration::from_millis(20));
        delayed.iter().for_each(|packet| assert!(net.deliver(packet.id)));
    }
    w.run(Duration::from_millis(20));
    assert_eq!(second.take(), None);

    net.hold_rules().iter().for_each(|rule| net.release(rule));
    w.run(Duration::from_secs(2));
    assert_eq!(second.take().unwrap(), "new");
}
