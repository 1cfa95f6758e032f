//! Chooses the arrangement of the frame for a window size. `20-frame.css` turns it into a grid.
//!
//! The dock holds the editor, the view's detail panel and the terminals. It is a column beside the main area if there
//! is room, and otherwise a drawer below it.

use std::ops::RangeInclusive;

use crate::frame::{Frame, NARROW, Tab};

/// From this window width the type is larger.
const LARGE: i32 = 1680;
/// Below this width the columns beside the main area shrink.
const LAPTOP: i32 = 1366;
/// Below this width there is no side column.
const SIDE_COLUMN: i32 = 1280;
/// Below this width the top bar's tools are in its menu.
const FULL_TOP_BAR: i32 = 1220;
/// The top bar, and a view that has room for a diagram and the panel below it.
const LESSON_HEIGHT: i32 = 40 + 440;
/// The fewest and the most terminal rows under a lesson.
const LESSON_ROWS: RangeInclusive<i32> = 4..=12;
/// The rows of the editor on a phone, below the simple picture.
const PHONE_EDITOR_ROWS: i32 = 8;
/// The height of the transport.
const TRANSPORT: i32 = 48;
/// The width of a dock that shows 80 terminal columns.
const WIDE_TERMINAL: i32 = 724;
/// The width of a drawer that has room for the editor beside the terminal.
const EDITOR_AND_TERMINAL: i32 = 900;
/// The height of a bar above the view.
const BAR: i32 = 37;
/// The window that presenter mode scales to the screen. On 1920×1080, a label of 12 px then has 24.
const SLIDE: (f64, f64) = (960.0, 540.0);
/// The factor of one step of [`Frame::size`].
const SIZE_STEP: f64 = 1.125;

/// What the frame is used for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// The user's own cluster.
    Normal,
    /// A lesson beside the view, and the dock as a drawer below.
    Lesson,
    /// The exercise editor, with a lesson and the dock as its preview.
    Editor,
    /// One view in another site's iframe.
    Embed,
    /// The slide of a presentation: the view, and a caption in place of the transport.
    Slide,
}

/// The arrangement and sizes of the frame's regions.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// The dock is a side column, not a drawer.
    pub side_column: bool,
    /// A lesson is above the main area, and the tabs are abbreviated.
    pub narrow: bool,
    /// The top bar's tools are in its menu.
    pub tools_in_menu: bool,
    /// Whether the terminals are widened to 80 columns; `None` in a drawer that has as many anyway.
    pub widened: Option<bool>,
    /// Presenter mode is on.
    pub presenting: bool,
    /// What the frame is used for.
    pub mode: Mode,
    /// The transport is shown.
    pub transport: bool,
    /// Terminals 1 and 2 are side by side, or on a narrow screen one above the other.
    pub two_terminals: bool,
    /// The drawer shows the editor beside the terminal.
    pub editor_beside: bool,
    /// In px.
    pub side_width: i32,
    /// The range of its splitter.
    pub side_range: RangeInclusive<i32>,
    /// In px, with the tab bar.
    pub terminal_height: i32,
    /// The range of its splitter.
    pub terminal_range: RangeInclusive<i32>,
    lesson_width: i32,
    /// Magnification in presenter mode.
    zoom: f64,
}

impl Layout {
    /// `bars` is the number of one-line bars above the view, which the terminal under a lesson makes room for. A lesson
    /// has the transport only if its step needs it, or with `controls_clock`.
    pub fn new(
        (width, height): (i32, i32),
        mode: Mode,
        frame: &Frame,
        bars: i32,
        controls_clock: bool,
    ) -> Layout {
        let (large, narrow, lesson) = (width >= LARGE, width < NARROW, mode == Mode::Lesson);
        let side_column = width >= SIDE_COLUMN && mode == Mode::Normal && !frame.presenting;
        let column = if width >= LAPTOP { 416 } else { 330 };
        let lesson_width = match lesson && !narrow && !frame.presenting {
            true if large => 520,
            true => column,
            false => 0,
        };
        let transport = mode != Mode::Slide
            && (!lesson || frame.presenting || frame.lesson.needs.transport || controls_clock);
        let two_terminals = lesson && frame.lesson.needs.two_terminals;
        let editor_beside = lesson
            && frame.lesson.needs.file_beside
            && !two_terminals
            && width - lesson_width >= EDITOR_AND_TERMINAL
            && matches!(frame.drawer_tab, Tab::Editor | Tab::Terminal(_));

        let side_range = 330..=(width - lesson_width - 480).max(330);
        let side_width = match (frame.widened, large) {
            (true, true) => 820,
            (true, false) => WIDE_TERMINAL,
            (false, true) => frame.side_width.unwrap_or(560),
            (false, false) => frame.side_width.unwrap_or(column),
        };
        // The defaults are the tab bar plus 22 or 12 rows.
        let terminal_height = if lesson {
            let above = if narrow { height * 36 / 100 } else { 0 };
            let spare = height - above - LESSON_HEIGHT - bars * BAR - if transport { TRANSPORT } else { 0 };
            frame.lesson.height.unwrap_or_else(|| lesson_dock(frame, spare, large, narrow, editor_beside))
        } else {
            frame.terminal_height.unwrap_or(match (side_column, large) {
                (true, true) if height >= 900 => 534,
                (_, true) => 316,
                (true, false) => 292,
                (false, false) => 274,
            })
        };
        let terminal_range = 120..=(height - 220).max(120);
        let clamp = |value: i32, range: &RangeInclusive<i32>| value.clamp(*range.start(), *range.end());
        Layout {
            side_column,
            narrow,
            tools_in_menu: width < FULL_TOP_BAR,
            widened: (side_column || width - lesson_width < WIDE_TERMINAL).then_some(frame.widened),
            presenting: frame.presenting,
            mode,
            transport,
            two_terminals,
            editor_beside,
            side_width: clamp(side_width, &side_range),
            terminal_height: clamp(terminal_height, &terminal_range),
            side_range,
            terminal_range,
            lesson_width,
            zoom: (f64::from(width) / SLIDE.0).min(f64::from(height) / SLIDE.1).max(1.0)
                * SIZE_STEP.powi(frame.size.into()),
        }
    }

