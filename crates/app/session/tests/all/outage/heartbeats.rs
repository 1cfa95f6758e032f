//! Missed heartbeats of real kubelets. The recorded scripts have Nodes without one.

use super::{crash, nodes, restart};
use crate::common::Page;
use crate::operations::run;
use protocol::{Config, Fault};

/// Starts two nodes, and the Pod `web` on the first, which tolerates any `NoExecute` taint for this long.
fn start(seconds: u32) -> Page {
    let mut page = Page::new(Config { members: 1, nodes: 2, ..Config::default() }, 0);
    let toleration =
        format!(r#"{{"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": {seconds}}}"#);
    run(
        &mut page,
        &format!(
            r#"kubectl run web --image=a --overrides='{{"spec": {{"tolerations": [{toleration}]}}}}'; sleep 20"#
        ),
    );
    page
}

/// Returns the status of each Node, and the Pod's status and Ready condition.
fn state(page: &mut Page) -> String {
    let script = r#"kubectl get nodes --no-headers | awk '{print $2}'
        kubectl get pods --no-headers --ignore-not-found | awk '{print $3}'
        kubectl get pods -o jsonpath='{.items[*].status.conditions[?(@.type=="Ready")].status}'"#;
    run(page, script).trim().replace('\n', " ")
}

#[test]
fn an_evicted_pod_runs_until_its_kubelet_returns() {
    let page = &mut start(20);
    crash(page, &["kubelet@node-1"]);
    page.pass(85);
    assert_eq!(state(page), "NotReady Ready Terminating False");
    assert_eq!(
        nodes(page),
        [
            "node-1: web · its kubelet is stopped or suspended, so no Pod starts or ends here",
            "node-2: no Pods"
        ]
    );
    restart(page, &["kubelet@node-1"]);
    page.pass(2);
    assert_eq!((state(page), nodes(page).remove(0)), ("Ready Ready".into(), "node-1: no Pods".into()));
}

#[test]
fn nothing_is_evicted_while_all_nodes_are_silent_and_they_recover() {
    let (page, kubelets) = (&mut start(20), ["kubelet@node-1", "kubelet@node-2"].map(String::from));
    kubelets.clone().into_iter().for_each(|process| page.fault(Fault::Pause { process }));
    page.pass(120);
    assert_eq!(state(page), "NotReady NotReady Running False");
    kubelets.into_iter().for_each(|process| page.fault(Fault::Resume { process }));
    page.pass(40);
    assert_eq!(state(page), "Ready Ready Running True");
}

#[test]
fn no_node_is_blamed_for_the_absence_of_the_controller_manager() {
    let page = &mut start(0);
    run(page, "pkill -STOP kube-controller; sleep 100; pkill -CONT kube-controller; sleep 20");
    crash(page, &["kube-controller-manager"]);
    page.pass(100);
    restart(page, &["kube-controller-manager"]);
    assert!(!run(page, "sleep 20; kubectl get events").contains("NodeNotReady"));
    assert_eq!(state(page), "Ready Ready Running True");
}
