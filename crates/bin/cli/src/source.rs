//! Opens a database that is in a file, in a pipe, or compressed with gzip or zip.
//!
//! bbolt pages are read out of order, which only a plain file allows. Anything else is held in memory: a temporary file
//! would put the cluster's Secrets on a disk. `web/js/worker/decompress.ts` is the page's counterpart.

use crate::zip;
use bytes::Bytes;
use flate2::bufread::{DeflateDecoder, MultiGzDecoder};
use futures::future::LocalBoxFuture;
use inspect::snapshot::{HEAD_SIZE, has_meta_page};
use std::fs::File;
use std::io::{self, IsTerminal, Read, Seek, SeekFrom};
use std::ops::Range;
use std::path::Path;
use std::rc::Rc;

/// The most bytes that are taken from a pipe or a compressed file: twice etcd's default quota.
const LIMIT: u64 = 4 << 30;

/// Why there is no database to scan.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error("the limit for a compressed or piped snapshot is {} GiB; save it as an uncompressed file first", LIMIT >> 30)]
    TooLarge,
    #[error("the archive is encrypted or does not use deflate; extract the snapshot first")]
    Unsupported,
    #[error("the archive has {0} files; extract the snapshot first")]
    Several(usize),
    #[error("the compressed file is truncated or corrupt")]
    Damaged,
    #[error("the compressed data is corrupt, so nothing that is extracted from it can be trusted")]
    Corrupt,
    #[error("it contains no data")]
    Empty,
}

/// The bytes of a database. Clones share them.
#[derive(Clone)]
pub struct Source {
    /// The length in bytes.
    pub size: u64,
    data: Rc<Data>,
}

enum Data {
    File(File),
    Memory(Vec<u8>),
}

/// Returns the path of the database in a directory, if that is a data directory of etcd or of k3s, or one within it.
pub fn database_in(directory: &str) -> Option<String> {
    let places = ["member/snap/db", "snap/db", "db", "etcd/member/snap/db", "state.db"];
    let file = places.iter().map(|place| Path::new(directory).join(place)).find(|file| file.is_file())?;
    (!directory.is_empty()).then(|| file.display().to_string())
}

impl Source {
    /// Opens a path, or standard input for `-`.
    pub fn open(path: &str) -> Result<Source, Error> {
        Source::open_with(path, |input| load(input, LIMIT))
    }

    /// Like [`Source::open`], but also takes contents without a meta page, and the start of a truncated archive.
    pub fn open_damaged(path: &str) -> Result<Source, Error> {
        Source::open_with(path, |input| load_damaged(input, LIMIT))
    }

    fn open_with(
        path: &str,
        load: impl Fn(&mut dyn Read) -> Result<Vec<u8>, Error>,
    ) -> Result<Source, Error> {
        let in_memory = |data: Vec<u8>| Source { size: data.len() as u64, data: Rc::new(Data::Memory(data)) };
        if path == "-" {
            if io::stdin().is_terminal() {
                return Err(io::Error::other("it is a terminal; pipe a snapshot into it").into());
            }
            return load(&mut io::stdin()).map(in_memory);
        }
        let (file, mut head) = (File::open(path)?, Vec::new());
        let metadata = file.metadata()?;
        if metadata.is_dir() {
            return Err(
                io::Error::other("the directory has no member/snap/db; name a snapshot's file").into()
            );
        }
        (&file).take(4).read_to_end(&mut head)?;
        match Compression::of(&head) {
            None if head.is_empty() => Err(Error::Empty),
            None if metadata.is_file() => {
                Ok(Source { size: metadata.len(), data: Rc::new(Data::File(file)) })
            }
            _ if metadata.len() > LIMIT => Err(Error::TooLarge),
            _ => load(&mut head.chain(file)).map(in_memory),
        }
    }
}

impl backup::Source for Source {
    fn read(&self, range: Range<u64>) -> LocalBoxFuture<'_, Result<Bytes, String>> {
        let data = match &*self.data {
            Data::File(file) => read_range(file, range),
            Data::Memory(data) => read_range(io::Cursor::new(data), range),
        };
        Box::pin(async { data.map(Bytes::from).map_err(|e| e.to_string()) })
    }
}

fn read_range(mut input: impl Read + Seek, range: Range<u64>) -> io::Result<Vec<u8>> {
    let mut data = Vec::with_capacity((range.end - range.start) as usize);
    input.seek(SeekFrom::Start(range.start))?;
    input.take(range.end - range.start).read_to_end(&mut data)?;
    Ok(data)
}

enum Compression {
    Gzip,
    Zip,
}

