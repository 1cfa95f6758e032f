//! Lists and decompresses the files of a zip archive in memory.

use flate2::bufread::DeflateDecoder;
use rawzip::{CompressionMethod, ZipArchive, ZipVerification};
use std::io::Read;

/// A file in an archive.
pub struct Entry<'a> {
    /// Its path in the archive.
    pub name: String,
    /// The size and CRC-32 that the archive claims for the contents.
    pub declared: ZipVerification,
    /// The contents as they are stored.
    pub data: &'a [u8],
    /// Whether the contents need a password.
    is_encrypted: bool,
    method: CompressionMethod,
}

impl Entry<'_> {
    /// Reports whether it is stored or deflated, without a password.
    pub fn is_supported(&self) -> bool {
        !self.is_encrypted && [CompressionMethod::STORE, CompressionMethod::DEFLATE].contains(&self.method)
    }

    /// Returns a reader of the contents that checks nothing, if the entry is supported.
    pub fn reader(&self) -> Option<Box<dyn Read + '_>> {
        match self.method {
            _ if !self.is_supported() => None,
            CompressionMethod::STORE => Some(Box::new(self.data)),
            _ => Some(Box::new(DeflateDecoder::new(self.data))),
        }
    }

    /// Returns the contents if they have the declared size, which thus bounds the memory, and the declared checksum.
    pub fn extract(&self) -> Option<Vec<u8>> {
        let (size, mut data) = (self.declared.uncompressed_size, Vec::new());
        let read = self.reader()?.take(size + 1).read_to_end(&mut data).ok()?;
        (read as u64 == size && rawzip::crc32(&data) == self.declared.crc).then_some(data)
    }
}

/// Reports whether a path is one that operating systems add to folders and archives.
pub fn is_metadata(path: &str) -> bool {
    let (folders, name) = path.rsplit_once('/').unwrap_or(("", path));
    path.split('/').any(|part| part.starts_with('.') && !matches!(part, "." | ".."))
        || folders.split('/').any(|folder| folder == "__MACOSX")
        || matches!(name, "Thumbs.db" | "desktop.ini")
}

/// Lists the entries other than folders and metadata. Returns `None` if the archive is damaged.
pub fn entries(bytes: &[u8]) -> Option<Vec<Entry<'_>>> {
    let archive = ZipArchive::from_slice(bytes).ok()?;
    let mut entries = Vec::new();
    for header in archive.entries() {
        let header = header.ok()?;
        let entry = archive.get_entry(header.wayfinder()).ok()?;
        let ((start, end), method) = (entry.compressed_data_range(), header.compression_method());
        // Several tools write UTF-8 names without marking them as such.
        let name = String::from_utf8_lossy(header.file_path().as_ref()).into_owned();
        if !name.ends_with('/') && !is_metadata(&name) {
            let (data, is_encrypted) = (&bytes[start as usize..end as usize], header.flags().is_encrypted());
            entries.push(Entry { name, declared: entry.claim_verifier(), data, is_encrypted, method });
        }
    }
    Some(entries)
}

/// Returns what follows the header of an archive's first file, if that is deflated and has no password. This needs no
/// central directory, which a truncated archive has lost.
pub fn first_deflated(bytes: &[u8]) -> Option<&[u8]> {
    const LOCAL_HEADER: usize = 30;
    let field = |at: usize| Some(usize::from(u16::from_le_bytes(*bytes.get(at..)?.first_chunk()?)));
    let [flags, method, name_length, extra_length] = [field(6)?, field(8)?, field(26)?, field(28)?];
    bytes.get(LOCAL_HEADER + name_length + extra_length..).filter(|_| flags & 1 == 0 && method == 8)
}
