//! The spans that `etcdscope run --trace` writes for reads.

use serde_json::Value;
use std::path::Path;
use std::process::Command;

const ENCRYPTION: &str = "apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers: [{aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]
";

/// Creates an encrypted Secret, runs `command` and returns the span names of its request, in start order.
fn spans(test: &str, command: &str) -> Vec<String> {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(test);
    std::fs::create_dir_all(&dir).unwrap();
    std::fs::write(dir.join("encryption.yaml"), ENCRYPTION).unwrap();
    let script = format!("kubectl create secret generic db --from-literal=password=piyo\n{command}\n");
    std::fs::write(dir.join("script.sh"), script).unwrap();
    let args = "run --controllers off --encryption-config encryption.yaml --trace trace.json script.sh";
    let run = Command::new(env!("CARGO_BIN_EXE_etcdscope")).current_dir(&dir).args(args.split(' ')).output();
    assert!(run.unwrap().status.success());

    let text = std::fs::read_to_string(dir.join("trace.json")).unwrap();
    let lines: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let list = |value: &Value, name: &str| value[name].as_array().unwrap().clone();
    let mut spans: Vec<Value> = lines
        .iter()
        .flat_map(|line| list(line, "resourceSpans"))
        .flat_map(|resource| list(&resource, "scopeSpans"))
        .flat_map(|scope| list(&scope, "spans"))
        .collect();
    let text = |span: &Value, name: &str| span[name].as_str().unwrap().to_owned();
    spans.sort_by_key(|span| (text(span, "startTimeUnixNano"), text(span, "spanId")));
    let request = spans.iter().rfind(|span| span["name"] == "kubectl").unwrap()["traceId"].clone();
    spans.iter().filter(|span| span["traceId"] == request).map(|span| text(span, "name")).collect()
}

#[test]
fn a_get_reads_from_etcd_and_decrypts() {
    let expected = ["route", "read index", "range", "decrypt", "deserialize"];
    let mut names = spans("get", "kubectl get secret db");
    names.retain(|name| expected.contains(&name.as_str()));
    assert_eq!(names, expected);
}

#[test]
fn a_list_at_any_version_reads_from_the_cache() {
    let names = spans("list", "kubectl get --raw '/api/v1/namespaces/default/secrets?resourceVersion=0'");
    assert!(names.iter().any(|name| name == "cache read"), "{names:?}");
    assert!(!names.iter().any(|name| name == "range"), "{names:?}");
}
