//! The phases that a request has in the diagram, their stages, and a short summary of each.

use protocol::query::{Cluster, Path, RaftRole, StageSpan};
use trace::{Attribute as A, Client, MvccResult, Phase, ProviderResult, ReadSource, Safeguard, Stage, find};

use i18n::explain::{is_revision_probe, media_name, provider};
use i18n::{T, num};

/// Reports whether the diagram shows the write path. An update is drawn as a read while it gets the current object.
pub fn is_write(path: &Path, current: Phase) -> bool {
    use Phase::*;
    let writes = path.request.write
        || path.steps.passed.is_empty()
        || path.spans.iter().any(|span| span.stage == Stage::Propose);
    writes && !matches!(current, Route | Cache | ReadIndex | Range | Decrypt | Decode)
}

/// Returns the phases to draw, in order, when `current` is the phase of the current step.
pub fn of(path: &Path, current: Phase) -> Vec<Phase> {
    use Phase::*;
    let watches =
        path.spans.iter().any(|span| find!(span.attributes, A::EtcdWatchCreated { .. } => ()).is_some());
    match (path.request.client == Client::Etcdctl, is_write(path, current)) {
        (false, true) => vec![Request, Admission, Key, Encode, Encrypt, Replicate, Store, Notify],
        (false, false) if source(path) == Some(ReadSource::WatchCache) && !uses(path, Decrypt) => {
            vec![Request, Route, ReadIndex, Range, Cache, Respond]
        }
        (false, false) if uses(path, Cache) => {
            vec![Request, Route, ReadIndex, Range, Decrypt, Decode, Cache, Respond]
        }
        (false, false) => vec![Request, Route, ReadIndex, Range, Decrypt, Decode, Respond],
        (true, true) => vec![Request, Replicate, Store, Notify],
        (true, false) if watches => vec![Request, Notify, Respond],
        (true, false) => vec![Request, ReadIndex, Range, Respond],
    }
}

/// Returns the phase whose box represents `phase`: the write path has one box for all responses.
pub fn box_of(boxes: &[Phase], phase: Phase) -> Phase {
    if phase == Phase::Respond && !boxes.contains(&phase) { Phase::Notify } else { phase }
}

/// Reports whether the request has passed a stage of a phase, or is about to.
pub fn uses(path: &Path, phase: Phase) -> bool {
    path.steps.passed.iter().any(|step| step.phase == phase)
        || path.steps.next.is_some_and(|next| next.1 == phase)
}

/// Returns where the request's last read went.
pub fn source(path: &Path) -> Option<ReadSource> {
    spans(path, Phase::Route)
        .rev()
        .find_map(|span| find!(span.attributes, A::Route(reason) => reason.source()))
}

/// Returns the spans of the steps in a phase.
pub fn spans(path: &Path, phase: Phase) -> impl DoubleEndedIterator<Item = &StageSpan> {
    path.steps.passed.iter().filter(move |step| step.phase == phase).filter_map(|step| path.span(step.span))
}

/// Returns the spans of the steps backwards from `step`, then those after it. A request can repeat a phase, and this
/// finds the repetition that `step` belongs to first.
pub fn nearest(path: &Path, step: Option<usize>) -> impl Iterator<Item = (Phase, &StageSpan)> {
    let (before, after) = path.steps.passed.split_at(step.map_or(0, |step| step + 1));
    before.iter().rev().chain(after).filter_map(|step| Some((step.phase, path.span(step.span)?)))
}

/// Returns the stages of a box: those that ran and, until the request has moved on, those that usually do.
pub fn stages(path: &Path, boxes: &[Phase], phase: Phase) -> Vec<Stage> {
    use Stage::*;
    let direct = path.request.client == Client::Etcdctl;
    let usual: &[Stage] = match phase {
        Phase::Request if direct => &[Etcdctl],
        Phase::Request if boxes.contains(&Phase::Admission) => {
            &[Kubectl, Http, Authn, Authz, Decode, Default]
        }
        Phase::Request => &[Kubectl, Http, Authn, Authz],
        Phase::Route => &[Route],
        Phase::Cache => &[CacheRead],
        Phase::ReadIndex => &[ReadIndex],
        Phase::Range => &[Range],
        Phase::Decrypt => &[Decrypt],
        Phase::Decode => &[Deserialize],
        Phase::Respond => &[Response],
        Phase::Admission => &[Mutate, Strategy, Validate, Admit],
        Phase::Key => &[Storage],
        Phase::Encode => &[Convert, Codec],
        Phase::Encrypt => &[Transformer],
        Phase::Replicate if direct => &[Propose, Append, Quorum, Commit],
        Phase::Replicate => &[ClientTxn, Propose, Append, Quorum, Commit],
        Phase::Store => &[Apply, Mvcc, DbPage],
        Phase::Notify if direct => &[TxnResponse, Response],
        Phase::Notify => {
            &[TxnResponse, Response, EtcdWatch, Decrypt, Deserialize, Reflector, WatchCache, Watcher]
        }
    };
    let mut stages = Vec::new();
    for step in path.steps.passed.iter().filter(|step| box_of(boxes, step.phase) == phase) {
        if !stages.contains(&step.stage) {
            stages.push(step.stage);
        }
    }
    let continues =
        path.steps.next.is_some_and(|next| next.1 == phase) || phase == Phase::Store && !path.steps.finished;
    if stages.is_empty() || continues {
        let passed = usual.iter().rposition(|stage| stages.contains(stage)).map_or(0, |i| i + 1);
        stages.extend(&usual[passed..]);
    }
    stages
}

