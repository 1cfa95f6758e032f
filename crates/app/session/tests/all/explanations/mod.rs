//! What Overview says about each kind of request. Every explanation here also passes the invariants.
//!
//! After an intended change, run with `INSTA_UPDATE=always` and read the difference in `snapshots`.

mod blame;
mod calls;
mod commands;
mod etcdctl;
mod faults;
mod merge;
mod motion;
mod presses;
mod reads;
mod writes;

use crate::common::Page;
use explain_check::{Checker, Scope};
use i18n::{Lang, T, conclusion};
use protocol::explanation::{Endpoint, Explanation, PhaseState, Summary};
use protocol::query::EncryptionQuery;
use protocol::{Config, Fault, Input, Run};
use sim::{TraceId, TraceRecord};
use std::fmt::Write;
use trace::Stage;

/// The width of a conclusion's two lines, in Latin characters.
const MAX_WIDTH: usize = 230;

const AESCBC: &str = "{aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}";
const FINALIZER: &str = r#"kubectl patch configmap a -p '{"metadata":{"finalizers":["example.com/x"]}}'"#;
const OUTDATED: &str = "kubectl get configmap a -o yaml > old.yaml; kubectl label configmap a x=1";

/// Three members, and neither nodes nor controllers.
fn bare() -> Config {
    Config { nodes: 0, controllers: false, ..Config::default() }
}

fn encryption(provider: &str) -> Option<String> {
    Some(format!(
        "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n\
         resources: [{{resources: [secrets], providers: [{provider}]}}]"
    ))
}

/// A cluster, and the evidence against which its explanations are checked.
struct Scene {
    page: Page,
    checker: Checker,
}

impl Scene {
    fn new(config: Config) -> Scene {
        let mut page = Page::new(config, 2);
        page.enter(1, "true");
        Scene { checker: Checker::start(page.session.world(), Scope::All), page }
    }

    /// Starts a [`bare`] cluster with the ConfigMap `a`.
    fn with_configmap() -> Scene {
        Scene::new(bare()).after("kubectl create configmap a --from-literal=color=teal")
    }

    /// Starts a [`bare`] cluster whose API server and etcdctl use only m1, and makes `leader` the leader.
    fn led_by(leader: &str) -> Scene {
        let only_m1 =
            r"sed -i 's/\(--etcd-servers=[^,]*\),.*/\1/' /etc/kubernetes/manifests/kube-apiserver.yaml";
        let mut scene = Scene::new(bare()).after(only_m1).after("export ETCDCTL_ENDPOINTS=127.0.0.1:2379");
        scene.fault(Fault::Lead { process: leader.into() });
        scene.page.pass(15);
        scene
    }

    /// Starts a cluster that encrypts Secrets with KMS v2, as the page's button configures it.
    fn with_kms(apiserver_flags: &str) -> Scene {
        let mut scene = Scene::new(Config { apiserver_flags: apiserver_flags.into(), ..bare() });
        let state = scene.page.query(EncryptionQuery { draft: None });
        scene.page.input(Input::Encryption { config: state.kms.unwrap().enable, server: None });
        scene.page.pass(5);
        scene
    }

    /// Runs a command that prepares the case.
    fn after(mut self, command: &str) -> Scene {
        self.page.enter(1, command);
        self.checker.observe(self.page.session.world());
        self
    }

    fn fault(&mut self, fault: Fault) {
        self.checker.observe(self.page.session.world());
        self.page.fault(fault);
    }

    fn crash(&mut self, process: &str) {
        self.fault(Fault::Crash { process: process.into() });
    }

    /// Enters a command, and pauses when its main request has passed `stage`.
    fn run_until(&mut self, command: &str, stage: Stage) -> TraceId {
        self.page.follow(1);
        self.page.type_line(1, command);
        self.page.run(Run::UntilStage { stage });
        TraceId(self.page.path(None).request.trace)
    }

    /// Returns the newest request that `filter` accepts.
    fn newest(&self, filter: impl Fn(&TraceRecord) -> bool) -> TraceId {
        let traces = self.page.session.world().sim().trace();
        traces.scan(TraceId(0), |all| all.rev().find(|t| filter(t)).map(|t| t.id)).expect("such a request")
    }

    /// Runs a command to its end, and returns its last request, not counting those that only support it.
    fn run(&mut self, command: &str) -> TraceId {
        self.page.enter(1, command);
        self.page.pass(1);
        self.newest(|t| t.client.is_user() && !explain::request_trace::is_auxiliary(t))
    }

    /// Returns what the page receives about a request, after checking it.
    fn explanation(&mut self, id: TraceId) -> Explanation {
        let e = self.page.path(Some(id.0)).explanation;
        let world = self.page.session.world();
        let t = world.sim().trace().get(id).expect("the trace");
        assert_eq!(self.checker.check(world, &t, &e), [""; 0]);
        assert!(e == explain::request(world, &t), "the session's cached explanation is outdated");
        e
    }

    /// Runs a command, and describes its request.
    fn show(&mut self, command: &str) -> String {
        let id = self.run(command);
        self.describe(id)
    }

    /// Prints a request's command, outcome, phases and messages.
    fn describe(&mut self, id: TraceId) -> String {
        let (e, t) = (self.explanation(id), T(Lang::En));
        let command = self.page.session.world().sim().trace().get(id).and_then(|trace| trace.run);
        let command = command.map(|run| shell::command_line(&run.args));
        let command = command.map_or(format!("({})", e.client), |command| format!("$ {command:.150}"));
        let mut out = format!("{command}\n{}\n\n", i18n::outcome::sentence(t, &e));
        for report in &e.phases {
            let (phase, state) = (format!("{:?}", report.phase), report.state.id());
            let text = conclusion::phase(t, &e, report).text(t);
            let label =
                if report.state == PhaseState::Unused { String::new() } else { conclusion::label(t, report) };
            writeln!(out, "{phase:<9} {state:<7} {label:<13} {text}").unwrap();
            if let Some(Summary::Store(store)) = &report.summary {
                for attempt in store.attempts.iter().filter(|_| store.attempts.len() > 1) {
                    writeln!(out, "{:31} {attempt:?}", "").unwrap();
                }
            }
            for t in Lang::ALL.map(T) {
                let text = conclusion::phase(t, &e, report).text(t);
                let width: usize = text.chars().map(|c| if c < '\u{3000}' { 1 } else { 2 }).sum();
                assert!(width <= MAX_WIDTH, "too long for two lines: {text}");
            }
        }
        out.push('\n');
        let name = |endpoint: &Endpoint| match endpoint {
            Endpoint::ApiServer(name) | Endpoint::Member(name) => name.clone(),
            Endpoint::Client => e.client.clone(),
            Endpoint::KmsPlugin => "KMS plugin".to_owned(),
            Endpoint::Watchers => "watchers".to_owned(),
        };
        for message in &e.messages {
            writeln!(out, "{} -> {}: {:?}", name(&message.from), name(&message.to), message.kind).unwrap();
        }
        out
    }
}

/// Compares a description with the snapshot that is named for the test.
macro_rules! assert_explains {
    ($description:expr) => {
        insta::with_settings!({ omit_expression => true, prepend_module_to_snapshot => false }, {
            insta::assert_snapshot!($description)
        })
    };
}
use assert_explains;
