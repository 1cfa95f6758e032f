//! Recognizes what a later release of Kubernetes has stored, and this one cannot decode.

use apimachinery::codec::proto;
use apimachinery::codec::spans::{self, Content, FieldSpan};
use protocol::KUBERNETES;

/// The start of the frame in which Kubernetes 1.38 can compress a value, before it encrypts it. The algorithm's number
/// and a CRC-32C follow (`k8s.io/apiserver/pkg/storage/value/compression`).
const COMPRESSED_PREFIX: &[u8] = b"\0k8s";
/// The number of unknown fields that are named.
const MAX_FIELDS: usize = 20;

/// Fails if a plaintext value has the compression frame.
pub(crate) fn require_uncompressed(plain: &[u8]) -> Result<(), String> {
    let algorithm = match plain.strip_prefix(COMPRESSED_PREFIX) {
        Some([0, ..]) => "stored as it is".to_owned(),
        Some([1, ..]) => "DEFLATE".to_owned(),
        Some([other, ..]) => format!("algorithm {other}"),
        _ => return Ok(()),
    };
    Err(format!("not modelled here: the compression frame of Kubernetes 1.38 ({algorithm})"))
}

/// Names the first protobuf fields of a plaintext value that the schema lacks, each by the path of its message and its
/// number, as in `spec #99`. The decoded object does not have them. A last item counts those left out.
pub fn unknown_fields(plain: &[u8]) -> Vec<String> {
    let all =
        plain.starts_with(&proto::MAGIC).then(|| spans::spans(plain).ok()).flatten().unwrap_or_default();
    let name = |span: &FieldSpan| format!("{} #{}", span.path, span.number).trim_start().to_owned();
    let mut names: Vec<_> = all.iter().filter(|span| span.content == Content::Unknown).map(name).collect();
    names.dedup();
    if names.len() > MAX_FIELDS {
        names.splice(MAX_FIELDS.., [format!("… (+{})", names.len() - MAX_FIELDS)]);
    }
    names
}

/// Returns the warning for an object that is exported without its [`unknown_fields`], if it has any.
pub fn export_warning(plain: &[u8]) -> Option<String> {
    let (fields, version) = (unknown_fields(plain).join(", "), KUBERNETES.series());
    (!fields.is_empty())
        .then(|| format!("left out protobuf fields that Kubernetes {version} does not have: {fields}"))
}
