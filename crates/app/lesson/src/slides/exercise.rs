//! The slides of an exercise. Where the learner would act, they play the solution.

use super::writer::{Writer, presses};
use crate::attempt::Attempt;
use crate::attempt::progress::{self, has_failed, is_command_of};
use crate::attempt::render::{about, recap};
use crate::format::action::Kind;
use crate::format::evidence::view_of;
use crate::format::target;
use crate::format::{Lesson, StepSpec};
use crate::goal::expression::{Expression, Move, Text, UNKNOWN, View};
use crate::lesson_session::LessonSession;
use crate::player::{Player, position};
use protocol::host::Boot;
use protocol::lesson::{self as page, ActionStatus, Evidence, Inline, Lang, Line, ViewSelection};
use protocol::slides::{Caption, Deck, Emphasis, Failure, Refusal, Shows, Snippet, Solution};

/// How long the cluster runs on after a command or a control, for its effects, in virtual nanoseconds.
const EFFECT_TIME: u64 = 1_000_000_000;

/// Returns the slides of an exercise. If it has no recap, they end with that of its `challenge`.
pub fn deck(text: &str, challenge: Option<&str>, lang: Lang) -> Result<Deck, Refusal> {
    let writer = Writer::new(Player::new(text).map_err(Refusal::Invalid)?);
    let mut teacher = Teacher { writer, lang, index: 0, standing: Caption::default(), is_revealed: false };
    let lesson = teacher.attempt().lesson.clone();
    let is_secret = |step: &StepSpec| {
        step.predict.is_some()
            || step.actions.iter().any(|a| matches!(a.kind, Kind::Find(_) | Kind::Enter | Kind::Goal(_)))
    };
    if lesson.hides_solutions && lesson.steps.iter().any(is_secret) {
        return Err(Refusal::SolutionsHidden);
    }
    for (index, step) in lesson.steps.iter().enumerate() {
        (teacher.index, teacher.is_revealed) = (index, false);
        teacher.introduce(step);
        teacher.solve(step);
        teacher.conclude(step);
    }
    let Teacher { mut writer, .. } = teacher;
    writer.begin_step(lesson.steps.len());
    let challenge = challenge.and_then(|text| Lesson::parse(text).ok());
    if let Some(recap) = recap(&lesson, lang).or_else(|| recap(&challenge?, lang)) {
        writer.say(Caption { points: recap.points, ..Caption::default() });
    }
    let boot = Boot { lesson: Some(text.to_owned()), ..Boot::default() };
    writer.finish(&boot, about(&lesson, lang).title, lesson.steps.len()).map_err(Refusal::Invalid)
}

fn paragraph(text: Line) -> Caption {
    Caption { text: [text].into_iter().filter(|line| !line.is_empty()).collect(), ..Caption::default() }
}

fn lead(text: &Line) -> Caption {
    Caption { lead: text.clone(), ..Caption::default() }
}

fn question(predict: &page::Predict, right: Option<u16>) -> Caption {
    Caption {
        options: predict.options.clone(),
        solution: right.map(Solution::Option),
        ..lead(&predict.question)
    }
}

/// Reports whether a slide shows the file that a view opens: it is all that is opened, or one of these texts names it.
fn shows_file<'a>(view: &ViewSelection, texts: impl IntoIterator<Item = &'a Line>) -> bool {
    let name = view.open.rsplit('/').next().unwrap_or_default();
    let names_it = |run: &Inline| matches!(run, Inline::Code(code) if *code == view.open || code == name);
    view.view.is_none() || texts.into_iter().flatten().any(names_it)
}

/// Lets the cluster run on, unless the step keeps it still or has a press for waiting.
fn wait_for_effects(player: &mut Player) {
    player.wait(EFFECT_TIME, |engine| {
        let is_waiting =
            |a: &Attempt| a.current_action().is_some_and(|(action, _)| action.kind == Kind::Wait);
        engine.attempt().is_some_and(|a| is_waiting(a) || a.is_frozen(engine.session()))
    });
}

/// Presents one step after the other.
struct Teacher {
    writer: Writer,
    lang: Lang,
    /// The index of the step being presented. The attempt can be at a later one already.
    index: usize,
    /// The caption of its actions that have no words: its question, or else its last paragraph.
    standing: Caption,
    /// Whether its prediction has been revealed before its end.
    is_revealed: bool,
}

