//! The command that a view shows, and what the line above the view says about it.
//!
//! ```text
//!   $ kubectl apply -f web.yaml      Changes, Bytes, Encryption, Raft and Keys: the newest that wrote or tried to
//!   $ kubectl get pods               Overview and Cache: the newest
//! ```
//!
//! A command that the user has chosen or steps through counts for all of them, until the next one is followed.

use protocol::explanation::changes::{Changes, ScopeLine};
use protocol::lesson::{EncryptionTab, OverviewTab};
use protocol::query::encryption::Encryption;
use protocol::query::{Key, Written};
use protocol::{RunId, TraceId, ViewKind};

use crate::following::is_start_screen;
use crate::learn::Guidance;
use crate::session::Session;
use crate::view::View;
use crate::views::bytes::Subject;

/// The command of a view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Followed {
    /// `None` for a component's request, or if there is no command.
    pub run: Option<RunId>,
    /// Its selected request.
    pub trace: Option<TraceId>,
    /// What that has written.
    pub written: Option<Written>,
    /// Whether Overview shows the same.
    pub is_on_overview: bool,
}

impl Followed {
    /// Returns the command of the current view.
    pub fn of(session: &Session, view: &View) -> Followed {
        match view.view_kind {
            ViewKind::Overview | ViewKind::Cache => Followed::newest(session),
            // A read has bytes too.
            _ if view.shows_request() && session.now.writer.is_none() => Followed::newest(session),
            _ => Followed::for_writes(session),
        }
    }

    fn newest(session: &Session) -> Followed {
        let trace = session.following.trace;
        let written = session.path.written.clone().filter(|_| session.trace() == trace);
        Followed { run: session.run(), trace, written, is_on_overview: true }
    }

    /// Returns the command of the views of writes.
    pub fn for_writes(session: &Session) -> Followed {
        let following = &session.following;
        let is_automatic = match following.command {
            Some((_, selection)) if selection == following.trace => !following.is_chosen,
            _ => following.trace.is_none(),
        };
        match &session.now.writer {
            _ if !is_automatic => Followed::newest(session),
            Some(writer) => Followed {
                run: Some(writer.command.run),
                trace: writer.request,
                written: writer.written.clone(),
                is_on_overview: following.command == Some((writer.command.run, writer.request)),
            },
            None => Followed::default(),
        }
    }
}

/// What the line above a view names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Named {
    /// A command.
    Command(RunId),
    /// A line that has run several, all of whose writes Changes shows.
    Line(ScopeLine),
    /// The followed request, which a component has sent or whose sender is not known yet.
    Request,
    /// The writes of all commands and components.
    Everything,
}

impl Named {
    /// Returns `None` if the view has no line. `changes` is what Changes draws, because a link can lead it to the
    /// writes of any command.
    pub fn of(session: &Session, view: &View, changes: Option<&Changes>) -> Option<Named> {
        let kind = view.view_kind;
        let follows = match kind {
            ViewKind::Overview => {
                !is_start_screen(session, view) && view.cluster.picture.tab == OverviewTab::Phases
            }
            ViewKind::Bytes if view.bytes.subject != Subject::Stored => {
                view.bytes.subject == Subject::Request
            }
            ViewKind::Changes => true,
            // In these, a lesson says what is shown, and an outcome could give away what it asks for.
            ViewKind::Bytes | ViewKind::Encryption | ViewKind::Cache | ViewKind::Raft | ViewKind::Keys => {
                session.guidance() == Guidance::Free
            }
            ViewKind::Storage | ViewKind::Metrics | ViewKind::Sizing => false,
        };
        if !follows {
            return None;
        }
        match changes {
            Some(Changes { line: Some(ScopeLine { run: Some(run), count: 1, .. }), .. }) => {
                Some(Named::Command(*run))
            }
            Some(Changes { line: Some(line), .. }) => Some(Named::Line(line.clone())),
            Some(changes) => changes.totals.map(|_| Named::Everything),
            None => {
                let Followed { run, trace, .. } = Followed::of(session, view);
                run.map(Named::Command).or(trace.map(|_| Named::Request))
            }
        }
    }
}

/// What a view draws in place of the data of its command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Instead {
    /// Another key.
    Key,
    /// The same key, as written at this other revision.
    Revision(i64),
    /// The watch cache of another resource.
    Resource,
    /// The log entry of another write.
    Write,
}

impl Instead {
    /// Returns `None` if the view draws its command's data, or none of any command. `history` is that of the key that
    /// the view draws, and `encryption` has the keys that Encryption compares by default.
    pub fn of(
        session: &Session,
        view: &View,
        history: Option<&Key>,
        encryption: Option<&Encryption>,
    ) -> Option<Instead> {
        let (Followed { trace, written, .. }, selected) = (Followed::of(session, view), &view.cluster);
        let is_written = |key: &[u8]| written.as_ref().is_some_and(|written| written.key == key);
        let other =
            |revision: i64| (written.as_ref()?.revision? != revision).then_some(Instead::Revision(revision));
        match view.view_kind {
            ViewKind::Bytes if view.bytes.subject != Subject::Stored => None,
            ViewKind::Keys | ViewKind::Bytes => match selected.keys.key.as_deref()? {
                key if !is_written(key) => Some(Instead::Key),
                key => other(selected.keys.entry(history.filter(|of| of.key == key)?)?.mod_revision),
            },
            ViewKind::Encryption if selected.encryption.tab == EncryptionTab::Values => {
                let keys: Vec<_> = selected
                    .encryption
                    .compared_keys(encryption?, written.as_ref())
                    .into_iter()
                    .flatten()
                    .collect();
                if keys.iter().any(|key| is_written(key)) {
                    other(history.filter(|of| is_written(&of.key))?.history.last()?.mod_revision)
                } else {
                    keys.first().map(|_| Instead::Key)
                }
            }
            ViewKind::Cache => {
                let resource = session.path.cached_resource.as_ref();
                (resource != Some(&selected.cache.resource)).then_some(Instead::Resource)
            }
            ViewKind::Raft => {
                (Some(session.replication.write.as_ref()?.trace) != trace).then_some(Instead::Write)
            }
            _ => None,
        }
    }
}
