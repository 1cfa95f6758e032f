//! The slides of an answer, an example or a Raft scenario: the note of each step, and a press for each command.

use super::writer::{Writer, presses};
use crate::lesson_session::LessonSession;
use crate::live_scenario::{self, begin_step};
use crate::player::{BACKEND_PAUSE, Player};
use crate::scenario::Scenario;
use protocol::host::Boot;
use protocol::lesson::{Evidence, Lang, Line, Selection, ViewSelection};
use protocol::scenario::{Example, ScenarioId, ScenarioPosition};
use protocol::slides::{Caption, Deck};
use protocol::{Config, ViewKind};
use script::Markup;

/// How long the controllers get to respond to an example, in virtual nanoseconds.
const SETTLING: u64 = 5_000_000_000;

fn view(kind: ViewKind) -> ViewSelection {
    ViewSelection { view: Some(kind), ..ViewSelection::default() }
}

fn prose(text: &str) -> Result<Line, String> {
    Ok(Markup::parse(text)?.literal().concat())
}

fn text(note: &Markup) -> Caption {
    Caption { text: note.literal(), ..Caption::default() }
}

/// Presents the scenario of an answer, with the same timing as the output that the answer prints.
pub fn of_answer(question: &str, summary: &str, scenario: &str, lang: Lang) -> Result<Deck, String> {
    let (question, scenario) = (prose(question)?, Scenario::parse(scenario)?);
    let evidence = scenario.play()?.evidence;
    let mut writer = Writer::new(Player::set_up(
        LessonSession::without_attempt(scenario.config.clone())?,
        &scenario.setup,
    )?);
    // The other views need a selection, which exists only at the end.
    writer.open(&view(evidence.view.view.filter(|kind| *kind == ViewKind::Raft).unwrap_or_default()));
    writer.say(Caption { lead: question.clone(), ..Caption::default() });
    for (index, step) in scenario.steps.iter().enumerate() {
        if let Some(note) = &step.note {
            writer.begin_step(index);
            writer.say(text(note.get(lang)));
        }
        writer.next.step = index as u16;
        let mut all = presses(&step.moves).into_iter();
        while let Some(press) = all.next() {
            writer.play(&press, |player| {
                if all.len() == 0 {
                    player.wait(BACKEND_PAUSE, |_| false);
                }
            });
            writer.push();
        }
    }
    writer.point_at(&evidence);
    writer.say(Caption { lead: question.clone(), ..text(&Markup::parse(summary)?) });
    writer.finish(
        &Boot { config: scenario.config.clone(), ..Boot::default() },
        question,
        scenario.steps.len(),
    )
}

/// Adds a slide for each phase of an example's last write, from the one that shows its point, as far as the write got.
fn follow_request(writer: &mut Writer, example: Example) {
    let probe = writer.player.engine.session().probe();
    let (Some(write), failed) = (probe.last_write(), probe.last_failed_phase()) else { return };
    // Each phase has its own question and answer.
    writer.next.caption = Caption::default();
    for phase in write.phases.iter().map(|report| report.phase).skip_while(|phase| *phase != example.phase())
    {
        let selections = vec![Selection::Phase(phase)];
        writer.point_at(&Evidence { view: view(ViewKind::Overview), selections, mark: None });
        writer.push();
        if failed == Some(phase) {
            break;
        }
    }
    if example.is_about_controllers() {
        writer.player.wait(SETTLING, |_| false);
        writer.open(&view(ViewKind::Changes));
        writer.push();
    }
}

/// Presents an example or a Raft scenario in a new cluster.
pub fn of_live(id: ScenarioId, title: &str, description: &str, lang: Lang) -> Result<Deck, String> {
    let mut writer = Writer::new(Player::with(LessonSession::without_attempt(Config::default())?, 0));
    let server = writer.player.engine.session().probe().cluster(None).apiservers.remove(0).process.name;
    let (mut at, steps) = (ScenarioPosition::start(id, 1, &server), live_scenario::steps(id).len());
    let is_example = matches!(id, ScenarioId::Example(_));
    writer.open(&view(if is_example { ViewKind::Overview } else { ViewKind::Raft }));
    writer.say(Caption { lead: prose(title)?, ..text(&Markup::parse(description)?) });
    while at.step < steps {
        let step = begin_step(&mut at, writer.player.engine.session())?;
        // The notes of an example only say what the start screen is waiting for.
        if let Some(note) = step.note.as_ref().filter(|_| !is_example) {
            writer.begin_step(at.step);
            writer.say(text(note.get(lang)));
        }
        at.step += 1;
        let mut all = presses(&step.moves).into_iter();
        while let Some(press) = all.next() {
            let is_last = is_example && at.step == steps && all.len() == 0;
            writer.play(&press, |player| {
                if is_last {
                    player.settle(|engine| !engine.session().is_busy(1));
                }
                player.wait(if is_example { BACKEND_PAUSE } else { 0 }, |_| false);
            });
            let only_prepares = is_example && writer.next.inputs.is_empty() && writer.next.failure.is_none();
            if !only_prepares {
                writer.next.is_narrated = !is_example;
                writer.push();
            }
        }
    }
    if let ScenarioId::Example(example) = id {
        follow_request(&mut writer, example);
    }
    writer.finish(&Boot::default(), prose(title)?, if is_example { 1 } else { steps })
}