impl Teacher {
    fn engine(&self) -> &LessonSession {
        &self.writer.player.engine
    }

    fn attempt(&self) -> &Attempt {
        self.engine().attempt().expect("the player of an exercise has an attempt")
    }

    /// Returns the step as a learner would see it now.
    fn shown(&self) -> page::Step {
        self.attempt().render(self.engine().session(), self.lang).steps.swap_remove(self.index)
    }

    /// Returns the value of a placeholder now.
    fn value(&self, program: &Expression) -> String {
        self.attempt().scope(self.engine().session()).display(program).unwrap_or_else(|| UNKNOWN.to_owned())
    }

    fn view(&self, view: &Option<View>) -> Option<ViewSelection> {
        view.as_ref().map(|view| view.render(&|program| self.value(program)))
    }

    /// Returns what the slides say of the action with this index. In a step with a caption, an instruction for the
    /// learner is left out, but a question is not.
    fn words(&self, step: &StepSpec, n: usize) -> Line {
        let action = &step.actions[n];
        match &action.caption {
            Some(caption) => caption.get(self.lang).line(&|program| self.value(program)),
            None if step.caption.is_some() && !action.is_find() && action.kind != Kind::Enter => Line::new(),
            None => self.shown().actions.swap_remove(n).text,
        }
    }

    /// Adds a slide for each paragraph, and one for the prediction.
    fn introduce(&mut self, step: &StepSpec) {
        let render = |caption: &Text| caption.get(self.lang).paragraphs(&|program| self.value(program));
        let (caption, figure) = (step.caption.as_ref().map(render), self.view(&step.figure));
        let (step, writer) = (self.shown(), &mut self.writer);
        let paragraphs = caption.unwrap_or(step.text);
        writer.begin_step(self.index);
        writer.edited = step.view.iter().map(|view| view.open.clone()).collect();
        let view = figure.or(step.view);
        view.iter().for_each(|view| writer.open(view));
        view.iter().filter(|view| shows_file(view, &paragraphs)).for_each(|view| writer.open_file(view));
        let mut all = paragraphs.into_iter();
        writer.say(Caption { lead: step.title, ..paragraph(all.next().unwrap_or_default()) });
        all.for_each(|text| writer.say(paragraph(text)));
        self.standing = writer.next.caption.clone();
        if let Some(predict) = &step.predict {
            view.iter()
                .filter(|view| shows_file(view, [&predict.question]))
                .for_each(|view| writer.open_file(view));
            writer.say(question(predict, None));
            _ = writer.player.choose(self.index);
            self.standing = lead(&predict.question);
        }
    }

    /// Plays the actions, the solution and the values to enter, until the step has ended.
    fn solve(&mut self, step: &StepSpec) {
        let (index, mut moves) = (self.index, presses(&step.solution).into_iter());
        let is_in_solution = |n: usize| {
            step.solution_is_whole
                && matches!(step.actions[n].kind, Kind::Run(_) | Kind::Control(_) | Kind::Goal(_))
        };
        let mut has_listed = false;
        while self.writer.player.is_at(index) {
            let offered = self.writer.player.offered_action(index);
            if let Some(n) = offered.filter(|n| !is_in_solution(*n) || moves.len() == 0) {
                self.do_action(step, n);
                if step.actions[n].reveals && self.writer.player.is_at(index) {
                    self.reveal_early(step);
                }
            } else if !std::mem::replace(&mut has_listed, true) && !self.checklist(step).goals.is_empty() {
                let checklist = self.checklist(step);
                self.writer.say(checklist);
            } else if let Some(press) = moves.next() {
                self.do_moves(step, &press, moves.len() == 0);
            } else if !self.enter_value(step, None) {
                self.end(step);
            }
        }
    }

    /// Reveals the prediction and its reason beside what the last press has shown.
    fn reveal_early(&mut self, step: &StepSpec) {
        let Some((predict, shown)) = step.predict.as_ref().zip(self.shown().predict) else { return };
        let why = predict.why.as_ref().map(|why| why.get(self.lang).line(&|program| self.value(program)));
        self.writer.say(question(&shown, Some(predict.right.0 as u16)));
        why.into_iter().for_each(|why| self.writer.say(paragraph(why)));
        (self.standing, self.is_revealed) = (self.writer.next.caption.clone(), true);
    }

