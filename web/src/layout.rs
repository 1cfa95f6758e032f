//! Chooses the arrangement of the frame for a window size. `20-frame.css` turns it into a grid.
//!
//! The dock holds the editor, the view's detail panel and the terminals. It is a column beside the main area if there
//! is room, and otherwise a drawer below it.

use std::ops::RangeInclusive;

use yew::{Classes, classes};

use crate::state::frame::Frame;

/// From this window width the type is larger, and a lesson has room beside the side column.
const LARGE: i32 = 1680;
/// Below this width the columns beside the main area shrink.
const LAPTOP: i32 = 1366;
/// Below this width there is no side column.
const SIDE_COLUMN: i32 = 1280;
/// Below this width the top bar's tools are in its menu.
const FULL_TOP_BAR: i32 = 1160;
/// Below this width a lesson is above the main area.
const NARROW: i32 = 950;
/// The top bar, a lesson's subject and the transport.
const LESSON_HEIGHT: i32 = 40 + 288 + 48;
/// The width of a dock that shows 80 terminal columns.
const WIDE_TERMINAL: i32 = 724;
/// The height of a bar above the view.
const BAR: i32 = 37;
/// The main area and transport that presenter mode scales to the screen.
const SLIDE: (f64, f64) = (950.0, 635.0);

/// What the frame is used for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    Normal,
    Lesson,
    /// The exercise editor, with a lesson and the dock as its preview.
    Editor,
    /// One view in another site's iframe.
    Embed,
}

/// The arrangement and sizes of the frame's regions.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// The dock is a side column, not a drawer.
    pub side_column: bool,
    pub narrow: bool,
    /// The top bar's tools are in its menu.
    pub tools_in_menu: bool,
    /// Whether the terminals are widened to 80 columns; `None` in a drawer that has as many anyway.
    pub widened: Option<bool>,
    pub presenting: bool,
    pub mode: Mode,
    /// Sizes in px, with the ranges of their splitters.
    pub side_width: i32,
    pub side_range: RangeInclusive<i32>,
    pub terminal_height: i32,
    pub terminal_range: RangeInclusive<i32>,
    lesson_width: i32,
    /// Magnification in presenter mode.
    zoom: f64,
}

impl Layout {
    /// `bars` is the number of one-line bars above the view. Under a lesson the terminal makes room for them, because a
    /// step's subject needs the view's full height.
    pub fn new((width, height): (i32, i32), mode: Mode, frame: &Frame, bars: i32) -> Layout {
        let (large, narrow, lesson) = (width >= LARGE, width < NARROW, mode == Mode::Lesson);
        let fits = width >= if lesson { LARGE } else { SIDE_COLUMN };
        let side_column = fits && matches!(mode, Mode::Normal | Mode::Lesson) && !frame.presenting;
        let column = if width >= LAPTOP { 416 } else { 330 };
        let lesson_width = if lesson && !narrow && !frame.presenting { column } else { 0 };

        let side_range = 330..=(width - lesson_width - 480).max(330);
        let side_width = match (frame.widened, large) {
            (true, true) => 820,
            (true, false) => WIDE_TERMINAL,
            (false, true) => frame.side_width.unwrap_or(560),
            (false, false) => frame.side_width.unwrap_or(column),
        };
        // The defaults are the tab bar plus 22, 12 or, under a lesson on a phone, 5 rows.
        let terminal_height = frame.terminal_height.unwrap_or(match (side_column, large) {
            (true, true) if height >= 900 => 534,
            (_, true) => 316,
            (true, false) => 292,
            (false, false) if lesson && narrow => 152,
            (false, false) if lesson => (height - LESSON_HEIGHT - bars * BAR).clamp(274 - bars * BAR, 274),
            (false, false) => 274,
        });
        let terminal_range = 120..=(height - 220).max(120);
        let clamp = |value: i32, range: &RangeInclusive<i32>| value.clamp(*range.start(), *range.end());
        Layout {
            side_column,
            narrow,
            tools_in_menu: width < FULL_TOP_BAR,
            widened: (side_column || width - lesson_width < WIDE_TERMINAL).then_some(frame.widened),
            presenting: frame.presenting,
            mode,
            side_width: clamp(side_width, &side_range),
            terminal_height: clamp(terminal_height, &terminal_range),
            side_range,
            terminal_range,
            lesson_width,
            zoom: (f64::from(width) / SLIDE.0).min(f64::from(height) / SLIDE.1).max(1.0),
        }
    }

    /// Whether a detail panel that its view needs is part of the main area instead of the dock.
    pub fn inline_detail(&self) -> bool {
        self.mode == Mode::Embed || !(self.side_column || self.narrow || self.presenting)
    }

    /// Returns the CSS classes that select the grid.
    pub fn classes(&self) -> Classes {
        classes!(
            if self.side_column { "with-column" } else { "with-drawer" },
            self.narrow.then_some("narrow"),
            (self.widened == Some(true)).then_some("widened"),
            self.presenting.then_some("presenting"),
            (self.mode == Mode::Embed).then_some("embed"),
        )
    }

    /// Returns the sizes as CSS variables.
    pub fn style(&self) -> String {
        format!(
            "--lesson-width:{}px;--side-width:{}px;--terminal-height:{}px;--zoom:{:.2}",
            self.lesson_width, self.side_width, self.terminal_height, self.zoom
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_side_column_needs_room() {
        let side = |width, mode| {
            let layout = Layout::new((width, 800), mode, &Frame::default(), 0);
            layout.side_column.then_some(layout.side_width)
        };
        assert_eq!(
            [1920, 1366, 1280, 1279].map(|w| side(w, Mode::Normal)),
            [Some(560), Some(416), Some(330), None]
        );
        assert_eq!([1920, 1366].map(|w| side(w, Mode::Lesson)), [Some(560), None]);
        assert_eq!(side(1920, Mode::Embed), None);
    }

    #[test]
    fn the_terminal_makes_room_for_bars_only_in_a_short_window() {
        let terminal =
            |height, bars| Layout::new((1366, height), Mode::Lesson, &Frame::default(), bars).terminal_height;
        assert_eq!([0, 1, 2].map(|bars| terminal(650, bars)), [274, 237, 200]);
        assert_eq!([terminal(768, 2), terminal(500, 1)], [274, 237]);
    }

    #[test]
    fn a_terminal_that_may_lack_80_columns_can_be_widened() {
        let offered = |width, mode| Layout::new((width, 800), mode, &Frame::default(), 0).widened.is_some();
        assert_eq!([1366, 1000, 390].map(|width| offered(width, Mode::Normal)), [true, false, true]);
        assert_eq!([1366, 1000, 390].map(|width| offered(width, Mode::Lesson)), [false, true, true]);
    }

    #[test]
    fn remembered_sizes_leave_room_for_the_main_area() {
        let frame = Frame { side_width: Some(2000), terminal_height: Some(900), ..Frame::default() };
        let layout = Layout::new((1366, 650), Mode::Normal, &frame, 0);
        assert_eq!((layout.side_width, layout.terminal_height), (886, 430));
    }
}
