//! The diagram of Keys, compared with what etcdctl does.

use crate::common::Page;
use protocol::query::versions::{Folder, ReadResult, Versions};
use protocol::query::{KeyQuery, Source, StoredRow, ValueQuery, VersionsQuery};

fn versions(page: &mut Page, at: Option<i64>) -> Versions {
    page.query(VersionsQuery {
        folder: Folder::Prefix("/f/".into()),
        at,
        around: None,
        first: 0,
        rows: 3,
        columns: 12,
    })
}

/// Makes seven writes, and returns the revision before them.
fn write(page: &mut Page) -> i64 {
    page.enter(1, "for op in 'put /f/a 1' 'put /f/b 1' 'put /f/a 2' 'del /f/b' 'put /f/c 1' 'put /f/b 2' 'put /f/d/e 1'; do etcdctl $op; done");
    page.query(KeyQuery { key: "/f/a".into(), around: None, with_fields: true }).history[0].mod_revision - 1
}

#[test]
fn the_cursor_reads_the_past() {
    let page = &mut Page::bare(1, 1);
    let base = write(page);
    let past = versions(page, Some(base + 4));
    let reads: Vec<_> = past.rows.iter().map(|row| row.read).collect();
    assert_eq!(
        reads,
        [ReadResult::Version { version: 2, revision: base + 3 }, ReadResult::Deleted, ReadResult::NotYet]
    );
    assert_eq!(page.enter(1, &format!("etcdctl get --prefix /f/ --rev {}", base + 4)), "/f/a\n2\n");
    assert!(past.rows.iter().map(|row| &row.read_preview).eq(["2", "", ""]));
    let bars: Vec<_> =
        past.rows[1].bars.iter().map(|bar| (bar.version, bar.columns.clone(), bar.is_recreation)).collect();
    assert_eq!(bars, [(1, 1..3, false), (0, 3..4, false), (1, 5..7, true)]);
    assert_eq!((past.keys, past.hidden_rows), (Some(1), [0, 1]));

    let source = Source::Stored { key: "/f/b".into(), revision: Some(base + 4) };
    let tombstone = page.query(ValueQuery { source, len: 64, outline: true });
    assert_eq!(tombstone.row, Some(StoredRow::Tombstone { previous: Some(base + 2) }));
    assert_eq!(tombstone.layers[0].data, b"\x0a\x04/f/b");
}

#[test]
fn a_compaction_drops_exactly_the_marked_versions() {
    let page = &mut Page::bare(1, 1);
    let base = write(page);
    for (at, dropped) in (base + 1..).zip([0, 0, 1, 1, 1, 0]) {
        let bars = |versions: Versions| versions.rows.into_iter().flat_map(|row| row.bars);
        let before = versions(page, Some(at));
        assert_eq!(before.droppable, dropped);
        page.enter(1, &format!("etcdctl compaction --physical {at}"));
        let kept = bars(before).filter(|bar| !bar.is_droppable).map(|bar| bar.revision);
        assert!(bars(versions(page, None)).map(|bar| bar.revision).eq(kept), "at {at}");
        assert_eq!(versions(page, Some(at - 1)).rows[0].read, ReadResult::Compacted);
    }
}

#[test]
fn long_histories_and_large_folders_are_windowed_around_the_selection() {
    let page = &mut Page::bare(1, 1);
    page.enter(1, "for i in $(seq 10 29); do etcdctl put /f/$i v; done; for i in $(seq 399); do etcdctl put /f/20 $i; done");
    let newest = page.query(KeyQuery { key: "/f/20".into(), around: None, with_fields: true });
    let created = newest.history[0].create_revision;
    let oldest = page.query(KeyQuery { key: "/f/20".into(), around: Some(created), with_fields: true });
    assert_eq!([newest.omitted, oldest.omitted], [[200, 0], [0, 300]]);
    let query = |folder, first| VersionsQuery {
        folder,
        at: Some(created + 100),
        around: None,
        first,
        rows: 3,
        columns: 12,
    };
    assert_eq!(page.query(query(Folder::Prefix("/f/".into()), 9)).hidden_rows, [9, 8]);
    assert_eq!(page.query(query(Folder::Key("/f/2".into()), 0)).rows, []);
    let window = page.query(query(Folder::Key("/f/20".into()), 0));
    assert_eq!((window.rows.len(), window.columns.len()), (1, 12));
    assert!(window.columns.contains(&window.cursor) && window.beyond.iter().all(Option::is_some));
}

#[test]
fn the_start_of_a_value_is_not_shown_as_all_of_it() {
    let page = &mut Page::bare(1, 1);
    page.enter(1, r"printf 'one\ntwo' | etcdctl put /f/a");
    assert_eq!(versions(page, None).rows[0].read_preview, "one…");
}
