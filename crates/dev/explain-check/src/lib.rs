//! Checks what the page says about each request against evidence that the explanation was not derived from.
//!
//! ```text
//!   after every event:  the members' stores and logs ─▶ History ─┐
//!   afterwards:         trace ─▶ Explanation, and its sentences ─┼─▶ outcome, phases, raft, summaries, wording
//!                       the response's bytes, the elections ─────┘
//! ```
//!
//! The journal of causes, and the Changes view, are checked against the same history. So are the other views,
//! given as [`Screens`].
//!
//! The replay of the recorded scripts, the session's tests and some soak runs use it.

#![warn(missing_docs)]

#[macro_use]
mod verdict;

mod case;
mod causes;
mod changes;
mod commands;
mod history;
mod outcome;
mod phases;
mod raft;
mod report;
mod sentences;
mod summaries;
mod views;
mod wording;

pub use report::Report;
pub use sentences::Sentences;
pub use views::Screens;

use case::Case;
use cluster::World;
use explain::Context;
use history::History;
use protocol::ViewKind;
use protocol::explanation::Explanation;
use sim::{Duration, TraceId, TraceRecord};

/// The requests to check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// Those of commands in a terminal.
    Commands,
    /// Those of the cluster's components too.
    All,
}

impl Scope {
    /// Returns [`Scope::All`] if `ETCDSCOPE_FULL` is set, as it is by `cargo xtask test --full`.
    pub fn from_environment() -> Scope {
        if std::env::var_os("ETCDSCOPE_FULL").is_some() { Scope::All } else { Scope::Commands }
    }
}

/// Collects evidence while a cluster runs, and checks the requests that start after it.
pub struct Checker {
    scope: Scope,
    after: TraceId,
    /// The newest run of a client that has been checked.
    last_run: u64,
    /// What those checks have found.
    command_violations: Vec<String>,
    history: History,
    was_restored: bool,
    sentences: Option<Sentences>,
}

impl Checker {
    /// Starts with the cluster's present state.
    pub fn start<'a>(cluster: impl Into<Context<'a>>, scope: Scope) -> Checker {
        let context = cluster.into();
        Checker {
            scope,
            after: context.sim.trace().newest(),
            last_run: context.world().map_or(0, commands::newest),
            command_violations: Vec::new(),
            history: History::start(context),
            was_restored: false,
            sentences: Sentences::file().map(|_| Sentences::default()),
        }
    }

    /// Copies what is new in the stores and logs. Call it before a compaction or a restore can remove that.
    pub fn observe<'a>(&mut self, cluster: impl Into<Context<'a>>) {
        self.history.observe(cluster.into());
    }

    /// Checks one explanation of a request, which may still be in progress, and returns the violations.
    pub fn check<'a>(
        &mut self,
        cluster: impl Into<Context<'a>>,
        t: &TraceRecord,
        e: &Explanation,
    ) -> Vec<String> {
        let context = cluster.into();
        self.history.copy(context);
        let case = Case::new(context, &self.history, t, e);
        let describe = |violation| {
            let sender = t.run.as_ref().map_or(t.client.name().into(), |run| run.args.join(" "));
            let request = format!("{} {}", t.request.verb(), t.request.target());
            let outcome = i18n::outcome::sentence(i18n::T::default(), e);
            format!("{violation:.400} | {sender:.100} | {request:.100} | {outcome:.150}").replace('\n', " ")
        };
        let checks = [outcome::check, phases::check, raft::check, summaries::check, wording::check];
        checks.iter().filter_map(|check| check(&case).err()).map(describe).collect()
    }

    /// Checks the commands that have started since the last call, and that have printed `output`. Returns the
    /// violations, which [`Checker::finish`] reports too.
    pub fn check_commands(&mut self, world: &World, output: &str) -> Vec<String> {
        let violations = commands::check(world, self.last_run, output);
        self.sentences.iter_mut().for_each(|sentences| sentences.add_commands(world, self.last_run));
        self.last_run = self.last_run.max(commands::newest(world));
        self.command_violations.extend(violations.clone());
        violations
    }

    /// Accepts a gap that arbitrary faults leave in the evidence: the trace of a write ends in etcd if a watch
    /// catches up past it.
    pub fn allow_gaps(&mut self) {
        self.history.allows_gaps = true;
    }

    /// Records that a restore or a forced new cluster has started another history.
    pub fn allow_loss(&mut self) {
        self.was_restored = true;
    }

    /// Checks what the views show now, and returns the first violation of each.
    pub fn check_views(&mut self, world: &World, screens: &Screens) -> Vec<(ViewKind, String)> {
        self.history.copy(world.into());
        views::check(&views::Evidence::new(world, &self.history, self.was_restored, screens), screens)
    }

    /// Checks the cause of every write, and what Changes shows for each command. Returns the violations.
    pub fn check_changes(&mut self, world: &World) -> Vec<String> {
        self.history.copy(world.into());
        causes::check(world.into(), &self.history).violations
    }

    /// Runs the cluster until the latest writes have had their effects, and checks all requests in the scope.
    pub fn finish<'a>(&mut self, cluster: impl Into<Context<'a>>) -> Report {
        let context = cluster.into();
        let deadline = context.sim.now() + Duration::from_millis(300);
        while context.sim.next_event_at().is_some_and(|next| next <= deadline) {
            context.sim.step();
            self.observe(context);
        }
        let in_scope =
            |t: &&TraceRecord| !t.spans.is_empty() && (self.scope == Scope::All || t.client.is_user());
        let traces: Vec<_> =
            context.sim.trace().scan(self.after, |all| all.filter(in_scope).cloned().collect());
        let violations = traces.iter().flat_map(|t| self.check(context, t, &explain::request(context, t)));
        let mut violations: Vec<_> = violations.collect();
        self.history.copy(context);
        let causes = causes::check(context, &self.history);
        violations.extend(causes.violations);
        violations.append(&mut self.command_violations);
        if let Some((sentences, world)) = self.sentences.as_mut().zip(context.world()) {
            sentences.add_changes(world);
        }
        Report {
            sentences: self.sentences.take().unwrap_or_default(),
            requests: traces.len(),
            revisions: causes.revisions,
            deliveries: causes.deliveries,
            violations,
        }
    }
}
