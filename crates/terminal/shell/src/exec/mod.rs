//! Executes the syntax tree as futures. A command without a signal handler is killed by dropping its future.

mod assign;
mod invoke;
mod loops;
mod process;
mod redirect;
mod script;
mod shell;
mod simple;

use crate::ast::{AndOr, ArmEnd, Command, CommandKind, List, Part, Pipeline, Timed};
use crate::io::{Input, Io, pipe};
use crate::pattern;
use crate::signal::Group;
use crate::state::Function;
use futures::future::{FutureExt, LocalBoxFuture, join_all};
pub use invoke::program_path;
pub use process::{Daemons, ProcessInfo, set_daemons};
pub(crate) use shell::Job;
pub use shell::Shell;
pub use simple::quoted;
use std::cell::Cell;
use std::rc::Rc;

/// Maximum call depth of functions, scripts and subshells.
const CALLS: u32 = 60;

/// Why a list ended early.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Flow {
    Break(u32),
    Continue(u32),
    Return(i32),
    Exit(i32),
    /// The command could not run; its message was printed.
    Fail(i32),
    /// An expansion failed. The error was printed and the rest of the line is skipped.
    Line(i32),
}

impl Flow {
    pub(crate) fn status(self) -> i32 {
        match self {
            Flow::Exit(s) | Flow::Return(s) | Flow::Fail(s) | Flow::Line(s) => s,
            Flow::Break(_) | Flow::Continue(_) => 0,
        }
    }
}

impl Shell {
    /// Runs the EXIT trap.
    pub async fn at_exit(&self, io: &Io) {
        let trap = self.state().traps.remove("EXIT");
        if let Some(t) = trap {
            self.run(&t, io).await;
        }
    }

    pub(crate) async fn run_subshell(&self, list: &List, io: &Io) -> i32 {
        if !self.enter(io).await {
            return 1;
        }
        {
            let mut s = self.state();
            s.traps.retain(|on, _| on == "ERR");
            s.signals = None;
            s.interactive = false;
        }
        let tested = self.state().tested;
        let status = self.list(list, io, tested).await.unwrap_or_else(Flow::status);
        self.at_exit(io).await;
        status
    }

    /// Counts a call; false (with a message) if calls nest too deeply.
    pub(crate) async fn enter(&self, io: &Io) -> bool {
        let calls = {
            let mut s = self.state();
            s.calls += 1;
            s.calls
        };
        if calls > CALLS {
            self.report_error(io, "maximum function nesting level exceeded").await;
        }
        calls <= CALLS
    }

