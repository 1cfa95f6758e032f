//! Explains a command from the [notes](trace::Note) of its run and the traces of its requests.
//!
//! ```text
//!   notes ─▶ groups: the requests for each object ─▶ rows: what came of each ─▶ the mark, the result, the selection
//! ```
//!
//! Nothing here reads what the client printed. The replay of the recorded scripts compares the two.

mod groups;
mod line;
mod request_pattern;
mod request_summary;
mod row;
mod since;

pub use request_summary::SummaryCache;

use cluster::World;
use protocol::explanation::Outcome;
use protocol::explanation::call::EtcdCall;
use protocol::explanation::command::{
    Awaited, CommandExplanation, CommandLine, CommandResult, CommandStatus, RequestPattern, RowKind,
    RowResult,
};
use protocol::{RunId, TraceId};
use row::Row;
use sim::{Command, ProgramRun, RunStatus};
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::{Gap, Note};

/// The number of lines in the list of commands, and of commands in each.
const MAX_LINES: usize = 12;
const MAX_RUNS: usize = 8;
const MAX_DISCOVERY: usize = 6;
const MAX_WARNINGS: usize = 3;
/// The number of characters of a command that are shown.
const MAX_LINE: usize = 200;
/// The exit status of a program whose output has been closed.
const BROKEN_PIPE: i32 = 141;

/// Returns a run that has not been forgotten.
pub fn find(world: &World, id: RunId) -> Option<Rc<ProgramRun>> {
    let (all, journal) = (world.sim().client_commands(), world.sim().journal().records());
    // The journal keeps a command that wrote for longer.
    all.iter()
        .rev()
        .chain(journal.commands())
        .flat_map(|command| command.runs())
        .find(|run| run.id() == Some(id))
}

/// Returns the run that stands for a line: the last that failed, or else the last that wrote, or else the last.
pub fn shown_run(command: &Command) -> Option<Rc<ProgramRun>> {
    let runs = command.runs();
    let failed = runs.iter().rfind(|run| run.has_failed());
    failed.or_else(|| runs.iter().rfind(|run| run.tried_to_write.get())).or(runs.last()).cloned()
}

/// Lists the latest lines that have run commands, newest first.
pub fn lines(world: &World, cache: &SummaryCache) -> Vec<CommandLine> {
    let mut commands = world.sim().client_commands();
    commands.sort_by_key(|command| command.id);
    let line = |command: &Rc<Command>| {
        let (runs, count) = (command.runs(), command.run_count.get());
        let shown = shown_run(command)?;
        let is_listed =
            |(i, run): &(usize, &Rc<ProgramRun>)| count > 1 && (*i < MAX_RUNS || Rc::ptr_eq(run, &shown));
        let listed = runs.iter().rev().enumerate().filter(is_listed).map(|(_, run)| run);
        Some(CommandLine {
            id: command.id,
            text: command.line.clone(),
            terminal: command.terminal,
            count,
            shown: explain(world, &shown, 0, cache),
            runs: listed.map(|run| explain(world, run, 0, cache)).collect(),
        })
    };
    commands.iter().rev().take(MAX_LINES).filter_map(line).collect()
}

