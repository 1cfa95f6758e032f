//! What a lesson or a presentation changes about the page.

use protocol::lesson::Lesson;
use protocol::worker::ClusterKind;

use super::layout::Mode;
use crate::frame::parts::ViewParts;
use crate::frame::step;
use crate::learn::Guidance;
use crate::ptr::Ptr;
use crate::session::Session;
use crate::teach::TeachTab;
use crate::teach::slides::Show;
use crate::view::View;

/// Everything in which the page differs from the playground. The root component computes it, and passes it on.
pub struct Teaching {
    /// The arrangement of the frame.
    pub mode: Mode,
    /// How far the views make suggestions and name causes.
    pub guidance: Guidance,
    /// What is asked of the current view.
    pub parts: ViewParts,
    /// The lesson in the panel, and the index of the step being read.
    pub panel: Option<(Ptr<Lesson>, usize)>,
    /// The presentation whose slide is on screen.
    pub slide: Option<Show>,
    /// Whether the lesson is taken by a learner, and not replayed or previewed by the teacher.
    pub is_learner: bool,
    /// Whether the transport is needed to go on.
    pub controls_clock: bool,
    /// Whether the frame hides the views and controls that a focused lesson's step does not use.
    pub is_focused: bool,
    /// Whether any controls are hidden, if the step can do without some.
    pub hides_controls: Option<bool>,
}

impl Teaching {
    /// Returns it for the current state.
    pub fn of(session: &Session, view: &View) -> Teaching {
        let (panel, is_replay) = (Teaching::panel(session, view), session.kind == ClusterKind::Replay);
        let slide = session.on_script().filter(|_| view.frame.presenting).cloned();
        let mode = if slide.is_some() {
            Mode::Slide
        } else if view.environment.is_embedded {
            Mode::Embed
        } else if view.teach == Some(TeachTab::Editor) {
            Mode::Editor
        } else if panel.is_some() {
            Mode::Lesson
        } else {
            Mode::Normal
        };
        let can_focus = mode == Mode::Lesson
            && !is_replay
            && panel.as_ref().is_some_and(|(lesson, _)| step::is_focused(lesson, view));
        let can_hide = can_focus || view.shows_view() && ViewParts::of_lesson(session, view).is_some();
        let hides_controls = can_hide.then_some(!view.frame.lesson.all_controls);
        Teaching {
            mode,
            guidance: session.guidance(),
            parts: ViewParts::of(session, view),
            panel,
            slide,
            is_learner: Teaching::is_learner(session, view),
            controls_clock: is_replay || step::controls_clock(session, view),
            is_focused: can_focus && hides_controls == Some(true),
            hides_controls,
        }
    }

    /// A presentation has captions in place of the panel, and a demonstration has no steps yet. The step of a replay is
    /// wherever the learner was.
    pub(crate) fn panel(session: &Session, view: &View) -> Option<(Ptr<Lesson>, usize)> {
        let lesson = session
            .lesson
            .clone()
            .filter(|_| session.slides.show.is_none() && !view.cluster.records_steps)?;
        let index = match session.kind {
            ClusterKind::Replay => lesson.steps.len().saturating_sub(1),
            _ => view.step_being_read(&lesson),
        };
        Some((lesson, index))
    }

    pub(crate) fn is_learner(session: &Session, view: &View) -> bool {
        !session.kind.is_for_teacher() && view.teach.is_none()
    }
}
