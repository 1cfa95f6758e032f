//! What Overview says about a command as a whole.

use super::{FINALIZER, OUTDATED, Scene, assert_explains, bare};
use i18n::{Lang, T, command};
use protocol::explanation::command::{CommandExplanation, CommandStatus, RowKind};
use protocol::explanation::{Summary, Verdict};
use protocol::query::{CommandQuery, CommandsQuery, NowQuery};
use protocol::{Config, Input};
use std::fmt::Write;
use trace::Phase;

const SHOP: &str = "\
apiVersion: v1
kind: Namespace
metadata:
  name: default
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: one
dta:
  mode: fast
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: two
";

impl Scene {
    pub(super) fn with_file(mut self, name: &str, text: &str) -> Scene {
        self.page.input(Input::WriteFile { path: format!("~/{name}"), data: text.into() });
        self
    }

    /// Returns the command that the page shows, with at most `rows` rows.
    pub(super) fn shown(&mut self, rows: u32) -> CommandExplanation {
        let run = self.page.query(NowQuery {}).command.expect("a command").run;
        self.page.query(CommandQuery { run, rows })
    }

    /// Runs each line, checks its commands, and prints the one that the page shows.
    pub(super) fn commands(&mut self, lines: &[&str]) -> String {
        let mut out = String::new();
        for line in lines {
            let output = self.page.enter(1, line);
            self.page.pass(1);
            assert_eq!(self.checker.check_commands(self.page.session.world(), &output), [""; 0]);
            out += &self.describe_command();
        }
        out
    }

    pub(super) fn describe_command(&mut self) -> String {
        let (e, t) = (self.shown(30), T(Lang::En));
        let opening =
            e.selection.and_then(|trace| self.page.path(Some(trace)).opening).unwrap_or(Phase::Client);
        let mut out = format!("{} {}\n  {}\n", command::mark(e.mark).0, e.line, command::headline(t, &e));
        writeln!(out, "  opens at {opening:?}: {}", command::conclusion(t, &e).text(t)).unwrap();
        for row in &e.rows {
            let requests = row.requests.iter().map(|request| {
                let star = if Some(request.trace) == e.selection { "*" } else { "" };
                let text = format!("{star}{} {}", request.verb, request.status);
                if request.is_auxiliary { format!("({text})") } else { text }
            });
            let (requests, result) = (requests.collect::<Vec<_>>().join(" "), command::result(t, &e, row));
            let line =
                row.line.as_ref().map(|at| format!(" [{}:{}]", at.path.as_deref().unwrap_or("-"), at.line));
            writeln!(out, "    {:<26} {requests:<24} {result}{}", row.title, line.unwrap_or_default())
                .unwrap();
        }
        for (call, member) in e.calls.iter().flat_map(|call| call.members.iter().map(move |m| (call, m))) {
            let arrow = if member.delivery.is_some() { "->" } else { "  " };
            writeln!(out, "  {arrow} {}: {}", member.name, i18n::call::label(t, call, member)).unwrap();
        }
        out + "\n"
    }
}

#[test]
fn a_file_with_several_objects_names_the_one_that_failed() {
    let mut scene = Scene::new(bare()).with_file("shop.yaml", SHOP);
    let out = scene.commands(&["kubectl apply -f shop.yaml"; 2]);
    let e = scene.shown(30);
    assert_eq!(
        (e.mark, e.rows[1].kind, e.selection),
        (CommandStatus::Failure, RowKind::Failed, e.rows[1].main)
    );
    assert_eq!(e.rows[1].line.as_ref().map(|at| at.line), Some(10));
    assert_explains!(out);
}

#[test]
fn commands_that_write_nothing() {
    let two = &SHOP[SHOP.rfind("apiVersion").unwrap()..];
    let mut scene = Scene::new(bare()).with_file("two.yaml", two).with_file("broken.yaml", "a: b\nc: d: e\n");
    assert_explains!(scene.commands(&[
        "kubectl apply --dry-run=client -f two.yaml",
        "kubectl apply --dry-run=server -f two.yaml",
        "kubectl diff -f two.yaml",
        "kubectl apply -f two.yaml; kubectl apply -f two.yaml",
        "kubectl apply -f two.yaml",
        "kubectl apply -f broken.yaml",
        "sed s/ConfigMap/Configmop/ two.yaml | kubectl apply -f -",
        "kubectl get podz",
        "kubectl get all",
        "kubectl get configmaps -A --chunk-size=1",
        "kubectl get configmap missing -n kube-system",
        "kubectl describe configmap two",
        "kubectl delete configmap missing --ignore-not-found",
        "kubectl auth can-i get secrets --as=nobody",
        "kubectl config current-context",
        "kubectl api-resources",
        "kubectl version",
        "kubectl label configmap two a=1; kubectl label configmap two a=2",
        "etcdctl snapshot save backup.db",
        "etcdctl put --nonsense",
        "printf 'value(\"a\") = \"1\"\\n\\n\\nput b 1\\n\\n' | etcdctl txn",
        "curl -sk https://localhost:6443/api/v1/secrets",
        "curl -s localhost:2379/health",
    ]));
}

