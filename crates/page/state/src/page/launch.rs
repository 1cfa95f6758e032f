//! Starts what the URL names or the user has chosen, once the engine runs.

use protocol::scenario::ScenarioId;
use protocol::worker::Request;

use super::{Before, Effect, LessonUse, Page};
use crate::learn::{Launch, LearnPage};
use crate::view::ViewAction;
use crate::views::overview::example;

impl Page {
    /// Opens the lesson in the URL, and performs [`crate::view::View::launch`]. A link to an answer without a scenario
    /// opens Learn, which needs no engine.
    pub(super) fn launch(&mut self, before: &Before) {
        if let Some(link) = self.linked_lesson.take_if(|_| self.session.has_cluster()) {
            self.open_link(link);
        }
        let Some(launch) = self.view.launch.clone() else { return };
        let session = self.session.clone();
        let is_ready = session.is_usable() && !session.cluster.processes.is_empty();
        match launch {
            Launch::Scenario { answer, keep_running } => {
                let Some(catalog) = &session.course.catalog else {
                    if self.view.launch != before.view.launch {
                        self.effects.push(Effect::Catalog(self.view.environment.lang));
                    }
                    return;
                };
                let is_running = session.scenario.as_ref().is_some_and(|running| running.answer == answer);
                match catalog.scenario(&answer).cloned() {
                    None => self.change_view(ViewAction::Learn(Some(LearnPage::Answer(answer)))),
                    Some(_) if !is_ready => return,
                    Some(_) if keep_running && is_running => {}
                    Some(text) => {
                        self.change_view(ViewAction::Learn(None));
                        self.post(Request::StartScenario { answer, text, keep_edited: true });
                    }
                }
            }
            _ if !is_ready => return,
            Launch::Course(number) => self.with_lessons(LessonUse::StartNumbered(number)),
            Launch::Lesson(id) => self.with_lessons(LessonUse::Start(id)),
            // The cluster that was saved may be a lesson's, or lack what the example needs.
            Launch::Example(chosen)
                if session.kind.properties().has_lesson || !example::is_available(chosen, &session) => {}
            Launch::Example(chosen) => self.start_scenario(ScenarioId::Example(chosen)),
        }
        self.change_view(ViewAction::Launch(None));
    }
}
