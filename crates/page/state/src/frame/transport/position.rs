//! What the footer says beside its buttons: where stepping is, and what happened there.

use crate::frame::transport;
use crate::session::Session;
use crate::stepper::Screen;
use crate::view::View;
use i18n::{T, cluster_events, explain, msg, raft_messages, say};
use protocol::ViewKind;

/// The current step.
#[derive(Default)]
pub struct Position {
    /// Such as "4 of 9". Empty if the text needs none.
    pub label: String,
    /// A sentence about the step, unless the view has it.
    pub text: String,
    /// Whether the current phase has failed.
    pub failed: bool,
}

/// Describes the current step, if there is one.
pub fn position(t: T, s: &Session, v: &View) -> Option<Position> {
    let named = |label: String, text: String| Some(Position { label, text, failed: false });
    let in_raft = v.view_kind == ViewKind::Raft;
    // The Raft view does not show the steps of the followed request.
    let step = match in_raft {
        true if s.in_real_time() => None,
        true => raft_messages::status(t, &s.replication.messages, s.progress.now)
            .and_then(|(label, text)| named(label, text)),
        false => step(t, s, v),
    };
    if s.is_rewound() {
        let election = s.cluster.latest_change.as_ref().filter(|_| s.election() == Some(s.progress.event));
        return election
            .and_then(|(_, change)| named(String::new(), cluster_events::sentence(t, change)))
            .or(step);
    }
    // The Raft view has a bar for this.
    if let Some((label, text)) = v.raft_scenario().filter(|_| !in_raft).and_then(|now| now.describe(t)) {
        return named(label, text);
    }
    if let Some(held) = s.held() {
        return named(t.s(msg::NOW_HELD).into(), say!(t, msg::NOW_HELD_TEXT, stage = held.stage.name()));
    }
    let step = step?;
    if s.at_breakpoint() {
        let span = s.now.now.as_ref().filter(|_| step.text.is_empty());
        let text = span.map_or(step.text, |span| span.stage.name().into());
        return Some(Position { label: t.s(msg::NOW_BREAKPOINT).into(), text, ..step });
    }
    Some(step)
}

/// Gives the position in the followed request. Overview's panel says the rest; other views get the stage's sentence.
fn step(t: T, s: &Session, v: &View) -> Option<Position> {
    // In Changes, the detail names the selected write.
    if transport::write_cursor(v).is_some() {
        return Some(Position::default());
    }
    let (path, cursor) = (&s.path, v.stepper.cursor(&s.path));
    let (label, failed) = match cursor.screen {
        Screen::Start => return None,
        // This is what Next steps through.
        Screen::Client => {
            let text = i18n::outcome::subject(&path.explanation.subject);
            return (v.view_kind == ViewKind::Overview).then(|| Position { text, ..Position::default() });
        }
        Screen::Disk => (say!(t, msg::NOW_LATER, n = path.steps.pipeline.phases().len()), false),
        Screen::Phase(phase) => {
            let pipeline = path.steps.pipeline;
            let place =
                say!(t, msg::NOW_PLACE, n = pipeline.position(phase)? + 1, of = pipeline.phases().len());
            (place, path.explanation.phase(phase).is_some_and(|report| report.failure.is_some()))
        }
    };
    let span = cursor.span.and_then(|span| path.span(span)).filter(|_| v.view_kind != ViewKind::Overview);
    let text = match span {
        Some(_) if failed => i18n::outcome::sentence(t, &path.explanation),
        Some(span) => explain::sentence(t, path, span),
        None if s.shown_command().is_some_and(|command| command.subject_count() > 1) => {
            i18n::outcome::subject(&path.explanation.subject)
        }
        None => String::new(),
    };
    Some(Position { label, text, failed })
}
