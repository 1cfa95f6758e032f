//! Chooses the bytes of a stored value that show whether it is encrypted: its start, and those around the marked value.

use std::ops::Range;

use protocol::query::Layer;

/// A line of an excerpt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line {
    /// The bytes at these offsets.
    Bytes(Range<usize>),
    /// The number of bytes left out.
    Hidden(usize),
}

/// Returns the length of the prefix that names the provider and key of an encrypted value, or else 0.
pub fn prefix_len(layer: &Layer) -> usize {
    let names = layer.parts.iter().filter(|part| matches!(part.name.as_str(), "prefix" | "key"));
    names.map(|part| part.end as usize).max().unwrap_or(0)
}

/// Fits a value in `rows` lines of `columns` bytes, with the `marked` bytes in the middle. It takes at least four.
pub fn excerpt(layer: &Layer, marked: &Range<usize>, columns: usize, rows: usize) -> Vec<Line> {
    let (loaded, total, rows) = (layer.data.len(), layer.total as usize, rows.max(4));
    let lines = |bytes: Range<usize>| {
        bytes.clone().step_by(columns).map(move |start| Line::Bytes(start..bytes.end.min(start + columns)))
    };
    if loaded == total && total <= rows * columns {
        return lines(0..total).collect();
    }
    // The first line has the prefix, and two lines count what is hidden.
    let window = rows - 3;
    let before = (window - 1) / 2 * columns + columns.saturating_sub(marked.len()) / 2;
    let start = marked.start.saturating_sub(before).min(loaded.saturating_sub(window * columns));
    let (head, start) = (columns.min(loaded), start.max(columns).min(loaded));
    // The line that would count the bytes in between can show them.
    let (start, window) = if start <= 2 * columns { (head, window + 1) } else { (start, window) };
    let end = loaded.min(start + window * columns);
    let hidden = |count: usize| (count > 0).then_some(Line::Hidden(count));
    lines(0..head).chain(hidden(start - head)).chain(lines(start..end)).chain(hidden(total - end)).collect()
}

#[cfg(test)]
mod tests {
    use super::Line::{Bytes, Hidden};
    use super::*;

    fn lines(total: u32, marked: Range<usize>) -> Vec<Line> {
        excerpt(&Layer { total, data: vec![0; total.min(200) as usize], ..Layer::default() }, &marked, 10, 6)
    }

    #[test]
    fn the_marked_value_is_in_the_middle_of_its_line() {
        let around = [Bytes(0..10), Hidden(60), Bytes(70..80), Bytes(80..90), Bytes(90..100), Hidden(100)];
        assert_eq!(lines(200, 83..87), around);
        assert_eq!(lines(200, 196..200).last(), Some(&Bytes(190..200)));
        assert_eq!(lines(200, 0..0)[3..], [Bytes(30..40), Bytes(40..50), Hidden(150)]);
    }

    #[test]
    fn a_short_value_is_whole_and_a_long_one_counts_what_is_not_loaded() {
        assert_eq!(lines(11, 0..0), [Bytes(0..10), Bytes(10..11)]);
        assert_eq!(lines(0, 0..0), []);
        assert_eq!(lines(1000, 900..904).last(), Some(&Hidden(800)));
    }
}
