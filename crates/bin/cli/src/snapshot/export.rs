//! `etcdscope snapshot export`: writes one file for each object, and reports what differs from the stored objects.
//!
//! `kubectl apply -f DIR` reads the files in the order of their names, so each name starts with a number.

use super::diff::{self, Other};
use super::select::{Select, nothing_found};
use super::status::text;
use super::{Input, Output, Printer, Reading};
use crate::output::report;
use crate::snapshot_file::{Failure, Missing, now};
use backup::{Form, Manifest, Objects, Secrets, State};
use i18n::{Lang, Msg, T};
use protocol::backup::{APPLY_COMMAND, ExportReport, Identity, Note, Omission, ReleaseGuess, ValueError};
use protocol::text::printable;
use relay::private_file::{self, Existing};
use serde::Serialize;
use std::collections::BTreeSet;
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

/// The most characters of a file name between its number and its extension.
const MAX_NAME: usize = 200;
/// The subdirectory for salvaged objects that may be stale. kubectl does not read it without `--recursive`.
const UNCERTAIN: &str = "uncertain";
/// The name and the text of the file that exists until the last object is written. kubectl rejects it, and names it.
const MARKER: [&str; 2] = [
    "0-PARTIAL-EXPORT.yaml",
    "# This export was interrupted, or is still running. Objects are missing, and the last file may be cut short.\n\
     # Delete the directory, and export again.\napiVersion: v1\nkind: ThisExportIsPartial\n",
];

const EXAMPLES: &str = "\
Examples:
  # Restore a namespace from a backup that was taken before its deletion
  etcdscope snapshot export backup.db -n shop --dir shop --encryption-config enc.yaml
  kubectl apply --server-side --field-manager=restore -f shop

  # Restore what was deleted minutes before the snapshot, or between two snapshots
  etcdscope snapshot export now.db -n shop --deleted --dir shop
  etcdscope snapshot export monday.db --missing-from tuesday.db --dir deleted

  # Get what is left of a damaged file
  etcdscope snapshot export damaged.db --salvage --dir rescued

Each object loses its status and its UID, and what Kubernetes creates again is left out. The report says what.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[command(flatten)]
    pub input: Input,
    /// A new or empty directory, which gets one file for each object
    #[arg(long, value_name = "DIR")]
    pub dir: PathBuf,
    #[command(flatten)]
    pub select: Select,
    #[command(flatten)]
    pub reading: Reading,
    /// Only the objects that this later snapshot no longer has
    #[arg(long, value_name = "FILE", conflicts_with_all = ["deleted", "salvage"])]
    pub missing_from: Option<String>,
    /// Takes the place of `missing_from` for `inspect --compare`.
    #[arg(skip)]
    pub other: Option<Other>,
    /// Write every selected value with all its fields, to read rather than to apply
    #[arg(long)]
    pub as_stored: bool,
    #[command(flatten)]
    pub printer: Printer,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Report {
    written: u64,
    left_out: Vec<Reason<Omission>>,
    notes: Vec<Reason<Note>>,
    failures: Vec<Failed>,
    foreign_keys: u64,
    /// With `--salvage`, the keys among the `written` that are in [`UNCERTAIN`].
    #[serde(skip_serializing_if = "Option::is_none")]
    uncertain: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    missing: Option<Missing>,
}

#[derive(Serialize)]
struct Reason<R> {
    reason: R,
    keys: Vec<String>,
}

/// A value that cannot be read.
#[derive(Serialize)]
pub struct Failed {
    pub key: String,
    pub error: String,
}

impl From<&protocol::backup::Failure> for Failed {
    fn from(failure: &protocol::backup::Failure) -> Failed {
        Failed { key: text(&failure.object.key), error: failure.error.to_string() }
    }
}

/// Fails unless the directory is missing or empty. Other files in it would be applied with the export.
fn check_directory(directory: &Path) -> Result<(), Failure> {
    let reason = match directory.read_dir().map(|mut entries| entries.next()) {
        _ if directory == "-" => "it needs the name of a directory".to_owned(),
        Ok(None) => return Ok(()),
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
        Ok(Some(_)) => "it is not empty; name a new directory".to_owned(),
        Err(error) => error.to_string(),
    };
    Err(Failure::Input(format!("cannot export to {}: {reason}", directory.display())))
}

