//! Starts what the user has chosen, once the engine runs.

use yew::prelude::*;

use crate::actions::{example, lesson};
use crate::host::{self, learn::use_catalog, messages::Request};
use crate::state::learn::{Launch, LearnPage};
use crate::state::session::Session;
use crate::state::view::{View, ViewAction};
use crate::store::Handle;
use crate::ui::Ui;

/// Performs [`View::launch`]. A link to an answer without a scenario opens Learn, which needs no engine.
#[hook]
pub fn use_launch(ui: &Ui, session: &Handle<Session>, view: &View) {
    let catalog = use_catalog(ui.t.0, matches!(view.launch, Some(Launch::Scenario { .. })));
    let is_ready = session.is_usable() && !session.cluster.processes.is_empty();
    let (ui, session) = (ui.clone(), session.clone());
    use_effect_with((view.launch.clone(), is_ready, catalog), move |(launch, _, catalog)| {
        match launch {
            None => return,
            Some(Launch::Scenario { answer, keep_running }) => {
                let Some(catalog) = catalog else { return };
                let is_running = session.scenario.as_ref().is_some_and(|running| running.answer == *answer);
                match catalog.answer(answer).and_then(|answer| answer.scenario.as_ref()) {
                    None => ui.view.dispatch(ViewAction::Learn(Some(LearnPage::Answer(answer.clone())))),
                    Some(_) if !is_ready => return,
                    Some(_) if *keep_running && is_running => {}
                    Some(text) => {
                        ui.view.dispatch(ViewAction::Learn(None));
                        host::post(Request::StartScenario { answer, text, keep_edited: true });
                    }
                }
            }
            Some(_) if !is_ready => return,
            Some(Launch::Course(number)) => lesson::begin_numbered(*number),
            Some(Launch::Lesson(id)) => lesson::begin_named(id.clone()),
            // The cluster that was saved may be a lesson's, or lack what the example needs.
            Some(Launch::Example(chosen)) if session.lesson.is_some() || !chosen.is_available(&session) => {}
            Some(Launch::Example(chosen)) => example::start(&ui, &session, *chosen),
        }
        ui.view.dispatch(ViewAction::Launch(None));
    });
}
