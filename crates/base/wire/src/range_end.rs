//! The `range_end` of a request for a prefix.

use bytes::Bytes;

/// Returns the range end that selects all keys with `prefix` (clientv3 `GetPrefixRangeEnd`).
///
/// Drops trailing 0xFF bytes and increments the last remaining byte. If none remains, returns `\0`, which
/// means no upper bound.
pub fn prefix_end(prefix: &[u8]) -> Bytes {
    for (i, b) in prefix.iter().enumerate().rev() {
        if *b < 0xff {
            let mut end = prefix[..=i].to_vec();
            end[i] += 1;
            return end.into();
        }
    }
    Bytes::from_static(&[0])
}

#[test]
fn prefixes() {
    assert_eq!(prefix_end(b"/registry/"), "/registry0");
    assert_eq!(&prefix_end(b"a\xff\xff")[..], b"b");
    assert_eq!(&prefix_end(b"\xff")[..], b"\0");
    assert_eq!(&prefix_end(b"")[..], b"\0");
}
