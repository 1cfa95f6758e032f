//! What controllers could not do: refused writes and unschedulable Pods, in Changes and in "What works now".

use super::*;
use protocol::Profile;
use protocol::explanation::changes::Shape;
use protocol::query::ClusterQuery;
use protocol::query::availability::{Capability, Reason, Works};

const QUOTA: &str = "kubectl create quota small --hard=pods=1";
const NO_QUOTA: &str = "kubectl delete quota small";

fn apply(api_version: &str, kind: &str, rest: &str) -> String {
    let head = format!("apiVersion: {api_version}\\nkind: {kind}\\nmetadata: {{name: a}}");
    format!("printf '{head}\\n{rest}' | kubectl apply -f -")
}

/// Returns a command that creates a workload of two Pods, or one for each node. `pod` has more fields of their spec.
fn workload(kind: &str, pod: &str) -> String {
    let container = "{name: a, image: nginx, resources: {requests: {cpu: 100m}}}";
    let template = |more| {
        format!(
            "template: {{metadata: {{labels: {{a: b}}}}, spec: {{containers: [{container}], {more}{pod}}}}}"
        )
    };
    let (group, spec) = match kind {
        "Job" => ("batch", format!("parallelism: 2, {}", template("restartPolicy: Never, "))),
        "DaemonSet" => ("apps", format!("selector: {{matchLabels: {{a: b}}}}, {}", template(""))),
        _ => ("apps", format!("replicas: 2, selector: {{matchLabels: {{a: b}}}}, {}", template(""))),
    };
    apply(&format!("{group}/v1"), kind, &format!("spec: {{{spec}}}"))
}

fn webhook(operation: &str, resource: &str) -> String {
    let rule = format!(
        "{{apiGroups: [\"*\"], apiVersions: [v1], operations: [{operation}], resources: [{resource}]}}"
    );
    let hook = format!(
        "{{name: a.example.com, admissionReviewVersions: [v1], sideEffects: None, rules: [{rule}], \
         clientConfig: {{service: {{namespace: default, name: absent}}}}}}"
    );
    apply("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", &format!("webhooks: [{hook}]"))
}

impl Page {
    /// Returns why the controllers do not fully work.
    fn obstacle(&mut self) -> Option<Reason> {
        let verdict = self.query(ClusterQuery {}).availability.of(Capability::Controllers).cloned();
        verdict.filter(|verdict| verdict.works != Works::Yes).map(|verdict| verdict.reason)
    }

    /// Describes the newest command's headline, rows and default detail, and the status.
    fn screen(&mut self) -> String {
        let (t, changes) = (T::default(), self.changes(None, None));
        let (figure, detail) = (self.figure(Selection::default(), 7), changes.detail.clone().unwrap());
        let mut lines = vec![words::summary(t, &changes).unwrap().rest];
        lines.extend(rows(&figure));
        for mark in figure.marks.iter().filter(|mark| mark.shape == Shape::Refused) {
            lines[mark.row + 1] += &format!(" [x {}]", mark.count);
        }
        lines.push(words::headline(t, &detail));
        lines.extend(detail.refusal.map(|refusal| refusal.response).or(detail.unschedulable));
        lines.extend(
            self.obstacle().map(|reason| format!("Status: {}", i18n::availability::reason(t, &reason))),
        );
        lines.join("\n").replace('\u{a0}', " ")
    }
}

#[test]
fn each_obstacle_is_named() {
    let limit_range = apply("v1", "LimitRange", "spec: {limits: [{type: Container, min: {cpu: 1}}]}");
    let restricted = "kubectl label namespace default pod-security.kubernetes.io/enforce=restricted";
    let large =
        "kubectl create deployment a --image=nginx; kubectl set resources deployment a --requests=cpu=99";
    let mut screens = Vec::new();
    for (before, line) in [
        (QUOTA, APPLY),
        (&webhook("CREATE", "pods"), APPLY),
        (restricted, &workload("DaemonSet", "")),
        (&limit_range, &workload("StatefulSet", "")),
        ("true", &workload("Job", "serviceAccountName: absent")),
        ("kubectl create quota small --hard=count/replicasets.apps=0", APPLY),
        (&format!("{APPLY}; {}", webhook("DELETE", "pods")), "kubectl delete deployment web"),
        ("true", &workload("Deployment", "nodeSelector: {disk: ssd}")),
        ("true", large),
        ("kubectl cordon node-1", "kubectl run p --image=nginx"),
    ] {
        let mut page = cluster();
        page.cause(before);
        page.cause(line);
        screens.push(page.screen());
    }
    insta::assert_snapshot!(screens.join("\n\n"));
}

