//! `etcdscope snapshot verify`: one verdict on a backup, with an exit status for a scheduled job.

use super::export::Failed;
use super::status::text;
use super::{Input, Printer, table};
use crate::output::print;
use crate::progress;
use crate::snapshot_file::{self, Failure, SALVAGE_HINT, SnapshotFile, now};
use i18n::{Lang, T, verification};
use protocol::text::printable;
use protocol::verification::{Damage, Passed, Unchecked, Verdict, Verification};
use serde::Serialize;

const HELP: &str = "\
It checks the SHA-256, the tree of pages, and whether every live object can be decrypted, decoded and converted.

Exit status:
  0  good
  1  damaged: a check has failed, or the file is empty, truncated or unrecognizable
  2  a usage error, or the file is missing, or is of a known other format such as tar
  3  not fully checked: the file has no SHA-256, or some values need other keys or a KMS plugin

Example, for cron. Treat every status other than 0 as a reason to look:
  etcdscope snapshot verify /backup/etcd.db --encryption-config enc.yaml --quiet";

/// The most objects that the table names for one finding.
const MAX_NAMED: usize = 20;

#[derive(clap::Args)]
#[command(after_help = HELP)]
pub struct Options {
    #[command(flatten)]
    input: Input,
    #[command(flatten)]
    printer: Printer,
    /// Print nothing if the backup is good
    #[arg(short, long)]
    quiet: bool,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Report<'a> {
    file: &'a str,
    verdict: Verdict,
    failed: Vec<Finding>,
    not_checked: Vec<Finding>,
    /// `None` if the file cannot be opened.
    passed: Option<Counts>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Counts {
    revision: i64,
    objects: u64,
    decrypted: u64,
    foreign_keys: u64,
    removed: Vec<Failed>,
    kubernetes: Option<String>,
}

#[derive(Serialize)]
struct Finding {
    reason: &'static str,
    message: String,
    values: Vec<Failed>,
}

pub fn run(Options { input, printer, quiet }: &Options) -> Result<i32, String> {
    let decrypter = snapshot_file::decrypter(input.encryption_config.as_deref())?;
    let mut hint = None;
    let (name, verification) = match SnapshotFile::read(&input.file) {
        Ok(file) => {
            progress::show_now("Checking every value");
            (file.name, backup::verify(&file.backup, &now(backup::census(&file.backup, &decrypter))))
        }
        Err(Failure::Unreadable { name, error, has_pages }) => {
            hint = has_pages.then_some(SALVAGE_HINT);
            (name, Verification::unreadable(error))
        }
        Err(failure) => return Err(failure.into()),
    };
    let report = Report {
        file: &name,
        verdict: verification.verdict(),
        failed: verification.damage.iter().map(failed).collect(),
        not_checked: verification.unchecked.iter().map(not_checked).collect(),
        passed: verification.passed.as_ref().map(counts),
    };
    if verification.unchecked.iter().any(|own| matches!(own, Unchecked::NoConfiguration(_))) {
        hint = Some("To check the encrypted values, add --encryption-config FILE");
    }
    let is_silent = *quiet && report.verdict == Verdict::Good;
    print(&if is_silent {
        String::new()
    } else {
        printer.format(&report, |report| sentences(report, verification.passed.as_ref(), hint))
    })?;
    Ok(match report.verdict {
        Verdict::Good => 0,
        Verdict::Damaged => 1,
        Verdict::NotFullyChecked => 3,
    })
}

fn counts(passed: &Passed) -> Counts {
    let Passed { revision, objects, decrypted, foreign_keys, ref removed, release, .. } = *passed;
    let removed = removed.iter().flat_map(|(kind, objects)| {
        objects.iter().map(|object| Failed { key: text(&object.key), error: kind.to_string() })
    });
    let kubernetes = release.map(|guess| guess.to_string());
    Counts { revision, objects, decrypted, foreign_keys, removed: removed.collect(), kubernetes }
}

fn failed(damage: &Damage) -> Finding {
    let (reason, values) = match damage {
        Damage::Unreadable(_) => ("unreadable", &[][..]),
        Damage::Checksum => ("checksum", &[][..]),
        Damage::StrayBytes(_) => ("strayBytes", &[][..]),
        Damage::MetaPage(_) => ("metaPage", &[][..]),
        Damage::Freelist(_) => ("freelist", &[][..]),
        Damage::Rows(_) => ("rows", &[][..]),
        Damage::Values(failures) => ("values", &failures[..]),
    };
    let message = verification::damage(T(Lang::En), damage);
    Finding { reason, message, values: values.iter().map(Failed::from).collect() }
}

fn not_checked(unchecked: &Unchecked) -> Finding {
    let (reason, values) = match unchecked {
        Unchecked::NoChecksum => ("noChecksum", &[][..]),
        Unchecked::ZeroedPages { .. } => ("zeroedPages", &[][..]),
        Unchecked::NoConfiguration(_) => ("noConfiguration", &[][..]),
        Unchecked::MissingKey { .. } => ("missingKey", &[][..]),
        Unchecked::WrongKey { .. } => ("wrongKey", &[][..]),
        Unchecked::Empty => ("empty", &[][..]),
        Unchecked::Kms(_) => ("kms", &[][..]),
        Unchecked::NotModelled(failures) => ("notModelled", &failures[..]),
        Unchecked::CorruptAlarm => ("corruptAlarm", &[][..]),
    };
    let message = verification::unchecked(T(Lang::En), unchecked);
    Finding { reason, message, values: values.iter().map(Failed::from).collect() }
}

fn sentences(report: &Report, passed: Option<&Passed>, hint: Option<&str>) -> String {
    let t = T(Lang::En);
    let finding = |Finding { message, values, .. }: &Finding| {
        let rows = values.iter().take(MAX_NAMED).map(|value| [value.key.clone(), value.error.clone()]);
        let mut lines = vec![printable(message)];
        lines.extend(table::align(rows).lines().map(|line| format!("  {line}")));
        if let Some(more @ 1..) = values.len().checked_sub(MAX_NAMED) {
            lines.push(format!("  … and {more} more; -o json names all"));
        }
        lines
    };
    let section = |title: &str, lines: Vec<String>| match lines.is_empty() {
        true => String::new(),
        false => format!("\n{title}:\n  {}\n", lines.join("\n  ")),
    };
    let passed = passed.into_iter().flat_map(|passed| verification::passed(t, passed));
    [
        format!("{}: {}\n", printable(report.file), verification::verdict(t, report.verdict).1),
        section("Failed", report.failed.iter().flat_map(finding).collect()),
        section("Not checked", report.not_checked.iter().flat_map(finding).collect()),
        section("Details", passed.map(|sentence| printable(&sentence)).collect()),
        hint.map(|hint| format!("\n{hint}.\n")).unwrap_or_default(),
    ]
    .concat()
}
