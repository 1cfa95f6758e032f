//! Collects slides while a player works through a script.

use super::figure::Figures;
use super::snippet;
use crate::goal::expression::Move;
use crate::player::Player;
use protocol::Input;
use protocol::host::Boot;
use protocol::lesson::{Evidence, EvidenceMark, Line, TimelinePosition, ViewSelection};
use protocol::slides::{Caption, Deck, Emphasis, Failure, Shows, Slide, Snippet, Source};
use session::CommandRecord;
use session::share_link::{Run, replay_message};

/// A press that takes less virtual time jumps, in nanoseconds.
const NOTICEABLE: u64 = 1_500_000_000;
/// The longest that a press is shown in real time, in milliseconds.
const MAX_DURATION: u64 = 3000;

/// Divides moves into presses: a command or a control, and the waits after it.
pub fn presses(moves: &[Move]) -> Vec<Vec<Move>> {
    let is_shown =
        |script: &&Move| !matches!(script, Move::Answer { .. } | Move::Continue | Move::Pause { .. });
    let moves: Vec<Move> = moves.iter().filter(is_shown).cloned().collect();
    moves.chunk_by(|_, next| next.is_wait()).map(<[Move]>::to_vec).collect()
}

pub struct Writer {
    pub player: Player,
    pub slides: Vec<Slide>,
    /// The next slide. Its step, caption, files and output are those of the last, until they are changed.
    pub next: Slide,
    /// Its figure.
    pub figures: Figures,
    /// The path of the file in the editor. A command that changes it is shown as that edit.
    pub edited: String,
    /// The commands that have ended, oldest first.
    pub commands: Vec<CommandRecord>,
    /// The commands that were running at the last press, with their output then.
    running: Vec<CommandRecord>,
}

impl Writer {
    pub fn new(mut player: Player) -> Writer {
        [1, 2].into_iter().for_each(|term| player.terminal(term));
        player.engine.session().command_log().take_finished();
        Writer {
            player,
            slides: Vec::new(),
            next: Slide::default(),
            figures: Figures::default(),
            edited: String::new(),
            commands: Vec::new(),
            running: Vec::new(),
        }
    }

    /// Begins the step with this index.
    pub fn begin_step(&mut self, step: usize) {
        self.next = Slide { step: step as u16, ..Slide::default() };
        self.figures.begin_step();
    }

    /// Adds the next slide, at the cluster's present position.
    pub fn push(&mut self) {
        let progress = self.player.engine.progress();
        let position = TimelinePosition { event: progress.event, inputs: self.player.log.len() as u32 };
        let Slide { step, caption, mut snippets, .. } = self.next.clone();
        snippets.retain(|snippet| !snippet.lines.is_empty());
        let slide = std::mem::replace(&mut self.next, Slide { step, caption, snippets, ..Slide::default() });
        self.slides.push(Slide {
            position,
            time: progress.now,
            figure: self.figures.current.clone(),
            ..slide
        });
    }

    /// Adds a slide with this caption.
    pub fn say(&mut self, caption: Caption) {
        self.next.caption = caption;
        self.push();
    }

    /// Takes away the snippets, if they would cover the view.
    pub fn uncover(&mut self) {
        if self.next.shows() == Shows::Snippets {
            self.next.snippets.clear();
        }
    }

    /// Makes the next slide open a view.
    pub fn open(&mut self, view: &ViewSelection) {
        self.uncover();
        self.figures.open(view);
    }

    /// Makes the next slide show the result of its press in a view. Of an output that would cover that, only the
    /// command stays.
    pub fn open_result(&mut self, view: &ViewSelection) {
        if self.next.shows() == Shows::Snippets {
            for snippet in &mut self.next.snippets {
                (snippet.lines, snippet.folded) = (Vec::new(), (0, 0));
            }
        }
        self.open(view);
    }

    /// Makes the next slide show the file that a view opens in the editor.
    pub fn open_file(&mut self, view: &ViewSelection) {
        if let Some(text) = self.file(&view.open) {
            self.next.snippets = vec![snippet::file(&view.open, &text, None, view.line.map(|n| n as usize))];
        }
    }

    /// Returns the file or the output that is on screen, with a mark on the line that has this text, if one does.
    pub fn marked(&self, text: &str) -> Option<Snippet> {
        let marked = match &self.next.snippets.last()?.source {
            Source::File(path) => snippet::file(path, &self.file(path)?, Some(text), None),
            Source::Command(_) => snippet::output(self.commands.last()?, Some(text)),
            Source::Running(_) => return None,
        };
        marked.lines.iter().any(|(emphasis, _)| *emphasis == Emphasis::Marked).then_some(marked)
    }