/// Summarizes the result of a phase in a few words, or its purpose if it has not run.
pub fn summary(t: T, path: &Path, cluster: &Cluster, phase: Phase, step: Option<usize>) -> String {
    let mut own = nearest(path, step).filter(|(other, _)| *other == phase);
    let result = own.find_map(|(_, span)| result(t, path, span, phase));
    let responded = || {
        (phase == Phase::Notify)
            .then(|| spans(path, Phase::Respond).find_map(|span| self::result(t, path, span, phase)))?
    };
    result.or_else(responded).unwrap_or_else(|| match phase {
        Phase::Replicate => {
            let voters = cluster.members.iter().filter(|m| m.role != RaftRole::Learner).count();
            t.f("summary.quorum", &[("n", (voters / 2 + 1).to_string()), ("all", voters.to_string())])
        }
        _ => t.f(&format!("purpose.{}", phase.id()), &[]),
    })
}

fn result(t: T, path: &Path, span: &StageSpan, phase: Phase) -> Option<String> {
    let count = |key, n: &dyn ToString| t.f(key, &[("n", n.to_string())]);
    let cipher =
        |prefix: &str| provider(prefix).map_or(t.s("summary.plaintext"), |(name, _)| name).to_owned();
    match phase {
        Phase::Request => Some(path.request.verb.clone()),
        Phase::Admission => {
            Some(count("summary.fields", &spans(path, phase).map(|span| span.changed_fields).sum::<u32>()))
        }
        _ => span.attributes.0.iter().rev().find_map(|attribute| {
            Some(match attribute {
                A::Route(reason) => t
                    .s(if reason.source() == ReadSource::Etcd { "summary.etcd" } else { "summary.cache" })
                    .into(),
                A::CacheRead { returned, .. } => count("summary.objects", returned),
                A::ReadIndexConfirmed { index } => count("summary.index", index),
                A::SafeguardDisabled(Safeguard::ReadIndex) => t.s("summary.switched-off").into(),
                A::Range(_) if is_revision_probe(path, span) => t.s("summary.revision.only").into(),
                A::Range(range) => count("summary.keys", &range.count),
                A::Decrypt { providers, .. } if phase == Phase::Decrypt => cipher(
                    &providers.iter().find(|attempt| attempt.result == ProviderResult::Succeeded)?.prefix,
                ),
                A::Deserialize { media_type, .. } if phase == Phase::Decode => media_name(media_type).into(),
                A::Codec { bytes, .. } => format!("{}\u{a0}B", num(*bytes as u64)),
                A::Transformer { prefix, .. } => cipher(prefix),
                A::Commit { index } => count("summary.index", index),
                A::Mvcc { result: MvccResult::Unchanged, .. } => t.s("summary.unchanged").into(),
                A::Mvcc { revision, .. } => count("summary.revision", revision),
                A::Response { code, .. } | A::ErrorResponse { code, .. } => format!("HTTP {code}"),
                A::EtcdResponse { message, .. } if !message.is_empty() => t.s("state.failed").into(),
                A::EtcdResponse { code, .. } => code.to_string(),
                _ => return None,
            })
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::fixtures::{GET, path};

    #[test]
    fn an_update_is_drawn_as_a_read_while_it_reads() {
        let mut update = path(&GET[..4], Some((Stage::ReadIndex, Phase::ReadIndex)));
        update.request.write = true;
        assert_eq!(of(&update, Phase::Request)[1], Phase::Admission);
        assert_eq!(of(&update, Phase::Route)[1], Phase::Route);
    }

    #[test]
    fn a_phase_lists_its_usual_stages_until_it_is_over() {
        let listed = |path: &Path| stages(path, &of(path, Phase::Request), Phase::Request);
        let started = path(&GET[..2], Some((Stage::Authn, Phase::Request)));
        assert_eq!(listed(&started), [Stage::Kubectl, Stage::Http, Stage::Authn, Stage::Authz]);
        assert_eq!(listed(&path(&GET, None)), [Stage::Kubectl, Stage::Http, Stage::Authz]);
    }
}
