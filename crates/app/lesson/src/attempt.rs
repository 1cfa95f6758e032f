//! Tracks a learner's progress through a lesson.
//!
//! A step ends when its prediction is answered and all its goals have been met or, without goals, on
//! Continue. Goals are evaluated after every input, when a command finishes, and every virtual second.
//! Evaluation is tied to simulation events, so a replay gives the same result however the host slices time.

use crate::format::{Lesson, Step};
use crate::goal_context::{GoalContext, GoalScope};
use crate::markup::{Markup, UNKNOWN};
use crate::moves::Move;
use cel::Program;
use cel::Value;
use protocol::Input;
use protocol::lesson::{self as page, Lang, LessonAction};
use session::Session;
use std::collections::BTreeMap;

const SECOND: u64 = 1_000_000_000;

/// Captured values of placeholders, keyed by their source text. Those without a value are missing.
type Placeholders = BTreeMap<String, String>;

/// The latest evaluation of a goal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GoalState {
    /// Whether the expression has evaluated to true. A met goal stays met.
    pub met: bool,
    /// The evaluation error, or empty.
    pub error: String,
}

/// The state of a step that has started.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepState {
    /// Index of the last event before the step started.
    pub event: u64,
    /// Number of inputs applied before the step started.
    pub inputs: u32,
    /// The chosen option, counted from 1.
    pub answer: Option<u16>,
    /// Number of hints revealed.
    pub hints: u16,
    /// Whether the solution was requested.
    pub solution_revealed: bool,
    /// In the order of the step's goals.
    pub goals: Vec<GoalState>,
    continued: bool,
    /// Placeholder values captured when the step started and when it ended.
    pub(crate) at_start: Placeholders,
    at_end: Placeholders,
}

/// A lesson in progress.
pub struct Attempt {
    /// The lesson being attempted.
    pub lesson: Lesson,
    pub(crate) context: GoalContext,
    /// The steps started so far. The last one is current, unless the lesson is done.
    pub steps: Vec<StepState>,
    /// Whether the last step has ended.
    pub done: bool,
    /// Virtual time at the start of the lesson, in nanoseconds.
    pub start: u64,
    /// The time of each input so far, in nanoseconds since `start`.
    pub input_times: Vec<u64>,
    /// Whether all inputs so far only opened or resized terminals.
    untouched: bool,
    /// Virtual time of the next periodic evaluation, in nanoseconds.
    next_evaluation: u64,
}

impl Attempt {
    /// Starts the lesson's first step.
    pub fn new(lesson: Lesson, session: &Session) -> Attempt {
        session.command_log().enable();
        let mut s = Attempt {
            context: GoalContext::new(&lesson.names(), session),
            lesson,
            steps: Vec::new(),
            done: false,
            start: session.progress().now,
            input_times: Vec::new(),
            untouched: true,
            next_evaluation: 0,
        };
        s.start_next_step(session);
        s.evaluate(session);
        s
    }

    /// Returns the current step, or `None` if the lesson is done.
    pub fn current(&self) -> Option<(&Step, &StepState)> {
        let state = self.steps.last().filter(|_| !self.done)?;
        Some((&self.lesson.steps[self.steps.len() - 1], state))
    }

    /// Replaces the lesson with its author's `draft`, and evaluates the step with this index again, in the cluster
    /// as it is. If that step has started, it keeps its start, its answer and the values that it remembered.
    pub fn revise(&mut self, draft: Lesson, index: usize, session: &Session) {
        let index = index.min(draft.steps.len() - 1);
        let before = self.steps.get(index).cloned();
        let remembered = self.lesson.steps.get(index).filter(|_| before.is_some()).into_iter();
        let kept: Vec<_> = remembered
            .flat_map(|step| &step.remember)
            .filter(|entry| draft.steps[index].remember.contains(entry))
            .filter_map(|(name, _)| self.context.was.get_key_value(name.as_str()))
            .map(|(name, value)| (name.clone(), value.clone()))
            .collect();
        self.context.collect(&draft.names());
        (self.lesson, self.done) = (draft, false);
        self.steps.truncate(index);
        while self.steps.len() <= index {
            self.start_next_step(session);
        }
        self.context.was.extend(kept);
        if let Some(StepState { event, inputs, answer, hints, .. }) = before {
            let (step, state) = (&self.lesson.steps[index], &mut self.steps[index]);
            (state.event, state.inputs) = (event, inputs);
            state.answer =
                answer.filter(|n| step.predict.as_ref().is_some_and(|p| usize::from(*n) <= p.options.len()));
            state.hints = hints.min(step.hints.len() as u16);
        }
        self.evaluate(session);
    }

