//! A test driver that plays the role of the page.

use protocol::host::Boot;
use protocol::query::{
    ClientFilter, Missing, Path, PathQuery, Query, QueryResult, RequestsQuery, SubscriptionId, TracedRequest,
};
use protocol::view::Follow;
use protocol::{Command, Config, Event, Fault, Input, Mode, Run, TermId, ViewCommand};
use session::Session;
use std::collections::BTreeMap;

pub struct Page {
    pub session: Session,
    /// The faults that have failed, oldest first.
    pub failures: Vec<(String, protocol::FaultFailure)>,
    out: BTreeMap<TermId, String>,
}

impl Page {
    /// Starts Kubernetes without nodes or controllers, and opens `terminals`.
    pub fn bare(seed: u64, terminals: u32) -> Page {
        Page::new(Config { seed, nodes: 0, controllers: false, ..Config::default() }, terminals)
    }

    pub fn new(config: Config, terminals: u32) -> Page {
        let session = Session::boot(Boot { config, ..Boot::default() }).expect("a plain configuration");
        let mut page = Page { session, failures: Vec::new(), out: BTreeMap::new() };
        for term in 1..=terminals {
            page.input(Input::TermOpen { term, cols: 80, rows: 24 });
        }
        page
    }

    pub fn input(&mut self, input: Input) {
        self.session.handle(Command::Input(input));
    }

    /// Types a line; nothing runs yet.
    pub fn type_line(&mut self, term: TermId, line: &str) {
        self.input(Input::TermLine { term, line: line.to_owned() });
    }

    pub fn run(&mut self, run: Run) {
        self.session.handle(Command::Run(run));
        while self.session.progress().mode != Mode::Paused {
            assert!(self.session.progress().next.is_some(), "nothing is left to happen");
            self.session.run(10_000, u64::MAX, false);
        }
    }

    /// Runs until all commands finish, for at most `seconds` of virtual time.
    pub fn idle(&mut self, seconds: u64) {
        self.run(Run::UntilIdle { limit: seconds * 1_000_000_000 });
    }

    /// Runs a command and returns its output.
    pub fn enter(&mut self, term: TermId, line: &str) -> String {
        self.take(term);
        self.type_line(term, line);
        self.idle(600);
        self.take(term)
    }

    /// Advances virtual time.
    pub fn pass(&mut self, seconds: u64) {
        let until = self.session.progress().now + seconds * 1_000_000_000;
        self.session.handle(Command::Run(Run::Fast));
        while self.session.progress().next.is_some_and(|t| t <= until) {
            self.session.run(10_000, until, false);
        }
        self.session.handle(Command::Run(Run::Pause));
    }

    fn events(&mut self) -> Vec<QueryResult> {
        let mut results = Vec::new();
        for e in self.session.take_events() {
            match e {
                Event::Term { term, data } => {
                    self.out.entry(term).or_default().push_str(&String::from_utf8_lossy(&data));
                }
                Event::QueryResult { result, .. } => results.push(result),
                Event::Rejected { subject: what, reason: why } => panic!("refused: {what}: {why}"),
                Event::FaultFailed { process, reason } => self.failures.push((process, reason)),
                _ => {}
            }
        }
        results
    }

    /// Takes a terminal's pending output.
    pub fn take(&mut self, term: TermId) -> String {
        self.events();
        self.out.remove(&term).unwrap_or_default().replace('\r', "")
    }

    /// Evaluates a query whose subject exists.
    pub fn query<Q: Query>(&mut self, query: Q) -> Q::Result {
        self.try_query(query).expect("the subject exists")
    }

    /// Evaluates a query. Fails with the reason if its subject is not found.
    pub fn try_query<Q: Query>(&mut self, query: Q) -> Result<Q::Result, Missing> {
        self.events();
        self.session
            .handle(Command::View(ViewCommand::Subscribe { id: SubscriptionId(9), query: query.into() }));
        self.events().pop().expect("a result is sent at once").decode::<Q>()
    }

    /// The newest writes, newest first.
    pub fn writes(&mut self) -> Vec<TracedRequest> {
        self.query(RequestsQuery { count: 20, writes: true, by: ClientFilter::All })
    }

    pub fn path(&mut self, trace: Option<u64>) -> Path {
        self.query(PathQuery { trace })
    }

    /// Follows the main request of the terminal's next command.
    pub fn follow(&mut self, term: TermId) {
        self.session.handle(Command::View(ViewCommand::Follow(Follow::NextCommand(term))));
    }

    pub fn fault(&mut self, fault: Fault) {
        self.input(Input::Fault(fault));
    }

    pub fn leader(&self) -> Option<String> {
        let cluster = self.session.world().etcd();
        cluster.leader().map(|i| cluster.process(i).name().to_owned())
    }
}
