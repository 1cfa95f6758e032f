//! Starts and ends presentations, and makes the cluster and the views follow the slide.

use std::rc::Rc;

use protocol::Run;
use protocol::lesson::{Evidence, EvidenceMark, Selection};
use protocol::slides::{Refusal, Script, Slide};
use protocol::teach::{Job, JobResult};
use protocol::worker::{ClusterKind, Request};

use super::lesson::Opening;
use super::{Before, Effect, JobPurpose, LessonUse, Page};
use crate::components::notice::Topic;
use crate::learn::{LessonSource, LinkedLesson};
use crate::ptr::Ptr;
use crate::session::{Session, SessionAction};
use crate::stepper::StepperPosition;
use crate::teach::slides::{Motion, ShowOrigin, SlideAction};
use crate::teach::{JobError, TeachTab, problems};
use crate::view::frame::FrameAction;
use crate::view::{ClusterView, View, ViewAction};

/// Something to do with a presentation.
#[derive(Clone, Debug, PartialEq)]
pub enum SlideIntent {
    /// Presents a script, from one of the teacher's tools.
    Start(Script, TeachTab),
    /// Presents the built-in lesson with this ID.
    StartLesson(String),
    /// See [`SlideAction::Forward`].
    Forward,
    /// See [`SlideAction::Back`].
    Back,
    /// Ends the presentation, and returns to where it was started.
    End,
}

impl Page {
    pub(super) fn act_on_slides(&mut self, intent: SlideIntent) {
        match intent {
            SlideIntent::Start(script, tab) => self.prepare(script, ShowOrigin::Teach(tab)),
            SlideIntent::StartLesson(id) => {
                self.with_lessons(LessonUse::Present(id, ShowOrigin::Teach(TeachTab::Present)))
            }
            SlideIntent::Forward | SlideIntent::Back if self.view.frame.is_blank => {
                self.change_frame(FrameAction::Blank(false))
            }
            SlideIntent::Forward => self.change_session(SessionAction::Slides(SlideAction::Forward)),
            SlideIntent::Back => self.change_session(SessionAction::Slides(SlideAction::Back)),
            SlideIntent::End => self.end_presentation(),
        }
    }

    /// Enters presenter mode, and has the script divided into slides. A browser grants the full screen only at a click,
    /// so the mode does not wait for them.
    pub(super) fn prepare(&mut self, script: Script, origin: ShowOrigin) {
        let job = Job::Present { script: script.clone(), lang: self.view.environment.lang };
        let script = Ptr::new(script);
        self.change_session(SessionAction::Slides(SlideAction::Prepare(script.clone(), origin.clone())));
        self.change_frame(FrameAction::Present(true));
        self.effects.push(Effect::Jobs(vec![job], JobPurpose::Present(script, origin)));
    }

    pub(super) fn prepared(
        &mut self,
        script: Ptr<Script>,
        origin: ShowOrigin,
        outcome: Result<JobResult, JobError>,
    ) {
        let prepared = |deck| SessionAction::Slides(SlideAction::Prepared(script, deck));
        let (topic, detail) = match outcome {
            Ok(JobResult::Present(Ok(deck))) => return self.change_session(prepared(Some(deck))),
            Ok(JobResult::Present(Err(Refusal::SolutionsHidden))) => (Topic::SolutionsHidden, String::new()),
            Ok(JobResult::Present(Err(Refusal::Invalid(reason)))) => (Topic::PresentationFailed, reason),
            failed => (Topic::PresentationFailed, problems::message(failed)),
        };
        self.change_session(prepared(None));
        self.notify(topic, detail);
        if let ShowOrigin::Teach(tab) = origin {
            self.change_view(ViewAction::Teach(Some(tab)));
        }
    }

    fn end_presentation(&mut self) {
        let Some(origin) = self.session.slides.show.as_ref().map(|show| show.origin.clone()) else { return };
        self.change_frame(FrameAction::Present(false));
        match &origin {
            ShowOrigin::Lesson(id, _) => {
                let source = LessonSource::Id(id.clone());
                self.open_link(LinkedLesson { source, is_shared: false, is_presented: false });
            }
            // The editor starts its preview.
            ShowOrigin::Teach(TeachTab::Editor) => {}
            ShowOrigin::Teach(_) | ShowOrigin::Link | ShowOrigin::Reload(_) => {
                self.request(Request::LeaveGuest)
            }
        }
        if let ShowOrigin::Teach(tab) = origin {
            self.change_view(ViewAction::Teach(Some(tab)));
        }
    }

