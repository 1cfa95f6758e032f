//! The revision history of one key, grouped into generations (etcd `server/storage/mvcc/key_index.go`).
//!
//! Puts at revisions 2 and 3, a delete at 4 and a put at 5 produce two generations: {2, 3, 4(t)} and {5}. A
//! tombstone closes a generation and opens an empty one. The generation determines a key's create revision
//! and version.
//!
//! Compaction keeps what a read or a watch at the compact revision still needs:
//!
//! ```text
//! compact at   remaining     reason
//! 3            {3, 4t} {5}   a read at 3 returns the put at 3
//! 4            {4t} {5}      a watch from 4 must receive the deletion
//! 5 or later   {5}           the current value stays, however old it is
//! ```

use crate::revision::Revision;
use std::collections::BTreeSet;

/// The revisions of a key from one creation to the next deletion.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Generation {
    /// The create revision. Zero if the generation was restored from only its tombstone.
    pub created: Revision,
    /// The number of changes, including compacted ones.
    pub ver: i64,
    /// Uncompacted revisions, ascending. Every generation except the last ends with a tombstone.
    pub revs: Vec<Revision>,
}

impl Generation {
    /// Returns the position of the last revision with main ≤ `at`.
    fn last_at(&self, at: i64) -> Option<usize> {
        self.revs.partition_point(|r| r.main <= at).checked_sub(1)
    }
}

/// The revision history of one key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyIndex {
    modified: Revision,
    generations: Vec<Generation>,
}

/// A key's metadata at a given revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KeyVersion {
    pub modified: Revision,
    pub created: Revision,
    pub version: i64,
}

impl KeyIndex {
    /// Creates the index of a key from its oldest backend row.
    pub(crate) fn restored(created: Revision, modified: Revision, ver: i64) -> KeyIndex {
        KeyIndex { modified, generations: vec![Generation { created, ver, revs: vec![modified] }] }
    }

    /// Creates the index of a key whose oldest backend row is a tombstone.
    pub(crate) fn restored_tombstone(rev: Revision) -> KeyIndex {
        let mut ki = KeyIndex::restored(Revision::default(), rev, 1);
        ki.generations.push(Generation::default());
        ki
    }

    /// Returns the revision of the last put or delete.
    pub fn modified(&self) -> Revision {
        self.modified
    }

    /// Returns the generations, oldest first. The last one is empty if the key is deleted.
    pub fn generations(&self) -> &[Generation] {
        &self.generations
    }

    /// Records a put. Revisions must ascend.
    pub(crate) fn put(&mut self, rev: Revision) {
        assert!(rev > self.modified, "a key's revisions ascend: {rev} after {}", self.modified);
        if self.generations.is_empty() {
            self.generations.push(Generation { created: rev, ver: 0, revs: Vec::with_capacity(1) });
        }
        let g = self.generations.last_mut().expect("a generation exists");
        if g.revs.is_empty() {
            g.created = rev;
        }
        g.revs.push(rev);
        g.ver += 1;
        self.modified = rev;
    }

    /// Records a deletion. Returns false if the key does not exist.
    pub(crate) fn tombstone(&mut self, rev: Revision) -> bool {
        if self.generations.last().is_none_or(|g| g.revs.is_empty()) {
            return false;
        }
        self.put(rev);
        self.generations.push(Generation::default());
        true
    }

    /// Returns the put that is visible at revision `at`, or `None` if the key did not exist then.
    pub fn put_at(&self, at: i64) -> Option<Revision> {
        self.get(at).map(|found| found.modified)
    }

    /// Returns the key's metadata as of revision `at`.
    pub(crate) fn get(&self, at: i64) -> Option<KeyVersion> {
        let g = self.generation_at(at)?;
        let n = g.last_at(at)?;
        // Count back from the newest revision, because compaction removes the oldest ones.
        let version = g.ver - (g.revs.len() - n - 1) as i64;
        Some(KeyVersion { modified: g.revs[n], created: g.created, version })
    }

    /// Returns the generation that covers `at`, or `None` if the key did not exist then.
    fn generation_at(&self, at: i64) -> Option<&Generation> {
        let last = self.generations.len().checked_sub(1)?;
        for (i, g) in self.generations.iter().enumerate().rev() {
            let (Some(first), Some(tomb)) = (g.revs.first(), g.revs.last()) else { continue };
            // `at` is between a deletion and the next creation, if any (`keyIndex.findGeneration`).
            if i != last && tomb.main <= at {
                return None;
            }
            if first.main <= at {
                return Some(g);
            }
        }
        None
    }

