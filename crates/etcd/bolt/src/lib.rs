//! bbolt, the database under etcd: buckets of ordered rows, in copy-on-write B+ trees of fixed-size pages.
//!
//! ```text
//!   meta (page 0 or 1) ─▶ root bucket ─┬─ "key"  ─▶ branch ─┬─▶ leaf
//!                                      │                    └─▶ leaf, overflow, overflow
//!                                      └─ "meta"    (inline: its rows are in the root bucket's page)
//! ```
//!
//! A commit never overwrites a page that is in use. It writes each modified leaf and its ancestors to free pages,
//! or to the end of the file, and then points the older of the two meta pages at the new root. The replaced pages
//! are *pending* until the next transaction begins, and *free* after that. The file never shrinks;
//! defragmentation copies the rows to a new one.
//!
//! # Example
//!
//! ```
//! use bolt::{Database, Extent};
//!
//! // A `u32` stands for a value of that many bytes.
//! let mut db = Database::<u32>::new();
//! let mut tx = db.begin();
//! tx.bucket(b"key").put(b"a", 5000);
//! let commit = tx.commit();
//!
//! // The row needs an overflow page, and the root bucket has moved from page 3 to page 6.
//! assert_eq!(commit.written, [Extent { first: 4, count: 2 }, Extent { first: 6, count: 1 }]);
//! assert_eq!(db.locate(b"key", b"a").unwrap().value, 33..5033);
//!
//! // Deleting the row does not shrink the file.
//! let mut tx = db.begin();
//! tx.bucket(b"key").delete(b"a");
//! tx.commit();
//! assert_eq!((db.size(), db.defragmented().size()), (7 * 4096, 5 * 4096));
//! ```
//!
//! # Design
//!
//! A page is a reference-counted node, so versions and clones of a [`Database`] share their unmodified pages. The
//! tree needs only the size of a [`Value`]; bytes are produced on demand. Where bbolt's result depends on Go's
//! random map order, a hash of the transaction and page IDs decides.
//!
//! Not modelled here: nested buckets, bucket sequences, a freelist stored in the file (etcd sets
//! `NoFreelistSync`), read transactions that outlast a commit, and the old contents of free pages, which are
//! written as zeros.
//!
//! Upstream: `go.etcd.io/bbolt` 1.4, file format version 2.

#![warn(missing_docs)]

mod database;
pub mod format;
mod freelist;
mod layout;
mod node;
mod page;
pub mod read;
mod rebalance;
mod row;
mod spill;
mod transaction;
mod write;

pub use database::Database;
pub use format::{Extent, Meta, PageId};
pub use layout::{BucketRoot, Layout, LayoutError, LayoutProblem};
pub use page::{Content, Element, Location, Page};
pub use row::{Key, Row, Value};
pub use transaction::{BucketMut, Commit, Transaction};
pub use write::{Chunks, Encode};

#[cfg(test)]
mod tests;