pub fn run(options: &Options) -> Result<Output, Failure> {
    let Options { input, select, reading: Reading { revision, deleted, salvage }, .. } = options;
    check_directory(&options.dir)?;
    let later = |file: &String| Other { file: Some(file.clone()), revision: None, can_be_earlier: false };
    if let Some(other) = options.missing_from.as_ref().map(later).or(options.other.clone()) {
        return diff::compare(input, *revision, &other, select, Secrets::Hidden, |compared| {
            write_all(options, compared.states[0], &diff::deleted(compared)?)
        });
    }
    let (file, decrypter) = input.open(*salvage)?;
    let state = file.state(*revision, &decrypter)?;
    let selection = select.resolve(&[&state])?;
    if !selection.names.is_empty() || !selection.keys.is_empty() {
        select.require(&state, &selection, *deleted)?;
    }
    let objects = Objects::selected(&state, &selection, *deleted);
    match (state.entries(&selection).count() - objects.entries.len(), deleted) {
        (others, _) if objects.is_empty() => {
            return Err(Failure::Data(nothing_found(&state, *deleted, others)));
        }
        (0, _) => {}
        (others, false) => report(&format!("{others} of the matching keys had been deleted; see --deleted")),
        (others, true) if *salvage => {
            report(&format!("{others} of the matching keys are not known to be deleted"))
        }
        // The snapshot may be from the middle of a namespace's deletion.
        (others, true) => report(&format!(
            "{others} of the matching keys were not deleted, or not yet; --revision exports an earlier state"
        )),
    }
    Ok(Output { flaws: file.flaws, ..write_all(options, &state, &objects)? })
}

fn write_all(options: &Options, state: &State, objects: &Objects) -> Result<Output, Failure> {
    let (form, directory) = (if options.as_stored { Form::AsStored } else { Form::Applicable }, &options.dir);
    let doubtful = objects.entries.iter().filter(|entry| state.is_uncertain(entry));
    let (doubtful, mut uncertain) =
        (BTreeSet::from_iter(doubtful.map(|entry| entry.history.key)), Vec::new());
    let (mut number, digits) = (0, objects.entries.len().to_string().len());
    let mut write = |Manifest { object, yaml }| {
        if number == 0 {
            create(directory, MARKER[0], MARKER[1])?;
        }
        number += 1;
        let name = format!("{number:0digits$}-{}.yaml", file_name(&object));
        let is_uncertain = doubtful.contains(&object.key[..]);
        uncertain.extend(is_uncertain.then_some(object));
        create(&if is_uncertain { directory.join(UNCERTAIN) } else { directory.clone() }, &name, &yaml)
    };
    let marker = directory.join(MARKER[0]);
    let partial = |error| match marker.exists() {
        true => Failure::Input(format!("{error}; the export in {} is partial", directory.display())),
        false => Failure::Input(error),
    };
    let result = now(backup::export(state, objects, form, &mut write)).map_err(partial)?;
    if result.written > 0 {
        std::fs::remove_file(&marker).map_err(|e| Failure::Input(format!("{}: {e}", marker.display())))?;
    }
    let report = Report {
        written: result.written,
        left_out: result.left_out.iter().map(reason).collect(),
        notes: result.notes.iter().map(reason).collect(),
        failures: result.failures.iter().map(Failed::from).collect(),
        missing: Missing::of(state),
        foreign_keys: result.foreign_keys,
        uncertain: options
            .reading
            .salvage
            .then(|| uncertain.iter().map(|object| text(&object.key)).collect()),
    };
    let shortfall = match (result.failures.len(), result.written) {
        (0, 0) => Some("nothing was exported, because every selected object was left out".to_owned()),
        (0, _) => None,
        (failed, _) => Some(format!("the export is incomplete: {failed} of the values cannot be read")),
    };
    let text = options.printer.format(&report, |_| sentences(&result, &uncertain, form, directory));
    let can_be_written = result
        .left_out
        .iter()
        .any(|(reason, _)| !matches!(reason, Omission::Removed | Omission::ExistsAgain));
    let is_earlier = |guess: ReleaseGuess| guess.last.is_some();
    let hint = match result.written {
        0 => can_be_written.then(|| "to write objects that are left out, add --as-stored".to_owned()),
        _ if form == Form::Applicable && now(state.release()).is_some_and(is_earlier) => Some(
            "a later Kubernetes can reject what this one accepted; to find out first, apply with --dry-run=server".to_owned(),
        ),
        _ => None,
    };
    Ok(Output { text, shortfall, hint, ..Output::default() })
}

