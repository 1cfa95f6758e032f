//! Writes through the API server, in a healthy cluster.

use super::{AESCBC, FINALIZER, OUTDATED, Scene, assert_explains, bare, encryption};
use protocol::explanation::{Actor, ApiAction, LineKind, Subject, Summary};
use protocol::{Config, Input};
use trace::{Phase, Stage};

const CRD: &str = r#"echo '{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"jars.t.io"},"spec":{"group":"t.io","scope":"Namespaced","names":{"plural":"jars","kind":"Jar"},"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}}' | kubectl apply -f -; sleep 3"#;
const JAR: &str = r#"echo '{"apiVersion":"t.io/v1","kind":"Jar","metadata":{"name":"a"},"spec":{"color":"teal"}}' | kubectl create -f -"#;
const SECRET: &str = "kubectl create secret generic db --from-literal=password=hunter2";
const QUOTA: &str = "seq 12000 > report; kubectl create configmap report --from-file=report; \
    i=0; while kubectl label configmap report run=$((i += 1)) --overwrite; do sleep 0.2; done";

#[test]
fn create() {
    assert_explains!(Scene::new(Config::page()).show("kubectl apply -f dnsutils.yaml"));
}

#[test]
fn create_through_a_follower() {
    assert_explains!(Scene::led_by("m2").show("kubectl create configmap a"));
}

#[test]
fn create_with_a_generated_name() {
    let object = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"generateName":"job-"}}"#;
    assert_explains!(Scene::new(bare()).show(&format!("echo '{object}' | kubectl create -f -")));
}

#[test]
fn create_of_an_existing_object() {
    assert_explains!(Scene::with_configmap().show("kubectl create configmap a"));
}

#[test]
fn update() {
    assert_explains!(Scene::with_configmap().show("kubectl label configmap a tier=web"));
}

#[test]
fn update_without_a_change() {
    assert_explains!(Scene::with_configmap().show("kubectl patch configmap a -p {}"));
}

#[test]
fn an_apply_that_creates_an_invalid_object_fails_in_validation() {
    let object = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"BAD_"}}"#;
    let mut scene = Scene::new(bare());
    let id = scene.run(&format!("echo '{object}' | kubectl apply --server-side -f -"));
    scene.explanation(id);
    let steps = scene.page.path(Some(id.0)).steps;
    assert_eq!(steps.failure.map(|index| steps.passed[index].stage), Some(Stage::Validate));
}

#[test]
fn server_side_apply() {
    let manifest = "kubectl create configmap b --from-literal=x=1 --dry-run=client -o yaml > b.yaml";
    assert_explains!(Scene::new(bare()).after(manifest).show("kubectl apply --server-side -f b.yaml"));
}

#[test]
fn dry_run() {
    assert_explains!(Scene::new(bare()).show("kubectl create configmap a --dry-run=server"));
}

#[test]
fn delete() {
    assert_explains!(Scene::with_configmap().show("kubectl delete configmap a --wait=false"));
}

const UNSAFE_DELETE: &str = r#"echo '{"ignoreStoreReadErrorWithClusterBreakingPotential":true}' | kubectl delete --raw /api/v1/namespaces/default/configmaps/a -f -"#;

#[test]
fn unsafe_deletion() {
    let damaged = |value| {
        Scene::with_configmap().after(&format!("etcdctl put /registry/configmaps/default/a {value}; sleep 1"))
    };
    let undecryptable = damaged("k8s:enc:aescbc:v1:lost:x").show(UNSAFE_DELETE);
    assert!(undecryptable.contains("213, which the server cannot decrypt or decode."), "{undecryptable}");
    assert_explains!(damaged("x").show(UNSAFE_DELETE));
}

#[test]
fn unsafe_deletion_of_a_readable_object() {
    assert_explains!(Scene::with_configmap().show(UNSAFE_DELETE));
}

