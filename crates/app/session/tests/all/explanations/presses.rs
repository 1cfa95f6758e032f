//! Steps through live requests by phase, and checks the explanation at every press.

use super::{FINALIZER, OUTDATED, Scene};
use explain_check::Scope;
use protocol::explanation::{Explanation, Outcome, PhaseState, ReadVerdict, Summary, Verdict};
use protocol::query::Stride;
use protocol::{Fault, Input, Run};
use sim::TraceId;
use trace::Phase;

const CREATE: &str = "kubectl create configmap b";
/// Each command, after the one that prepares it.
const WRITES: [(&str, &str); 4] = [
    ("true", CREATE),
    (FINALIZER, "kubectl delete configmap a --wait=false"),
    ("true", "kubectl label configmap a tier=web"),
    (OUTDATED, "kubectl replace -f old.yaml"),
];

impl Scene {
    /// Presses Next until the request ends, and returns the phase and the explanation after each press.
    /// `before` runs before each press but the first, with the number of presses so far.
    fn presses(&mut self, command: &str, before: impl Fn(&mut Scene, usize)) -> Vec<(Phase, Explanation)> {
        self.page.follow(1);
        self.page.type_line(1, command);
        let (mut index, mut stops) = (0, Vec::new());
        loop {
            self.page.run(Run::UntilStep { index, stride: Stride::Phase });
            let path = self.page.path(None);
            let (steps, e) = (path.steps, self.explanation(TraceId(path.request.trace)));
            let Some(landing) = steps.landing(index, Stride::Phase) else {
                assert!(steps.finished, "{command}: stuck after {} presses: {steps:#?}", stops.len());
                return stops;
            };
            stops.push((steps.passed[landing].phase, e));
            index = landing + 1;
            if steps.finished && index == steps.passed.len() {
                return stops;
            }
            before(self, stops.len());
        }
    }
}

fn phases(stops: &[(Phase, Explanation)]) -> Vec<Phase> {
    stops.iter().map(|(phase, _)| *phase).collect()
}

#[test]
fn no_write_takes_more_presses_than_a_create() {
    use Phase::*;
    let stored = [Request, Admission, Key, Encode, Encrypt, Replicate, Store, Respond, Notify, Store];
    let updated = [Request, Read, Admission, Encode, Encrypt, Replicate, Store, Respond, Notify, Store];
    let expected: [&[Phase]; 4] = [&stored, &updated, &updated, &[Request, Read, Admission, Read, Respond]];
    for ((setup, command), expected) in WRITES.into_iter().zip(expected) {
        let stops = Scene::with_configmap().after(setup).presses(command, |_, _| {});
        assert_eq!(phases(&stops), expected, "{command}");
    }
}

/// Injects a fault after each press of a delete in turn, and in the full tier after each press of every write.
fn assert_never_sticks(inject: fn(&mut Scene), repair: fn(&mut Scene)) {
    let writes = match Scope::from_environment() {
        Scope::Commands => &WRITES[1..2],
        Scope::All => &WRITES,
    };
    for &(setup, command) in writes {
        let mut scene = Scene::led_by("m1");
        for at in 1..10 {
            let reset = "etcdctl del /registry/configmaps/default/ --prefix; kubectl create configmap a";
            scene = scene.after(reset).after(setup);
            let injected = std::cell::Cell::new(false);
            let stops = scene.presses(command, |scene, presses| {
                if presses == at && !injected.replace(true) {
                    inject(scene);
                }
            });
            assert!(stops.len() <= 10, "{command}, after {at} presses: {:?}", phases(&stops));
            let id = TraceId(scene.page.path(None).request.trace);
            assert_ne!(scene.explanation(id).outcome, Outcome::InProgress, "{command}, after {at} presses");
            if injected.get() {
                repair(&mut scene);
            }
            scene.page.idle(90);
            scene.explanation(id);
        }
    }
}

fn restart(scene: &mut Scene, processes: &[&str]) {
    processes.iter().for_each(|process| scene.fault(Fault::Restart { process: (*process).into() }));
    scene.page.pass(15);
}

#[test]
fn a_cancelled_write_does_not_stick() {
    assert_never_sticks(|scene| scene.page.input(Input::TermInterrupt { term: 1 }), |_| {});
}

#[test]
fn a_write_that_is_cancelled_too_late_is_stepped_on_to_the_disk() {
    use Phase::*;
    let interrupt = |scene: &mut Scene, presses| {
        if presses == 3 {
            scene.page.input(Input::TermInterrupt { term: 1 });
        }
    };
    let stops = Scene::led_by("m1").presses(CREATE, interrupt);
    assert_eq!(phases(&stops)[3..], [Encode, Encrypt, Replicate, Store, Notify, Store]);
    assert_eq!(stops[5].1.phase(Replicate).unwrap().state, PhaseState::Done);
}

#[test]
fn a_write_that_times_out_does_not_stick() {
    assert_never_sticks(
        |scene| ["m2", "m3"].into_iter().for_each(|member| scene.crash(member)),
        |scene| restart(scene, &["m2", "m3"]),
    );
}

#[test]
fn a_write_that_loses_its_api_server_does_not_stick() {
    assert_never_sticks(|scene| scene.crash("kube-apiserver"), |scene| restart(scene, &["kube-apiserver"]));
}

#[test]
fn a_write_that_loses_its_member_does_not_stick() {
    assert_never_sticks(|scene| scene.crash("m1"), |scene| restart(scene, &["m1"]));
}

#[test]
fn a_request_that_is_paused_at_a_rejection_has_its_errors() {
    let mut scene = Scene::with_configmap().after(OUTDATED);
    let mut verdict = |command| {
        let stops = scene.presses(command, |_, _| {});
        scene.page.idle(5);
        let (Phase::Admission, e) = &stops[1] else { panic!("{:?}", phases(&stops)) };
        let report = e.phase(Phase::Admission).unwrap();
        assert_eq!(report.state, PhaseState::Failed, "{command}");
        let Some(Summary::Admission(admission)) = &report.summary else { panic!("no summary") };
        admission.verdict.clone()
    };
    let invalid = verdict("kubectl create deployment web --image=nginx --replicas=-1");
    let Verdict::Invalid { errors, excerpt, .. } = invalid else { panic!("{invalid:?}") };
    assert_eq!(errors[0].field, "spec.replicas");
    assert_eq!(excerpt.lines.last().unwrap().text.trim(), "replicas: -1");
    assert_eq!(
        verdict("kubectl create configmap a -n missing"),
        Verdict::Denied("NamespaceLifecycle".into())
    );
    let stops = scene.presses("kubectl replace -f old.yaml", |_, _| {});
    assert_eq!(phases(&stops), [Phase::Request, Phase::Read, Phase::Admission, Phase::Read, Phase::Respond]);
    let Some(Summary::Read(read)) = stops[4].1.summary(Phase::Read) else { panic!("no summary") };
    assert!(matches!(read.verdict, ReadVerdict::Stale { given: 212, current: 213, .. }), "{read:?}");
}
