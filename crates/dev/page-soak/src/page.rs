//! Plays the role of the page: sends inputs, moves time, and subscribes to the views' queries.

use explain_check::{Checker, Scope, Screens};
use page_state::query::{WHOLE, key_suggestions};
use protocol::host::Boot;
use protocol::query::versions::Folder;
use protocol::query::*;
use protocol::view::Follow;
use protocol::{Command, Config, Event, Fault, Input, Mode, Run, TermId, ViewCommand};
use session::Session;
use std::collections::BTreeMap;

const TERMINAL: TermId = 1;
const OTHER_TERMINAL: TermId = 2;
/// The keys whose values are looked at.
const KEYS: [&str; 3] = ["/a", "/registry/configmaps/default/a", "/registry/secrets/default/a"];

struct Subscription {
    query: AnyQuery,
    result: Option<QueryResult>,
    /// Whether the latest [`Page::screens`] needed it.
    is_used: bool,
}

pub struct Page {
    pub session: Session,
    pub checker: Checker,
    /// They stay open from step to step, so that a result which the engine fails to update is noticed.
    subscriptions: BTreeMap<SubscriptionId, Subscription>,
    /// What the terminal has printed since the last [`Page::succeeds`] began.
    pub output: String,
}

impl Page {
    pub fn open(config: Config) -> Result<Page, String> {
        let session = Session::boot(Boot { config, ..Boot::default() })?;
        let checker = Checker::start(session.world(), Scope::Commands);
        let mut page = Page { session, checker, subscriptions: BTreeMap::new(), output: String::new() };
        page.checker.allow_gaps();
        page.session.disable_metrics();
        page.input(Input::TermOpen { term: TERMINAL, cols: 80, rows: 24 });
        Ok(page)
    }

    pub fn input(&mut self, input: Input) {
        self.session.handle(Command::Input(input));
    }

    pub fn inject(&mut self, faults: Vec<Fault>) {
        faults.into_iter().for_each(|fault| self.input(Input::Fault(fault)));
    }

    /// Runs for at most `ms` of virtual time, and pauses.
    fn run(&mut self, run: Run, ms: u64) {
        let until = self.session.progress().now + ms * 1_000_000;
        self.session.handle(Command::Run(run));
        loop {
            let progress = self
                .session
                .run_observed(u64::MAX, until, false, &mut |session| self.checker.observe(session.world()));
            if progress.mode == Mode::Paused || progress.next.is_none_or(|next| next > until) {
                return self.session.handle(Command::Run(Run::Pause));
            }
            // The engine waits for its output to be read.
            self.receive();
        }
    }

    pub fn wait(&mut self, ms: u64) {
        self.run(Run::Fast, ms);
    }

    /// Types a line, after interrupting the command that is running.
    fn type_line(&mut self, line: &str) {
        if self.session.last_command(TERMINAL).is_some_and(|command| command.end.get().is_none()) {
            self.input(Input::TermInterrupt { term: TERMINAL });
            self.run(Run::UntilIdle { limit: 1_000_000_000 }, 1000);
        }
        self.session.handle(Command::View(ViewCommand::Follow(Follow::NextCommand(TERMINAL))));
        self.input(Input::TermLine { term: TERMINAL, line: line.to_owned() });
    }

    /// Starts a command in a second terminal, after interrupting the one that runs there.
    pub fn start_elsewhere(&mut self, line: &str) {
        self.input(Input::TermClose { term: OTHER_TERMINAL });
        self.input(Input::TermOpen { term: OTHER_TERMINAL, cols: 80, rows: 24 });
        self.input(Input::TermLine { term: OTHER_TERMINAL, line: line.to_owned() });
    }

    pub fn command(&mut self, line: &str, seconds: u64) {
        self.type_line(line);
        self.run(Run::UntilIdle { limit: seconds * 1_000_000_000 }, seconds * 1000);
    }

    /// Runs a command, and reports whether it succeeded within ten seconds.
    pub fn succeeds(&mut self, line: &str) -> bool {
        let output = self.output_of(&format!("{line} && echo succeeded")).trim_end();
        // The shell then reports the background jobs that have ended, as in `[1]+  Done`.
        let is_job = |line: &str| line.starts_with('[') && !line.ends_with("succeeded");
        output.lines().rfind(|line| !is_job(line)).is_some_and(|line| line.ends_with("succeeded"))
    }

