//! Finds the damage that does not keep a file from being read.
//!
//! A stored freelist is compared with the pages that the trees use, as bbolt's `Tx.Check` does. Reading does not need
//! it, but a writer that trusts a wrong one overwrites live pages, or never reuses others.

use super::Error;
use crate::PageId;
use indexmap::IndexSet;

/// What is wrong with a file whose trees can be read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Flaws {
    /// The meta page that is invalid. If it was the newer one, the last commit is lost.
    pub invalid_meta: Option<PageId>,
    /// Why `etcdutl snapshot status` rejects the stored freelist.
    pub freelist: Vec<FreelistError>,
    /// The overflow pages of leaves that have only zeros. Few values contain so many.
    pub zeroed: Vec<PageId>,
}

/// Reports whether the bytes that a leaf uses of one page seem to have been erased. A single zero does not count,
/// because Kubernetes' protobuf envelope ends in one.
pub(super) fn is_zeroed(used: &[u8]) -> bool {
    used.len() > 1 && used.iter().all(|byte| *byte == 0)
}

/// A page about which the stored freelist is wrong. The first three messages are bbolt's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FreelistError {
    /// The freelist names the page again.
    #[error("page {0}: already freed")]
    AlreadyFreed(PageId),
    /// The freelist names a page that is in use.
    #[error("page {0}: reachable freed")]
    ReachableFreed(PageId),
    /// The page is neither in use nor free.
    #[error("page {0}: unreachable unfreed")]
    UnreachableUnfreed(PageId),
    /// The freelist's own page is damaged, or is another page. bbolt cannot open such a file for writing.
    #[error("{0}")]
    Unreadable(Error),
}

/// Checks the `stored` freelist. `nodes` has the first page of each node, and `unreachable` every page without a use.
pub(super) fn freelist(
    stored: &[PageId],
    nodes: &[PageId],
    unreachable: impl Iterator<Item = PageId>,
) -> Vec<FreelistError> {
    let mut freed = IndexSet::new();
    let mut errors: Vec<_> =
        stored.iter().copied().filter(|id| !freed.insert(*id)).map(FreelistError::AlreadyFreed).collect();
    errors.extend(nodes.iter().copied().filter(|id| freed.contains(id)).map(FreelistError::ReachableFreed));
    errors.extend(unreachable.filter(|id| !freed.contains(id)).map(FreelistError::UnreachableUnfreed));
    errors
}
