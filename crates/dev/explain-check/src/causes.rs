//! Every revision has a writer and its causes, and the Changes view agrees with them.

use crate::history::History;
use crate::outcome::is_marked;
use crate::verdict::Verdict;
use explain::Context;
use i18n::headline::Headline;
use i18n::{Lang, T, changes as words};
use protocol::explanation::Outcome;
use protocol::explanation::changes::{Changes, Focus, Scope, Selection, Space, Verb};
use sim::Origin;
use sim::journal::{Change, Records};
use trace::{Attribute, Stage, find};

/// The number of revisions and of watch events that were checked, and the violations.
#[derive(Default)]
pub struct Checked {
    pub revisions: usize,
    pub deliveries: usize,
    pub violations: Vec<String>,
}

pub fn check(context: Context, history: &History) -> Checked {
    let mut checked = Checked::default();
    let Some(world) = context.world() else { return checked };
    checked.revisions = history.revisions;
    checked.violations.clone_from(&history.unattributed);
    let journal = &*context.sim.journal().records();
    for change in journal.changes() {
        let verdict = causes(context, history, journal, change, &mut checked.deliveries)
            .and_then(|()| deletion_mark(history, change))
            .and_then(|()| refusal(context, change));
        let write = || words::write(T::default(), &explain::change::describe(change));
        checked.violations.extend(verdict.err().map(|e| format!("{e} | {}: {}", change.revision, write())));
    }
    let commands = journal.commands().iter().map(|command| Scope::Command(command.id));
    for scope in commands.chain([Scope::Everything]) {
        let (decrypt, selection) = (|_: &[u8], value: &_| Ok(Clone::clone(value)), Selection::default());
        let show = |selection: &Selection, space| {
            let changes = explain::views::changes::view(world, &decrypt, selection);
            let figure = explain::views::changes::figure(world, &decrypt, selection, space);
            let verdict =
                view(journal, &changes).and_then(|()| crate::changes::check(world, &changes, &figure, space));
            (verdict, changes.cursor.last)
        };
        let selection = Selection { scope: Some(scope), ..selection };
        let (first, write) = show(&selection, Space { rows: 8, width: 400 });
        let last = Selection { write, focus: write.map(Focus::Reveal), ..selection };
        let verdicts = [first, show(&last, Space { rows: 3, width: 200 }).0].into_iter();
        checked.violations.extend(verdicts.filter_map(Result::err).map(|e| format!("{e} | {scope:?}")));
    }
    checked
}

/// Checks that an object that is said to be marked for deletion was stored with the mark, unless it is encrypted.
fn deletion_mark(history: &History, change: &Change) -> Verdict {
    if explain::change::describe(change).verb != Verb::Marked {
        return Ok(());
    }
    // After a restore, a revision can appear again with other rows.
    let rows = history.writes.iter().filter(|write| write.revision == change.revision).flat_map(|w| &w.rows);
    let objects: Vec<_> = rows
        .filter(|row| row.kv.key == change.subject.key)
        .filter_map(|row| inspect::object_json(&row.kv.value).ok().flatten())
        .collect();
    ensure!(objects.is_empty() || objects.iter().any(is_marked), "it was stored without a deletionTimestamp");
    Ok(())
}

/// Checks that the explanation of a refusal's latest request agrees that it failed and stored nothing.
fn refusal(context: Context, change: &Change) -> Verdict {
    let trace =
        change.refusal().and_then(|refusal| context.sim.trace().get(refusal.response.borrow().ctx.trace));
    let Some((t, world)) = trace.zip(context.world()) else { return Ok(()) };
    let outcome = explain::request(world, &t).outcome;
    ensure!(matches!(outcome, Outcome::Failed(_) | Outcome::Invalid(_)), "its request is {outcome:?}");
    Ok(())
}

