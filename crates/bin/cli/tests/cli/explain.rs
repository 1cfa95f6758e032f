//! The lines that `etcdscope run --explain` writes.

use serde_json::Value;
use std::path::Path;
use std::process::Command;

const SCRIPT: &str = "kubectl create configmap a > /dev/null
kubectl get configmap a -o jsonpath={.metadata.resourceVersion}
kubectl create configmap a 2> /dev/null
";

fn states(line: &Value) -> Vec<String> {
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    line["phases"].as_array().unwrap().iter().map(|p| text(&p["name"]) + " " + &text(&p["state"])).collect()
}

#[test]
fn each_request_of_a_command_has_its_outcome_and_phases() {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join("explain");
    std::fs::create_dir_all(&dir).unwrap();
    std::fs::write(dir.join("script.sh"), SCRIPT).unwrap();
    let args = ["run", "--explain", "explain.jsonl", "script.sh"];
    let run = Command::new(env!("CARGO_BIN_EXE_etcdscope")).current_dir(&dir).args(args).output().unwrap();
    assert_eq!(run.status.code(), Some(1), "the script's status is that of its last command");
    let revision: i64 = String::from_utf8(run.stdout).unwrap().parse().unwrap();

    let text = std::fs::read_to_string(dir.join("explain.jsonl")).unwrap();
    let mut lines: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    // The components' requests are left out.
    assert!(lines.iter().all(|line| line["command"].as_str().unwrap().starts_with("kubectl ")));
    lines.retain(|line| line["request"].as_str().unwrap().contains("/configmaps"));
    let [created, read, refused] = &lines[..] else { panic!("{lines:#?}") };

    assert_eq!(created["command"], "kubectl create configmap a");
    assert_eq!(created["outcome"], format!("Created ConfigMap default/a at revision {revision}."));
    assert_eq!(created["revision"], revision);
    assert!(states(created).iter().all(|state| state.ends_with(" done")), "{created}");
    assert!(read["outcome"].as_str().unwrap().starts_with("Read ConfigMap default/a from etcd (m"));
    assert_eq!(states(read)[6], "Cache unused");

    assert_eq!(states(refused)[5..], ["Replicate done", "Store failed", "Respond done", "Notify unused"]);
    assert_eq!(refused["phases"][6]["summary"], "Nothing: the comparison failed. The key already exists.");
    assert_eq!(refused["phases"][6]["error"], "configmaps \"a\" already exists");
    assert_eq!(refused["revision"], Value::Null);
}
