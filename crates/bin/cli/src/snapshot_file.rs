//! Opens the snapshot and the EncryptionConfiguration that a command line names.

use crate::output::report;
use crate::progress;
use crate::source::{self, Source};
use backup::{Backup, OpenError, State};
use futures::FutureExt;
use inspect::snapshot::{Decrypter, LookupError, Salvage};
use protocol::snapshot::Checksum;
use std::ops::RangeInclusive;

/// What to do about a file whose pages cannot be read.
pub const SALVAGE_HINT: &str =
    "To get what is left of it, use `etcdscope snapshot list` or `export` with --salvage";
const WRONG_CHECKSUM: &str = "the SHA-256 checksum does not match";
/// The size of the two meta pages, in bytes. A file that has no more cannot have a row.
const MIN_SIZE: u64 = 8192;
/// The most damaged pages, ranges of revisions or keys that are named.
const MAX_NAMED: usize = 10;

/// Why a command failed.
pub enum Failure {
    /// A file cannot be read or written, or the arguments or the configuration are invalid.
    Input(String),
    /// The file is something other than an etcd database, and need not be damaged.
    OtherFormat(String),
    /// The file is damaged, truncated, empty or unrecognizable. Some of its rows may remain if it `has_pages`.
    Unreadable { name: String, error: String, has_pages: bool },
    /// The database does not have what was requested.
    Data(String),
}

impl From<Failure> for String {
    fn from(failure: Failure) -> String {
        match failure {
            Failure::Input(message) | Failure::OtherFormat(message) | Failure::Data(message) => message,
            Failure::Unreadable { name, error, has_pages: true } => {
                format!("{name}: {error}\n{SALVAGE_HINT}")
            }
            Failure::Unreadable { name, error, .. } => format!("{name}: {error}"),
        }
    }
}

/// The damage of an open file that can make a result wrong.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Flaws {
    pub has_wrong_checksum: bool,
    /// Whether some rows are so damaged that their keys are unknown.
    pub has_keyless_rows: bool,
    /// Whether a page is invalid, missing or zeroed, or stray bytes follow the last.
    pub has_other_damage: bool,
}

impl Flaws {
    /// Returns the flaws of either of two files.
    pub fn or(self, other: Flaws) -> Flaws {
        Flaws {
            has_wrong_checksum: self.has_wrong_checksum || other.has_wrong_checksum,
            has_keyless_rows: self.has_keyless_rows || other.has_keyless_rows,
            has_other_damage: self.has_other_damage || other.has_other_damage,
        }
    }
}

/// Returns the result of work on files, which never waits.
pub fn now<T>(work: impl Future<Output = T>) -> T {
    work.now_or_never().expect("a file is read synchronously")
}

/// An open snapshot.
pub struct SnapshotFile {
    /// What messages call it.
    pub name: String,
    pub backup: Backup,
    pub flaws: Flaws,
}

impl SnapshotFile {
    /// Opens a path, or standard input for `-`, and reports its flaws.
    pub fn open(path: &str) -> Result<SnapshotFile, Failure> {
        SnapshotFile::read(path).inspect(SnapshotFile::report_flaws)
    }

    /// Like [`SnapshotFile::open`], without the report.
    pub fn read(path: &str) -> Result<SnapshotFile, Failure> {
        let (name, source) = source(path, Source::open)?;
        SnapshotFile::scan(name, source)
    }

    /// Like [`SnapshotFile::open`], but reads what is left of a damaged file, and reports what is missing.
    pub fn salvage(path: &str) -> Result<SnapshotFile, Failure> {
        let (name, source) = source(path, Source::open_damaged)?;
        match SnapshotFile::scan(name.clone(), source.clone()) {
            Ok(file)
                if file.backup.snapshot.info.checksum == Checksum::Valid
                    && file.flaws == Flaws::default() =>
            {
                report(&format!(
                    "{name}: the SHA-256 matches and no page is damaged, so there is nothing to salvage"
                ));
                return Ok(file);
            }
            Ok(file) if file.flaws.has_wrong_checksum => report(&format!("{name}: {WRONG_CHECKSUM}")),
            Ok(_) | Err(Failure::Unreadable { .. }) => {}
            Err(failure) => return Err(failure),
        }
        progress::show_now("Searching every page");
        let size = source.size;
        let backup = now(Backup::salvage(Box::new(source), size)).map_err(|error| {
            match failure(&name, size, error) {
                Failure::Unreadable { error, .. } => {
                    Failure::Data(format!("{name}: no row is left in it; {error}"))
                }
                other => other,
            }
        })?;
        backup.snapshot.salvage.iter().for_each(|salvage| report(&format!("{name}: {}", missing(salvage))));
        Ok(SnapshotFile { name, backup, flaws: Flaws { has_other_damage: true, ..Flaws::default() } })
    }

