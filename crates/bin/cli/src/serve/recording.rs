//! The file format of `serve --record`.
//!
//! ```text
//!   "etcdscope recording" LF   record: replay version   record: Config   record: Position, Option<Input> …
//!   record: u32 length   u32 inverted length   u32 CRC-32C   postcard
//! ```
//! Integers are little-endian. The last record has no input, unless the process was killed or panicked. The inverted
//! length tells damage from such an early end.

use protocol::{Config, Input, REPLAY_VERSION};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};

const MAGIC: &str = "etcdscope recording\n";

/// A point in a run.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Position {
    /// The index of the last event.
    pub event: u64,
    /// The CRC-32C of all replies up to it.
    pub checksum: u32,
}

/// Writes a recording without buffering.
pub struct Recorder {
    path: PathBuf,
    file: File,
}

impl Recorder {
    /// Creates the file, which may replace an earlier recording.
    pub fn create(path: &Path, config: &Config) -> Result<Recorder, String> {
        let head = [MAGIC.as_bytes(), &record(&REPLAY_VERSION), &record(config)].concat();
        let file = relay::private_file::replace(path, MAGIC, &head)
            .map_err(|e| format!("{}: {e}", path.display()))?;
        Ok(Recorder { path: path.to_owned(), file })
    }

    /// Appends an input or, without one, the end of the run.
    pub fn append(&mut self, at: Position, input: Option<&Input>) -> Result<(), String> {
        self.file.write_all(&record(&(at, input))).map_err(|e| format!("{}: {e}", self.path.display()))
    }
}

fn record(value: &impl Serialize) -> Vec<u8> {
    let body = protocol::encode(value);
    let length = body.len() as u32;
    [[length, !length, crc32c::crc32c(&body)].map(u32::to_le_bytes).as_flattened(), &body].concat()
}

/// The unread part of a recording.
pub struct Reader<'a>(&'a [u8]);

impl Reader<'_> {
    /// Reads the configuration. Fails if the bytes are not a recording of this replay version.
    pub fn open(bytes: &[u8]) -> Result<(Config, Reader<'_>), String> {
        const TRUNCATED: &str = "the recording is truncated";
        let mut reader =
            Reader(bytes.strip_prefix(MAGIC.as_bytes()).ok_or("not a recording of etcdscope serve")?);
        let version: u32 = reader.read()?.ok_or(TRUNCATED)?;
        if version != REPLAY_VERSION {
            return Err(format!(
                "recorded with replay version {version}; this program runs {REPLAY_VERSION}"
            ));
        }
        Ok((reader.read()?.ok_or(TRUNCATED)?, reader))
    }

    /// Returns the arguments of the next [`Recorder::append`], or `None` if no complete record is left.
    pub fn next_entry(&mut self) -> Result<Option<(Position, Option<Input>)>, String> {
        self.read()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    fn read<T: DeserializeOwned>(&mut self) -> Result<Option<T>, String> {
        const DAMAGED: &str = "the recording is damaged";
        let Some((head, rest)) = self.0.split_at_checked(12) else { return Ok(None) };
        let [length, inverted, checksum] = [0, 1, 2].map(|i| u32::from_le_bytes(head.as_chunks().0[i]));
        if length != !inverted {
            return Err(DAMAGED.into());
        }
        let Some((body, rest)) = rest.split_at_checked(length as usize) else { return Ok(None) };
        if checksum != crc32c::crc32c(body) {
            return Err(DAMAGED.into());
        }
        self.0 = rest;
        protocol::decode(body).map(Some)
    }
}
