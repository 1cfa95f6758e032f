//! What becomes of a write when data directories are copied, restored, mixed or loaded from elsewhere.

use crate::common::Page;
use crate::operations::run;
use protocol::explanation::Outcome;
use protocol::host::Boot;
use protocol::query::raft::WriteState;
use protocol::query::{ClusterQuery, NowQuery, OutageCause, ReplicationQuery};
use protocol::{Config, Fault, Input, Profile};
use session::Session;

const STOP: &str =
    "mv /etc/kubernetes/manifests/etcd*.yaml ~; while pgrep -x etcd > /dev/null; do sleep 1; done";
const START: &str = "mv ~/etcd*.yaml /etc/kubernetes/manifests; sleep 10";
const BUMP: &str = "--bump-revision 1000 --mark-compacted";

fn config(members: u8) -> Config {
    Config {
        kube: false,
        members,
        nodes: 0,
        controllers: false,
        profile: Profile::Kubeadm,
        ..Config::default()
    }
}

fn put(page: &mut Page, key: &str) -> Option<u64> {
    assert_eq!(page.enter(1, &format!("etcdctl put {key} 1")), "OK\n");
    page.query(NowQuery {}).typed
}

/// Names the outcomes of some requests.
fn outcomes<const N: usize>(page: &mut Page, traces: [Option<u64>; N]) -> [&'static str; N] {
    traces.map(|trace| match page.path(trace).explanation.outcome {
        Outcome::Stored { .. } => "stored",
        Outcome::Discarded { .. } => "lost",
        Outcome::Untraceable { .. } => "unknown",
        other => panic!("{other:?}"),
    })
}

/// Makes m1 a cluster of its own, with the data of a snapshot.
fn restore_m1(page: &mut Page, file: &str, flags: &str) {
    let peer = "https://etcd1:2380";
    run(
        page,
        &format!(
            "{STOP}; rm -r /var/lib/etcd; etcdutl snapshot restore {file} --data-dir /var/lib/etcd --name m1 \
             --initial-cluster m1={peer} --initial-advertise-peer-urls {peer} {flags}; {START}"
        ),
    );
}

fn reload(page: &mut Page) {
    let saved = Some(page.session.world().save().to_bytes());
    page.session = Session::boot(Boot { saved, ..Boot::default() }).unwrap();
    page.input(Input::TermOpen { term: 1, cols: 80, rows: 24 });
}

#[test]
fn a_copied_data_directory_has_the_writes_from_before_the_copy() {
    for members in [1, 3] {
        let page = &mut Page::new(config(members), 1);
        let before = put(page, "a");
        run(page, "sleep 1; mkdir old new; cp -r /var/lib/etcd* old");
        let after = put(page, "b");
        run(page, &format!("{STOP}; mv /var/lib/etcd* new; cp -r old/* /var/lib; {START}"));
        // This is the same row at the same revision, and yet another write.
        let again = put(page, "b");
        assert_eq!(outcomes(page, [before, after, again]), ["stored", "lost", "stored"]);
        run(page, &format!("{STOP}; rm -r /var/lib/etcd*; cp -r new/* /var/lib; {START}"));
        assert_eq!(outcomes(page, [before, after, again]), ["stored", "stored", "lost"]);
        run(page, STOP);
        assert_eq!(outcomes(page, [before, after, again]), ["stored", "stored", "lost"]);
    }
}

#[test]
fn a_second_restore_of_a_snapshot_discards_the_writes_since_the_first() {
    for flags in ["", BUMP] {
        let page = &mut Page::new(config(1), 1);
        let saved = put(page, "a");
        run(page, "etcdctl snapshot save backup.db");
        restore_m1(page, "backup.db", flags);
        let first = put(page, "b");
        restore_m1(page, "backup.db", flags);
        let second = put(page, "c");
        assert_eq!(outcomes(page, [saved, first, second]), ["stored", "lost", "stored"]);
    }
}

#[test]
fn a_write_is_lost_once_only_the_restored_member_runs() {
    let page = &mut Page::new(config(3), 1);
    run(page, "etcdctl snapshot save backup.db");
    let write = put(page, "a");
    restore_m1(page, "backup.db", "");
    assert_eq!(page.query(ClusterQuery {}).separate_clusters().len(), 2);
    assert_eq!(outcomes(page, [write]), ["stored"]);
    ["m2", "m3"].into_iter().for_each(|name| page.fault(Fault::Crash { process: name.into() }));
    assert_eq!(outcomes(page, [write]), ["lost"]);
    let pinned = page.query(ReplicationQuery { selected: None }).write.unwrap();
    assert_eq!((pinned.state, pinned.holders), (WriteState::Discarded, Vec::new()));
}