    fn scan(name: String, source: Source) -> Result<SnapshotFile, Failure> {
        let (size, show) =
            (source.size, |percent| progress::show(|| format!("Reading the snapshot: {percent}%")));
        let opened = now(Backup::open(Box::new(source), size, show));
        progress::clear();
        let backup = opened.map_err(|error| failure(&name, size, error))?;
        let snapshot = &backup.snapshot;
        let flaws = Flaws {
            has_wrong_checksum: snapshot.info.checksum == Checksum::Mismatch,
            has_keyless_rows: snapshot.model.index().damaged_rows() > 0,
            has_other_damage: snapshot.stray_bytes > 0
                || snapshot.flaws.invalid_meta.is_some()
                || !snapshot.flaws.zeroed.is_empty(),
        };
        Ok(SnapshotFile { name, backup, flaws })
    }

    fn report_flaws(&self) {
        let (snapshot, rows) = (&self.backup.snapshot, self.backup.snapshot.model.index().damaged_rows());
        let and_more = |all: usize| if all > 1 { format!(", and {} more", all - 1) } else { String::new() };
        let (freelist, zeroed) = (&snapshot.flaws.freelist, &snapshot.flaws.zeroed);
        let messages = [
            freelist.first().map(|first| {
                format!(
                    "warning: the freelist fails etcdutl's integrity check: {first}{}",
                    and_more(freelist.len())
                )
            }),
            snapshot
                .flaws
                .invalid_meta
                .map(|page| format!("meta page {page} is invalid, so the last commit may be lost")),
            zeroed.first().map(|page| {
                format!(
                    "a value has only zeros in page {page}{}, which is probably damage; see --salvage",
                    and_more(zeroed.len())
                )
            }),
            (rows > 0)
                .then(|| format!("the keys of {rows} damaged rows are unknown, so objects can be missing")),
            (snapshot.stray_bytes > 0).then(|| {
                format!("the {} bytes after the database are not its SHA-256", snapshot.stray_bytes)
            }),
            self.flaws.has_wrong_checksum.then(|| WRONG_CHECKSUM.to_owned()),
        ];
        messages.iter().flatten().for_each(|message| report(&format!("{}: {message}", self.name)));
    }

    /// Returns the state at a revision, by default the latest.
    pub fn state<'a>(
        &'a self,
        revision: Option<i64>,
        decrypter: &'a Decrypter,
    ) -> Result<State<'a>, Failure> {
        let [first, last] = self.backup.snapshot.info.revisions;
        let range = match first == last {
            true => format!("the file has only revision {last}"),
            false => format!("the file has revisions {first} to {last}"),
        };
        let failure = |error: LookupError| Failure::Data(format!("{}: {error}; {range}", self.name));
        self.backup.state(revision, decrypter).map_err(failure)
    }
}

/// Opens the bytes of a path. Returns them with what messages call them.
fn source(path: &str, open: fn(&str) -> Result<Source, source::Error>) -> Result<(String, Source), Failure> {
    let path = match source::database_in(path) {
        Some(file) => {
            report(&format!(
                "reading {file}; the latest writes can be only in the write-ahead log, which is not read"
            ));
            file
        }
        None => path.to_owned(),
    };
    let name = if path == "-" { "standard input" } else { &path }.to_owned();
    match open(&path) {
        Ok(source) => Ok((name, source)),
        Err(error @ (source::Error::Damaged | source::Error::Corrupt | source::Error::Empty)) => {
            let has_pages = matches!(error, source::Error::Damaged);
            Err(Failure::Unreadable { name, error: error.to_string(), has_pages })
        }
        Err(error) => Err(Failure::Input(format!("{name}: {error}"))),
    }
}

