//! Chooses the arrangement of the frame for a window size. `20-frame.css` turns it into a grid.
//!
//! The dock has two cards: the editor with *Details*, and the terminals. [`Dock`] lists their arrangements.

use std::ops::RangeInclusive;

use crate::view::frame::{Frame, NARROW, Tab};

/// From this window width the type is larger.
const LARGE: i32 = 1680;
/// From this width the terminal has 80 columns.
const WIDE: i32 = 1600;
/// From this width it has 68. Below it the dock and a lesson's panel narrow, and the view does not.
const LAPTOP: i32 = 1366;
/// Below this width there is no side column.
const SIDE_COLUMN: i32 = 1280;
/// The top bar, and a view that has room for a diagram and the panel below it.
const LESSON_HEIGHT: i32 = 46 + 440;
/// The fewest and the most terminal rows under a lesson.
const LESSON_ROWS: RangeInclusive<i32> = 4..=12;
/// The rows of the editor below the simple picture on a narrow screen.
const EDITOR_ROWS: i32 = 9;
/// The rows of the editor's tab on a wide screen. Its file name and buttons take four of them.
const WIDE_EDITOR_ROWS: i32 = 16;
/// The height of the view's footer.
const FOOTER: i32 = 50;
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
    /// The slide of a presentation: the view, and a caption in place of its footer.
    Slide,
}

/// Where the editor and the terminals are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dock {
    /// Beside the view, one above the other.
    Column,
    /// In a drawer below the view, side by side.
    Row,
    /// In a drawer below the view, as tabs of one card.
    Tabs,
    /// In place of the view, one at a time. The bar at the bottom of a phone chooses.
    Pages,
}

