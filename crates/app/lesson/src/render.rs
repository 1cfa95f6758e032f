//! Renders an attempt for the lesson panel. Nothing that is still to be revealed leaves the engine.

use crate::action::{Action, Kind};
use crate::attempt::{Attempt, StepState};
use crate::format::{Lesson, Predict, Step};
use crate::goal_context::GoalScope;
use crate::markup::{Markup, Text, UNKNOWN};
use crate::moves::Move;
use crate::progress::{self, ActionState, Placeholders};
use crate::target;
use cel::Program;
use protocol::lesson::{self as page, ActionKind, ActionStatus, Help, Lang, Line};
use session::Session;

/// Returns the lesson's entry in the lesson list.
pub fn about(lesson: &Lesson, lang: Lang) -> page::LessonSummary {
    // Placeholders have no value before the lesson starts.
    let line = |p: &Markup| p.line(&|_| UNKNOWN.to_owned());
    page::LessonSummary {
        id: lesson.id.clone(),
        title: line(lesson.title.get(lang)),
        question: line(lesson.question.get(lang)),
        track: lesson.track,
        minutes: lesson.minutes,
        steps: lesson.steps.len() as u16,
        has_variables: !lesson.variables.is_empty(),
    }
}

/// Returns the text of an action, or else what it does, with `blank` in place of each placeholder.
pub fn describe(action: &Action, lang: Lang, blank: &str) -> Line {
    match (&action.text, &action.kind) {
        (Some(text), _) => text.get(lang).line(&|_| blank.to_owned()),
        (None, Kind::Run(run)) => {
            vec![page::Run::Code(run.line.fill(|_| Some(blank.to_owned())).unwrap_or_default())]
        }
        (None, Kind::Control(moves)) => moves.iter().map(|m| page::Run::Code(m.describe())).collect(),
        (None, Kind::Step(phase)) => vec![page::Run::Code(phase.id().to_owned())],
        (None, _) => Vec::new(),
    }
}

impl Attempt {
    /// Renders the started steps.
    pub fn render(&self, session: &Session, lang: Lang) -> page::Lesson {
        let step = |(index, (step, state))| {
            let ended = self.done || index + 1 < self.steps.len();
            let solution = self.lesson.solution.get(index).map_or(&[][..], Vec::as_slice);
            StepRenderer { step, state, ended, solution, lang, scope: self.scope(session) }.render()
        };
        page::Lesson {
            about: about(&self.lesson, lang),
            steps: self.lesson.steps.iter().zip(&self.steps).enumerate().map(step).collect(),
            done: self.done,
            is_frozen: self.is_frozen(session),
        }
    }
}

struct StepRenderer<'a> {
    step: &'a Step,
    state: &'a StepState,
    ended: bool,
    /// The moves that meet the step's `goals`.
    solution: &'a [Move],
    lang: Lang,
    scope: GoalScope<'a>,
}