fn causes(
    context: Context,
    history: &History,
    journal: &Records,
    change: &Change,
    deliveries: &mut usize,
) -> Verdict {
    let (origin, triggers) = (change.cause.origin(), change.cause.triggers());
    let has_restore = journal.gap().is_some();
    match origin {
        Origin::Command | Origin::Periodic | Origin::Startup => ensure!(triggers.is_empty(), "it has causes"),
        Origin::Relist => {}
        _ => ensure!(has_restore || !triggers.is_empty(), "{origin:?} without a cause"),
    }
    ensure!(change.cause.command().is_some() == (origin == Origin::Command), "{origin:?} and its command");
    let from_terminal = change.writer.process.starts_with("terminal");
    ensure!(!from_terminal || origin == Origin::Command, "a terminal wrote for {origin:?}");
    // A cause that was lost on its way would look like this.
    let first_command = || journal.changes().iter().find(|first| first.cause.command().is_some());
    let is_late = origin == Origin::Startup && first_command().is_some_and(|first| first.id < change.id);
    ensure!(!is_late || context.sim.process(&change.writer.process).starts() > 1, "it started long before");
    for trigger in triggers {
        ensure!(
            trigger.revision < change.revision + i64::from(!change.is_write()),
            "a cause follows its effect"
        );
        let Some(cause) = journal.at(trigger.revision).next() else { continue };
        ensure!(cause.time <= change.time, "revision {} is later", cause.revision);
        let sent_to = |stage, t: &sim::TraceRecord| {
            // A watch that catches up gets several revisions in one response, which continues only the last trace.
            let is_received = |span: &&sim::SpanRecord| {
                find!(span.attributes, Attribute::EtcdWatchReceived { .. } => ()).is_some()
            };
            let (received, sent): (Vec<_>, Vec<_>) = t.spans_of(Stage::EtcdWatch).partition(is_received);
            let is_cut_short = history.allows_gaps && received.len() < sent.len();
            is_cut_short
                || t.spans_of(stage).filter(|span| span.start <= change.time).any(|span| {
                    let client = find!(span.attributes, Attribute::Watcher { client, .. } => client.as_str());
                    // etcd does not name its watchers.
                    client.is_none_or(|client| *client == *change.writer.process)
                })
        };
        let is_server = change.writer.name.starts_with("kube-apiserver");
        let stage = if is_server { Stage::EtcdWatch } else { Stage::Watcher };
        let ctx = cause.ctx().filter(|_| trigger.origin == Origin::Watch);
        if let Some(sent) = ctx.and_then(|ctx| context.sim.trace().inspect(ctx.trace, |t| sent_to(stage, t)))
        {
            *deliveries += 1;
            ensure!(sent, "revision {} was not sent to {}", cause.revision, change.writer.process);
        }
    }
    Ok(())
}

fn view(journal: &Records, changes: &Changes) -> Verdict {
    let Some(detail) = &changes.detail else { return Ok(()) };
    let is_readable = detail.stored.is_some_and(|(version, _)| version > 1) && !detail.fields.is_empty();
    // A repeated deletion can leave the marks as they are, and only convert the object.
    let is_earlier_mark = |change: &Change| {
        change.id < detail.write.id
            && change.subject.key == detail.key
            && explain::change::describe(change).verb == Verb::Marked
    };
    let expected = match detail.write.verb {
        Verb::Bound => Some("spec.nodeName"),
        Verb::Marked if !journal.changes().iter().any(is_earlier_mark) => Some("metadata."),
        _ => None,
    };
    let has_field = |field| detail.fields.iter().any(|changed| changed.starts_with(field));
    ensure!(!is_readable || expected.is_none_or(has_field), "{:?} changed {:?}", detail.write, detail.fields);
    for t in Lang::ALL.map(T) {
        let Headline { lead, rest, .. } = words::summary(t, changes).ok_or("no headline")?;
        let name = &detail.write.target.name;
        for text in [lead, rest, words::stored(t, detail), words::headline(t, detail).replace(name, "")] {
            ensure!(
                !text.contains("changes.") && (!text.contains('{') || name.contains('{')),
                "incomplete: {text}"
            );
        }
    }
    Ok(())
}
