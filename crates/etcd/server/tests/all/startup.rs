//! Flags that change how a member runs, and starts from wrong or outdated data directories.

use crate::common::*;
use etcd_server::restore::{RestoreTarget, SnapshotFile};
use etcd_server::{Cluster, ClusterConfig, ExitReason, MemberConfig};
use sim::{Duration, Sim};
use wire::etcdserverpb::*;
use wire::rpc::{Status, errors};

fn config(members: u32, flags: &str) -> ClusterConfig {
    ClusterConfig { members, args: flags.split_whitespace().map(str::to_owned).collect() }
}

fn start(seed: u64, members: u32, flags: &str) -> World {
    let sim = Sim::new(seed);
    let cluster = Cluster::start(&sim, config(members, flags));
    let w = World { client: cluster.client(&sim.process("client")), sim, cluster };
    w.settle();
    w
}

/// Returns the configuration of a member of three.
fn member(index: usize, flags: &str) -> MemberConfig {
    config(3, flags).member(index as u32).unwrap()
}

fn disk(w: &World, index: usize) -> sim::Disk {
    w.sim.disk(w.cluster.process(index).name())
}

fn add(w: &World, url: &str, is_learner: bool) -> Result<MemberAddResponse, Status> {
    let (client, request) = (w.client.clone(), MemberAddRequest { peer_urls: vec![url.into()], is_learner });
    w.block(async move { client.member_add(None, request).await })
}

/// Replaces the disk of a stopped member of three with a restored snapshot. The IDs stay the same.
fn restore(w: &World, index: usize, snapshot: &bytes::Bytes, bump: u64) {
    let (c, disk) = (member(index, ""), disk(w, index));
    let target = RestoreTarget::new(
        &w.sim.net(),
        &c.name,
        &c.advertise_peer_urls[0],
        &c.initial_cluster,
        "etcd-cluster",
    );
    let database = SnapshotFile::new(snapshot.clone()).database;
    disk.import(Vec::new());
    w.block(async move { target.unwrap().restore(&database, bump, &disk).await.unwrap() });
}

#[test]
fn limits_on_membership_changes() {
    let w = start(1, 1, "--max-learners=2 --strict-reconfig-check=false");
    add(&w, "http://a:1", true).unwrap();
    add(&w, "http://b:1", true).unwrap();
    assert_eq!(add(&w, "http://c:1", true).unwrap_err(), errors::TOO_MANY_LEARNERS.status());
    // The default rejects this, because no peer has been connected for five seconds.
    add(&start(1, 3, "--strict-reconfig-check=false"), "http://a:1", false).unwrap();
    assert_eq!(add(&start(1, 3, ""), "http://a:1", false).unwrap_err(), errors::UNHEALTHY.status());
}

#[test]
fn a_rejected_member_is_not_added_when_the_log_is_replayed() {
    let w = start(2, 1, "");
    assert_eq!(add(&w, "http://127.0.0.1:2380", false).unwrap_err(), errors::PEER_URL_EXIST.status());
    w.cluster.stop(0);
    w.cluster.restart(0);
    w.settle();
    assert_eq!(w.cluster.status(0, 0).unwrap().progress.len(), 1);
}

#[test]
fn an_isolated_member_raises_its_term_only_without_pre_vote() {
    for (flags, raises) in [("", false), ("--pre-vote=false", true)] {
        let w = start(3, 3, flags);
        let term = w.cluster.status(0, 0).unwrap().term;
        w.sim.net().cut("m1", "m2");
        w.sim.net().cut("m1", "m3");
        w.run(Duration::from_secs(6));
        assert_eq!(w.cluster.status(0, 0).unwrap().term > term, raises, "{flags}");
    }
}

#[test]
fn the_backend_commits_after_the_batch_interval_or_limit() {
    for (flags, commits) in [
        ("--backend-batch-interval=1m", false),
        ("--backend-batch-interval=1m --backend-batch-limit=1", true),
    ] {
        let w = start(4, 1, flags);
        w.put("a", "1");
        w.run(Duration::from_secs(1));
        assert_eq!(
            w.cluster.with_backend(0, |backend| backend.rows().count() == 1),
            Some(commits),
            "{flags}"
        );
    }
}

#[test]
fn old_snap_files_are_purged_and_a_restart_begins_at_the_newest() {
    let w = start(5, 1, "--snapshot-count=5 --max-snapshots=2");
    for i in 0..30 {
        w.put("a", &i.to_string());
        w.run(Duration::from_millis(100));
    }
    let files: Vec<String> = disk(&w, 0).list().into_iter().filter(|file| file.ends_with(".snap")).collect();
    assert_eq!(files.len(), 2);
    w.cluster.stop(0);
    w.cluster.restart(0);
    w.settle();
    assert!(files[1].ends_with(&format!("-{:016x}.snap", w.cluster.status(0, 0).unwrap().first_index - 1)));
    assert_eq!(w.get("a").kvs[0].value, "29");
}

#[test]
fn the_initial_corruption_check_finds_other_data_at_the_same_revision() {
    let [w, other] = ["1", "2"].map(|value| {
        let w = start(6, 3, "");
        w.put("a", value);
        w.settle();
        w.cluster.stop(2);
        w
    });
    disk(&w, 2).import(disk(&other, 2).export());
    w.cluster.start_member(2, member(2, "--feature-gates=InitialCorruptCheck=true"));
    w.run(Duration::from_secs(1));
    assert_eq!(w.cluster.exit_reason(2), Some(ExitReason::Inconsistent(w.cluster.member_id(2))));
}

/// Such mistakes break Raft's assumptions. A member may exit or diverge, but the simulation must go on.
#[test]
fn operator_mistakes_do_not_panic() {
    let seeds = std::env::var("SEEDS").ok().and_then(|n| n.parse().ok()).unwrap_or(4);
    for seed in 0..seeds {
        println!("seed {seed}");
        let flags = if seed % 2 == 0 { "" } else { "--snapshot-count=5 --snapshot-catchup-entries=2" };
        let w = start(seed, 3, flags);
        let rng = w.sim.rng("mistakes");
        let (mut snapshot, mut copy) = (w.cluster.snapshot_file(0).unwrap(), disk(&w, 0).export());
        for step in 0..12 {
            let (index, mut flags) = (rng.below(3) as usize, flags.to_owned());
            snapshot = w.cluster.snapshot_file(index).filter(|_| rng.below(4) == 0).unwrap_or(snapshot);
            w.cluster.crash(index);
            match rng.below(8) {
                0 => flags += " --force-new-cluster",
                1 => restore(&w, index, &snapshot, 100 * rng.below(2)),
                2 => copy = disk(&w, index).export(),
                3 => disk(&w, index).import(copy.clone()),
                4 => disk(&w, index).replace(etcd_server::backend::FILE, snapshot.clone()),
                5 => {
                    let files = disk(&w, index).list();
                    files.iter().filter(|_| rng.below(2) == 0).for_each(|file| disk(&w, index).remove(file));
                }
                n => {
                    disk(&w, index).import(Vec::new());
                    flags += if n == 6 { " --initial-cluster-state=existing" } else { "" };
                }
            }
            w.cluster.start_member(index, member(index, &flags));
            for target in 0..3 {
                w.cluster.restart(target);
                let client = member_client(&w, target).with_timeout(Duration::from_secs(2));
                w.sim.process("client").spawn(async move {
                    for _ in 0..=target {
                        let _ = client.put(None, put("a", &format!("{step}/{target}"))).await;
                    }
                });
            }
            w.run(Duration::from_millis(500 + rng.below(2500)));
        }
    }
}
