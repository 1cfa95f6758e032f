//! Damages a snapshot of upstream (`tests/conformance/snapshots/record.sh salvage`), and gets back what is left.
//!
//! In the namespace `shop`, the ConfigMap `large` takes several pages, and `compacted-N` were deleted before the last
//! compaction. After it, `deleted` was deleted and `changed` was labelled.

use crate::archives::{gzip, zip};
use crate::folder::{Folder, assert_has};
use crate::inspect::database;
use backup::{Backup, Selection};
use bytes::Bytes;
use futures::FutureExt;
use inspect::database::IndexedRow;
use inspect::snapshot::Decrypter;
use protocol::verification::Verdict;
use std::collections::BTreeSet;
use std::ops::Range;

const PAGE: u64 = 4096;
const LARGE: &[u8] = b"/registry/configmaps/shop/large";

fn now<T>(work: impl Future<Output = T>) -> T {
    work.now_or_never().unwrap()
}

fn open(file: &Bytes) -> Option<Backup> {
    now(Backup::open(Box::new(file.clone()), file.len() as u64, |_| ())).ok()
}

fn verdict(file: &Bytes) -> Verdict {
    open(file).map_or(Verdict::Damaged, |backup| {
        backup::verify(&backup, &now(backup::census(&backup, &Decrypter::default()))).verdict()
    })
}

/// Returns where a row is, with its key in the bucket.
fn bytes_of(backup: &Backup, row: &IndexedRow) -> Range<usize> {
    let range = backup.snapshot.range_of(row);
    range.start as usize - row.bucket_key().to_bytes().len()..range.end as usize
}

fn zeroed(file: &[u8], page: u64) -> Bytes {
    let mut file = file.to_vec();
    file[(page * PAGE) as usize..][..PAGE as usize].fill(0);
    file.into()
}

/// Salvages a damaged copy of `file`, checks the result against the original, and returns the uncertain keys.
fn check_salvage(file: &Bytes, original: &Backup, damaged: &Bytes, case: &str) -> BTreeSet<Vec<u8>> {
    let (decrypter, all) = (Decrypter::default(), Selection::default());
    let is_intact = |row| damaged.get(bytes_of(original, row)) == file.get(bytes_of(original, row));
    let before = original.state(None, &decrypter).unwrap();
    let salvaged = now(Backup::salvage(Box::new(damaged.clone()), damaged.len() as u64)).unwrap();
    let after = salvaged.state(None, &decrypter).unwrap();
    let value = |backup: &Backup, row| now(backup.read(row)).unwrap();
    let lost = &salvaged.snapshot.salvage.as_ref().unwrap().lost_revisions;
    for entry in before.entries(&all) {
        let (key, last) = (entry.history.key, entry.history.rows().next_back().unwrap());
        let (name, found) = (String::from_utf8_lossy(key), after.find(key).and_then(|entry| entry.live()));
        if is_intact(last) {
            let expected = entry.live().map(|row| value(original, row));
            assert!(found.map(|row| value(&salvaged, row)) == expected, "{case}: {name} is not as it was");
        } else {
            assert!(
                lost.iter().any(|range| range.contains(&last.revision)),
                "{case}: {name} is lost silently"
            );
        }
    }
    let mut uncertain = BTreeSet::new();
    for (entry, row) in after.entries(&all).filter_map(|entry| Some((entry, entry.live()?))) {
        let name = String::from_utf8_lossy(entry.history.key);
        let stored = original.snapshot.model.index().row(row.bucket_key());
        let is_exact = stored.map(|stored| value(original, stored) == value(&salvaged, row));
        assert_ne!(is_exact, Some(false), "{case}: {name} is corrupt");
        if after.is_uncertain(&entry) {
            uncertain.insert(entry.history.key.to_vec());
        } else {
            assert!(stored.is_some(), "{case}: {name} was deleted and compacted");
        }
    }
    uncertain
}

