//! Starts what the URL names or the user has chosen, once the engine runs.

use super::{Effect, Page};
use crate::components::lesson::course::CourseAction;
use crate::components::notice::Topic;
use crate::learn::{Launch, LearnPage};
use crate::session::SessionAction;
use crate::view::ViewAction;
use crate::views::overview::example;

impl Page {
    /// Performs [`crate::view::View::launch`]. A link to an answer without a scenario opens Learn, which needs no
    /// engine.
    pub(super) fn launch(&mut self) {
        let Some(launch) = self.view.launch.clone() else { return };
        let session = self.session.clone();
        let is_ready = session.is_usable() && !session.cluster.processes.is_empty();
        match launch {
            Launch::Scenario { answer, keep_running } => {
                let Some(catalog) = &self.catalog else { return };
                let is_running = session.scenario.as_ref().is_some_and(|running| running.answer == answer);
                match catalog.scenario(&answer).cloned() {
                    None => self.change_view(ViewAction::Learn(Some(LearnPage::Answer(answer)))),
                    Some(_) if !is_ready => return,
                    Some(_) if keep_running && is_running => {}
                    Some(text) => {
                        self.change_view(ViewAction::Learn(None));
                        self.effects.push(Effect::StartScenario { answer, text });
                    }
                }
            }
            _ if !is_ready => return,
            Launch::Course(number) => self.effects.push(Effect::StartNumberedLesson(number)),
            Launch::Lesson(id) => self.effects.push(Effect::StartNamedLesson(id)),
            // The cluster that was saved may be a lesson's, or lack what the example needs.
            Launch::Example(chosen)
                if session.kind.properties().has_lesson || !example::is_available(chosen, &session) => {}
            Launch::Example(chosen) => self.effects.push(Effect::StartExample(chosen)),
        }
        self.change_view(ViewAction::Launch(None));
    }

    /// Assigns the exercises of the opened link or file, or lists their errors, once the engine has parsed them.
    pub(super) fn assign_opened(&mut self) {
        let Some(validated) = self.session.course.validated() else { return };
        self.change_session(SessionAction::Course(CourseAction::Opened(None)));
        self.change_session(SessionAction::Dismiss(Topic::InvalidExercise));
        match validated {
            Ok(exercises) => self.effects.push(Effect::Assign(exercises)),
            Err((topic, detail)) => self.change_session(SessionAction::Notify(topic, detail)),
        }
    }
}