fn reason<R: Copy>((reason, objects): &(R, Vec<Identity>)) -> Reason<R> {
    Reason { reason: *reason, keys: objects.iter().map(|object| text(&object.key)).collect() }
}

/// Names a file after an object, with characters that are safe in a path on every system.
fn file_name(object: &Identity) -> String {
    let parts =
        [&object.resource, &object.namespace, &object.name].into_iter().filter(|part| !part.is_empty());
    let safe = |c: char| if c.is_ascii_alphanumeric() || matches!(c, '.' | '-') { c } else { '_' };
    parts.map(String::as_str).collect::<Vec<_>>().join("_").chars().map(safe).take(MAX_NAME).collect()
}

/// Writes a new file, and its directory if that is missing. Only their owner can read them.
fn create(directory: &Path, name: &str, text: &str) -> Result<(), String> {
    let path = directory.join(name);
    let write = || -> io::Result<()> {
        std::fs::create_dir_all(directory)?;
        #[cfg(unix)]
        std::fs::set_permissions(directory, std::os::unix::fs::PermissionsExt::from_mode(0o700))?;
        private_file::open(&path, Existing::Refuse)?.write_all(text.as_bytes())
    };
    write().map_err(|e| format!("{}: {e}", path.display()))
}

fn sentences(report: &ExportReport, uncertain: &[Identity], form: Form, directory: &Path) -> String {
    let (t, doubtful) = (T(Lang::En), directory.join(UNCERTAIN).display().to_string());
    let (directory, certain) = (directory.display().to_string(), report.written - uncertain.len() as u64);
    let objects = if certain == 1 { "object" } else { "objects" };
    let mut text = match report.failures.len() {
        0 => String::new(),
        n => format!(
            "The export is incomplete: {n} of the values cannot be read. They are listed at the end.\n"
        ),
    };
    if report.failures.iter().any(|failure| matches!(failure.error, ValueError::NoConfiguration(_))) {
        text += "To decrypt them, add --encryption-config FILE, and name a new directory.\n";
    }
    text += &match (certain, form) {
        (0, _) => String::new(),
        (n, Form::AsStored) => format!("Wrote {n} {objects} to {directory}, as stored.\n"),
        (n, Form::Applicable) => format!(
            "Wrote {n} {objects} to {directory}. Each file names the fields that were removed, such as the status \
             and the UID.\nTo restore what is in the directory, run:\n\n    {APPLY_COMMAND} {}\n",
            shell::quoted(&directory)
        ),
    };
    if !uncertain.is_empty() {
        text += &format!(
            "\nWrote these to {doubtful}, because they may be stale, deleted or damaged. Review each before you \
             apply it:\n    {}\n",
            printable(&i18n::backup::objects(uncertain))
        );
    }
    let paragraph = |message: Msg, objects: &[Identity]| {
        format!("\n{}\n    {}\n", t.s(message), printable(&i18n::backup::objects(objects)))
    };
    text.extend(report.notes.iter().map(|(note, objects)| paragraph(i18n::backup::note(*note), objects)));
    text.extend(
        report.left_out.iter().map(|(reason, objects)| paragraph(i18n::backup::omission(*reason), objects)),
    );
    text.extend(i18n::backup::skipped(t, report).map(|sentence| format!("\n{sentence}\n")));
    let failures = report.failures.iter().map(Failed::from).map(|failed| [failed.key, failed.error]);
    (text + &super::table::section(["NOT EXPORTED", "ERROR"], failures, 0)).trim_start().to_owned()
}
