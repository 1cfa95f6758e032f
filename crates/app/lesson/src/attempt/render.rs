//! Renders an attempt for the lesson panel. Nothing that is still to be revealed leaves the engine.

use super::advice;
use super::keep::KeepState;
use super::progress::{self, Placeholders};
use super::{Attempt, StepState};
use crate::format::action::{ActionSpec, Kind};
use crate::format::target;
use crate::format::{Lesson, StepSpec};
use crate::goal::expression::{Expression, Keep, Markup, Move, Predict, Text, UNKNOWN};
use crate::goal::scope::{GoalScope, Verdict};
use protocol::Input;
use protocol::lesson::{
    self as page, ActionKind, ActionStatus, Help, KeepStatus, Lang, LessonAction, Line, Miss, Reading,
};
use session::Session;

/// A command that has run for this long is mentioned, in virtual nanoseconds.
const BLOCKING: u64 = 4_000_000_000;
/// The most characters of a title or a question. Learn lists those of a stranger's exercises at every visit.
const MAX_LISTED: usize = 500;

/// Returns a line that is too long for a list as plain text, cut off.
fn shorten(line: Line) -> Line {
    let characters = || line.iter().flat_map(|run| run.text().chars());
    if characters().count() <= MAX_LISTED {
        return line;
    }
    vec![page::Inline::Text(characters().take(MAX_LISTED).chain(['…']).collect())]
}

/// Returns the lesson's entry in the lesson list.
pub fn about(lesson: &Lesson, lang: Lang) -> page::LessonSummary {
    // Placeholders have no value before the lesson starts.
    let line = |p: &Markup| shorten(p.line(&|_| UNKNOWN.to_owned()));
    page::LessonSummary {
        id: lesson.id.clone(),
        title: line(lesson.title.get(lang)),
        question: line(lesson.question.get(lang)),
        track: lesson.track,
        minutes: lesson.minutes,
        steps: lesson.steps.len() as u16,
        has_variables: !lesson.variables.is_empty(),
        is_focused: lesson.is_focused,
        is_challenge: lesson.is_challenge,
        follows: lesson.follows.clone(),
    }
}

/// Returns the lesson's recap.
pub fn recap(lesson: &Lesson, lang: Lang) -> Option<page::Recap> {
    let recap = lesson.recap.as_ref()?;
    let line = |text: &Text| text.get(lang).line(&|_| UNKNOWN.to_owned());
    let review = recap.review.as_ref().map(|review| page::Predict {
        question: line(&review.question),
        options: review.options.iter().map(line).collect(),
        choice: None,
        right: Some(review.right.0 as u16),
        why: review.why.as_ref().map(line).unwrap_or_default(),
    });
    Some(page::Recap {
        points: recap.points.iter().map(line).collect(),
        commands: recap.commands.clone(),
        review,
        view: recap.stage.as_ref().map(|view| view.render(&|_| UNKNOWN.to_owned())),
    })
}

/// Returns the text of an action, or else what it does, with `blank` in place of each placeholder.
pub fn describe(action: &ActionSpec, lang: Lang, blank: &str) -> Line {
    match (&action.text, &action.kind) {
        (Some(text), _) => text.get(lang).line(&|_| blank.to_owned()),
        (None, Kind::Run(run)) => {
            vec![page::Inline::Code(run.line.fill(|_| Some(blank.to_owned())).unwrap_or_default())]
        }
        (None, Kind::Control(moves)) => moves.iter().map(|m| page::Inline::Code(m.to_string())).collect(),
        (None, Kind::Step(phase)) => vec![page::Inline::Code(phase.id().to_owned())],
        (None, _) => Vec::new(),
    }
}

impl Attempt {
    /// Renders the started steps.
    pub fn render(&self, session: &Session, lang: Lang) -> page::Lesson {
        let step = |(index, (step, state))| {
            let ended = self.done || index + 1 < self.steps.len();
            StepRenderer {
                attempt: self,
                number: index as u16 + 1,
                step,
                state,
                ended,
                lang,
                scope: self.scope(session),
            }
            .render()
        };
        page::Lesson {
            about: about(&self.lesson, lang),
            steps: self.lesson.steps.iter().zip(&self.steps).enumerate().map(step).collect(),
            done: self.done,
            is_frozen: self.is_frozen(session),
            deadline: self.lesson.deadline,
            commands: self.lesson.commands.clone(),
            recap: recap(&self.lesson, lang).filter(|_| self.done || self.lesson.follows.is_some()),
        }
    }
}