impl Compression {
    /// Recognizes a format by its first bytes. A bbolt file starts with zeros.
    fn of(head: &[u8]) -> Option<Compression> {
        match head {
            [0x1f, 0x8b, ..] => Some(Compression::Gzip),
            [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => Some(Compression::Zip),
            _ => None,
        }
    }
}

/// Returns the first bytes of an input if they show that it is not a database, so that the rest need not be read. The
/// scan then says what the file is. A shorter input is left to the checks of its format.
fn refused_head(input: impl Read) -> Option<Vec<u8>> {
    let mut head = Vec::new();
    let size = input.take(HEAD_SIZE).read_to_end(&mut head).ok()?;
    (size as u64 == HEAD_SIZE && !has_meta_page(&head)).then_some(head)
}

/// Reads and decompresses the input, or only its [`refused_head`]. Neither form may exceed `limit` bytes.
fn load(input: impl Read, limit: u64) -> Result<Vec<u8>, Error> {
    let (mut input, mut data) = (input.take(limit + 1), Vec::new());
    input.by_ref().take(HEAD_SIZE).read_to_end(&mut data)?;
    if Compression::of(&data).is_some() || refused_head(&data[..]).is_none() {
        input.read_to_end(&mut data)?;
    }
    if data.len() as u64 > limit {
        return Err(Error::TooLarge);
    }
    let data = match Compression::of(&data) {
        Some(Compression::Gzip) => gunzip(&data, limit)?,
        Some(Compression::Zip) => unzip(&data, limit)?,
        None => data,
    };
    if data.is_empty() { Err(Error::Empty) } else { Ok(data) }
}

/// Reads and decompresses all of the input, up to where it is truncated.
///
/// A corrupt archive is refused: what follows a wrong bit in a deflate stream is wrong too, and can look like rows.
fn load_damaged(input: impl Read, limit: u64) -> Result<Vec<u8>, Error> {
    let (mut data, mut plain) = (Vec::new(), Vec::new());
    input.take(limit + 1).read_to_end(&mut data)?;
    let entries = zip::entries(&data).filter(|_| matches!(Compression::of(&data), Some(Compression::Zip)));
    let decoder: Box<dyn Read> = match (Compression::of(&data), entries.as_deref()) {
        _ if data.len() as u64 > limit => return Err(Error::TooLarge),
        (None, _) => return if data.is_empty() { Err(Error::Empty) } else { Ok(data) },
        (Some(Compression::Gzip), _) => Box::new(MultiGzDecoder::new(&data[..])),
        (_, Some([entry])) if entry.is_supported() && entry.declared.uncompressed_size <= limit => {
            return entry.extract().ok_or(Error::Corrupt);
        }
        (_, Some(_)) => return unzip(&data, limit),
        (_, None) => Box::new(DeflateDecoder::new(zip::first_deflated(&data).ok_or(Error::Corrupt)?)),
    };
    match decoder.take(limit + 1).read_to_end(&mut plain) {
        _ if plain.len() as u64 > limit => Err(Error::TooLarge),
        Err(error) if error.kind() != io::ErrorKind::UnexpectedEof => Err(Error::Corrupt),
        _ if plain.is_empty() => Err(Error::Empty),
        _ => Ok(plain),
    }
}

/// Decompresses twice. gzip does not declare its size, and measuring it first refuses a bomb without filling memory.
fn gunzip(data: &[u8], limit: u64) -> Result<Vec<u8>, Error> {
    if let Some(head) = refused_head(MultiGzDecoder::new(data)) {
        return Ok(head);
    }
    let size = io::copy(&mut MultiGzDecoder::new(data).take(limit + 1), &mut io::sink());
    if size.map_err(|_| Error::Damaged)? > limit {
        return Err(Error::TooLarge);
    }
    let mut plain = Vec::new();
    MultiGzDecoder::new(data).read_to_end(&mut plain)?;
    Ok(plain)
}

/// Extracts the only file of an archive.
fn unzip(data: &[u8], limit: u64) -> Result<Vec<u8>, Error> {
    match &zip::entries(data).ok_or(Error::Damaged)?[..] {
        [] => Err(Error::Empty),
        [entry] if !entry.is_supported() => Err(Error::Unsupported),
        [entry] if entry.declared.uncompressed_size > limit => Err(Error::TooLarge),
        [entry] => entry.reader().and_then(refused_head).or_else(|| entry.extract()).ok_or(Error::Damaged),
        several => Err(Error::Several(several.len())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_limit_applies_to_every_form() {
        let gzip = include_bytes!("../../../../tests/golden/snapshots/kubernetes.db.gz");
        let zip = include_bytes!("../../../../tests/golden/snapshots/kubernetes.db.zip");
        let plain = load(&gzip[..], LIMIT).unwrap();
        for input in [&plain[..], gzip, zip] {
            assert!(load(input, plain.len() as u64).unwrap() == plain);
            assert!(matches!(load(input, plain.len() as u64 - 1), Err(Error::TooLarge)));
        }
        assert!(matches!(load(io::repeat(0), 1000), Err(Error::TooLarge)));
        assert_eq!(load(io::repeat(0), LIMIT).unwrap().len() as u64, HEAD_SIZE);
    }
}
