//! Recognizes what another release of Kubernetes has stored, and this one cannot decode.

use apimachinery::codec::proto;
use apimachinery::codec::spans::{self, Content, FieldSpan};
use protocol::KUBERNETES;
use protocol::backup::Note;

/// The start of the frame in which Kubernetes 1.38 can compress a value, before it encrypts it. The algorithm's number
/// and a CRC-32C follow (`k8s.io/apiserver/pkg/storage/value/compression`).
const COMPRESSED_PREFIX: &[u8] = b"\0k8s";
/// The number of lost fields that are named.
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

/// The protobuf fields of a value that the schema lacks, and so the decoded object. Each list names the first ones, and
/// a last item counts the others.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct LostFields {
    /// Those that upstream has removed, as in `spec.topologyKeys`. Empty ones are omitted, because a server writes most
    /// fields even if they are not set.
    pub removed: Vec<String>,
    /// The others, presumably of a later release, by the path of their message and their number, as in `spec #99`.
    pub unknown: Vec<String>,
}

impl LostFields {
    /// Finds those of a plaintext value.
    pub fn of(plain: &[u8]) -> LostFields {
        let all =
            plain.starts_with(&proto::MAGIC).then(|| spans::spans(plain).ok()).flatten().unwrap_or_default();
        let is_set = |span: &FieldSpan| !matches!(plain.get(span.value.clone()), Some([] | [0]));
        let mut lost = LostFields::default();
        for span in &all {
            let (list, name) = match span.content {
                Content::Removed if is_set(span) => {
                    (&mut lost.removed, format!("{}.{}", span.path, span.label))
                }
                Content::Unknown => (&mut lost.unknown, format!("{} #{}", span.path, span.number)),
                _ => continue,
            };
            list.push(name.trim_start_matches(['.', ' ']).to_owned());
        }
        for names in [&mut lost.removed, &mut lost.unknown] {
            names.dedup();
            if names.len() > MAX_FIELDS {
                names.splice(MAX_FIELDS.., [format!("… (+{})", names.len() - MAX_FIELDS)]);
            }
        }
        lost
    }

    /// Returns a note and a warning for each list that is not empty, for an object that is exported without them.
    pub fn warnings(&self) -> Vec<(Note, String)> {
        let lists = [
            (Note::RemovedFields, "no longer has", &self.removed),
            (Note::UnknownFields, "does not have", &self.unknown),
        ];
        let warning = |(note, lacks, names): (Note, &str, &Vec<String>)| {
            let (version, names) = (KUBERNETES.series(), names.join(", "));
            (note, format!("left out protobuf fields that Kubernetes {version} {lacks}: {names}"))
        };
        lists.into_iter().filter(|(.., names)| !names.is_empty()).map(warning).collect()
    }
}

#[test]
fn removed_fields_are_told_from_later_ones() {
    // The metadata has an empty clusterName and a field 99, and the spec has topologyKeys.
    let service = b"k8s\0\n\x0d\n\x02v1\x12\x07Service\x12\x0d\n\x05\x7a\0\x98\x06\x01\x12\x04\x82\x01\x01*";
    let lost = LostFields::of(service);
    assert_eq!(
        lost,
        LostFields { removed: vec!["spec.topologyKeys".into()], unknown: vec!["metadata #99".into()] }
    );
}
