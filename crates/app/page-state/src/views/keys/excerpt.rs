//! Chooses the few stored bytes that Keys shows beside the decoded value.

use std::ops::Range;

use protocol::query::{Field, Form, Layer, Role};

use crate::highlight::related;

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

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::Mark;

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