#[test]
fn no_zeroed_page_is_good_or_loses_an_intact_row() {
    let file = Bytes::from(database("salvage"));
    let original = open(&file).unwrap();
    assert_eq!(
        [verdict(&file), verdict(&file.slice(..file.len() - 32))],
        [Verdict::Good, Verdict::NotFullyChecked]
    );
    let index = original.snapshot.model.index();
    assert!(u64::from(index.history(LARGE).unwrap().put_at(None).unwrap().size) > 4 * PAGE);
    assert_eq!(index.histories(b"/registry/configmaps/shop/compacted-").count(), 1, "the last tombstone");
    let mut uncertain = BTreeSet::new();
    for page in 0..file.len() as u64 / PAGE {
        let damaged = zeroed(&file, page);
        if damaged != file {
            assert_eq!(verdict(&damaged), Verdict::Damaged, "page {page}");
            let unsigned = damaged.slice(..damaged.len() - 32);
            assert_ne!(verdict(&unsigned), Verdict::Good, "page {page}");
            uncertain.append(&mut check_salvage(&file, &original, &damaged, &format!("page {page}")));
            check_salvage(&file, &original, &unsigned, &format!("page {page}, without a checksum"));
        }
    }
    // Otherwise the file has no stale page, and the test proves little.
    assert!(uncertain.iter().any(|key| key.starts_with(b"/registry/configmaps/shop/compacted-")));
}

#[test]
fn no_truncation_loses_an_intact_row() {
    let file = Bytes::from(database("salvage"));
    let original = open(&file).unwrap();
    for size in (20_000..file.len() - 32).step_by(9_001) {
        assert_eq!(verdict(&file.slice(..size)), Verdict::Damaged, "{size} bytes");
        check_salvage(&file, &original, &file.slice(..size), &format!("{size} bytes"));
    }
    check_salvage(&file, &original, &zeroed(&zeroed(&file, 0), 1), "no meta page");
}

#[test]
fn a_torn_value_is_named_and_the_rest_is_exported() {
    let (folder, file) = (Folder::new(), Bytes::from(database("salvage")));
    let original = open(&file).unwrap();
    let large = original.snapshot.model.index().history(LARGE).unwrap().put_at(None).unwrap();
    let page = original.snapshot.range_of(large).start / PAGE + 2;
    let damaged = zeroed(&file, page);
    folder.write("made.db", &damaged[..damaged.len() - 32]);

    // Zeros are valid in a ConfigMap, so it still decodes.
    let get = folder.snapshot("get made.db cm large -n shop");
    assert_eq!(get.status, 1);
    assert_has(&get.stderr, &format!("only zeros in page {page}"));

    let export = folder.snapshot("export made.db -n shop --salvage --dir out");
    assert_eq!(export.status, 1);
    assert_has(&export.stderr, &format!("page {page}: it has only zeros"));
    assert_has(&export.stderr, &format!("Revisions that can be missing: {}\n", large.revision));
    assert_has(&export.stdout, "Wrote 10 objects to out.");
    // A free page has another copy of the row.
    let (_, copy) = folder.files("out/uncertain").pop().unwrap();
    assert!(copy.contains("name: large") && (1..=4000).all(|n| copy.contains(&format!(" {n}\n"))));

    let mut damaged = damaged.to_vec();
    while let Some(at) = damaged.windows(10).position(|bytes| bytes == b"3000\n3001\n") {
        damaged = zeroed(&damaged, at as u64 / PAGE).to_vec();
    }
    folder.write("made.db", &damaged);
    let list = folder.snapshot("list made.db cm -n shop --salvage");
    assert!(!list.stdout.contains("large"), "{}", list.stdout);
    assert_has(&list.stderr, "The newest value of these is lost: /registry/configmaps/shop/large");
}

