//! Divides the space of the Changes figure. All lengths are in px.

use protocol::explanation::changes::{Mark, Space};

use crate::components::motion::Point;

/// The height of the line above the rows.
pub const HEAD: i32 = 20;
/// The margin on each side.
pub const MARGIN: i32 = 16;
/// The height of the legend's line.
const LEGEND: i32 = 28;
/// The width of the column *Now*.
const NOW: i32 = 124;
/// The number of rows that show a Deployment down to its Pods. There are never fewer.
const MIN_ROWS: i32 = 4;
/// The least and the greatest height of a row.
const ROW: (i32, i32) = (24, 32);
/// The greatest height of a row in a tall view, and while the figure has the view to itself.
const TALL_ROW: (i32, i32) = (60, 84);
/// Below this width, the names and the states do not both fit beside the marks.
const NARROW: i32 = 600;
/// The height of a line above the marks.
const LINE: i32 = 18;
/// Up to this many rows may be as low as they can. Further ones leave this much more to the detail.
const DETAIL: (i32, i32) = (7, 48);

/// Where a row has its name and its state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// On each side of its marks.
    Wide,
    /// On a line above them, on a phone.
    TwoLines,
    /// On each side, with only a sign for the state, on a phone that has no height to spare.
    Compact,
}

/// The columns and the rows of the figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Grid {
    /// The form of the rows.
    pub form: Form,
    /// The width of the names; 0 if they are above the marks.
    pub names: i32,
    /// What the engine is to fill.
    pub space: Space,
    /// The height of all rows together, at most.
    height: i32,
    /// The height of the line above a row's marks.
    above: i32,
    /// The greatest height of a row's marks.
    max_row: i32,
}

impl Grid {
    /// Fits the figure to a width and a height.
    pub fn new(width: i32, height: i32, has_detail: bool) -> Grid {
        let height = height - HEAD - if width < NARROW { 2 * LEGEND } else { LEGEND };
        let (form, names, now, above) = if width >= NARROW {
            (Form::Wide, (width * 3 / 10 - 20).clamp(204, 360), NOW, 0)
        } else if height > MIN_ROWS * (ROW.0 + LINE) {
            (Form::TwoLines, 0, 0, LINE)
        } else {
            (Form::Compact, 128, 16, 0)
        };
        let roomy = (height - DETAIL.1) / (ROW.1 + above);
        let rows = (height / (ROW.0 + above)).min(DETAIL.0).max(roomy).max(MIN_ROWS);
        let space = Space { rows: rows as usize, width: (width - 2 * MARGIN - names - now).max(100) as u32 };
        Grid {
            form,
            names,
            space,
            height,
            above,
            max_row: if has_detail { (height / 12).clamp(ROW.1, TALL_ROW.0) } else { TALL_ROW.1 },
        }
    }

    /// Returns the height of each of this many rows.
    pub fn row(self, rows: usize) -> i32 {
        (self.height / rows.max(1) as i32 - self.above).clamp(ROW.0, self.max_row) + self.above
    }

    /// Returns the centre of a mark among this many rows, from the start of the axis and the top of the first row.
    pub fn centre(self, mark: &Mark, rows: usize) -> Point {
        let row = self.row(rows);
        (mark.x.into(), f64::from(mark.row as i32 * row) + f64::from(row + self.above) / 2.0)
    }
}

#[test]
fn a_low_view_has_low_rows_and_a_phone_gives_the_axis_its_whole_width() {
    let sizes =
        [(752, 340), (940, 170), (390, 300), (390, 60)].map(|(width, height)| Grid::new(width, height, true));
    let fitted = sizes.map(|grid| (grid.space.rows, grid.row(grid.space.rows), grid.space.width));
    assert_eq!(fitted, [(7, 32, 391), (5, 24, 522), (5, 44, 358), (4, 24, 214)]);
    assert_eq!([true, false].map(|has_detail| Grid::new(940, 400, has_detail).row(4)), [32, 84]);
}
