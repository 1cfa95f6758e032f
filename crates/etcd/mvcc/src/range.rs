//! Key ranges, as given by the `key` and `range_end` fields of a request.

use bytes::Bytes;
use std::ops::Bound;
pub use wire::prefix_end;

type Bounds<'a> = (Bound<&'a [u8]>, Bound<&'a [u8]>);

/// The keys a pair (`key`, `range_end`) selects.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum KeyRange {
    /// No range end: exactly this key.
    Single(Bytes),
    /// Range end of one zero byte: this key and everything after it.
    From(Bytes),
    /// The half-open range `[start, end)`. Empty if `start >= end`.
    Until(Bytes, Bytes),
}

impl KeyRange {
    /// Interprets the `key` and `range_end` of a request.
    pub fn new(key: &Bytes, range_end: &Bytes) -> KeyRange {
        match &range_end[..] {
            [] => KeyRange::Single(key.clone()),
            [0] => KeyRange::From(key.clone()),
            _ => KeyRange::Until(key.clone(), range_end.clone()),
        }
    }

    /// Returns the start of the range.
    pub fn key(&self) -> &Bytes {
        match self {
            KeyRange::Single(k) | KeyRange::From(k) | KeyRange::Until(k, _) => k,
        }
    }

    /// Returns whether the range contains `key`.
    pub fn contains(&self, key: &[u8]) -> bool {
        match self {
            KeyRange::Single(k) => key == k,
            KeyRange::From(k) => key >= &k[..],
            KeyRange::Until(k, e) => key >= &k[..] && key < &e[..],
        }
    }

    /// Returns bounds for an ordered map, or `None` if the range is empty.
    pub(crate) fn bounds(&self) -> Option<Bounds<'_>> {
        match self {
            KeyRange::Single(k) => Some((Bound::Included(k), Bound::Included(k))),
            KeyRange::From(k) => Some((Bound::Included(k), Bound::Unbounded)),
            KeyRange::Until(k, e) if k < e => Some((Bound::Included(k), Bound::Excluded(e))),
            KeyRange::Until(..) => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_of_requests() {
        let r = |k: &'static [u8], e: &'static [u8]| {
            KeyRange::new(&Bytes::from_static(k), &Bytes::from_static(e))
        };
        assert!(r(b"a", b"").contains(b"a") && !r(b"a", b"").contains(b"a\0"));
        assert!(r(b"b", b"\0").contains(b"\xff") && !r(b"b", b"\0").contains(b"a"));
        assert!(r(b"\0", b"\0").contains(b"a"));
        assert!(r(b"a", b"c").contains(b"b\xff") && !r(b"a", b"c").contains(b"c"));
        assert!(r(b"c", b"a").bounds().is_none() && !r(b"c", b"a").contains(b"b"));
    }
}
