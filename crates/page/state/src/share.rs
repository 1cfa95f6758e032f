//! What a share link restores besides the cluster and the URL's parameters.

use protocol::query::Stride;
use protocol::view::Focus;
use trace::Stage;

use crate::session::Session;
use crate::stepper::{Screen, Stepper, StepperPosition};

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
pub fn position(focus: Focus) -> StepperPosition {
    focus.stage.map(StepperPosition::Stage).or(focus.phase.map(StepperPosition::Phase)).unwrap_or_default()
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
                sender.apply(StepperAction::Go(None, StepperPosition::Move(step, stride)));
                let focus = focus(&session, &sender);
                recipient.apply(StepperAction::Go(focus.request, position(focus)));
                assert_eq!(recipient.cursor(&session.path), sender.cursor(&session.path));
            }
        }
    }
}
