//! Column alignment as in Go's `text/tabwriter`.
//!
//! A *block* is a column's cells in consecutive rows, and is as wide as its widest cell. The last cell of a row
//! belongs to no block and is never padded.

const TAB_WIDTH: usize = 8;

/// Aligns cells in columns.
pub struct TabWriter {
    min_width: usize,
    padding: usize,
    pad_char: char,
    /// Treats each column as a single block, across calls.
    remember_widths: bool,
    block_widths: Vec<usize>,
    /// The current block of each column, as an index into `block_widths`.
    open_blocks: Vec<usize>,
}

impl TabWriter {
    /// Creates a writer that separates columns by at least `padding` positions, filled with spaces or tabs.
    pub fn new(padding: usize, pad_char: char) -> TabWriter {
        let (block_widths, open_blocks) = (Vec::new(), Vec::new());
        TabWriter { min_width: 0, padding, pad_char, remember_widths: false, block_widths, open_blocks }
    }

    /// Creates kubectl's table writer (`printers.GetNewTabWriter`). Its columns never shrink between calls, so
    /// the rows of a watch stay aligned.
    pub fn table() -> TabWriter {
        TabWriter { min_width: 6, remember_widths: true, ..TabWriter::new(3, ' ') }
    }

    /// Formats `rows`, ending each with a newline.
    pub fn format_rows(&mut self, rows: &[Vec<String>]) -> String {
        let blocks: Vec<Vec<usize>> = rows.iter().map(|row| self.measure(row)).collect();
        self.close_blocks(0);
        let pad_width = if self.pad_char == '\t' { TAB_WIDTH } else { 1 };
        let mut out = String::new();
        for (row, blocks) in rows.iter().zip(blocks) {
            for (cell, block) in row.iter().zip(blocks) {
                let gap = self.block_widths[block].next_multiple_of(pad_width) - cell.chars().count();
                out.push_str(cell);
                out.extend(core::iter::repeat_n(self.pad_char, gap.div_ceil(pad_width)));
            }
            out.push_str(row.last().map_or("", String::as_str));
            out.push('\n');
        }
        out
    }

    /// Formats text whose cells end in tabs. A form feed ends the line and all blocks.
    pub fn format_text(&mut self, text: &str) -> String {
        let cells = |line: &str| line.split(['\t', '\x0b']).map(str::to_owned).collect();
        let mut out = String::new();
        for section in text.split('\x0c') {
            out += &self.format_rows(&section.split('\n').map(cells).collect::<Vec<_>>());
        }
        out.pop();
        out
    }

    /// Widens the open blocks to fit `row`, and returns the block of each padded cell.
    fn measure(&mut self, row: &[String]) -> Vec<usize> {
        let columns = row.len().saturating_sub(1);
        self.close_blocks(columns);
        while self.open_blocks.len() < columns {
            self.open_blocks.push(self.block_widths.len());
            self.block_widths.push(self.min_width);
        }
        for (cell, &block) in row.iter().zip(&self.open_blocks[..columns]) {
            self.block_widths[block] = self.block_widths[block].max(cell.chars().count() + self.padding);
        }
        self.open_blocks[..columns].to_vec()
    }

    fn close_blocks(&mut self, first_column: usize) {
        if !self.remember_widths {
            self.open_blocks.truncate(first_column);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn table_remembers_widths() {
        let mut table = TabWriter::table();
        let first = table.format_text("NAME\tDATA\tAGE\nkube-root-ca.crt\t1\t5m\n");
        assert_eq!(first, "NAME               DATA   AGE\nkube-root-ca.crt   1      5m\n");
        assert_eq!(table.format_text("a\t2\t0s"), "a                  2      0s");
    }

    #[test]
    fn short_rows_and_form_feeds_end_blocks() {
        let text = TabWriter::new(2, ' ').format_text("é\t1\nlong\t2\nplain\nb\t3\x0clong\t4\n");
        assert_eq!(text, "é     1\nlong  2\nplain\nb  3\nlong  4\n");
    }

    #[test]
    fn pads_with_tabs() {
        assert_eq!(TabWriter::new(1, '\t').format_text("a\t1\n12345678\t2"), "a\t\t1\n12345678\t2");
    }
}
