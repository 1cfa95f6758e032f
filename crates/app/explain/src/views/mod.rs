//! What each view shows of the cluster. A module has the name that its view has in `protocol`, `page-state` and `web`.
//!
//! These functions evaluate the page's queries. A query only reads: it sends no request and draws no randomness.
//! Otherwise, opening a view would change the run. Queries therefore read the stores directly, and decrypt with
//! `Transformer::decrypt_locally`, which works out what a KMS plugin would respond without calling it.
//!
//! # Each fact is decided once
//!
//! Two views that work out the same fact will disagree when the cluster is broken. Use these instead:
//!
//! | Fact | Decided in | Reaches the page as |
//! |---|---|---|
//! | Who is a voter, a learner or removed | `cluster/src/roster.rs` | `Member::standing` |
//! | Which command sent a request | `sim/src/command.rs` | The followed request |
//! | What came of a command, and which request stands for it | `command/` | `CommandExplanation` |
//! | What a request can change | `wire/src/grpc/methods.rs` | `trace::Modifies` |
//! | Which history a store or a cache is in | `sim/src/history` | `Fate`, `Outlook::Split` and `Cluster::outages` |
//! | Whose store is read, and whether it is the latest | `source.rs` | `Cluster::source` |
//! | What has become of a write | `fate.rs` | The outcome, `WriteState` and `Value::row` |
//! | What each byte of a value is | `inspect/src/outline` | A tree of `Node`s |
//! | What a revision reads, and what a compaction removes | `views/keys/versions.rs` | `Versions` |
//! | What the watch cache would do with a request | `predict/src/cache_request.rs` | `Prediction` |
//! | Whether the cluster can commit, now or after a fault | `predict/src/network.rs` | `Outlook` |
//! | Whether writes, reads, scheduling and controllers work | `views/cluster/availability` | `Cluster::availability` |
//!
//! The two in `protocol` are pure functions, so that the page can call them for a preview.
//!
//! # Unknown is not empty
//!
//! While no member runs, a query that reads a store is `Unavailable`. An empty list or `NotFound` would tell the user
//! that the data is gone. Likewise, a count that advice depends on is an `Option`, known only from a current store.

pub mod bytes;
pub mod changes;
pub mod cluster;
pub mod encryption;
pub mod keys;
pub mod metrics;
pub mod overview;
pub mod picture;
pub mod raft;
pub mod storage;
pub mod watch_cache;