struct StepRenderer<'a> {
    attempt: &'a Attempt,
    /// Counted from 1.
    number: u16,
    step: &'a StepSpec,
    state: &'a StepState,
    ended: bool,
    lang: Lang,
    scope: GoalScope<'a>,
}

impl StepRenderer<'_> {
    /// Returns a placeholder's captured value, or its value now if there is no capture.
    fn value(&self, captured: Option<&Placeholders>, program: &Expression) -> String {
        let value = match captured {
            Some(captured) => captured.get(program.source()).cloned(),
            None => self.scope.display(program),
        };
        value.unwrap_or_else(|| UNKNOWN.to_owned())
    }

    fn line(&self, text: Option<&Text>, captured: Option<&Placeholders>) -> Line {
        text.map(|text| text.get(self.lang).line(&|p| self.value(captured, p))).unwrap_or_default()
    }

    /// Renders the text of an action whose turn has not come. Only what the step remembers will be the same by then.
    fn preview(&self, text: &Text) -> Line {
        let is_settled = |program: &Expression| program.names().iter().all(|name| name == "was");
        text.get(self.lang).line(&|p| if is_settled(p) { self.value(None, p) } else { "…".to_owned() })
    }

    fn late(&self) -> Option<&Placeholders> {
        self.ended.then_some(&self.state.at_end)
    }

    fn render(&self) -> page::Step {
        let (step, state) = (self.step, self.state);
        let early = |program: &Expression| self.value(Some(&state.at_start), program);
        let is_complete =
            self.ended || step.actions.is_empty() && !state.is_asking(step) && !state.is_broken();
        let current =
            state.next_action().filter(|_| !state.is_asking(step)).map(|index| &step.actions[index]);
        let blocking = self.attempt.history.running_for(1, BLOCKING, self.scope.session);
        let is_looking =
            is_complete || current.is_some_and(|action| action.selects() || action.kind == Kind::Enter);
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
            is_challenge: step.is_challenge,
            predict: step.predict.as_ref().map(|predict| self.predict(predict, is_complete)),
            actions: (0..step.actions.len()).map(|index| self.action(index)).collect(),
            ordered: step.ordered,
            keep: step.keep.iter().zip(&state.keep).map(|(keep, state)| self.keep(keep, state)).collect(),
            advice: self.advice().filter(|_| !is_complete && !state.is_asking(step)).unwrap_or_default(),
            request: if self.ended {
                state.request
            } else {
                self.attempt.requests.of(step).filter(|_| is_looking)
            },
            command: current.and_then(|action| self.command_of_solution(action)),
            is_sequence: step.sequence,
            uses_status: step.status,
            replay: self.replay().filter(|_| step.sequence),
            blocking_command: blocking
                .filter(|line| current.is_some() && !self.offers(line))
                .map(str::to_owned),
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
        if let Some(index) = state.helped_action().filter(|_| !self.ended) {
            self.add_help(&mut rendered, index);
        }
        rendered
    }

    /// Returns the advice for a slip, unless a broken keep condition already says what to do.
    fn advice(&self) -> Option<Line> {
        let index = (!self.ended && !self.state.is_broken())
            .then(|| advice::due(&self.step.advice, &self.scope))??;
        Some(self.line(Some(&self.step.advice[index].text), None))
    }

    fn keep(&self, keep: &Keep, state: &KeepState) -> page::Keep {
        let status = match (&state.verdict, state.cause.clone()) {
            (Verdict::Fails(_), Some((inputs, before))) => {
                let what = keep.lost.as_ref().and_then(|text| self.known(text, None)).unwrap_or_default();
                KeepStatus::Broken(page::Loss { what, inputs, before })
            }
            (Verdict::Holds, _) => KeepStatus::Holds,
            _ => KeepStatus::Unknown,
        };
        page::Keep { text: self.line(Some(&keep.text), Some(&self.state.at_start)), status }
    }

    /// Reports whether the step has offered a command.
    fn offers(&self, line: &str) -> bool {
        self.step.actions.iter().zip(&self.state.actions).any(|(action, state)| {
            let Kind::Run(run) = &action.kind else { return false };
            state.line(run).is_ok_and(|own| crate::format::action::is_same_line(&own, line))
        })
    }

    /// Returns the ID of the command that has caused the write that an action asks for.
    fn command_of_solution(&self, action: &ActionSpec) -> Option<u64> {
        let page::Selection::Write(id) = progress::solution(action, &self.scope).ok()? else { return None };
        self.scope.session.world().sim().journal().records().get(id)?.commands.last().copied()
    }

    /// Renders a text if all its placeholders have a value.
    fn known(&self, text: &Text, captured: Option<&Placeholders>) -> Option<Line> {
        let has_value = |program: &Expression| match captured {
            Some(captured) => captured.contains_key(program.source()),
            None => self.scope.display(program).is_some(),
        };
        text.get(self.lang).placeholders().all(has_value).then(|| self.line(Some(text), captured))
    }

    /// Returns how to repeat the last action that was met, if it is a wait or a control. Nothing else is undone by
    /// that.
    fn replay(&self) -> Option<(page::TimelinePosition, Vec<Input>)> {
        let (action, state) =
            self.step.actions.iter().zip(&self.state.actions).rfind(|(_, state)| state.met)?;
        let play = || vec![Input::Lesson(LessonAction::Play { step: self.number })];
        Some((state.began?, if action.kind == Kind::Wait { play() } else { state.inputs.clone() }))
    }

    fn predict(&self, predict: &Predict, is_complete: bool) -> page::Predict {
        let early = |text| self.line(Some(text), Some(&self.state.at_start));
        page::Predict {
            question: early(&predict.question),
            options: predict.options.iter().map(early).collect(),
            choice: self.state.choice,
            right: is_complete.then_some(predict.right.0 as u16),
            why: self.line(predict.why.as_ref().filter(|_| is_complete), self.late()),
        }
    }

    fn action(&self, index: usize) -> page::Action {
        let (action, state) = (&self.step.actions[index], &self.state.actions[index]);
        let is_ordered = index < self.step.ordered;
        let status = match self.state.next_action() {
            _ if state.met => ActionStatus::Met,
            _ if self.state.is_asking(self.step) => ActionStatus::Later,
            Some(next) if next == index || next >= self.step.ordered => ActionStatus::Current,
            Some(next) if next + 1 == index && self.step.is_lookup(next) => ActionStatus::Current,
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
            Kind::Enter => ActionKind::Enter,
            Kind::Wait if self.step.needs_play(action) && state.began.is_none() => ActionKind::Play,
            Kind::Wait => ActionKind::Wait,
            Kind::Goal(_) => ActionKind::Goal,
        };
        // Guidance is of use only after a try, and before one it may give the answer away.
        let guides = !state.met && (state.miss.is_some() || state.is_tried || kind == ActionKind::Wait);
        let why = state.mistake.filter(|_| !state.met).map(|index| &action.mistakes[index].1);
        let guidance = why.or(action.unmet.as_ref().filter(|_| guides));
        let obstacle = (status == ActionStatus::Current).then(|| self.obstacle(index, &kind)).flatten();
        page::Action {
            text: match (&action.text, status) {
                (Some(text), ActionStatus::Later) if captured.is_none() => self.preview(text),
                (text, _) => self.line(text.as_ref(), captured),
            },
            status,
            is_typed: matches!(&action.kind, Kind::Run(run) if run.is_typed),
            shortcuts: action
                .shortcuts
                .iter()
                .map(|(label, moves)| (self.line(Some(label), None), self.inputs(moves)))
                .collect(),
            view: action.view.as_ref().map(|view| view.render(&|program| self.value(captured, program))),
            unmet: guidance
                .filter(|_| obstacle.is_none())
                .and_then(|text| self.known(text, None))
                .unwrap_or_default(),
            miss: obstacle.or_else(|| state.miss.clone()),
            now: self.reading(index).filter(|_| status != ActionStatus::Later),
            show: action.show.as_ref().map(|view| view.render(&|program| self.value(None, program))),
            error: match status {
                ActionStatus::Current => state.diagnosis(action, &self.scope),
                _ => state.error.clone(),
            },
            kind,
        }
    }

    /// Returns the reason why the current action with this index cannot be done at all.
    fn obstacle(&self, index: usize, kind: &ActionKind) -> Option<Miss> {
        let (action, state) = (&self.step.actions[index], &self.state.actions[index]);
        let is_unavailable = match (&action.kind, kind) {
            (Kind::Find(targets), _) if targets.iter().all(|target| target.is_deleted(&self.scope)) => {
                return Some(Miss::Deleted);
            }
            (Kind::Find(_) | Kind::Enter, _) if index < self.step.ordered => {
                // The first action of an exercise can ask for something that the learner has yet to create.
                let is_expected = state.had_solution || index > 0 || self.number > 1;
                is_expected && state.is_overdue(self.scope.session.progress().now) == Some(true)
            }
            (_, ActionKind::Run { line, .. }) => line.is_empty(),
            (_, ActionKind::Control(inputs)) => inputs.is_empty(),
            _ => false,
        };
        is_unavailable.then_some(Miss::Unavailable)
    }

    /// Returns what is true now of the goal with this index.
    fn reading(&self, index: usize) -> Option<Reading> {
        let (action, state) = (&self.step.actions[index], &self.state.actions[index]);
        match (&action.kind, &state.entered) {
            (Kind::Enter, Some(value)) => Some(Reading::Known(vec![page::Inline::Code(value.clone())])),
            (Kind::Enter, None) => {
                state.missing_since.filter(|_| index >= self.step.ordered).map(|_| Reading::Unknown)
            }
            (Kind::Goal(_), _) if state.is_unknown => Some(Reading::Unknown),
            _ => Some(self.known(action.now.as_ref()?, self.late()).map_or(Reading::Unknown, Reading::Known)),
        }
    }

    fn inputs(&self, moves: &[Move]) -> Vec<protocol::Input> {
        moves.iter().filter_map(|m| crate::moves::inputs(m, self.scope.session).ok()).flatten().collect()
    }

    /// Returns the moves that solve a goal.
    fn moves<'a>(&'a self, action: &'a ActionSpec) -> &'a [Move] {
        match &action.kind {
            Kind::Goal(moves) if moves.is_empty() => &self.step.solution,
            Kind::Goal(moves) => moves,
            _ => &[],
        }
    }

    fn has_solution(&self, action: &ActionSpec) -> bool {
        !self.attempt.lesson.hides_solutions
            && (action.is_find() || action.kind == Kind::Enter || !self.inputs(self.moves(action)).is_empty())
    }

    /// Adds the hints and the solution of the current action, as far as they have been revealed.
    fn add_help(&self, rendered: &mut page::Step, index: usize) {
        let (action, state) = (&self.step.actions[index], &self.state.actions[index]);
        let own = action.hints.iter().take(state.hints.into());
        let revealed = own.chain(self.step.hints.iter().take(self.state.hints.into()));
        rendered.hints = revealed.map(|hint| self.line(Some(hint), None)).collect();
        rendered.hint_count = (action.hints.len() + self.step.hints.len()) as u16;
        rendered.has_solution = self.has_solution(action);
        // The `goals` share one solution.
        let goals = &self.state.actions[self.step.ordered..];
        if state.solution_revealed || goals.iter().any(|goal| goal.solution_revealed) {
            let is_ordered = index < self.step.ordered;
            let values =
                if is_ordered { index..index + 1 } else { self.step.ordered..self.step.actions.len() };
            let enter = |n: usize| {
                let value = progress::value(&self.step.actions[n], &self.scope).ok()?;
                Some(Input::Lesson(LessonAction::Enter { step: self.number, action: n as u16 + 1, value }))
            };
            rendered.solution =
                self.inputs(if is_ordered { self.moves(action) } else { &self.step.solution });
            rendered.solution.extend(values.filter_map(enter));
            let found = progress::solution(action, &self.scope).ok();
            rendered.found = found.map(|selection| target::describe(selection, self.scope.session));
        }
    }
}
