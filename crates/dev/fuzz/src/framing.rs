//! Divides an input into a mode byte and sections.
//!
//! A target adds the lengths, padding and checksums of its format itself, so a mutation that inserts or removes bytes
//! does not invalidate the rest of the input.

const SEPARATOR: &[u8] = b"\n8<\n";

/// Splits the bytes that follow the mode.
pub fn sections(mut data: &[u8]) -> Vec<&[u8]> {
    let mut sections = Vec::new();
    while let Some(at) = data.windows(SEPARATOR.len()).position(|window| window == SEPARATOR) {
        sections.push(&data[..at]);
        data = &data[at + SEPARATOR.len()..];
    }
    sections.push(data);
    sections
}

/// Builds an input.
pub fn join(mode: u8, sections: impl IntoIterator<Item = Vec<u8>>) -> Vec<u8> {
    [vec![mode], Vec::from_iter(sections).join(SEPARATOR)].concat()
}
