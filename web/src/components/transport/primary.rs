//! The primary button: what it does next, and its label.

use protocol::TermId;
use protocol::query::Stride;
use trace::{Phase, Stage};

use crate::actions::{apply, hold, step};
use crate::explain;
use crate::i18n::T;
use crate::state::session::Session;
use crate::state::view::View;
use crate::ui::Ui;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Primary {
    /// Moves to the next step, which is unknown while a response is in transit.
    Next(Option<(Stage, Phase)>),
    /// Releases the followed request from its hold.
    Release,
    /// Follows a command that was entered in this terminal while the cluster was paused.
    Follow(TermId),
    ReturnToNow,
    /// Runs this command, which reads what the followed request wrote.
    ReadBack(String),
    Resume,
    Apply,
    /// Disabled: a manifest cannot be applied without an API server.
    NoApiServer,
    /// Disabled: a step is in progress.
    Busy,
    /// Disabled: the engine or the cluster is loading.
    Loading,
}

impl Primary {
    pub fn of(s: &Session, v: &View) -> Primary {
        let steps = &s.path.steps;
        let next = v.stepper.next_step(&s.path);
        let at_newest = next == Some(steps.passed.len());
        let in_progress = next.is_some() && !steps.finished;
        let apply =
            if v.editor.doc.is_script() || s.served() { Primary::Apply } else { Primary::NoApiServer };
        match (s.entered(), next.and_then(|next| steps.at(next))) {
            _ if !s.ready || s.another => Primary::Loading,
            _ if s.stepping() => Primary::Busy,
            _ if at_newest && hold::held(&s.now).is_some() => Primary::Release,
            (_, step) if in_progress => Primary::Next(step),
            (Some((term, _)), _) => Primary::Follow(term),
            _ if s.looking_back() => Primary::ReturnToNow,
            (_, Some(step)) => Primary::Next(Some(step)),
            _ if v.editor.doc.edited => apply,
            _ if let Some(command) = s.path.read_back.clone() => Primary::ReadBack(command),
            _ if s.paused() && next.is_some() => Primary::Resume,
            _ => apply,
        }
    }

    pub fn is_disabled(&self) -> bool {
        matches!(self, Primary::NoApiServer | Primary::Busy | Primary::Loading)
    }
}

pub fn press(ui: &Ui, s: &Session, v: &View) {
    match Primary::of(s, v) {
        Primary::Next(_) => step::next(ui, s, v),
        Primary::Release => {
            hold::held(&s.now).into_iter().for_each(hold::pause_and_release);
            step::next(ui, s, v);
        }
        Primary::Follow(term) => apply::follow_command(ui, term, v.stepper.stride),
        Primary::ReturnToNow => step::return_to_now(ui, s),
        Primary::ReadBack(command) => apply::run_and_follow(ui, s, v, &command),
        Primary::Resume => step::resume(ui, s, v),
        Primary::Apply => apply::apply_and_follow(ui, s, v),
        Primary::NoApiServer | Primary::Busy | Primary::Loading => {}
    }
}

/// Handles Ctrl+Enter in the editor: applies its text, unless a request is being stepped through.
pub fn press_in_editor(ui: &Ui, s: &Session, v: &View) {
    let stepping = s.trace().is_some() && !s.path.steps.finished && s.paused();
    match Primary::of(s, v) {
        Primary::Next(_) | Primary::ReadBack(_) | Primary::Resume if !stepping => {
            apply::apply_and_follow(ui, s, v)
        }
        _ => press(ui, s, v),
    }
}

pub fn label(t: T, s: &Session, v: &View) -> String {
    let key = match Primary::of(s, v) {
        Primary::Next(Some((stage, phase))) => {
            let name = match v.stepper.stride {
                Stride::Stage => stage.name().to_owned(),
                Stride::Phase => explain::phase_name(t, stage, phase),
            };
            return t.f("do.next.named", &[("name", name)]);
        }
        Primary::Next(None) => "do.next",
        Primary::Release => "hold.release",
        Primary::Follow(_) => "do.follow",
        Primary::ReturnToNow => "do.return",
        Primary::ReadBack(_) => "do.read",
        Primary::Resume => "do.resume",
        Primary::Apply if v.editor.doc.is_script() => "do.run",
        Primary::Apply | Primary::NoApiServer => "do.apply",
        Primary::Busy => "do.busy",
        Primary::Loading if s.download_error.is_some() => "do.unavailable",
        Primary::Loading if s.restoring => "do.restoring",
        Primary::Loading => "do.loading",
    };
    t.s(key).into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Lang;
    use crate::state::Ptr;
    use crate::state::stepper::tests::{GET, path};
    use crate::state::stepper::{Position, StepperAction};
    use protocol::query::Path;

    fn label_of(path: Path, actions: &[StepperAction]) -> String {
        let mut view = View::new("~/a.yaml", "");
        actions.iter().for_each(|action| view.stepper.apply(*action));
        label(T(Lang::En), &Session { ready: true, path: Ptr::new(path), ..Session::default() }, &view)
    }

    #[test]
    fn the_label_names_the_next_phase_or_stage() {
        let begin = StepperAction::Begin(None);
        assert_eq!(label_of(path(&GET, None), &[begin]), "Next: Route");
        let http = StepperAction::Go(None, Position::Stage(Stage::Http));
        assert_eq!(label_of(path(&GET, None), &[http]), "Next: Route");
        assert_eq!(label_of(path(&GET, None), &[StepperAction::Stride(Stride::Stage), begin]), "Next: HTTP");
        assert_eq!(
            label_of(path(&GET[..4], Some((Stage::ReadIndex, Phase::ReadIndex))), &[]),
            "Next: ReadIndex"
        );
    }

    #[test]
    fn a_finished_write_offers_its_read() {
        assert_eq!(label_of(Path::default(), &[]), "Apply and follow");
        assert_eq!(label_of(path(&GET, None), &[]), "Resume the cluster");
        assert_eq!(
            label_of(Path { read_back: Some("etcdctl get /a".into()), ..path(&GET, None) }, &[]),
            "Read it back"
        );
    }
}
