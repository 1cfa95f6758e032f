//! Chains of causes in a cluster with controllers.

use super::*;
use protocol::Fault;
use protocol::explanation::Summary;
use protocol::query::{CommandWritesQuery, KeyQuery};
use trace::{Origin, Phase};

fn causes(detail: &Detail) -> Vec<(Origin, i64)> {
    detail.causes.iter().map(|reason| (reason.origin, reason.revision)).collect()
}

#[test]
fn a_deployment_leads_to_running_pods() {
    let mut page = cluster();
    let scope = page.cause(APPLY);
    let chain = [
        (Verb::Created, "Deployment", "kubectl"),
        (Verb::Created, "ReplicaSet", "deployment-controller"),
        (Verb::Created, "Pod", "replicaset-controller"),
        (Verb::Bound, "Pod", "kube-scheduler"),
        (Verb::UpdatedStatus, "Pod", "kubelet"),
    ];
    let details = chain.map(|(verb, kind, writer)| {
        let detail = page.select(scope, verb, kind);
        assert_eq!(detail.write.writer, writer);
        detail
    });
    assert_eq!((details[0].command.as_deref(), causes(&details[0])), (Some(APPLY), Vec::new()));
    for pair in details.windows(2) {
        assert_eq!(causes(&pair[1]), [(Origin::Watch, pair[0].write.revision)], "{:?}", pair[1].write);
    }
    let binding = &details[3];
    assert!(words::headline(T::default(), binding).ends_with(" to node-1"));
    assert_eq!(lines(binding.comparison.as_ref().unwrap())[0], "+nodeName: node-1");
    assert_eq!(binding.effects[0], details[4].write);
    assert_eq!(binding.event_reasons, ["Pulling", "Pulled", "Created"]);
    let arrows = page.figure(Selection { write: Some(binding.write.id), ..Selection::default() }, 7).arrows;
    assert_eq!(arrows.iter().filter(|arrow| !arrow.is_effect).count(), 3);

    let journal = page.session.world().sim().journal().records().changes().clone();
    for change in journal.iter().filter(|change| change.revision >= details[0].write.revision) {
        let key = String::from_utf8_lossy(&change.subject.key);
        let leads_back = change.commands.iter().any(|id| scope == Scope::Command(*id));
        assert!(leads_back || !key.contains("/default/web"), "{key} at {}", change.revision);
        assert!(!leads_back || !key.contains("leases/"), "{key} at {}", change.revision);
    }
    insta::assert_snapshot!(page.describe(scope));
}

#[test]
fn a_rolling_update() {
    let mut page = cluster();
    page.cause("kubectl create deployment web --image=nginx:1.27 --replicas=2");
    let scope = page.cause("kubectl set image deployment/web nginx=nginx:1.28");
    insta::assert_snapshot!(page.describe(scope));
}

#[test]
fn a_cascading_delete() {
    let mut page = cluster();
    page.cause(APPLY);
    let scope = page.cause("kubectl delete deployment web");
    insta::assert_snapshot!(page.describe(scope));
}

#[test]
fn a_namespace_deletion() {
    let mut page = cluster();
    page.cause("kubectl create namespace shop; sleep 1; kubectl -n shop run cart --image=nginx");
    let scope = page.cause("kubectl delete namespace shop");
    insta::assert_snapshot!(page.describe(scope));
}

#[test]
fn a_pod_deleted_with_etcdctl() {
    let mut page = cluster();
    page.cause(APPLY);
    let scope = page.cause("etcdctl del $(etcdctl get --prefix --keys-only /registry/pods/ | head -1)");
    insta::assert_snapshot!(page.describe(scope));
}

#[test]
fn a_service_has_writes_of_the_api_server() {
    let mut page = cluster();
    let scope = page.cause("kubectl create service nodeport web --tcp=80");
    insta::assert_snapshot!(page.describe(scope));
}

#[test]
fn an_expired_lease_is_caused_by_the_write_that_attached_it() {
    let mut page = cluster();
    let scope = page.cause("etcdctl put /a b --lease=$(etcdctl lease grant 5 | cut -d' ' -f2)");
    let (put, expiry) = (page.select(scope, Verb::Created, ""), page.select(scope, Verb::Expired, ""));
    assert_eq!(
        (expiry.write.writer.as_str(), causes(&expiry)),
        ("etcd", vec![(Origin::Lease, put.write.revision)])
    );
    assert_eq!(lines(&expiry.comparison.unwrap()), ["-b"]);
}