/// Explains a run as far as it has got, with at most `limit` of its rows.
pub fn explain(world: &World, run: &ProgramRun, limit: usize, cache: &SummaryCache) -> CommandExplanation {
    let notes = run.notes();
    let mut e = CommandExplanation {
        run: run.id().unwrap_or_default(),
        program: run.args.first().cloned().unwrap_or_default(),
        line: crate::diff::shorten(&shell::command_line(&run.args), MAX_LINE),
        is_external: run.status.get() == RunStatus::External,
        later: run.later_runs(),
        is_truncated: run.is_truncated(),
        ..CommandExplanation::default()
    };
    let (mut answer, mut http_status, mut category) = (None, None, None);
    let mut gaps = Vec::new();
    for note in notes.iter() {
        match note {
            Note::DryRun(dry_run) => e.dry_run = e.dry_run.or(Some(*dry_run)),
            Note::Category(word) => category = Some(word),
            Note::Allowed => answer = Some(CommandResult::Allowed),
            Note::Negative(negative) => answer = Some(CommandResult::Negative(*negative)),
            Note::Finding(finding) => answer = Some(CommandResult::Finding(finding.clone())),
            Note::Warning(text) if e.warnings.len() < MAX_WARNINGS => e.warnings.push(text.clone()),
            Note::HttpStatus(code) => http_status = Some(*code),
            Note::Error(message) => e.error = Some(message.clone()),
            Note::NotModelled(gap) => gaps.push(gap),
            _ => {}
        }
    }
    let (groups, discovery) = groups::of(world, run, cache);
    e.discovery_count = discovery.len();
    e.discovery = discovery.iter().take(MAX_DISCOVERY).map(|sent| sent.describe(false)).collect();
    let sent = || groups.iter().flat_map(|group| &group.requests);
    e.requests = sent().count() + discovery.len();
    let newest = sent().map(|sent| sent.trace).max();
    let mut rows: Vec<_> = groups.into_iter().map(|group| Row::of(group, run, e.dry_run, newest)).collect();
    // A command such as `kubectl rollout history` sends nothing but reads that would otherwise support a write.
    let only_prepares = rows.iter().all(|row| row.kind == RowKind::Supporting);
    if only_prepares {
        rows.iter_mut().for_each(Row::promote);
    }
    e.objects_read = rows.iter().filter(|row| row.kind == RowKind::Read).map(Row::objects_read).sum();
    e.selection = selection(&subjects(&rows));
    let failures = rows.iter().filter(|row| row.kind == RowKind::Failed);
    e.file = failures.chain(&rows).find_map(Row::file).map(line::abbreviate);
    e.mark = mark(run, &rows, matches!(answer, Some(CommandResult::Negative(_))));
    // A gap makes at most one row fail, so any further one has failed as it would upstream.
    let failed = rows.iter().filter(|row| row.kind == RowKind::Failed).count();
    if let Some(gap) = gaps.first().filter(|_| e.mark == CommandStatus::Failure && failed <= gaps.len()) {
        (e.mark, e.gap, e.error) = (CommandStatus::NotModelled, Some(Gap::clone(gap)), None);
    }
    e.error.take_if(|_| rows.iter().any(|row| matches!(row.kind, RowKind::Failed | RowKind::Unknown)));
    e.pattern = request_pattern::of(&e, &subjects(&rows), category, only_prepares);
    let awaited = awaited(&rows).filter(|_| e.mark == CommandStatus::Running && answer.is_none());
    e.calls = drawn_calls(&subjects(&rows), e.selection);

    since::add(world, &mut rows);
    let mut counts = BTreeMap::new();
    rows.iter().for_each(|row| *counts.entry(row.kind).or_default() += 1);
    e.counts = counts.into_iter().collect();
    let failed = rows.iter().find(|row| row.kind <= RowKind::Unknown);
    e.result = match (&subjects(&rows)[..], awaited.map(CommandResult::Waiting).or(answer), http_status) {
        _ if e.pattern == RequestPattern::EachEndpoint => CommandResult::Endpoints,
        // etcdctl's calls build on each other, so one that fails is the result.
        _ if let Some(row) = failed.filter(|_| e.is_direct()) => {
            CommandResult::One(row.describe(world).into())
        }
        (_, Some(result), _) => result,
        ([], _, Some(code)) => CommandResult::HttpStatus(code),
        ([], ..) => CommandResult::NoRequest,
        (all, ..)
            if only_prepares && e.count(RowKind::Empty) == all.len() && e.mark == CommandStatus::Success =>
        {
            CommandResult::NoMatch
        }
        ([one], ..) => CommandResult::One(one.describe(world).into()),
        ([.., last], ..) if e.is_direct() && !e.is_external => {
            CommandResult::One(last.describe(world).into())
        }
        _ => CommandResult::Several,
    };
    let mut listed: Vec<_> = rows.iter().collect();
    if listed.len() > limit {
        listed.sort_by_key(|row| {
            (row.kind > RowKind::Unknown, matches!(row.kind, RowKind::Empty | RowKind::Supporting))
        });
        listed.truncate(limit);
    }
    e.rows = listed.iter().map(|row| row.describe(world)).collect();
    e
}

