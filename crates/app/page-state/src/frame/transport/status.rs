//! The status line: the current step, or else the state of the cluster.

use crate::frame::transport;
use crate::session::cluster_changes;
use crate::session::{Lifecycle, Session};
use crate::stepper::Screen;
use crate::view::View;
use i18n::{T, availability, cluster_events, explain, msg, num, raft_messages, say};
use protocol::ViewKind;
use protocol::query::DataSource;

/// How long a fault or an election is reported, in virtual nanoseconds.
const RECENT: u64 = 10_000_000_000;

/// The number of Latin characters that fit in two lines on a laptop.
const LONG: usize = 88;

/// Whether the status line reports the present, the past or a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// The present.
    Present,
    /// The present, with a revision or a countdown that changes too often to be announced.
    Idle,
    /// The cluster is rewound.
    Past,
    /// The download or the current phase has failed.
    Failure,
}

/// The contents of the status line.
pub struct Status {
    /// Empty if the text needs none.
    pub label: String,
    /// What follows the label.
    pub text: String,
    /// Decides its colour, and whether it is announced.
    pub tone: Tone,
}

impl Status {
    /// Reports whether the text may need more than two lines. A CJK character is as wide as two Latin ones.
    pub fn is_long(&self) -> bool {
        let width = |c: char| if c.len_utf8() > 2 { 2 } else { 1 };
        self.label.chars().chain(self.text.chars()).map(width).sum::<usize>() > LONG
    }
}

/// Returns the contents of the status line. In an incident, it does not say why something fails.
pub fn status(t: T, s: &Session, v: &View, in_incident: bool) -> Status {
    let plain = |text: String| Status { label: String::new(), text, tone: Tone::Present };
    if s.download.error.is_some() {
        return Status { tone: Tone::Failure, ..plain(t.s(msg::NOW_UNLOADED).into()) };
    }
    if !s.is_usable() {
        let key = match s.lifecycle {
            Lifecycle::Reopening => msg::NOW_RESTORING,
            Lifecycle::Switching => msg::NOW_SWITCHING,
            _ => msg::NOW_LOADING,
        };
        return plain(t.s(key).into());
    }
    let in_raft = v.view_kind == ViewKind::Raft;
    let message = raft_messages::status(t, &s.replication.messages, s.progress.now)
        .filter(|_| in_raft && !s.in_real_time())
        .map(|(label, text)| Status { label, ..plain(text) });
    // The Raft view does not show the steps of the followed request.
    let step = if in_raft { message } else { step(t, s, v).filter(|_| transport::has_steps(s, v)) };
    if s.is_rewound() {
        let election = cluster_changes::leadership(&s.cluster, s.progress.now)
            .filter(|_| s.election() == Some(s.progress.event));
        let text = election
            .map(|event| cluster_events::sentence(t, &event))
            .or(step.map(|step| if step.text.is_empty() { step.label } else { step.text }));
        return Status {
            label: t.s(msg::NOW_PAST).into(),
            text: text.unwrap_or_else(|| idle(t, s, in_incident)),
            tone: Tone::Past,
        };
    }
    // The Raft view has a bar for this.
    if let Some((label, text)) = v.raft_scenario().filter(|_| !in_raft).and_then(|now| now.describe(t)) {
        return Status { label, ..plain(text) };
    }
    if let Some(held) = s.held() {
        let text = say!(t, msg::NOW_HELD_TEXT, stage = held.stage.name());
        return Status { label: t.s(msg::NOW_HELD).into(), ..plain(text) };
    }
    let stepping = s.paused() && (v.view_kind == ViewKind::Overview || !s.path.steps.finished)
        || transport::write_cursor(v).is_some();
    match (step, fault(t, s)) {
        (Some(step), _) if s.paused() && s.progress.at_breakpoint => {
            let span = s.now.now.as_ref().filter(|_| step.text.is_empty());
            let text = span.map_or(step.text, |span| span.stage.name().into());
            Status { label: t.s(msg::NOW_BREAKPOINT).into(), text, ..step }
        }
        (Some(step), _) if in_raft || stepping => step,
        (_, Some(fault)) => plain(fault),
        (Some(step), None) => step,
        (None, None) => Status { tone: Tone::Idle, ..plain(idle(t, s, in_incident)) },
    }
}

/// Gives the position in the followed request. Overview's panel says the rest; other views get the stage's sentence.
fn step(t: T, s: &Session, v: &View) -> Option<Status> {
    if let Some(cursor) = transport::write_cursor(v) {
        let label = say!(t, msg::NOW_PLACE, n = num(cursor.number as u64), of = num(cursor.count as u64));
        return Some(Status { label, text: String::new(), tone: Tone::Present });
    }
    let (path, cursor) = (&s.path, v.stepper.cursor(&s.path));
    let (label, failed) = match cursor.screen {
        Screen::Start => return None,
        // This is what Next steps through.
        Screen::Client => {
            let text = i18n::outcome::subject(&path.explanation.subject);
            return (v.view_kind == ViewKind::Overview).then(|| Status {
                label: String::new(),
                text,
                tone: Tone::Present,
            });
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
    Some(Status { label, text, tone: if failed { Tone::Failure } else { Tone::Present } })
}

/// Describes a recent fault or election, and an election in progress.
fn fault(t: T, s: &Session) -> Option<String> {
    let request_start = s.path.request.start;
    let recent =
        s.changes.latest.as_ref().filter(|event| {
            event.time >= request_start && s.progress.now.saturating_sub(event.time) < RECENT
        });
    let election = i18n::raft::election(t, s.network());
    let parts: Vec<_> =
        recent.map(|event| cluster_events::sentence(t, event)).into_iter().chain(election).collect();
    (!parts.is_empty()).then(|| parts.join(" · "))
}

fn idle(t: T, s: &Session, in_incident: bool) -> String {
    let DataSource::Current(copy) = &s.cluster.source else { return t.s(msg::NOW_UNCONFIRMED).into() };
    if let Some(text) = availability::summary(t, &s.cluster.availability).filter(|_| !in_incident) {
        return text;
    }
    if let Some(text) = availability::several_down(t, &s.cluster.processes) {
        return text;
    }
    let revision = num(copy.revision);
    match s.cluster.processes.iter().find(|p| !p.alive || p.paused) {
        Some(down) => say!(
            t,
            if down.alive { msg::NOW_SUSPENDED } else { msg::NOW_DOWN },
            process = down.name,
            revision
        ),
        None if !s.has_api_server() => say!(t, msg::NOW_ETCD, revision),
        None => say!(t, if s.paused() { msg::NOW_PAUSED } else { msg::NOW_RUNNING }, revision),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Ptr;
    use i18n::Lang;
    use protocol::query::{ApiServer, Cluster, Process, StoreCopy};

    #[test]
    fn a_stopped_process_is_reported() {
        let text = |alive| {
            let process = Process { name: "kube-apiserver".into(), alive, ..Process::default() };
            let (processes, apiservers) =
                (vec![process.clone()], vec![ApiServer { process, ..ApiServer::default() }]);
            let source = DataSource::Current(StoreCopy { member: "m1".into(), revision: 7 });
            let session = Session {
                lifecycle: Lifecycle::Ready,
                cluster: Ptr::new(Cluster { processes, apiservers, source, ..Cluster::default() }),
                ..Session::default()
            };
            status(T(Lang::En), &session, &View::new("~/a.yaml", ""), false).text
        };
        assert_eq!(text(true), "The cluster is paused at revision 7");
        assert_eq!(text(false), "kube-apiserver is not running. etcd is at revision 7");
    }
}