    /// Returns the goals that the step's solution is for. If those are only values, each is asked for by itself.
    fn checklist(&self, step: &StepSpec) -> Caption {
        let is_listed = |n: &usize| *n >= step.ordered || step.actions[*n].kind == Kind::Goal(Vec::new());
        let is_needed = step.actions.iter().any(|action| action.kind == Kind::Goal(Vec::new()));
        let listed = self.shown().actions.into_iter().enumerate().filter(|(n, _)| is_needed && is_listed(n));
        Caption {
            goals: listed.map(|(_, goal)| (goal.text, goal.status == ActionStatus::Met)).collect(),
            ..Caption::default()
        }
    }

    /// Plays a press of the step's solution. After the last, the goals get time to be met.
    fn do_moves(&mut self, step: &StepSpec, press: &[Move], is_last: bool) {
        if let [Move::Enter { goal, .. }, waits @ ..] = press {
            self.enter_value(step, goal.map(|goal| goal.0 as u16));
            return waits.iter().for_each(|wait| _ = self.writer.player.play(wait));
        }
        let index = self.index;
        let has_settled = move |engine: &LessonSession| {
            let states = engine.attempt().map_or(&[][..], |attempt| &attempt.steps[index].actions);
            step.actions
                .iter()
                .zip(states)
                .all(|(goal, state)| state.met || !matches!(goal.kind, Kind::Goal(_)))
        };
        self.writer.play(press, |player| {
            _ = is_last && player.settle(has_settled);
            wait_for_effects(player);
        });
        let checklist = self.checklist(step);
        self.writer.say(if checklist.goals.is_empty() { self.standing.clone() } else { checklist });
    }

    /// Presents the one of the step's `actions` with this index. If it does not work, it is skipped.
    fn do_action(&mut self, step: &StepSpec, n: usize) {
        let (action, before) = (&step.actions[n], position(self.engine()));
        self.writer.player.await_solution();
        if position(self.engine()) != before {
            return;
        }
        let shown = self.shown().actions.swap_remove(n);
        if action.selects() {
            self.writer.next.snippets.clear();
        }
        let (words, figure) = (self.words(step, n), self.view(&action.figure));
        if let Some(view) = &shown.view {
            if !view.open.is_empty() {
                self.writer.edited = view.open.clone();
            }
            self.writer.open(view);
            if shows_file(view, [&words]) {
                self.writer.open_file(view);
            }
        }
        self.writer.next.caption = if words.is_empty() { self.standing.clone() } else { lead(&words) };
        // An instruction precedes what it asks for, and a caption comes with it.
        let is_instruction = action.caption.is_none() && (action.needs_input() || action.kind == Kind::Wait);
        match &action.kind {
            Kind::Enter if self.enter_value(step, Some(n as u16 + 1)) => return,
            _ if (action.is_find() || is_instruction) && !words.is_empty() => self.writer.push(),
            _ => {}
        }
        match &action.kind {
            Kind::Find(_) | Kind::Step(_) => self.select(step, n),
            Kind::Enter => {}
            Kind::Goal(moves) => {
                let mut all = presses(moves);
                let last = all.pop().unwrap_or_default();
                for press in all {
                    self.writer.play(&press, wait_for_effects);
                    self.writer.push();
                }
                self.writer.play(&last, |player| {
                    player.settle(|engine| position(engine) != before);
                    wait_for_effects(player);
                });
            }
            Kind::Control(moves) => {
                self.writer.run(moves, |player| player.do_action().map(|_| wait_for_effects(player)))
            }
            Kind::Run(_) | Kind::Wait => {
                self.writer.run(&[], |player| player.do_action().map(|_| wait_for_effects(player)));
                // The class should not wait for the output while the controllers respond to a recorded command.
                if action.pause > 0 {
                    self.writer.next.duration = 0;
                }
            }
        }
        if position(self.engine()) == before {
            let has_failed = match (&shown.kind, &action.kind) {
                (page::ActionKind::Run { line, .. }, Kind::Run(run)) if !run.fails => self
                    .writer
                    .commands
                    .last()
                    .is_some_and(|last| is_command_of(line, last) && has_failed(last)),
                _ => false,
            };
            self.writer.next.failure.get_or_insert(if has_failed {
                Failure::Command
            } else {
                Failure::Unmet
            });
            self.writer.player.engine.skip();
        }
        self.writer.next.is_narrated = action.caption.is_some();
        figure.iter().for_each(|view| self.writer.open_result(view));
        self.writer.push();
    }

