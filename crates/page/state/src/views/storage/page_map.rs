//! The grid of a file's pages: its size, its SVG paths, and how keys move in it.

use std::fmt::Write;

use protocol::query::storage::Page;

/// Square cells in rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Grid {
    /// The number of cells in a row.
    pub columns: usize,
    /// The number of rows.
    pub rows: usize,
    /// The distance between cells, in px.
    pub pitch: usize,
}

impl Grid {
    /// Returns the grid with the largest pitch, up to `max_pitch`, at which all cells fit.
    pub fn fit(cells: usize, (width, height): (usize, usize), max_pitch: usize) -> Grid {
        let at = |pitch: usize| {
            let columns = (width / pitch).max(1);
            Grid { columns, rows: cells.div_ceil(columns), pitch }
        };
        (3..=max_pitch).rev().map(at).find(|grid| grid.rows * grid.pitch <= height).unwrap_or(at(2))
    }

    /// Returns the top left corner of a cell.
    pub fn corner(self, cell: usize) -> (usize, usize) {
        (cell % self.columns * self.pitch, cell / self.columns * self.pitch)
    }

    /// Returns the path of a square for each cell, or of the lower left half of each.
    pub fn squares(self, cells: impl Iterator<Item = usize>, half: bool) -> String {
        let side = self.pitch - if self.pitch > 8 { 3 } else { 1 };
        cells.map(|cell| self.corner(cell)).fold(String::new(), |mut path, (x, y)| {
            let top = if half { String::new() } else { format!("v-{side}") };
            _ = write!(path, "M{x}.5 {y}.5v{side}h{side}{top}z");
            path
        })
    }

    /// Returns the path of an outline around the cells from `first` to `last`, with one rectangle for each row.
    pub fn outline(self, first: usize, last: usize) -> String {
        (first / self.columns..=last / self.columns).fold(String::new(), |mut path, row| {
            let (from, to) = (first.max(row * self.columns), last.min((row + 1) * self.columns - 1));
            let ((x, y), width) = (self.corner(from), (to - from + 1) * self.pitch);
            _ = write!(path, "M{x} {y}m-1 -1h{width}v{}h-{width}z", self.pitch);
            path
        })
    }

    /// Returns the path of one outline around the first `count` cells.
    pub fn boundary(self, count: usize) -> String {
        let (x, y) = self.corner(count.saturating_sub(1));
        let (end, width) = (x + self.pitch - 2, count.min(self.columns) * self.pitch - 2);
        format!("M0.5 0.5H{width}.5V{y}.5H{end}.5v{}H0.5z", self.pitch - 1)
    }
}

/// Returns the page that a key moves the selection to. `step` is the number of pages in a cell.
pub fn moved(key: &str, page: Option<&Page>, step: u64, columns: u64, pages: u64) -> Option<u64> {
    let (first, last) = page.map_or((0, 0), |page| (page.id, page.id + u64::from(page.overflow)));
    let target = match key {
        "Home" => 0,
        "End" => u64::MAX,
        "ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown" if page.is_none() => 0,
        "ArrowLeft" => first.saturating_sub(step),
        "ArrowUp" => first.checked_sub(step * columns).unwrap_or(first),
        // A page's overflow pages would select it again.
        "ArrowRight" => (first + step).max(last + 1),
        "ArrowDown" => (first + step * columns).max(last + 1),
        _ => return None,
    };
    Some(target.min(pages.saturating_sub(1)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_shrink_until_they_fit() {
        assert_eq!(Grid::fit(345, (576, 200), 20), Grid { columns: 32, rows: 11, pitch: 18 });
        assert_eq!(Grid::fit(6, (576, 200), 20), Grid { columns: 28, rows: 1, pitch: 20 });
        assert_eq!(Grid::fit(1024, (0, 0), 0).pitch, 2);
    }

    #[test]
    fn an_outline_wraps_with_the_rows() {
        let grid = Grid { columns: 4, rows: 2, pitch: 10 };
        assert_eq!(grid.outline(3, 5), "M30 0m-1 -1h10v10h-10zM0 10m-1 -1h20v10h-20z");
    }

    #[test]
    fn arrows_skip_overflow_pages_and_stay_in_the_file() {
        let page = Page { id: 5, overflow: 2, ..Page::default() };
        let keys = ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "End", "a"];
        let targets = keys.map(|key| moved(key, Some(&page), 1, 10, 12));
        assert_eq!(targets, [Some(4), Some(8), Some(5), Some(11), Some(11), None]);
    }
}
