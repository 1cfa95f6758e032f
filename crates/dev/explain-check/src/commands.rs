//! A command's explanation agrees with its exit status, with what it printed, and with the traces and the journal.

use crate::verdict::Verdict;
use apimachinery::json::{Json, PathElem, append_path};
use cluster::World;
use explain::command::{self, SummaryCache};
use i18n::{Lang, T};
use protocol::explanation::command::{CommandExplanation, CommandStatus, ObjectRow, RowKind, RowResult};
use protocol::explanation::merge::{MergeAction, MergeRow};
use protocol::explanation::{Change, NoWrite, Outcome};
use sim::{ProgramRun, RunStatus, TraceId};
use std::rc::Rc;
use trace::Note;

/// What kubectl prints after an object's name, and what the object's row can count as then.
const PRINTED: &[(&str, &[RowKind])] = {
    use RowKind::*;
    &[
        ("created", &[Created, Other]),
        ("exposed", &[Created]),
        ("autoscaled", &[Created]),
        ("unchanged", &[Unchanged]),
        ("not labeled", &[Unchanged]),
        // The server can find that a patch changes nothing, and one that removes the last finalizer deletes the object.
        ("configured", &[Updated, Unchanged, Deleted, Created, Replaced]),
        ("serverside-applied", &[Created, Updated, Unchanged, Deleted]),
        ("replaced", &[Updated, Unchanged, Created, Deleted, Replaced]),
        ("patched", &[Updated, Unchanged, Deleted]),
        ("labeled", &[Updated, Unchanged]),
        ("annotated", &[Updated, Unchanged]),
        ("edited", &[Updated, Unchanged, Deleted]),
        ("scaled", &[Updated, Unchanged]),
        ("deleted", &[Deleted, Marked, Replaced]),
        ("force deleted", &[Deleted, Marked, Replaced]),
        ("pruned", &[Deleted, Marked]),
    ]
};

/// Checks the runs of clients that are numbered above `after`, which have printed `output` among other things.
/// Returns the violations.
pub fn check(world: &World, after: u64, output: &str) -> Vec<String> {
    let commands = world.sim().client_commands();
    let runs: Vec<_> =
        commands.iter().flat_map(|line| line.runs()).filter(|run| run.id() > Some(after)).collect();
    let cache = SummaryCache::default();
    let explained: Vec<_> = runs.iter().map(|run| command::explain(world, run, usize::MAX, &cache)).collect();
    let describe = |(run, e): (&Rc<ProgramRun>, &CommandExplanation)| {
        let violation = mark(run, e)
            .and(requests(world, run, e))
            .and(absences(world, e))
            .and(merges(world, e))
            .and(wording(e))
            .err()?;
        Some(format!(
            "{violation:.300} | {:.100} | {:.150}",
            e.line,
            i18n::command::headline(T::default(), e)
        ))
    };
    let mut violations: Vec<_> = runs.iter().zip(&explained).filter_map(describe).collect();
    // A long loop has forgotten its first runs.
    if !runs.is_empty() && runs.len() as u64 == newest(world).saturating_sub(after) {
        violations.extend(output.lines().filter_map(|line| printed(line, &explained).err()));
    }
    violations
}

/// Returns the ID of the newest run of a client, or 0.
pub fn newest(world: &World) -> u64 {
    world
        .sim()
        .client_commands()
        .iter()
        .flat_map(|line| line.runs())
        .filter_map(|run| run.id())
        .max()
        .unwrap_or(0)
}

fn outcomes(e: &CommandExplanation) -> impl Iterator<Item = &Outcome> {
    e.rows
        .iter()
        .filter_map(|row| if let RowResult::Request(e) = &row.result { Some(&e.outcome) } else { None })
}

/// Compares the mark with the exit status. The arms after the first four are the exceptions.
fn mark(run: &ProgramRun, e: &CommandExplanation) -> Verdict {
    let has_word = |word: &str| run.args.iter().any(|arg| arg == word);
    let any = |test: fn(&Outcome) -> bool| outcomes(e).any(test);
    let agrees = match (run.status.get(), e.mark) {
        (RunStatus::Running, CommandStatus::Running) | (RunStatus::External, _) => true,
        (RunStatus::Exited(0), CommandStatus::Success) => true,
        (RunStatus::Exited(1..), CommandStatus::Failure) => true,
        (RunStatus::Killed | RunStatus::Exited(141), CommandStatus::Interrupted) => true,
        (RunStatus::Exited(_), CommandStatus::NotModelled) => run.has_failed(),
        // An answer is no failure.
        (RunStatus::Exited(1), CommandStatus::Negative) => has_word("diff") || has_word("can-i"),
        (RunStatus::Exited(0), CommandStatus::Negative) => any(|outcome| {
            matches!(
                outcome,
                Outcome::Stored { change: Change::Txn(false), .. } | Outcome::NotWritten(NoWrite::Txn(false))
            )
        }),
        // A timeout does not say whether the write is stored, and a restore can undo one.
        (RunStatus::Exited(_), CommandStatus::Unknown) => {
            any(|outcome| outcome.is_failure() || outcome.stored_at().is_some())
        }
        // curl exits with 0 after any response. The others report some errors of the server, and exit with 0 too.
        (RunStatus::Exited(0), CommandStatus::Failure) => {
            let has_error = |note: &Note| matches!(note, Note::HttpStatus(400..));
            let reports = [
                "cordon",
                "uncordon",
                "watch",
                "-w",
                "--watch",
                "--watch-only",
                "--raw",
                "proxy",
                "keep-alive",
            ]
            .map(has_word)
            .contains(&true);
            run.notes().iter().any(has_error)
                || reports && any(Outcome::is_failure)
                || any(|outcome| matches!(outcome, Outcome::WatchFailed(_) | Outcome::Discarded { .. }))
        }
        _ => false,
    };
    ensure!(agrees, "the mark is {:?}, but the status is {:?}", e.mark, run.status.get());
    let is_failing = |row: &ObjectRow| row.kind <= RowKind::Unknown && row.main.is_some();
    let first = e.rows.iter().filter(|row| is_failing(row)).filter_map(|row| row.main).min();
    ensure!(
        first.is_none() || first == e.selection,
        "the selection is {:?}, and not the failure {first:?}",
        e.selection
    );
    Ok(())
}

