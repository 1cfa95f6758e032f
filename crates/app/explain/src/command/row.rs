//! Decides what came of one object of a command, and which request stands for it.

use super::groups::{Group, Sent};
use cluster::World;
use protocol::explanation::call::{EtcdCall, Reply};
use protocol::explanation::command::{ObjectRow, RowKind, RowResult, Since};
use protocol::explanation::{ApiAction, Change, Explanation, Failure, NoWrite, Object, Outcome, Subject};
use sim::{ProgramRun, RunStatus};
use trace::{DryRun, InputFault, ObjectResult, Phase};

/// The number of a row's first requests, and of its last, that are listed.
const SHOWN_AT_EACH_END: usize = 3;

pub(super) struct Row {
    group: Group,
    pub kind: RowKind,
    /// An index into the group's requests.
    main: Option<usize>,
    result_source: ResultSource,
    pub since: Since,
}

/// What a row's result is taken from.
#[derive(Clone, Copy, PartialEq)]
enum ResultSource {
    Request,
    /// The revisions of a deletion, and of the creation after it.
    Replacement(i64, i64),
    Report,
    Absence,
    Nothing,
}

impl Row {
    /// Returns the path of its manifest.
    pub fn file(&self) -> Option<&str> {
        self.group.document.as_ref()?.path.as_deref()
    }

    /// `newest` is the run's last request.
    pub fn of(mut group: Group, run: &ProgramRun, dry_run: Option<DryRun>, newest: Option<u64>) -> Row {
        let status = run.status.get();
        // Another client does not say which requests only prepare its write.
        if status == RunStatus::External && group.requests.iter().any(|sent| sent.is_write) {
            group.requests.iter_mut().for_each(|sent| sent.is_auxiliary = !sent.is_write);
        }
        let all = &group.requests;
        let last_own = all.iter().rposition(|sent| !sent.is_auxiliary);
        let accepts_absence =
            |sent: &Sent| sent.is_absent() && status == RunStatus::Exited(0) && !run.has_failed();
        let failure = match last_own {
            _ if group.reported.is_some() => None,
            Some(last) => Some(last).filter(|last| all[*last].has_failed()),
            // A read that fails is expected, unless the command ends with it.
            None => all.iter().rposition(Sent::has_failed).filter(|last| {
                let ends_etcdctl = run.has_failed() && Some(all[*last].trace) == newest;
                matches!(status, RunStatus::Exited(_)) && (ends_etcdctl || !all[*last].request.is_direct())
            }),
        };
        let (main, result_source) = match (failure, main_write(all)) {
            (Some(failure), _) if accepts_absence(&all[failure]) => (Some(failure), ResultSource::Absence),
            (Some(failure), _) => (Some(failure), ResultSource::Request),
            (None, Some(_)) if let Some(replaced) = replacement(all) => replaced,
            (None, Some(write)) if dry_run.is_none() || group.reported.is_none() => {
                (Some(write), ResultSource::Request)
            }
            (None, write) => {
                let read = all.iter().position(|sent| !sent.is_auxiliary);
                let read = read.or_else(|| {
                    all.first().filter(|sent| !sent.has_failed() || sent.call().is_some()).map(|_| 0)
                });
                match (group.reported, write.or(read)) {
                    (Some(_), main) => (main, ResultSource::Report),
                    (None, main) if last_own.is_some() || group.document.is_none() => {
                        (main, ResultSource::Request)
                    }
                    (None, main) => (main, ResultSource::Nothing),
                }
            }
        };
        let mut row = Row { group, kind: RowKind::Supporting, main, result_source, since: Since::default() };
        // A document that a successful command did nothing with was only its input, as for `kubectl expose`.
        let is_input = result_source == ResultSource::Nothing && status == RunStatus::Exited(0);
        if failure.is_some()
            || last_own.is_some()
            || result_source != ResultSource::Request && !is_input
            || row.group.health.is_some()
        {
            row.promote();
        }
        row
    }

    /// Makes the row count for what came of it.
    pub fn promote(&mut self) {
        self.kind = match (self.result_source, self.group.reported, self.outcome()) {
            _ if self.group.invalid.is_some() => RowKind::Failed,
            _ if let Some(error) = &self.group.health => {
                if error.is_some() {
                    RowKind::Failed
                } else {
                    RowKind::Other
                }
            }
            (ResultSource::Absence, ..) => RowKind::Absent,
            (ResultSource::Replacement(..), ..) => RowKind::Replaced,
            (ResultSource::Request, _, Some(outcome)) => self.kind_of(outcome),
            (_, Some(ObjectResult::Created), _) => RowKind::Created,
            (_, Some(ObjectResult::Updated), _) => RowKind::Updated,
            (_, Some(ObjectResult::Deleted | ObjectResult::Pruned), _) => RowKind::Deleted,
            (_, Some(ObjectResult::Unchanged), _) => RowKind::Unchanged,
            (_, Some(ObjectResult::ConditionMet), _) => RowKind::Read,
            (ResultSource::Request, ..) if self.main.is_some() => RowKind::Other,
            _ => RowKind::Unfinished,
        };
    }

