//! Recognizes the files that people take for an etcd snapshot.

/// A file that is well known, and is not an etcd database. `Display` says what to do instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OtherFormat {
    /// A segment of etcd's write-ahead log.
    #[error(
        "this is a segment of etcd's write-ahead log (WAL), which etcdscope does not read; use a snapshot or member/snap/db"
    )]
    Wal,
    /// An SQLite database.
    #[error(
        "this is an SQLite database, as k3s and k0s keep when they run without etcd; etcdscope reads only etcd's files"
    )]
    Sqlite,
    /// An archive or a compressed file of this format.
    #[error("this is a {0}; extract the snapshot from it first")]
    Archive(&'static str),
    /// A file that this program has encrypted.
    #[error("this file was encrypted with {0}; decrypt it first")]
    Encrypted(&'static str),
}

/// Each format with the offset and the bytes of its signature.
const SIGNATURES: [(usize, &[u8], OtherFormat); 14] = [
    // One layer of these two has already been extracted.
    (0, b"\x1f\x8b", OtherFormat::Archive("gzip file within an archive")),
    (0, b"PK\x03\x04", OtherFormat::Archive("zip file within an archive")),
    (0, b"SQLite format 3\0", OtherFormat::Sqlite),
    (257, b"ustar", OtherFormat::Archive("tar archive")),
    (0, b"7z\xbc\xaf\x27\x1c", OtherFormat::Archive("7z archive")),
    (0, b"\xfd7zXZ\0", OtherFormat::Archive("file compressed with xz")),
    (0, b"\x28\xb5\x2f\xfd", OtherFormat::Archive("file compressed with zstd")),
    (0, b"\x04\x22\x4d\x18", OtherFormat::Archive("file compressed with lz4")),
    (4, b"1AY&SY", OtherFormat::Archive("file compressed with bzip2")),
    (0, b"Salted__", OtherFormat::Encrypted("openssl")),
    (0, b"age-encryption.org/", OtherFormat::Encrypted("age")),
    (0, b"-----BEGIN AGE ENCRYPTED", OtherFormat::Encrypted("age")),
    (0, b"-----BEGIN PGP MESSAGE", OtherFormat::Encrypted("OpenPGP")),
    (0, b"\x8c\x0d\x04", OtherFormat::Encrypted("OpenPGP")),
];

impl OtherFormat {
    /// Recognizes a file by its first bytes.
    pub fn of(head: &[u8]) -> Option<OtherFormat> {
        // The length of a short frame, then the type and the tag of a CRC record.
        if matches!(head, [4..=16, 0, 0, 0, 0, 0, 0, _, 0x08, 0x04, 0x10, ..]) {
            return Some(OtherFormat::Wal);
        }
        let has = |at: usize, signature| head.get(at..).is_some_and(|rest| rest.starts_with(signature));
        SIGNATURES.into_iter().find(|(at, signature, _)| has(*at, signature)).map(|(.., format)| format)
    }
}
