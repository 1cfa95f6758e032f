//! The format of a value, and where its fields come from.

use serde::{Deserialize, Serialize};

/// The format of a layer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Form {
    #[default]
    Yaml,
    /// Compact JSON, as Go's encoder writes it.
    Json,
    /// An HTTP message.
    Http,
    /// The `k8s\0` envelope and the object in it.
    Protobuf,
    /// A custom resource in CBOR.
    Cbor,
    /// The output of an encrypting transformer.
    Stored,
    /// `etcdserverpb.TxnRequest`, `raftpb.Message`, `raftpb.Entry`, `mvccpb.KeyValue`, …:
    /// named by [`crate::query::Layer::name`].
    Message,
    /// A script.
    Text,
}

/// The source of a field's value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Origin {
    /// The user's manifest.
    User,
    /// Default values of the version.
    Defaults,
    /// kubectl's last-applied-configuration.
    Annotation,
    /// `metadata.managedFields`: who owns which field, kept by the API server.
    ManagedFields,
    /// An admission plugin.
    Admission,
    /// Server-assigned metadata: uid, creationTimestamp, generation, resourceVersion.
    System,
    /// `status`, reported by controllers and kubelets.
    Status,
    /// apiVersion, kind and framing, such as braces and the `k8s\0` wrapper.
    Envelope,
    /// Not tracked.
    #[default]
    Unknown,
}