/// The arrangement and sizes of the frame's regions.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// Where the editor and the terminals are.
    pub dock: Dock,
    /// The window is a phone's or a tablet's. A lesson is above the view, and the top bar's tools are in its menu.
    pub narrow: bool,
    /// Presenter mode is on.
    pub presenting: bool,
    /// What the frame is used for.
    pub mode: Mode,
    /// The view may have its footer.
    pub transport: bool,
    /// Terminals 1 and 2 are side by side, or on a narrow screen one above the other.
    pub two_terminals: bool,
    /// The terminals cover the view and the editor.
    pub expanded: bool,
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
    /// has the footer only if its step needs it, or with `controls_clock`.
    pub fn new(
        (width, height): (i32, i32),
        mode: Mode,
        frame: &Frame,
        bars: i32,
        controls_clock: bool,
    ) -> Layout {
        let (large, narrow, lesson) = (width >= LARGE, width < NARROW, mode == Mode::Lesson);
        let lesson_width = match lesson && !narrow && !frame.presenting {
            true if large => 520,
            true if width >= LAPTOP => 400,
            true => 330,
            false => 0,
        };
        let transport = mode != Mode::Slide
            && (!lesson || frame.presenting || frame.lesson.needs.transport || controls_clock);
        let two_terminals = lesson && frame.lesson.needs.two_terminals;
        let has_file_beside = frame.lesson.needs.file_beside && !two_terminals;
        let dock = match mode {
            _ if frame.presenting => Dock::Tabs,
            Mode::Normal if narrow => Dock::Pages,
            Mode::Normal if width >= SIDE_COLUMN => Dock::Column,
            Mode::Normal => Dock::Row,
            Mode::Lesson if has_file_beside && width - lesson_width >= EDITOR_AND_TERMINAL => Dock::Row,
            _ => Dock::Tabs,
        };

        let side_range = 330..=(width - 560).max(330);
        let side_width = frame.side_width.unwrap_or(match width {
            LARGE.. => 696,
            WIDE.. => 600,
            _ => 512 - (LAPTOP - width).max(0),
        });
        let terminal_height = if lesson {
            let above = if narrow { height * 40 / 100 } else { 0 };
            let spare = height - above - LESSON_HEIGHT - bars * BAR - if transport { FOOTER } else { 0 };
            frame.lesson.height.unwrap_or_else(|| lesson_dock(frame, spare, large, narrow, dock))
        } else {
            frame.terminal_height.unwrap_or(if dock == Dock::Column { (height - 62) * 53 / 100 } else { 270 })
        };
        let terminal_range = 120..=(height - 220).max(120);
        let clamp = |value: i32, range: &RangeInclusive<i32>| value.clamp(*range.start(), *range.end());
        Layout {
            dock,
            narrow,
            presenting: frame.presenting,
            mode,
            transport,
            two_terminals,
            expanded: frame.expanded && dock != Dock::Pages,
            side_width: clamp(side_width, &side_range),
            terminal_height: clamp(terminal_height, &terminal_range),
            side_range,
            terminal_range,
            lesson_width,
            zoom: (f64::from(width) / SLIDE.0).min(f64::from(height) / SLIDE.1).max(1.0)
                * SIZE_STEP.powi(frame.size.into()),
        }
    }

    /// Whether the views are listed in the rail. Elsewhere they are behind the view's name.
    pub fn has_rail(&self) -> bool {
        self.mode == Mode::Normal && matches!(self.dock, Dock::Column | Dock::Row)
    }

    /// Returns the CSS classes that select the grid.
    pub fn classes(&self) -> Vec<&'static str> {
        let classes = [
            Some(match self.dock {
                Dock::Column => "with-column",
                Dock::Row => "with-drawer with-row",
                Dock::Tabs => "with-drawer with-tabs",
                Dock::Pages => "with-pages",
            }),
            self.narrow.then_some("narrow"),
            self.expanded.then_some("expanded"),
            self.presenting.then_some("presenting"),
            (self.mode == Mode::Lesson).then_some("in-lesson"),
            self.two_terminals.then_some("two-terminals"),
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
fn lesson_dock(frame: &Frame, spare: i32, large: bool, narrow: bool, dock: Dock) -> i32 {
    let (tab_bar, row) = (if narrow { 58 } else { 50 }, if large { 21 } else { 18 });
    let (lesson, (fewest, most)) = (frame.lesson, LESSON_ROWS.into_inner());
    let stacked = if narrow && lesson.needs.two_terminals { 2 } else { 1 };
    let output = i32::from(lesson.rows[0].max(lesson.rows[1]));
    let rows = match frame.drawer_tab {
        _ if dock == Dock::Row => most,
        Tab::Terminal(_) => {
            let room = if lesson.needs.terminal_first { most } else { (spare - tab_bar) / row };
            output.min(room).max(fewest) * stacked
        }
        _ if narrow && lesson.needs.file_beside => EDITOR_ROWS,
        Tab::Editor if !narrow => return tab_bar + WIDE_EDITOR_ROWS * row,
        _ => most,
    };
    tab_bar + rows.min(most) * row
}

#[cfg(test)]
mod tests {
    use super::*;

    fn layout(width: i32, mode: Mode, frame: &Frame) -> Layout {
        Layout::new((width, 650), mode, frame, 0, false)
    }

    #[test]
    fn the_dock_narrows_before_it_moves_below_the_view() {
        let normal = |width| layout(width, Mode::Normal, &Frame::default());
        assert_eq!([1920, 1600, 1599, 1366, 1280].map(|w| normal(w).side_width), [696, 600, 512, 512, 426]);
        assert_eq!([1280, 1279, 949].map(|w| normal(w).dock), [Dock::Column, Dock::Row, Dock::Pages]);
        assert_eq!(layout(1920, Mode::Embed, &Frame::default()).dock, Dock::Tabs);
    }

    #[test]
    fn under_a_lesson_the_terminal_takes_what_its_output_needs() {
        let rows = |height, output, terminal_first| {
            let mut frame = Frame::default();
            (frame.lesson.rows, frame.lesson.needs.terminal_first) = ([output, 0], terminal_first);
            (Layout::new((1366, height), Mode::Lesson, &frame, 0, false).terminal_height - 50) / 18
        };
        assert_eq!([0, 5, 50].map(|output| rows(900, output, false)), [4, 5, 12]);
        assert_eq!([rows(650, 50, false), rows(650, 50, true), rows(400, 50, false)], [6, 12, 4]);
    }

    #[test]
    fn below_the_simple_picture_the_editor_is_beside_the_terminal_if_both_fit() {
        let mut frame = Frame::default();
        frame.lesson.needs.file_beside = true;
        let is_beside = |width| layout(width, Mode::Lesson, &frame).dock == Dock::Row;
        assert_eq!([390, 1024, 1280, 1366].map(is_beside), [false, false, true, true]);
    }

    #[test]
    fn remembered_sizes_leave_room_for_the_view() {
        let frame = Frame { side_width: Some(2000), terminal_height: Some(900), ..Frame::default() };
        let layout = layout(1366, Mode::Normal, &frame);
        assert_eq!((layout.side_width, layout.terminal_height), (806, 430));
    }
}
