//! The Raft consensus algorithm as a pure state machine, following go.etcd.io/raft/v3.
//!
//! Raft keeps the same log on every node. The nodes elect a *leader* for a numbered *term*. The leader appends
//! each proposal to its log and replicates it to the *followers*. An entry of the current term is *committed*
//! once a majority (a *quorum*) has persisted it. A candidate needs votes from a quorum, and nodes reject
//! candidates whose log is behind their own, so every later leader has all committed entries.
//!
//! This crate has no I/O, clock or randomness of its own. The application feeds a [`RawNode`] and processes the
//! [`Ready`] batches that it produces:
//!
//! ```text
//!   tick()  step(message)  propose(data)  read_index(context)
//!                  │
//!                  ▼
//!             ┌─────────┐  ready()   1. persist hard_state and entries
//!             │ RawNode │ ────────▶  2. send messages
//!             └─────────┘            3. apply committed_entries
//!                  ▲                 4. advance()
//!                  └───────────────────────┘
//! ```
//!
//! A leader may send `MsgApp` while it persists its own entries. Only its own acknowledgement must wait for the
//! disk, and `advance` delivers it.
//!
//! Elections are in `raft/mod.rs`, replication in `raft/leader.rs` and linearizable reads in
//! `raft/read_index.rs`. Log messages match upstream's. Not modelled here: joint consensus and asynchronous
//! storage writes.
//!
//! Comments cite the *Raft paper* (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm",
//! extended version) and the *thesis* (Ongaro, "Consensus: Bridging Theory and Practice").
//!
//! # Example
//!
//! Two of three nodes are a quorum, so they elect a leader and commit a write while node 3 is down.
//!
//! ```
//! use raft::{Config, MemoryStorage, RawNode};
//! use wire::raftpb::ConfState;
//!
//! /// Runs the nodes until they are idle, and returns the commands that each applied.
//! fn run(nodes: &mut [(RawNode, MemoryStorage)]) -> Vec<(u64, bytes::Bytes)> {
//!     let mut applied = Vec::new();
//!     while let Some((node, storage)) = nodes.iter_mut().find(|(node, _)| node.has_ready()) {
//!         let (id, ready) = (node.status().id, node.ready());
//!         storage.append(&ready.entries);
//!         if let Some(hard_state) = ready.hard_state {
//!             storage.set_hard_state(hard_state);
//!         }
//!         applied.extend(ready.committed_entries.into_iter().filter_map(|e| Some((id, e.data?))));
//!         node.advance();
//!         for message in ready.messages.into_iter().filter(|message| message.to != 3) {
//!             nodes[message.to as usize - 1].0.step(message).unwrap();
//!         }
//!     }
//!     applied
//! }
//!
//! let mut nodes = [1, 2].map(|id| {
//!     let storage = MemoryStorage::new();
//!     storage.set_conf_state(0, ConfState { voters: vec![1, 2, 3], ..ConfState::default() });
//!     (RawNode::new(Config::new(id, storage.clone())), storage)
//! });
//! nodes[0].0.campaign();
//! run(&mut nodes);
//! assert_eq!(nodes[1].0.status().soft_state.lead, 1);
//!
//! nodes[0].0.propose("x=1".into()).unwrap();
//! assert_eq!(run(&mut nodes), [(1, "x=1".into()), (2, "x=1".into())]);
//! ```

#![warn(missing_docs)]

mod conf_change;
mod config;
mod log;
mod node;
mod progress;
mod quorum;
mod raft;
mod storage;
mod tracker;
mod unstable;

pub use conf_change::{ConfChangeSingle, ConfChangeTransition, ConfChangeV2, ENTRY_CONF_CHANGE_V2};
pub use config::{Config, Logger, ReadOnlyOption, RoleObserver};
pub use node::{RawNode, Ready, Status};
pub use progress::{Inflights, Progress, ProgressState};
pub use quorum::{VoteResult, committed_index, vote_result};
pub use raft::{ReadQuorum, ReadState, Refusal, SoftState, StateRole};
pub use storage::{MemoryStorage, StorageError};

/// The placeholder for "no node", such as an unknown leader. Node IDs are never 0.
pub const NONE: u64 = 0;

/// An error from proposing an entry or stepping a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// There is no leader, or the leader is not accepting proposals.
    #[error("raft proposal dropped")]
    ProposalDropped,
    /// A node-local message type was received from the network.
    #[error("raft: cannot step raft local message")]
    StepLocalMsg,
    /// A response was received from a node outside the configuration.
    #[error("raft: cannot step as peer not found")]
    StepPeerNotFound,
    /// A configuration change would enter or leave a joint configuration.
    #[error("not modelled here: joint consensus")]
    JointConsensus,
}

#[cfg(test)]
mod tests;
