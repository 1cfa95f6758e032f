//! Outlines an encrypted value.

use super::{Draft, escaped};
use encryption::PartKind;
use protocol::query::Form;
use protocol::query::outline::{NodeKind, SegmentKind};

/// `plain` is the size of the decrypted value, if it is known.
pub(super) fn drafts(data: &[u8], plain: Option<u32>) -> Vec<Draft> {
    let layout = encryption::layout(data);
    let (mut drafts, mut framing) = (Vec::new(), None);
    for part in &layout.parts {
        let (start, bytes) = (part.range.start, &data[part.range.clone()]);
        let binary = |kind| Draft::new(kind, start, String::new());
        let mut draft = match part.kind {
            PartKind::Prefix => {
                let end = layout.range_of(PartKind::KeyName).map_or(part.range.end, |name| name.end);
                Draft::new(NodeKind::Prefix(Form::Stored), start, escaped(&data[..end]))
            }
            PartKind::KeyName => continue,
            PartKind::Framing => {
                framing.get_or_insert(start);
                continue;
            }
            PartKind::Iv => binary(NodeKind::Iv),
            PartKind::Nonce => binary(NodeKind::Nonce),
            PartKind::Ciphertext => {
                let padding = plain.and_then(|plain| (bytes.len() as u32).checked_sub(plain));
                binary(NodeKind::Ciphertext { padding: padding.filter(|padding| *padding > 0) })
            }
            PartKind::Tag => binary(NodeKind::AuthTag),
            PartKind::Info => binary(NodeKind::KdfInfo),
            PartKind::KeyId => Draft::new(NodeKind::KeyId, start, escaped(bytes)),
            PartKind::EncryptedDekSource => binary(NodeKind::EncryptedDek),
            PartKind::Annotation => Draft::raw("annotations", start, bytes),
            PartKind::DekSourceType => {
                let mut draft = Draft::new(NodeKind::Varint, start, bytes[0].to_string());
                draft.node.name = "encryptedDEKSourceType".into();
                draft
            }
            PartKind::Plain | PartKind::Opaque => binary(NodeKind::Damaged),
        };
        draft.cuts.splice(..0, framing.take().map(|start| (SegmentKind::Header, start)));
        drafts.push(draft);
    }
    drafts
}
