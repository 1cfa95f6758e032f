//! What the diagram blames, and the cluster that it draws. Each fault is repaired before the diagram is read.

use super::{Scene, assert_explains, bare};
use i18n::{T, command, conclusion};
use page_state::stepper::Stepper;
use page_state::views::overview::diagram::Diagram;
use protocol::explanation::{PhaseState, Summary};
use protocol::query::ClusterQuery;
use protocol::{Fault, Input};
use sim::TraceId;
use std::fmt::Write;
use trace::{Phase, Stage};

/// The last one waits in Admission, for an IP address.
const REQUESTS: [&str; 5] = [
    "kubectl get configmap a",
    "kubectl get configmaps",
    "kubectl create configmap b",
    "kubectl delete configmap a",
    "kubectl create service clusterip s --tcp=80",
];

impl Scene {
    /// Prints the failing phase of a request, and the processes as the diagram opens with them.
    fn diagram(&mut self, id: TraceId) -> String {
        let (e, t) = (self.explanation(id), T::default());
        let (path, cluster) = (self.page.path(Some(id.0)), self.page.query(ClusterQuery {}));
        let diagram = Diagram::of(&path, &cluster, Stepper::default().cursor(&path), false);
        let mut out = format!("{} {}\n", path.request.verb, i18n::outcome::subject(&e.subject));
        for stop in diagram.stops.iter().filter(|stop| stop.state == PhaseState::Failed) {
            let (label, text) =
                (conclusion::label(t, &stop.report), conclusion::phase(t, &e, &stop.report).text(t));
            writeln!(out, "  {:?}, {label}: {text}", stop.report.phase).unwrap();
        }
        let rows = diagram.rows.iter().map(|row| (&row.look.name, row.look.caption));
        let all = rows.chain(diagram.faults.iter().map(|(name, caption)| (name, *caption)));
        let all: Vec<_> = all.map(|(name, caption)| format!("{name} {}", t.s(caption))).collect();
        out + &format!("  {}\n", all.join(", "))
    }

    /// Runs commands between faults and their repair, and prints the diagram of each.
    fn during(mut self, faults: &[Fault], commands: &[&str]) -> String {
        faults.iter().for_each(|fault| self.fault(fault.clone()));
        self.page.pass(3);
        let run = |command: &&str| self.run(&format!("{command} --request-timeout=4s"));
        let traces: Vec<_> = commands.iter().map(run).collect();
        for fault in faults {
            self.fault(match fault.clone() {
                Fault::Pause { process } => Fault::Resume { process },
                Fault::Crash { process } => Fault::Restart { process },
                Fault::Cut { from, to, both } => Fault::Heal { from, to, both },
                other => unreachable!("{other:?}"),
            });
        }
        self.page.pass(10);
        traces.into_iter().map(|id| self.diagram(id)).collect()
    }
}

fn pause(process: &str) -> Fault {
    Fault::Pause { process: process.into() }
}

fn crash(process: &str) -> Fault {
    Fault::Crash { process: process.into() }
}

#[test]
fn etcd_that_does_not_respond() {
    let cut = |peer: &str| Fault::Cut { from: "m1".into(), to: peer.into(), both: true };
    let cases = [
        ("All are suspended", ["m1", "m2", "m3"].map(pause).to_vec(), 5),
        ("All have crashed", ["m1", "m2", "m3"].map(crash).to_vec(), 5),
        ("The quorum is lost", ["m2", "m3"].map(crash).to_vec(), 4),
        ("The API server's member is isolated", ["m2", "m3"].map(cut).to_vec(), 4),
    ];
    let describe = |(title, faults, count): (&str, Vec<Fault>, usize)| {
        let scene = Scene::led_by("m2").after("kubectl create configmap a");
        format!("# {title}\n{}", scene.during(&faults, &REQUESTS[..count]))
    };
    assert_explains!(cases.map(describe).join("\n"));
}

#[test]
fn kms_plugin_that_does_not_respond() {
    let describe = |fault: Fault| {
        let mut scene = Scene::with_kms("--watch-cache=false").after("kubectl create secret generic a");
        // The server forgets the seed of that Secret, and the one for new writes expires.
        scene.crash("kube-apiserver");
        scene.fault(Fault::Restart { process: "kube-apiserver".into() });
        scene.page.pass(5);
        scene.fault(fault.clone());
        scene.page.pass(240);
        scene.during(
            &[fault],
            &["kubectl get secret a", "kubectl get secrets", "kubectl create secret generic b"],
        )
    };
    assert_explains!([pause("kms-plugin"), crash("kms-plugin")].map(describe).join("\n"));
}

#[test]
fn api_server_that_does_not_respond() {
    let mut scene = Scene::with_configmap();
    scene.fault(pause("kube-apiserver"));
    scene.page.type_line(1, "kubectl get configmap a");
    scene.page.pass(2);
    let id = scene.newest(|t| t.client.is_user());
    let waiting = scene.diagram(id);
    scene.page.input(Input::TermInterrupt { term: 1 });
    scene.page.pass(1);
    scene.fault(Fault::Resume { process: "kube-apiserver".into() });
    scene.page.pass(1);
    assert_explains!(waiting + &scene.diagram(id));
}

#[test]
fn a_later_crash_leaves_the_roles_of_the_request() {
    let mut scene = Scene::led_by("m2");
    let id = scene.run("kubectl create configmap a");
    scene.crash("m2");
    assert_eq!(scene.diagram(id), "POST ConfigMap default/a\n  m1 follower, m2 was leader, m3 follower\n");
}

#[test]
fn a_leader_that_crashes_during_a_write_is_not_called_the_leader() {
    let mut scene = Scene::led_by("m2");
    let id = scene.run_until("kubectl create configmap a", Stage::Transformer);
    scene.crash("m2");
    scene.page.idle(90);
    assert!(scene.diagram(id).contains("m2 crashed"));
    let e = scene.explanation(id);
    let Some(Summary::Replicate(replicate)) = e.summary(Phase::Replicate) else { panic!("{e:?}") };
    assert_eq!(replicate.sequence.role(1), Some(protocol::explanation::LaneRole::FormerLeader));
}

#[test]
fn red_follows_the_result_of_the_command() {
    let file = "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}\n---\n\
                {apiVersion: v1, kind: Nope, metadata: {name: x}}";
    let mut scene = Scene::new(bare()).with_file("two.yaml", file);
    let mut check = |line: &str, headline: &str, red: &[bool]| {
        scene.run(line);
        let e = scene.shown(30);
        assert!(command::headline(T::default(), &e).contains(headline), "{e:?}");
        let requests = e.rows.iter().flat_map(|row| &row.requests).map(|request| TraceId(request.trace));
        let is_red =
            |id| scene.explanation(id).phases.iter().any(|report| report.state == PhaseState::Failed);
        assert_eq!(requests.map(is_red).collect::<Vec<_>>(), red, "{line}");
        e
    };
    check("kubectl get configmap x --ignore-not-found", "Not found", &[false]);
    check("kubectl delete configmap x y --ignore-not-found", "2 not found.", &[false, false]);
    check("kubectl delete configmap x", "404", &[true]);
    check("kubectl label configmap x a=b", "404", &[true]);
    let e = check("kubectl apply -f two.yaml", "1 of 2 objects failed. 1 created.", &[false, false]);
    assert_eq!((e.selection, e.fails_in_client()), (None, true));
}
