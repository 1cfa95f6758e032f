//! Snapshots that upstream etcd wrote, restored and served by a simulated member.

use crate::inspect::{database, text};
use serde_json::Value;
use std::path::Path;
use std::process::Command;

const RESTORE: &str = "peer=http://127.0.0.1:12380; export ETCDCTL_ENDPOINTS=http://127.0.0.1:12379
    etcdutl snapshot restore *.db --data-dir restored --initial-cluster default=$peer \
      --initial-advertise-peer-urls $peer 2> restore.log || cat restore.log
    etcd --data-dir restored --listen-peer-urls $peer \
      --listen-client-urls $ETCDCTL_ENDPOINTS --advertise-client-urls $ETCDCTL_ENDPOINTS 2> etcd.log &
    sleep 3; etcdctl put new value > /dev/null; etcdctl get --prefix '' --limit 1 -w json";

#[test]
fn a_restored_member_continues_from_the_snapshot() {
    // The Kubernetes cluster has etcd 3.6.
    for name in ["etcd-3.5", "kubernetes", "etcd-3.7"] {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("restore-{name}.db"));
        std::fs::write(&path, database(name)).unwrap();
        let mut program = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
        program.args(["run", "--world=etcd", "--members=1", "-c", RESTORE, "--file"]).arg(path);
        let output = program.output().unwrap();
        let range: Value =
            serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{name}: {output:?}"));
        let recorded: Value = serde_json::from_str(&text(&format!("{name}.json"))).unwrap();
        let after_put = |field: &str| recorded[field].as_i64().unwrap() + 1;
        assert_eq!(range["header"]["revision"], after_put("revision"), "{name}");
        assert_eq!(range["count"], after_put("keys"), "{name}");
    }
}
