//! Snapshots of earlier Kubernetes releases, and what the modelled release serves from them
//! (`tests/conformance/snapshots/releases.sh`).

use crate::inspect::{database, recording};
use backup::{Backup, Selection};
use bytes::Bytes;
use futures::FutureExt;
use inspect::snapshot::Decrypter;
use protocol::backup::ValueError;
use serde_json::{Value, json};
use std::io::Read;
use std::path::Path;
use std::process::Command;
use wire::mvccpb::KeyValue;

const POLICY_REMOVED: &str = "PodSecurityPolicy of policy/v1beta1 was removed in Kubernetes 1.25";

/// Runs the program with a release's snapshot as its third argument. Returns its standard output and error.
fn succeed(release: &str, command: [&str; 2], args: &[&str]) -> [String; 2] {
    let mut program = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
    let file = recording(&format!("releases/{release}.db.gz"));
    let output = program.args(command).arg(file).args(args).output().unwrap();
    let texts = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert!(output.status.success(), "{}", texts.concat());
    texts
}

fn run(release: &str, script: &str) -> [String; 2] {
    succeed(release, ["run", "--snapshot"], &["-c", script])
}

/// Returns the result of a future that reads only from memory.
fn now<T>(future: impl Future<Output = T>) -> T {
    future.now_or_never().unwrap()
}

fn open(name: &str) -> Backup {
    let data = Bytes::from(database(name));
    now(Backup::open(Box::new(data.clone()), data.len() as u64, |_| ())).unwrap()
}

fn assert_serves_as_upstream(release: &str) {
    let mut recorded = String::new();
    let file = std::fs::File::open(recording(&format!("releases/{release}.txt.gz"))).unwrap();
    flate2::read::GzDecoder::new(file).read_to_string(&mut recorded).unwrap();
    let commands = recorded.lines().filter_map(|line| line.strip_prefix("$ "));
    let script = commands.map(|command| format!("echo '$ {command}'; {command} 2>/dev/null"));
    let [output, notes] = run(release, &Vec::from_iter(script).join("\n"));
    for (ours, upstream) in output.split("\n$ ").zip(recorded.split("\n$ ")) {
        assert_eq!(ours, upstream);
    }
    assert_eq!(output.len(), recorded.len());
    assert!(!notes.contains("at startup") && !notes.contains("cannot be read"), "{notes}");
}

#[test]
fn kubectl_returns_what_upstream_did_for_1_20() {
    assert_serves_as_upstream("1.20");
}

#[test]
fn kubectl_returns_what_upstream_did_for_1_24() {
    assert_serves_as_upstream("1.24");
}

#[test]
fn kubectl_returns_what_upstream_did_for_1_29() {
    assert_serves_as_upstream("1.29");
}

#[test]
fn kubectl_returns_what_upstream_did_for_1_30() {
    assert_serves_as_upstream("1.30");
}

#[test]
fn kubectl_returns_what_upstream_did_for_1_33() {
    assert_serves_as_upstream("1.33");
}

#[test]
fn the_release_is_guessed() {
    let decrypter = Decrypter::default();
    for (name, expected) in [
        ("releases/1.20", Some("1.20")),
        ("releases/1.24", Some("1.24")),
        // With its beta APIs enabled, it has all that marks 1.30.
        ("releases/1.29", Some("1.29 to 1.30")),
        ("releases/1.30", Some("1.30")),
        ("releases/1.33", Some("1.33")),
        ("releases/upgraded", Some("1.37 or later")),
        ("two-prefixes", Some("1.30")),
        ("kubernetes", Some("1.36")),
        ("monday", Some("1.37 or later")),
        ("etcd-3.5", None),
    ] {
        let guess = now(open(name).state(None, &decrypter).unwrap().release());
        assert_eq!(guess.map(|guess| guess.to_string()).as_deref(), expected, "{name}");
    }
}

