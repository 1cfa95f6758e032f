//! Outlines an encrypted value.

use super::{Draft, escaped};
use encryption::PartKind;
use protocol::query::Form;
use protocol::query::outline::{NodeKind, SegmentKind};

/// `plain` is the size of the decrypted value, if it is known.
pub(super) fn drafts(data: &[u8], plain: Option<u32>) -> Vec<Draft> {
    let layout = encryption::layout(data, plain.map(|plain| plain as usize));
    let (mut drafts, mut framing, mut depth) = (Vec::new(), None, 0);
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
                let name = match bytes {
                    [0] => "AES_GCM_KEY".into(),
                    [1] => "HKDF_SHA256_XNONCE_AES_GCM_SEED".into(),
                    _ => super::object::varint(bytes).to_string(),
                };
                let mut draft = Draft::new(NodeKind::Varint, start, name);
                draft.node.name = "encryptedDEKSourceType".into();
                draft
            }
            PartKind::Plain | PartKind::Opaque => binary(NodeKind::Damaged),
        };
        // In a KMS value, one field has the info, the nonce, the ciphertext and the tag.
        if matches!(part.kind, PartKind::Info | PartKind::Nonce | PartKind::Ciphertext | PartKind::Tag) {
            if let Some(header) = framing.take() {
                let mut field = Draft::new(NodeKind::Nested, start, String::new());
                field.node.name = "encryptedData".into();
                field.cuts.insert(0, (SegmentKind::Header, header));
                drafts.push(field);
                depth = 1;
            }
            draft.node.depth = depth;
        }
        draft.cuts.splice(..0, framing.take().map(|start| (SegmentKind::Header, start)));
        drafts.push(draft);
    }
    if let Some(partial @ 1..) = crate::decode::partial_block(data, &layout) {
        // The partial block can be the only one.
        drafts.pop_if(|draft| draft.start() == data.len() - partial);
        drafts.push(Draft::new(NodeKind::Damaged, data.len() - partial, String::new()));
    }
    drafts
}