    fn kind_of(&self, outcome: &Outcome) -> RowKind {
        match outcome {
            Outcome::InProgress | Outcome::Failed(Failure::Cancelled) => RowKind::Unfinished,
            Outcome::Stored { change: Change::Created, .. } => RowKind::Created,
            Outcome::Stored { change: Change::Terminating { .. }, .. } => RowKind::Marked,
            Outcome::Stored {
                change: Change::Deleted | Change::KeysDeleted(_) | Change::CollectionDeleted { .. },
                ..
            } => RowKind::Deleted,
            Outcome::Stored { .. } => RowKind::Updated,
            Outcome::NotWritten(NoWrite::AlreadyTerminating) => RowKind::Marked,
            Outcome::NotWritten(NoWrite::Unchanged | NoWrite::NoMatch) => RowKind::Unchanged,
            Outcome::NotWritten(_) | Outcome::Responded(_) | Outcome::WatchOpened => RowKind::Other,
            Outcome::Read { .. } if self.objects_read() == 0 => RowKind::Empty,
            Outcome::Read { .. } => RowKind::Read,
            Outcome::Unknown { .. }
            | Outcome::StoredDespiteFailure { .. }
            | Outcome::PartlyLost { .. }
            | Outcome::Untraceable { .. } => RowKind::Unknown,
            Outcome::Discarded { .. }
            | Outcome::Overwritten(_)
            | Outcome::Superseded(_)
            | Outcome::Conflict { .. }
            | Outcome::Invalid(_)
            | Outcome::Failed(_)
            | Outcome::WatchFailed(_) => RowKind::Failed,
        }
    }

    pub fn main(&self) -> Option<&Sent> {
        Some(&self.group.requests[self.main?])
    }

    pub fn requests(&self) -> &[Sent] {
        &self.group.requests
    }

    pub fn input_fault(&self) -> Option<InputFault> {
        self.group.invalid.as_ref().map(|(fault, ..)| *fault)
    }

    pub fn outcome(&self) -> Option<&Outcome> {
        self.main()?.outcome()
    }

    pub fn endpoint(&self) -> Option<&String> {
        self.group.requests.first()?.endpoint.as_ref()
    }

    /// Returns the main call to etcd, with a reply that also covers the row's other calls.
    pub fn call(&self) -> Option<EtcdCall> {
        let mut call = self.main().or(self.group.requests.last())?.call()?.clone();
        if let Some(error) = &self.group.health {
            call.reply = Some(Reply::Health(error.clone()));
        } else if let Some(Reply::Disarmed(all)) = &mut call.reply {
            let disarmed = self.group.requests.iter().filter_map(|sent| match &sent.call()?.reply {
                Some(Reply::Disarmed(alarms)) => Some(alarms.clone()),
                _ => None,
            });
            *all = disarmed.flatten().collect();
        }
        Some(call)
    }

    /// Reports whether its result names a revision.
    pub fn names(&self, revision: i64) -> bool {
        matches!(self.result_source, ResultSource::Replacement(_, created) if created == revision)
            || self.main().and_then(Sent::stored_at) == Some(revision)
    }

    /// Returns the main request, if it has steps.
    pub fn drawn(&self) -> Option<u64> {
        self.main().filter(|main| main.outcome().is_some()).map(|main| main.trace)
    }

    /// Returns the number of objects in each page of a list: its requests that are like the main one.
    pub fn pages(&self) -> impl Iterator<Item = usize> {
        let is_page =
            |sent: &&Sent| self.main().is_some_and(|main| main.trace == sent.trace || !sent.is_auxiliary);
        self.group.requests.iter().filter(is_page).filter_map(|sent| match sent.outcome()? {
            Outcome::Read { count, .. } => *count,
            _ => None,
        })
    }

    pub fn objects_read(&self) -> usize {
        if matches!(self.outcome(), Some(Outcome::Read { count: Some(_), .. })) {
            self.pages().sum()
        } else {
            1
        }
    }

    pub fn title(&self) -> String {
        let first = self.main().or(self.group.requests.first());
        match (&self.group.invalid, &self.group.object, first.and_then(Sent::subject)) {
            (Some((.., name)), ..) => name.clone(),
            (
                _,
                Some(object),
                Some(Subject::Object(
                    ApiAction::List | ApiAction::Watch | ApiAction::DeleteCollection,
                    named,
                )),
            ) if object.name.is_empty() => named.plural.clone(),
            (_, Some(object), _) => {
                let (kind, namespace, name) =
                    (object.kind.clone(), object.namespace.clone(), object.name.clone());
                Object { kind, namespace, name, ..Object::default() }.title()
            }
            _ if let Some(title) = self.endpoint().or(first.and_then(|sent| Some(&sent.call()?.title))) => {
                title.clone()
            }
            _ => first.map(|sent| crate::diff::shorten(sent.request.path(), 90)).unwrap_or_default(),
        }
    }