#[test]
fn a_headline_counts_only_the_objects_that_the_command_is_about() {
    let two = &SHOP[SHOP.rfind("apiVersion").unwrap()..];
    assert_explains!(Scene::new(bare()).with_file("two.yaml", two).commands(&[
        "kubectl describe configmap missing",
        "kubectl label --local -f two.yaml a=b",
        "kubectl cluster-info",
        "kubectl get --raw /nothing",
        "curl -m 1 127.0.0.1:2379/v3/watch -d '{\"progress_request\":{}}'",
    ]));
}

#[test]
fn respond_names_a_kind_that_is_not_the_stored_one() {
    let mut scene = Scene::new(bare()).after("kubectl create deployment web --image=nginx");
    for (line, kind) in
        [("kubectl scale deploy web --replicas=2", "Scale"), ("kubectl delete deploy web", "Status")]
    {
        scene.commands(&[line]);
        let trace = scene.shown(0).selection;
        let (e, t) = (scene.page.path(trace).explanation, T(Lang::En));
        let respond = i18n::conclusion::phase(t, &e, e.phase(Phase::Respond).unwrap()).text(t);
        assert_eq!(respond, format!("200 OK, with an object of kind {kind}."));
    }
}

#[test]
fn a_limit_of_the_simulation_is_not_a_failure() {
    let mut scene = Scene::new(bare()).with_file("kustomization.yaml", "helmCharts: []\n");
    scene.commands(&["kubectl create serviceaccount default", "kubectl run web --image=nginx"]);
    let curl = "curl -sk -H 'Authorization: Bearer etcdscope-admin'";
    for (line, expected) in [
        ("kubectl top pod", "kubectl top pod."),
        ("kubectl get pods --profile=cpu", "--profile (kubectl get)."),
        ("kubectl logs web", "kubectl logs for web (only the static Pods in kube-system run a program)."),
        ("kubectl apply -k .", "helmCharts of a kustomization."),
        (
            "kubectl apply -f https://k8s.io/a.yaml",
            "the internet. Download the file, and drop it on the editor.",
        ),
        ("kubectl get --raw /api/v1/namespaces/default/pods/web/proxy", "pods/proxy."),
        (&format!("{curl} https://127.0.0.1:6443/statusz"), "/statusz."),
        ("curl https://example.com", "other hosts, such as example.com."),
        ("curl -d {} 127.0.0.1:2379/v3/lock/lock", "locks and elections by the gateway."),
        ("etcdctl check perf", "etcdctl check perf."),
        ("etcdctl downgrade enable 3.6", "downgrades."),
    ] {
        scene.commands(&[line]);
        let e = scene.shown(0);
        let expected = (CommandStatus::NotModelled, format!("Not modelled here: {expected}"));
        assert_eq!((e.mark, command::headline(T(Lang::En), &e)), expected, "{line}");
    }
    scene.commands(&["kubectl logs missing"]);
    assert_eq!(scene.shown(0).mark, CommandStatus::Failure);
}

#[test]
fn a_failure_opens_at_the_phase_in_which_it_arose() {
    let mut scene =
        Scene::with_configmap().after(OUTDATED).after("etcdctl put /registry/configmaps/default/junk x");
    let mut opening = |line: &str| {
        let typed = scene.run(line);
        scene.explanation(typed);
        scene.page.path(Some(typed.0)).opening
    };
    for line in
        ["kubectl delete configmap missing", "kubectl replace -f old.yaml", "kubectl delete configmap junk"]
    {
        assert_eq!(opening(line), Some(Phase::Read), "{line}");
    }
    assert_eq!(opening("kubectl patch configmap a -p 'data: {in/valid: x}'"), Some(Phase::Admission));
    assert_eq!(opening("kubectl delete namespace default"), Some(Phase::Admission));
}

