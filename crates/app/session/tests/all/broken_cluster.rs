//! What the views say while the cluster is broken. The random walks check many more states, but not the words.

use crate::common::Page;
use crate::operations::{procedure, run};
use i18n::headline::{self, Headline};
use i18n::{Lang, T};
use predict::network::Network;
use protocol::explanation::{Explanation, Outcome};
use protocol::query::encryption::StoredState;
use protocol::query::raft::WriteState;
use protocol::query::watch_cache::Refusal;
use protocol::query::*;
use protocol::{Config, Fault, Input, Profile, Tamper};
use trace::{Phase, Stage};

const EN: T = T(Lang::En);

fn etcd(members: u8) -> Page {
    Page::new(Config { kube: false, members, profile: Profile::Kubeadm, ..Config::default() }, 1)
}

fn crash(page: &mut Page, names: &[&str]) {
    names.iter().for_each(|name| page.fault(Fault::Crash { process: (*name).into() }));
}

fn text(line: Headline) -> String {
    EN.join(&[&line.lead, &line.rest])
}

fn doubt(page: &mut Page) -> Option<String> {
    headline::doubt(EN, &page.query(ClusterQuery {}).source).map(text)
}

fn raft_answer(page: &mut Page) -> String {
    let cluster = &page.query(ClusterQuery {});
    let line = headline::raft(EN, Network { cluster, holds: &[] }, &Default::default());
    format!("{}. {}", i18n::raft::quorum(EN, cluster), line.rest)
}

/// Runs a command, and returns its main request.
fn request(page: &mut Page, line: &str) -> Option<u64> {
    page.enter(1, line);
    page.query(NowQuery {}).typed
}

fn value(source: Source) -> ValueQuery {
    ValueQuery { source, outline: true, len: 4096 }
}

fn stored(key: &str) -> ValueQuery {
    value(Source::Stored { key: key.into(), revision: None })
}

fn write_state(page: &mut Page) -> WriteState {
    page.query(ReplicationQuery { selected: None }).write.unwrap().state
}

#[test]
fn one_member_is_not_the_cluster_and_none_is_not_an_empty_one() {
    let page = &mut etcd(3);
    for to in ["m1", "m2"] {
        page.fault(Fault::Cut { from: "m3".into(), to: to.into(), both: true });
    }
    assert_eq!(page.enter(1, "sleep 5; etcdctl put /acked yes"), "OK\n");
    assert_eq!(doubt(page), None);
    crash(page, &["m1", "m2"]);
    assert_eq!(
        doubt(page).unwrap(),
        "This is m3's copy, at revision 1, and may be out of date. m3 has no working leader."
    );
    crash(page, &["m3"]);
    assert_eq!(doubt(page).unwrap(), "Unknown: no etcd member is running. The data is still on their disks.");
    assert_eq!(page.try_query(stored("/acked")), Err(Missing::Unavailable));
    assert_eq!(
        page.try_query(KeyQuery { key: "/acked".into(), around: None, with_fields: true }),
        Err(Missing::Unavailable)
    );
    page.enter(1, "rm -rf /var/lib/etcd*");
    assert_eq!(doubt(page).unwrap(), "Unknown: no etcd member is running.");
}

#[test]
fn removed_members_and_learners_have_no_vote() {
    let page = &mut etcd(5);
    run(
        page,
        "for m in m4 m5; do sleep 6; etcdctl member remove $(etcdctl member list | grep $m, | cut -d, -f1); done",
    );
    run(page, "sleep 6; etcdctl member add n --learner --peer-urls https://etcd8:2380; sleep 1");
    assert_eq!(write_state(page), WriteState::Committed);
    page.enter(1, "etcdctl member promote $(etcdctl member list | grep unstarted | cut -d, -f1)");
    assert_eq!(write_state(page), WriteState::NotProposed);
    crash(page, &["m3"]);
    page.pass(5);
    assert_eq!(
        raft_answer(page),
        "3 voters; a quorum is 2. 2 voters are running, so the next failure stops writes."
    );
    crash(page, &["m1", "m2"]);
    assert_eq!(
        raft_answer(page),
        "3 voters; a quorum is 2. 0 voters are running, so no write can be committed."
    );
    let standings: Vec<_> = page.query(ClusterQuery {}).members.iter().map(|m| m.standing).collect();
    assert_eq!(standings[2..], [Standing::Voter, Standing::Removed, Standing::Removed, Standing::Learner]);
}

