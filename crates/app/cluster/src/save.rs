//! The file format of a saved cluster: the state that survives a restart of every process.
//!
//! ```text
//!   "etcdscope world" LF   u32 version   u32 length, JSON header   files …   u32 CRC-32C of all preceding bytes
//!   file: u32 length, name   u64 length, bytes
//! ```
//! Integers are little-endian. A file's name is `disk/PROCESS/FILE` or `files/PATH`. Only the current
//! version is read: raise it when the layout, or the meaning of a saved file, changes.

use crate::releases::Releases;
use bytes::Bytes;
use cluster_types::Config;
use serde::{Deserialize, Serialize};

const MAGIC: &[u8] = b"etcdscope world\n";
const VERSION: u32 = 2;

/// A file name and the slices that make up its content.
type FileParts = (String, Vec<Bytes>);

/// The durable state of a cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct SavedCluster {
    /// The configuration that the cluster was started with.
    pub config: Config,
    /// The releases that it ran.
    pub releases: Releases,
    /// Virtual time of the save.
    pub now: sim::Time,
    /// Disks by process, with their files.
    pub disks: Vec<(String, Vec<FileParts>)>,
    /// The terminals' files, by absolute path. They include the data directories of mounted disks.
    pub files: Vec<FileParts>,
}

/// An error reading a saved cluster.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LoadError {
    /// The magic number is missing.
    #[error("this is not a saved cluster")]
    BadMagic,
    /// The format version is not the one that this program writes.
    #[error(
        "this cluster was saved by another version of etcdscope (format {0}; this version reads {VERSION})"
    )]
    UnsupportedVersion(u32),
    /// The file is truncated or corrupt.
    #[error("the saved cluster is damaged: {0}")]
    Corrupt(&'static str),
}

#[derive(Serialize, Deserialize)]
struct Header {
    config: Config,
    #[serde(default = "Releases::first")]
    releases: Releases,
    now_nanos: u64,
    files: u32,
}

impl SavedCluster {
    /// Encodes the cluster as one file.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.clone().into_parts().concat()
    }

    /// Encodes the cluster as consecutive slices, without copying file contents.
    pub fn into_parts(self) -> Vec<Bytes> {
        let disks = self
            .disks
            .into_iter()
            .flat_map(|(p, files)| files.into_iter().map(move |(f, d)| (format!("disk/{p}/{f}"), d)));
        let files: Vec<FileParts> =
            disks.chain(self.files.into_iter().map(|(f, d)| (format!("files{f}"), d))).collect();
        let head = Header {
            config: self.config,
            releases: self.releases,
            now_nanos: self.now.0,
            files: files.len() as u32,
        };
        let head = serde_json::to_vec(&head).expect("plain data is always JSON");
        let mut out: Vec<Bytes> =
            Vec::with_capacity(2 + files.iter().map(|(_, parts)| 1 + parts.len()).sum::<usize>());
        out.push([MAGIC, &VERSION.to_le_bytes(), &(head.len() as u32).to_le_bytes(), &head].concat().into());
        for (name, parts) in files {
            let len: u64 = parts.iter().map(|part| part.len() as u64).sum();
            out.push(
                [&(name.len() as u32).to_le_bytes(), name.as_bytes(), &len.to_le_bytes()].concat().into(),
            );
            out.extend(parts);
        }
        let sum = out.iter().fold(0, |sum, part| crc32c::crc32c_append(sum, part));
        out.push(sum.to_le_bytes().to_vec().into());
        out
    }

    /// Decodes a file and verifies its checksum.
    pub fn from_bytes(bytes: &[u8]) -> Result<SavedCluster, LoadError> {
        let rest = bytes.strip_prefix(MAGIC).ok_or(LoadError::BadMagic)?;
        let (body, sum) = bytes.split_last_chunk::<4>().ok_or(LoadError::Corrupt("it is truncated"))?;
        let mut r = Reader(rest);
        let version = r.u32()?;
        if version != VERSION {
            return Err(LoadError::UnsupportedVersion(version));
        }
        if crc32c::crc32c(body) != u32::from_le_bytes(*sum) {
            return Err(LoadError::Corrupt("its checksum is wrong"));
        }
        let n = r.u32()? as usize;
        let head: Header =
            serde_json::from_slice(r.take(n)?).map_err(|_| LoadError::Corrupt("its header is unreadable"))?;
        // Timers need room after the current time.
        if i64::try_from(head.now_nanos).is_err() {
            return Err(LoadError::Corrupt("its time is out of range"));
        }
        let mut saved = SavedCluster {
            config: head.config,
            releases: head.releases,
            now: sim::Time(head.now_nanos),
            disks: Vec::new(),
            files: Vec::new(),
        };
        for _ in 0..head.files {
            let n = r.u32()? as usize;
            let name = std::str::from_utf8(r.take(n)?)
                .map_err(|_| LoadError::Corrupt("a name is not text"))?
                .to_owned();
            let n = usize::try_from(r.u64()?).map_err(|_| LoadError::Corrupt("a file is too long"))?;
            let data = Bytes::copy_from_slice(r.take(n)?);
            if let Some((process, file)) = name.strip_prefix("disk/").and_then(|n| n.split_once('/')) {
                match saved.disks.last_mut().filter(|d| d.0 == process) {
                    Some(d) => d.1.push((file.to_owned(), vec![data])),
                    None => saved.disks.push((process.to_owned(), vec![(file.to_owned(), vec![data])])),
                }
            } else if let Some(path) = name.strip_prefix("files") {
                saved.files.push((path.to_owned(), vec![data]));
            } else {
                return Err(LoadError::Corrupt("a file name is invalid"));
            }
        }
        Ok(saved)
    }
}

struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    fn take(&mut self, n: usize) -> Result<&'a [u8], LoadError> {
        let (head, rest) = self.0.split_at_checked(n).ok_or(LoadError::Corrupt("it is truncated"))?;
        self.0 = rest;
        Ok(head)
    }
    fn u32(&mut self) -> Result<u32, LoadError> {
        Ok(u32::from_le_bytes(self.take(4)?.try_into().expect("four bytes")))
    }
    fn u64(&mut self) -> Result<u64, LoadError> {
        Ok(u64::from_le_bytes(self.take(8)?.try_into().expect("eight bytes")))
    }
}
