//! Searches the unused space of a database file for Secrets in plaintext.
//!
//! bbolt frees a page without erasing it, so a value stays in the file after it has been overwritten and compacted.
//! Later commits reuse some of those pages, which leaves fragments. The search therefore trusts no page header. It
//! looks for the first bytes of an encoded Secret, and then for the rest of its row just before them:
//!
//! ```text
//!   0a 1d /registry/secrets/default/s11  10 0c  18 0c  20 01  2a f3 01  k8s 00 0a 0c 0a 02 v1 12 06 Secret …
//!   key                                  revisions, version   value     signature
//! ```

use bolt::format::{META_PAGES, META_SIZE, PAGE_HEADER};
use bolt::{Database, Value};
use memchr::memmem;
use prost::encoding::decode_varint;
use protocol::query::storage::{Examples, LeftoverSecret, MAX_LISTED, UnusedSpace};
use std::collections::BTreeMap;
use std::ops::Range;

/// How kube-apiserver's encodings of a Secret start: protobuf, and JSON.
const SIGNATURES: [&[u8]; 2] =
    [b"k8s\0\x0a\x0c\x0a\x02v1\x12\x06Secret\x12", br#"{"kind":"Secret","apiVersion":"v1","metadata":"#];
/// The most bytes from the start of a row to the end of its signature. A namespace and a name take at most 317.
pub(super) const CONTEXT: u64 = 1024;
/// The tags of the fields of `mvccpb.KeyValue`: `key`, three numbers, and the length of `value`.
const KEY_TAG: u8 = 0x0a;
const VARINT_TAGS: [u8; 4] = [0x10, 0x18, 0x20, 0x2a];

/// A search that receives the file in slices.
pub(super) struct Search {
    /// The byte ranges that no page uses, in order. Adjacent ones are joined.
    ranges: Vec<Range<u64>>,
    page_size: u64,
    free_pages: u64,
    found: BTreeMap<Option<Vec<u8>>, LeftoverSecret>,
}

impl Search {
    /// Prepares to search a file of `size` bytes, not counting a checksum. It can be longer than its `tree`.
    pub(super) fn new<V: Value>(tree: &Database<V>, size: u64) -> Search {
        let page_size = u64::from(tree.page_size());
        let start_of = |page: u64, bytes: usize| page * page_size..page * page_size + bytes as u64;
        let meta = (0..META_PAGES).map(|page| start_of(page, PAGE_HEADER + META_SIZE));
        // A stored freelist has only page IDs, so it is searched as a whole.
        let used = meta.chain(tree.pages().into_iter().map(|page| start_of(page.id, page.used)));
        let (mut ranges, mut start) = (Vec::new(), 0);
        for used in used.chain(std::iter::once(size..size)) {
            ranges.extend(Some(start..used.start).filter(|range| !range.is_empty()));
            start = used.end;
        }
        let free_pages = (tree.size() - tree.size_in_use()) / page_size;
        Search { ranges, page_size, free_pages, found: BTreeMap::new() }
    }

    /// Searches `data`, which starts at the file offset `start`, for the signatures that end after the offset `after`.
    /// Slices must overlap by [`CONTEXT`] bytes, so that one of them has both a signature and its key.
    pub(super) fn feed(&mut self, start: u64, data: &[u8], after: u64) {
        let (end, finders) = (start + data.len() as u64, SIGNATURES.map(memmem::Finder::new));
        let first = self.ranges.partition_point(|range| range.end <= start);
        for range in self.ranges[first..].iter().take_while(|range| range.start < end) {
            let from = range.start.max(start);
            let unused = &data[(from - start) as usize..(range.end.min(end) - start) as usize];
            for finder in &finders {
                for at in
                    finder.find_iter(unused).filter(|at| from + (at + finder.needle().len()) as u64 > after)
                {
                    let before = &unused[(at + finder.needle().len()).saturating_sub(CONTEXT as usize)..at];
                    let page = (from + at as u64) / self.page_size;
                    let secret = self.found.entry(key_before(before).map(<[u8]>::to_vec));
                    let secret = secret.or_insert(LeftoverSecret { key: None, copies: 0, page });
                    (secret.copies, secret.page) = (secret.copies + 1, secret.page.min(page));
                }
            }
        }
    }

    pub(super) fn finish(self) -> UnusedSpace {
        let (count, copies) = (self.found.len() as u64, self.found.values().map(|found| found.copies).sum());
        let listed =
            self.found.into_iter().take(MAX_LISTED).map(|(key, found)| LeftoverSecret { key, ..found });
        UnusedSpace {
            bytes: self.ranges.iter().map(|range| range.end - range.start).sum(),
            free_pages: self.free_pages,
            copies,
            secrets: Examples { count, items: listed.collect() },
        }
    }
}

/// Returns the key of a Secret's row, if `bytes` end with that row's fields up to its value.
fn key_before(bytes: &[u8]) -> Option<&[u8]> {
    memchr::memrchr_iter(KEY_TAG, bytes).find_map(|tag| {
        let mut rest = &bytes[tag + 1..];
        let length = usize::try_from(decode_varint(&mut rest).ok()?).ok()?;
        let (key, mut rest) = rest.split_at_checked(length)?;
        for tag in VARINT_TAGS {
            rest = rest.strip_prefix(&[tag])?;
            decode_varint(&mut rest).ok()?;
        }
        // Anything else could be a part of some value, which must not be printed.
        (rest.is_empty() && memmem::find(key, b"/secrets/").is_some()).then_some(key)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use wire::Message;
    use wire::mvccpb::KeyValue;

    const KEY: &str = "/registry/secrets/shop/db";

    fn row(key: &'static str, value: &[u8]) -> Vec<u8> {
        let (key, value) = (key.into(), [value, b"hunter2"].concat().into());
        KeyValue { key, create_revision: 10, mod_revision: 300, version: 2, value, lease: 0 }.encode_to_vec()
    }

    /// Searches an empty database that `rest` follows, in slices of `step` bytes.
    fn search(rest: &[u8], step: usize) -> Vec<(Option<String>, u64, u64)> {
        let tree = Database::<u32>::new();
        let file = [&vec![0; tree.size() as usize], rest].concat();
        let mut search = Search::new(&tree, file.len() as u64);
        for after in (0..file.len()).step_by(step) {
            let start = after.saturating_sub(CONTEXT as usize);
            search.feed(start as u64, &file[start..file.len().min(after + step)], after as u64);
        }
        let found = search.finish().secrets.items.into_iter();
        found
            .map(|found| (found.key.map(|key| String::from_utf8(key).unwrap()), found.copies, found.page))
            .collect()
    }

    #[test]
    fn each_copy_is_counted_once_wherever_a_slice_ends() {
        let rest = [row(KEY, SIGNATURES[1]), vec![0; 5000], row(KEY, SIGNATURES[0])].concat();
        for step in [7, 4096, 1 << 20] {
            assert_eq!(search(&rest, step), [(Some(KEY.into()), 2, 4)], "slices of {step} bytes");
        }
    }

    #[test]
    fn a_truncated_row_counts_while_its_signature_is_intact() {
        let row = row(KEY, SIGNATURES[0]);
        let signature = memmem::find(&row, SIGNATURES[0]).unwrap();
        for cut in 1..row.len() {
            let has_start = cut >= signature + SIGNATURES[0].len();
            assert_eq!(
                search(&row[..cut], 4096),
                Vec::from_iter(has_start.then(|| (Some(KEY.into()), 1, 4)))
            );
            assert_eq!(search(&row[cut..], 4096), Vec::from_iter((cut <= signature).then_some((None, 1, 4))));
        }
    }

    #[test]
    fn what_only_resembles_a_secret_is_not_named() {
        let others: [&[u8]; 4] = [
            b"k8s:enc:aescbc:v1:key1:",
            b"k8s\0\x0a\x10\x0a\x02v1\x12\x0aSecretList\x12",
            br#"{"kind":"Secret","name":"db"}"#,
            b"kind: Secret",
        ];
        assert_eq!(others.map(|value| search(&row(KEY, value), 4096).len()), [0; 4]);
        assert_eq!(search(&row("hunter2", SIGNATURES[0]), 4096), [(None, 1, 4)]);
        assert_eq!(search(&[&[KEY_TAG; 50], &[0xff; 50], SIGNATURES[0]].concat(), 4096), [(None, 1, 4)]);
    }
}