#[test]
fn a_wrong_byte_in_a_header_loses_no_row() {
    let file = Bytes::from(database("salvage"));
    let original = open(&file).unwrap();
    let leaf = original.snapshot.model.page_of(b"/registry/configmaps/shop/deleted", None).unwrap() * PAGE;
    // The ID, the flags, the count, and the first element's offset and sizes.
    for (offset, value) in [(0, 0xff), (8, 0), (10, 0), (10, 1), (10, 9), (20, 0xff), (24, 3), (28, 3)] {
        let mut damaged = file.to_vec();
        damaged[leaf as usize + offset] = value;
        check_salvage(&file, &original, &damaged.into(), &format!("byte {offset} is {value}"));
    }
}

#[test]
fn damage_within_a_row_makes_its_object_uncertain() {
    let (folder, file) = (Folder::new(), Bytes::from(database("salvage")));
    let original = open(&file).unwrap();
    let mut damaged = file[..file.len() - 32].to_vec();
    let last_row = |name: &str| {
        let history =
            original.snapshot.model.index().history(format!("/registry/configmaps/shop/{name}").as_bytes());
        bytes_of(&original, history.unwrap().rows().next_back().unwrap())
    };
    damaged[last_row("kept-7").end - 1000..][..512].fill(0);
    damaged[last_row("kept-8").end - 1000] = 0xff;
    // The `t` that marks the tombstone of revision 249. A free page has another copy of it.
    damaged[last_row("deleted").start + 17] ^= 1;
    folder.write("made.db", &damaged);
    let list = folder.snapshot("list made.db cm deleted kept-6 kept-7 kept-8 --salvage");
    let states = Vec::from_iter(list.stdout.lines().skip(1).map(|line| line.rsplit(' ').next().unwrap()));
    assert_eq!((list.status, &states[..]), (1, &["249", "live", "uncertain", "uncertain"][..]));
}

#[test]
fn without_its_root_everything_is_uncertain() {
    let (folder, file) = (Folder::new(), Bytes::from(database("salvage")));
    folder.write("made.db", &zeroed(&file, open(&file).unwrap().snapshot.model.tree().meta().root));
    assert_has(&folder.snapshot("list made.db").stderr, "with --salvage");
    let list = folder.snapshot("list made.db cm changed deleted -n shop --salvage");
    let states = Vec::from_iter(list.stdout.lines().map(|line| line.rsplit("   ").next().unwrap().trim()));
    assert!(
        list.status == 1 && states[1] == "uncertain" && states[2].starts_with("deleted at"),
        "{states:?}"
    );

    let export = folder.snapshot("export made.db cm changed -n shop --salvage --dir out");
    assert!(export.status == 1 && !export.stdout.contains("kubectl apply"), "{}", export.stdout);
    assert_has(&folder.files("out/uncertain")[0].1, "version: \"2\"");
}

#[test]
fn a_truncated_archive_is_salvaged_and_a_corrupt_one_is_not() {
    let (folder, file) = (Folder::new(), database("salvage"));
    let k3s = std::fs::read(crate::inspect::recording("kubernetes.db.zip")).unwrap();
    for archive in [gzip(&file), k3s] {
        folder.write("made", &archive[..archive.len() * 9 / 10]);
        let list = folder.snapshot("list made --salvage");
        assert!(list.status == 1 && list.stdout.lines().count() > 150, "{}", list.stderr);
    }
    for mut archive in [gzip(&file), zip(&[("db", &file)])] {
        archive[20_000] ^= 1;
        folder.write("made", &archive);
        let list = folder.snapshot("list made --salvage");
        assert_eq!((list.status, &list.stdout[..]), (1, ""));
        assert_has(&list.stderr, "the compressed data is corrupt");
    }
}

#[test]
fn an_intact_file_needs_no_salvage() {
    let folder = Folder::new();
    let list = folder.snapshot("list monday.db -n shop --salvage");
    assert_eq!((list.status, list.stdout), (0, folder.snapshot("list monday.db -n shop").stdout));
}