/// Returns the rows that the command is about.
fn subjects(rows: &[Row]) -> Vec<&Row> {
    rows.iter().filter(|row| row.kind != RowKind::Supporting).collect()
}

/// Returns [`CommandExplanation::calls`].
fn drawn_calls(rows: &[&Row], selection: Option<TraceId>) -> Vec<EtcdCall> {
    let is_drawn = |row: &&&Row| {
        row.endpoint().is_some()
            || row.drawn() == selection && row.call().is_some_and(|call| !call.is_about_keys)
    };
    rows.iter().filter(is_drawn).filter_map(|row| row.call()).collect()
}

fn selection(rows: &[&Row]) -> Option<TraceId> {
    let first = |accepts: &dyn Fn(&Row) -> bool| {
        rows.iter().filter(|row| accepts(row)).filter_map(|row| row.drawn()).min()
    };
    let failure = first(&|row| matches!(row.kind, RowKind::Failed | RowKind::Unknown));
    if failure.is_some() || rows.iter().any(|row| row.input_fault().is_some()) {
        return failure;
    }
    first(&|row| row.outcome().is_some_and(|outcome| outcome.stored_at().is_some()))
        .or_else(|| first(&|row| row.main().is_some_and(|main| main.is_write)))
        .or_else(|| first(&|row| row.kind == RowKind::Read))
        .or_else(|| first(&|_| true))
}

fn mark(run: &ProgramRun, rows: &[Row], is_negative: bool) -> CommandStatus {
    let has = |kind| rows.iter().any(|row| row.kind == kind);
    let any_outcome = |test: fn(&Outcome) -> bool| rows.iter().filter_map(Row::outcome).any(test);
    let is_txn = |row: &Row| row.main().is_some_and(|main| main.request.verb().eq_ignore_ascii_case("txn"));
    let is_waiting = any_outcome(|outcome| *outcome == Outcome::InProgress);
    let is_discarded = any_outcome(|outcome| matches!(outcome, Outcome::Discarded { .. }));
    let took_failure_branch = rows.iter().any(is_txn) && any_outcome(Outcome::took_failure_branch);
    match run.status.get() {
        RunStatus::Running => return CommandStatus::Running,
        RunStatus::External if is_waiting => return CommandStatus::Running,
        RunStatus::Killed | RunStatus::Exited(BROKEN_PIPE) => return CommandStatus::Interrupted,
        RunStatus::External | RunStatus::Exited(_) => {}
    }
    if is_negative {
        CommandStatus::Negative
    } else if has(RowKind::Failed) || is_discarded {
        CommandStatus::Failure
    } else if has(RowKind::Unknown) {
        CommandStatus::Unknown
    } else if run.has_failed() {
        CommandStatus::Failure
    } else if took_failure_branch {
        CommandStatus::Negative
    } else {
        CommandStatus::Success
    }
}

/// Returns what a running command waits for, unless that is a response.
fn awaited(rows: &[Row]) -> Option<Awaited> {
    let latest =
        rows.iter().filter_map(|row| Some((row, row.requests().last()?))).max_by_key(|(_, sent)| sent.trace);
    let (row, last) = latest?;
    let is_marked = rows.iter().any(|row| row.kind == RowKind::Marked);
    match last.outcome() {
        _ if is_marked && last.is_auxiliary => Some(Awaited::Removal),
        Some(Outcome::WatchOpened) if last.is_auxiliary => Some(Awaited::Condition(row.title())),
        Some(Outcome::WatchOpened) => Some(Awaited::Changes(row.title())),
        _ => None,
    }
}

/// Reports whether a command is about one object, whose request `trace` has made it fail and is drawn with its phases.
pub fn opens_at_failure(e: &CommandExplanation, trace: TraceId) -> bool {
    e.calls.is_empty()
        && e.gap.is_none()
        && matches!(&e.result, CommandResult::One(row)
        if row.main == Some(trace) && matches!(row.result, RowResult::Request(_)) && row.kind <= RowKind::Unknown)
}
