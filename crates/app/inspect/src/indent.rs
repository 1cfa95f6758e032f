//! Indents the JSON in a layer for display.

use protocol::query::{Form, Layer};

const INDENT: &[u8] = b"  ";

/// Indents a JSON layer, or the JSON body of an HTTP message, and moves its marks and parts with the text.
/// [`Layer::total`] remains the size on the wire. Any other layer, and an excerpt, is returned as it is.
pub fn json(mut layer: Layer) -> Layer {
    let start = match layer.form {
        Form::Json => Some(0),
        Form::Http => layer.parts.iter().find(|part| part.name == "body").map(|body| body.start as usize),
        _ => None,
    };
    let complete = layer.data.len() == layer.total as usize;
    let Some(start) = start.filter(|start| complete && matches!(layer.data.get(*start), Some(b'{' | b'[')))
    else {
        return layer;
    };
    let text = std::mem::take(&mut layer.data);
    let out = &mut layer.data;
    // The new offset of each byte.
    let mut moved = Vec::with_capacity(text.len() + 1);
    let (mut depth, mut in_string, mut escaped) = (0usize, false, false);
    let new_line = |out: &mut Vec<u8>, depth| out.extend(b"\n".iter().chain(&INDENT.repeat(depth)));
    for (i, &byte) in text.iter().enumerate() {
        let structural = i >= start && !in_string;
        if structural && matches!(byte, b'}' | b']') {
            depth = depth.saturating_sub(1);
            if !matches!(out.last(), Some(b'{' | b'[')) {
                new_line(out, depth);
            }
        }
        moved.push(out.len() as u32);
        if !(structural && byte.is_ascii_whitespace()) {
            out.push(byte);
        }
        match byte {
            _ if i < start => {}
            _ if in_string => (in_string, escaped) = (escaped || byte != b'"', !escaped && byte == b'\\'),
            b'"' => in_string = true,
            b'{' | b'[' => {
                depth += 1;
                if !matches!(text.get(i + 1), Some(b'}' | b']')) {
                    new_line(out, depth);
                }
            }
            b',' => new_line(out, depth),
            b':' => out.push(b' '),
            _ => {}
        }
    }
    let length = layer.data.len() as u32;
    let ranges = layer.marks.iter_mut().map(|mark| (&mut mark.start, &mut mark.end));
    for (start, end) in ranges.chain(layer.parts.iter_mut().map(|part| (&mut part.start, &mut part.end))) {
        (*start, *end) = (moved[*start as usize], (moved[*end as usize - 1] + 1).min(length));
    }
    layer
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layers::{self, Fields, ValueBytes};
    use protocol::query::Role;

    #[test]
    fn marks_move_with_their_text() {
        let request = bytes::Bytes::from("PUT /a HTTP/1.1\r\n\r\n{\"a\":{},\"b\":[1,\"x\\\",:{\"]}\n");
        let layer = layers::layer(
            &request,
            "",
            &ValueBytes::default(),
            &mut Fields::default(),
            &<_>::default(),
            (0, 99),
        );
        let layer = json(layer);
        let text = String::from_utf8(layer.data).unwrap();
        assert_eq!(
            text,
            "PUT /a HTTP/1.1\r\n\r\n{\n  \"a\": {},\n  \"b\": [\n    1,\n    \"x\\\",:{\"\n  ]\n}"
        );
        let last = layer.marks.iter().rfind(|mark| mark.role == Role::Value).unwrap();
        assert_eq!(&text[last.start as usize..last.end as usize], "\"x\\\",:{\"");
        assert_eq!(layer.total as usize, request.len());
    }
}