#[test]
fn simultaneous_commands_have_separate_chains() {
    let mut page = cluster();
    page.type_line(1, "kubectl create deployment red --image=a --replicas=3");
    page.type_line(2, "kubectl create deployment blue --image=b --replicas=3");
    page.pass(20);
    for term in [1, 2] {
        let sim::Command { id, ref line, .. } = *page.session.last_command(term).unwrap();
        let name = line.split(' ').nth(3).unwrap();
        let mut writes = page.writes_of(Scope::Command(id));
        // One update of the Node reports both images.
        writes.retain(|write| write.target.kind != "Node");
        assert!(writes.iter().all(|write| write.target.name.starts_with(name)), "{writes:#?}");
        assert_eq!(writes.iter().filter(|write| write.verb == Verb::Bound).count(), 3);
    }
}

#[test]
fn the_chain_ends_at_a_paused_scheduler_and_continues_when_it_resumes() {
    let mut page = cluster();
    let process = || "kube-scheduler".to_owned();
    page.fault(Fault::Pause { process: process() });
    let scope = page.cause(APPLY);
    let pod = page.select(scope, Verb::Created, "Pod").write;
    let changes = page.changes(Some(scope), Some(pod.id));
    let marked = changes.listed.iter().filter(|listed| listed.is_waiting).map(|listed| &listed.write);
    let (kinds, pods): (Vec<_>, Vec<_>) = marked.map(|w| (&*w.target.kind, w.revision.to_string())).unzip();
    assert_eq!(kinds, ["Pod"; 3]);
    let expected =
        format!("kube-scheduler is suspended, and has not received revisions {}.", pods.join(", "));
    assert_eq!(words::idle(T::default(), &changes, &process(), true), expected);
    assert_eq!(
        (changes.detail.unwrap().unread_by, changes.kubelets),
        (vec![process()], vec!["kubelet@node-1".into()])
    );
    assert!(page.writes_of(scope).iter().all(|write| write.writer != process() && write.writer != "kubelet"));
    page.fault(Fault::Resume { process: process() });
    page.pass(5);
    assert_eq!(page.changes(Some(scope), None).waiting, []);
    let effects = page.select(scope, Verb::Created, "Pod").effects;
    assert_eq!((effects[0].verb, &effects[0].target), (Verb::Bound, &pod.target));
}

#[test]
fn a_restarted_scheduler_finds_the_pods_in_its_list() {
    let mut page = cluster();
    page.fault(Fault::Crash { process: "kube-scheduler".into() });
    let scope = page.cause("kubectl run a --image=nginx");
    page.fault(Fault::Restart { process: "kube-scheduler".into() });
    page.pass(5);
    let pod = page.select(scope, Verb::Created, "Pod").write;
    assert_eq!(causes(&page.select(scope, Verb::Bound, "Pod")), [(Origin::Relist, pod.revision)]);
}

#[test]
fn overview_and_keys_lead_to_the_same_writes() {
    let mut page = cluster();
    let scope = page.cause(APPLY);
    let (pod, binding) = (page.select(scope, Verb::Created, "Pod"), page.select(scope, Verb::Bound, "Pod"));
    let explanation = page.path(pod.trace).explanation;
    assert_eq!(
        (explanation.client.as_str(), explanation.change),
        ("replicaset-controller", Some(pod.write.id))
    );
    let Some(Summary::Notify(notify)) = explanation.summary(Phase::Notify) else { panic!("no Notify") };
    let scheduler = notify.receivers.iter().find(|receiver| receiver.client == "kube-scheduler");
    assert_eq!(scheduler.unwrap().effect.as_ref(), Some(&binding.write));

    let key = page.query(KeyQuery { key: pod.key, around: None, with_fields: true });
    let writers: Vec<_> =
        key.writes.into_iter().rev().map(|write| write.recorded.map(|w| (w.writer, w.id)).unwrap()).collect();
    assert_eq!(writers[1], ("kube-scheduler".into(), binding.write.id));
    assert_eq!(writers.len(), 5);
    assert_eq!(page.changes(None, Some(binding.write.id)).totals.unwrap().scope, scope);
}