    /// Runs a command for at most ten seconds, and returns what the terminal prints meanwhile.
    pub fn output_of(&mut self, line: &str) -> &str {
        self.output.clear();
        self.command(line, 10);
        self.receive();
        &self.output
    }

    pub fn step_through(&mut self, line: &str, stages: u64) {
        self.type_line(line);
        (0..stages).for_each(|_| self.run(Run::StepStage, 500));
    }

    fn receive(&mut self) {
        for event in self.session.take_events() {
            match event {
                Event::Term { data, term: TERMINAL } => self.output += &String::from_utf8_lossy(&data),
                Event::QueryResult { id, result } => {
                    self.subscriptions.get_mut(&id).expect("it is open").result = Some(result)
                }
                _ => {}
            }
        }
    }

    pub fn query<Q: Query>(&mut self, query: Q) -> Result<Q::Result, Missing> {
        let query = query.into();
        let open = self.subscriptions.iter().find(|(_, open)| open.query == query).map(|(id, _)| *id);
        let id = open.unwrap_or_else(|| {
            let id = SubscriptionId(self.subscriptions.keys().next_back().map_or(0, |last| last.0 + 1));
            self.subscriptions
                .insert(id, Subscription { query: query.clone(), result: None, is_used: false });
            self.session.handle(Command::View(ViewCommand::Subscribe { id, query }));
            id
        });
        self.receive();
        let subscription = self.subscriptions.get_mut(&id).expect("it is open");
        subscription.is_used = true;
        subscription.result.clone().expect("a result is sent at once").decode::<Q>()
    }

    /// Evaluates a query that always has a result.
    pub fn get<Q: Query>(&mut self, query: Q) -> Q::Result {
        self.query(query).expect("the query has no subject that could be missing")
    }

    /// Opens every view. Storage shows the member at `turn`, modulo their number.
    pub fn screens(&mut self, turn: usize) -> Screens {
        self.subscriptions.values_mut().for_each(|subscription| subscription.is_used = false);
        let cluster = self.get(ClusterQuery {});
        let member = turn % cluster.members.len().max(1);
        let value = |source, len| ValueQuery { source, len, outline: true };
        let latest = |count, writes| RequestsQuery { count, writes, by: ClientFilter::Users };
        let mut requests = [self.get(latest(1, false)), self.get(latest(2, true))].concat();
        requests.dedup_by_key(|request| request.trace);
        let requests = requests.iter().map(|request| {
            let trace = Some(request.trace);
            (
                self.get(PathQuery { trace }),
                self.query(value(Source::Request { trace, span: None }, WHOLE)).ok(),
            )
        });
        let stored = |key: &str| value(Source::Stored { key: key.into(), revision: None }, WHOLE);
        let revision = cluster.source.copy().map_or(1, |copy| copy.revision as i64);
        let at = Some((revision - turn as i64 % 7).max(1));
        let folders = [
            Folder::Key(KEYS[0].into()),
            Folder::Key(KEYS[1].into()),
            Folder::Prefix("/registry/secrets/".into()),
        ];
        let versions = |folder| VersionsQuery { folder, at, around: None, first: 0, rows: 4, columns: 6 };
        let screens = Screens {
            requests: requests.collect(),
            cluster,
            versions: folders
                .into_iter()
                .filter_map(|folder| Some((folder.clone(), self.query(versions(folder)).ok()?)))
                .collect(),
            holds: self.get(MessagesQuery { count: 0, heartbeats: false }).rules,
            replication: self.get(ReplicationQuery { selected: None }),
            keys: self.query(protocol::query::KeysQuery { count: 1000, ..key_suggestions("", None) }),
            values: KEYS.map(|key| (key.into(), self.query(stored(key)))).into(),
            caches: ["configmaps", "secrets"]
                .into_iter()
                .filter_map(|name| {
                    self.query(CacheQuery { name: name.into(), window: Default::default() }).ok()
                })
                .collect(),
            encryption: self.get(EncryptionQuery { draft: None }),
            database: (member, self.query(DatabaseQuery { member })),
        };
        for (id, _) in self.subscriptions.extract_if(.., |_, subscription| !subscription.is_used) {
            self.session.handle(Command::View(ViewCommand::Unsubscribe { id }));
        }
        screens
    }
}
