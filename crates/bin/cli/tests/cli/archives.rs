//! Builds compressed inputs for the tests.

use flate2::Compression;
use flate2::write::{DeflateEncoder, GzEncoder};
use rawzip::{CompressionMethod, ZipArchiveWriter};
use std::io::Write;

/// Offsets of fields in an entry of the central directory.
pub const FLAGS: usize = 8;
pub const METHOD: usize = 10;
pub const CRC: usize = 16;
pub const SIZE: usize = 24;

pub fn gzip(data: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(data).unwrap();
    encoder.finish().unwrap()
}

pub fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for &(name, data) in files {
        let (mut entry, config) =
            archive.new_file(name).compression_method(CompressionMethod::DEFLATE).start().unwrap();
        let mut writer = config.wrap(DeflateEncoder::new(&mut entry, Compression::fast()));
        writer.write_all(data).unwrap();
        let (encoder, descriptor) = writer.finish().unwrap();
        encoder.finish().unwrap();
        entry.finish(descriptor).unwrap();
    }
    archive.finish().unwrap()
}

/// Overwrites a field of an archive's last entry.
pub fn with_field(zip: &[u8], field: usize, value: &[u8]) -> Vec<u8> {
    let at = zip.windows(4).rposition(|bytes| bytes == b"PK\x01\x02").unwrap() + field;
    [&zip[..at], value, &zip[at + value.len()..]].concat()
}