#[test]
fn a_terminal_reports_the_writes_of_its_last_command_only() {
    let mut page = cluster();
    let line = |page: &mut Page, term| {
        page.try_query(CommandWritesQuery { term }).ok().map(|totals| totals.own + totals.caused)
    };
    let created = page.cause("kubectl create configmap a");
    assert_eq!((line(&mut page, 1), line(&mut page, 2)), (Some(1), None));
    let read = page.cause("kubectl get configmap a");
    assert_eq!(line(&mut page, 1), None);
    assert_eq!(page.describe(read).trim(), "This command has changed no key in this cluster.");
    assert_eq!(page.changes(None, None).totals.unwrap().scope, created);
    let writer = page.query(protocol::query::NowQuery {}).writer.unwrap();
    assert_eq!(Scope::Command(writer.command.line), created);
    assert_eq!(writer.written.unwrap().key, b"/registry/configmaps/default/a");
}

#[test]
fn a_failed_or_repeated_command_takes_the_place_of_the_one_that_wrote() {
    let mut page = cluster();
    page.cause(APPLY);
    for line in [APPLY, "kubectl delete configmap absent", "etcdctl del /absent"] {
        let scope = page.cause(line);
        let totals = page.changes(None, None).totals.unwrap();
        assert_eq!((totals.scope, totals.own, totals.caused), (scope, 0, 0), "{line}");
    }
}

#[test]
fn a_revision_with_several_keys_is_one_write() {
    let mut page = Page::new(Config { kube: false, ..Config::default() }, 1);
    page.cause("etcdctl put /a 1; etcdctl put /b 1; etcdctl put /c 1");
    let scope = page.cause("etcdctl del --prefix /");
    let expected = "The command made 1 write. 3 keys are gone by now.";
    assert_eq!((page.describe(scope).lines().next(), page.writes_of(scope).len()), (Some(expected), 3));
}

#[test]
fn the_writes_that_follow_from_two_commands_are_said_to_be_shared() {
    let mut page = cluster();
    page.fault(Fault::Pause { process: "kube-controller-manager".into() });
    page.cause("kubectl create deployment web --image=nginx");
    let scope = page.cause("kubectl annotate deployment web a=b");
    page.fault(Fault::Resume { process: "kube-controller-manager".into() });
    page.pass(5);
    let totals = page.changes(Some(scope), None).totals.unwrap();
    assert!(totals.caused > 10 && totals.is_shared, "{totals:?}");
}

#[test]
fn the_diffs_of_a_pod_name_the_condition_and_the_phase() {
    let mut page = cluster();
    let scope = page.cause("kubectl run a --image=nginx");
    let writes = page.writes_of(scope);
    let ids = writes.iter().filter(|w| w.writer == "kubelet" && w.target.kind == "Pod").map(|w| w.id);
    let diffs: Vec<_> =
        ids.map(|id| page.changes(Some(scope), Some(id)).detail.unwrap().comparison.unwrap()).collect();
    assert!(lines(&diffs[0]).iter().all(|line| line.starts_with('+')), "{:#?}", lines(&diffs[0]));
    let Comparison::Diff(sandbox) = &diffs[1] else { panic!("{diffs:?}") };
    assert_eq!(sandbox.lines[2].text.trim(), "- type: PodReadyToStartContainers");
    assert_eq!(lines(&diffs[2])[..2], ["-phase: Pending", "+phase: Running"]);
}

#[test]
fn the_generation_is_in_the_diff_but_not_in_the_headline() {
    let mut page = Page::bare(1, 1);
    page.cause("kubectl create deployment web --image=nginx");
    let scope = page.cause("kubectl scale deployment web --replicas=2");
    let detail = page.select(scope, Verb::Scaled, "Deployment");
    assert_eq!(words::headline(T::default(), &detail), "kubectl changed spec.replicas of Deployment web");
    let expected = ["-replicas: 1", "+replicas: 2", "-generation: 1", "+generation: 2"];
    assert_eq!(lines(&detail.comparison.unwrap()), expected);
}
