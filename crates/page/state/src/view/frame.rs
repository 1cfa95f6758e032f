//! State of the frame around the views: the dock's tabs and sizes, and presenter mode.

use protocol::TermId;

/// Below this window width, in px, a lesson is above the main area.
pub const NARROW: i32 = 950;

/// The most terminals that can be open.
pub const MAX_TERMINALS: usize = 4;

/// A tab of the dock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The file editor.
    Editor,
    /// The current view's detail panel.
    Detail,
    /// A terminal.
    Terminal(TermId),
}

/// What a lesson's step needs of the frame.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LessonNeeds {
    /// Terminals 1 and 2 are side by side.
    pub two_terminals: bool,
    /// The transport is shown.
    pub transport: bool,
    /// The cluster's status is shown, even in a focused lesson.
    pub status: bool,
    /// The terminal's output matters more than the view, so it may take the view's height.
    pub terminal_first: bool,
    /// The learner is to find a key, so Keys must not select it.
    pub finds_key: bool,
    /// Whether a field or bytes are still to be found, which the mark must not give away.
    pub finds_field: bool,
    /// What the learner now selects. On a phone, the list of such items gets the height.
    pub selects: Option<protocol::lesson::SelectionKind>,
    /// The step opens a file, which names the editor's tab.
    pub file: bool,
    /// It does so below the simple picture, which leaves room for the editor beside the terminal.
    pub file_beside: bool,
}

/// The dock under a lesson's step. Each step starts with the default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LessonDock {
    /// What the step needs.
    pub needs: LessonNeeds,
    /// The rows that the last command in each terminal takes, with its prompts.
    pub rows: [u16; 2],
    /// The height that the learner has chosen, in px.
    pub height: Option<i32>,
    /// The learner has asked for the controls that the step does not use.
    pub all_controls: bool,
}

/// The arrangement around the view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    /// The open terminals.
    pub terminals: Vec<TermId>,
    /// The selected terminal.
    pub terminal: TermId,
    /// The tab above the terminal, when the dock is a side column.
    pub side_tab: Tab,
    /// The only visible tab, when the dock is a drawer.
    pub drawer_tab: Tab,
    /// The drawer is expanded.
    pub drawer_open: bool,
    /// The width set with the splitter, in px.
    pub side_width: Option<i32>,
    /// The height set with the splitter, in px.
    pub terminal_height: Option<i32>,
    /// The terminals cover the view and the editor.
    pub expanded: bool,
    /// The command palette is open.
    pub palette: bool,
    /// Presenter mode is on.
    pub presenting: bool,
    /// In it, the screen is blank.
    pub is_blank: bool,
    /// In it, the caption says what the next press does, and lists the keys.
    pub shows_cues: bool,
    /// The view is being saved as a picture.
    pub in_picture: bool,
    /// How many steps larger or smaller than usual it shows everything.
    pub size: i8,
    /// The dock under a lesson.
    pub lesson: LessonDock,
}

impl Default for Frame {
    fn default() -> Self {
        Frame {
            terminals: vec![1, 2],
            terminal: 1,
            side_tab: Tab::Editor,
            drawer_tab: Tab::Terminal(1),
            drawer_open: false,
            side_width: None,
            terminal_height: None,
            expanded: false,
            palette: false,
            presenting: false,
            is_blank: false,
            shows_cues: false,
            in_picture: false,
            size: 0,
            lesson: LessonDock::default(),
        }
    }
}