#[test]
fn members_that_were_restored_from_different_snapshots_have_different_writes() {
    let page = &mut Page::new(config(3), 1);
    let in_both = put(page, "a");
    run(page, "etcdctl snapshot save 1.db");
    let in_one = put(page, "b");
    run(page, "etcdctl snapshot save 2.db");
    let peers = "m1=https://etcd1:2380,m2=https://etcd2:2380,m3=https://etcd3:2380";
    let restore = |(n, file, dir)| {
        format!(
            "etcdutl snapshot restore {file} --data-dir /var/lib/{dir} --name m{n} --initial-cluster {peers} \
             --initial-advertise-peer-urls https://etcd{n}:2380"
        )
    };
    let restores =
        [(1, "1.db", "etcd"), (2, "2.db", "etcd-2"), (3, "1.db", "etcd-3")].map(restore).join("; ");
    run(page, &format!("{STOP}; rm -r /var/lib/etcd*; {restores}; {START}"));
    let outcome = page.path(in_one).explanation.outcome;
    assert_eq!(outcome, Outcome::PartlyLost { revision: 3, members: vec!["m2".into()], failure: None });
    let later = put(page, "c");
    page.pass(1);
    assert_eq!(outcomes(page, [in_both, later]), ["stored", "stored"]);
    let pinned = page.query(ReplicationQuery { selected: None }).write.unwrap();
    assert_eq!((pinned.state, pinned.holders.len()), (WriteState::Committed, 3));
}

#[test]
fn an_old_database_under_a_newer_log_catches_up_in_the_same_history() {
    let page = &mut Page::new(config(1), 1);
    run(page, "sleep 1; cp /var/lib/etcd/member/snap/db old");
    let write = put(page, "a");
    run(page, &format!("{STOP}; cp old /var/lib/etcd/member/snap/db; {START}"));
    assert_eq!(page.enter(1, "etcdctl get a --print-value-only"), "1\n");
    assert_eq!(outcomes(page, [write]), ["stored"]);
}

#[test]
fn the_members_of_a_saved_cluster_share_its_new_history() {
    let page = &mut Page::new(config(3), 1);
    page.fault(Fault::Pause { process: "m3".into() });
    run(page, "sleep 5; etcdctl put earlier 1; sleep 1");
    reload(page);
    let write = put(page, "a");
    for name in ["m1", "m2"] {
        page.pass(1);
        page.fault(Fault::Crash { process: name.into() });
        assert_eq!(outcomes(page, [write]), ["stored"]);
        assert_eq!(
            page.query(ReplicationQuery { selected: None }).write.unwrap().state,
            WriteState::Committed
        );
    }
}

#[test]
fn only_a_revision_that_a_foreign_snapshot_has_compacted_is_unknown() {
    let foreign = &mut Page::new(Config { seed: 2, ..config(1) }, 1);
    run(foreign, "for n in 1 2 3; do etcdctl put x $n; done; etcdctl compaction 2");
    let file = foreign.session.world().etcd().snapshot_file(0).unwrap();
    let page = &mut Page::new(config(1), 1);
    let writes = ["a", "b", "c", "d"].map(|key| put(page, key));
    page.session.world().write_file("foreign.db", &file).unwrap();
    restore_m1(page, "foreign.db", "");
    assert_eq!(outcomes(page, writes), ["unknown", "lost", "lost", "lost"]);
}

#[test]
fn a_cache_has_missed_a_restore_even_if_the_revision_has_not_gone_back() {
    let page = &mut Page::new(Config { kube: true, ..config(1) }, 1);
    run(page, "etcdctl snapshot save backup.db; kubectl create configmap lost");
    // A second etcd takes the snapshot past the revision of the first.
    run(
        page,
        "etcdutl snapshot restore backup.db --data-dir other; P=http://127.0.0.1:3379
         etcd --data-dir other --listen-client-urls $P --advertise-client-urls $P \
           --listen-peer-urls http://127.0.0.1:3380 &
         sleep 5; for n in $(seq 50); do env -i etcdctl --endpoints $P put x $n; done
         env -i etcdctl --endpoints $P snapshot save ahead.db; kill %1",
    );
    let before = page.session.world().revision();
    restore_m1(page, "ahead.db", "");
    assert!(page.session.world().revision() > before);
    page.pass(30);
    let causes: Vec<_> = page.query(ClusterQuery {}).outages.into_iter().map(|outage| outage.cause).collect();
    assert_eq!(causes, [OutageCause::MissedRestore]);
}
