//! Runs a script in a new cluster and compares each step with the recording.

use crate::commands::{self, Invocation};
use crate::mask::Rules;
use crate::script::Script;
use cluster::World;
use explain_check::{Checker, Report, Scope};
use protocol::{Config, Profile};
use serde::{Deserialize, Serialize};
use shell::{Input, Io, NoHost, Output, Session};
use sim::Duration;
use std::cell::{Cell, RefCell};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;

/// Virtual time that one command may take; a recording's command may take 90 seconds.
const LIMIT: Duration = Duration::from_secs(300);
/// Events that one command may take.
const EVENTS: u64 = 20_000_000;
/// Virtual time for a world with controllers to settle before the first command.
const SETTLE: Duration = Duration::from_secs(1);

/// The result of one step (a `$` line). Outputs are masked.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepResult {
    /// The script's line, from 1.
    pub line: usize,
    /// The script's lines, joined by newlines.
    pub command: String,
    /// Upstream's output.
    pub recorded: String,
    /// Upstream's exit status.
    pub recorded_status: i32,
    /// Our output.
    pub ours: String,
    /// Our exit status.
    pub our_status: i32,
    /// The client commands that the step ran.
    pub(crate) invocations: Vec<Invocation>,
}

impl StepResult {
    /// Whether output and status are those recorded.
    pub fn agrees(&self) -> bool {
        self.recorded == self.ours && self.recorded_status == self.our_status
    }

    /// Returns a unified diff, which is empty if the step agrees.
    pub fn diff(&self) -> String {
        let mut out = similar::TextDiff::from_lines(&self.recorded, &self.ours).unified_diff().to_string();
        if self.recorded_status != self.our_status {
            out.push_str(&format!(
                "-exit status {}\n+exit status {}\n",
                self.recorded_status, self.our_status
            ));
        }
        out
    }
}

/// The result of replaying a script.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replay {
    /// The commands that ran.
    pub steps: Vec<StepResult>,
    /// Why the replay ended early: a startup failure, a timeout or a panic.
    pub stopped: Option<String>,
    /// How many commands the script has.
    pub commands: usize,
    /// The result of checking the explanation of each request.
    pub explanations: Report,
}

impl Replay {
    /// Whether everything is as recorded.
    pub fn agrees(&self) -> bool {
        self.stopped.is_none() && self.steps.iter().all(StepResult::agrees)
    }

    /// Commands that agree.
    pub fn agreeing(&self) -> usize {
        self.steps.iter().filter(|s| s.agrees()).count()
    }

    /// The first difference in one line; empty when there is none.
    pub fn reason(&self) -> String {
        if let Some(step) = self.steps.iter().find(|s| !s.agrees()) {
            let diff = step.diff();
            let signed = |sign: char| {
                let line = diff.lines().find(|l| l.starts_with(sign));
                line.map(|l| l[1..].trim().chars().take(100).collect::<String>())
            };
            let (was, is) = (signed('-'), signed('+'));
            let first = step.command.lines().next().unwrap_or("");
            let command: String = first.chars().take(60).collect();
            return match (was, is) {
                (_, Some(is)) if is.contains("not modelled here") => format!("{command}: {is}"),
                (Some(was), Some(is)) => format!("{command}: {was:?} is {is:?} here"),
                (Some(was), None) => format!("{command}: {was:?} is missing"),
                (None, Some(is)) => format!("{command}: {is:?} is unexpected"),
                (None, None) => command,
            };
        }
        self.stopped.clone().unwrap_or_default().lines().next().unwrap_or("").to_owned()
    }
}

/// Returns the cluster configuration from a script's directives.
pub(crate) fn config(script: &Script) -> Result<Config, String> {
    let number =
        |key: &str| script.get(key).parse::<u8>().map_err(|_| format!("{key}: {:?}", script.get(key)));
    let leader_elect = script.get("leader-elect") == "on";
    Ok(Config {
        leader_elect,
        profile: if leader_elect { Profile::Kubeadm } else { Profile::Basic },
        members: number("members")?,
        nodes: number("nodes")?.into(),
        controllers: script.get("controllers") == "on",
        // The recordings' nodes are kubemark's.
        hollow: true,
        kube: script.get("world") == "kube",
        encryption: Some(script.get("encryption-config").to_owned()).filter(|e| !e.is_empty()),
        apiserver_flags: script.get("apiserver-flags").to_owned(),
        etcd_flags: script.get("etcd-flags").to_owned(),
        ..Config::default()
    })
}

/// Why a command's run ended without a status.
enum Stuck {
    Time,
    Events,
    Deadlock,
}

/// One shell session in a world, run a command at a time.
pub(crate) struct Runner {
    world: World,
    session: Rc<Session>,
    /// Output since the last step ended, including that of background jobs.
    printed: Rc<RefCell<Vec<u8>>>,
    checker: RefCell<Checker>,
}

