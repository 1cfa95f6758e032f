//! The forms that the fields of a request's object take on their way.

use super::followed;
use super::value::{head, leaf_spans};
use crate::diff::shorten;
use crate::request_trace::request_body;
use crate::walk::Walk;
use apimachinery::codec::spans::FieldSpan;
use base64::prelude::{BASE64_STANDARD, Engine};
use bytes::Bytes;
use inspect::layers::find_head;
use protocol::explanation::{Explanation, ResponseBody, Sample, SampleValue, Subject, Summary};
use trace::{Phase, Stage};

const MAX_CHARS: usize = 40;

/// Returns the samples of each phase that has the object, given the summaries in `e`. Those of Range are as stored.
pub(crate) fn of(walk: &Walk, e: &Explanation) -> Vec<(Phase, Vec<Sample>)> {
    let is_secret = matches!(&e.subject, Subject::Object(_, object) if object.kind == "Secret");
    let bytes_in = if is_secret { "data" } else { "binaryData" };
    let output = |phase, stage| walk.last(phase, stage)?.output();
    let encoded = |bytes: &Bytes| fields(bytes, followed::path(walk), bytes_in, false);
    let in_memory = |phase, stage| fields(output(phase, stage)?, followed::path(walk), bytes_in, true);
    let ciphertext = |phase| match e.summary(phase)? {
        Summary::Encrypt(cipher) | Summary::Decrypt(cipher) if cipher.provider.is_some() => {
            let all = cipher
                .fields
                .iter()
                .map(|f| Sample { path: f.path.clone(), value: SampleValue::Encrypted(f.stored.clone()) });
            Some(all.collect())
        }
        _ => None,
    };
    let samples = |phase: Phase| match phase {
        Phase::Request => encoded(&request_body(walk.t)?),
        Phase::Admission => in_memory(phase, Stage::Strategy).or_else(|| in_memory(phase, Stage::Mutate)),
        Phase::Encode => encoded(output(phase, Stage::Codec)?),
        Phase::Encrypt => ciphertext(phase),
        Phase::Range => {
            ciphertext(Phase::Decrypt).or_else(|| encoded(output(Phase::Decrypt, Stage::Decrypt)?))
        }
        Phase::Decrypt => encoded(output(phase, Stage::Decrypt)?),
        Phase::Decode => in_memory(phase, Stage::Deserialize),
        Phase::Cache => in_memory(phase, Stage::CacheRead),
        // A list or a table has other paths, and can be very large.
        Phase::Respond
            if let Some(Summary::Respond(respond)) = e.summary(phase)
                && matches!(respond.body, ResponseBody::Object { .. }) =>
        {
            let message = output(phase, Stage::Response)?;
            encoded(&message.slice(find_head(message).map_or(0, |head| head.1)..))
        }
        _ => None,
    };
    e.phases.iter().filter_map(|report| Some((report.phase, samples(report.phase)?))).collect()
}

/// Returns the values of an encoded object. In JSON, the entries of its map `bytes_in` are base64. The trace also has
/// an object in memory as JSON, so for that they are decoded again.
fn fields(
    encoded: &Bytes,
    followed: Option<&str>,
    bytes_in: &str,
    is_in_memory: bool,
) -> Option<Vec<Sample>> {
    let object = inspect::object_json(encoded).ok()??;
    let value = |span: &FieldSpan| {
        let bytes = &encoded[span.value.clone()];
        if encoded[0] != b'{' {
            return SampleValue::Encoded(head(bytes));
        }
        let bytes = bytes.strip_prefix(b"\"").and_then(|rest| rest.strip_suffix(b"\"")).unwrap_or(bytes);
        let holds_bytes = span.path.strip_prefix(bytes_in).is_some_and(|rest| rest.starts_with(['.', '[']));
        let decoded = (holds_bytes && is_in_memory).then(|| BASE64_STANDARD.decode(bytes).ok()).flatten();
        let bytes = decoded.as_deref().unwrap_or(bytes);
        match str::from_utf8(bytes).map(|text| shorten(text, MAX_CHARS)) {
            Ok(text) if holds_bytes && !is_in_memory => SampleValue::Base64(text),
            Ok(text) if !text.contains(|c: char| c.is_control() && c != '\n') => SampleValue::Text(text),
            _ => SampleValue::Encoded(head(bytes)),
        }
    };
    let spans = leaf_spans(encoded, &object, followed);
    let sample = |span: FieldSpan| Sample { value: value(&span), path: span.path };
    Some(spans.into_iter().map(sample).collect())
}
