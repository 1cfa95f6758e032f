//! Admission: what changed between the request and the object that is stored, and whether it was accepted.

use crate::request_trace::info;
use crate::spans::has_failed;
use crate::walk::Walk;
use crate::{diff, ending, subject};
use apimachinery::catalog::{self, Gvk, Gvr};
use apimachinery::json::Json;
use bytes::Bytes;
use inspect::provenance::{LAST_APPLIED, leaves};
use protocol::explanation::{
    Actor, AdmissionStep, AdmissionSummary, ApiAction, Failure, FieldError, Verdict, WriteKind,
};
use sim::SpanRecord;
use std::collections::BTreeSet;
use trace::{AdmissionResult, Attribute, Phase, Stage, StorageOp, StrategyStep, find};

const MAX_ERRORS: usize = 8;

fn parse(payload: Option<&Bytes>) -> Option<Json> {
    Json::parse(payload?).ok()
}

/// Returns the last run of a stage in Request or Admission.
fn last<'a>(walk: &Walk<'a>, stage: Stage) -> Option<&'a SpanRecord> {
    walk.last(Phase::Admission, stage).or_else(|| walk.last(Phase::Request, stage))
}

pub(super) fn of(walk: &Walk) -> Option<AdmissionSummary> {
    walk.last_step(Phase::Admission)?;
    let kind = kind(walk);
    let current = current(walk);
    let evicted = !walk.spans(Phase::Request).any(SpanRecord::has_payload);
    let steps = match kind {
        _ if evicted => None,
        WriteKind::Create => Some(creation(walk)),
        WriteKind::Update | WriteKind::MarkForDeletion { .. } => {
            let step = current.as_ref().zip(result(walk)).and_then(|(old, new)| {
                let (diff, changed) = diff::between(old, &comparable(walk, old, new)?);
                Some(AdmissionStep {
                    actor: Actor::Request,
                    fields: changed.len() as u32,
                    prunes: false,
                    diff,
                })
            });
            Some(step.into_iter().collect())
        }
        WriteKind::Delete | WriteKind::Nothing => Some(Vec::new()),
    };
    let mutated = last(walk, Stage::Mutate).into_iter().flat_map(|span| plugin_outputs(walk, span));
    Some(AdmissionSummary {
        sent_fields: if kind == WriteKind::Create { sent_fields(walk) } else { 0 },
        kind,
        steps,
        plugins: mutated.map(|span| span.name.to_owned()).collect(),
        verdict: verdict(walk),
        ownership: crate::merge::ownership(walk),
    })
}

/// Returns what the write does. The storage operation decides, because removing the last finalizer is a deletion, and
/// an apply can be a creation.
pub(crate) fn kind(walk: &Walk) -> WriteKind {
    let storage = walk.storage();
    let operation = storage.and_then(|span| find!(span.attributes, Attribute::Storage(op) => op));
    let strategy =
        last(walk, Stage::Strategy).and_then(|span| find!(span.attributes, Attribute::Strategy(s) => s));
    match (operation, strategy, info(walk.t).and_then(subject::action)) {
        (Some(StorageOp::Delete { .. }), ..) => WriteKind::Delete,
        (Some(StorageOp::Create { .. } | StorageOp::GuaranteedUpdate { expected_revision: 0, .. }), ..) => {
            WriteKind::Create
        }
        (_, Some(StrategyStep::Delete { finalizers, grace_seconds }), _) => {
            // A Namespace has finalizers in its spec too.
            let object = result(walk).unwrap_or_default();
            let own = object.items_at("spec.finalizers").iter().filter_map(Json::as_str).map(str::to_owned);
            let all: Vec<_> = finalizers.iter().cloned().chain(own).collect();
            let in_spec = all.len() > finalizers.len();
            WriteKind::MarkForDeletion { finalizers: all, in_spec, grace_seconds: grace_seconds.unwrap_or(0) }
        }
        (Some(_), ..) => WriteKind::Update,
        (_, Some(StrategyStep::Create { .. }), _) | (.., Some(ApiAction::Create)) => WriteKind::Create,
        (.., Some(ApiAction::Update | ApiAction::Bind)) => WriteKind::Update,
        // While a live request is paused here, its storage stage has begun but has recorded nothing.
        (.., Some(ApiAction::Delete | ApiAction::DeleteCollection | ApiAction::Evict))
            if !walk.steps.finished =>
        {
            WriteKind::Delete
        }
        _ => WriteKind::Nothing,
    }
}

