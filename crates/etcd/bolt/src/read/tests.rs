use super::*;
use crate::LayoutProblem;
use crate::format::checksum;

const PAGE: usize = 4096;

fn read(file: &Bytes) -> Result<Database<Bytes>, Error> {
    layout(file, |_, _, value| Ok(value.clone()))
}

/// Returns a file with an inline bucket and one of 300 rows, the latter's branch, and the branch's first leaf.
fn sample() -> (Bytes, usize, usize) {
    let mut db = Database::<Bytes>::new();
    let mut tx = db.begin();
    tx.bucket(b"meta").put(b"term", "2".into());
    for i in 0..300 {
        let size = if i == 200 { 9000 } else { 100 };
        tx.bucket(b"key").put(format!("key{i:03}").as_bytes(), vec![i as u8; size].into());
    }
    tx.commit();
    let path = db.locate(b"key", b"key000").unwrap().path;
    (db.file().concat().into(), path[1] as usize, path[2] as usize)
}

fn patched(file: &[u8], at: usize, bytes: &[u8]) -> Bytes {
    let mut file = file.to_vec();
    file[at..at + bytes.len()].copy_from_slice(bytes);
    file.into()
}

#[test]
fn rows_are_where_the_database_says() {
    let (file, ..) = sample();
    let db = read(&[&file[..], &[7; 32]].concat().into()).unwrap();
    assert_eq!(db.rows(b"key").count(), 300);
    for (bucket, key, value) in [("meta", "term", &b"2"[..]), ("key", "key200", &[200; 9000])] {
        let at = db.locate(bucket.as_bytes(), key.as_bytes()).unwrap();
        assert_eq!(file[at.page as usize * PAGE..][at.value], *value);
    }
}

#[test]
fn errors_name_the_page() {
    let (file, branch, leaf) = sample();
    let (first_child, second_child) = (branch * PAGE + 24, branch * PAGE + 40);
    let first_key = file[leaf * PAGE..].windows(6).position(|w| w == b"key000").unwrap();
    let id = |page: usize| (page as u64).to_le_bytes().to_vec();
    let cases = [
        (first_child, id(branch), branch, Problem::MultipleReferences(branch as u64)),
        (second_child, id(leaf), branch, Problem::MultipleReferences(leaf as u64)),
        (first_child, id(1), branch, Problem::OutOfBounds(1)),
        (first_child, id(9999), branch, Problem::OutOfBounds(9999)),
        (leaf * PAGE, id(77), leaf, Problem::WrongId(77)),
        (leaf * PAGE + 8, vec![4], leaf, Problem::WrongType(4)),
        (leaf * PAGE + 12, vec![255; 4], leaf, Problem::TooLarge(u32::MAX)),
        (leaf * PAGE + 16, vec![1], leaf, Problem::NestedBucket(0)),
        (leaf * PAGE + 28, vec![255; 4], leaf, Problem::InvalidElement(0)),
        (leaf * PAGE + first_key, b"z".to_vec(), leaf, Problem::Layout(LayoutProblem::KeyOrder)),
    ];
    for (at, bytes, page, problem) in cases {
        assert_eq!(read(&patched(&file, at, &bytes)).err(), Some(problem.at(page as u64)));
    }
    let truncated = Problem::Truncated { size: 12_293, expected: file.len() as u64 };
    assert_eq!(read(&file.slice(..3 * PAGE + 5)).err(), Some(truncated.at(3)));
    assert_eq!(read(&Bytes::new()).err(), Some(Error::Invalid));
    assert_eq!(read(&vec![b'x'; 3 * PAGE].into()).err(), Some(Error::Invalid));
}

#[test]
fn falls_back_to_the_other_meta_page() {
    // Page 0 is blank, page 1 is the meta page, page 2 the freelist and page 3 an empty root leaf.
    const LARGE: usize = 16_384;
    let mut meta = [0xED0C_DAED, 2, LARGE as u32, 0].map(u32::to_le_bytes).concat();
    meta.extend([3, 0, 2, 5, 7].map(u64::to_le_bytes).concat());
    meta.extend(checksum(&meta).to_le_bytes());
    let file = patched(&vec![0; 5 * LARGE], LARGE + 16, &meta);
    let file = patched(&file, 2 * LARGE, &[2, 0, 0, 0, 0, 0, 0, 0, 16]);
    let db = read(&patched(&file, 3 * LARGE, &[3, 0, 0, 0, 0, 0, 0, 0, 2])).unwrap();
    assert_eq!(db.meta(), Meta { page_size: 16_384, root: 3, pages: 5, txid: 7 });
    assert_eq!(db.size_in_use(), 4 * 16_384);
}

#[test]
fn damage_never_panics() {
    let (file, ..) = sample();
    for at in (0..file.len()).filter(|at| at % PAGE < 48 || at % 97 == 0) {
        let _ = read(&patched(&file, at, &[!file[at]]));
    }
}
