//! Chooses and labels the rows of a stored value that show whether it is encrypted: its start and the followed value.

use std::ops::Range;

use protocol::query::{Field, Form, Layer, Role};

use crate::highlight::related;

/// Bytes per row.
pub const WIDTH: usize = 8;
/// The length of `k8s:enc:`, which the provider's name follows.
const PROVIDER_OFFSET: usize = 8;
/// The length of `k8s\0`.
const MAGIC_LENGTH: usize = 4;
/// The length of the self-described CBOR tag.
const CBOR_TAG_LENGTH: usize = 3;

/// What the bytes of a row are.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants name the parts of a value")]
pub enum Note {
    Protobuf,
    Json,
    Cbor,
    Provider,
    KeyName,
    /// The name of a KMS provider.
    ProviderName,
    KeyId,
    EncryptedSeed,
    EncryptedDek,
    Iv,
    Nonce,
    Ciphertext,
    Tag,
    /// The path of a field that is stored as plaintext.
    Field(String),
}

/// A labelled row of an excerpt, or a gap between rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line {
    /// A row of at most [`WIDTH`] bytes.
    Row {
        /// Their offsets in the value.
        bytes: Range<usize>,
        /// What they are.
        notes: Vec<Note>,
    },
    /// The number of bytes left out.
    Hidden(usize),
}

/// The chosen rows of a stored value, and the byte ranges to mark.
#[derive(Debug, PartialEq, Eq)]
pub struct Excerpt {
    /// The bytes that identify the encoding, or the provider and key.
    pub prefix: Range<usize>,
    /// The followed value, or the ciphertext that holds it.
    pub marked: Range<usize>,
    /// The rows and gaps, in order.
    pub lines: Vec<Line>,
}

impl Excerpt {
    /// Selects the first `rows` rows of a stored value, and as many around the `followed` field or else at the end.
    pub fn new(layer: &Layer, fields: &[Field], followed: Option<&str>, rows: usize) -> Excerpt {
        let part =
            |name| layer.parts.iter().find(|p| p.name == name).map(|p| p.start as usize..p.end as usize);
        let data = followed.and_then(|path| locate(layer, fields, path));
        let readable = data.clone().filter(|_| layer.form != Form::Stored);
        let (prefix_end, encoding) = match layer.form {
            Form::Stored => {
                (part("key").or(part("prefix")).map_or(0, |p| p.end), Some((PROVIDER_OFFSET, Note::Provider)))
            }
            Form::Protobuf => (MAGIC_LENGTH, Some((0, Note::Protobuf))),
            Form::Cbor => (CBOR_TAG_LENGTH, Some((0, Note::Cbor))),
            Form::Json => (0, Some((0, Note::Json))),
            _ => (0, None),
        };

        let count = layer.data.len().div_ceil(WIDTH);
        let head = rows.max(prefix_end.div_ceil(WIDTH)).min(count);
        // In a KMS v2 value, the key ID says more than the ciphertext.
        let subject = part("keyID").or(data.clone().map(|(_, bytes)| bytes));
        let wanted = subject.map_or(count, |bytes| (bytes.start / WIDTH).saturating_sub(1));
        let second = wanted.min(count.saturating_sub(rows)).max(head);
        // A single last row takes no more space than the note that it is hidden.
        let last = if second + rows + 1 >= count { count } else { second + rows };
        let shown: Vec<usize> = (0..head).chain(second..last).map(|row| row * WIDTH).collect();

        let mut notes: Vec<(usize, Note)> = encoding.into_iter().collect();
        let name = if part("encryptedDEKSource").is_some() { Note::ProviderName } else { Note::KeyName };
        notes.extend(part("key").map(|key| (key.start, name)));
        notes.extend(part("keyID").map(|id| (id.start, Note::KeyId)));
        let source = if part("info").is_some() { Note::EncryptedSeed } else { Note::EncryptedDek };
        notes.extend(readable.as_ref().map(|(field, bytes)| (bytes.start, Note::Field(field.path.clone()))));
        // A long part is labelled at the first row that starts inside it.
        for (name, note) in [
            ("iv", Note::Iv),
            ("nonce", Note::Nonce),
            ("ciphertext", Note::Ciphertext),
            ("tag", Note::Tag),
            ("encryptedDEKSource", source),
        ] {
            let start = part(name).and_then(|part| shown.iter().find(|start| part.contains(start)));
            notes.extend(start.map(|&start| (start, note)));
        }

        let (mut lines, mut end) = (Vec::new(), 0);
        for start in shown {
            lines.extend((start > end).then(|| Line::Hidden(start - end)));
            end = layer.data.len().min(start + WIDTH);
            let notes =
                notes.iter().filter(|(at, _)| (start..end).contains(at)).map(|(_, note)| note.clone());
            lines.push(Line::Row { bytes: start..end, notes: notes.collect() });
        }
        lines.extend((layer.total as usize > end).then(|| Line::Hidden(layer.total as usize - end)));
        Excerpt { prefix: 0..prefix_end, marked: data.map(|(_, bytes)| bytes).unwrap_or_default(), lines }
    }
}

