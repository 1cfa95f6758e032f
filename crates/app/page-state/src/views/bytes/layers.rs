//! The layers that Bytes offers: those around a stored value, or the main stages of a request.

use protocol::SpanId;
use protocol::query::{Form, Layer, Path, Value};
use trace::{Phase, Stage};

/// A layer of a stored or pasted value, from the outside in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Level {
    /// The page of the database file.
    Page,
    /// The `mvccpb.KeyValue`.
    Row,
    /// The value as etcd has it.
    #[default]
    Value,
    /// The plaintext of an encrypted value.
    Decrypted,
}

/// Returns the levels that a value has, outermost first, each with the index of its layer. A page shows its row.
pub fn levels(value: &Value) -> Vec<(Level, usize)> {
    let mut layers = (0..value.layers.len()).rev().filter(|index| value.layers[*index].form != Form::Yaml);
    let row = value.row.as_ref().and_then(|_| layers.next());
    let outer = [(Level::Page, row.filter(|_| value.placement.is_some())), (Level::Row, row)];
    let outer = outer.into_iter().filter_map(|(level, index)| Some((level, index?)));
    outer.chain([Level::Value, Level::Decrypted].into_iter().zip(layers)).collect()
}

/// Returns the `chosen` level if the value has it, or else the value itself or its tombstone's row.
pub fn shown(value: &Value, chosen: Level) -> Option<(Level, usize)> {
    let levels = levels(value);
    [chosen, Level::Value, Level::Row]
        .iter()
        .find_map(|wanted| levels.iter().find(|(level, _)| level == wanted))
        .copied()
}

/// Returns the bytes of a stored value as etcd has them.
pub fn stored(value: &Value) -> Option<&Layer> {
    levels(value).iter().find(|(level, _)| *level == Level::Value).map(|(_, index)| &value.layers[*index])
}

/// Returns the phases in which a request's bytes took a new form before any failure, each with the span that has them.
pub fn main_stages(path: &Path) -> Vec<(Phase, SpanId)> {
    let steps = &path.steps;
    let stage = |phase: &Phase| {
        let stage = match phase {
            Phase::Request if steps.pipeline.is_direct() => Stage::Etcdctl,
            Phase::Request => Stage::Http,
            Phase::Encode => Stage::Codec,
            Phase::Encrypt => Stage::Transformer,
            Phase::Replicate => Stage::Propose,
            Phase::Store => Stage::Mvcc,
            Phase::Range => Stage::Range,
            Phase::Respond if !path.explanation.outcome.is_failure() => Stage::Response,
            _ => return None,
        };
        let step =
            steps.passed.iter().rfind(|step| (step.phase, step.stage) == (*phase, stage) && !step.failed)?;
        let span = path.span(step.span)?;
        let is_identity = stage == Stage::Transformer && span.before == span.after;
        (span.after.max(span.before)? > 0 && !is_identity).then_some((*phase, step.span))
    };
    steps.pipeline.phases().iter().filter_map(stage).collect()
}

/// Returns the span to show unless the user has chosen one. A stored write has none, and is shown as its row.
pub fn default_span(path: &Path) -> Option<SpanId> {
    main_stages(path).last().map(|(_, span)| *span).filter(|_| path.explanation.outcome.stored_at().is_none())
}
