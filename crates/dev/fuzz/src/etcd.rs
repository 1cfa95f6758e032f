//! A cluster of one etcd member without Kubernetes, which starts quickly enough to do so for each input.

use bytes::Bytes;
use cluster::{SavedCluster, World};
use protocol::{Config, Profile};

/// The name of the member and its disk.
pub const MEMBER: &str = "m1";

const WRITES: &str = "etcdctl put /registry/secrets/default/a '{\"kind\":\"Secret\"}'
etcdctl put b 1; etcdctl put b 2; etcdctl compaction 3; etcdctl del b
etcdctl put c 3 --lease $(etcdctl lease grant 600 | cut -d' ' -f2)
etcdctl role add r; etcdctl role grant-permission r read a; etcdctl user add u --no-password; sleep 1";

pub fn config() -> Config {
    Config { members: 1, kube: false, ..Config::default() }
}

/// Returns whether a cluster starts without an API server and without certificates.
pub fn is_small(config: &Config) -> bool {
    !config.kube && config.profile == Profile::Basic
}

/// Returns a cluster with keys, a tombstone, a compaction, a lease, a role and a user.
pub fn sample() -> SavedCluster {
    let world = World::start(config(), None).expect("the configuration is valid");
    world.run_script(WRITES, |_| {});
    world.write_file("notes/a.txt", b"text").expect("the path is valid");
    world.save()
}

/// Returns the name and content of the first file of the sample's member whose name ends with `suffix`.
pub fn sample_file(suffix: &str) -> (String, Bytes) {
    let files = sample().disks.swap_remove(0).1;
    let (name, parts) =
        files.into_iter().find(|(name, _)| name.ends_with(suffix)).expect("the member has it");
    (name, parts.concat().into())
}

/// Starts a member on a disk.
pub fn start_member(disk: &sim::Disk) {
    let disks = vec![(MEMBER.to_owned(), disk.export())];
    start(SavedCluster {
        config: config(),
        releases: Default::default(),
        now: sim::Time(0),
        disks,
        files: Vec::new(),
    });
}

/// Starts a cluster, writes and reads keys, and saves it again. The members may refuse to start.
pub fn start(saved: SavedCluster) {
    let Ok(world) = World::start(saved.config.clone(), Some(saved)) else { return };
    if world.ready() {
        world.run_script("etcdctl put c 4; etcdctl get --from-key ''; etcdctl del --from-key ''", |_| {});
    }
    world.save().to_bytes();
}