#[test]
fn an_unsafe_deletion_without_its_permission_is_not_called_authorized() {
    let mut scene = Scene::with_configmap().after(
        "kubectl create role r --verb=delete --resource=configmaps; kubectl create rolebinding r --role=r --user=bob; sleep 1",
    );
    let id = scene.run(&format!("{UNSAFE_DELETE} --as bob"));
    let e = scene.explanation(id);
    let Some(Summary::Request(request)) = e.summary(Phase::Request) else { panic!("no summary") };
    assert_eq!(request.impersonated.as_deref(), Some("bob"));
    assert_eq!(request.authorized, Some((false, String::new())));
}

#[test]
fn delete_with_a_finalizer() {
    assert_explains!(
        Scene::with_configmap().after(FINALIZER).show("kubectl delete configmap a --wait=false")
    );
}

#[test]
fn removal_of_the_last_finalizer() {
    let mut scene = Scene::with_configmap().after(FINALIZER).after("kubectl delete configmap a --wait=false");
    assert_explains!(scene.show(r#"kubectl patch configmap a -p '{"metadata":{"finalizers":null}}'"#));
}

#[test]
fn delete_of_a_collection() {
    let mut scene = Scene::with_configmap().after(FINALIZER).after("kubectl create configmap b");
    assert_explains!(scene.show("kubectl delete --raw /api/v1/namespaces/default/configmaps"));
}

#[test]
fn binding() {
    let mut scene = Scene::new(Config::default()).after("kubectl run web --image=nginx; sleep 1");
    let binding = scene.newest(|t| t.request.path().ends_with("/web/binding"));
    assert!(matches!(scene.explanation(binding).subject, Subject::Object(ApiAction::Bind, _)));
    assert_explains!(scene.describe(binding));
}

#[test]
fn conflict_that_is_retried() {
    let mut scene = Scene::with_configmap();
    let id = scene.run_until("kubectl label configmap a mine=1", Stage::Transformer);
    let (trace, stage) = (Some(id.0), Stage::ClientTxn);
    scene.page.input(Input::Hold { trace, stage, process: None });
    scene.page.type_line(2, "kubectl label configmap a yours=1");
    scene.page.pass(1);
    scene.page.input(Input::Release { trace, stage, process: None });
    scene.page.pass(1);
    assert_explains!(scene.describe(id));
}

#[test]
fn forced_deletion_that_loses_to_its_own_write() {
    use protocol::explanation::{AttemptResult, Summary, Winner};
    let mut scene = Scene::new(Config::default()).after("kubectl run p --image=nginx; sleep 5");
    scene.page.enter(1, "kubectl delete pod p --force");
    let id = scene.newest(|t| t.client.is_user() && t.request.verb() == "DELETE");
    let e = scene.explanation(id);
    let Some(Summary::Store(store)) = e.summary(trace::Phase::Store) else { panic!("no summary") };
    let winners = store.attempts.iter().filter_map(|attempt| match &attempt.result {
        AttemptResult::Lost { winner, .. } => winner.as_ref(),
        AttemptResult::Stored(_) => None,
    });
    assert_eq!(winners.collect::<Vec<_>>(), [&Winner::SameRequest]);
    // Only the write that marked the Pod had a value.
    let earlier = e.phases.iter().filter(|report| report.is_earlier).map(|report| report.phase);
    assert_eq!(earlier.collect::<Vec<_>>(), [trace::Phase::Encode, trace::Phase::Encrypt]);
    assert!(e.earlier[0].phase(trace::Phase::Encode).unwrap().is_earlier);
}

#[test]
fn conflict_that_is_returned() {
    assert_explains!(Scene::with_configmap().after(OUTDATED).show("kubectl replace -f old.yaml"));
}

#[test]
fn invalid() {
    assert_explains!(Scene::new(bare()).show("kubectl create deployment web --image=nginx --replicas=-1"));
}

#[test]
fn forbidden() {
    assert_explains!(Scene::new(bare()).show("kubectl create configmap a --as nobody"));
}

#[test]
fn denied_by_a_plugin() {
    assert_explains!(Scene::new(bare()).show("kubectl create configmap a -n missing"));
}

fn full_database() -> Scene {
    Scene::new(Config { etcd_flags: "--quota-backend-bytes=2000000".into(), ..bare() }).after(QUOTA)
}

#[test]
fn quota_exceeded() {
    assert_explains!(full_database().show("kubectl create configmap check --from-file=report"));
}

/// A refused large write has raised the alarm. A small one still becomes an entry, and is refused when that is applied.
#[test]
fn quota_alarm() {
    let mut scene = Scene::new(Config { etcd_flags: "--quota-backend-bytes=2000000".into(), ..bare() })
        .after("seq 160000 > big; etcdctl put /filler < big; sleep 1; etcdctl put /filler < big");
    assert_explains!(scene.show("kubectl create configmap check"));
}

/// The write passes the check before the proposal, and then another write fills the database.
#[test]
fn quota_reached_while_applying() {
    let mut scene = Scene::new(Config { etcd_flags: "--quota-backend-bytes=2000000".into(), ..bare() })
        .after("seq 130000 > big; etcdctl put /filler < big; sleep 1; seq 80000 > medium");
    let id = scene.run_until("kubectl create configmap late --from-file=medium", Stage::Transformer);
    let (trace, stage) = (Some(id.0), Stage::Propose);
    scene.page.input(Input::Hold { trace, stage, process: None });
    scene.page.type_line(2, "etcdctl put /filler < medium");
    scene.page.pass(1);
    scene.page.input(Input::Release { trace, stage, process: None });
    scene.page.pass(1);
    assert_explains!(scene.describe(id));
}

#[test]
fn custom_resource_as_json() {
    assert_explains!(Scene::new(bare()).after(CRD).show(JAR));
}

#[test]
fn custom_resource_as_cbor() {
    let config = Config { apiserver_flags: "--feature-gates=CBORServingAndStorage=true".into(), ..bare() };
    assert_explains!(Scene::new(config).after(CRD).show(JAR));
}

#[test]
fn write_with_aescbc() {
    assert_explains!(Scene::new(Config { encryption: encryption(AESCBC), ..bare() }).show(SECRET));
}

#[test]
fn write_with_kms() {
    assert_explains!(Scene::with_kms("").show(SECRET));
}

#[test]
fn object_of_a_megabyte() {
    let mut scene = Scene::new(bare()).after("seq 160000 > big");
    let id = scene.run("kubectl create configmap big --from-file=big");
    assert!(protocol::encode(&scene.explanation(id)).len() < 8_000);
    assert_explains!(scene.describe(id));
    let update = scene.run("seq 2 160000 > big; kubectl create configmap big --from-file=big --dry-run=client -o yaml | kubectl replace -f -");
    assert!(protocol::encode(&scene.explanation(update)).len() < 16_000);
}

#[test]
fn evicted_payloads() {
    let mut scene = Scene::with_configmap();
    let id = scene.run("kubectl label configmap a tier=web");
    let mut scene = scene.after("seq 50000 > big; for i in $(seq 60); do etcdctl put /big < big; done");
    let trace = scene.page.session.world().sim().trace().get(id).expect("the trace is kept");
    assert!(!trace.spans.iter().any(sim::SpanRecord::has_payload));
    assert_explains!(scene.describe(id));
}

#[test]
fn update_of_folded_fields_only() {
    let mut scene = Scene::with_configmap().after("kubectl get configmap a -o yaml > a.yaml");
    assert_explains!(scene.show("kubectl apply --server-side -f a.yaml"));
}

#[test]
fn conflict_between_field_managers() {
    let manifest = "kubectl create configmap a --from-literal=color=red --dry-run=client -o yaml > a.yaml";
    assert_explains!(Scene::with_configmap().after(manifest).show("kubectl apply --server-side -f a.yaml"));
}

#[test]
fn dry_run_of_a_delete() {
    assert_explains!(Scene::with_configmap().show("kubectl delete configmap a --dry-run=server"));
}

#[test]
fn delete_of_a_collection_that_is_terminating() {
    let mut scene = Scene::with_configmap().after(FINALIZER).after("kubectl delete configmap a --wait=false");
    assert_explains!(scene.show("kubectl delete --raw /api/v1/namespaces/default/configmaps"));
}

#[test]
fn object_that_is_too_large() {
    assert_explains!(
        Scene::new(bare()).after("seq 170000 > big").show("kubectl create configmap a --from-file=big")
    );
}

#[test]
fn event_with_two_watches_and_no_watch_cache() {
    let event = r#"{"apiVersion":"v1","kind":"Event","metadata":{"name":"e"},"involvedObject":{"namespace":"default"}}"#;
    let mut scene = Scene::new(bare());
    scene.page.type_line(2, "kubectl get events -w & kubectl get events -w");
    scene.page.pass(1);
    scene.page.type_line(1, &format!("echo '{event}' | kubectl create -f -"));
    scene.page.pass(1);
    assert_explains!(scene.describe(scene.newest(|t| t.client.is_user() && t.modifies.is_write())));
}

#[test]
fn defaults_and_pruning_of_a_custom_resource() {
    let schema =
        r#""properties":{"spec":{"type":"object","properties":{"size":{"type":"integer","default":3}}}}"#;
    let crd = CRD.replace(r#""x-kubernetes-preserve-unknown-fields":true"#, schema);
    let mut scene = Scene::new(bare()).after(&crd);
    let id = scene.run(&format!("{JAR} --validate=false"));
    let e = scene.explanation(id);
    let Some(Summary::Admission(admission)) = e.summary(Phase::Admission) else { panic!("no summary") };
    let defaults = &admission.steps.as_ref().unwrap()[0];
    assert!(defaults.prunes);
    let lines: Vec<_> = defaults.diff.lines.iter().map(|line| (line.kind, line.text.trim())).collect();
    let expected =
        [(LineKind::Context, "spec:"), (LineKind::Removed, "color: teal"), (LineKind::Added, "size: 3")];
    assert_eq!((&defaults.actor, defaults.fields, lines), (&Actor::Defaults, 1, expected.into()));
}

#[test]
fn impersonation_names_both_users() {
    let mut scene = Scene::new(bare());
    let id = scene.run("kubectl create configmap a --as bob");
    let e = scene.explanation(id);
    let Some(Summary::Request(request)) = e.summary(Phase::Request) else { panic!("no summary") };
    assert_eq!(request.user.as_ref().unwrap().0, "admin");
    assert_eq!((request.impersonated.as_deref(), request.privileged), (Some("bob"), false));
}

#[test]
fn second_delete_of_a_namespace() {
    let delete = "kubectl delete namespace n --wait=false";
    assert_explains!(Scene::new(bare()).after("kubectl create namespace n").after(delete).show(delete));
}

#[test]
fn a_request_follows_a_value_that_it_carries() {
    let mut scene = Scene::with_configmap();
    let many: String = (0..300).map(|n| format!(" --from-literal=k{n}=v")).collect();
    let dropped = r#"{"apiVersion":"v1","kind":"ServiceAccount","metadata":{"name":"s"},"spec":{"a":"b"}}"#;
    for (command, expected) in [
        ("kubectl create secret generic db --from-literal=password=hunter2", Some("data.password")),
        ("kubectl get secret db -o yaml", Some("data.password")),
        ("kubectl create deployment web --image=nginx", Some("spec.template.spec.containers[0].image")),
        ("kubectl scale deployment web --replicas=2", Some("spec.replicas")),
        ("kubectl label configmap a x=1", Some("metadata.labels.x")),
        ("kubectl create quota q --hard=pods=2", Some("spec.hard.pods")),
        ("kubectl create namespace n", Some("metadata.name")),
        (&format!("kubectl create configmap many{many}"), Some("data.k0")),
        (r#"kubectl patch configmap many -p '{"data":{"k99":"w"}}'"#, Some("data.k99")),
        (&format!("echo '{dropped}' | kubectl create --validate=false -f -"), Some("metadata.name")),
        ("kubectl delete configmap a --wait=false", None),
        ("etcdctl put a b", None),
    ] {
        let id = scene.run(command);
        let e = scene.explanation(id);
        assert_eq!(e.followed.as_deref(), expected, "{command:.80}");
        if let Some(Summary::Encode(codec)) = e.summary(trace::Phase::Encode).filter(|_| expected.is_some()) {
            assert_eq!(Some(&*codec.fields[0].path), expected, "{command:.80}");
        }
    }
}
