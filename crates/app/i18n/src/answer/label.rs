//! The few words in a phase's box.

use protocol::explanation::{
    Effect, Failure, PhaseReport, PhaseState, ReadIndexResult, ReadIndexSummary, Summary, WriteKind,
};
use trace::{CachePart, ReadSource};

use super::format_name;
use crate::{T, num};

/// Returns a phase's result, or its purpose if it has none yet.
pub fn label(t: T, report: &PhaseReport) -> String {
    let result = match (report.state, &report.failure, &report.summary) {
        (PhaseState::Unused, ..) => Some(t.s("state.unused").into()),
        (_, Some(Failure::NoSpace(_)), _) => Some("NOSPACE".into()),
        (_, Some(failure), _) if failure.is_interruption() => Some(t.s("label.interrupted").into()),
        (_, Some(_), Some(Summary::Replicate(replicate))) if replicate.index.is_some() => {
            Some(t.s("label.no-quorum").into())
        }
        (_, Some(_), Some(Summary::ReadIndex(_))) => Some(t.s("label.no-quorum").into()),
        (_, Some(Failure::Status { code: code @ 1.., .. }), _) => {
            Some(t.say("label.error", &[("code", code)]))
        }
        (_, Some(_), _) => Some(t.s("state.failed").into()),
        (_, None, summary) => summary.as_ref().and_then(|summary| result(t, summary)),
    };
    result.unwrap_or_else(|| t.f(&format!("purpose.{}", report.phase.id()), &[]))
}

fn result(t: T, summary: &Summary) -> Option<String> {
    let count = |key, n: usize| t.say(key, &[("n", &num(n as u64))]);
    let number = |key, n: &dyn ToString| t.say(key, &[("n", n)]);
    Some(match summary {
        Summary::Request(request) => request.method.clone(),
        Summary::Rpc(rpc) => rpc.method.clone(),
        Summary::Admission(admission) => match (&admission.kind, admission.changed_fields()) {
            (WriteKind::Create, Some(n)) => count("label.added", n as usize),
            (WriteKind::Update, Some(0)) if !admission.folded_changes().is_empty() => "metadata".into(),
            (WriteKind::Update, Some(0)) => t.s("label.unchanged").into(),
            (WriteKind::Update, Some(n)) => count("label.changed", n as usize),
            (WriteKind::MarkForDeletion { finalizers, .. }, _) if !finalizers.is_empty() => {
                t.s("label.finalizer").into()
            }
            (WriteKind::MarkForDeletion { grace_seconds: 1.., .. }, _) => t.s("label.grace").into(),
            _ => t.s("label.accepted").into(),
        },
        Summary::Key(key) => count("bytes", key.key.len()),
        Summary::Encode(codec) => count("bytes", codec.bytes?),
        Summary::Decode(codec) => format_name(codec.form).into(),
        Summary::Encrypt(cipher) | Summary::Decrypt(cipher) => {
            cipher.provider.as_ref().map_or(t.s("label.plaintext"), |(provider, _)| provider).to_owned()
        }
        Summary::Replicate(replicate) => number("label.entry", &replicate.index?),
        Summary::Store(store) => match store.effect {
            Effect::Revision { revision, .. } => number("label.revision", &revision),
            Effect::Compacted(_) => t.s("label.compaction").into(),
            Effect::Unchanged(_) | Effect::Failed => t.s("label.unchanged").into(),
        },
        Summary::Respond(respond) if respond.code == 0 => {
            if respond.reason == "OK" { "OK" } else { t.s("label.failure") }.into()
        }
        Summary::Respond(respond) => format!("HTTP {}", respond.code),
        Summary::Notify(notify) => {
            match notify.receivers.iter().map(|r| r.watches).sum::<usize>() + notify.direct {
                0 if notify.unreadable => t.s("label.failure").into(),
                0 if notify.caches > 0 => t.s("label.cache").into(),
                0 => return None,
                n => count("label.watchers", n),
            }
        }
        Summary::WatchCreated(watch) => number("label.revision", &watch.start_revision),
        Summary::Route(route) if route.reason.source() == ReadSource::Etcd => "etcd".into(),
        Summary::Route(_) => t.s("label.cache").into(),
        Summary::ReadIndex(read) => match **read {
            ReadIndexSummary { result: ReadIndexResult::Confirmed(index), .. } => {
                number("label.entry", &index)
            }
            ReadIndexSummary { result: ReadIndexResult::Skipped, .. } => t.s("label.off").into(),
            _ => return None,
        },
        Summary::Range(range) => match range.read.as_ref().filter(|_| !range.probe) {
            Some(read) => count("label.keys", range.pages.map_or(read.returned, |(_, keys)| keys)),
            None => number("label.revision", &range.revision),
        },
        Summary::Cache(cache) if cache.read?.0 == CachePart::RingBuffer => {
            count("label.events", cache.returned)
        }
        Summary::Cache(cache) => count("label.objects", cache.returned),
    })
}
