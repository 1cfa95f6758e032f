//! Chooses the answer that explains a failed request.

use protocol::explanation::{Explanation, Failure, Outcome, PhaseReport};
use trace::Phase;

use crate::learn::Guidance;

const CONFLICT: &str = "object-has-been-modified";
const NO_SPACE: &str = "database-space-exceeded";
const NO_QUORUM: &str = "pods-without-etcd";
const TOO_LARGE: &str = "object-size-limit";
const TOO_OLD: &str = "too-old-resource-version";
const EXISTS: &str = "apply-create-replace";
const OVERWRITTEN: &str = "split-brain";

/// The failures that upstream tells apart only by their message: a part of it, and the answer's ID. A message with
/// unrelated causes, such as "context deadline exceeded", is not listed. The first match counts.
const MESSAGES: &[(&str, &str)] = &[
    ("the object has been modified", CONFLICT),
    ("Apply failed with", "apply-conflict"),
    ("metadata.annotations: Too long", TOO_LARGE),
    ("may not be more than 1048576 bytes", TOO_LARGE),
    ("request is too large", TOO_LARGE),
    ("Request entity too large", TOO_LARGE),
    ("message larger than max", TOO_LARGE),
    ("because it is being terminated", "namespace-terminating"),
    ("convert CR from an invalid group/version", "remove-crd-version"),
    ("resourceVersion should not be set", "resource-version"),
    ("status.storedVersions", "remove-crd-version"),
    ("required revision has been compacted", "etcd-revisions"),
    ("required revision is a future revision", "etcd-revisions"),
    ("Too large resource version", "does-get-reach-etcd"),
    ("failed to decrypt DEK", "kms-key-rotation"),
    ("encryptedDEKSource with keyID hash", "kms-key-rotation"),
    ("no matching key was found", "rotate-encryption-key"),
    ("no matching prefix found", "rotate-encryption-key"),
    ("tried to read encrypted data", "rotate-encryption-key"),
    ("invalid padding on input", "rotate-encryption-key"),
    ("message authentication failed", "rotate-encryption-key"),
    ("previous leader failure", "leader-failure"),
    ("Timeout: request did not complete within", NO_QUORUM),
    ("etcdserver: no leader", NO_QUORUM),
    ("etcdserver: request timed out", NO_QUORUM),
    ("etcdserver: leader changed", "leader-failure"),
    ("certificate has expired", "expired-certificates"),
    ("etcdserver: unhealthy cluster", "replace-member"),
];

/// Returns the ID of the answer that explains why a request failed. In a challenge, finding that out is the task.
pub fn answer(explanation: &Explanation, guidance: Guidance) -> Option<&'static str> {
    if matches!(guidance, Guidance::Challenge | Guidance::Incident) || !explanation.outcome.is_failure() {
        return None;
    }
    let specific = match &explanation.outcome {
        Outcome::Conflict { .. } => Some(CONFLICT),
        Outcome::WatchFailed(410) => Some(TOO_OLD),
        Outcome::Overwritten(_) | Outcome::Superseded(_) => Some(OVERWRITTEN),
        Outcome::Failed(failure) | Outcome::StoredDespiteFailure { failure, .. } => of_failure(failure),
        _ => explanation.phases.iter().find_map(|phase| of_failure(phase.failure.as_ref()?)),
    };
    specific.or(explanation.phases.iter().any(timed_out_awaiting_quorum).then_some(NO_QUORUM))
}

fn timed_out_awaiting_quorum(report: &PhaseReport) -> bool {
    let message = report.failure.as_ref().and_then(Failure::message).unwrap_or_default();
    matches!(report.phase, Phase::Replicate | Phase::ReadIndex | Phase::Read)
        && message.contains("context deadline exceeded")
}

fn of_failure(failure: &Failure) -> Option<&'static str> {
    let listed = MESSAGES.iter().find(|(part, _)| failure.message().is_some_and(|text| text.contains(part)));
    listed.map(|(_, answer)| *answer).or(match failure {
        Failure::NoSpace(_) => Some(NO_SPACE),
        Failure::Status { code: 409, reason, .. } if reason == "AlreadyExists" => Some(EXISTS),
        Failure::Status { code: 410, .. } => Some(TOO_OLD),
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failed(code: u16, reason: &str, message: &str) -> Explanation {
        let failure = Failure::Status { code, reason: reason.into(), message: message.into() };
        Explanation { outcome: Outcome::Failed(failure), ..Explanation::default() }
    }

    #[test]
    fn a_failure_links_to_its_answer_except_in_a_challenge() {
        let gone = failed(410, "Expired", "too old resource version: 1 (7)");
        let guidance = [Guidance::Free, Guidance::Lesson, Guidance::Challenge, Guidance::Incident];
        assert_eq!(
            guidance.map(|guidance| answer(&gone, guidance)),
            [Some(TOO_OLD), Some(TOO_OLD), None, None]
        );
    }

    #[test]
    fn a_similar_failure_has_no_answer() {
        for other in [
            failed(409, "Conflict", "Precondition failed: UID in precondition: a, UID in object meta: b"),
            failed(0, "FailedPrecondition", "etcdserver: user name already exists"),
            failed(0, "DeadlineExceeded", "context deadline exceeded"),
        ] {
            assert_eq!(answer(&other, Guidance::Free), None, "{other:?}");
        }
    }

    #[test]
    fn each_answer_exists_and_names_its_message() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../static/answers");
        for (part, id) in MESSAGES.iter().chain(&[NO_SPACE, TOO_OLD, EXISTS, OVERWRITTEN].map(|id| ("", id)))
        {
            let mut files = std::fs::read_dir(folder).unwrap().flatten();
            let file = files.find(|file| file.file_name().to_string_lossy()[3..] == format!("{id}.yaml"));
            assert!(std::fs::read_to_string(file.expect(id).path()).unwrap().contains(part), "{id}: {part}");
        }
    }
}
