//! A first visit, played against the engine as the page plays it: a cluster starts, a manifest is applied and followed through
//! every stage, its Pod runs, and one looks at it in the terminal and in etcd.

use protocol::host::{self, Boot, Op};
use protocol::lesson::Lang;
use protocol::view::Follow;
use protocol::window::{Asker, Source};
use protocol::{Command, Config, Event, Input, Mode, Query, Ran, Run, View, Window, WindowId};
use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::path::Path;
use std::process::{Child, ChildStdin, ChildStdout, Stdio};

use crate::sh::{self, Result, cmd, root};

/// Stages and other stops that one apply passes, at most.
const STOPS: usize = 60;
/// How often the page looks at the world while time passes.
const LOOKS: u64 = 40;
/// What one types into the terminal afterwards.
const LOOK: [&str; 3] = [
    "kubectl get pods",
    "kubectl get po -A -o wide; etcdctl get / --prefix --keys-only | grep dnsutils | head -3",
    "etcdctl get /registry/pods/default/dnsutils --print-value-only | hexdump -C | head",
];
/// Events between two stops, at most.
const EVENTS: u64 = 4_000;

struct Engine {
    node: Child,
    to: ChildStdin,
    from: ChildStdout,
    ran: Ran,
    /// The followed request.
    trace: Option<u64>,
    /// The stage that it is at; none once it has ended.
    span: Option<u64>,
}

impl Engine {
    fn start(module: &Path) -> Result<Engine> {
        let script = "crates/dev/xtask/src/split/visit.mjs";
        // To optimize the marked module takes longer than to run it.
        let mut node = cmd("node", &["--liftoff-only", script])
            .arg(module)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .map_err(|e| format!("node: {e}"))?;
        let (to, from) = (node.stdin.take().expect("piped"), node.stdout.take().expect("piped"));
        Ok(Engine { node, to, from, ran: Ran::default(), trace: None, span: None })
    }

    fn ask(&mut self, request: &[u8]) -> Result<Vec<u8>> {
        let mut answer = || -> std::io::Result<Vec<u8>> {
            self.to.write_all(&(request.len() as u32).to_le_bytes())?;
            self.to.write_all(request)?;
            self.to.flush()?;
            let mut len = [0; 4];
            self.from.read_exact(&mut len)?;
            let mut bytes = vec![0; u32::from_le_bytes(len) as usize];
            self.from.read_exact(&mut bytes)?;
            Ok(bytes)
        };
        answer().map_err(|e| format!("the engine's first visit: {e}"))
    }

    fn call(&mut self, op: Op, body: &[u8]) -> Result {
        let answer = self.ask(&[&[op as u8], body].concat())?;
        let (ran, rest) = host::split(&answer)?;
        self.ran = ran;
        if op == Op::Save {
            return if rest.is_empty() { Ok(()) } else { self.call(op, body) };
        }
        for event in protocol::decode::<Vec<Event>>(rest)? {
            if let Event::Window { window, .. } = event
                && let Window::Now(now) = *window
            {
                self.trace = now.trace.or(self.trace);
                self.span = now.now.filter(|_| now.ended.is_none()).map(|stop| stop.span);
            }
        }
        Ok(())
    }

    fn command(&mut self, command: Command) -> Result {
        self.call(Op::Command, &protocol::encode(&command))
    }

    fn subscribe(&mut self, id: u32, spec: Query) -> Result {
        self.command(Command::View(View::Subscribe { id: WindowId(id), spec }))
    }

    fn enter(&mut self, line: &str) -> Result {
        self.command(Command::Input(Input::TermLine { term: 1, line: line.to_owned() }))
    }

    fn unsubscribe(&mut self, id: u32) -> Result {
        self.command(Command::View(View::Unsubscribe { id: WindowId(id) }))
    }

    /// Runs at most `max` events and until a virtual time, ns.
    fn slice(&mut self, max: u64, until: u64, flags: u8) -> Result {
        self.call(Op::Run, &[&max.to_le_bytes()[..], &until.to_le_bytes(), &[flags]].concat())
    }

    /// Lets so many virtual nanoseconds pass, looking at the world now and then.
    fn pass(&mut self, ns: u64) -> Result {
        let start = self.ran.now;
        for look in 1..=LOOKS {
            self.slice(u64::MAX, start + ns / LOOKS * look, host::KEEP_EVENTS)?;
            self.slice(0, 0, 0)?;
        }
        Ok(())
    }

    /// Runs until time stands still, at most so many events.
    fn run(&mut self, run: Run, events: u64) -> Result {
        self.command(Command::Run(run))?;
        let until = self.ran.event + events;
        while self.ran.mode != Mode::Paused && self.ran.event < until && self.ran.next.is_some() {
            self.slice(40, u64::MAX, host::KEEP_EVENTS)?;
            self.slice(0, 0, 0)?;
        }
        Ok(())
    }
}

/// First visits differ in what is applied, in the moment at which it is (the cluster has just begun, its first leases are being
/// renewed, much has been compacted), and in how many stages one stops at.
const VISITS: [(&str, u64, usize); 5] =
    [("dnsutils", 0, STOPS), ("web", 2, STOPS), ("db-password", 4, STOPS), ("web", 7, 3), ("dnsutils", 9, 0)];
