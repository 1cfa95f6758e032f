//! Bringing back an old version of an object from a running cluster.

use crate::common::Page;
use protocol::backup::{Note, OldObject, Omission, ValueError};
use protocol::query::{DeletedKeysQuery, NowQuery, OldObjectQuery};
use protocol::{Config, Input};

/// Finds the first deleted key that contains `search`, and returns its object.
fn deleted(page: &mut Page, search: &str) -> Result<OldObject, ValueError> {
    let found = page.query(DeletedKeysQuery { search: search.into(), at: None }).keys.remove(0);
    page.query(OldObjectQuery { key: found.key, revision: found.deleted })
}

#[test]
fn a_deleted_deployment_is_applied_again_as_it_was_before_its_deletion_began() {
    let page = &mut Page::new(Config::default(), 1);
    page.enter(1, "kubectl create deployment shop --image=nginx --replicas=2; sleep 5");
    let intact = page.enter(1, "kubectl get deployment shop -o jsonpath={.metadata.resourceVersion}");
    page.enter(1, "kubectl delete deployment shop --cascade=foreground");
    let old = deleted(page, "deployments/default/shop").unwrap();
    assert_eq!((old.revision.to_string(), old.omission, &old.notes[..]), (intact, None, &[][..]));
    page.input(Input::WriteFile { path: "~/old.yaml".into(), data: old.yaml.into() });
    assert_eq!(page.enter(1, "kubectl apply -f old.yaml"), "deployment.apps/shop created\n");
    assert_eq!(
        page.enter(1, "sleep 5; kubectl get deployment shop -o jsonpath={.status.readyReplicas}"),
        "2"
    );
    assert_eq!(page.query(DeletedKeysQuery { search: "deployments/default/shop".into(), at: None }).count, 0);

    let pod = deleted(page, "pods/default/shop").unwrap();
    assert_eq!((pod.omission, pod.notes), (Some(Omission::Recreated), vec![Note::Owners, Note::Placement]));
}

#[test]
fn a_compacted_value_and_a_key_outside_kubernetes_have_no_manifest() {
    let page = &mut Page::new(Config::default(), 1);
    page.enter(
        1,
        "etcdctl put /mine '{}'; etcdctl del /mine; kubectl create cm gone; kubectl delete cm gone",
    );
    let error = |page: &mut Page, search| deleted(page, search).unwrap_err().to_string();
    assert_eq!(error(page, "/mine"), "the key does not hold an object of Kubernetes' API");
    let at = page.query(DeletedKeysQuery { search: "default/gone".into(), at: None }).keys[0].deleted;
    page.enter(1, &format!("etcdctl compaction --physical {at}"));
    assert_eq!(error(page, "default/gone"), "its last value has been compacted");
}

#[test]
fn a_command_is_followed_to_the_object_that_it_changed() {
    let page = &mut Page::bare(1, 1);
    let mut written = |line| {
        page.enter(1, line);
        String::from_utf8(page.query(NowQuery {}).writer.unwrap().written.unwrap().key).unwrap()
    };
    let service = "kubectl create service nodeport shop --tcp=80; kubectl delete service shop";
    assert_eq!(written(service), "/registry/services/specs/default/shop");
    written("kubectl create cm a --from-literal=x=1; kubectl create cm b --from-literal=x=2");
    let second = "kubectl get cm -o yaml | sed 's/x: \"2\"/x: \"3\"/' | kubectl replace -f -";
    assert_eq!(written(second), "/registry/configmaps/default/b");
}

#[test]
fn what_would_make_an_apply_fail_or_merge_is_reported() {
    let page = &mut Page::new(Config::default(), 1);
    let obstacles = |old: &OldObject| (old.exists, old.is_too_large_to_apply, old.lacks_namespace);
    page.enter(1, "kubectl create ns shop; seq 60000 > n; kubectl -n shop create cm big --from-file=n");
    let (key, revision) = ("/registry/configmaps/shop/big".into(), i64::MAX);
    assert_eq!(obstacles(&page.query(OldObjectQuery { key, revision }).unwrap()), (true, true, false));
    page.enter(1, "kubectl delete ns shop");
    assert_eq!(obstacles(&deleted(page, "shop/big").unwrap()), (false, true, true));
}
