//! Files in published formats must keep opening, so never update those in `tests/published`.
//!
//! Each version has an exercise, an exported cluster, and the part of a share link after `world=`. The cluster and the
//! link contain `~/notes.txt`, the Deployment `web` and the Secret `db`, as [`assert_contents`] expects them.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use cluster::SavedCluster;
use flate2::read::{DeflateDecoder, GzDecoder};
use lesson::Rules;
use protocol::host::Boot;
use protocol::{Command, ETCD, Event, KUBERNETES};
use session::Session;
use session::share_link::ShareLink;
use std::io::Read;

const VERSIONS: [&str; 3] = ["0.1.0", "0.2.0", "0.3.0"];

fn read(version: &str, file: &str) -> Vec<u8> {
    std::fs::read(format!("{}/tests/published/{version}/{file}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn decompress(mut decoder: impl Read) -> Vec<u8> {
    let mut bytes = Vec::new();
    decoder.read_to_end(&mut bytes).unwrap();
    bytes
}

fn assert_contents(session: &Session, version: &str) {
    assert_eq!(session.world().config().leader_elect, version != "0.1.0");
    let (output, _) = session.world().script_output(
        "cat notes.txt; kubectl scale deployment web --replicas=3; sleep 20
        kubectl get replicasets -o jsonpath='{..readyReplicas} '
        kubectl get secret db -o jsonpath='{.data.password}' | base64 -d",
    );
    assert_eq!(output, "my notes\ndeployment.apps/web scaled\n3 s3cret", "{version}");
}

#[test]
fn an_exercise_is_still_solved_by_its_solution() {
    for version in VERSIONS {
        let exercise = String::from_utf8(read(version, "exercise.yaml")).unwrap();
        let problems = lesson::check::check(&exercise, Rules::Basic);
        assert!(problems.is_empty(), "{version}: {problems:?}");
    }
}

#[test]
fn a_saved_cluster_keeps_its_files_keys_and_pods() {
    for version in VERSIONS {
        let saved = decompress(GzDecoder::new(&read(version, "cluster.gz")[..]));
        assert_contents(&Session::boot(Boot { saved: Some(saved), ..Boot::default() }).unwrap(), version);
    }
}

#[test]
fn a_saved_cluster_is_upgraded_once_and_says_what_has_changed() {
    let old = decompress(GzDecoder::new(&read("0.2.0", "cluster.gz")[..]));
    let mut old = SavedCluster::from_bytes(&old).unwrap();
    for (_, parts) in old.files.iter_mut().filter(|(path, _)| path.ends_with("/etcd.yaml")) {
        let flags = "    - --experimental-compaction-batch-limit=7\n    - --experimental-enable-lease-checkpoint=false\n";
        let text = String::from_utf8(parts.concat()).unwrap();
        *parts = vec![text.replace("    - etcd\n", &format!("    - etcd\n{flags}")).into()];
    }
    let open = |saved: SavedCluster| {
        let mut session = Session::boot(Boot { saved: Some(saved.to_bytes()), ..Boot::default() }).unwrap();
        let changes = session.take_events().into_iter().flat_map(|event| match event {
            Event::Upgraded(changes) => changes,
            _ => Vec::new(),
        });
        (changes.map(|change| format!("{} > {}", change.old, change.new)).collect::<Vec<_>>(), session)
    };
    let (changes, session) = open(old);
    for expected in [
        format!("etcd 3.6.14 > etcd {ETCD}"),
        format!("registry.k8s.io/kube-apiserver:v1.36.2 > registry.k8s.io/kube-apiserver:v{KUBERNETES}"),
        format!("registry.k8s.io/etcd:3.6.14-0 > registry.k8s.io/etcd:{ETCD}-0"),
        "--experimental-compaction-batch-limit=7 > --compaction-batch-limit=7".into(),
        "--experimental-enable-lease-checkpoint=false > ".into(),
    ] {
        assert!(changes.contains(&expected), "{expected}: {changes:?}");
    }
    assert_contents(&session, "0.2.0");
    let status =
        "etcdctl endpoint status --endpoints https://etcd1:2379 -w json | jq -r '.[0].Status.storageVersion'";
    assert_eq!(session.world().script_output(status).0, format!("{}.0\n", ETCD.series()));
    let kubelets = "kubectl get nodes -o json | jq -c '[.items[].status.nodeInfo.kubeletVersion] | unique'";
    assert_eq!(session.world().script_output(kubelets).0, format!("[\"v{KUBERNETES}\"]\n"));
    assert_eq!(open(session.world().save()).0, [""; 0]);
}

#[test]
fn a_link_repeats_its_commands() {
    for version in VERSIONS {
        let packed = BASE64_URL_SAFE_NO_PAD.decode(read(version, "link.txt").trim_ascii()).unwrap();
        let mut link = ShareLink::parse(&decompress(DeflateDecoder::new(&packed[..]))).unwrap();
        assert!(link.adapt().unwrap().request.is_some(), "{version}");
        let mut session = Session::boot(Boot { config: link.config, ..Boot::default() }).unwrap();
        let run = link.runs.remove(0);
        for logged in run.inputs {
            session.run(logged.event - session.progress().event, u64::MAX, true);
            session.handle(Command::Input(logged.input));
        }
        session.run(run.end - session.progress().event, u64::MAX, true);
        assert_contents(&session, version);
    }
}
