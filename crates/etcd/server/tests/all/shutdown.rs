//! Graceful shutdown: its time limits, and faults in the middle of it.

use crate::common::*;
use etcd_server::ShutdownSignal::Terminate;
use sim::Duration;
use trace::Shutdown;

/// Runs until a member has exited, and returns how many milliseconds that took.
fn millis_until_exit(w: &World, member: usize) -> u128 {
    let (process, start) = (w.cluster.process(member), w.sim.now());
    w.block(async move { process.exited().await });
    w.sim.now().since(start).as_millis()
}

/// Sends SIGTERM to the leader, and runs until it has chosen a successor. Returns both.
fn begin_handover(w: &World) -> (usize, usize) {
    let leader = w.cluster.leader().unwrap();
    w.cluster.shut_down(leader, Terminate);
    loop {
        if let Some(Shutdown::HandingOver { to }) = w.cluster.shutdown(leader) {
            return (leader, (0..3).find(|member| w.cluster.member_id(*member) == to).unwrap());
        }
        assert!(w.sim.step() && w.cluster.process(leader).alive(), "there was no handover");
    }
}

#[test]
fn a_leader_hands_over_within_one_heartbeat_interval() {
    let w = World::new(1, 3);
    let (leader, successor) = begin_handover(&w);
    assert_eq!(millis_until_exit(&w, leader), 100);
    assert_eq!(w.cluster.leader(), Some(successor));
    let successor = Some(w.cluster.member_id(successor));
    assert_eq!(w.cluster.shutdown(leader), Some(Shutdown::Finished { successor }));
}

#[test]
fn a_watch_delays_the_exit_by_the_request_timeout_while_other_members_take_the_writes() {
    let w = World::new(1, 3);
    let follower = (w.cluster.leader().unwrap() + 1) % 3;
    let client = member_client(&w, follower);
    let _watch = w.block(async move { client.watch(None).await.unwrap() });
    w.run(Duration::from_millis(10));
    let start = w.sim.now();
    w.cluster.shut_down(follower, Terminate);
    for n in 0..10 {
        w.put("k", &n.to_string());
    }
    w.cluster.shut_down(follower, Terminate);
    millis_until_exit(&w, follower);
    assert_eq!(w.sim.now().since(start), Duration::from_secs(7));
}

#[test]
fn a_leader_whose_successor_dies_exits_after_the_request_timeout() {
    let w = World::new(1, 3);
    let (leader, successor) = begin_handover(&w);
    w.cluster.crash(successor);
    assert_eq!(millis_until_exit(&w, leader), 7000);
    assert_eq!(w.cluster.shutdown(leader), Some(Shutdown::Finished { successor: None }));
    let warning = w.cluster.log(leader).into_iter().find(|line| line.text == "leadership transfer failed");
    assert_eq!(warning.unwrap().fields[1].1, "etcdserver: request timed out, leader transfer took too long");
}

#[test]
fn the_only_member_exits_at_once_and_keeps_its_writes() {
    let w = World::new(1, 1);
    w.put("k", "v");
    w.cluster.shut_down(0, Terminate);
    assert_eq!(millis_until_exit(&w, 0), 0);
    w.cluster.restart(0);
    w.settle();
    assert_eq!(&w.get("k").kvs[0].value[..], b"v");
}

#[test]
fn a_crash_at_any_point_of_a_handover_loses_no_acknowledged_write() {
    for events in 0..40 {
        let w = World::new(events, 3);
        w.put("k", "v");
        let (leader, successor) = begin_handover(&w);
        (0..events).for_each(|_| assert!(w.sim.step()));
        let victim = if events % 2 == 0 { leader } else { successor };
        w.cluster.crash(victim);
        millis_until_exit(&w, leader);
        [leader, successor].into_iter().for_each(|member| w.cluster.restart(member));
        w.settle();
        assert_eq!(&w.get("k").kvs[0].value[..], b"v", "crash after {events} events");
        assert_hashes_match(&w);
    }
}