/// Virtual nanoseconds of a second.
const SECOND: u64 = 1_000_000_000;

/// Numbers of the stretches that run in first visits.
pub fn play(module: &Path) -> Result<BTreeSet<u32>> {
    let mut e = Engine::start(module)?;
    for (manifest, seconds, stops) in VISITS {
        visit(&mut e, manifest, seconds, stops)?;
    }
    // What happens by itself within a minute.
    e.pass(60 * SECOND)?;
    let ran = e.ask(&[])?;
    let _ = e.node.kill();
    let _ = e.node.wait();
    String::from_utf8_lossy(&ran)
        .split_whitespace()
        .map(|n| n.parse().map_err(|_| format!("{n:?} is not the number of a stretch")))
        .collect()
}

/// One visit: a manifest is applied after so many virtual seconds and followed over so many stops.
fn visit(e: &mut Engine, manifest: &str, seconds: u64, stops: usize) -> Result {
    let text = sh::read_text(&root().join(format!("static/manifests/{manifest}.yaml")))?;
    let len = 65_536;
    let value = |text: &str| Query::Value { source: Source::Text { text: text.to_owned() }, at: 0, len };
    e.call(Op::Boot, &protocol::encode(&Boot { config: Config::page(), ..Boot::default() }))?;
    for term in [1, 2] {
        e.command(Command::Input(Input::TermOpen { term, cols: 80, rows: 24 }))?;
        e.command(Command::Input(Input::TermResize { term, cols: 96, rows: 5 }))?;
    }
    e.subscribe(1, Query::Now)?;
    e.subscribe(2, Query::Strip { span: 12 * SECOND })?;
    e.subscribe(3, Query::Cluster)?;
    e.subscribe(4, value(&text))?;
    e.subscribe(5, Query::Cache { name: "pods".to_owned() })?;
    e.subscribe(10, Query::Lesson { lang: Lang::En })?;
    e.subscribe(11, Query::File { path: format!("~/{manifest}.yaml") })?;
    e.subscribe(12, Query::Requests { count: 1, writes: false, by: Asker::People })?;
    e.command(Command::View(View::Breakpoints(Vec::new())))?;
    e.command(Command::Run(Run::Go { speed: 1000 }))?;
    e.pass(seconds * SECOND + SECOND / 2)?;
    // The machine in one picture, and its stages as rows.
    e.subscribe(6, Query::Requests { count: 12, writes: true, by: Asker::Anyone })?;
    e.call(Op::Save, &[])?;
    // As it is typed.
    for end in text.match_indices([':', '\n']).map(|(at, _)| at) {
        let half = &text[..end];
        e.command(Command::View(View::Check { ask: 1, text: half.to_owned() }))?;
        e.subscribe(4, value(half))?;
    }

    let path = format!("~/{manifest}.yaml");
    e.command(Command::Input(Input::WriteFile { path, data: text.into_bytes() }))?;
    e.command(Command::View(View::Follow(Follow::NextWrite(1))))?;
    e.enter(&format!("kubectl apply -f {manifest}.yaml"))?;
    e.subscribe(7, Query::Path { trace: None })?;
    e.subscribe(8, Query::Value { source: Source::Request { trace: None, span: None }, at: 0, len })?;
    let mut last = 0;
    for _ in 0..stops {
        e.run(Run::StepStage, EVENTS)?;
        let Some(span) = e.span else { break };
        last = span;
        e.subscribe(9, Query::Stage { trace: None, span, at: 0, len })?;
    }
    // Going back is this: to run again up to an event, and to ask again.
    if let Some(trace) = e.trace {
        e.command(Command::View(View::Follow(Follow::Trace(trace))))?;
    }
    e.slice(1, u64::MAX, host::PASS_STOPS)?;
    e.slice(0, 0, host::PASS_STOPS | host::KEEP_EVENTS)?;
    e.command(Command::Run(Run::Pause))?;
    e.command(Command::Run(Run::StepEvent))?;
    e.slice(1, u64::MAX, 0)?;
    e.command(Command::Run(Run::Go { speed: 1000 }))?;
    // One looks before anything has come of it, and when all has settled.
    e.enter(LOOK[0])?;
    e.pass(3 * SECOND)?;
    // The engine has let go of the request, the page still shows it.
    if let Some(trace) = e.trace {
        let (span, trace) = (last, Some(trace));
        e.subscribe(7, Query::Path { trace })?;
        e.subscribe(8, Query::Value { source: Source::Request { trace, span: None }, at: 0, len })?;
        e.subscribe(9, Query::Stage { trace, span, at: 0, len })?;
    }
    e.command(Command::View(View::Follow(Follow::Nothing)))?;
    for id in [9, 7, 8, 5] {
        e.unsubscribe(id)?;
    }
    for line in LOOK {
        e.enter(line)?;
        e.pass(SECOND)?;
    }
    e.call(Op::Save, &[])
}
