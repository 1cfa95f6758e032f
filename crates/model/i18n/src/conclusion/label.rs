//! The few words at a phase's stop.

use protocol::explanation::{
    Effect, Failure, Found, PhaseReport, PhaseState, ReadIndexResult, ReadIndexSummary, Stall, Summary,
    Verdict, WriteKind,
};
use trace::{CachePart, ReadSource};

use super::format_name;
use crate::{Msg, T, msg, num, say, terms, vars};

/// Returns a phase's result, or its purpose if it has none yet.
pub fn label(t: T, report: &PhaseReport) -> String {
    let result = match (report.state, &report.failure, &report.summary) {
        (PhaseState::Unused, ..) => Some(t.s(msg::STATE_UNUSED).into()),
        (PhaseState::Undecided, ..) => Some(t.s(msg::STATE_UNDECIDED).into()),
        (_, Some(Failure::NoSpace(_)), _) => Some("NOSPACE".into()),
        _ if report.has_only_waited() => Some(t.s(msg::LABEL_WAITED).into()),
        (_, Some(failure), _) if failure.is_interruption() => Some(t.s(msg::LABEL_INTERRUPTED).into()),
        (_, Some(_), Some(Summary::Replicate(replicate))) if replicate.index.is_some() => {
            Some(t.s(msg::LABEL_NO_QUORUM).into())
        }
        _ if report.stall.as_ref().is_some_and(|stall| *stall != Stall::Quorum) => {
            Some(t.s(msg::ROLE_SILENT).into())
        }
        (_, Some(_), Some(Summary::ReadIndex(_))) => Some(t.s(msg::LABEL_NO_QUORUM).into()),
        // etcd has no error for a missing key. The 404 is kube-apiserver's.
        (_, Some(Failure::Status { code: 404, .. }), Some(range @ Summary::Range(_))) => result(t, range),
        (_, Some(Failure::Status { code: code @ 1.., .. }), _) => Some(say!(t, msg::LABEL_ERROR, code)),
        (_, Some(_), _) => Some(t.s(msg::STATE_FAILED).into()),
        (_, None, summary) => summary.as_ref().and_then(|summary| result(t, summary)),
    };
    result.unwrap_or_else(|| t.s(terms::phase_purpose(report.phase)).into())
}

fn result(t: T, summary: &Summary) -> Option<String> {
    let count = |key: Msg<vars::N>, n: usize| say!(t, key, n = num(n as u64));
    let number = |key: Msg<vars::N>, n: &dyn std::fmt::Display| say!(t, key, n);
    Some(match summary {
        Summary::Request(request) => request.method.clone(),
        Summary::Rpc(rpc) => rpc.method.clone(),
        Summary::Read(read) => match read.reads.last()?.found {
            Found::Revision(revision) => number(msg::LABEL_REVISION, &revision),
            Found::Absent => t.s(msg::LABEL_ABSENT).into(),
            Found::Unknown => return None,
        },
        Summary::Admission(admission) if admission.verdict == Verdict::MutatedOnly => {
            t.s(msg::LABEL_MUTATED).into()
        }
        Summary::Admission(admission)
            if !matches!(admission.verdict, Verdict::Valid | Verdict::Unvalidated) =>
        {
            t.s(msg::LABEL_FAILURE).into()
        }
        Summary::Admission(admission) => match (&admission.kind, admission.changed_fields()) {
            (WriteKind::Create, Some(n)) => count(msg::LABEL_ADDED, n as usize),
            (WriteKind::Update, Some(0)) if !admission.folded_changes().is_empty() => "metadata".into(),
            (WriteKind::Update, Some(0)) => t.s(msg::LABEL_UNCHANGED).into(),
            (WriteKind::Update, Some(n)) => count(msg::LABEL_CHANGED, n as usize),
            (WriteKind::MarkForDeletion { finalizers, .. }, _) if !finalizers.is_empty() => {
                t.s(msg::LABEL_FINALIZER).into()
            }
            (WriteKind::MarkForDeletion { grace_seconds: 1.., .. }, _) => t.s(msg::LABEL_GRACE).into(),
            _ => t.s(msg::LABEL_ACCEPTED).into(),
        },
        Summary::Key(key) => count(msg::BYTES, key.key.len()),
        Summary::Encode(codec) => count(msg::BYTES, codec.bytes?),
        Summary::Decode(codec) => format_name(codec.form).into(),
        Summary::Encrypt(cipher) | Summary::Decrypt(cipher) => {
            cipher.provider.as_ref().map_or(t.s(msg::LABEL_PLAINTEXT), |(provider, _)| provider).to_owned()
        }
        Summary::Replicate(replicate) => number(msg::LABEL_ENTRY, &replicate.index?),
        Summary::Store(store) => match store.effect {
            Effect::Revision { revision, .. } => number(msg::LABEL_REVISION, &revision),
            Effect::Compacted(_) => t.s(msg::LABEL_COMPACTION).into(),
            Effect::Unchanged(_) | Effect::Failed => t.s(msg::LABEL_UNCHANGED).into(),
        },
        Summary::Respond(respond) if respond.code == 0 => {
            if respond.reason == "OK" { "OK" } else { t.s(msg::LABEL_FAILURE) }.into()
        }
        Summary::Respond(respond) => format!("HTTP {}", respond.code),
        Summary::Notify(notify) => {
            match notify.receivers.iter().map(|r| r.watches).sum::<usize>() + notify.direct {
                0 if notify.unreadable => t.s(msg::LABEL_FAILURE).into(),
                0 if notify.caches > 0 => t.s(msg::LABEL_CACHE).into(),
                0 => return None,
                n => count(msg::LABEL_WATCHERS, n),
            }
        }
        Summary::WatchCreated(watch) => number(msg::LABEL_FROM_REVISION, &watch.start_revision),
        Summary::Route(route) if route.reason.source() == ReadSource::Etcd => "etcd".into(),
        Summary::Route(_) => t.s(msg::LABEL_CACHE).into(),
        Summary::ReadIndex(read) => match **read {
            ReadIndexSummary { result: ReadIndexResult::Confirmed(index), .. } => {
                number(msg::LABEL_ENTRY, &index)
            }
            ReadIndexSummary { result: ReadIndexResult::Skipped, .. } => t.s(msg::LABEL_OFF).into(),
            _ => return None,
        },
        Summary::Range(range) => match range.read.as_ref().filter(|_| !range.probe) {
            Some(read) => count(msg::LABEL_KEYS, range.pages.map_or(read.returned, |(_, keys)| keys)),
            None => number(msg::LABEL_REVISION, &range.revision),
        },
        Summary::Cache(cache) if cache.read?.0 == CachePart::RingBuffer => {
            count(msg::LABEL_EVENTS, cache.returned)
        }
        Summary::Cache(cache) => count(msg::LABEL_OBJECTS, cache.returned),
    })
}