    /// Makes the next slide outline something in a view, or a line of output.
    pub fn point_at(&mut self, evidence: &Evidence) {
        self.figures.open(&evidence.view);
        self.figures.select(&evidence.selections);
        if let Some(EvidenceMark::Part(part)) = evidence.mark {
            self.figures.current.part = Some(part);
        }
        let Some(EvidenceMark::Output { terminal, text }) = &evidence.mark else {
            // The detail of a selection needs the room of the output.
            return if evidence.selections.is_empty() { self.uncover() } else { self.next.snippets.clear() };
        };
        let running = self.player.engine.session().command_log().running();
        let mut all = self.commands.iter().chain(&running).filter(|command| command.terminal == *terminal);
        let printer = all.rfind(|command| String::from_utf8_lossy(&command.output).contains(text));
        self.next.snippets =
            printer.map(|command| snippet::output(command, Some(text))).into_iter().collect();
    }

    fn file(&self, path: &str) -> Option<String> {
        let data = self.player.engine.session().probe().file(Some(path).filter(|path| !path.is_empty())?)?;
        Some(String::from_utf8_lossy(&data).into_owned())
    }

    /// Has the player do the work of a press, and notes in the next slide what it did and what was printed. `moves` are
    /// those that the work plays.
    pub fn run(&mut self, moves: &[Move], work: impl FnOnce(&mut Player) -> Result<(), String>) {
        let path = moves.iter().find_map(|script| match script {
            Move::File { file, .. } => Some(file.clone()),
            _ => None,
        });
        let path = path.unwrap_or_else(|| self.edited.clone());
        let old_text = self.file(&path);
        let (first, start) = (self.player.log.len(), self.player.engine.progress().now);
        let earlier_write = self.player.engine.session().probe().last_write();
        self.figures.unselect();
        self.next.failure = work(&mut self.player).err().map(Failure::Move);
        let time = self.player.engine.progress().now - start;
        self.next.duration = if time < NOTICEABLE { 0 } else { (time / 1_000_000).min(MAX_DURATION) as u32 };
        for logged in &self.player.log[first..] {
            match (self.next.inputs.last_mut(), &logged.input) {
                (_, Input::TermOpen { .. } | Input::Lesson(_)) => {}
                (Some(Input::TermLine { line, .. }), Input::TermLine { line: more, .. }) => {
                    *line += &format!("\n{more}")
                }
                (_, input) => self.next.inputs.push(input.clone()),
            }
        }
        // Each API server gets the same configuration.
        let mut snippets = Vec::from_iter(self.next.inputs.iter().find_map(|input| match input {
            Input::Encryption { config: Some(text), .. } => {
                Some(snippet::file("EncryptionConfiguration", text, None, None))
            }
            _ => None,
        }));
        let (known, log) = (self.commands.len(), self.player.engine.session().command_log());
        // An attempt takes the finished commands from the log itself.
        self.commands
            .extend(self.player.engine.commands().into_iter().skip(known).chain(log.take_finished()));
        let before = std::mem::replace(&mut self.running, log.running());
        let has_news = |command: &&CommandRecord| !before.contains(command);
        let commands = self.commands[known..].iter().chain(self.running.iter().filter(has_news));
        // The figure shows what a write has done, so "configmap/a created" would add nothing.
        let has_written = self.player.engine.session().probe().last_write() != earlier_write;
        snippets.extend(commands.map(|command| {
            let mut shown = snippet::output(command, None);
            if has_written && command.status == Some(0) && shown.lines.len() == 1 {
                shown.lines.clear();
            }
            shown
        }));
        if let Some(text) = self.file(&path).filter(|text| Some(text) != old_text.as_ref()) {
            snippets.retain(|snippet| !snippet.lines.is_empty());
            snippets.insert(0, snippet::edit(&path, &old_text.unwrap_or_default(), &text));
        }
        self.next.snippets = snippets;
    }

    /// Plays the moves of one of the [`presses`], and then does `rest`.
    pub fn play(&mut self, moves: &[Move], rest: impl FnOnce(&mut Player)) {
        self.run(moves, |player| {
            moves.iter().try_for_each(|script| player.play(script)).map(|()| rest(player))
        });
    }

    /// Returns the deck. `boot` starts the player's cluster.
    ///
    /// # Errors
    /// Fails if the run is too long to replay.
    pub fn finish(self, boot: &Boot, title: Line, steps: usize) -> Result<Deck, String> {
        let run = Run { end: self.player.engine.progress().event, inputs: self.player.log };
        let log = replay_message(&protocol::encode(boot), vec![run])?;
        Ok(Deck { title, steps: steps as u16, log, slides: self.slides })
    }
}
