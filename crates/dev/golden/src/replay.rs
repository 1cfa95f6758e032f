//! Runs a script in a fresh world and compares it with what was recorded, command by command.

use crate::diff::unified;
use crate::mask::Rules;
use crate::script::Script;
use cluster::World;
use protocol::Config;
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

/// What came of one command. Texts are masked.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepResult {
    /// The script's line, from 1.
    pub line: usize,
    /// The script's lines, joined by newlines.
    pub command: String,
    /// What the originals printed.
    pub recorded: String,
    /// Their exit status.
    pub recorded_status: i32,
    /// What our programs printed.
    pub ours: String,
    /// Our exit status.
    pub our_status: i32,
}

impl StepResult {
    /// Whether output and status are those recorded.
    pub fn agrees(&self) -> bool {
        self.recorded == self.ours && self.recorded_status == self.our_status
    }

    /// Whether our side says that it does not model this.
    pub fn not_modelled(&self) -> bool {
        self.ours.contains("not modelled here")
    }

    /// The difference for a reader; empty when there is none.
    pub fn diff(&self) -> String {
        let mut out = unified(&self.recorded, &self.ours);
        if self.recorded_status != self.our_status {
            out.push_str(&format!(
                "-exit status {}\n+exit status {}\n",
                self.recorded_status, self.our_status
            ));
        }
        out
    }
}

/// What came of a script.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replay {
    /// The commands that ran.
    pub steps: Vec<StepResult>,
    /// Why it ended before its last command: the world was refused, a command did not end, a panic.
    pub stopped: Option<String>,
    /// How many commands the script has.
    pub commands: usize,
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
                (None, Some(is)) => format!("{command}: {is:?} is too much"),
                (None, None) => command,
            };
        }
        self.stopped.clone().unwrap_or_default().lines().next().unwrap_or("").to_owned()
    }
}

/// The world that a script asks for.
pub(crate) fn config(script: &Script) -> Result<Config, String> {
    let number =
        |key: &str| script.get(key).parse::<u8>().map_err(|_| format!("{key}: {:?}", script.get(key)));
    Ok(Config {
        seed: 1,
        members: number("members")?,
        nodes: number("nodes")?,
        controllers: script.get("controllers") == "on",
        // The recordings' nodes are kubemark's.
        hollow: true,
        kube: script.get("world") == "kube",
        encryption: Some(script.get("encryption-config").to_owned()).filter(|e| !e.is_empty()),
        apiserver_flags: script.get("apiserver-flags").to_owned(),
        etcd_flags: script.get("etcd-flags").to_owned(),
        samples: false,
    })
}

/// Why a command's run ended without a status.
enum Stuck {
    Time,
    Events,
    Asleep,
}

/// One shell session in a world, run a command at a time.
pub struct Runner {
    world: World,
    session: Rc<Session>,
    /// What was printed since the last command ended, also by older ones in the background.
    printed: Rc<RefCell<Vec<u8>>>,
}

impl Runner {
    /// Starts a world and opens a terminal in it.
    ///
    /// # Errors
    /// The world's own refusal.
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
        let session = world.terminal("terminal", Rc::new(NoHost), |_| {});
        let shell = session.shell();
        for (key, value) in [("TERM", "dumb"), ("LANG", "C.UTF-8"), ("TZ", "UTC")] {
            shell.export(key, value);
        }
        if members > 1 {
            shell.export("ETCDCTL_ENDPOINTS", "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379");
        }
        shell.alias("k", "kubectl");
        Ok(Runner { world, session, printed: Rc::default() })
    }

    /// The world it runs in.
    pub fn world(&self) -> &World {
        &self.world
    }

    fn command(&self, text: &str, input: Input) -> (String, Result<i32, Stuck>) {
        let done: Rc<Cell<Option<i32>>> = Rc::default();
        let p = self.printed.clone();
        let out = Output::sink(move |d| p.borrow_mut().extend_from_slice(d));
        let (d, session, text) = (done.clone(), self.session.clone(), text.to_owned());
        let _task = self.world.sim().process("terminal").spawn(async move {
            let io = Io { stdin: input, stdout: out.clone(), stderr: out };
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
                None => break Err(Stuck::Asleep),
                Some(t) if t > deadline => break Err(Stuck::Time),
                Some(_) if events == EVENTS => break Err(Stuck::Events),
                Some(_) => sim.step(),
            };
            events += 1;
        };
        let text = String::from_utf8_lossy(&self.printed.take()).into_owned();
        (text, status)
    }

    /// Runs one command with this standard input; what it printed and its exit status.
    ///
    /// # Errors
    /// It did not end; what it printed until then is in the text.
    pub fn run(&self, command: &str, input: Input) -> Result<(String, i32), String> {
        let (text, status) = self.command(command, input);
        match status {
            Ok(status) => Ok((text, status)),
            Err(stuck) => Err(format!("{}\n{text}", stuck.why())),
        }
    }
}

impl Stuck {
    fn why(&self) -> String {
        match self {
            Stuck::Time => format!("it did not end within {} virtual seconds", LIMIT.as_secs()),
            Stuck::Events => format!("it did not end within {EVENTS} events"),
            Stuck::Asleep => "it waits for what never comes".to_owned(),
        }
    }
}

fn panic_text(cause: &(dyn std::any::Any + Send)) -> String {
    let text = cause.downcast_ref::<String>().map(String::as_str).or(cause.downcast_ref::<&str>().copied());
    format!("panicked: {}", text.unwrap_or("without a text"))
}

impl Replay {
    /// One that ended before its first command.
    pub(crate) fn stopped(script: &Script, why: String) -> Replay {
        Replay { commands: script.steps.len(), stopped: Some(why), ..Replay::default() }
    }
}

/// A world as a script finds it; the error says why there is none.
pub(crate) fn start(config: Config) -> Result<Runner, String> {
    catch_unwind(AssertUnwindSafe(|| Runner::start(config)))
        .unwrap_or_else(|p| Err(panic_text(&*p)))
        .map_err(|why| format!("the world does not start: {why}"))
}

/// Runs a script in a world that has just started, and leaves it as it is then.
pub(crate) fn replay(runner: &Runner, script: &Script, rules: &Rules) -> Replay {
    let mut replay = Replay { commands: script.steps.len(), ..Replay::default() };
    let world = script.get("world");
    let (mut was, mut is) = (rules.begin(world), rules.begin(world));
    for step in &script.steps {
        let ran = catch_unwind(AssertUnwindSafe(|| runner.command(&step.command, Input::empty())));
        let (ours, status) = match ran {
            Ok(ran) => ran,
            Err(p) => {
                replay.stopped = Some(format!("line {}: {}", step.line, panic_text(&*p)));
                return replay;
            }
        };
        let stuck = status.as_ref().err().map(Stuck::why);
        replay.steps.push(StepResult {
            line: step.line,
            command: step.command.clone(),
            recorded: was.apply(&step.output),
            recorded_status: step.status,
            ours: is.apply(&ours),
            our_status: status.unwrap_or(-1),
        });
        if let Some(why) = stuck {
            replay.stopped = Some(format!("line {}: {why}", step.line));
            return replay;
        }
    }
    replay
}
