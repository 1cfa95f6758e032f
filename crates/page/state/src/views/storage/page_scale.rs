//! Draws a database file at the scale of a larger one, so that a file that has shrunk looks smaller.

use std::collections::BTreeMap;

use protocol::query::storage::{PageMap, PageUse};

/// The most pages that each member's file has had while the view was open.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PeakSizes(BTreeMap<String, u64>);

/// The numbers of pages that a file is compared with.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Extent {
    /// The same file before it shrank.
    pub earlier: u64,
    /// The largest file that shares the scale.
    pub largest: u64,
}

impl PeakSizes {
    /// Records the size of a member's file, and returns what it is compared with. All members share one scale.
    pub fn record(&mut self, member: &str, pages: u64) -> Extent {
        let earlier = pages.max(self.0.get(member).copied().unwrap_or(0));
        self.0.insert(member.to_owned(), earlier);
        Extent { earlier, largest: self.0.values().copied().fold(0, u64::max) }
    }
}

/// A page map at the scale of an [`Extent`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScaledMap {
    /// At least 1.
    pub pages_per_cell: u64,
    /// The use of each cell's first page.
    pub cells: Vec<PageUse>,
    /// The number of cells that the drawing needs room for.
    pub capacity: usize,
    /// The number of cells that the file had, if it had more.
    pub earlier_cells: Option<usize>,
}

impl ScaledMap {
    /// Scales a map so that the largest file has at most `max_cells` cells.
    pub fn new(map: &PageMap, extent: Extent, max_cells: usize) -> ScaledMap {
        let largest = extent.largest.max(map.pages);
        let pages_per_cell = largest.div_ceil(max_cells as u64).max(1);
        let count = |pages: u64| pages.div_ceil(pages_per_cell) as usize;
        let sample = |page: u64| map.cells.get((page / map.pages_per_cell.max(1)) as usize).copied();
        ScaledMap {
            pages_per_cell,
            cells: (0..map.pages).step_by(pages_per_cell as usize).filter_map(sample).collect(),
            capacity: count(largest),
            earlier_cells: Some(count(extent.earlier)).filter(|earlier| *earlier > count(map.pages)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Records a file, and returns the pages per cell and the numbers of cells, places and earlier cells.
    fn show(peaks: &mut PeakSizes, member: &str, pages: u64) -> (u64, usize, usize, Option<usize>) {
        let pages_per_cell = pages.div_ceil(100);
        let cells = vec![PageUse::Current; pages.div_ceil(pages_per_cell) as usize];
        let map = PageMap { first: 0, pages, pages_per_cell, cells };
        let scaled = ScaledMap::new(&map, peaks.record(member, pages), 100);
        (scaled.pages_per_cell, scaled.cells.len(), scaled.capacity, scaled.earlier_cells)
    }

    #[test]
    fn a_defragmented_file_keeps_its_scale() {
        let peaks = &mut PeakSizes::default();
        assert_eq!(show(peaks, "m1", 400), (4, 100, 100, None));
        assert_eq!(show(peaks, "m1", 40), (4, 10, 100, Some(100)));
        assert_eq!(show(peaks, "m2", 80), (4, 20, 100, None), "another member was never larger");
        assert_eq!(show(peaks, "m1", 500), (5, 100, 100, None));
    }
}
