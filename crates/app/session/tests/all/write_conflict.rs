//! Two terminals change one object at the same time.

use crate::common::Page;
use protocol::{Input, Run};
use trace::StrategyStep::Conflict;
use trace::{Attribute, Stage, StorageResult, find};

const CONFLICT: &str = "Operation cannot be fulfilled on configmaps \"c\": the object has been modified; please apply your \
    changes to the latest version and try again";

/// Holds both requests before their transactions.
fn both_before_their_transaction(page: &mut Page, first: &str, second: &str) {
    let hold = || Input::Hold { trace: None, stage: Stage::ClientTxn, process: None };
    page.take(1);
    page.take(2);
    page.input(hold());
    page.type_line(1, first);
    page.pass(1);
    page.type_line(2, second);
    page.pass(1);
    let held: Vec<bool> = page.writes().iter().take(2).map(|r| r.held).collect();
    assert_eq!(held, [true, true], "{:#?}", page.writes());
}

fn release(page: &mut Page) {
    page.input(Input::Release { trace: None, stage: Stage::ClientTxn, process: None });
    page.idle(60);
}

fn world() -> Page {
    let mut page = Page::bare(1, 2);
    assert_eq!(page.enter(1, "kubectl create configmap c --from-literal=a=0"), "configmap/c created\n");
    for (n, value) in [(1, "mine"), (2, "yours")] {
        let write = format!(
            "V=$(kubectl get cm c -o jsonpath='{{.metadata.resourceVersion}}'); printf 'apiVersion: v1\\nkind: ConfigMap\\n\
             metadata: {{name: c, resourceVersion: \"%s\"}}\\ndata: {{a: {value}}}\\n' $V > {n}.yaml"
        );
        page.enter(1, &write);
    }
    page
}

#[test]
fn of_two_replaces_one_gets_the_conflict() {
    let mut page = world();
    both_before_their_transaction(&mut page, "kubectl replace -f 1.yaml", "kubectl replace -f 2.yaml");
    release(&mut page);
    // Network timing decides which transaction is first.
    let output = [page.take(1), page.take(2)];
    let won = output.iter().position(|t| t.contains("configmap/c replaced")).expect("one is answered");
    let refused = &output[1 - won];
    assert!(refused.contains(CONFLICT), "{refused}");
    let whose = format!("Error from server (Conflict): error when replacing \"{}.yaml\": ", 2 - won);
    assert!(refused.contains(&whose), "{refused}");
    assert_eq!(page.enter(1, "kubectl get cm c -o jsonpath={.data.a}"), ["mine", "yours"][won]);

    // The losing request has a failed transaction.
    let put = page
        .writes()
        .into_iter()
        .find(|r| r.verb == "PUT" && r.outcome.as_ref().is_some_and(|o| o.code == 409));
    let put = put.expect("the refused PUT");
    assert_eq!(put.outcome.map(|o| o.reason), Some("Conflict".to_owned()));
    let path = page.path(Some(put.trace));
    assert_eq!(txn_results(&path), [false]);
    let storage = path.spans.iter().find(|s| s.stage == Stage::Storage).expect("a storage span");
    assert!(storage.attributes.0.contains(&Attribute::StorageResult(StorageResult::Conflict)));
    let strategy = path.spans.iter().rfind(|s| s.stage == Stage::Strategy).expect("a strategy span");
    let outdated =
        find!(strategy.attributes, Attribute::Strategy(Conflict { given, current }) => given < current);
    assert_eq!((strategy.attributes.attempt(), outdated), (2, Some(true)));
}

fn txn_results(path: &protocol::query::Path) -> Vec<bool> {
    let spans = path.spans.iter();
    spans.filter_map(|s| find!(s.attributes, Attribute::TxnResult { succeeded, .. } => *succeeded)).collect()
}

#[test]
fn conflicting_patch_is_retried() {
    let mut page = world();
    let patch = "kubectl patch cm c --type=merge -p '{\"data\":{\"b\":\"1\"}}'";
    both_before_their_transaction(&mut page, "kubectl replace -f 1.yaml", patch);
    release(&mut page);
    let (one, two) = (page.take(1), page.take(2));
    assert!(one.contains("configmap/c replaced"), "{one}");
    assert!(two.contains("configmap/c patched"), "{two}");
    assert_eq!(page.enter(1, "kubectl get cm c -o jsonpath='{.data.a} {.data.b}'"), "mine 1");
    let patched = page.writes().into_iter().find(|r| r.verb == "PATCH").expect("the PATCH");
    assert_eq!(patched.outcome.map(|o| o.code), Some(200));
    let path = page.path(Some(patched.trace));
    assert_eq!(txn_results(&path), [false, true]);
    page.run(Run::Pause);
}
