//! A lesson under way: which step is current, what was met, and when that is looked at.
//!
//! A step ends when its prediction is answered and all its goals were met; one without goals, when it is left. Goals are
//! looked at after every input, when a command ends, and every virtual second, at the event itself: so a replay finds the
//! same, however the host slices its time.

use crate::format::{Lesson, Step};
use crate::goal_context::{Known, Now};
use crate::moves::Move;
use crate::markup::{Prose, UNKNOWN};
use cel::Program;
use cel::Value;
use protocol::Input;
use protocol::lesson::{self as page, Lang, LessonAction};
use std::collections::BTreeMap;

const SECOND: u64 = 1_000_000_000;

/// What fills stood for at some moment, by their source.
type Fills = BTreeMap<String, String>;

/// How far one goal is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GoalState {
    /// Whether its expression was true when it was last looked at.
    pub met: bool,
    /// Why it could not be checked, when it last was.
    pub error: String,
}

/// A step that has begun.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Begun {
    /// Index of the last event before it began.
    pub event: u64,
    /// Inputs that had entered by then.
    pub inputs: u32,
    /// The option chosen, from 1.
    pub answer: Option<u16>,
    /// Hints asked for.
    pub hints: u16,
    /// The solution was asked for.
    solved: bool,
    /// In the order of the step's goals.
    pub goals: Vec<GoalState>,
    left: bool,
    /// What its text said when it began, and what the rest said when it ended.
    first: Fills,
    last: Fills,
}

/// A lesson in a running world.
pub struct Session {
    /// What is being done.
    pub lesson: Lesson,
    known: Known,
    /// Oldest first; the last one is current, unless the lesson is done.
    pub steps: Vec<Begun>,
    /// Whether the last step has ended.
    pub done: bool,
    /// Inputs of the world so far.
    inputs: u32,
    /// Nobody has done anything yet but open terminals.
    fresh: bool,
    /// When goals are looked at next.
    due: u64,
}

impl Session {
    /// Begins the lesson in this world.
    pub fn new(lesson: Lesson, world: &session::Session) -> Session {
        world.command_log().enable();
        let mut s = Session {
            known: Known::new(&lesson.names(), world),
            lesson,
            steps: Vec::new(),
            done: false,
            inputs: 0,
            fresh: true,
            due: 0,
        };
        s.begin(world);
        s.look(world);
        s
    }

    /// The current step; `None` when the lesson is done.
    pub fn current(&self) -> Option<(&Step, &Begun)> {
        let begun = self.steps.last().filter(|_| !self.done)?;
        Some((&self.lesson.steps[self.steps.len() - 1], begun))
    }

    fn begin(&mut self, world: &session::Session) {
        let Some(step) = self.lesson.steps.get(self.steps.len()) else {
            self.done = true;
            return;
        };
        let now = Now { world, known: &self.known };
        let was: Vec<_> = step.remember.iter().map(|(n, p)| (n, p.eval(&now).unwrap_or_default())).collect();
        for (name, value) in was {
            self.known.was.insert(name.as_str().into(), value);
        }
        let now = Now { world, known: &self.known };
        let asked = step.predict.iter().flat_map(|p| p.options.iter().chain([&p.question]));
        let first = asked
            .chain([&step.text])
            .flat_map(|t| t.fills())
            .chain(step.view.iter().flat_map(|s| &s.revision));
        self.steps.push(Begun {
            event: world.progress().event,
            inputs: self.inputs,
            goals: vec![GoalState::default(); step.goals.len()],
            first: first.map(|p| fill(&now, p)).collect(),
            ..Begun::default()
        });
    }

    /// Whether something may have changed that goals depend on, after an event.
    pub fn wants_to_look(&self, world: &session::Session) -> bool {
        !self.done && (world.world().sim().now().0 >= self.due || world.command_log().has_finished())
    }

    /// Looks at the current step's goals, and goes on to the next one where they are met.
    pub fn look(&mut self, world: &session::Session) {
        self.known.note(world);
        self.due = (world.world().sim().now().0 / SECOND + 1) * SECOND;
        while !self.done {
            let now = Now { world, known: &self.known };
            let at = self.steps.len() - 1;
            let (step, begun) = (&self.lesson.steps[at], &mut self.steps[at]);
            for (goal, state) in step.goals.iter().zip(&mut begun.goals).filter(|(_, s)| !s.met) {
                let (met, error) = match goal.cel.eval(&now) {
                    Ok(Value::Bool(met)) => (met, String::new()),
                    Ok(other) => (false, format!("the goal is a {}, not true or false", other.type_name())),
                    Err(e) => (false, e.to_string()),
                };
                *state = GoalState { met, error };
            }
            let answered = step.predict.is_none() || begun.answer.is_some();
            let met = if step.goals.is_empty() { begun.left } else { begun.goals.iter().all(|g| g.met) };
            if !(answered && met) {
                return;
            }
            let late = step.predict.iter().map(|p| &p.why).chain(&step.after).chain(&step.hints);
            let late = late.chain(step.goals.iter().map(|g| &g.text)).flat_map(|t| t.fills());
            begun.last = late.map(|p| fill(&now, p)).collect();
            self.begin(world);
        }
    }

