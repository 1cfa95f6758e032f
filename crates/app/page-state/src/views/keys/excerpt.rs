//! Chooses the few stored bytes and decoded lines that Keys shows of a value.

use std::ops::Range;

use protocol::query::{Field, Form, Layer, Role, Value};

use crate::highlight::related;
use crate::views::bytes::layers;

/// The number of bytes in a line.
pub const LINE: usize = 8;
/// The number of lines, counting one for a gap.
const LINES: usize = 4;

/// Some lines of a stored value.
#[derive(Debug, PartialEq, Eq)]
pub struct Excerpt {
    /// The offset of each line.
    pub lines: Vec<usize>,
    /// The bytes of the field that it is about.
    pub marked: Range<usize>,
}

/// Returns the value's first line, and those of the first of `paths` that can be read in it.
pub fn excerpt<'a>(layer: &Layer, fields: &[Field], mut paths: impl Iterator<Item = &'a str>) -> Excerpt {
    let find = |path| {
        layer.marks.iter().filter(|_| layer.form != Form::Stored).find(|mark| {
            let field = &fields[mark.field as usize];
            mark.role == Role::Value
                && field.leaf
                && (mark.start as usize) < layer.data.len()
                && related(path, &field.path)
        })
    };
    let marked = paths.find_map(find).map_or(0..0, |mark| mark.start as usize..mark.end as usize);
    // A short value stays on one line, after what precedes it.
    let start = marked.start.min(marked.end.saturating_sub(LINE));
    let lines: Vec<_> = match start <= LINE {
        true => (0..layer.data.len()).step_by(LINE).take(LINES).collect(),
        false => [0]
            .into_iter()
            .chain((start..marked.end.min(layer.data.len())).step_by(LINE))
            .take(LINES - 1)
            .collect(),
    };
    Excerpt { lines, marked }
}

/// Returns the first `lines` of a value as YAML, or as it is if it is plain text.
pub fn decoded_text(value: &Value, lines: usize) -> Option<String> {
    // The layer has only the first bytes, which can end inside a character.
    let is_text = |data| str::from_utf8(data).err().is_none_or(|error| error.error_len().is_none());
    let plain = layers::stored(value).filter(|layer| layer.form != Form::Stored && is_text(&layer.data));
    let layer = value.layers.iter().find(|layer| layer.form == Form::Yaml).or(plain)?;
    let text = layer.data.utf8_chunks().next().map_or("", |chunk| chunk.valid());
    let head: String = text.split_inclusive('\n').take(lines).collect();
    Some(if head.len() < layer.total as usize { head + "…" } else { head })
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::Mark;

    #[test]
    fn only_text_is_shown_as_decoded_and_a_cut_is_marked() {
        let of = |form, data: &[u8], total| {
            let layers = vec![Layer { form, data: data.into(), total, ..Layer::default() }];
            decoded_text(&Value { layers, ..Value::default() }, 2)
        };
        assert_eq!(of(Form::Message, b"a\nb", 3).unwrap(), "a\nb");
        assert_eq!(of(Form::Yaml, b"a\nb\nc", 5).unwrap(), "a\nb\n…");
        assert_eq!(of(Form::Message, &"한글".as_bytes()[..4], 6).unwrap(), "한…");
        assert_eq!([of(Form::Message, b"\xff", 1), of(Form::Stored, b"k8s:enc:", 8)], [None, None]);
    }

    #[test]
    fn a_word_is_not_split_and_ciphertext_is_not_marked() {
        let fields = [Field { path: "data.color".into(), leaf: true, ..Field::default() }];
        let of = |form| {
            let marks = vec![Mark { field: 0, start: 62, end: 66, role: Role::Value }];
            excerpt(
                &Layer { form, data: vec![0; 70], marks, ..Layer::default() },
                &fields,
                ["spec", "data"].into_iter(),
            )
        };
        assert_eq!(of(Form::Protobuf), Excerpt { lines: vec![0, 58], marked: 62..66 });
        assert_eq!(of(Form::Stored), Excerpt { lines: vec![0, 8, 16, 24], marked: 0..0 });
    }
}