#[test]
fn a_restore_discards_only_the_writes_after_its_snapshot() {
    let bumped = procedure("Restore one member");
    for restore in [bumped, &bumped.replace("--bump-revision 1000000000 --mark-compacted", "")] {
        let page = &mut etcd(1);
        let overwritten = request(page, "etcdctl put a 1");
        page.enter(1, "etcdctl put a 2; etcdctl snapshot save backup.db");
        let lost = request(page, "etcdctl put b 1");
        assert!(matches!(page.path(lost).explanation.outcome, Outcome::Stored { revision: 4, .. }));
        run(page, restore);
        assert_eq!(write_state(page), WriteState::Discarded);
        // Another write takes its revision, and is compacted.
        page.enter(1, "etcdctl put c 1; etcdctl put c 2; etcdctl compact 5 --physical");
        // A later restore, which has that revision, does not bring the write back.
        page.enter(1, "etcdctl snapshot save backup.db; etcdctl put d 1");
        run(page, &restore.replace("restored", "again").replace("lib/etcd$", "lib/restored$"));
        assert_eq!(page.path(lost).explanation.outcome, Outcome::Discarded { revision: 4, failure: None });
        assert_eq!(page.query(value(Source::Request { trace: lost, span: None })).row, None);
        assert!(matches!(page.path(overwritten).explanation.outcome, Outcome::Stored { revision: 2, .. }));
    }
}

#[test]
fn only_a_row_is_called_stored() {
    let page = &mut Page::bare(1, 1);
    let bytes = |page: &mut Page, trace| page.query(value(Source::Request { trace, span: None }));
    let created = request(page, "kubectl create secret generic a --from-literal=password=hunter2; sleep 1");
    let first = bytes(page, created);
    assert_eq!(
        headline::decoded(EN, &first).unwrap(),
        "Decoded. etcd stores the Secret's data as raw bytes, not as base64."
    );
    let refused = request(page, "kubectl create secret generic a");
    assert_eq!(bytes(page, refused).row, None);

    let deleted = request(page, "kubectl delete secret a --wait=false; sleep 1");
    let tombstone = bytes(page, deleted);
    assert_eq!(tombstone.row, Some(StoredRow::Tombstone { previous: first.revision }));
    assert_eq!(tombstone.layers.iter().map(|layer| &layer.name).collect::<Vec<_>>(), ["mvccpb.KeyValue"]);
    // The commit of the tombstone has copied the page.
    assert_ne!(bytes(page, created).placement.unwrap().row.page, first.placement.unwrap().row.page);

    assert_eq!(write_state(page), WriteState::Committed);
    page.enter(1, "kubectl create secret generic Invalid_");
    assert_eq!(write_state(page), WriteState::NotProposed);
}

#[test]
fn reads_that_time_out_are_told_apart() {
    let page = &mut Page::bare(1, 1);
    page.input(Input::Hold { trace: None, stage: Stage::Reflector, process: None });
    page.enter(1, "kubectl create configmap a");
    let fallback = request(page, "kubectl get configmaps");
    let e: Explanation = page.path(fallback).explanation;
    let cache = e.phases.iter().find(|report| report.phase == Phase::Cache).unwrap();
    assert!(i18n::conclusion::phase(EN, &e, cache).lead.starts_with("The read waited for the cache"));
    assert_eq!(
        page.query(CacheQuery { name: "configmaps".into(), window: Default::default() }).differing,
        Some(1)
    );

    let failure = |page: &mut Page, line| {
        let trace = request(page, line);
        let reads = page.query(CacheQuery { name: "pods".into(), window: Default::default() }).reads;
        reads.iter().find(|read| Some(read.trace) == trace).map(|read| (read.code, read.refusal)).unwrap()
    };
    assert_eq!(
        failure(page, "kubectl get --raw /api/v1/pods?resourceVersion=9999"),
        (504, Some(Refusal::NotReached(9999)))
    );
    crash(page, &["m2", "m3"]);
    assert_eq!(failure(page, "kubectl get pods"), (504, Some(Refusal::NoQuorum)));
}