/// Returns the object that an update starts from.
pub(super) fn current(walk: &Walk) -> Option<Json> {
    let read = walk.spans(Phase::Read).rfind(|span| {
        matches!(span.stage, Some(Stage::CacheRead | Stage::Deserialize)) && span.output().is_some()
    });
    parse(read?.output())
}

/// Returns the object as it leaves the phase.
pub(super) fn result(walk: &Walk) -> Option<Json> {
    let validated = last(walk, Stage::Validate).and_then(SpanRecord::input);
    let prepared = || last(walk, Stage::Strategy)?.output();
    // A Binding records the output of neither stage.
    let stored = || walk.last(Phase::Encode, Stage::Convert)?.input();
    let admitted = || last(walk, Stage::Admit).filter(|_| last(walk, Stage::Strategy).is_none())?.input();
    parse(validated.or_else(prepared).or_else(stored).or_else(admitted))
}

fn is_custom(walk: &Walk) -> bool {
    info(walk.t)
        .is_some_and(|info| catalog::by_gvr(&Gvr::new(&info.group, &info.version, &info.resource)).is_none())
}

/// Returns the new object in a version that can be compared with `old`.
pub(super) fn comparable(walk: &Walk, old: &Json, mut new: Json) -> Option<Json> {
    // The storage layer drops it after this phase.
    new.remove_at("metadata.selfLink");
    let has_version = |object: &Json| Gvk::of_json(object).api_version() == Gvk::of_json(old).api_version();
    let converted = || parse(walk.last(Phase::Encode, Stage::Convert)?.output());
    // A custom resource is read as it is stored, and converting it to the storage version can change it.
    if is_custom(walk)
        && let Some(stored) = converted().filter(|stored| !has_version(stored) || !has_version(&new))
    {
        return Some(stored);
    }
    Some(new).filter(has_version).or_else(|| converted().filter(has_version))
}

/// Returns the spans that hold the object after each plugin that changed it.
fn plugin_outputs<'a>(
    walk: &Walk<'a>,
    mutate: &'a SpanRecord,
) -> impl Iterator<Item = &'a SpanRecord> + use<'a> {
    walk.t.spans.iter().filter(|span| span.parent == Some(mutate.id) && span.stage.is_none())
}

/// Counts the fields of a new object that have a value, without kubectl's copy of them.
fn sent_fields(walk: &Walk) -> u32 {
    let text = super::request::request_object(walk.t).unwrap_or_default().to_vec();
    let counts = |(path, value): &(String, &[u8])| path != LAST_APPLIED && !matches!(*value, b"{}" | b"null");
    leaves(&text).into_iter().filter(counts).count() as u32
}

/// Returns the changes to a new object, by who made them. A field counts for the first actor that sets it.
fn creation(walk: &Walk) -> Vec<AdmissionStep> {
    let Some(mut object) = last(walk, Stage::Decode).and_then(|span| parse(span.output())) else {
        return Vec::new();
    };
    let defaulted = last(walk, Stage::Default).map(|span| (Actor::Defaults, parse(span.output())));
    let plugins = last(walk, Stage::Mutate).into_iter().flat_map(|span| plugin_outputs(walk, span));
    let plugins = plugins.map(|span| (Actor::Plugin(span.name.to_owned()), parse(span.output())));
    let (mut steps, mut counted) = (Vec::new(), BTreeSet::new());
    object.remove_at("metadata.managedFields");
    for (actor, next) in defaulted.into_iter().chain(plugins).chain([(Actor::Server, result(walk))]) {
        let Some(mut next) = next else { continue };
        // The field manager runs before the plugins, but its work is the server's.
        if actor != Actor::Server {
            next.remove_at("metadata.managedFields");
        }
        let (diff, changed) = diff::between(&object, &next);
        // A pruned field has changed, but is not set.
        let (set, removed): (Vec<_>, Vec<_>) = changed.into_iter().partition(|path| next.at(path).is_some());
        let prunes = actor == Actor::Defaults && is_custom(walk) && !removed.is_empty();
        let fields = set.into_iter().filter(|path| counted.insert(path.clone())).count() as u32;
        if !diff.lines.is_empty() {
            steps.push(AdmissionStep { actor, fields, prunes, diff });
        }
        object = next;
    }
    steps
}