    fn start_next_step(&mut self, session: &Session) {
        let Some(step) = self.lesson.steps.get(self.steps.len()) else {
            self.done = true;
            return;
        };
        let scope = GoalScope { session, context: &self.context };
        let was: Vec<_> =
            step.remember.iter().map(|(n, p)| (n, p.eval(&scope).unwrap_or_default())).collect();
        for (name, value) in was {
            self.context.was.insert(name.as_str().into(), value);
        }
        let scope = GoalScope { session, context: &self.context };
        let prediction = step.predict.iter().flat_map(|p| p.options.iter().chain([&p.question]));
        let first = prediction
            .chain([&step.text])
            .flat_map(|t| t.placeholders())
            .chain(step.command.placeholders())
            .chain(step.view.iter().flat_map(|s| &s.revision));
        self.steps.push(StepState {
            event: session.progress().event,
            inputs: self.input_times.len() as u32,
            goals: vec![GoalState::default(); step.goals.len()],
            at_start: first.filter_map(|p| fill(&scope, p)).collect(),
            ..StepState::default()
        });
    }

    /// Returns whether goals must be evaluated after the event that just ran.
    pub fn evaluation_due(&self, session: &Session) -> bool {
        !self.done
            && (session.world().sim().now().0 >= self.next_evaluation || session.command_log().has_finished())
    }

    /// Evaluates the current step's goals and advances past every completed step.
    pub fn evaluate(&mut self, session: &Session) {
        self.context.update(session);
        self.next_evaluation = (session.world().sim().now().0 / SECOND + 1) * SECOND;
        while !self.done {
            let scope = GoalScope { session, context: &self.context };
            let index = self.steps.len() - 1;
            let (step, state) = (&self.lesson.steps[index], &mut self.steps[index]);
            for (goal, state) in step.goals.iter().zip(&mut state.goals).filter(|(_, s)| !s.met) {
                let (met, error) = match goal.cel.eval(&scope) {
                    Ok(Value::Bool(met)) => (met, String::new()),
                    Ok(other) => (false, format!("the goal is a {}, not true or false", other.type_name())),
                    Err(e) => (false, e.to_string()),
                };
                *state = GoalState { met, error };
            }
            let answered = step.predict.is_none() || state.answer.is_some();
            let met = if step.goals.is_empty() { state.continued } else { state.goals.iter().all(|g| g.met) };
            if !(answered && met) {
                return;
            }
            let late = step.predict.iter().map(|p| &p.why).chain(&step.after).chain(&step.hints);
            let late = late.chain(step.goals.iter().map(|g| &g.text)).flat_map(|t| t.placeholders());
            state.at_end = late.filter_map(|p| fill(&scope, p)).collect();
            self.start_next_step(session);
        }
    }

    /// Records an input that the session has applied, then evaluates goals.
    pub fn input(&mut self, input: &Input, session: &Session) {
        self.input_times.push(session.world().sim().now().0 - self.start);
        match input {
            // Undoing the first step must not close the terminals that the page opened.
            Input::TermOpen { .. } | Input::TermResize { .. } if self.untouched => {
                if let Some(first) = self.steps.first_mut() {
                    (first.event, first.inputs) = (session.progress().event, self.input_times.len() as u32);
                }
            }
            _ => self.untouched = false,
        }
        if let Input::Lesson(act) = input {
            self.act(act);
        }
        if !self.done {
            self.evaluate(session);
        }
    }