    fn result(&self) -> RowResult {
        let summary = self.main().map(|main| main.summary.as_ref());
        match (self.result_source, summary, self.group.reported) {
            _ if let Some((fault, message, _)) = &self.group.invalid => {
                RowResult::Invalid(*fault, message.clone())
            }
            (ResultSource::Absence, ..) => RowResult::Absent,
            (ResultSource::Replacement(deleted, created), ..) => RowResult::Replaced(deleted, created),
            (ResultSource::Report, _, Some(result)) => RowResult::Reported(result),
            (ResultSource::Request, Some(None), _) => RowResult::Evicted,
            (ResultSource::Request, Some(Some(summary)), _) => match &summary.explanation.outcome {
                Outcome::Read { source, .. }
                    if self.pages().count() > 1 && summary.explanation.call.is_none() =>
                {
                    RowResult::Listed(self.objects_read(), source.clone())
                }
                _ => RowResult::Request(
                    Explanation { call: self.call(), ..summary.explanation.clone() }.into(),
                ),
            },
            _ => RowResult::NotSent,
        }
    }

    fn reason(&self) -> Option<Phase> {
        let e = &self.main()?.summary.as_ref()?.explanation;
        match e.outcome {
            _ if self.kind <= RowKind::Unknown => Some(e.phases.iter().find(|p| p.failure.is_some())?.phase),
            Outcome::Stored { change: Change::Updated(_), conflicts: 1.., .. } => Some(Phase::Store),
            Outcome::Stored { change: Change::Updated(_), .. } => Some(Phase::Admission),
            // It has removed the last finalizer.
            Outcome::Stored { change: Change::Deleted, .. }
                if matches!(e.subject, Subject::Object(ApiAction::Update, _)) =>
            {
                Some(Phase::Admission)
            }
            _ => None,
        }
    }

    pub fn describe(&self, world: &World) -> ObjectRow {
        let all = &self.group.requests;
        let is_shown = |i: &usize| {
            *i < SHOWN_AT_EACH_END || *i + SHOWN_AT_EACH_END >= all.len() || Some(*i) == self.main
        };
        let has_failed = self.kind == RowKind::Failed;
        let shown = (0..all.len())
            .filter(is_shown)
            .map(|i| all[i].describe(has_failed && Some(i) == self.main && all[i].has_failed()));
        let requests: Vec<_> = shown.collect();
        let blames_document = match self.outcome() {
            Some(Outcome::Failed(failure)) => failure.is_rejection(),
            Some(Outcome::Invalid(_) | Outcome::Conflict { .. }) => true,
            _ => self.group.invalid.is_some(),
        };
        let document = self.group.document.as_ref().filter(|_| has_failed && blames_document);
        ObjectRow {
            title: self.title(),
            kind: self.kind,
            result: self.result(),
            is_pruned: self.group.reported == Some(ObjectResult::Pruned),
            omitted: all.len() - requests.len(),
            requests,
            main: self.drawn(),
            line: document.map(|document| super::line::of(world, document, self.main())),
            reason: self.reason(),
            merge: all
                .iter()
                .rfind(|sent| sent.summary.as_ref().is_some_and(|b| b.has_merge))
                .map(|sent| sent.trace),
            since: self.since.clone(),
        }
    }
}

/// Finds a deletion that is followed by a creation, as in `kubectl replace --force`.
fn replacement(all: &[Sent]) -> Option<(Option<usize>, ResultSource)> {
    let stored = |verb: &str| {
        let is_done = |sent: &Sent| matches!(sent.outcome(), Some(Outcome::Stored { .. }));
        let index = all.iter().position(|sent| sent.request.verb() == verb && is_done(sent))?;
        Some((index, all[index].stored_at()?))
    };
    let ((delete, deleted), (create, created)) = (stored("DELETE")?, stored("POST")?);
    (delete < create).then_some((Some(delete), ResultSource::Replacement(deleted, created)))
}

/// Returns the write that stands for an object: its create, or else the first that was stored.
fn main_write(all: &[Sent]) -> Option<usize> {
    let is_stored = |sent: &Sent| sent.stored_at().is_some();
    (all.iter().rposition(|sent| sent.request.verb() == "POST" && !sent.has_failed()))
        .or_else(|| all.iter().position(is_stored))
        .or_else(|| all.iter().rposition(|sent| sent.is_write))
}
