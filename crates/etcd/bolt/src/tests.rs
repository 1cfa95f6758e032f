use crate::*;
use bytes::Bytes;
use std::collections::BTreeMap;

const KEY: &[u8] = b"key";

/// Rebuilds a database from its page descriptions, which checks the structure of its trees.
fn relinked<V: Value>(db: &Database<V>) -> Result<Database<V>, LayoutError> {
    let row = |e: Element<V>| match e.content {
        Content::Value(value) => Row { key: e.key.clone(), value: value.clone() },
        _ => panic!("a leaf has values"),
    };
    let mut layout = Layout::new(db.meta());
    for page in db.pages() {
        let (mut children, mut rows, mut buckets) = (Vec::new(), Vec::new(), Vec::new());
        for e in page.elements() {
            match e.content {
                Content::Child(id) => children.push((e.key.clone(), id)),
                Content::Value(_) => rows.push(row(e)),
                Content::Bucket { root } => {
                    let inline = || BucketRoot::Inline(page.rows_of(e.key).into_iter().map(row).collect());
                    buckets.push((e.key.clone(), root.map_or_else(inline, BucketRoot::Page)));
                }
            }
        }
        match page.bucket {
            _ if page.is_branch() => layout.branch(page.id, page.overflow, children),
            Some(_) => layout.leaf(page.id, page.overflow, rows),
            None => layout.root_leaf(page.id, page.overflow, buckets),
        }
    }
    layout.finish()
}

fn append<V: Value>(db: &mut Database<V>, keys: std::ops::Range<u32>, value: V) -> Commit {
    let mut tx = db.begin();
    keys.for_each(|key| tx.bucket(KEY).put_sequential(&key.to_be_bytes(), value.clone()));
    tx.commit()
}

#[test]
fn random_transactions_keep_the_rows_and_account_for_every_page() {
    for seed in 1..=8u64 {
        let mut state = seed;
        let mut below = |n: u64| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (state >> 33) % n
        };
        let (mut db, mut model) = (Database::<u32>::new(), BTreeMap::new());
        for _ in 0..40 {
            let before = (db.clone(), model.len());
            let mut tx = db.begin();
            let (first, deleting, step) = (below(600), below(2) == 0, 1 + below(2) as usize);
            for n in (first.saturating_sub(150)..first + below(450)).step_by(step) {
                // Long keys make deep trees.
                let key = format!("{n:04}{}", "k".repeat(seed as usize * 90)).into_bytes();
                if deleting {
                    tx.bucket(KEY).delete(&key);
                    model.remove(&key);
                } else {
                    let size = if below(20) == 0 { below(20_000) } else { below(300) } as u32;
                    tx.bucket(KEY).put(&key, size);
                    model.insert(key, size);
                }
            }
            tx.commit();
            assert!(db.rows(KEY).map(|r| (r.key.to_vec(), r.value)).eq(model.clone()), "seed {seed}");
            assert_eq!(before.0.rows(KEY).count(), before.1, "seed {seed}: a clone is independent");
            let mut released = db.clone();
            released.release_pending();
            let rebuilt = relinked(&db).unwrap_or_else(|e| panic!("seed {seed}: {e}"));
            assert!(rebuilt.free_pages().eq(released.free_pages()), "seed {seed}");
        }
    }
}

#[test]
fn a_large_value_is_written_again_with_its_neighbours() {
    let mut db = Database::new();
    let leaves =
        |commit: Commit| commit.written.iter().map(|e| e.count).filter(|n| *n > 1).collect::<Vec<_>>();
    let written: Vec<_> = (0..5).map(|i| leaves(append(&mut db, i..i + 1, 40_000))).collect();
    assert_eq!(written, [vec![10], vec![20], vec![30], vec![40], vec![20, 30]]);
}

#[test]
fn freed_pages_are_pending_for_one_commit() {
    let mut db = Database::new();
    let first = append(&mut db, 0..1, 10);
    assert_eq!((first.txid, db.size(), db.size_in_use()), (2, 5 * 4096, 5 * 4096));
    assert!(db.pending_pages().map(|e| e.first).eq([2, 3]));
    let second = append(&mut db, 1..2, 10);
    assert_eq!((second.written[0].first, second.freed[0].first), (2, 4));
    assert_eq!((db.size(), db.size_in_use()), (5 * 4096, 4 * 4096));
    assert_eq!(db.meta_pages().map(|meta| (meta.txid, meta.root)), [(2, 4), (3, 2)]);
}

#[test]
fn locations_point_at_the_serialized_bytes() {
    // An inline bucket, a single leaf, overflow pages and two levels of branches.
    for (rows, size, depth) in [(3, 10, 1), (3, 1000, 2), (9, 9000, 3), (1000, 1500, 4)] {
        let mut db = Database::new();
        let value = Bytes::from_iter((0..size).map(|i| i as u8));
        append(&mut db, 0..rows, value.clone());
        let file = db.file().concat();
        assert_eq!(file.len() as u64, db.size());
        for key in [0, rows / 2, rows - 1].map(u32::to_be_bytes) {
            let at = db.locate(KEY, &key).unwrap();
            let page = db.page_bytes(at.page).unwrap();
            assert!(file[at.page as usize * 4096..].starts_with(&page));
            assert_eq!((&page[at.key.clone()], &page[at.value]), (&key[..], &value[..]));
            let key_offset = (at.key.start - at.element.start) as u32;
            assert_eq!(page[at.element], [0, key_offset, 4, size].map(u32::to_le_bytes).concat());
            assert_eq!((at.path.len(), at.used), (depth, db.page(at.page).unwrap().used));
        }
        assert_eq!(db.locate(KEY, b"missing"), None);
    }
}

#[test]
fn an_inconsistent_layout_names_the_page() {
    let key = |k: &str| Key::from(k.as_bytes());
    let error = |children: &[(&str, PageId)], overflow, size: u32| {
        let mut layout = Layout::new(Meta { page_size: 4096, root: 2, pages: 8, txid: 1 });
        layout.root_leaf(2, 0, vec![(key("key"), BucketRoot::Page(3))]);
        layout.branch(3, 0, children.iter().map(|(k, id)| (key(k), *id)).collect());
        layout.leaf(4, overflow, vec![Row { key: key("a"), value: size }]);
        layout.leaf(5, 0, vec![Row { key: key("b"), value: 1 }]);
        layout.branch(6, 0, vec![(key("b"), 5)]);
        layout.finish().err().map(|e| e.to_string()).unwrap_or_default()
    };
    assert_eq!(error(&[("a", 4), ("b", 5)], 0, 1), "");
    assert_eq!(error(&[("a", 4), ("b", 3)], 0, 1), "page 3: multiple references");
    assert_eq!(error(&[("a", 4), ("b", 5)], 1, 1), "page 5: multiple references");
    assert_eq!(error(&[("a", 4), ("b", 8)], 0, 1), "page 8: out of bounds");
    assert_eq!(error(&[("a", 4), ("b", 7)], 0, 1), "page 7: not a branch or leaf of its bucket");
    assert_eq!(error(&[("a", 5), ("b", 4)], 0, 1), "page 5: keys are out of order");
    assert_eq!(error(&[("a", 4), ("b", 6)], 0, 1), "page 3: the tree is not balanced");
    assert_eq!(error(&[("a", 4), ("b", 5)], 0, 5000), "page 4: elements exceed the page");
}
