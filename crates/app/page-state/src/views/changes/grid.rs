//! Divides the space of the Changes figure. All lengths are in px.

use protocol::explanation::changes::{Mark, Space};

use super::arrow::Point;

/// The height of the line above the rows.
pub const HEAD: i32 = 20;
/// The margin on each side.
pub const MARGIN: i32 = 16;
/// The height of the legend's line.
const LEGEND: i32 = 28;
/// The width of the column *Now*.
const NOW: i32 = 124;
/// The least and the greatest height of a row.
const ROW: (i32, i32) = (24, 32);
/// Below this width, a row's name and state are a line above its marks. That line has this height.
const STACKED: (i32, i32) = (600, 18);
/// Up to this many rows may be as low as they can. Further ones leave this much more to the detail.
const DETAIL: (i32, i32) = (6, 48);

/// The columns and the rows of the figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Grid {
    /// The width of the names; 0 if they are above the marks.
    pub names: i32,
    /// What the engine is to fill.
    pub space: Space,
    /// The height of all rows together, at most.
    height: i32,
    /// The height of the line above a row's marks.
    above: i32,
}

impl Grid {
    /// Fits the figure to a width and a height.
    pub fn new(width: i32, height: i32) -> Grid {
        let is_stacked = width < STACKED.0;
        let (names, now, above) =
            if is_stacked { (0, 0, STACKED.1) } else { ((width / 4).clamp(204, 340), NOW, 0) };
        let height = height - HEAD - if is_stacked { 2 * LEGEND - 8 } else { LEGEND };
        let roomy = (height - DETAIL.1) / (ROW.1 + above);
        let rows = (height / (ROW.0 + above)).min(DETAIL.0).max(roomy).max(2);
        let space = Space { rows: rows as usize, width: (width - 2 * MARGIN - names - now).max(100) as u32 };
        Grid { names, space, height, above }
    }

    /// Returns the height of each of this many rows.
    pub fn row(self, rows: usize) -> i32 {
        (self.height / rows.max(1) as i32 - self.above).clamp(ROW.0, ROW.1) + self.above
    }

    /// Returns the centre of a mark among this many rows, from the start of the axis and the top of the first row.
    pub fn centre(self, mark: &Mark, rows: usize) -> Point {
        let row = self.row(rows);
        (mark.x.into(), f64::from(mark.row as i32 * row) + f64::from(row + self.above) / 2.0)
    }
}

#[test]
fn a_low_view_has_low_rows_and_a_phone_gives_the_axis_its_whole_width() {
    let sizes = [(752, 340), (940, 170), (390, 300)].map(|(width, height)| Grid::new(width, height));
    let fitted = sizes.map(|grid| (grid.space.rows, grid.row(grid.space.rows), grid.space.width));
    assert_eq!(fitted, [(7, 32, 392), (5, 24, 549), (5, 46, 358)]);
}
