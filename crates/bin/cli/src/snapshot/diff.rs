//! `etcdscope snapshot diff`: the objects that differ between two snapshots, or two revisions of one.

use super::select::Select;
use super::status::text;
use super::{Format, Input, Output, Printer};
use crate::output::report;
use crate::snapshot_file::{Failure, SnapshotFile, now};
use backup::{Objects, Secrets, Selection, State};
use i18n::{Lang, T, msg};
use protocol::backup::{Change, ChangeKind, ComparisonSummary, Totals};
use protocol::explanation::{Diff, LineKind};
use protocol::text::printable;
use serde::Serialize;
use std::path::Path;

const HELP: &str = "\
Examples:
  etcdscope snapshot diff monday.db tuesday.db -n shop
  etcdscope snapshot diff monday.db tuesday.db deployment web -n shop
  etcdscope snapshot diff tuesday.db --revision 500

The exit status is 0 if no object differs, 1 if some do, and 2 if the comparison is incomplete or has failed. Events, \
Leases and other routine records count only if you name their type. To get the deleted objects back, use \
`etcdscope snapshot export monday.db --missing-from tuesday.db`.";

#[derive(clap::Args)]
#[command(after_help = HELP)]
pub struct Options {
    #[command(flatten)]
    input: Input,
    /// The later snapshot. With --revision, the default is FILE itself
    #[arg(required_unless_present = "revision")]
    later: Option<String>,
    #[command(flatten)]
    select: Select,
    /// Compare from this revision of FILE instead of its latest
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(i64).range(1..))]
    revision: Option<i64>,
    /// Compare to this revision of the later snapshot instead of its latest
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(i64).range(1..))]
    to_revision: Option<i64>,
    /// Show the values of changed Secrets
    #[arg(long)]
    show_secrets: bool,
    #[command(flatten)]
    printer: Printer,
}

/// The second state of a comparison.
#[derive(Clone)]
pub struct Other {
    /// `None` for the first file.
    pub file: Option<String>,
    /// `None` for the latest.
    pub revision: Option<i64>,
    /// Whether it counts as the earlier state if its revision is lower.
    pub can_be_earlier: bool,
}

/// Two states, the earlier first, and how the selected objects differ.
pub struct Compared<'a> {
    names: [&'a str; 2],
    pub states: [&'a State<'a>; 2],
    selection: Selection,
    summary: ComparisonSummary,
    changes: Vec<Change>,
}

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

pub fn run(options: &Options) -> Result<Output, Failure> {
    let (mut file, mut select) = (options.later.clone(), options.select.clone());
    // Where the later file is optional, a word that names no file starts the selection.
    let is_type = |word: &mut String| options.revision.is_some() && word != "-" && !Path::new(word).exists();
    select.words.splice(..0, file.take_if(is_type));
    let other = Other { file, revision: options.to_revision, can_be_earlier: false };
    show(&options.input, options.revision, &other, &select, options.show_secrets, &options.printer)
}

/// Compares a revision of a file with another state, and formats the changes.
pub fn show(
    input: &Input,
    revision: Option<i64>,
    other: &Other,
    select: &Select,
    shows_secrets: bool,
    printer: &Printer,
) -> Result<Output, Failure> {
    let secrets = if shows_secrets { Secrets::Shown } else { Secrets::Hidden };
    compare(
        input,
        revision,
        other,
        select,
        secrets,
        |Compared { names, states, summary, changes, .. }| {
            let [from, to] = [0, 1].map(|side| Side { file: names[side], revision: states[side].revision });
            let comparison = Comparison {
                from,
                to,
                different_clusters: summary.are_different_clusters,
                totals: summary.totals,
                folded: summary.folded,
                changes: if printer.output == Format::Table {
                    Vec::new()
                } else {
                    changes.iter().map(item).collect()
                },
            };
            let unreadable = summary.totals.unreadable;
            Ok(Output {
                text: printer.format(&comparison, |comparison| lines(comparison, summary, changes)),
                shortfall: (unreadable > 0).then(|| {
                    format!(
                        "the comparison is incomplete: {unreadable} of the values that differ cannot be read"
                    )
                }),
                differs: !changes.is_empty(),
                ..Output::default()
            })
        },
    )
}

/// Opens both states, and passes their differences to `finish`.
pub fn compare(
    input: &Input,
    revision: Option<i64>,
    other: &Other,
    select: &Select,
    secrets: Secrets,
    finish: impl FnOnce(&Compared) -> Result<Output, Failure>,
) -> Result<Output, Failure> {
    if input.file == "-" && other.file.as_deref() == Some("-") {
        return Err(Failure::Input("only one of the two files can be standard input".into()));
    }
    let (first, decrypter) = input.open(false)?;
    let second = other.file.as_deref().map(SnapshotFile::open).transpose()?;
    let second = second.as_ref().unwrap_or(&first);
    let mut sides = [
        (&first.name[..], first.state(revision, &decrypter)?),
        (&second.name[..], second.state(other.revision, &decrypter)?),
    ];
    if other.can_be_earlier {
        sides.sort_by_key(|(_, state)| state.revision);
    }
    if sides[1].1.revision < sides[0].1.revision {
        report("warning: the later state has the lower revision; unless the cluster was restored, swap them");
    }
    let (names, states) = (sides.each_ref().map(|(name, _)| *name), sides.each_ref().map(|(_, state)| state));
    let (selection, mut changes) = (select.resolve(&states)?, Vec::new());
    if states.iter().all(|state| state.entries(&selection).next().is_none()) {
        return Err(Failure::Data("no key matches in either state".into()));
    }
    let summary = now(backup::compare(states, &selection, secrets, &mut |change| changes.push(change)));
    if summary.are_different_clusters {
        report(&format!("warning: {}", T(Lang::En).s(msg::BACKUP_OTHER_CLUSTER)));
    }
    let output = finish(&Compared { names, states, selection, summary, changes })?;
    Ok(Output { flaws: first.flaws.or(second.flaws), ..output })
}

/// Returns the deleted objects as they were in the earlier state.
pub fn deleted<'a>(
    Compared { states: [old, new], selection, changes, .. }: &'a Compared,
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
