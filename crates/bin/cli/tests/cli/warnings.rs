//! The warnings of `etcdscope run` about settings that are not modelled.

use std::io::Write;
use std::process::{Command, Stdio};

#[test]
fn unmodelled_settings_are_reported_once_on_standard_error() {
    let mut child = Command::new(env!("CARGO_BIN_EXE_etcdscope"))
        .args(["run", "--members=1", "--nodes=0", "--controllers=off"])
        .arg("--apiserver-flags=--max-requests-inflight=5 --event-ttl=2h")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let script = r"exec 2> /dev/null
        sed -i '/etcd-servers/a\    - --feature-gates=APIResponseCompression=false' /etc/kubernetes/manifests/kube-apiserver.yaml
        sleep 5; kubectl get --raw /readyz";
    child.stdin.take().unwrap().write_all(script.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    assert_eq!(String::from_utf8_lossy(&output.stdout), "ok");
    assert_eq!(
        String::from_utf8_lossy(&output.stderr),
        "etcdscope: warning: not modelled here: kube-apiserver --max-requests-inflight=5\n\
         etcdscope: warning: not modelled here: kube-apiserver --feature-gates=APIResponseCompression=false\n"
    );
    assert!(output.status.success());
}