    /// Makes the selection of the action with this index, and reveals it in the next slide.
    fn select(&mut self, step: &StepSpec, n: usize) {
        let session = self.engine().session();
        let Ok(selection) = progress::solution(&step.actions[n], &self.attempt().scope(session)) else {
            return;
        };
        let selected = Box::new(target::describe(selection.clone(), session));
        let view = ViewSelection { view: view_of(selection.kind()), ..ViewSelection::default() };
        self.writer.point_at(&Evidence { view, selections: vec![selection.clone()], mark: None });
        if !step.actions[n].is_find() && step.actions[n].text.is_none() {
            self.writer.next.caption = Caption::default();
        }
        self.writer.next.caption.solution = Some(Solution::Selection(selected));
        self.writer.player.select(selection);
    }

    /// Asks for the value of the action or goal with this number, by default the first that is open, and reveals it.
    /// Returns whether that has met it.
    fn enter_value(&mut self, step: &StepSpec, number: Option<u16>) -> bool {
        let open = self.writer.player.open_values();
        let Some(number) = open.into_iter().find(|open| number.is_none_or(|number| number == *open)) else {
            return false;
        };
        let n = usize::from(number) - 1;
        let Ok(value) = progress::value(&step.actions[n], &self.attempt().scope(self.engine().session()))
        else {
            return false;
        };
        let (text, figure) = (self.words(step, n), self.view(&step.actions[n].figure));
        self.writer.player.enter(number, &value);
        if !self.attempt().steps[self.index].actions[n].met {
            return false;
        }
        // The value is read from the file or the output that is on screen, or else from the view.
        let marked = self.writer.marked(&value);
        if let Some(marked) = &marked {
            let lines = marked.lines.iter().map(|(_, line)| (Emphasis::None, line.clone())).collect();
            self.writer.next.snippets = vec![Snippet { lines, ..marked.clone() }];
        } else if !step.is_lookup(n.saturating_sub(1)) {
            self.writer.uncover();
        }
        self.writer.say(lead(&text));
        marked.into_iter().for_each(|marked| self.writer.next.snippets = vec![marked]);
        figure.iter().for_each(|view| self.writer.open(view));
        self.writer.say(Caption { solution: Some(Solution::Value(value)), ..lead(&text) });
        true
    }

    /// Gives a step that has nothing left to do time to end. If it does not, says so, and gives it up.
    fn end(&mut self, step: &StepSpec) {
        let before = position(self.engine());
        let player = &mut self.writer.player;
        if step.actions.is_empty() {
            _ = player.play(&Move::Continue);
        }
        if !player.settle(|engine| position(engine) != before) {
            let lacks_solution = step.solution.is_empty() && !self.checklist(step).goals.is_empty();
            self.writer.next.failure =
                Some(if lacks_solution { Failure::NoSolution } else { Failure::Unmet });
            self.writer.player.engine.skip();
            self.writer.push();
        }
    }

    /// Reveals the prediction, and adds its reason and the takeaway. They all point at the evidence.
    fn conclude(&mut self, step: &StepSpec) {
        let (shown, writer) = (self.shown(), &mut self.writer);
        let predict = shown.predict.filter(|_| !self.is_revealed);
        let mut captions = Vec::from_iter(predict.as_ref().map(|predict| question(predict, predict.right)));
        let why = predict.map(|predict| predict.why).unwrap_or_default();
        captions.extend([why, shown.after].into_iter().filter(|text| !text.is_empty()).map(paragraph));
        let is_covered = writer.next.shows() == Shows::Snippets;
        let has_more_to_show = step.evidence.is_some() || is_covered && step.view.is_some();
        if captions.is_empty() && has_more_to_show {
            captions.push(writer.next.caption.clone());
            writer.uncover();
        }
        for caption in captions {
            shown.evidence.iter().for_each(|evidence| writer.point_at(evidence));
            writer.say(caption);
        }
    }
}
