//! Makes the cluster and the views follow the slide of a presentation.

use std::rc::Rc;

use protocol::lesson::{Mark, Part, ViewSelection};
use protocol::slides::Slide;
use protocol::view::Follow;
use protocol::worker::ClusterKind;
use protocol::{Command, Run, ViewKind};

use super::{Effect, Page};
use crate::components::lesson::step;
use crate::frame::FrameAction;
use crate::session::{Session, SessionAction};
use crate::stepper::{Position, StepperAction};
use crate::teach::slides::{Motion, Origin, Show, SlideAction};
use crate::view::{ClusterView, KeysAction, ViewAction};
use crate::views::sizing::SizingAction;

impl Page {
    /// Does what a change of the session means for the presentation.
    pub(super) fn follow_slides(&mut self, before: &Session) {
        let slides = self.session.slides.clone();
        if let Some(starting) = slides.starting.as_ref().filter(|_| slides.starting != before.slides.starting)
        {
            self.effects.push(Effect::Present(starting.deck.clone()));
        }
        // It could not be prepared, or another cluster has replaced it.
        let was_active = before.slides.is_pending() || before.slides.show.is_some();
        if was_active && !slides.is_pending() && slides.show.is_none() {
            self.change_view(ViewAction::Frame(FrameAction::Present(false)));
        }
        let Some(show) = slides.show.filter(|show| Some(show) != before.slides.show.as_ref()) else { return };
        let (slide, from) = (show.slide(), before.slides.show.as_ref());
        let seek = |duration| Effect::Seek { to: slide.position, time: slide.time, duration };
        match show.motion {
            Motion::Forward(duration) => {
                self.open_slide(&show, show.index);
                self.effects.push(seek(duration));
            }
            Motion::Jump => self.effects.push(seek(0)),
            Motion::Still if from.is_some_and(|from| from.motion == Motion::Jump) => {
                self.restore_views(&show)
            }
            Motion::Still => self.select_evidence(slide),
        }
    }

    /// Opens the views of the slide with this index. A new step also drops the selections of the one before.
    fn open_slide(&mut self, show: &Show, index: usize) {
        let (slide, earlier) = (&show.deck.slides[index], &show.deck.slides[..index]);
        let id = self.session.lesson.as_ref().map(|lesson| lesson.about.id.clone());
        self.change_view(ViewAction::LessonStep(id.map(|id| (id, usize::from(slide.step)))));
        if earlier.last().is_none_or(|before| before.step != slide.step) {
            self.change_view(ViewAction::Stepper(StepperAction::Go(None, Position::Opening)));
            self.change_view(ViewAction::Stepper(StepperAction::ShowStages(false)));
            self.change_view(ViewAction::Keys(KeysAction::FollowWrites));
            self.effects.push(Effect::Highlight(Box::default(), Vec::new()));
        }
        // The teacher may have looked at another view.
        let named =
            earlier.iter().flat_map(|slide| slide.views.iter().chain(slide.evidence.iter().map(|e| &e.view)));
        let kind = named.filter_map(|view| view.view).next_back().unwrap_or(ViewKind::Overview);
        self.change_view(ViewAction::Lesson(
            Box::new(ViewSelection { view: Some(kind), ..Default::default() }),
            Vec::new(),
        ));
        for view in &slide.views {
            self.change_view(ViewAction::Lesson(Box::new(view.clone()), Vec::new()));
            self.effects.push(Effect::Highlight(Box::new(view.clone()), Vec::new()));
        }
        self.change_view(ViewAction::Frame(FrameAction::Drawer(false)));
    }

    fn select_evidence(&mut self, slide: &Slide) {
        let Some(evidence) = &slide.evidence else { return };
        let (view, selections) = (Box::new(evidence.view.clone()), evidence.selections.clone());
        self.change_view(ViewAction::Lesson(view.clone(), selections.clone()));
        self.effects.push(Effect::Highlight(view, selections));
        if evidence.mark == Some(Mark::Part(Part::Conclusion)) {
            self.change_view(ViewAction::Sizing(SizingAction::EnsureRun));
        }
    }

    /// Selects what all slides up to this one have selected, and nothing else. The request on screen may have been
    /// undone, so the last command is followed again.
    fn restore_views(&mut self, show: &Show) {
        let view = Rc::make_mut(&mut self.view);
        (view.cluster, self.seen) = (ClusterView::default(), Default::default());
        view.bytes = Default::default();
        self.change_session(SessionAction::Follow(None));
        self.send(protocol::View::Follow(Follow::Nothing));
        for index in 0..=show.index {
            self.open_slide(show, index);
            self.select_evidence(&show.deck.slides[index]);
        }
    }

    /// Acts on the start and the end of presenter mode. It presents a lesson that runs or starts. A presentation's
    /// cluster runs while the mode is off, and returns to its slide with it.
    pub(super) fn follow_presenter_mode(&mut self) {
        let (session, is_on) = (self.session.clone(), self.view.frame.presenting);
        let lesson = session.lesson.as_ref().filter(|_| is_on && session.kind == ClusterKind::Lesson);
        let script = lesson.and_then(|lesson| Some((lesson, session.course.running_text(&lesson.about.id)?)));
        if !self.seen_presenting.set(&(is_on, script.is_some())) {
            return;
        }
        match (&session.slides.show, script) {
            _ if session.slides.is_pending() && is_on => {}
            _ if session.slides.is_pending() => Rc::make_mut(&mut self.session).slides.preparing = None,
            (Some(show), _) if is_on && !show.is_on_script(&session.progress) => {
                self.change_session(SessionAction::Slides(SlideAction::Forward))
            }
            (Some(_), _) if !is_on => self.effects.push(Effect::Send(Command::Run(Run::Go { speed: 1000 }))),
            (None, Some((lesson, text))) => {
                let origin = Origin::Lesson(lesson.about.id.clone(), step::reading(lesson, &self.view));
                self.effects.push(Effect::Prepare(text.clone(), origin));
            }
            _ => {}
        }
    }
}