    /// Drops superseded revisions and adds the surviving ones at or below `at` to `available`.
    pub(crate) fn compact(&mut self, at: i64, available: &mut BTreeSet<Revision>) {
        let (g, r) = self.compaction_point(at);
        if let Some(r) = r {
            available.insert(self.generations[g].revs[r]);
            self.generations[g].revs.drain(..r);
        }
        self.generations.drain(..g);
        // A transaction may delete and recreate a key, so two generations can share a main revision.
        // Compacting at that revision in etcd keeps only the tombstone, and a later read crashes the member.
        // Keep the put as well.
        let later = self.generations.iter().skip(1);
        available.extend(later.filter_map(|g| g.last_at(at).map(|r| g.revs[r])));
    }

    /// Adds the revision that would survive a compaction at `at` to `available`. Skips tombstones, which
    /// hashes exclude for compatibility with older etcd versions.
    pub(crate) fn keep(&self, at: i64, available: &mut BTreeSet<Revision>) {
        if self.is_empty() {
            return;
        }
        let (g, r) = self.compaction_point(at);
        if let Some(r) = r {
            let revs = &self.generations[g].revs;
            if r != revs.len() - 1 || g == self.generations.len() - 1 {
                available.insert(revs[r]);
            }
        }
    }

    /// Returns the positions of the first generation and revision that survive a compaction at `at`.
    fn compaction_point(&self, at: i64) -> (usize, Option<usize>) {
        let last = self.generations.len() - 1;
        let older = |g: &Generation| g.revs.last().is_some_and(|tomb| tomb.main < at);
        let g = self.generations[..last].iter().take_while(|g| older(g)).count();
        (g, self.generations[g].last_at(at))
    }

    /// Returns whether all revisions have been compacted.
    pub(crate) fn is_empty(&self) -> bool {
        matches!(&self.generations[..], [g] if g.revs.is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a key from "2 3 4t 5".
    fn key(history: &str) -> KeyIndex {
        let mut ki = KeyIndex::default();
        for w in history.split_whitespace() {
            match w.strip_suffix('t') {
                Some(n) => assert!(ki.tombstone(Revision::new(n.parse().unwrap(), 0))),
                None => ki.put(Revision::new(w.parse().unwrap(), 0)),
            }
        }
        ki
    }

    #[test]
    fn create_revision_and_version() {
        let ki = key("2 3 4t 5");
        let got: Vec<_> =
            (1..=6).map(|at| ki.get(at).map(|f| (f.created.main, f.modified.main, f.version))).collect();
        assert_eq!(got, [None, Some((2, 2, 1)), Some((2, 3, 2)), None, Some((5, 5, 1)), Some((5, 5, 1))]);
    }

    #[test]
    fn a_deleted_key_cannot_be_deleted_again() {
        let mut ki = key("2 3t");
        assert!(!ki.tombstone(Revision::new(4, 0)));
        assert!(!KeyIndex::default().tombstone(Revision::new(4, 0)));
    }

    #[test]
    fn compaction_keeps_visible_revisions() {
        for (history, at, left) in [
            ("2 3 6", 5, "3 6"),
            ("2 3t", 2, "2 3"),
            ("2 3t", 3, "3"),
            ("2 3t", 4, ""),
            ("2 3t 7", 5, "7"),
            ("2 3t 7 8", 8, "8"),
            ("2", 1, "2"),
        ] {
            let mut ki = key(history);
            let mut available = BTreeSet::new();
            ki.compact(at, &mut available);
            let revs: Vec<String> =
                ki.generations.iter().flat_map(|g| &g.revs).map(|r| r.main.to_string()).collect();
            assert_eq!(revs.join(" "), left, "{history} compacted at {at}");
            assert_eq!(ki.is_empty(), left.is_empty());
        }
    }

    #[test]
    fn a_key_deleted_and_put_in_one_transaction_survives() {
        let mut ki = key("2");
        assert!(ki.tombstone(Revision::new(3, 0)));
        ki.put(Revision::new(3, 1));
        let mut available = BTreeSet::new();
        ki.compact(3, &mut available);
        assert_eq!(available, BTreeSet::from([Revision::new(3, 0), Revision::new(3, 1)]));
        assert_eq!(ki.get(3).map(|f| f.modified), Some(Revision::new(3, 1)));
    }

    #[test]
    fn the_version_survives_a_compaction() {
        let mut ki = key("2 3 4");
        ki.compact(3, &mut BTreeSet::new());
        assert_eq!(ki.get(4).unwrap().version, 3);
        assert_eq!(ki.get(3).unwrap().version, 2);
    }
}