/// Checks that a 404 is drawn as a failure if its row has failed by it, and not if its row has succeeded.
fn absences(world: &World, e: &CommandExplanation) -> Verdict {
    for row in e.rows.iter().take(20) {
        for request in row.requests.iter().filter(|request| request.is_absent) {
            let Some(t) = world.sim().trace().get(TraceId(request.trace)) else { continue };
            let is_expected = explain::request(world, &t).is_expected();
            let agrees = if request.is_failure {
                !is_expected
            } else {
                is_expected || e.mark != CommandStatus::Success
            };
            ensure!(agrees, "{request:?} of a row that is {:?} is expected: {is_expected}", row.kind);
        }
    }
    Ok(())
}

/// Checks that the command has each of its requests once, and each revision that they wrote.
fn requests(world: &World, run: &Rc<ProgramRun>, e: &CommandExplanation) -> Verdict {
    let noted = |note: &Note| if let Note::Request { trace, .. } = note { Some(*trace) } else { None };
    let noted: Vec<_> = run.notes().iter().filter_map(noted).collect();
    let since = TraceId(noted.first().map_or(u64::MAX, |first| first - 1));
    let is_own = |t: &&sim::TraceRecord| t.run.as_ref().is_some_and(|own| Rc::ptr_eq(own, run));
    let traced: Vec<_> = world.sim().trace().scan(since, |all| all.filter(is_own).map(|t| t.id.0).collect());
    ensure!(
        traced.iter().all(|trace| noted.contains(trace)),
        "it has noted {noted:?} of its requests {traced:?}"
    );
    let is_unsent = |trace: &u64| world.sim().trace().inspect(TraceId(*trace), |t| t.spans.is_empty());
    let noted: Vec<_> =
        noted.iter().filter(|trace| !e.is_direct() || is_unsent(trace) != Some(true)).collect();
    let listed = e.rows.iter().map(|row| row.requests.len() + row.omitted).sum::<usize>();
    let is_complete = listed + e.discovery_count == noted.len();
    ensure!(is_complete && e.requests == noted.len(), "its rows have {listed} of {} requests", noted.len());
    let journal = world.sim().journal().records();
    for change in journal.changes().iter().rev().take(5000).filter(|change| change.is_write()) {
        let Some(trace) = change.ctx().map(|ctx| ctx.trace.0).filter(|trace| traced.contains(trace)) else {
            continue;
        };
        let has_revision = |row: &ObjectRow| match &row.result {
            _ if row.since.other_revisions.contains(&change.revision) => true,
            RowResult::Request(e) => e.outcome.stored_at() == Some(change.revision),
            RowResult::Replaced(deleted, created) => [deleted, created].contains(&&change.revision),
            _ => false,
        };
        ensure!(
            e.rows.iter().any(has_revision),
            "revision {} of request {trace} is in no row",
            change.revision
        );
    }
    Ok(())
}

/// Checks that the fields which each merge sets or deletes are those of the patch that kubectl then sent.
fn merges(world: &World, e: &CommandExplanation) -> Verdict {
    let recorder = world.sim().trace();
    for (row, get) in e.rows.iter().take(20).filter_map(|row| Some((row, row.merge?))) {
        let Some(merge) = recorder.inspect(TraceId(get), explain::merge::three_way).flatten() else {
            continue;
        };
        let sent = row.requests.iter().find(|request| request.trace > get && request.verb == "PATCH");
        let sent = sent.and_then(|sent| recorder.get(TraceId(sent.trace)));
        let message = sent.as_ref().and_then(|t| t.spans.first()?.output());
        let body =
            message.and_then(|message| Json::parse(&message[inspect::layers::find_head(message)?.1..]).ok());
        let Some(patch) = body.filter(|_| merge.omitted == 0) else { continue };
        let mut changes: Vec<_> = merge.rows.iter().filter(|row| row.action.is_change()).collect();
        // These follow from directives.
        changes.retain(|row| !matches!(row.action, MergeAction::Drops | MergeAction::Reorders));
        take_rows(&patch, String::new(), &mut changes)?;
        ensure!(changes.is_empty(), "the patch {} lacks {changes:?}", patch.to_text());
    }
    Ok(())
}

