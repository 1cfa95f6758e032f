//! The layers that Bytes offers: those around a stored value, or the main stages of a request.

use std::ops::Range;

use i18n::headline::Place;
use protocol::SpanId;
use protocol::query::{Field, Form, Layer, Path, Role, Value};
use trace::{Phase, Stage};

use crate::highlight::related;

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

/// Returns the layer that Hex shows, and the one with its ciphertext. A value that cannot be decrypted has only one.
pub fn dumped(value: &Value) -> Option<(usize, Option<usize>)> {
    let at = |form: Form| value.layers.iter().position(|layer| layer.form == form);
    match [Form::Protobuf, Form::Cbor, Form::Json, Form::Http, Form::Text].into_iter().find_map(at) {
        Some(plain) => Some((plain, at(Form::Stored))),
        None => Some((at(Form::Stored).or(value.layers.len().checked_sub(1))?, None)),
    }
}

/// Returns the offset of the ciphertext in an encrypted layer.
pub fn ciphertext_start(layer: &Layer) -> u32 {
    layer.parts.iter().find(|part| part.name == "ciphertext").map_or(0, |part| part.start)
}

/// Returns the first leaf at or in `path`, and the bytes or cipher blocks that hold its value.
pub fn locate<'a>(layer: &Layer, fields: &'a [Field], path: &str) -> Option<(&'a Field, Range<u32>)> {
    layer.marks.iter().filter(|mark| matches!(mark.role, Role::Value | Role::Covers)).find_map(|mark| {
        let field =
            fields.get(mark.field as usize).filter(|field| field.leaf && related(path, &field.path))?;
        Some((field, mark.start..mark.end))
    })
}

/// Returns the name of the leaf at `path`, and its place in a layer of the value.
pub fn place<'a>(value: &'a Value, layer: &Layer, path: &str) -> Option<(&'a str, Place)> {
    let (field, bytes) = locate(layer, &value.fields, path).filter(|(field, _)| field.path == path)?;
    let place = match layer.form {
        _ if value.layers.iter().all(|layer| layer.form != Form::Stored) => Place::Plain,
        Form::Stored | Form::Message => Place::Encrypted,
        _ => Place::Decrypted,
    };
    Some((&field.name, place(bytes)))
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

#[test]
fn a_place_says_whether_its_bytes_are_ciphertext() {
    let layer = |form, start, role| {
        let marks = vec![protocol::query::FieldRange { field: 0, start, end: start + 4, role }];
        Layer { form, marks, ..Layer::default() }
    };
    let (plain, stored) = (layer(Form::Protobuf, 9, Role::Value), layer(Form::Stored, 40, Role::Covers));
    let field = Field { path: "data.a".into(), name: "a".into(), leaf: true, ..Field::default() };
    let mut value = Value { fields: vec![field], layers: vec![plain.clone()], ..Value::default() };
    assert_eq!(place(&value, &plain, "data.a"), Some(("a", Place::Plain(9..13))));
    assert_eq!(place(&value, &plain, "data"), None);
    value.layers.push(stored.clone());
    assert_eq!(place(&value, &plain, "data.a"), Some(("a", Place::Decrypted(9..13))));
    assert_eq!(place(&value, &stored, "data.a"), Some(("a", Place::Encrypted(40..44))));
}
