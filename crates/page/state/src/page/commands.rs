//! Runs the commands behind buttons by typing them into a terminal, and saves the editor's text.

use protocol::query::Stride;
use protocol::{Input, Run, TermId, ViewKind};

use super::{Page, TerminalEffect};
use crate::components::api_server::SelectedServer;
use crate::components::documents::DocumentAction;
use crate::components::notice::Topic;
use crate::session::SessionAction;
use crate::shell::quoted;
use crate::view::ViewAction;
use crate::view::frame::{FrameAction, MAX_TERMINALS, Tab};

/// How long a paused cluster runs for a command, in virtual ns. It exceeds the API server's wait for a revision.
const RUN_LIMIT: u64 = 8_000_000_000;

/// Something to do with a terminal or the editor.
#[derive(Clone, Debug, PartialEq)]
pub enum CommandIntent {
    /// A line has been typed into a terminal, by the user or the page.
    Enter(TermId, String),
    /// Types a command into an idle terminal. A paused cluster runs until it ends.
    Run(String),
    /// Types a command for the selected API server, and pauses in Overview at the start of its request.
    StepThrough(String),
    /// Types `sleep 60` and runs it at full speed.
    SkipMinute,
    /// Ends a shell and removes its tab.
    CloseTerminal(TermId),
    /// Saves the editor's text and runs `kubectl apply -f`, or `source` for a script. With `true`, steps through that.
    Apply(bool),
    /// Writes the editor's file, or completes `kubectl edit`.
    Save,
    /// Completes `kubectl edit`, and follows the resulting write.
    SaveAndFollow,
    /// Closes its document instead. The command continues as if nothing was changed.
    CancelEdit,
    /// Requests completions for the editor's text, at a byte offset.
    Suggest(String, u32),
}

/// A line that the page types at the next prompt of a terminal.
#[derive(Clone, Debug, PartialEq)]
pub struct TypedLine {
    /// The terminal.
    pub term: TermId,
    /// The line, without its end.
    pub text: String,
    pace: Pace,
}

/// How the cluster runs for a line. One that `was_running` resumes if the command sends no request.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Pace {
    /// In this way, or else as it does already.
    Then(Option<Run>),
    /// Up to the first step of its request.
    Step { was_running: bool },
    /// As fast as possible, to the end of a command that sends none.
    Skip { was_running: bool },
}

impl Page {
    pub(super) fn act_on_command(&mut self, intent: CommandIntent) {
        match intent {
            CommandIntent::Enter(term, line) => {
                self.session_mut().terminals.entered.insert(term);
                self.input(Input::TermLine { term, line });
                if self.view.stepper.step_commands {
                    self.run(Run::StepCommand { term, stride: self.view.stepper.stride });
                }
            }
            CommandIntent::Run(command) => self.run_command(command),
            CommandIntent::StepThrough(command) => {
                self.change_view(ViewAction::Show(ViewKind::Overview));
                self.step_through_command(&command);
            }
            CommandIntent::SkipMinute => self
                .type_in_idle_terminal("sleep 60".into(), Pace::Skip { was_running: !self.session.paused() }),
            CommandIntent::CloseTerminal(term) => {
                self.input(Input::TermClose { term });
                self.change_frame(FrameAction::CloseTerminal(term));
            }
            CommandIntent::Apply(steps) => self.apply(steps),
            CommandIntent::Save if self.view.editor.doc.effect.is_none() => self.write_document(),
            CommandIntent::Save => self.end_edit(true),
            CommandIntent::SaveAndFollow => {
                let Some(term) = self.view.editor.doc.terminal() else { return };
                self.change_view(ViewAction::FollowNew);
                self.await_command(term);
                self.end_edit(true);
                self.run(Run::UntilStep { index: 0, stride: Stride::Stage });
            }
            CommandIntent::CancelEdit => self.end_edit(false),
            CommandIntent::Suggest(text, at) => {
                self.send(protocol::ViewCommand::Suggest { request_id: 0, text, at })
            }
        }
    }

    pub(super) fn server(&self) -> SelectedServer {
        SelectedServer::new(&self.session.cluster, self.view.cluster.api_server)
    }

    pub(super) fn apply(&mut self, steps: bool) {
        let doc = &self.view.editor.doc;
        let program = if doc.is_script() { "source" } else { "kubectl apply -f" };
        let command = format!("{program} {}", quoted(doc.path.strip_prefix("~/").unwrap_or(&doc.path)));
        self.write_document();
        if steps {
            self.step_through_command(&command)
        } else {
            self.run_command(self.server().address(&command))
        }
    }

    fn write_document(&mut self) {
        let doc = &self.view.editor.doc;
        self.input(Input::WriteFile { path: doc.path.clone(), data: doc.text.as_bytes().to_vec() });
        self.change_view(ViewAction::Editor(DocumentAction::Written));
    }

    fn end_edit(&mut self, saves: bool) {
        let doc = &self.view.editor.doc;
        let Some((effect, _)) = doc.effect else { return };
        self.input(Input::Edited { effect, text: saves.then(|| doc.text.to_string()) });
        self.change_view(ViewAction::Editor(DocumentAction::EffectDone));
    }

    fn run_command(&mut self, command: String) {
        let run = self.session.paused().then_some(Run::UntilIdle { limit: RUN_LIMIT });
        self.type_in_idle_terminal(command, Pace::Then(run));
    }

    pub(super) fn step_through_command(&mut self, command: &str) {
        self.type_in_idle_terminal(
            self.server().address(command),
            Pace::Step { was_running: !self.session.paused() },
        );
    }

    fn type_in_idle_terminal(&mut self, text: String, pace: Pace) {
        if let Some(term) = self.idle_terminal() {
            self.type_line(term, text, pace);
        }
    }

    /// Returns an idle terminal. If all are busy, opens another, or tells the user that there is no room.
    pub(super) fn idle_terminal(&mut self) -> Option<TermId> {
        let open = &self.view.frame.terminals;
        if let Some(idle) = open.iter().find(|term| self.session.terminals.is_idle(**term)) {
            Some(*idle)
        } else if open.len() < MAX_TERMINALS {
            self.change_frame(FrameAction::NewTerminal);
            Some(self.view.frame.terminal)
        } else {
            self.notify(Topic::TerminalsBusy, "");
            None
        }
    }

    pub(super) fn type_line(&mut self, term: TermId, text: String, pace: Pace) {
        self.change_frame(FrameAction::Select(Tab::Terminal(term)));
        self.terminals(TerminalEffect::Prompt(TypedLine { term, text, pace }));
    }

    /// Types a line now. The cluster was not paused for it earlier, because a new shell needs to run to its prompt.
    pub(super) fn type_at_prompt(&mut self, TypedLine { term, text, pace }: TypedLine) {
        let run = match pace {
            Pace::Then(run) => run,
            Pace::Step { was_running } => {
                self.change_view(ViewAction::FollowNew);
                Some(self.pause_for_command(term, was_running, self.view.stepper.stride))
            }
            Pace::Skip { was_running } => Some(self.pause_for_command(term, was_running, Stride::Phase)),
        };
        self.terminals(TerminalEffect::Type(term, text));
        run.into_iter().for_each(|run| self.run(run));
    }

    /// Pauses before a command is entered, and returns the run that stops at its first step, or else at its end.
    fn pause_for_command(&mut self, term: TermId, was_running: bool, stride: Stride) -> Run {
        self.run(Run::Pause);
        self.change_session(SessionAction::Await(was_running.then_some((term, false))));
        self.await_command(term);
        Run::UntilStep { index: 0, stride }
    }
}
