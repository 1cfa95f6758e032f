//! Chooses the lines that Keys shows of a value that has nothing to be compared with.

use protocol::query::{Form, Value};

use crate::views::bytes::layers;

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
    use protocol::query::Layer;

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
}