#[test]
fn another_endpoint_is_suggested_only_with_a_quorum() {
    let page = &mut etcd(3);
    let mut after_crash = |name| {
        crash(page, &[name]);
        page.pass(5);
        Network { cluster: &page.query(ClusterQuery {}), holds: &[] }.other_endpoint().map(|m| m.name.clone())
    };
    assert_eq!(after_crash("m1").unwrap(), "m2");
    assert_eq!(after_crash("m3"), None);
}

#[test]
fn no_endpoint_is_suggested_if_the_quorum_needs_a_slow_link() {
    let page = &mut etcd(3);
    crash(page, &["m1"]);
    page.pass(5);
    page.input(Input::Fault(Fault::Link {
        from: "m2".into(),
        to: "m3".into(),
        delay: 2_000_000_000,
        loss: 0,
    }));
    assert!(Network { cluster: &page.query(ClusterQuery {}), holds: &[] }.other_endpoint().is_none());
}

#[test]
fn a_damaged_value_is_counted_apart_from_its_neighbours() {
    let page = &mut Page::bare(1, 1);
    let config = include_str!("../../../../../static/manifests/encryption.yaml").to_owned();
    page.input(Input::Encryption { config: Some(config), server: None });
    page.enter(1, "sleep 5; for name in a b c; do kubectl create secret generic $name; done");
    // The first byte of the IV changes only the magic number, and the other offset garbles a block.
    for (name, offset) in [("a", "k8s:enc:aescbc:v1:key1:".len() as u32), ("b", 60)] {
        let key = format!("/registry/secrets/default/{name}");
        page.input(Input::Tamper(Tamper::Flip { key: key.clone().into(), offset }));
        page.pass(1);
        assert!(page.query(stored(&key)).error.is_some(), "{name}");
    }
    let groups = page.query(EncryptionQuery { draft: None }).stored.unwrap();
    let secrets: Vec<_> =
        groups.iter().filter(|g| g.resource == "secrets").map(|g| (g.state, g.count)).collect();
    assert_eq!(secrets, [(StoredState::Current, 1), (StoredState::Unreadable, 2)]);
}

#[test]
fn a_member_that_is_started_by_hand_takes_its_own_place() {
    let page = &mut etcd(3);
    page.enter(1, "mv /etc/kubernetes/manifests/etcd-3.yaml ~; sleep 4");
    page.enter(1, "etcd $(grep -o -- ' --.*' etcd-3.yaml) 2> log & sleep 4");
    crash(page, &["m2"]);
    assert_eq!(page.enter(1, "sleep 5; etcdctl put a 1"), "OK\n");
    assert_eq!(
        raft_answer(page),
        "3 members; a quorum is 2. 2 voters are running, so the next failure stops writes."
    );
    assert_eq!(page.query(ReplicationQuery { selected: None }).write.unwrap().holders, ["m1", "m3@1"]);
    assert_eq!((doubt(page), page.query(ClusterQuery {}).outages), (None, vec![]));

    page.fault(Fault::Restart { process: "m2".into() });
    page.fault(Fault::Lead { process: "m3@1".into() });
    page.enter(1, "sleep 5; etcdctl put a 2; kill %1; sleep 5");
    let write = page.query(ReplicationQuery { selected: None }).write.unwrap();
    assert_eq!((write.leader.as_deref(), write.state), (Some("m3@1"), WriteState::Committed));
    assert_eq!(write.holders[..2], ["m1", "m2"]);
}

#[test]
fn a_paused_member_is_not_captioned_by_its_role() {
    let page = &mut etcd(1);
    let caption = |cluster: &Cluster| EN.s(i18n::raft::caption(cluster, &cluster.members[0]));
    page.fault(Fault::Pause { process: "m1".into() });
    assert_eq!(caption(&page.query(ClusterQuery {})), "suspended");
    page.fault(Fault::Resume { process: "m1".into() });
    assert_eq!(caption(&page.query(ClusterQuery {})), "leader");
}

#[test]
fn a_member_that_waits_for_its_corruption_check_is_starting() {
    let page = &mut etcd(3);
    // A peer that is cut off makes the check wait, whereas a stopped one refuses the connection.
    for to in ["m2", "m3"] {
        page.fault(Fault::Cut { from: "m1".into(), to: to.into(), both: true });
    }
    crash(page, &["m2"]);
    page.fault(Fault::Restart { process: "m2".into() });
    page.pass(3);
    let cluster = page.query(ClusterQuery {});
    assert_eq!(EN.s(i18n::raft::caption(&cluster, &cluster.members[1])), "starting");
    assert!(raft_answer(page).ends_with("until more members have finished starting."));
    assert_eq!(page.enter(1, "sleep 10; etcdctl put a 1 --endpoints https://etcd2:2379"), "OK\n");
}

