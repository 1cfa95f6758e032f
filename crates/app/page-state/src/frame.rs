//! State of the frame around the views: the dock's tabs and sizes, the timeline and presenter mode.

use protocol::TermId;

use super::view_kind::ViewKind;

pub const MAX_TERMINALS: usize = 4;

/// A panel that opens over the main area.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    Lessons,
    Files,
    Cluster,
    Help,
    Glossary,
}

impl Panel {
    /// The panels by their names in URLs.
    pub const NAMES: [(&str, Panel); 5] = [
        ("lesson", Panel::Lessons),
        ("files", Panel::Files),
        ("world", Panel::Cluster),
        ("help", Panel::Help),
        ("words", Panel::Glossary),
    ];
}

/// A tab of the dock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    Editor,
    /// The current view's detail panel.
    Detail,
    /// The Raft view's messages.
    Messages,
    Terminal(TermId),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    /// The open terminals, and the selected one.
    pub terminals: Vec<TermId>,
    pub terminal: TermId,
    /// The tab above the terminal, when the dock is a side column.
    pub side_tab: Tab,
    /// The only visible tab, when the dock is a drawer.
    pub drawer_tab: Tab,
    pub drawer_open: bool,
    /// Sizes set with the splitters, in px.
    pub side_width: Option<i32>,
    pub terminal_height: Option<i32>,
    /// The side column is widened to show 80 terminal columns.
    pub widened: bool,
    pub timeline: bool,
    /// The timeline spaces spans evenly instead of by time.
    pub even: bool,
    pub palette: bool,
    pub presenting: bool,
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
            widened: false,
            timeline: false,
            even: false,
            palette: false,
            presenting: false,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FrameAction {
    /// Selects a tab and opens the drawer.
    Show(Tab),
    /// Selects a tab, but leaves a closed drawer closed.
    Select(Tab),
    Drawer(bool),
    NewTerminal,
    CloseTerminal(TermId),
    SideWidth(i32),
    TerminalHeight(i32),
    ToggleWiden,
    ToggleTimeline,
    ToggleEven,
    Palette(bool),
    Present(bool),
}

impl Frame {
    pub fn apply(&mut self, action: FrameAction) {
        match action {
            FrameAction::Show(tab) => {
                self.select(tab);
                self.drawer_open = true;
            }
            FrameAction::Select(tab) => self.select(tab),
            FrameAction::Drawer(open) => self.drawer_open = open,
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
            FrameAction::SideWidth(width) => (self.side_width, self.widened) = (Some(width), false),
            FrameAction::TerminalHeight(height) => self.terminal_height = Some(height),
            FrameAction::ToggleWiden => self.widened = !self.widened,
            FrameAction::ToggleTimeline => self.timeline = !self.timeline,
            FrameAction::ToggleEven => self.even = !self.even,
            FrameAction::Palette(open) => self.palette = open,
            FrameAction::Present(on) => (self.presenting, self.drawer_open) = (on, !on),
        }
    }

    /// Puts the panel that belongs to a view above the terminal.
    pub fn follow_view(&mut self, kind: ViewKind) {
        self.side_tab = if kind == ViewKind::Overview { Tab::Editor } else { Tab::Detail };
    }

    fn select(&mut self, tab: Tab) {
        match tab {
            Tab::Terminal(id) if !self.terminals.contains(&id) => return,
            Tab::Terminal(id) => self.terminal = id,
            Tab::Editor | Tab::Detail | Tab::Messages => self.side_tab = tab,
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