    /// Whether a detail panel that its view needs is part of the main area instead of the dock.
    pub fn inline_detail(&self) -> bool {
        self.mode == Mode::Embed
            || self.mode == Mode::Slide && !self.narrow
            || !(self.side_column || self.narrow || self.presenting)
    }

    /// Returns the CSS classes that select the grid.
    pub fn classes(&self) -> Vec<&'static str> {
        let classes = [
            Some(if self.side_column { "with-column" } else { "with-drawer" }),
            self.narrow.then_some("narrow"),
            (self.widened == Some(true)).then_some("widened"),
            self.presenting.then_some("presenting"),
            (self.mode == Mode::Lesson).then_some("in-lesson"),
            self.two_terminals.then_some("two-terminals"),
            self.editor_beside.then_some("editor-beside"),
            (self.mode == Mode::Embed).then_some("embed"),
            (self.mode == Mode::Slide).then_some("on-script"),
        ];
        classes.into_iter().flatten().collect()
    }

    /// Returns the sizes as CSS variables.
    pub fn style(&self) -> String {
        format!(
            "--lesson-width:{}px;--side-width:{}px;--terminal-height:{}px;--zoom:{:.2}",
            self.lesson_width, self.side_width, self.terminal_height, self.zoom
        )
    }
}

/// Returns the height of the dock under a lesson: what the output needs, as far as `spare` px allow.
fn lesson_dock(frame: &Frame, spare: i32, large: bool, narrow: bool, editor_beside: bool) -> i32 {
    let (tab_bar, row) = (if narrow { 52 } else { 42 }, if large { 23 } else { 20 });
    let (dock, (fewest, most)) = (frame.lesson, LESSON_ROWS.into_inner());
    let stacked = if narrow && dock.needs.two_terminals { 2 } else { 1 };
    let rows = match frame.drawer_tab {
        Tab::Terminal(_) if !editor_beside => {
            let room = if dock.needs.terminal_first { most } else { (spare - tab_bar) / row };
            i32::from(dock.rows[0].max(dock.rows[1])).min(room).max(fewest) * stacked
        }
        _ if narrow && dock.needs.file_beside => PHONE_EDITOR_ROWS,
        _ => most,
    };
    tab_bar + rows.min(most) * row
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_side_column_needs_room() {
        let side = |width, mode| {
            let layout = Layout::new((width, 800), mode, &Frame::default(), 0, false);
            layout.side_column.then_some(layout.side_width)
        };
        assert_eq!(
            [1920, 1366, 1280, 1279].map(|w| side(w, Mode::Normal)),
            [Some(560), Some(416), Some(330), None]
        );
        assert_eq!([1920, 1366].map(|w| side(w, Mode::Lesson)), [None, None]);
        assert_eq!(side(1920, Mode::Embed), None);
    }

    #[test]
    fn under_a_lesson_the_terminal_takes_what_its_output_needs() {
        let rows = |height, output, terminal_first| {
            let mut frame = Frame::default();
            (frame.lesson.rows, frame.lesson.needs.terminal_first) = ([output, 0], terminal_first);
            (Layout::new((1366, height), Mode::Lesson, &frame, 0, false).terminal_height - 42) / 20
        };
        assert_eq!([0, 5, 50].map(|output| rows(900, output, false)), [4, 5, 12]);
        assert_eq!([rows(650, 50, false), rows(650, 50, true), rows(400, 50, false)], [6, 12, 4]);
    }

    #[test]
    fn below_the_simple_picture_the_editor_is_beside_the_terminal_if_both_fit() {
        let mut frame = Frame::default();
        frame.lesson.needs.file_beside = true;
        let is_beside = |width| Layout::new((width, 650), Mode::Lesson, &frame, 0, false).editor_beside;
        assert_eq!([390, 1024, 1280, 1366].map(is_beside), [false, false, true, true]);
    }

    #[test]
    fn a_terminal_that_may_lack_80_columns_can_be_widened() {
        let offered =
            |width, mode| Layout::new((width, 800), mode, &Frame::default(), 0, false).widened.is_some();
        assert_eq!([1366, 1000, 390].map(|width| offered(width, Mode::Normal)), [true, false, true]);
        assert_eq!([1366, 1000, 390].map(|width| offered(width, Mode::Lesson)), [false, true, true]);
    }

    #[test]
    fn remembered_sizes_leave_room_for_the_main_area() {
        let frame = Frame { side_width: Some(2000), terminal_height: Some(900), ..Frame::default() };
        let layout = Layout::new((1366, 650), Mode::Normal, &frame, 0, false);
        assert_eq!((layout.side_width, layout.terminal_height), (886, 430));
    }
}
