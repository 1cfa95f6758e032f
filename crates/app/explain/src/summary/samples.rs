//! The forms that the fields of a request's object take on their way.

use super::value::{head, leaf_spans};
use crate::diff::shorten;
use crate::walk::Walk;
use base64::prelude::{BASE64_STANDARD, Engine};
use bytes::Bytes;
use protocol::explanation::{Explanation, Sample, SampleValue, Subject, Summary};
use trace::{Phase, Stage};

/// A larger object is not parsed again for its samples.
const MAX_BYTES: usize = 32 * 1024;
const MAX_CHARS: usize = 22;

/// Returns the samples of each phase that has the object, given the summaries in `e`. Those of Range are as stored.
pub(crate) fn of(walk: &Walk, e: &Explanation) -> Vec<(Phase, Vec<Sample>)> {
    let fields = |encoded: &Bytes, holds_bytes| fields(encoded, holds_bytes, walk.followed());
    let output = |phase, stage| fields(walk.last(phase, stage)?.output()?, false);
    let is_secret = matches!(&e.subject, Subject::Object(_, object) if object.kind == "Secret");
    let in_memory = |phase, stage| fields(walk.last(phase, stage)?.output()?, is_secret);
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
        Phase::Request => fields(&super::request_body(walk.t)?, false),
        Phase::Admission => in_memory(phase, Stage::Strategy).or_else(|| in_memory(phase, Stage::Mutate)),
        Phase::Encode => output(phase, Stage::Codec),
        Phase::Encrypt => ciphertext(phase),
        Phase::Range => ciphertext(Phase::Decrypt).or_else(|| output(Phase::Decrypt, Stage::Decrypt)),
        Phase::Decrypt => output(phase, Stage::Decrypt),
        Phase::Decode => in_memory(phase, Stage::Deserialize),
        Phase::Cache => in_memory(phase, Stage::CacheRead),
        _ => None,
    };
    e.phases.iter().filter_map(|report| Some((report.phase, samples(report.phase)?))).collect()
}

/// Returns a Secret's entry as the server holds it. The base64 belongs to the JSON in which the trace has the object.
fn secret_entry(json: &[u8]) -> Option<SampleValue> {
    let (key, value) = str::from_utf8(json).ok()?.rsplit_once(':')?;
    let bytes = BASE64_STANDARD.decode(value.trim().trim_matches('"')).ok()?;
    Some(SampleValue::SecretEntry(key.trim_matches('"').into(), bytes.into_iter().take(MAX_CHARS).collect()))
}

fn fields(encoded: &Bytes, holds_bytes: bool, followed: Option<&str>) -> Option<Vec<Sample>> {
    if encoded.len() > MAX_BYTES {
        return Some(Vec::new());
    }
    let object = inspect::decode::object_json(encoded).ok()??;
    let spans = leaf_spans(encoded, &object, followed);
    let samples = spans.into_iter().map(|span| Sample {
        value: match encoded[0] {
            b'{' if holds_bytes
                && span.path.starts_with("data")
                && let Some(entry) = secret_entry(&encoded[span.whole()]) =>
            {
                entry
            }
            b'{' => SampleValue::Json(shorten(&String::from_utf8_lossy(&encoded[span.whole()]), MAX_CHARS)),
            _ => SampleValue::Encoded(head(&encoded[span.whole()])),
        },
        path: span.path,
    });
    Some(samples.collect())
}