#[test]
fn a_deletion_says_what_it_did_then_and_what_has_happened_since() {
    let mut scene = Scene::new(Config::default()).after("kubectl run p --image=nginx; sleep 5");
    let mut out = scene.commands(&["kubectl delete pod p"]);
    let (trace, row) = (scene.shown(1).selection.unwrap(), scene.shown(1).rows.remove(0));
    assert!(row.since.removed_at > scene.page.path(Some(trace)).explanation.outcome.stored_at(), "{row:?}");
    let sentence = i18n::outcome::sentence(T(Lang::En), &scene.page.path(Some(trace)).explanation);
    assert!(sentence.starts_with("Marked Pod default/p for deletion at revision"), "{sentence}");

    scene = scene.after("kubectl create configmap a").after(FINALIZER);
    for line in ["kubectl delete configmap a", "kubectl get configmaps -w"] {
        scene.page.type_line(1, line);
        scene.page.pass(2);
        out += &scene.describe_command();
        scene.page.input(Input::TermInterrupt { term: 1 });
        scene.page.pass(1);
        out += &scene.describe_command();
    }
    assert_explains!(out);
}

#[test]
fn a_line_shows_its_last_failure_and_a_loop_elsewhere_does_not_replace_it() {
    let mut scene = Scene::new(bare());
    scene.page.type_line(2, "while true; do kubectl get pods; sleep 2; done");
    scene.page.type_line(1, "for n in a a b; do kubectl create configmap $n; done");
    scene.page.pass(9);
    assert_eq!(
        (scene.shown(0).line, scene.shown(0).mark),
        ("kubectl create configmap a".into(), CommandStatus::Failure)
    );
    let lines = scene.page.query(CommandsQuery {});
    let listed: Vec<_> = lines.iter().map(|line| (line.terminal, line.count, line.runs.len())).collect();
    assert_eq!(listed, [(Some(1), 3, 3), (Some(2), 5, 5)]);
}

#[test]
fn many_objects_are_listed_with_the_failures_first() {
    let document = |n| {
        format!(
            "{{apiVersion: v1, kind: ConfigMap, metadata: {{name: {}{n}}}}}\n",
            if n == 77 { "_" } else { "c" }
        )
    };
    let text = format!("---\n{}", (0..100).map(document).collect::<Vec<_>>().join("---\n"));
    let mut scene = Scene::new(bare()).with_file("many.yaml", &text).after("kubectl apply -f many.yaml");
    let e = scene.shown(3);
    let titles: Vec<_> = e.rows.iter().map(|row| row.title.as_str()).collect();
    assert_eq!(titles, ["ConfigMap default/_77", "ConfigMap default/c0", "ConfigMap default/c1"]);
    assert_eq!(command::headline(T(Lang::En), &e), "1 of 100 objects failed. 99 created.");

    scene.page.session.world().sim().trace().evict(&|t| t.client.is_user());
    let e = scene.shown(1);
    assert_eq!((e.mark, e.row_count(), e.selection), (CommandStatus::Failure, 100, None));
    assert_eq!(command::result(T(Lang::En), &e, &e.rows[0]), "Its trace has been evicted to save memory");
}