/// Returns a field, and the bytes or cipher blocks that hold its value.
fn locate<'a>(layer: &Layer, fields: &'a [Field], path: &str) -> Option<(&'a Field, Range<usize>)> {
    layer.marks.iter().filter(|mark| matches!(mark.role, Role::Value | Role::Covers)).find_map(|mark| {
        let field =
            fields.get(mark.field as usize).filter(|field| field.leaf && related(path, &field.path))?;
        Some((field, mark.start as usize..mark.end as usize))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::{Mark, Part};

    fn layer(form: Form, total: u32) -> Layer {
        Layer { form, total, data: vec![0; total as usize], ..Layer::default() }
    }

    fn row(bytes: Range<usize>, notes: &[Note]) -> Line {
        Line::Row { bytes, notes: notes.into() }
    }

    #[test]
    fn plaintext_shows_the_users_data() {
        let field =
            |path: &str| Field { path: path.into(), leaf: true, value: "x".into(), ..Field::default() };
        let mark = |field, start, end| Mark { field, start, end, role: Role::Value };
        let plain = Layer { marks: vec![mark(0, 30, 32), mark(1, 83, 87)], ..layer(Form::Protobuf, 100) };
        let excerpt =
            Excerpt::new(&plain, &[field("metadata.name"), field("data.password")], Some("data.password"), 2);
        assert_eq!((excerpt.prefix, excerpt.marked), (0..4, 83..87));
        let password = [Note::Field("data.password".into())];
        let expected = [
            row(0..8, &[Note::Protobuf]),
            row(8..16, &[]),
            Line::Hidden(56),
            row(72..80, &[]),
            row(80..88, &password),
            Line::Hidden(12),
        ];
        assert_eq!(excerpt.lines, expected);
    }

    #[test]
    fn ciphertext_shows_its_whole_prefix() {
        let parts = [("prefix", 0, 18), ("key", 18, 23), ("iv", 23, 39), ("ciphertext", 39, 71)];
        let parts = parts.map(|(name, start, end)| Part { name: name.into(), start, end }).into();
        let excerpt = Excerpt::new(&Layer { parts, ..layer(Form::Stored, 71) }, &[], None, 1);
        assert_eq!((excerpt.prefix, excerpt.marked), (0..23, 0..0));
        let expected = [
            row(0..8, &[]),
            row(8..16, &[Note::Provider]),
            row(16..24, &[Note::KeyName]),
            Line::Hidden(40),
            row(64..71, &[Note::Ciphertext]),
        ];
        assert_eq!(excerpt.lines, expected);
    }

    #[test]
    fn a_short_value_is_shown_whole() {
        assert_eq!(
            Excerpt::new(&layer(Form::Message, 9), &[], None, 3).lines,
            [row(0..8, &[]), row(8..9, &[])]
        );
        assert_eq!(Excerpt::new(&layer(Form::Message, 0), &[], None, 3).lines, []);
    }
}
