//! Lays an exercise out for paper: a worksheet, and its answer key.
//!
//! A worksheet has a blank for each value that differs between learners. The key has the values of one play of the
//! solution, in the default variant.

use crate::attempt::render::{about, describe, recap};
use crate::format::StepSpec;
use crate::format::action::Kind;
use crate::format::target;
use crate::format::variables::Variant;
use crate::goal::expression::Text;
use crate::lesson_session::parse;
use crate::player::Player;
use protocol::lesson::{self as page, Lang};
use protocol::teach::Block;

const BLANK: &str = "____";

/// Returns the worksheet of an exercise, or why the exercise is invalid.
pub fn worksheet(exercise: &str, lang: Lang) -> Result<Vec<Block>, String> {
    let lesson = parse(exercise, Variant::Labels).or_else(|_| parse(exercise, Variant::Default))?;
    let names = lesson.variables.iter().map(|variable| (variable.name.clone(), String::new()));
    let mut blocks = vec![Block::Title(about(&lesson, lang).title), Block::Variables(names.collect())];
    blocks.extend(lesson.deadline.map(Block::Deadline));
    for (index, step) in lesson.steps.iter().enumerate() {
        blocks.extend(tasks(index, step, None, lang, false));
        blocks.push(Block::Notes);
    }
    Ok(blocks)
}

/// Returns the answer key of an exercise, or why the exercise cannot start.
pub fn solved_worksheet(exercise: &str, lang: Lang) -> Result<Vec<Block>, String> {
    let (lesson, mut player) = (parse(exercise, Variant::Default)?, Player::new(exercise)?);
    let mut blocks = vec![Block::Title(about(&lesson, lang).title), Block::Variables(lesson.values())];
    blocks.extend(lesson.deadline.map(Block::Deadline));
    let mut is_solved = true;
    for (index, step) in lesson.steps.iter().enumerate() {
        let first = player.log.len();
        is_solved = is_solved && player.solve_step(index) == Ok(true);
        let Some(attempt) = player.engine.attempt().filter(|_| is_solved) else {
            blocks.extend(tasks(index, step, None, lang, true));
            blocks.push(Block::Unsolved);
            continue;
        };
        let session = player.engine.session();
        let shown = attempt.render(session, lang).steps.swap_remove(index);
        blocks.extend(tasks(index, step, Some(&shown), lang, true));
        blocks.push(Block::Solution(player.log[first..].iter().map(|logged| logged.input.clone()).collect()));
        let selections = attempt.steps[index].actions.iter().filter_map(|action| action.selected.clone());
        blocks
            .extend(selections.map(|selection| Block::Selected(target::describe(selection, session).into())));
        let explanations = shown.predict.map(|predict| predict.why).into_iter().chain([shown.after]);
        blocks.extend(explanations.filter(|line| !line.is_empty()).map(Block::Explanation));
    }
    blocks.extend(recap(&lesson, lang).map(|recap| Block::Recap(recap.into())));
    Ok(blocks)
}

/// Returns the heading, instructions, question and tasks of a step, with the values that were `shown`, if any.
fn tasks(index: usize, step: &StepSpec, shown: Option<&page::Step>, lang: Lang, is_key: bool) -> Vec<Block> {
    let line = |text: &Text| text.get(lang).line(&|_| BLANK.to_owned());
    let (title, paragraphs) = match shown {
        Some(shown) => (shown.title.clone(), shown.text.clone()),
        None => (
            step.title.as_ref().map(line).unwrap_or_default(),
            step.text.get(lang).paragraphs(&|_| BLANK.to_owned()),
        ),
    };
    let mut blocks = vec![Block::Step(index + 1, title)];
    blocks.extend(paragraphs.into_iter().map(Block::Text));
    if let Some(predict) = &step.predict {
        let (question, options) = match shown.and_then(|shown| shown.predict.clone()) {
            Some(shown) => (shown.question, shown.options),
            None => (line(&predict.question), predict.options.iter().map(line).collect()),
        };
        blocks.push(Block::Text(question));
        blocks.extend(
            (1..)
                .zip(options)
                .map(|(n, text)| Block::Option(n, text, is_key && u32::from(n) == predict.right.0)),
        );
    }
    for (n, action) in step.actions.iter().enumerate() {
        let text = shown.map(|shown| shown.actions[n].text.clone()).filter(|text| !text.is_empty());
        let block = if action.kind == Kind::Enter && !is_key { Block::Value } else { Block::Task };
        blocks.push(block(text.unwrap_or_else(|| describe(action, lang, BLANK))));
    }
    let keep: Vec<_> = match shown {
        Some(shown) => shown.keep.iter().map(|keep| keep.text.clone()).collect(),
        None => step.keep.iter().map(|keep| line(&keep.text)).collect(),
    };
    blocks.extend((!keep.is_empty()).then_some(Block::Keep(keep)));
    blocks
}
