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
    /// The bytes of the followed value.
    pub marked: Range<usize>,
}

/// Returns the value's first line, and those of the `followed` field. If that cannot be read in it, the lines are those
/// of the `changed` field, the data or the name, and nothing is marked.
pub fn excerpt(layer: &Layer, fields: &[Field], followed: Option<&str>, changed: Option<&str>) -> Excerpt {
    let find = |path: &str| {
        let mark = layer.marks.iter().filter(|_| layer.form != Form::Stored).find(|mark| {
            let field = &fields[mark.field as usize];
            mark.role == Role::Value
                && field.leaf
                && (mark.start as usize) < layer.data.len()
                && related(path, &field.path)
        })?;
        Some(mark.start as usize..mark.end as usize)
    };
    let marked = followed.and_then(find);
    let mut others = changed.filter(|path| !path.is_empty()).into_iter().chain(["data", "metadata.name"]);
    let shown = marked.clone().or_else(|| others.find_map(find)).unwrap_or_default();
    // A short value stays on one line, after what precedes it.
    let start = shown.start.min(shown.end.saturating_sub(LINE));
    let lines: Vec<_> = match start <= LINE {
        true => (0..layer.data.len()).step_by(LINE).take(LINES).collect(),
        false => [0]
            .into_iter()
            .chain((start..shown.end.min(layer.data.len())).step_by(LINE))
            .take(LINES - 1)
            .collect(),
    };
    Excerpt { lines, marked: marked.unwrap_or_default() }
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
    fn a_word_is_not_split_and_only_the_followed_value_is_marked() {
        let fields = [Field { path: "data.color".into(), leaf: true, ..Field::default() }];
        let of = |form, followed| {
            let marks = vec![Mark { field: 0, start: 62, end: 66, role: Role::Value }];
            excerpt(
                &Layer { form, data: vec![0; 70], marks, ..Layer::default() },
                &fields,
                Some(followed),
                None,
            )
        };
        assert_eq!(of(Form::Protobuf, "data"), Excerpt { lines: vec![0, 58], marked: 62..66 });
        assert_eq!(of(Form::Protobuf, "spec"), Excerpt { lines: vec![0, 58], marked: 0..0 });
        assert_eq!(of(Form::Stored, "data"), Excerpt { lines: vec![0, 8, 16, 24], marked: 0..0 });
    }
}
