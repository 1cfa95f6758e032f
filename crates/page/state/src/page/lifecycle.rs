//! What happens when a cluster starts, replaces another or is rewound.

use std::rc::Rc;

use protocol::worker::{Cause, ClusterKind, Sharing};
use protocol::{Run, ViewKind};

use super::{Effect, Page};
use crate::components::documents::DocumentAction;
use crate::session::SessionAction;
use crate::share;
use crate::stepper::StepperAction;
use crate::view::ViewAction;
use crate::view::frame::{FrameAction, Tab};
use crate::views::keys::KeysAction;

impl Page {
    /// Handles a response that the session has just applied.
    pub(super) fn responded(&mut self, cause: Cause) {
        match cause {
            Cause::Update => return,
            Cause::Started | Cause::Replaying => self.started(),
            Cause::Rewound => {}
        }
        // Once the whole cluster is at the revision being read, that revision is the latest.
        if self.session.has_cluster()
            && self.view.cluster.keys.at == Some(self.session.progress.revision as i64)
        {
            self.change_view(ViewAction::Keys(KeysAction::At(None)));
        }
    }

    /// Prepares the view for a new cluster, and runs it. A replay, a presentation and a paused link stay still.
    fn started(&mut self) {
        let session = self.session.clone();
        // The first cluster keeps the selections, which came from the URL.
        if let Some(replaced) = session.replaced {
            self.leave(replaced);
        }
        if session.kind.properties().has_lesson {
            self.change_view(ViewAction::Editor(DocumentAction::Park));
        }
        if session.kind == ClusterKind::Link {
            self.change_view(ViewAction::Editor(DocumentAction::EnterLink));
        }
        if session.kind == ClusterKind::Backup {
            self.change_view(ViewAction::Teach(None));
            self.change_view(ViewAction::Show(ViewKind::Keys));
            self.change_view(ViewAction::Frame(FrameAction::Show(Tab::Terminal(self.view.frame.terminal))));
        }
        let focus = session.following.linked.unwrap_or_default();
        if let Some(trace) = focus.request {
            self.change_session(SessionAction::Follow(Some(trace)));
            self.change_view(ViewAction::Stepper(StepperAction::Go(Some(trace), share::position(focus))));
        }
        if let Some(relay) = &session.relay {
            self.effects.push(Effect::CatchUp(relay.clone()));
        } else if !matches!(session.kind, ClusterKind::Replay | ClusterKind::Presentation) && !focus.paused {
            self.run(Run::Go { speed: 1000 });
        }
    }

    /// Discards what belonged to the previous cluster.
    fn leave(&mut self, kind: ClusterKind) {
        Rc::make_mut(&mut self.view).forget_cluster();
        (self.linked_lesson, self.handled, self.highlight) = Default::default();
        self.subscriptions.current.clear();
        self.change_view(ViewAction::Editor(DocumentAction::LeaveLink));
        if kind.properties().has_lesson {
            self.change_view(ViewAction::Editor(DocumentAction::Unpark));
            self.change_view(ViewAction::LessonStep(None));
        }
        // The text would be saved with the next cluster.
        if kind.properties().sharing == Sharing::Never {
            self.effects.push(Effect::DiscardText);
        }
    }

    /// Closes the panel. A lesson that was started from Learn or the teacher's tools also replaces them, but one that
    /// a reload has resumed stays behind them, as does a preview.
    pub(super) fn lesson_arrived(&mut self) {
        self.change_view(ViewAction::Panel(None));
        if let Some((show, lesson)) = self.session.slides.show.as_ref().zip(self.session.lesson.as_ref()) {
            self.change_view(ViewAction::LessonStep(Some((
                lesson.about.id.clone(),
                show.slide().step.into(),
            ))));
        }
        if self.session.replaced.is_some() && self.session.kind != ClusterKind::Preview {
            self.change_view(ViewAction::Teach(None));
            self.change_view(ViewAction::Learn(None));
        }
    }
}