impl StepRenderer<'_> {
    /// Returns a placeholder's captured value, or its value now if there is no capture.
    fn value(&self, captured: Option<&Placeholders>, program: &Program) -> String {
        let value = match captured {
            Some(captured) => captured.get(program.source()).cloned(),
            None => self.scope.display(program),
        };
        value.unwrap_or_else(|| UNKNOWN.to_owned())
    }

    fn line(&self, text: Option<&Text>, captured: Option<&Placeholders>) -> Line {
        text.map(|text| text.get(self.lang).line(&|p| self.value(captured, p))).unwrap_or_default()
    }

    fn late(&self) -> Option<&Placeholders> {
        self.ended.then_some(&self.state.at_end)
    }

    fn render(&self) -> page::Step {
        let (step, state) = (self.step, self.state);
        let early = |program: &Program| self.value(Some(&state.at_start), program);
        let is_complete = !state.is_asking(step) && state.next_action().is_none();
        let evidence = match &state.evidence {
            None if is_complete => state.find_evidence(step, &self.scope),
            captured => captured.clone(),
        };
        let own_hints = step.actions.iter().map(|action| action.hints.len()).sum::<usize>();
        let mut rendered = page::Step {
            event: state.event,
            inputs: state.inputs,
            title: self.line(step.title.as_ref(), Some(&state.at_start)),
            text: step.text.get(self.lang).paragraphs(&early),
            view: step.view.as_ref().map(|view| view.render(&early)),
            stop: step.stop.clone(),
            predict: step.predict.as_ref().map(|predict| self.predict(predict, is_complete)),
            actions: (0..step.actions.len()).map(|index| self.action(index)).collect(),
            ordered: step.ordered,
            help: Help {
                hints: (step.hints.len() + own_hints) as u16,
                hints_used: state.hints_used(),
                has_solution: step.actions.iter().any(|action| self.has_solution(action)),
                solution_used: state.solution_used(),
            },
            is_complete,
            evidence: evidence.and_then(Result::ok),
            after: self.line(step.after.as_ref().filter(|_| is_complete), self.late()),
            ..page::Step::default()
        };
        if let Some(index) = state.next_action() {
            self.add_help(&mut rendered, &step.actions[index], &state.actions[index]);
        }
        rendered
    }

    fn predict(&self, predict: &Predict, is_complete: bool) -> page::Predict {
        let early = |text| self.line(Some(text), Some(&self.state.at_start));
        page::Predict {
            question: early(&predict.question),
            options: predict.options.iter().map(early).collect(),
            answer: self.state.answer,
            right: is_complete.then_some(predict.right),
            why: self.line(is_complete.then_some(&predict.why), self.late()),
        }
    }

    fn action(&self, index: usize) -> page::Action {
        let (action, state) = (&self.step.actions[index], &self.state.actions[index]);
        let is_ordered = index < self.step.ordered;
        let status = match self.state.next_action() {
            _ if state.met => ActionStatus::Met,
            _ if self.state.is_asking(self.step) => ActionStatus::Later,
            Some(next) if next == index || next >= self.step.ordered => ActionStatus::Current,
            _ => ActionStatus::Later,
        };
        let captured = if is_ordered { state.captured.as_ref() } else { self.late() };
        let kind = match &action.kind {
            Kind::Run(run) => {
                let line = if captured.is_some() { state.line(run) } else { self.scope.fill(&run.line) };
                ActionKind::Run { terminal: run.terminal, line: line.unwrap_or_default() }
            }
            Kind::Control(moves) if captured.is_none() => ActionKind::Control(self.inputs(moves)),
            Kind::Control(_) => ActionKind::Control(state.inputs.clone()),
            Kind::Step(phase) => ActionKind::Step(*phase),
            Kind::Find(targets) => ActionKind::Find(targets[0].kind()),
            Kind::Wait => ActionKind::Wait,
            Kind::Goal(_) => ActionKind::Goal,
        };
        // Guidance for an action that the page offers is of use only after a try.
        let guides =
            !state.met && (state.miss.is_some() || matches!(action.kind, Kind::Wait | Kind::Goal(_)));
        let is_deleted = status == ActionStatus::Current
            && matches!(&action.kind, Kind::Find(targets) if targets.iter().all(|t| t.is_deleted(&self.scope)));
        // A revision may have been compacted.
        let is_revision =
            status == ActionStatus::Current && kind == ActionKind::Find(page::SelectionKind::Revision);
        let lost = is_revision.then(|| progress::answer(action, &self.scope).err()).flatten();
        page::Action {
            text: self.line(action.text.as_ref(), captured),
            kind,
            status,
            view: action.view.as_ref().map(|view| view.render(&|program| self.value(captured, program))),
            miss: is_deleted.then_some(page::Miss::Deleted).or_else(|| state.miss.clone()),
            unmet: self.line(action.unmet.as_ref().filter(|_| guides), None),
            error: lost.unwrap_or_else(|| state.error.clone()),
        }
    }

    fn inputs(&self, moves: &[Move]) -> Vec<protocol::Input> {
        moves.iter().filter_map(|m| m.inputs(self.scope.session).ok()).flatten().collect()
    }

    /// Returns the moves that solve a goal.
    fn moves<'a>(&'a self, action: &'a Action) -> &'a [Move] {
        match &action.kind {
            Kind::Goal(moves) if moves.is_empty() => self.solution,
            Kind::Goal(moves) => moves,
            _ => &[],
        }
    }

    fn has_solution(&self, action: &Action) -> bool {
        action.is_find() || !self.inputs(self.moves(action)).is_empty()
    }

    /// Adds the hints and the solution of the current action, as far as they have been revealed.
    fn add_help(&self, rendered: &mut page::Step, action: &Action, state: &ActionState) {
        let own = action.hints.iter().take(state.hints.into());
        let revealed = own.chain(self.step.hints.iter().take(self.state.hints.into()));
        rendered.hints = revealed.map(|hint| self.line(Some(hint), None)).collect();
        rendered.hint_count = (action.hints.len() + self.step.hints.len()) as u16;
        rendered.has_solution = self.has_solution(action);
        // The `goals` share one solution.
        let goals = &self.state.actions[self.step.ordered..];
        if state.solution_revealed || goals.iter().any(|goal| goal.solution_revealed) {
            rendered.solution = self.inputs(self.moves(action));
            let found = progress::answer(action, &self.scope).ok();
            rendered.found = found.map(|selection| target::describe(selection, self.scope.session));
        }
    }
}