    /// Does what a change of the session means for the presentation.
    pub(super) fn follow_slides(&mut self, before: &Before) {
        let (slides, old) = (self.session.slides.clone(), &before.session.slides);
        if let Some(starting) = slides.starting.as_ref().filter(|_| slides.starting != old.starting) {
            self.post(Request::Present { log: starting.deck.log.clone().into() });
        }
        // It could not be prepared, or another cluster has replaced it.
        if (old.is_pending() || old.show.is_some()) && !slides.is_pending() && slides.show.is_none() {
            self.change_frame(FrameAction::Present(false));
        }
        let Some(show) = slides.show.filter(|show| Some(show) != old.show.as_ref()) else { return };
        let slide = show.slide();
        let (event, inputs, time) = (slide.position.event, slide.position.inputs, slide.time);
        let seek = |duration| Request::Seek { event, inputs, time, duration };
        match show.motion {
            // The class watches the cluster get there, and is shown the point afterwards.
            Motion::Forward(duration @ 1..) => {
                self.show_slide(slide, &[]);
                self.post(seek(duration));
            }
            Motion::Forward(0) | Motion::Jump => self.post(seek(0)),
            Motion::Still => self.show_slide(slide, &slide.figure.selections),
        }
    }

    /// Shows a slide's figure with these selections, and nothing that was open or selected before.
    fn show_slide(&mut self, slide: &Slide, selections: &[Selection]) {
        let view = Rc::make_mut(&mut self.view);
        (view.cluster, view.bytes) = (ClusterView::default(), Default::default());
        let id = self.session.lesson.as_ref().map(|lesson| lesson.about.id.clone());
        self.change_view(ViewAction::LessonStep(id.map(|id| (id, usize::from(slide.step)))));
        self.change_view(ViewAction::Show(slide.figure.kind));
        let views = vec![&slide.figure.view];
        self.open(Opening { start: Some(StepperPosition::Opening), views, evidence: None });
        // The request on screen may have been undone.
        if self.session.now.command.is_none() {
            self.unfollow();
        }
        self.follow_again();
        let evidence = Evidence {
            view: slide.figure.view.clone(),
            selections: selections.to_vec(),
            mark: slide.figure.part.map(EvidenceMark::Part),
        };
        self.open(Opening { evidence: Some(&evidence), ..Opening::default() });
        self.change_frame(FrameAction::Drawer(false));
    }

    /// Acts on the start and the end of presenter mode. It presents a lesson that runs or starts. A presentation's
    /// cluster runs while the mode is off, and returns to its slide with it.
    pub(super) fn follow_presenter_mode(&mut self, before: &Before) {
        fn script<'a>(session: &'a Session, view: &View) -> Option<(&'a String, ShowOrigin)> {
            let lesson = session
                .lesson
                .as_ref()
                .filter(|_| view.frame.presenting && session.kind == ClusterKind::Lesson)?;
            let origin = ShowOrigin::Lesson(lesson.about.id.clone(), view.step_being_read(lesson));
            Some((session.course.running_text(&lesson.about.id)?, origin))
        }
        let (session, is_on) = (self.session.clone(), self.view.frame.presenting);
        let (script, had_script) =
            (script(&session, &self.view), script(&before.session, &before.view).is_some());
        if (is_on, script.is_some()) == (before.view.frame.presenting, had_script) {
            return;
        }
        if session.slides.is_pending() {
            self.session_mut().slides.preparing.take_if(|_| !is_on);
        } else if let Some(show) = &session.slides.show {
            if !is_on {
                self.run(Run::Go { speed: 1000 });
            } else if !show.is_on_script(&session.progress) {
                self.act_on_slides(SlideIntent::Forward);
            }
        } else if let Some((text, origin)) = script {
            self.prepare(session.course.script(text), origin);
        }
    }
}