#[test]
fn raft_knows_that_a_transaction_took_its_failure_branch() {
    let mut scene = Scene::new(bare());
    for (value, has_failed) in [("1", true), ("2", false)] {
        scene = scene
            .after(&format!(r#"printf 'value("a") = "{value}"\n\nput x 1\n\nput a 2\n\n' | etcdctl txn"#));
        let write =
            scene.page.query(protocol::query::ReplicationQuery { selected: None }).write.expect("a write");
        assert_eq!(write.took_failure_branch, has_failed);
        assert_eq!((write.entry.summary.as_str(), write.entry.key), ("txn put x, else put a", None));
    }
}

#[test]
fn raft_shows_the_selected_write() {
    let mut scene = Scene::new(bare()).after("etcdctl put a 1");
    let first = scene.shown(1).selection;
    scene = scene.after("etcdctl put b 2").after("etcdctl get a");
    let read = scene.shown(1).selection;
    let key = |selected| scene.page.query(protocol::query::ReplicationQuery { selected }).write?.entry.key;
    assert_eq!([first, read, None].map(key), ["a", "b", "b"].map(|key| Some(key.to_owned())));
}

#[test]
fn everyday_work_and_its_slips() {
    let mut scene = Scene::new(Config::default())
        .after("kubectl create deployment web --image=nginx:1; kubectl create configmap a; sleep 5")
        .after("kubectl create configmap a --dry-run=client -o yaml > a.yaml");
    assert_explains!(scene.commands(&[
        "kubectl set image deployment/web ngnix=nginx:2",
        "kubectl set image deployment/web nginx=nginx:2; kubectl rollout status deployment/web",
        "kubectl rollout status deployment/web",
        "kubectl rollout history deployment/web",
        "kubectl patch deployment web -p 'spec: {replica: 4}'",
        "kubectl expose deployment web --port=80 --type=NodePort",
        "kubectl get deployment web -n defualt",
        "kubectl create service nodeport low --tcp=80 --node-port=8080",
        "kubectl get --raw /readyz",
        "kubectl delete pods -l app=wbe",
        "kubectl replace --force -f a.yaml",
        "kubectl delete configmap kube-root-ca.crt",
        "kubectl auth can-i get secrets",
        "kubectl create token default > token",
        "kubectl run p --image=nginx -l a=b; kubectl run q --image=nginx -l a=b; sleep 5",
        "kubectl delete pods -l a=b",
    ]));
}

#[test]
fn a_json_patch_that_does_not_fit_has_the_reason_that_the_response_lacks() {
    let mut scene = Scene::with_configmap();
    scene.commands(&[r#"kubectl patch configmap a --type=json -p '[{"op":"remove","path":"/data/none"}]'"#]);
    let trace = scene.shown(1).selection;
    let e = scene.page.path(trace).explanation;
    let Some(Summary::Admission(admission)) = e.summary(Phase::Admission) else { panic!("no summary") };
    assert!(
        matches!(&admission.verdict, Verdict::PatchRefused(why) if why.contains("none")),
        "{admission:?}"
    );
}

#[test]
fn a_disruption_budget_is_named_as_the_reason_for_a_failed_eviction() {
    let mut scene = Scene::new(Config::default()).after(
        "kubectl run p --image=nginx -l a=b; kubectl create pdb p --selector=a=b --min-available=1; sleep 5",
    );
    scene.commands(&["kubectl drain node-1 --force --timeout=3s"]);
    let e = scene.shown(1);
    let e = scene.page.path(e.selection).explanation;
    let read = i18n::conclusion::phase(T(Lang::En), &e, e.phase(Phase::Read).unwrap());
    assert_eq!(read.lead, "The Pod was read, but its PodDisruptionBudget allows no eviction now.");
}

#[test]
fn a_member_that_catches_up_does_not_change_a_finished_write() {
    let mut scene = Scene::led_by("m1");
    scene.crash("m3");
    let write = scene.run("etcdctl put a 1");
    let then = scene.explanation(write);
    scene.fault(protocol::Fault::Restart { process: "m3".into() });
    scene.page.pass(5);
    let now = scene.explanation(write);
    assert_eq!((now.phase(Phase::Replicate), &now.members), (then.phase(Phase::Replicate), &then.members));
    assert!(now.members.iter().all(|member| member.name != "m3" || member.appended.is_none()));
}

#[test]
fn a_serializable_read_does_not_know_whether_its_member_is_up_to_date() {
    let out = Scene::led_by("m1").show("etcdctl get a --consistency=s");
    assert!(out.contains("Unknown: m1 does not check that for a serializable read."), "{out}");
}

#[test]
fn decode_says_which_objects_it_drops_and_which_value_it_cannot_read() {
    let mut scene = Scene::new(Config { apiserver_flags: "--watch-cache=false".into(), ..bare() })
        .after("kubectl create configmap a; kubectl create configmap b; kubectl label configmap b x=1");
    let out = scene.show("kubectl get configmaps -l x=1");
    assert!(out.contains("2 objects, of which the server keeps the 1 that matches"), "{out}");
    let junk = scene.run("etcdctl put /registry/configmaps/default/junk x");
    let revision = scene.explanation(junk).outcome.stored_at().unwrap();
    let out = scene.show("kubectl get configmaps");
    assert!(
        out.contains(&format!("default/junk, written at revision {revision}, cannot be decoded")),
        "{out}"
    );
}

#[test]
fn the_read_of_a_command_that_only_reads_is_not_a_preparation() {
    let mut scene = Scene::new(bare())
        .after("kubectl create deployment a --image=a --dry-run=client -o yaml | kubectl apply -f -");
    for line in ["kubectl apply view-last-applied deployment a", "kubectl rollout history deployment a"] {
        scene.commands(&[line]);
        assert!(!scene.shown(1).rows[0].requests[0].is_auxiliary, "{line}");
    }
}