#[test]
fn the_status_follows_the_obstacle_and_the_workload() {
    for (kind, scale_down) in [
        ("Deployment", "kubectl scale deployment a --replicas=0"),
        ("StatefulSet", "kubectl scale statefulset a --replicas=0"),
        ("Job", "kubectl patch job a -p 'spec: {suspend: true}'"),
        ("DaemonSet", "kubectl patch daemonset a -p 'spec: {template: {spec: {nodeSelector: {a: b}}}}'"),
    ] {
        for remedy in [scale_down, &format!("kubectl delete {kind} a"), NO_QUOTA] {
            let mut page = cluster();
            page.cause("kubectl create quota small --hard=pods=0");
            page.cause(&workload(kind, ""));
            page.pass(80);
            assert!(matches!(page.obstacle(), Some(Reason::PodsRefused { .. })), "{kind}");
            page.enter(1, remedy);
            if remedy == NO_QUOTA {
                assert!(matches!(page.obstacle(), Some(Reason::PodsAwaitRetry(_))), "{kind}");
                page.pass(400);
            }
            page.pass(3);
            assert_eq!(page.obstacle(), None, "{kind}: {remedy}");
        }
    }
}

#[test]
fn an_hour_of_retries_is_one_mark_whose_latest_request_is_kept() {
    let mut page = cluster();
    page.cause(QUOTA);
    page.cause(APPLY);
    let attempts = |page: &mut Page| page.changes(None, None).detail.unwrap().refusal.unwrap().attempts;
    let early = attempts(&mut page);
    page.pass(3600);
    let world = page.session.world();
    let mut requests = 0;
    world.sim().trace().for_each(|t| {
        requests += usize::from(t.request == trace::Request::http("POST", "/api/v1/namespaces/default/pods"));
    });
    assert_eq!(world.sim().journal().records().changes().iter().filter(|c| c.refusal().is_some()).count(), 1);
    // One of the requests created a Pod.
    assert!(early < requests - 1 && attempts(&mut page) == requests - 1);
    assert!(page.changes(None, None).detail.unwrap().trace.is_some());

    // A later command has the mark too, and a new ReplicaSet of the same name starts at 1.
    page.cause("kubectl scale deployment web --replicas=5");
    assert!(attempts(&mut page) >= requests);
    page.cause("kubectl delete deployment web");
    page.pass(60);
    page.cause(APPLY);
    assert!(attempts(&mut page) < requests);
}

#[test]
fn a_full_database_refuses_a_replacement() {
    let etcd_flags = "--quota-backend-bytes=4000000".into();
    let mut page = Page::new(Config { samples: true, etcd_flags, ..Config::default() }, 2);
    page.cause(APPLY);
    page.cause("seq 50000 > big; for i in $(seq 20); do etcdctl put /big < big; sleep 1; done");
    page.cause("etcdctl del $(etcdctl get /registry/pods/ --prefix --keys-only | head -n 1)");
    insta::assert_snapshot!(page.screen());
    page.cause("etcdctl del /big; etcdctl compact $(etcdctl get / -w json | jq .header.revision)");
    page.cause("etcdctl defrag --cluster; etcdctl alarm disarm");
    page.pass(100);
    assert_eq!(page.obstacle(), None);
}

#[test]
fn what_controllers_expect_is_not_a_refusal() {
    let mut page = Page::new(Config { samples: true, profile: Profile::Kubeadm, ..Config::default() }, 2);
    page.cause("kubectl create namespace a; kubectl apply -n a -f web.yaml");
    page.cause("kubectl rollout restart -n a deployment web");
    page.cause("kubectl delete namespace a");
    let journal = page.session.world().sim().journal().records();
    assert!(journal.changes().iter().any(|change| !change.is_write()));
    assert!(journal.changes().iter().all(|change| change.refusal().is_none()));
}