    pub(crate) fn list<'a>(
        &'a self,
        list: &'a List,
        io: &'a Io,
        condition: bool,
    ) -> LocalBoxFuture<'a, Result<i32, Flow>> {
        async move {
            let mut status = 0;
            for item in list {
                if self.state().noexec {
                    break;
                }
                if item.background {
                    self.background(item, io).await;
                    status = 0;
                } else {
                    status = self.and_or(item, io, condition).await?;
                }
                self.state().status = status;
                self.run_traps(io).await?;
            }
            Ok(status)
        }
        .boxed_local()
    }

    /// Runs the traps of pending signals. A signal without a trap ends the shell.
    async fn run_traps(&self, io: &Io) -> Result<(), Flow> {
        loop {
            let signal = self.state().signals.as_ref().and_then(|s| s.take());
            let Some(signal) = signal else { return Ok(()) };
            self.signalled(signal, io).await?;
        }
    }

    /// Handles a signal sent to this shell.
    pub(crate) async fn signalled(&self, signal: i32, io: &Io) -> Result<(), Flow> {
        let name = crate::signal::SIGNALS.iter().find(|s| s.1 == signal).map_or("", |s| s.0);
        let (trap, status) = {
            let s = self.state();
            (s.traps.get(name).cloned(), s.status)
        };
        let Some(trap) = trap else { return Err(Flow::Exit(128 + signal)) };
        let (_, exited) = self.run(&trap, io).await;
        if exited {
            return Err(Flow::Exit(self.status()));
        }
        self.state().status = status;
        Ok(())
    }

    async fn background(&self, item: &AndOr, io: &Io) {
        let pid = self.shared.next_pid.get();
        self.shared.next_pid.set(pid + 1);
        let io_stderr = io.stderr.clone();
        let group = Group::default();
        let (sub, io) = (self.fork().in_group(&group), Io { stdin: Input::empty(), ..self.effective(io) });
        let list = vec![AndOr { background: false, ..item.clone() }];
        let done: Rc<Cell<Option<i32>>> = Rc::default();
        let (d, g) = (done.clone(), group.clone());
        let task = self.shared.process.spawn(async move {
            let status = g.run(sub.run_subshell(&list, &io)).await.unwrap_or(143);
            d.set(Some(status));
            status
        });
        let number = {
            let mut jobs = self.shared.jobs.borrow_mut();
            if !self.state().interactive {
                // A script forgets finished jobs when it starts another; their status remains available by
                // process ID.
                let now = self.shared.sim.now();
                jobs.iter_mut().filter(|j| j.gone(now)).for_each(|j| j.number = 0);
            }
            let number = jobs.iter().map(|j| j.number).max().unwrap_or(0) + 1;
            let (killed, text) = (Cell::default(), item.text.clone());
            jobs.push(Job { number, pid, task, group, done, killed, text });
            number
        };
        self.state().last_background = pid;
        if self.state().interactive {
            let _ = io_stderr.write(format!("[{number}] {pid}\n")).await; // the reader may have closed
        }
    }

    async fn and_or(&self, item: &AndOr, io: &Io, condition: bool) -> Result<i32, Flow> {
        let last = item.rest.len();
        let mut status = self.pipeline(&item.first, io, condition || last > 0).await?;
        for (i, (and, p)) in item.rest.iter().enumerate() {
            if (status == 0) == *and {
                status = self.pipeline(p, io, condition || i + 1 < last).await?;
            }
        }
        Ok(status)
    }

    async fn pipeline(&self, p: &Pipeline, io: &Io, condition: bool) -> Result<i32, Flow> {
        let tested = condition || p.negate;
        let started = self.shared.sim.now();
        let status = match p.commands.as_slice() {
            [one] => {
                let s = match self.command(one, io, tested).await {
                    Err(Flow::Fail(s)) => s,
                    r => r?,
                };
                self.state().set_array("PIPESTATUS", [s.to_string()]);
                s
            }
            many => {
                let io = &self.effective(io);
                let mut stdin = io.stdin.clone();
                let mut running = Vec::new();
                for (i, c) in many.iter().enumerate() {
                    let (stdout, next) =
                        if i + 1 < many.len() { pipe() } else { (io.stdout.clone(), Input::empty()) };
                    let io =
                        Io { stdin: core::mem::replace(&mut stdin, next), stdout, stderr: io.stderr.clone() };
                    let sub = self.fork();
                    running.push(async move {
                        let status = sub.command(c, &io, tested).await.unwrap_or_else(Flow::status);
                        // The next command got the signal too, and must not see the end of its input instead.
                        if i + 1 < many.len() {
                            sub.group.yield_if_signalled().await;
                        }
                        status
                    });
                }
                drop(stdin);
                let all = join_all(running).await;
                self.state().set_array("PIPESTATUS", all.iter().map(i32::to_string));
                let worst = all.iter().copied().rev().find(|s| *s != 0);
                if self.state().pipefail { worst.unwrap_or(0) } else { all.last().copied().unwrap_or(0) }
            }
        };
        let status = if p.negate { i32::from(status == 0) } else { status };
        self.state().status = status;
        if let Some(form) = p.timed {
            let ms = self.shared.sim.now().since(started).as_millis();
            let text = match form {
                Timed::Posix => {
                    format!("real {}.{:02}\nuser 0.00\nsys 0.00\n", ms / 1000, ms / 10 % 100)
                }
                Timed::Bash => {
                    let (m, s, ms) = (ms / 60_000, ms / 1000 % 60, ms % 1000);
                    format!("\nreal\t{m}m{s}.{ms:03}s\nuser\t0m0.000s\nsys\t0m0.000s\n")
                }
            };
            let _ = self.effective(io).stderr.write(text).await; // the reader may have closed
        }
        if status != 0 && !tested {
            let trap = self.state().traps.remove("ERR");
            if let Some(t) = trap {
                self.run(&t, io).await;
                let mut s = self.state();
                s.traps.insert("ERR".to_owned(), t);
                s.status = status;
            }
            if self.state().errexit {
                return Err(Flow::Exit(status));
            }
        }
        Ok(status)
    }

    fn command<'a>(
        &'a self,
        c: &'a Command,
        io: &'a Io,
        tested: bool,
    ) -> LocalBoxFuture<'a, Result<i32, Flow>> {
        async move {
            if c.line > 0 {
                self.state().line = c.line;
            }
            let open = self.state().substitutions.len();
            let Some(streams) = self.redirect(&c.redirects, io).await? else { return Ok(1) };
            if let CommandKind::Simple { words, .. } = &c.kind
                && let [one] = words.as_slice()
                && one.0.as_slice() == [Part::Text("exec".to_owned())]
            {
                self.keep(io, streams);
                self.close_substitutions(open, io).await;
                return Ok(0);
            }
            let fds = core::mem::replace(&mut self.state().fds, streams.fds);
            let mut inner = streams.io;
            let stdin = self.state().stdin.clone();
            if let Some(stdin) = stdin.filter(|_| inner.stdin.same(&io.stdin)) {
                inner.stdin = stdin;
            }
            let outer = core::mem::replace(&mut self.state().tested, tested);
            let r = self.kind(c, &inner, tested).await;
            self.state().tested = outer;
            self.state().fds = fds;
            if self.state().substitutions.len() > open {
                self.close_substitutions(open, &inner).await;
            }
            r
        }
        .boxed_local()
    }

    fn kind<'a>(&'a self, c: &'a Command, io: &'a Io, tested: bool) -> LocalBoxFuture<'a, Result<i32, Flow>> {
        async move {
            match &c.kind {
                CommandKind::Simple { assigns, words } => self.simple(assigns, words, io).await,
                CommandKind::Group(list) => self.list(list, io, tested).await,
                CommandKind::Subshell(list) => Ok(self.fork().run_subshell(list, io).await),
                CommandKind::If { arms, otherwise } => {
                    for (condition, body) in arms {
                        if self.list(condition, io, true).await? == 0 {
                            return self.list(body, io, tested).await;
                        }
                    }
                    match otherwise {
                        Some(body) => self.list(body, io, tested).await,
                        None => Ok(0),
                    }
                }
                CommandKind::While { until, condition, body } => {
                    self.while_loop(*until, condition, body, io, tested).await
                }
                CommandKind::For { name, words, head, body } => {
                    let items = self.items(words.as_ref(), io).await?;
                    self.for_loop((name, head), items, body, io, tested).await
                }
                CommandKind::Select { name, words, body } => {
                    self.select_loop(name, self.items(words.as_ref(), io).await?, body, io, tested).await
                }
                CommandKind::ForArith { first, condition, step, body } => {
                    self.arith_command(first, io).await?;
                    self.arith_loop(condition, step, body, io, tested).await
                }
                CommandKind::Case { word, head, arms } => {
                    self.show(head, io).await;
                    let text: Vec<char> = self.string(word, io).await?.chars().collect();
                    let mut status = 0;
                    let mut fall = false;
                    for arm in arms {
                        let mut hit = fall;
                        for p in &arm.patterns {
                            hit = hit || pattern::matches(&self.chars(p, io).await?, &text);
                        }
                        if !hit {
                            continue;
                        }
                        status = self.list(&arm.body, io, tested).await?;
                        match arm.end {
                            ArmEnd::Leave => break,
                            ArmEnd::Fall => fall = true,
                            ArmEnd::Try => fall = false,
                        }
                    }
                    Ok(status)
                }
                CommandKind::Function { name, body, text } => {
                    let function = Function { body: body.clone(), text: text.clone(), exported: false };
                    self.state().functions.insert(name.clone(), function);
                    Ok(0)
                }
                CommandKind::Test(words) => self.double_bracket(words, io).await,
                CommandKind::Arith(word) => Ok(i32::from(self.arith_command(word, io).await? == 0)),
            }
        }
        .boxed_local()
    }
}