/// Returns the `Status` of an error response with `code`; null for any other response.
fn error_status(walk: &Walk, code: u16) -> Json {
    let matches = matches!(ending::failure(walk.t), Some(Failure::Status { code: sent, .. }) if sent == code);
    let body = ending::response(walk.t).and_then(SpanRecord::output).filter(|_| matches);
    body.and_then(|body| inspect::object_json(body).ok()?).unwrap_or_default()
}

/// Returns the causes of a 422 response.
pub(crate) fn field_errors(walk: &Walk) -> Vec<FieldError> {
    let status = error_status(walk, 422);
    // Upstream prints a missing path as `<nil>`, and an empty one as `[]`.
    let is_path = |field: &&str| !["<nil>", "[]"].contains(field);
    let error = |cause: &Json| FieldError {
        field: Some(cause.str_at("field")).filter(is_path).unwrap_or_default().to_owned(),
        message: diff::shorten(cause.str_at("message"), 400),
    };
    status.items_at("details.causes").iter().map(error).collect()
}

/// Reports whether the response has the status `code`, and a cause with this reason.
pub(super) fn has_cause(walk: &Walk, code: u16, reason: &str) -> bool {
    error_status(walk, code).items_at("details.causes").iter().any(|cause| cause.str_at("reason") == reason)
}

/// Reports whether the server's error follows from a failed read, of the object or of one that a plugin needs.
fn could_not_read(walk: &Walk) -> bool {
    let reads = |span: &&SpanRecord| {
        matches!(span.stage, Some(Stage::ReadIndex | Stage::Range | Stage::Decrypt | Stage::Deserialize))
    };
    matches!(ending::failure(walk.t), Some(Failure::Status { code: 500.., .. }))
        && walk.t.spans.iter().rfind(reads).is_some_and(has_failed)
}

fn verdict(walk: &Walk) -> Verdict {
    let validated = last(walk, Stage::Validate);
    // A breakpoint can pause the request before its response exists, so the stages decide as well.
    let rejecting = walk.spans(Phase::Admission).rfind(|span| {
        matches!(
            span.stage,
            Some(Stage::Decode | Stage::Mutate | Stage::Strategy | Stage::Validate | Stage::Admit)
        )
    });
    let objected = rejecting.is_some_and(|span| {
        let denied =
            find!(span.attributes, Attribute::Admission { result: AdmissionResult::Denied(_), .. } => ());
        span.attributes.error().is_some() || denied.is_some()
    });
    let failing = walk.failing_phase().filter(|_| !walk.is_earlier());
    if failing != Some(Phase::Admission) && !objected {
        let stopped_after_mutation =
            failing == Some(Phase::Read) && rejecting.is_some_and(|span| span.stage == Some(Stage::Mutate));
        return match validated
            .and_then(|span| find!(span.attributes, Attribute::Validate { errors: 0 } => ()))
        {
            Some(()) => Verdict::Valid,
            None if stopped_after_mutation => Verdict::MutatedOnly,
            None => Verdict::Unvalidated,
        };
    }
    let mut errors = field_errors(walk);
    let stated = rejecting.and_then(|span| {
        find!(span.attributes,
            Attribute::Admission { plugin, result: AdmissionResult::Denied(_) } => Verdict::Denied(plugin.to_string()),
            Attribute::PatchRefused(reason) => Verdict::PatchRefused(reason.clone()),
        )
    });
    match stated {
        Some(verdict) => verdict,
        None if has_cause(walk, 409, "FieldManagerConflict") => Verdict::FieldConflict,
        None if errors.is_empty() && failing == Some(Phase::Admission) && could_not_read(walk) => {
            Verdict::ReadFailed
        }
        None if errors.is_empty() => Verdict::Rejected,
        None => {
            let count = errors.len();
            errors.truncate(MAX_ERRORS);
            let fields: Vec<_> = errors.iter().map(|error| error.field.as_str()).collect();
            let excerpt = result(walk).map(|object| diff::excerpt(&object, &fields)).unwrap_or_default();
            Verdict::Invalid { errors, count, excerpt }
        }
    }
}