    fn act(&mut self, act: &LessonAction) {
        let index = self.steps.len();
        let step = &self.lesson.steps[index - 1];
        let state = &mut self.steps[index - 1];
        match act {
            _ if self.done => {}
            LessonAction::Solution => state.solution_revealed = true,
            LessonAction::Hint => state.hints = (state.hints + 1).min(step.hints.len() as u16),
            LessonAction::Continue { step: n } => {
                state.continued |= usize::from(*n) == index && step.goals.is_empty()
            }
            LessonAction::Answer { step: n, option } => {
                let options = step.predict.as_ref().map_or(0, |p| p.options.len());
                let valid = (1..=options).contains(&usize::from(*option)) && usize::from(*n) == index;
                if valid && state.answer.is_none() {
                    state.answer = Some(*option);
                    self.context.answers.insert(n.to_string().into(), Value::Int(i64::from(*option)));
                }
            }
        }
    }

    /// Renders the started steps for the lesson panel.
    pub fn render(&self, session: &Session, lang: Lang) -> page::Lesson {
        let scope = GoalScope { session, context: &self.context };
        let live = |p: &Program| scope.display(p).unwrap_or_else(|| UNKNOWN.to_owned());
        let step = |index: usize| {
            let ended = self.done || index + 1 < self.steps.len();
            let mut step = render_step(&self.lesson.steps[index], &self.steps[index], ended, lang, &live);
            let moves = self.lesson.solution.get(index).into_iter().flatten();
            let solution: Vec<Input> = moves.filter_map(Move::input).collect();
            step.has_solution = !solution.is_empty();
            if self.steps[index].solution_revealed {
                step.solution = solution;
            }
            step
        };
        page::Lesson {
            about: about(&self.lesson, lang),
            steps: (0..self.steps.len()).map(step).collect(),
            done: self.done,
        }
    }
}

fn fill(scope: &GoalScope, program: &Program) -> Option<(String, String)> {
    Some((program.source().to_owned(), scope.display(program)?))
}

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
    }
}

fn render_step(
    step: &Step,
    state: &StepState,
    ended: bool,
    lang: Lang,
    live: &dyn Fn(&Program) -> String,
) -> page::Step {
    let captured = |placeholders: &Placeholders, p: &Program| {
        placeholders.get(p.source()).cloned().unwrap_or_else(|| UNKNOWN.to_owned())
    };
    let first = |p: &Program| captured(&state.at_start, p);
    let late = |p: &Program| if ended { captured(&state.at_end, p) } else { live(p) };
    let goal = |(goal, state): (&crate::format::Goal, &GoalState)| page::Goal {
        text: goal.text.get(lang).line(&late),
        met: state.met,
        unmet: match &goal.unmet {
            Some(text) if !state.met => text.get(lang).line(&late),
            _ => Vec::new(),
        },
        error: state.error.clone(),
    };
    let predict = |p: &crate::format::Predict| {
        let revealed = state.answer.is_some();
        page::Predict {
            question: p.question.get(lang).line(&first),
            options: p.options.iter().map(|o| o.get(lang).line(&first)).collect(),
            answer: state.answer,
            right: revealed.then_some(p.right),
            why: if revealed { p.why.get(lang).line(&late) } else { Vec::new() },
        }
    };
    let view = |s: &crate::format::ViewSelection| page::ViewSelection {
        view: s.view.clone(),
        key: s.key.clone(),
        revision: s.revision.as_ref().and_then(|p| first(p).parse().ok()),
        phase: s.phase,
        stage: s.stage,
        field: s.field.clone(),
        cache: s.cache.clone(),
        open: s.open.clone(),
        tab: s.tab,
        server: s.server,
        sizing: s.sizing,
    };
    let answered = step.predict.is_none() || state.answer.is_some();
    page::Step {
        event: state.event,
        inputs: state.inputs,
        text: step.text.get(lang).paragraphs(&first),
        view: step.view.as_ref().map(view),
        stop: step.stop.clone(),
        predict: step.predict.as_ref().map(predict),
        command: step.command.fill(&state.at_start).unwrap_or_default(),
        goals: step.goals.iter().zip(&state.goals).map(goal).collect(),
        hints: step.hints.iter().take(usize::from(state.hints)).map(|h| h.get(lang).line(&late)).collect(),
        hint_count: step.hints.len() as u16,
        may_continue: !ended && answered && step.goals.is_empty(),
        after: match &step.after {
            Some(text) if ended => text.get(lang).line(&late),
            _ => Vec::new(),
        },
        has_solution: false,
        solution: Vec::new(),
    }
}
