//! Opens the snapshot and the EncryptionConfiguration that a command line names.

use crate::output::report;
use crate::progress;
use crate::source::{self, Source};
use backup::{Backup, OpenError, State};
use futures::FutureExt;
use inspect::snapshot::{Decrypter, LookupError};
use protocol::snapshot::Checksum;

/// Why a command failed.
pub enum Failure {
    /// A file cannot be read or written, or the configuration is invalid.
    Input(String),
    /// The database is damaged, or does not have what was asked for.
    Data(String),
}

impl From<Failure> for String {
    fn from((Failure::Input(message) | Failure::Data(message)): Failure) -> String {
        message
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
}

impl SnapshotFile {
    /// Opens a path, or standard input for `-`. Warns of a wrong freelist.
    pub fn open(path: &str) -> Result<SnapshotFile, Failure> {
        let name = if path == "-" { "standard input" } else { path }.to_owned();
        let source = Source::open(path).map_err(|e| match e {
            source::Error::Damaged | source::Error::Empty => Failure::Data(format!("{name}: {e}")),
            _ => Failure::Input(format!("{name}: {e}")),
        })?;
        let size = source.size().map_err(|e| Failure::Input(format!("{name}: {e}")))?;
        let show = |percent| progress::show(|| format!("Reading the snapshot: {percent}%"));
        let opened = now(Backup::open(Box::new(source), size, show));
        progress::clear();
        let backup = opened.map_err(|e| match e {
            OpenError::Read(_) => Failure::Input(format!("{name}: {e}")),
            OpenError::Invalid(_) => Failure::Data(format!("{name}: {e}")),
        })?;
        if let [first, others @ ..] = &backup.snapshot.flaws.freelist[..] {
            let more = if others.is_empty() { String::new() } else { format!(", and {} more", others.len()) };
            report(&format!("{name}: warning: the freelist fails etcdutl's integrity check: {first}{more}"));
        }
        Ok(SnapshotFile { name, backup })
    }

    /// Reports a wrong checksum, and returns whether there is none.
    pub fn verify(&self) -> bool {
        let is_wrong = self.backup.snapshot.info.checksum == Checksum::Mismatch;
        if is_wrong {
            report(&format!("{}: the SHA-256 checksum does not match", self.name));
        }
        !is_wrong
    }

    /// Reports the rows that are so damaged that their keys are unknown, and returns whether there are none.
    pub fn verify_rows(&self) -> bool {
        let count = self.backup.snapshot.model.index().damaged_rows();
        if count > 0 {
            report(&format!(
                "{}: the keys of {count} damaged rows are unknown, so objects can be missing",
                self.name
            ));
        }
        count == 0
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

/// Reads an EncryptionConfiguration.
pub fn decrypter(path: Option<&str>) -> Result<Decrypter, Failure> {
    let Some(path) = path else { return Ok(Decrypter::default()) };
    let text = std::fs::read_to_string(path).map_err(|e| e.to_string());
    text.and_then(|text| Decrypter::new(&text)).map_err(|e| Failure::Input(format!("{path}: {e}")))
}