#[test]
fn bytes_follows_the_store_rather_than_the_response() {
    let page = &mut Page::bare(1, 1);
    page.enter(1, "kubectl get configmaps");
    let leader = page.leader().unwrap();
    let followers = ["m1", "m2", "m3"].into_iter().filter(|name| *name != leader);
    let rules: Vec<_> =
        followers.map(|from| (from.to_owned(), leader.clone(), "MsgAppResp".to_owned())).collect();
    for (from, to, kind) in rules.clone() {
        page.fault(Fault::HoldMessages { from, to, kind });
    }
    let trace = request(page, "kubectl create configmap late");
    let row = |page: &mut Page| page.query(value(Source::Request { trace, span: None })).row;
    assert_eq!(row(page), None);
    for (from, to, kind) in rules {
        page.fault(Fault::ReleaseMessages { from, to, kind });
    }
    page.pass(2);
    assert!(matches!(page.path(trace).explanation.outcome, Outcome::StoredDespiteFailure { .. }));
    assert_eq!(row(page), page.query(stored("/registry/configmaps/default/late")).row);
}

#[test]
fn forcing_a_new_cluster_beside_running_members_splits_it() {
    let force = "sed -i '/--data-dir/a\\    - --force-new-cluster' /etc/kubernetes/manifests/etcd-3.yaml";
    let remove = "etcdctl member remove $(etcdctl member list | grep m3, | cut -d, -f1)";
    for (command, sides) in [(force, &["m3", "m1 m2"][..]), (remove, &[])] {
        let page = &mut etcd(3);
        for to in ["m1", "m2"] {
            page.fault(Fault::Cut { from: "m3".into(), to: to.into(), both: true });
        }
        run(page, &format!("sleep 9; {command}; sleep 20"));
        let cluster = page.query(ClusterQuery {});
        let found: Vec<_> = cluster.separate_clusters().iter().map(|(_, names)| names.join(" ")).collect();
        assert_eq!(found, sides);
        let removed = cluster.members.iter().filter(|m| EN.s(i18n::raft::caption(&cluster, m)) == "removed");
        assert_eq!(removed.count(), usize::from(command == remove));
        assert_eq!(cluster.source.is_current(), sides.is_empty());

        let trace = request(page, "etcdctl put a 1");
        for to in ["m1", "m2"] {
            page.fault(Fault::Heal { from: "m3".into(), to: to.into(), both: true });
        }
        page.pass(5);
        let outcome = page.path(trace).explanation.outcome;
        assert_eq!(matches!(outcome, Outcome::Discarded { .. }), command == force, "{outcome:?}");
    }
}

#[test]
fn a_member_that_has_forced_a_new_cluster_is_not_promised_to_rejoin() {
    let page = &mut Page::new(Config::page(), 0);
    page.fault(Fault::Cut { from: "m1".into(), to: "m3".into(), both: true });
    let manifest = "/etc/kubernetes/manifests/etcd.yaml";
    run(page, &format!("mv {manifest} ~; sleep 15"));
    run(page, &format!("sed '/--data-dir/a\\    - --force-new-cluster' etcd.yaml > {manifest}; sleep 3"));
    run(page, &format!("mv etcd.yaml {manifest}; sleep 15"));
    crash(page, &["m1"]);
    assert_eq!(page.query(ClusterQuery {}).members[0].startup, Startup::Doubtful);
}

#[test]
fn a_member_is_called_crashed_only_after_a_crash() {
    let page = &mut etcd(3);
    let caption = |page: &mut Page| {
        page.pass(10);
        let cluster = page.query(ClusterQuery {});
        EN.s(i18n::raft::caption(&cluster, &cluster.members[2]))
    };
    let process = || "m3".to_owned();
    page.fault(Fault::Crash { process: process() });
    assert_eq!(caption(page), "crashed");
    page.fault(Fault::Restart { process: process() });
    assert_eq!(caption(page), "follower");
    page.fault(Fault::Stop { process: process() });
    assert_eq!(caption(page), "shut down");
}
