//! Ranges of keys that permissions cover (etcd `server/auth/range_perm_cache.go`).

use wire::authpb::Permission;

/// Returns whether a permission's range is valid: the key is not empty, and the end is empty, `\0` or greater
/// than the key.
pub(super) fn valid(key: &[u8], end: &[u8]) -> bool {
    !key.is_empty() && (end.is_empty() || end == [0] || key < end)
}

/// Half-open ranges sorted by start. An end of `None` is unbounded.
pub(super) struct Ranges(Vec<(Vec<u8>, Option<Vec<u8>>)>);

fn range(key: &[u8], end: &[u8]) -> (Vec<u8>, Option<Vec<u8>>) {
    let end = match end {
        [] => Some([key, &[0]].concat()),
        [0] => None,
        e => Some(e.to_vec()),
    };
    (key.to_vec(), end)
}

impl Ranges {
    pub(super) fn new<'a>(permissions: impl Iterator<Item = &'a Permission>) -> Ranges {
        let mut all: Vec<_> = permissions.map(|p| range(&p.key, &p.range_end)).collect();
        all.sort();
        Ranges(all)
    }

    /// Returns whether the union of the ranges contains the given range.
    pub(super) fn covers(&self, key: &[u8], end: &[u8]) -> bool {
        let (mut from, to) = range(key, end);
        for (begin, stop) in &self.0 {
            if *begin > from {
                return false;
            }
            match (stop, &to) {
                (None, _) => return true,
                (Some(s), Some(t)) if s >= t => return true,
                (Some(s), _) if *s > from => from.clone_from(s),
                _ => {}
            }
        }
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ranges(list: &[(&str, &str)]) -> Ranges {
        let all: Vec<Permission> = list
            .iter()
            .map(|(k, e)| Permission {
                key: k.to_string().into(),
                range_end: e.to_string().into(),
                ..Default::default()
            })
            .collect();
        Ranges::new(all.iter())
    }

    #[test]
    fn ranges_join_to_cover_a_larger_one() {
        let r = ranges(&[("b", "d"), ("a", "c"), ("x", ""), ("y", "\0")]);
        for (key, end, covered) in [
            ("a", "", true),
            ("a", "d", true),
            ("a", "e", false),
            ("c", "d", true),
            ("d", "", false),
            ("x", "", true),
            ("x", "xa", false),
            ("y", "\0", true),
            ("x", "\0", false),
        ] {
            assert_eq!(r.covers(key.as_bytes(), end.as_bytes()), covered, "{key:?} {end:?}");
        }
        assert!(!ranges(&[]).covers(b"a", b""));
    }

    #[test]
    fn validates_ranges() {
        assert!(valid(b"a", b"") && valid(b"a", b"b") && valid(b"b", b"\0"));
        assert!(!valid(b"", b"") && !valid(b"b", b"a") && !valid(b"a", b"a"));
    }
}
