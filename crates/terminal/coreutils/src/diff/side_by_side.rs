//! The two-column output of `diff -y`.

use super::{Change, Side};

const TAB: usize = 8;
const GUTTER: usize = 3;

/// The column width and the offset of the right column.
struct Layout {
    half: usize,
    right: usize,
    out: Vec<u8>,
}

impl Layout {
    fn new(width: usize) -> Layout {
        let both = TAB + GUTTER;
        let off = (width >> 1) + (both >> 1) + (width & both & 1);
        let off = off - off % TAB;
        let half = if off <= GUTTER || width <= off { 0 } else { (off - GUTTER).min(width - off) };
        Layout { half, right: if half > 0 { off } else { width }, out: Vec::new() }
    }

    /// Pads to column `to`.
    fn go(&mut self, mut from: usize, to: usize) -> usize {
        while from + TAB - from % TAB <= to {
            self.out.push(b'\t');
            from += TAB - from % TAB;
        }
        self.out.extend(core::iter::repeat_n(b' ', to.saturating_sub(from)));
        from.max(to)
    }

    /// Writes as much of a line as fits and returns the end position.
    fn half(&mut self, line: &[u8], indent: usize) -> usize {
        let (mut seen, mut shown) = (0, 0);
        for c in String::from_utf8_lossy(line).trim_end_matches('\n').chars() {
            if c == '\t' {
                let next = seen + TAB - seen % TAB;
                if seen == shown && next < self.half {
                    self.go(indent + shown, indent + next);
                    shown = next;
                }
                seen = next;
                continue;
            }
            seen += 1;
            if seen <= self.half {
                shown = seen;
                self.out.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes());
            }
        }
        shown
    }

    fn line(&mut self, left: Option<&Vec<u8>>, sign: u8, right: Option<&Vec<u8>>) {
        let ended = |l: Option<&Vec<u8>>| l.is_some_and(|l| l.ends_with(b"\n"));
        let mut column = left.map_or(0, |l| self.half(l, 0));
        if sign != b' ' {
            column = self.go(column, (self.half + self.right - 1) / 2) + 1;
            self.out.push(match (sign, ended(left), ended(right)) {
                (b'|', true, false) => b'/',
                (b'|', false, true) => b'\\',
                _ => sign,
            });
        }
        if let Some(r) = right.filter(|r| !r.starts_with(b"\n")) {
            self.go(column, self.right);
            self.half(r, self.right);
        }
        if ended(left) || ended(right) {
            self.out.push(b'\n');
        }
    }
}

/// Formats two columns, including unchanged lines if `common`.
pub(super) fn side_by_side(a: &Side, b: &Side, all: &[Change], width: usize, common: bool) -> Vec<u8> {
    let mut page = Layout::new(width);
    let (mut i, mut j) = (0, 0);
    let end = Change { a0: a.lines.len(), a1: a.lines.len(), b0: b.lines.len(), b1: b.lines.len() };
    for c in all.iter().chain([&end]) {
        for (left, right) in a.lines[i..c.a0].iter().zip(&b.lines[j..c.b0]).filter(|_| common) {
            page.line(Some(left), b' ', Some(right));
        }
        (i, j) = (c.a0, c.b0);
        while i < c.a1 && j < c.b1 {
            page.line(a.lines.get(i), b'|', b.lines.get(j));
            (i, j) = (i + 1, j + 1);
        }
        b.lines[j..c.b1].iter().for_each(|l| page.line(None, b'>', Some(l)));
        a.lines[i..c.a1].iter().for_each(|l| page.line(Some(l), b'<', None));
        (i, j) = (c.a1, c.b1);
    }
    page.out
}