impl Runner {
    /// Starts a world and opens a terminal in it.
    ///
    /// # Errors
    /// The configuration is invalid.
    pub fn start(config: Config) -> Result<Runner, String> {
        let (members, waits) = (config.members, config.kube && config.controllers);
        let world = World::start(config, None)?;
        if waits {
            // A recording begins when controllers and nodes are ready.
            let until = world.sim().now() + SETTLE;
            while world.sim().next_event_at().is_some_and(|t| t <= until) {
                world.sim().step();
            }
        }
        let (process, programs) = (world.sim().process("terminal"), Rc::new(commands::instrumented()));
        let session = Rc::new(Session::new(&process, world.files(), programs, Rc::new(NoHost), |_| {}));
        let shell = session.shell();
        for (key, value) in [("TERM", "dumb"), ("LANG", "C.UTF-8"), ("TZ", "UTC")] {
            shell.export(key, value);
        }
        world.export_environment(shell);
        if members > 1 {
            let endpoints = match world.config().profile {
                Profile::Basic => "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379",
                Profile::Kubeadm => "127.0.0.1:2379,127.0.0.2:2379,127.0.0.3:2379",
            };
            shell.export("ETCDCTL_ENDPOINTS", endpoints);
        }
        shell.alias("k", "kubectl");
        let checker = RefCell::new(Checker::start(&world, Scope::from_environment()));
        Ok(Runner { world, session, printed: Rc::default(), checker })
    }

    fn command(&self, text: &str) -> (String, Result<i32, Stuck>) {
        let done: Rc<Cell<Option<i32>>> = Rc::default();
        let p = self.printed.clone();
        let out = Output::sink(move |d| p.borrow_mut().extend_from_slice(d));
        let (d, session, text) = (done.clone(), self.session.clone(), text.to_owned());
        let _task = self.world.sim().process("terminal").spawn(async move {
            let io = Io { stdin: Input::empty(), stdout: out.clone(), stderr: out };
            let (status, _) = session.shell().run(&text, &io).await;
            d.set(Some(status));
        });
        let sim = self.world.sim();
        let (deadline, mut events) = (sim.now() + LIMIT, 0);
        let status = loop {
            if let Some(status) = done.get() {
                break Ok(status);
            }
            match sim.next_event_at() {
                None => break Err(Stuck::Deadlock),
                Some(t) if t > deadline => break Err(Stuck::Time),
                Some(_) if events == EVENTS => break Err(Stuck::Events),
                Some(_) => sim.step(),
            };
            self.checker.borrow_mut().observe(&self.world);
            events += 1;
        };
        let text = String::from_utf8_lossy(&self.printed.take()).into_owned();
        self.checker.borrow_mut().check_commands(&self.world, &text);
        (text, status)
    }
}

impl Stuck {
    fn reason(&self) -> String {
        match self {
            Stuck::Time => format!("it did not end within {} virtual seconds", LIMIT.as_secs()),
            Stuck::Events => format!("it did not end within {EVENTS} events"),
            Stuck::Deadlock => "it is blocked and no event is pending".to_owned(),
        }
    }
}

fn panic_text(cause: &(dyn std::any::Any + Send)) -> String {
    let text = cause.downcast_ref::<String>().map(String::as_str).or(cause.downcast_ref::<&str>().copied());
    format!("panicked: {}", text.unwrap_or("no message"))
}

impl Replay {
    /// Returns a replay that failed before its first step.
    pub(crate) fn stopped(script: &Script, reason: String) -> Replay {
        Replay { commands: script.steps.len(), stopped: Some(reason), ..Replay::default() }
    }
}

/// Starts a cluster, converting a panic to an error.
pub(crate) fn start(config: Config) -> Result<Runner, String> {
    catch_unwind(AssertUnwindSafe(|| Runner::start(config)))
        .unwrap_or_else(|p| Err(panic_text(&*p)))
        .map_err(|reason| format!("the cluster failed to start: {reason}"))
}

/// Replays a script in a newly started cluster.
pub(crate) fn replay(runner: &Runner, script: &Script, rules: &Rules) -> Replay {
    let mut replay = Replay { commands: script.steps.len(), ..Replay::default() };
    if script.get("certificates") == "on" {
        for (name, text) in tls::fixtures::FILES {
            runner
                .world
                .write_file(&format!("pki/{name}"), text.as_bytes())
                .expect("the home directory is empty");
        }
    }
    let world = script.get("world");
    let (mut was, mut is) = (rules.begin(world), rules.begin(world));
    for step in &script.steps {
        let ran = catch_unwind(AssertUnwindSafe(|| runner.command(&step.command)));
        let (ours, status) = match ran {
            Ok(ran) => ran,
            Err(p) => {
                replay.stopped = Some(format!("line {}: {}", step.line, panic_text(&*p)));
                return replay;
            }
        };
        let stuck = status.as_ref().err().map(Stuck::reason);
        replay.steps.push(StepResult {
            line: step.line,
            command: step.command.clone(),
            recorded: was.apply(&step.output),
            recorded_status: step.status,
            ours: is.apply(&ours),
            our_status: status.unwrap_or(-1),
            invocations: commands::take_invocations(),
        });
        if let Some(reason) = stuck {
            replay.stopped = Some(format!("line {}: {reason}", step.line));
            return replay;
        }
    }
    match catch_unwind(AssertUnwindSafe(|| runner.checker.borrow_mut().finish(&runner.world))) {
        Ok(report) => replay.explanations = report,
        Err(p) => replay.explanations.violations.push(panic_text(&*p)),
    }
    replay
}
