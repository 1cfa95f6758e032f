//! `etcdscope inspect --export`: writes one file for each object, and reports what differs from the stored objects.
//!
//! `kubectl apply -f DIR` reads the files in the order of their names, so each name starts with a number.

use super::summary::text;
use super::{Options, Output};
use crate::snapshot_file::{Failure, now};
use backup::{Form, Manifest, Objects, State};
use i18n::{Lang, Msg, T};
use protocol::backup::{APPLY_COMMAND, ExportReport, Identity, Note, Omission, ValueError};
use protocol::text::printable;
use relay::private_file::{self, Existing};
use serde::Serialize;
use std::io::{self, ErrorKind, Write};
use std::path::Path;

/// The most characters of a file name between its number and its extension.
const MAX_NAME: usize = 200;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Report {
    written: u64,
    left_out: Vec<Reason<Omission>>,
    notes: Vec<Reason<Note>>,
    failures: Vec<Failed>,
    foreign_keys: u64,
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
pub(super) fn check_directory(directory: &Path) -> Result<(), Failure> {
    let reason = match directory.read_dir().map(|mut entries| entries.next()) {
        _ if directory == "-" => "it needs the name of a directory".to_owned(),
        Ok(None) => return Ok(()),
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
        Ok(Some(_)) => "it is not empty; name a new directory".to_owned(),
        Err(error) => error.to_string(),
    };
    Err(Failure::Input(format!("--export {}: {reason}", directory.display())))
}

pub(super) fn run(
    options: &Options,
    state: &State,
    objects: &Objects,
    directory: &Path,
) -> Result<Output, Failure> {
    let form = if options.as_stored { Form::AsStored } else { Form::Applicable };
    let (mut number, digits) = (0, objects.entries.len().to_string().len());
    let mut write = |Manifest { object, yaml }| {
        number += 1;
        let path = directory.join(format!("{number:0digits$}-{}.yaml", file_name(&object)));
        create(directory, &path, &yaml).map_err(|e| format!("{}: {e}", path.display()))
    };
    let result = now(backup::export(state, objects, form, &mut write)).map_err(Failure::Input)?;
    let report = Report {
        written: result.written,
        left_out: result.left_out.iter().map(reason).collect(),
        notes: result.notes.iter().map(reason).collect(),
        failures: result.failures.iter().map(Failed::from).collect(),
        foreign_keys: result.foreign_keys,
    };
    let shortfall = match (result.failures.len(), result.written) {
        (0, 0) => Some("nothing was exported, because every selected object was left out".to_owned()),
        (0, _) => None,
        (failed, _) => Some(format!("the export is incomplete: {failed} of the values cannot be read")),
    };
    Ok(Output { text: options.format(&report, |_| sentences(&result, form, directory)), shortfall })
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
fn create(directory: &Path, path: &Path, text: &str) -> io::Result<()> {
    std::fs::create_dir_all(directory)?;
    #[cfg(unix)]
    std::fs::set_permissions(directory, std::os::unix::fs::PermissionsExt::from_mode(0o700))?;
    private_file::open(path, Existing::Refuse)?.write_all(text.as_bytes())
}

fn sentences(report: &ExportReport, form: Form, directory: &Path) -> String {
    let (t, directory) = (T(Lang::En), directory.display().to_string());
    let objects = if report.written == 1 { "object" } else { "objects" };
    let mut text = match report.failures.len() {
        0 => String::new(),
        n => format!(
            "The export is incomplete: {n} of the values cannot be read. They are listed at the end.\n"
        ),
    };
    if report.failures.iter().any(|failure| matches!(failure.error, ValueError::NoConfiguration(_))) {
        text += "To decrypt them, add --encryption-config FILE, and name a new directory.\n";
    }
    text += &match (report.written, form) {
        (0, _) => String::new(),
        (n, Form::AsStored) => format!("Wrote {n} {objects} to {directory}, as stored.\n"),
        (n, Form::Applicable) => format!(
            "Wrote {n} {objects} to {directory}. Each file names the fields that were removed, such as the status \
             and the UID.\nTo restore what is in the directory, run:\n\n    {APPLY_COMMAND} {}\n",
            shell::quoted(&directory)
        ),
    };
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