/// A change to the [`Frame`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FrameAction {
    /// Selects a tab and opens the drawer.
    Show(Tab),
    /// Selects a tab, but leaves a closed drawer closed.
    Select(Tab),
    /// Expands or collapses the drawer.
    Drawer(bool),
    /// Opens a terminal, up to [`MAX_TERMINALS`].
    NewTerminal,
    /// Closes a terminal, unless it is the last.
    CloseTerminal(TermId),
    /// Sets the side column's width, in px.
    SideWidth(i32),
    /// Sets the terminal's height, in px.
    TerminalHeight(i32),
    /// Sets [`Frame::expanded`].
    Expand(bool),
    /// Opens or closes the command palette.
    Palette(bool),
    /// Starts or ends presenter mode.
    Present(bool),
    /// Sets [`Frame::in_picture`].
    Picture(bool),
    /// Changes [`Frame::size`] by this many steps.
    Resize(i8),
    /// Blanks the screen of a presentation, or shows it again.
    Blank(bool),
    /// Shows or hides the presenter's cues.
    Cues(bool),
    /// Toggles [`LessonDock::all_controls`].
    ToggleAllControls,
    /// A lesson shows another step.
    NewStep,
    /// Sets [`LessonDock::needs`].
    Needs(LessonNeeds),
    /// Shows the transport under a lesson, until its next action.
    ShowTransport,
    /// The last command of a terminal takes this many rows.
    Rows(TermId, u16),
    /// Sets [`LessonDock::height`].
    LessonHeight(i32),
}

impl Frame {
    /// Applies an action.
    pub fn apply(&mut self, action: FrameAction) {
        match action {
            FrameAction::Show(tab) => {
                self.select(tab);
                self.drawer_open = true;
                self.expanded &= matches!(tab, Tab::Terminal(_));
            }
            FrameAction::Select(tab) => self.select(tab),
            FrameAction::Drawer(open) => (self.drawer_open, self.expanded) = (open, self.expanded && open),
            FrameAction::NewTerminal if self.terminals.len() < MAX_TERMINALS => {
                let id = self.terminals.iter().max().map_or(1, |last| last + 1);
                self.terminals.push(id);
                self.select(Tab::Terminal(id));
            }
            FrameAction::CloseTerminal(id) if self.terminals.len() > 1 => {
                self.terminals.retain(|open| *open != id);
                if self.terminal == id {
                    self.select(Tab::Terminal(self.terminals[0]));
                }
            }
            FrameAction::NewTerminal | FrameAction::CloseTerminal(_) => {}
            FrameAction::SideWidth(width) => self.side_width = Some(width),
            FrameAction::TerminalHeight(height) => self.terminal_height = Some(height),
            FrameAction::Expand(expanded) => self.expanded = expanded,
            FrameAction::ToggleAllControls => self.lesson.all_controls = !self.lesson.all_controls,
            FrameAction::NewStep => (self.lesson, self.expanded) = (LessonDock::default(), false),
            FrameAction::Needs(needs) => self.lesson.needs = needs,
            FrameAction::ShowTransport => self.lesson.needs.transport = true,
            FrameAction::Rows(id, rows) => self.lesson.rows[usize::from(id > 1)] = rows,
            FrameAction::LessonHeight(height) => self.lesson.height = Some(height),
            FrameAction::Palette(open) => self.palette = open,
            FrameAction::Present(on) => (self.presenting, self.drawer_open, self.is_blank) = (on, !on, false),
            FrameAction::Blank(on) => self.is_blank = on,
            FrameAction::Cues(on) => self.shows_cues = on,
            FrameAction::Picture(on) => self.in_picture = on,
            FrameAction::Resize(steps) => self.size = (self.size + steps).clamp(-4, 3),
        }
    }

    fn select(&mut self, tab: Tab) {
        match tab {
            Tab::Terminal(id) if !self.terminals.contains(&id) => return,
            Tab::Terminal(id) => self.terminal = id,
            Tab::Editor | Tab::Detail => self.side_tab = tab,
        }
        self.drawer_tab = tab;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn closing_the_selected_terminal_selects_the_first() {
        let mut frame = Frame::default();
        (0..5).for_each(|_| frame.apply(FrameAction::NewTerminal));
        assert_eq!((frame.terminals.as_slice(), frame.terminal), ([1, 2, 3, 4].as_slice(), 4));
        frame.apply(FrameAction::CloseTerminal(4));
        frame.apply(FrameAction::Select(Tab::Terminal(4)));
        assert_eq!((frame.terminal, frame.drawer_tab), (1, Tab::Terminal(1)));
    }
}