    /// An input has entered the world.
    pub fn input(&mut self, input: &Input, world: &session::Session) {
        self.inputs += 1;
        match input {
            // Who goes back to the beginning finds the page's terminals open.
            Input::TermOpen { .. } | Input::TermResize { .. } if self.fresh => {
                if let Some(first) = self.steps.first_mut() {
                    (first.event, first.inputs) = (world.progress().event, self.inputs);
                }
            }
            _ => self.fresh = false,
        }
        if let Input::Lesson(act) = input {
            self.act(act);
        }
        if !self.done {
            self.look(world);
        }
    }

    fn act(&mut self, act: &LessonAction) {
        let at = self.steps.len();
        let step = &self.lesson.steps[at - 1];
        let begun = &mut self.steps[at - 1];
        match act {
            _ if self.done => {}
            LessonAction::Solution => begun.solved = true,
            LessonAction::Hint => begun.hints = (begun.hints + 1).min(step.hints.len() as u16),
            LessonAction::Continue { step: n } => {
                begun.left |= usize::from(*n) == at && step.goals.is_empty()
            }
            LessonAction::Answer { step: n, option } => {
                let options = step.predict.as_ref().map_or(0, |p| p.options.len());
                let there = (1..=options).contains(&usize::from(*option)) && usize::from(*n) == at;
                if there && begun.answer.is_none() {
                    begun.answer = Some(*option);
                    self.known.answers.insert(n.to_string().into(), Value::Int(i64::from(*option)));
                }
            }
        }
    }

    /// What the page shows.
    pub fn window(&self, world: &session::Session, lang: Lang) -> page::Lesson {
        let now = Now { world, known: &self.known };
        let live = |p: &Program| now.shown(p).unwrap_or_else(|| UNKNOWN.to_owned());
        let step = |at: usize| {
            let ended = self.done || at + 1 < self.steps.len();
            let mut step = render(&self.lesson.steps[at], &self.steps[at], ended, lang, &live);
            if self.steps[at].solved {
                step.solution = self.lesson.solution[at].iter().filter_map(Move::input).collect();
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

fn fill(now: &Now, program: &Program) -> (String, String) {
    (program.source().to_owned(), now.shown(program).unwrap_or_else(|| UNKNOWN.to_owned()))
}

/// What a list of lessons shows.
pub fn about(lesson: &Lesson, lang: Lang) -> page::LessonSummary {
    // Nothing runs yet that could fill these.
    let line = |p: &Prose| p.line(&|_| UNKNOWN.to_owned());
    page::LessonSummary {
        id: lesson.id.clone(),
        title: line(lesson.title.get(lang)),
        question: line(lesson.question.get(lang)),
        minutes: lesson.minutes,
        steps: lesson.steps.len() as u16,
    }
}

fn render(
    step: &Step,
    begun: &Begun,
    ended: bool,
    lang: Lang,
    live: &dyn Fn(&Program) -> String,
) -> page::Step {
    let kept =
        |fills: &Fills, p: &Program| fills.get(p.source()).cloned().unwrap_or_else(|| UNKNOWN.to_owned());
    let first = |p: &Program| kept(&begun.first, p);
    let late = |p: &Program| if ended { kept(&begun.last, p) } else { live(p) };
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
        let told = begun.answer.is_some();
        page::Predict {
            question: p.question.get(lang).line(&first),
            options: p.options.iter().map(|o| o.get(lang).line(&first)).collect(),
            answer: begun.answer,
            right: told.then_some(p.right),
            why: if told { p.why.get(lang).line(&late) } else { Vec::new() },
        }
    };
    let view = |s: &crate::format::ViewSelection| page::ViewSelection {
        view: s.view.clone(),
        key: s.key.clone(),
        revision: s.revision.as_ref().and_then(|p| first(p).parse().ok()),
        stage: s.stage,
        field: s.field.clone(),
        cache: s.cache.clone(),
        open: s.open.clone(),
    };
    let answered = step.predict.is_none() || begun.answer.is_some();
    page::Step {
        event: begun.event,
        inputs: begun.inputs,
        text: step.text.get(lang).paragraphs(&first),
        view: step.view.as_ref().map(view),
        stop: step.stop.clone(),
        predict: step.predict.as_ref().map(predict),
        command: step.command.clone(),
        goals: step.goals.iter().zip(&begun.goals).map(goal).collect(),
        hints: step.hints.iter().take(usize::from(begun.hints)).map(|h| h.get(lang).line(&late)).collect(),
        hint_count: step.hints.len() as u16,
        may_continue: !ended && answered && step.goals.is_empty(),
        after: match &step.after {
            Some(text) if ended => text.get(lang).line(&late),
            _ => Vec::new(),
        },
        solution: Vec::new(),
    }
}
