//! Two terminals change one object at the same time.

use crate::common::Desk;
use protocol::{Input, Run};

const CONFLICT: &str = "Operation cannot be fulfilled on configmaps \"c\": the object has been modified; please apply your \
    changes to the latest version and try again";

/// Both requests stand before their transaction, in this order.
fn both_before_their_transaction(desk: &mut Desk, first: &str, second: &str) {
    let hold = || Input::Hold { trace: None, stage: "client-txn".into() };
    desk.take(1);
    desk.take(2);
    desk.input(hold());
    desk.type_line(1, first);
    desk.pass(1);
    desk.type_line(2, second);
    desk.pass(1);
    let held: Vec<bool> = desk.writes().iter().take(2).map(|r| r.held).collect();
    assert_eq!(held, [true, true], "{:#?}", desk.writes());
}

fn go_on(desk: &mut Desk) {
    desk.input(Input::Release { trace: None, stage: "client-txn".into() });
    desk.idle(60);
}

fn world() -> Desk {
    let mut desk = Desk::bare(1, 2);
    assert_eq!(desk.enter(1, "kubectl create configmap c --from-literal=a=0"), "configmap/c created\n");
    for (n, value) in [(1, "mine"), (2, "yours")] {
        let write = format!(
            "V=$(kubectl get cm c -o jsonpath='{{.metadata.resourceVersion}}'); printf 'apiVersion: v1\\nkind: ConfigMap\\n\
             metadata: {{name: c, resourceVersion: \"%s\"}}\\ndata: {{a: {value}}}\\n' $V > {n}.yaml"
        );
        desk.enter(1, &write);
    }
    desk
}

#[test]
fn of_two_replaces_one_gets_the_conflict() {
    let mut desk = world();
    both_before_their_transaction(&mut desk, "kubectl replace -f 1.yaml", "kubectl replace -f 2.yaml");
    go_on(&mut desk);
    // Which transaction comes first is the network's doing.
    let said = [desk.take(1), desk.take(2)];
    let won = said.iter().position(|t| t.contains("configmap/c replaced")).expect("one is answered");
    let refused = &said[1 - won];
    assert!(refused.contains(CONFLICT), "{refused}");
    let whose = format!("Error from server (Conflict): error when replacing \"{}.yaml\": ", 2 - won);
    assert!(refused.contains(&whose), "{refused}");
    assert_eq!(desk.enter(1, "kubectl get cm c -o jsonpath={.data.a}"), ["mine", "yours"][won]);

    // The trace of the loser: a transaction that failed, since another write came first.
    let put = desk
        .writes()
        .into_iter()
        .find(|r| r.verb == "PUT" && r.outcome.as_ref().is_some_and(|o| o.code == 409));
    let put = put.expect("the refused PUT");
    assert_eq!(put.outcome.map(|o| o.reason), Some("Conflict".to_owned()));
    let path = desk.path(Some(put.trace));
    let txns: Vec<_> = path.stops.iter().filter(|s| s.stage == "client-txn").collect();
    let fact = |s: &protocol::window::Stop, name: &str| {
        s.facts.iter().find(|(k, _)| k == name).map(|(_, v)| v.clone()).unwrap_or_default()
    };
    assert_eq!(txns.len(), 1, "{:#?}", path.stops);
    assert_eq!(fact(txns[0], "succeeded"), "false");
    let storage = path.stops.iter().find(|s| s.stage == "storage").expect("the storage station");
    assert_eq!(fact(storage, "result"), "another write came first");
}

#[test]
fn a_patch_in_the_same_place_tries_again_by_itself() {
    let mut desk = world();
    let patch = "kubectl patch cm c --type=merge -p '{\"data\":{\"b\":\"1\"}}'";
    both_before_their_transaction(&mut desk, "kubectl replace -f 1.yaml", patch);
    go_on(&mut desk);
    let (one, two) = (desk.take(1), desk.take(2));
    assert!(one.contains("configmap/c replaced"), "{one}");
    assert!(two.contains("configmap/c patched"), "{two}");
    assert_eq!(desk.enter(1, "kubectl get cm c -o jsonpath='{.data.a} {.data.b}'"), "mine 1");
    let patched = desk.writes().into_iter().find(|r| r.verb == "PATCH").expect("the PATCH");
    assert_eq!(patched.outcome.map(|o| o.code), Some(200));
    let path = desk.path(Some(patched.trace));
    let succeeded: Vec<&str> = path
        .stops
        .iter()
        .filter(|s| s.stage == "client-txn")
        .filter_map(|s| s.facts.iter().find(|(k, _)| k == "succeeded").map(|(_, v)| v.as_str()))
        .collect();
    assert_eq!(succeeded, ["false", "true"]);
    desk.run(Run::Pause);
}
