//! `etcdscope run --changes`, and the same causes as links in `--trace`.

use serde_json::{Value, json};
use std::path::Path;
use std::process::Command;

#[test]
fn every_revision_has_a_writer_and_its_causes() {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join("changes");
    std::fs::create_dir_all(&dir).unwrap();
    std::fs::write(dir.join("script.sh"), "kubectl run a --image=nginx; sleep 11").unwrap();
    let args = ["run", "--changes", "changes.jsonl", "--trace", "trace.jsonl", "script.sh"];
    let run = Command::new(env!("CARGO_BIN_EXE_etcdscope")).current_dir(&dir).args(args).output().unwrap();
    assert_eq!(run.status.code(), Some(0));
    let read = |name| -> Vec<Value> {
        let text = std::fs::read_to_string(dir.join(name)).unwrap();
        text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    };

    let lines = read("changes.jsonl");
    assert!(lines.iter().zip(2..).all(|(line, revision)| line["revision"] == revision));
    let pod: Vec<_> = lines.iter().filter(|line| line["key"] == "/registry/pods/default/a").collect();
    let why = |line: &Value| json!([line["writer"], line["origin"], line["causes"]]);
    assert_eq!(why(pod[0]), json!(["kubectl", "command", []]));
    assert_eq!(pod[0]["command"], "kubectl run a --image=nginx");
    assert_eq!(why(pod[1]), json!(["kube-scheduler", "watch", [pod[0]["revision"]]]));
    assert_eq!(why(pod[2]), json!(["kubelet", "watch", [pod[1]["revision"]]]));
    assert_eq!(why(pod[3]), json!(["kubelet", "timer", [pod[1]["revision"]]]));
    let renewal = lines.iter().rfind(|line| line["key"] == "/registry/leases/kube-node-lease/node-1");
    assert_eq!(why(renewal.unwrap()), json!(["kubelet", "periodic", []]));

    let traces = read("trace.jsonl");
    let spans = |request: &str| {
        let is_it = |t: &&Value| {
            let text = &t["resourceSpans"][0]["resource"]["attributes"][1]["value"]["stringValue"];
            text == request
        };
        let trace = traces.iter().find(is_it).unwrap_or_else(|| panic!("no {request}"));
        trace["resourceSpans"][0]["scopeSpans"][0]["spans"].as_array().unwrap()
    };
    let created = spans("POST /api/v1/namespaces/default/pods");
    let link = &spans("POST /api/v1/namespaces/default/pods/a/binding")[0]["links"][0];
    assert!(
        created.iter().any(|span| span["traceId"] == link["traceId"] && span["spanId"] == link["spanId"])
    );
    assert_eq!(created[0].get("links"), None);
}
