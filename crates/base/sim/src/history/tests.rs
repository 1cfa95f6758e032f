use super::Relation::{Behind, Continues, Diverged, Inherits, Unrelated};
use super::*;

/// Applies a put for each letter. The letter stands for the entry's contents.
fn put(histories: &Histories, from: Position, letters: &str) -> Position {
    letters.bytes().fold(from, |at, letter| {
        let step = Step { index: at.index + 1, revision: at.revision.max(1) + 1, digest: letter.into() };
        histories.advance(at, step, None)
    })
}

fn restore(histories: &Histories, snapshot: Position, bump: i64) -> Position {
    let step = Step { index: 1, revision: snapshot.revision + bump, digest: 0 };
    histories.advance(snapshot, step, Some(Fork::Restore))
}

#[test]
fn members_that_apply_the_same_entries_share_a_history() {
    let h = &Histories::default();
    let [ahead, behind] = ["abc", "ab"].map(|letters| put(h, Position::default(), letters));
    assert_eq!((h.relation(ahead, behind), h.relation(behind, ahead)), (Continues, Behind));
    assert_eq!(put(h, behind, "c"), ahead);
}

#[test]
fn a_restore_keeps_the_revisions_of_its_snapshot_only() {
    for bump in [0, 1000] {
        let h = &Histories::default();
        let snapshot = put(h, Position::default(), "ab");
        let lost = put(h, snapshot, "c");
        let restored = restore(h, snapshot, bump);
        assert_eq!(restore(h, snapshot, bump), restored, "the second member");
        let now = put(h, restored, "xyz");
        assert_eq!(
            [snapshot, lost, restored].map(|seen| h.relation(now, seen)),
            [Inherits, Diverged, Continues]
        );
        assert_eq!([3, 4].map(|revision| h.includes(now, lost.history, revision)), [true, false]);
        // The old data directories are used again.
        assert_eq!([lost, now].map(|seen| h.relation(put(h, lost, "d"), seen)), [Continues, Diverged]);
        assert_eq!(h.relation(put(h, restored, "uvw"), now), Diverged, "a second restore");
    }
}

#[test]
fn an_old_copy_forks_when_it_applies_another_entry() {
    let h = &Histories::default();
    let copy = put(h, Position::default(), "ab");
    let original = put(h, copy, "cd");
    h.record_file(7, copy);
    let replayed = put(h, h.of_file(7, 0, 0), "c");
    assert_eq!(
        [replayed, put(h, replayed, "x")].map(|store| h.relation(store, original)),
        [Behind, Diverged]
    );
}

#[test]
fn a_forced_cluster_continues_the_log_without_the_dropped_member() {
    let h = &Histories::default();
    let before = put(h, Position::default(), "ab");
    let forced = h.advance(before, Step { index: 3, revision: 3, digest: 0 }, Some(Fork::Forced(9)));
    let forced = put(h, forced, "c");
    assert_eq!((h.relation(forced, before), h.relation(before, forced)), (Continues, Diverged));
    assert_eq!([forced, restore(h, forced, 0)].map(|store| h.dropped_members(store)), [vec![9], vec![]]);
}

#[test]
fn unknown_databases_are_related_once_they_have_applied_the_same_entry() {
    let h = &Histories::default();
    let (m1, m2, other) = (h.of_file(1, 10, 5), h.of_file(2, 9, 4), h.of_file(3, 10, 5));
    let (m1, m2, other) = (put(h, m1, "b"), put(h, m2, "a"), put(h, other, "x"));
    assert_eq!(h.relation(m2, m1), Unrelated);
    assert_eq!(put(h, m2, "b"), m1);
    assert_eq!([m2, other].map(|seen| h.relation(m1, seen)), [Continues, Unrelated]);
    // A snapshot that ends at revision 5 cannot have revision 6.
    assert_eq!(h.relation(restore(h, h.of_file(4, 10, 5), 1000), m1), Diverged);
}

#[test]
fn a_store_from_before_the_remembered_entries_has_an_unknown_past() {
    let h = &Histories::default();
    let old = put(h, Position::default(), "ab");
    let now = put(h, old, &"c".repeat(MAX_ENTRIES + 2));
    let replaying = put(h, old, "c");
    assert_eq!(h.relation(replaying, now), Unrelated);
    assert_eq!(h.relation(put(h, replaying, "cc"), now), Behind, "it has reached a remembered entry");
}

#[test]
fn a_cache_that_has_watched_across_a_restore_stays_wrong() {
    let h = &Histories::default();
    let snapshot = put(h, Position::default(), "ab");
    let mut caches = [snapshot, put(h, snapshot, "c")].map(Seen::from);
    let restored = restore(h, snapshot, 0);
    assert_eq!(caches.map(|seen| seen.relation(restored, h)), [Inherits, Diverged]);
    let now = put(h, restored, "xyz");
    caches.iter_mut().for_each(|seen| seen.advance(now.into(), now.revision, h));
    assert_eq!(caches.map(|seen| seen.relation(now, h)), [Behind, Diverged]);
}
