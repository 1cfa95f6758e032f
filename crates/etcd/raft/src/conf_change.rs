//! The second encoding of configuration changes (upstream: `raftpb.ConfChangeV2`). etcd proposes only the
//! first, [`ConfChange`]. A change to one node means the same in both; all others need joint consensus.

use crate::Error;
use bytes::Bytes;
use prost::Message as _;
use wire::raftpb::{
    CONF_CHANGE_ADD_LEARNER_NODE, CONF_CHANGE_ADD_NODE, CONF_CHANGE_REMOVE_NODE, ConfChange, Entry,
};

/// An entry's payload is a [`ConfChangeV2`].
pub const ENTRY_CONF_CHANGE_V2: i32 = 2;

/// Whether a change passes through a joint configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum ConfChangeTransition {
    /// Only if it changes several nodes.
    Auto = 0,
    /// Always, and Raft leaves the joint configuration.
    JointImplicit = 1,
    /// Always, and the application leaves the joint configuration.
    JointExplicit = 2,
}

/// The part of a [`ConfChangeV2`] that concerns one node.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ConfChangeSingle {
    /// One of `CONF_CHANGE_*`.
    #[prost(int32, required, tag = "1")]
    pub r#type: i32,
    /// The ID of the node.
    #[prost(uint64, required, tag = "2")]
    pub node_id: u64,
}

/// A configuration change of any number of nodes.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ConfChangeV2 {
    /// A [`ConfChangeTransition`].
    #[prost(enumeration = "ConfChangeTransition", required, tag = "1")]
    pub transition: i32,
    /// The changes. An empty list leaves a joint configuration.
    #[prost(message, repeated, tag = "2")]
    pub changes: Vec<ConfChangeSingle>,
    /// The application's data.
    #[prost(bytes = "bytes", optional, tag = "3")]
    pub context: Option<Bytes>,
}

impl ConfChangeV2 {
    /// Returns the equivalent [`ConfChange`], for [`crate::RawNode::apply_conf_change`].
    ///
    /// # Errors
    /// [`Error::JointConsensus`] if the change enters or leaves a joint configuration.
    pub fn to_simple(&self) -> Result<ConfChange, Error> {
        match self.changes[..] {
            [ConfChangeSingle { r#type, node_id }]
                if self.transition == ConfChangeTransition::Auto as i32 =>
            {
                Ok(ConfChange { id: 0, r#type, node_id, context: self.context.clone() })
            }
            _ => Err(Error::JointConsensus),
        }
    }
}

/// Formats the configuration change in `entry` for the log (`DescribeConfChange`).
pub(crate) fn describe(entry: &Entry) -> String {
    let kind = |r#type| match r#type {
        CONF_CHANGE_ADD_NODE => "ConfChangeAddNode",
        CONF_CHANGE_REMOVE_NODE => "ConfChangeRemoveNode",
        CONF_CHANGE_ADD_LEARNER_NODE => "ConfChangeAddLearnerNode",
        _ => "ConfChangeUpdateNode",
    };
    let change = if entry.r#type == ENTRY_CONF_CHANGE_V2 {
        ConfChangeV2::decode(entry.payload()).unwrap_or_default()
    } else {
        let ConfChange { r#type, node_id, context, .. } =
            ConfChange::decode(entry.payload()).unwrap_or_default();
        ConfChangeV2 {
            changes: vec![ConfChangeSingle { r#type, node_id }],
            context,
            ..ConfChangeV2::default()
        }
    };
    let mut text = format!("transition:ConfChangeTransition{:?}", change.transition());
    for single in &change.changes {
        text += &format!(" changes:{{type:{} node_id:{}}}", kind(single.r#type), single.node_id);
    }
    if let Some(context) = change.context.filter(|context| !context.is_empty()) {
        text += &format!(" context:{:?}", String::from_utf8_lossy(&context));
    }
    text
}
