//! A page without a browser: terminals, steps, windows.

use protocol::host::Boot;
use protocol::view::Follow;
use protocol::window::{Asker, Path, Query, Request, Window, WindowId};
use protocol::{Command, Config, Event, Fault, Input, Mode, Run, TermId, View};
use session::Playground;
use std::collections::BTreeMap;

pub struct Desk {
    pub p: Playground,
    out: BTreeMap<TermId, String>,
}

impl Desk {
    /// A kube world without nodes and controllers, with `terminals` open.
    pub fn bare(seed: u64, terminals: u32) -> Desk {
        let config = Config { seed, nodes: 0, controllers: false, ..Config::default() };
        let p = Playground::boot(Boot { config, ..Boot::default() }).expect("a plain configuration");
        let mut desk = Desk { p, out: BTreeMap::new() };
        for term in 1..=terminals {
            desk.input(Input::TermOpen { term, cols: 80, rows: 24 });
        }
        desk
    }

    pub fn input(&mut self, input: Input) {
        self.p.handle(Command::Input(input));
    }

    /// Types a line; nothing runs yet.
    pub fn type_line(&mut self, term: TermId, line: &str) {
        self.input(Input::TermLine { term, line: line.to_owned() });
    }

    pub fn run(&mut self, run: Run) {
        self.p.handle(Command::Run(run));
        while self.p.ran().mode != Mode::Paused {
            assert!(self.p.ran().next.is_some(), "nothing is left to happen");
            self.p.run(10_000, u64::MAX, false);
        }
    }

    /// Runs until every command has ended, or for so many virtual seconds.
    pub fn idle(&mut self, seconds: u64) {
        self.run(Run::UntilIdle { limit: seconds * 1_000_000_000 });
    }

    /// Runs a line to its end and gives what it printed.
    pub fn enter(&mut self, term: TermId, line: &str) -> String {
        self.take(term);
        self.type_line(term, line);
        self.idle(600);
        self.take(term)
    }

    /// Lets so many virtual seconds pass.
    pub fn pass(&mut self, seconds: u64) {
        let until = self.p.ran().now + seconds * 1_000_000_000;
        self.p.handle(Command::Run(Run::Fast));
        while self.p.ran().next.is_some_and(|t| t <= until) {
            self.p.run(10_000, until, false);
        }
        self.p.handle(Command::Run(Run::Pause));
    }

    fn events(&mut self) -> Vec<Window> {
        let mut windows = Vec::new();
        for e in self.p.take_events() {
            match e {
                Event::Term { term, data } => {
                    self.out.entry(term).or_default().push_str(&String::from_utf8_lossy(&data));
                }
                Event::Window { window, .. } => windows.push(*window),
                Event::Refused { what, why } => panic!("refused: {what}: {why}"),
                _ => {}
            }
        }
        windows
    }

    /// What a terminal printed since it was last asked.
    pub fn take(&mut self, term: TermId) -> String {
        self.events();
        self.out.remove(&term).unwrap_or_default().replace('\r', "")
    }

    pub fn window(&mut self, spec: Query) -> Window {
        self.events();
        self.p.handle(Command::View(View::Subscribe { id: WindowId(9), spec }));
        self.events().pop().expect("a window's content is sent at once")
    }

    /// The newest writes, newest first.
    pub fn writes(&mut self) -> Vec<Request> {
        match self.window(Query::Requests { count: 20, writes: true, by: Asker::Anyone }) {
            Window::Requests(r) => r,
            other => panic!("{other:?}"),
        }
    }

    pub fn path(&mut self, trace: Option<u64>) -> Path {
        match self.window(Query::Path { trace }) {
            Window::Path(p) => p,
            other => panic!("{other:?}"),
        }
    }

    /// The next write of a terminal is followed.
    pub fn follow(&mut self, term: TermId) {
        self.p.handle(Command::View(View::Follow(Follow::NextWrite(term))));
    }

    pub fn fault(&mut self, fault: Fault) {
        self.input(Input::Fault(fault));
    }

    /// The name of the member that leads.
    pub fn leader(&self) -> Option<String> {
        let cluster = self.p.world().cluster();
        cluster.leader().map(|i| cluster.process(i).name().to_owned())
    }
}
