//! The leader is killed in the middle of an apply, at each stage from the transaction to its application.

use crate::common::Page;
use protocol::query::ReplicationQuery;
use protocol::{Config, Fault, Run};
use trace::ClusterEventKind::{BecameCandidate, BecameLeader, Crashed};
use trace::Stage;

const COLOR: &str = "printf 'apiVersion: v1\\nkind: ConfigMap\\nmetadata: {name: color}\\ndata: {color: teal}\\n' > color.yaml";

/// The possible upstream outputs when the leader crashes during a write.
const OUTCOMES: [&str; 5] = [
    "configmap/color created",
    "etcdserver: request timed out",
    "etcdserver: leader changed",
    "etcdserver: no leader",
    // The etcd client does not retry a write after a broken connection.
    "rpc error: code = Unavailable desc = error reading from server: EOF",
];

fn kill_at(stage: Stage, seed: u64) -> String {
    let mut page = Page::bare(seed, 2);
    page.enter(1, COLOR);
    page.follow(1);
    page.type_line(1, "kubectl apply -f color.yaml");
    page.run(Run::UntilStage { stage });
    let at = page.path(None).spans.last().map(|s| s.stage);
    let leader = page.leader().expect("a leader");
    page.fault(Fault::Crash { process: leader.clone() });
    page.idle(120);
    let output = page.take(1);
    let output = output.lines().last().unwrap_or_default().to_owned();
    assert!(
        OUTCOMES.iter().any(|e| output.contains(e)),
        "killed {leader} at {stage:?} ({at:?}), seed {seed}: {output:?}"
    );

    page.pass(5);
    // Another leader, and nothing that was acknowledged is lost.
    let next = page.leader().expect("a new leader");
    assert_ne!(next, leader);
    let stored = page.enter(2, "etcdctl get /registry/configmaps/default/color --print-value-only | wc -c");
    let stored = stored.trim() != "0";
    if output.contains("created") {
        assert!(stored, "killed {leader} at {stage:?}, seed {seed}: acknowledged, and lost");
    }
    // The trace ends with the response, or with the error that the command printed.
    let post = page.writes().into_iter().find(|r| r.target.contains("configmaps")).expect("the POST");
    let path = page.path(Some(post.trace));
    let events: Vec<_> = path.cluster_events.iter().map(|e| (&e.process, e.kind.clone())).collect();
    assert_eq!(events[0], (&leader, Crashed));
    let Some(&(winner, BecameLeader(term))) = events.last() else { panic!("no election in {events:?}") };
    assert!(*winner == next && events.contains(&(winner, BecameCandidate(term))), "{events:?}");
    assert_eq!(path.retained_writes, path.acknowledged_writes);
    let outcome = post.outcome.expect("it has ended");
    assert_eq!(outcome.code == 201, output.contains("created"), "{outcome:?} {output}");
    if outcome.code != 201 {
        let why = path.spans.iter().find_map(|s| s.attributes.error().map(str::to_owned));
        assert!(why.as_ref().is_some_and(|w| output.contains(w.as_str())), "{why:?} against {output:?}");
    }

    // The member comes back with the same data.
    page.fault(Fault::Restart { process: leader });
    page.pass(5);
    let revisions: Vec<u64> = page
        .session
        .world()
        .etcd()
        .statuses(0)
        .into_iter()
        .flatten()
        .map(|s| s.revision.unsigned_abs())
        .collect();
    assert_eq!(revisions.len(), 3);
    assert!(revisions.iter().all(|r| *r == revisions[0]), "{revisions:?}");
    output
}

#[test]
fn leader_crash_at_each_stage_loses_no_acknowledged_write() {
    for stage in [
        Stage::ClientTxn,
        Stage::Propose,
        Stage::Append,
        Stage::Quorum,
        Stage::Commit,
        Stage::Apply,
        Stage::Mvcc,
    ] {
        for seed in 1..=2 {
            kill_at(stage, seed);
        }
    }
}

#[test]
fn an_acknowledged_entry_stays_committed_when_every_member_crashes() {
    for members in [1, 3] {
        let mut page = Page::new(Config { kube: false, members, ..Config::default() }, 1);
        assert_eq!(page.enter(1, "etcdctl put k v").trim(), "OK");
        for n in 1..=members {
            page.fault(Fault::Crash { process: format!("m{n}") });
        }
        let replication = page.query(ReplicationQuery { selected: None });
        let highest = replication.members.iter().map(|replica| replica.highest_commit).max();
        assert_eq!(highest, Some(replication.write.unwrap().entry.index), "{members} members");
    }
}