/// Removes the rows of a patch's fields below `path` from `rows`. Fails if a field has none.
fn take_rows(patch: &Json, path: String, rows: &mut Vec<&MergeRow>) -> Verdict {
    let mut take = |path: &str, deletes: bool| {
        let is_deletion = |row: &MergeRow| matches!(row.action, MergeAction::Deletes | MergeAction::Clears);
        rows.iter()
            .position(|row| row.field.keyed == path && is_deletion(row) == deletes)
            .map(|i| rows.remove(i))
    };
    if path == inspect::provenance::LAST_APPLIED
        || take(&path, patch.is_null() || patch.get("$patch") == Some(&"delete".into())).is_some()
    {
        return Ok(());
    }
    let bare = |value: &Json| value.to_text().trim_matches('"').to_owned();
    let below = |key: &str| {
        let mut path = path.clone();
        append_path(&mut path, &PathElem::Key(key.to_owned()));
        path
    };
    match patch {
        Json::Obj(map) => map.iter().try_for_each(|(key, value)| match key.split_once('/') {
            Some(("$deleteFromPrimitiveList", list)) => {
                value.as_arr().into_iter().flatten().try_for_each(|item| {
                    take_rows(&Json::Null, format!("{}[{}]", below(list), bare(item)), rows)
                })
            }
            _ if key.starts_with('$') => Ok(()),
            // An item's merge key names it, and has a row only if the item is new.
            _ if path.ends_with(&format!("[{}]", bare(value))) => {
                take_rows(value, below(key), rows).or(Ok(()))
            }
            _ => take_rows(value, below(key), rows),
        }),
        // The patch does not say which field of an item is the merge key, so each is tried.
        Json::Arr(items) => items.iter().try_for_each(|item| {
            let keys = item.as_obj().map_or_else(|| vec![item], |map| map.values().collect());
            let left_by = |key: &Json| {
                let mut left = rows.clone();
                take_rows(item, format!("{path}[{}]", bare(key)), &mut left).ok().map(|()| left)
            };
            let left = keys.into_iter().filter_map(left_by).min_by_key(Vec::len);
            *rows = left.ok_or_else(|| {
                format!("the patch has {} in {path}, but the merge does not", item.to_text())
            })?;
            Ok(())
        }),
        _ => Err(format!("the patch has {path}, but the merge does not")),
    }
}

/// Compares a line such as `configmap/a created` or `pod "p" deleted` with the row of that object.
fn printed(line: &str, commands: &[CommandExplanation]) -> Verdict {
    let Some((kind, name, rest)) =
        (line.split_once(" \"").and_then(|(kind, rest)| Some((kind, rest.split_once("\" ")?))))
            .or_else(|| line.split_once('/').and_then(|(kind, rest)| Some((kind, rest.split_once(' ')?))))
            .map(|(kind, (name, rest))| (kind.split('.').next().unwrap_or(kind), name, rest))
    else {
        return Ok(());
    };
    let verb = rest.split(" (").next().unwrap_or(rest).split(" from ").next().unwrap_or(rest);
    let is_kind = kind.bytes().all(|b| b.is_ascii_lowercase());
    let Some((_, kinds)) = PRINTED.iter().find(|(word, _)| *word == verb).filter(|_| is_kind) else {
        return Ok(());
    };
    let is_named = |row: &&ObjectRow| {
        let (own, qualified) = row.title.split_once(' ').unwrap_or((&row.title, ""));
        own.eq_ignore_ascii_case(kind) && (qualified == name || qualified.ends_with(&format!("/{name}")))
    };
    // A script can have masked a generated name, and a subresource is printed with its own kind.
    let rows = || commands.iter().flat_map(|e| &e.rows);
    let has_name = rows().any(|row| is_named(&row));
    let found: Vec<_> = rows().filter(|row| !has_name || is_named(row)).map(|row| row.kind).collect();
    ensure!(
        found.iter().any(|kind| kinds.contains(kind)),
        "kubectl printed {line:?}, but the row is {found:?}"
    );
    Ok(())
}

/// Checks that the sentences have the same numbers and names in each language.
fn wording(e: &CommandExplanation) -> Verdict {
    let texts = Lang::ALL.map(T).map(|t| {
        let rows = e.rows.iter().take(5).map(|row| i18n::command::result(t, e, row));
        rows.chain([i18n::command::headline(t, e), i18n::command::conclusion(t, e).text(t)])
            .collect::<Vec<_>>()
    });
    for other in &texts {
        for (en, text) in texts[0].iter().zip(other) {
            let agrees = crate::wording::facts(en) == crate::wording::facts(text);
            ensure!(!text.is_empty() && agrees, "{text:?} has other numbers or names than {en:?}");
        }
    }
    Ok(())
}