fn failure(name: &str, size: u64, error: OpenError) -> Failure {
    match error {
        OpenError::Read(_) => Failure::Input(format!("{name}: {error}")),
        _ if !error.is_damage() => Failure::OtherFormat(format!("{name}: {error}")),
        OpenError::Invalid(_) => {
            Failure::Unreadable { name: name.into(), error: error.to_string(), has_pages: size > MIN_SIZE }
        }
    }
}

/// What a salvaged file lacks, for JSON and YAML.
#[derive(serde::Serialize)]
pub struct Missing {
    errors: Vec<String>,
    /// The first and the last of each range. The last is `None` if it is unknown.
    revisions: Vec<[Option<i64>; 2]>,
    keys: Vec<String>,
}

impl Missing {
    /// Returns `None` unless the state's file was salvaged.
    pub fn of(state: &State) -> Option<Missing> {
        let Salvage { errors, lost_revisions, torn_keys, .. } = state.backup.snapshot.salvage.as_ref()?;
        let ends =
            |range: &RangeInclusive<i64>| [range.start(), range.end()].map(|&n| (n < i64::MAX).then_some(n));
        Some(Missing {
            errors: errors.iter().map(ToString::to_string).collect(),
            revisions: lost_revisions.iter().map(ends).collect(),
            keys: torn_keys.iter().map(|key| String::from_utf8_lossy(key).into_owned()).collect(),
        })
    }
}

/// Says what a salvaged file lacks, in several lines.
fn missing(salvage: &Salvage) -> String {
    fn some(items: impl ExactSizeIterator<Item = String>, separator: &str) -> String {
        let more = items.len().saturating_sub(MAX_NAMED);
        let named = items.take(MAX_NAMED).chain((more > 0).then(|| format!("and {more} more")));
        Vec::from_iter(named).join(separator)
    }
    let range = |range: &RangeInclusive<i64>| match (*range.start(), *range.end()) {
        (..=1, i64::MAX) => "any".to_owned(),
        (first, i64::MAX) => format!("{first} and later"),
        (first, last) if first == last => first.to_string(),
        (first, last) => format!("{first} to {last}"),
    };
    let Salvage { errors, lost_revisions, torn_keys, invalid_rows, .. } = salvage;
    let torn = torn_keys.iter().map(|key| String::from_utf8_lossy(key).into_owned());
    let lines = [
        Some("salvaged what its pages still hold".to_owned()),
        (!errors.is_empty()).then(|| some(errors.iter().map(ToString::to_string), "\n")),
        (*invalid_rows > 0).then(|| format!("Rows that cannot be decoded: {invalid_rows}")),
        Some(match lost_revisions.is_empty() {
            true => "No revision is known to be missing.".to_owned(),
            false => format!(
                "Revisions that can be missing: {}\nAn object that one of them wrote or deleted is absent, uncertain, or \
                 in an earlier state.",
                some(lost_revisions.iter().map(range), ", ")
            ),
        }),
        (!torn_keys.is_empty()).then(|| format!("The newest value of these is lost: {}", some(torn, ", "))),
        Some("Pages have no checksums, so a changed value that still decodes goes unnoticed.".to_owned()),
    ];
    Vec::from_iter(lines.into_iter().flatten()).join("\n")
}

/// Reads an EncryptionConfiguration.
pub fn decrypter(path: Option<&str>) -> Result<Decrypter, Failure> {
    let Some(path) = path else { return Ok(Decrypter::default()) };
    let text = std::fs::read_to_string(path).map_err(|e| e.to_string());
    if text.as_ref().is_ok_and(|text| text.trim().is_empty()) {
        report(&format!("warning: {path} is empty, so nothing is decrypted"));
    }
    text.and_then(|text| Decrypter::new(&text)).map_err(|e| Failure::Input(format!("{path}: {e}")))
}
