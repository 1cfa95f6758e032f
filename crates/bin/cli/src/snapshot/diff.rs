//! `etcdscope inspect --compare`: the objects that differ between two snapshots, or two revisions of one.

use super::summary::text;
use super::{Options, Output, export};
use crate::output::report;
use crate::snapshot_file::{Failure, SnapshotFile, now};
use backup::{Objects, Secrets, Selection, State};
use i18n::{Lang, T, msg};
use inspect::snapshot::Decrypter;
use protocol::backup::{Change, ChangeKind, ComparisonSummary, Totals};
use protocol::explanation::{Diff, LineKind};
use protocol::text::printable;
use serde::Serialize;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Comparison<'a> {
    from: Side<'a>,
    to: Side<'a>,
    different_clusters: bool,
    #[serde(flatten)]
    totals: Totals,
    folded: u64,
    changes: Vec<Item>,
}

#[derive(Serialize)]
struct Side<'a> {
    file: &'a str,
    revision: i64,
}

#[derive(Serialize)]
struct Item {
    key: String,
    change: &'static str,
    revision: Option<i64>,
    fields: Vec<String>,
    diff: Vec<String>,
    error: Option<String>,
}

pub(super) fn run(
    options: &Options,
    files: [&SnapshotFile; 2],
    decrypter: &Decrypter,
) -> Result<Output, Failure> {
    let mut sides = [
        (&files[0].name, files[0].state(options.revision, decrypter)?),
        (&files[1].name, files[1].state(options.compare_revision, decrypter)?),
    ];
    sides.sort_by_key(|(_, state)| state.revision);
    let secrets = if options.show_secrets { Secrets::Shown } else { Secrets::Hidden };
    let (mut changes, [(_, old), (_, new)]) = (Vec::new(), &sides);
    let selection = options.selection(&[old, new])?;
    if [old, new].iter().all(|state| state.entries(&selection).next().is_none()) {
        return Err(Failure::Data("no key matches in either state".into()));
    }
    let summary = now(backup::compare([old, new], &selection, secrets, &mut |change| changes.push(change)));
    if summary.are_different_clusters {
        report(&format!("warning: {}", T(Lang::En).s(msg::BACKUP_OTHER_CLUSTER)));
    }
    if let Some(directory) = &options.export {
        return export::run(options, old, &deleted([old, new], &selection, &changes)?, directory);
    }
    let [from, to] = sides.each_ref().map(|(file, state)| Side { file, revision: state.revision });
    let is_table = options.format.is_none_or(|format| format == super::Format::Table);
    let comparison = Comparison {
        from,
        to,
        different_clusters: summary.are_different_clusters,
        totals: summary.totals,
        folded: summary.folded,
        changes: if is_table { Vec::new() } else { changes.iter().map(item).collect() },
    };
    let unreadable = summary.totals.unreadable;
    Ok(Output {
        text: options.format(&comparison, |comparison| lines(comparison, &summary, &changes)),
        shortfall: (unreadable > 0).then(|| {
            format!("the comparison is incomplete: {unreadable} of the values that differ cannot be read")
        }),
    })
}

/// Returns the deleted objects as they were in the earlier state.
fn deleted<'a>(
    [old, new]: [&State<'a>; 2],
    selection: &Selection,
    changes: &'a [Change],
) -> Result<Objects<'a>, Failure> {
    let mut objects = Objects::default();
    for Change { object, kind, .. } in changes {
        match kind {
            ChangeKind::Deleted => objects.entries.extend(old.find(&object.key)),
            ChangeKind::Changed(fields) if fields.is_recreated => objects.existing_again.push(&object.key),
            _ => {}
        }
    }
    let is_gone = |key| new.find(key).is_none_or(|entry| entry.live().is_none());
    objects.note_foreign(old, selection, |entry| entry.live().is_some() && is_gone(entry.history.key));
    if objects.is_empty() { Err(Failure::Data("no selected object was deleted".into())) } else { Ok(objects) }
}

fn item(change: &Change) -> Item {
    let (mut fields, mut diff, mut error) = (Vec::new(), Vec::new(), None);
    match &change.kind {
        ChangeKind::Changed(changed) => (fields, diff) = (changed.paths.clone(), diff_lines(&changed.diff)),
        ChangeKind::Unreadable(reason) => error = Some(reason.to_string()),
        _ => {}
    }
    Item {
        key: text(&change.object.key),
        change: word(&change.kind),
        revision: change.revision,
        fields,
        diff,
        error,
    }
}

fn word(kind: &ChangeKind) -> &'static str {
    match kind {
        ChangeKind::Deleted => "deleted",
        ChangeKind::Added => "added",
        ChangeKind::Changed(fields) if fields.is_recreated => "recreated",
        ChangeKind::Changed(_) => "changed",
        ChangeKind::Rewritten(_) => "rewritten",
        ChangeKind::Unreadable(_) => "unreadable",
    }
}

fn diff_lines(diff: &Diff) -> Vec<String> {
    let sign = |kind| match kind {
        LineKind::Added => '+',
        LineKind::Removed => '-',
        LineKind::Folded => '~',
        LineKind::Context | LineKind::Invalid => ' ',
    };
    let lines = diff.lines.iter().map(|line| format!("{} {}", sign(line.kind), line.text));
    lines.chain((diff.omitted > 0).then(|| format!("  … and {} more lines", diff.omitted))).collect()
}

fn lines(
    Comparison { from, to, .. }: &Comparison,
    summary: &ComparisonSummary,
    changes: &[Change],
) -> String {
    let t = T(Lang::En);
    let [outcome, rest] = i18n::backup::comparison(t, summary);
    let mut lines = vec![
        format!(
            "From {} at revision {} to {} at revision {}:",
            from.file, from.revision, to.file, to.revision
        ),
        t.join(&[&outcome, &rest]),
    ];
    lines.extend((!changes.is_empty()).then(String::new));
    for change in changes {
        let revision = change.revision.map_or("revision unknown".to_owned(), |n| format!("revision {n}"));
        lines.push(format!("{:<10} {} ({revision})", word(&change.kind), change.object));
        let details = match &change.kind {
            ChangeKind::Changed(fields) => diff_lines(&fields.diff),
            ChangeKind::Rewritten(_) | ChangeKind::Unreadable(_) => vec![i18n::backup::change(t, change)],
            ChangeKind::Deleted | ChangeKind::Added => Vec::new(),
        };
        lines.extend(details.iter().map(|line| format!("{:11}{line}", "")));
    }
    if changes.iter().any(|change| matches!(&change.kind, ChangeKind::Changed(fields) if fields.is_masked)) {
        lines.extend([
            String::new(),
            "The values of Secrets are hidden; --show-secrets shows them.".to_owned(),
        ]);
    }
    lines.iter().map(|line| printable(line) + "\n").collect()
}
