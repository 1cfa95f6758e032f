//! The Storage view's queries, compared with what etcdctl reports and does.

use crate::common::Page;
use protocol::query::storage::{AlarmKind, Database, PageRef, PageUse, RowState};
use protocol::query::{DatabaseQuery, PageQuery, SnapshotFileQuery};
use protocol::{Config, Fault};

/// Starts etcd alone, and writes a value of 8,892 bytes to one key 20 times.
fn rewritten(etcd_flags: &str) -> Page {
    let mut page = Page::new(Config { kube: false, etcd_flags: etcd_flags.into(), ..Config::default() }, 1);
    page.enter(1, "for i in $(seq 20); do etcdctl put /app/big \"$(seq 2000)\"; sleep 0.2; done");
    page
}

fn database(page: &mut Page, member: usize) -> Database {
    page.query(DatabaseQuery { member })
}

/// Returns m1's `dbSize` and `dbSizeInUse`.
fn reported(page: &mut Page) -> (u64, u64) {
    let output =
        page.enter(1, "sleep 1; etcdctl endpoint status -w json | jq '.[0].Status | .dbSize, .dbSizeInUse'");
    let mut numbers = output.lines().filter_map(|line| line.parse().ok());
    numbers.next().zip(numbers.next()).expect(&output)
}

#[test]
fn the_previews_predict_compaction_and_defragmentation() {
    let mut page = rewritten("");
    let before = database(&mut page, 0);
    assert_eq!((before.revision, before.keys, before.rows), (21, 1, 20));
    assert_eq!((before.file.size, before.file.size_in_use), reported(&mut page));

    page.enter(1, "etcdctl compaction --physical 21");
    assert_eq!((before.after_compaction.size, before.after_compaction.size_in_use), reported(&mut page));
    page.enter(1, "etcdctl defrag");
    assert_eq!((before.after_both.size, before.after_both.size_in_use), reported(&mut page));
    assert!(before.after_both.size < 50_000 && database(&mut page, 1).file.size > 20 * 8_892);
}

#[test]
fn a_row_is_at_its_offset_in_the_snapshot() {
    let mut page = rewritten("");
    let row = PageRef::Row { key: "/app/big".into(), revision: Some(5) };
    let leaf = page.query(PageQuery { member: 1, page: row });
    let row = leaf.rows.iter().find(|row| row.revision == 5).expect("the row is in its page");
    assert_eq!((leaf.usage, row.state), (PageUse::Old, RowState::Superseded(6)));

    let file = page.query(SnapshotFileQuery { member: 1 });
    assert_eq!((file.path.as_str(), file.data.len() % 4096), ("m2-revision-21.db", 32));
    assert!(file.data[leaf.id as usize * 4096 + row.offset as usize..].starts_with(b"\x0a\x08/app/big"));
}

#[test]
fn alarms_are_listed_and_a_stopped_member_has_no_file() {
    let mut page = rewritten("--quota-backend-bytes=150000");
    let full = database(&mut page, 0);
    assert_eq!(full.owner.and_then(|owner| owner.quota), Some(150_000));
    assert_eq!(full.alarms.first().map(|alarm| alarm.kind), Some(AlarmKind::NoSpace));

    page.fault(Fault::Crash { process: "m1".into() });
    for member in [0, 7] {
        assert!(page.try_query(DatabaseQuery { member }).is_err());
    }
}