#[test]
fn a_check_tells_removed_kinds_from_values_that_do_not_convert() {
    let (backup, decrypter) = (open("releases/1.20"), Decrypter::default());
    let state = backup.state(None, &decrypter).unwrap();
    let read = |key: &[u8]| now(backup.read(state.find(key).unwrap().put.unwrap())).unwrap();
    let selection = Selection { prefix: b"/registry/".to_vec(), ..Selection::default() };
    let keys = Vec::from_iter(state.entries(&selection).map(|entry| entry.history.key));
    let failures = keys.iter().filter_map(|key| match state.check(&read(key)).err()? {
        ValueError::Removed(kind) => Some(format!("{}: {kind}", state.identity(key))),
        other => panic!("{}: {other}", state.identity(key)),
    });
    assert_eq!(Vec::from_iter(failures), [format!("PodSecurityPolicy restricted: {POLICY_REMOVED}")]);
    let key = Bytes::from_static(b"/registry/secrets/shop/web");
    let misplaced = KeyValue { key, ..read(b"/registry/ingress/shop/web") };
    let message = "converting (v1beta1.Ingress) to (core.Secret): unknown conversion";
    assert_eq!(state.check(&misplaced), Err(ValueError::Invalid(message.into())));
}

#[test]
fn an_export_has_served_versions_and_names_removed_kinds() {
    for (flag, beta_versions) in [(None, false), (Some("--as-stored"), true)] {
        let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("exported-1.20");
        let _ = std::fs::remove_dir_all(&directory); // It is missing in the first run.
        let args = Vec::from_iter(["--export", directory.to_str().unwrap()].into_iter().chain(flag));
        let [report, _] = succeed("1.20", ["inspect", "--format=json"], &args);
        let report: Value = serde_json::from_str(&report).unwrap();
        let removed = json!({"reason": "removed", "keys": ["/registry/podsecuritypolicy/restricted"]});
        assert_eq!(report["leftOut"].as_array().unwrap().last(), Some(&removed));
        let files = directory.read_dir().unwrap().map(|file| std::fs::read_to_string(file.unwrap().path()));
        let yaml: String = files.map(Result::unwrap).collect();
        let is_beta = |line: &str| line.starts_with("apiVersion: ") && line.contains("beta");
        assert_eq!(yaml.lines().any(is_beta), beta_versions);
        // The default FlowSchemas would conflict with those of a new cluster.
        assert_eq!(yaml.matches("\nkind: FlowSchema\n").count(), if flag.is_some() { 11 } else { 1 });
        // Every object has an empty clusterName.
        assert!(!yaml.contains("protobuf fields"));
    }
}

#[test]
fn a_cluster_names_removed_kinds_once() {
    let [_, notes] = run("1.24", "true");
    let about_policies =
        Vec::from_iter(notes.lines().filter(|line| line.to_lowercase().contains("podsecurity")));
    let names = "Only etcdctl can read these: PodSecurityPolicy restricted";
    assert_eq!(about_policies, [format!("etcdscope: warning: {POLICY_REMOVED}. {names}")]);
}

/// Upstream would report each Service as ClusterIPNotAllocated, since the file has no IPAddresses.
#[test]
fn the_server_writes_nothing_unless_it_is_a_rehearsal() {
    let revision = open("releases/1.30").snapshot.summary.revision;
    let script = "sleep 4000; kubectl describe svc web -n shop; etcdctl get a -w json";
    let [output, _] = run("1.30", script);
    assert!(!output.contains("ClusterIPNotAllocated"), "{output}");
    assert!(output.contains(&format!("\"revision\":{revision},")), "{output}");
    let args = ["--controllers=on", "-c", "kubectl describe svc web -n shop"];
    let [output, notes] = succeed("1.30", ["run", "--snapshot"], &args);
    assert!(
        output.contains("ClusterIPNotAllocated") && notes.contains("Created at startup"),
        "{output}{notes}"
    );
}

#[test]
fn a_copy_accepts_services_and_definitions() {
    let script = "kubectl create service nodeport a --tcp=80 -o jsonpath={.spec.clusterIP} | cut -d. -f1
        kubectl get crd widgets.example.com -o yaml | sed '/^status:/,$d; /resourceVersion/d; s/idget/izmo/' > crd.yaml
        kubectl create -f crd.yaml; sleep 1; kubectl get wizmos
        kubectl delete crd widgets.example.com; etcdctl get --prefix /registry/example.com/ --keys-only";
    let expected = "10
customresourcedefinition.apiextensions.k8s.io/wizmos.example.com created
No resources found in default namespace.
customresourcedefinition.apiextensions.k8s.io \"widgets.example.com\" deleted
";
    assert_eq!(run("1.24", &format!("{{ {script}; }} 2>&1"))[0], expected);
}
