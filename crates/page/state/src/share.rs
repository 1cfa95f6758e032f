//! What a share link restores besides the cluster and the URL's parameters, and the outcome of sharing.

use i18n::{Msg, msg};
use protocol::query::Stride;
use protocol::view::Focus;
use trace::Stage;

use crate::session::Session;
use crate::stepper::{Position, Screen, Stepper};

/// The outcome of sharing the cluster or the lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Share {
    /// This URL was copied.
    Link(String),
    /// The browser has not copied this URL.
    Uncopied(String),
    /// The cluster was downloaded, because nobody else can open a link to this page.
    File,
    /// The cluster cannot be reproduced from its inputs.
    Unavailable,
}

impl Share {
    /// Returns the locale key of the sentence that reports it, and the URL if there is one.
    pub fn report(&self, in_lesson: bool) -> (Msg, Option<&str>) {
        match self {
            Share::Link(link) if in_lesson => (msg::CLUSTER_SHARED_LESSON, Some(link)),
            Share::Link(link) => (msg::CLUSTER_SHARED, Some(link)),
            Share::Uncopied(link) => (msg::CLUSTER_SHARED_UNCOPIED, Some(link)),
            Share::File => (msg::CLUSTER_SHARED_FILE, None),
            Share::Unavailable => (msg::CLUSTER_UNLINKED, None),
        }
    }
}

/// Returns what is on screen, for a link.
pub fn focus(session: &Session, stepper: &Stepper) -> Focus {
    let (path, cursor) = (&session.path, stepper.cursor(&session.path));
    let by_stage = stepper.stride == Stride::Stage || stepper.stage_selected(path);
    let stage = cursor.missing.or(cursor.step.map(|step| path.steps.passed[step].stage));
    let (phase, stage) = match cursor.screen {
        Screen::Start => (None, None),
        Screen::Client => (Some(trace::Phase::Client), None),
        Screen::Phase(phase) => (Some(phase), stage.filter(|_| by_stage)),
        Screen::Disk => (None, Some(Stage::DbPage)),
    };
    Focus { request: session.trace(), phase, stage, paused: !session.in_real_time() }
}

/// Returns the position in its request that a link opens at.
pub fn position(focus: Focus) -> Position {
    focus.stage.map(Position::Stage).or(focus.phase.map(Position::Phase)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixtures::{GET, path};
    use crate::ptr::Ptr;
    use crate::stepper::StepperAction;

    #[test]
    fn a_link_opens_at_the_senders_step() {
        let session = Session { path: Ptr::new(path(&GET, None)), ..Session::default() };
        for stride in [Stride::Phase, Stride::Stage] {
            for step in 0..GET.len() {
                let (mut sender, mut recipient) = (Stepper::default(), Stepper::default());
                sender.apply(StepperAction::Stride(stride));
                sender.apply(StepperAction::Go(None, Position::Move(step, stride)));
                let focus = focus(&session, &sender);
                recipient.apply(StepperAction::Go(focus.request, position(focus)));
                assert_eq!(recipient.cursor(&session.path), sender.cursor(&session.path));
            }
        }
    }
}
