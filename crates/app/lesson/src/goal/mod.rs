//! The CEL expressions of goals and placeholders, and what they can read of the cluster and the attempt.

pub(crate) mod changes;
pub(crate) mod context;
pub(crate) mod expression;
pub(crate) mod names;
pub(crate) mod raft;
pub(crate) mod requests;
pub(crate) mod scope;
pub(crate) mod sent_requests;
