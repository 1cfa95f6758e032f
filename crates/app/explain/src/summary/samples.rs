//! The forms that the fields of a request's object take on their way.

use super::value::{head, leaf_spans};
use crate::diff::shorten;
use crate::walk::Walk;
use bytes::Bytes;
use protocol::explanation::{Explanation, Sample, SampleValue, Summary};
use trace::{Phase, Stage};

/// A larger object is not parsed again for its samples.
const MAX_BYTES: usize = 32 * 1024;
const MAX_CHARS: usize = 22;

/// Returns the samples of each phase that has the object, given the summaries in `e`. Those of Range are as stored.
pub(crate) fn of(walk: &Walk, e: &Explanation) -> Vec<(Phase, Vec<Sample>)> {
    let output = |phase, stage| fields(walk.last(phase, stage)?.output()?);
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
        Phase::Request => fields(&super::request_body(walk.t)?),
        Phase::Admission => output(phase, Stage::Strategy).or_else(|| output(phase, Stage::Mutate)),
        Phase::Encode => output(phase, Stage::Codec),
        Phase::Encrypt => ciphertext(phase),
        Phase::Range => ciphertext(Phase::Decrypt).or_else(|| output(Phase::Decrypt, Stage::Decrypt)),
        Phase::Decrypt => output(phase, Stage::Decrypt),
        Phase::Decode => output(phase, Stage::Deserialize),
        Phase::Cache => output(phase, Stage::CacheRead),
        _ => None,
    };
    e.phases.iter().filter_map(|report| Some((report.phase, samples(report.phase)?))).collect()
}

fn fields(encoded: &Bytes) -> Option<Vec<Sample>> {
    if encoded.len() > MAX_BYTES {
        return Some(Vec::new());
    }
    let object = inspect::decode::object_json(encoded).ok()??;
    let spans =
        leaf_spans(encoded, &object, |path| path.starts_with("data") || path.starts_with("stringData"));
    let samples = spans.into_iter().map(|span| Sample {
        value: match encoded[0] {
            b'{' => SampleValue::Json(shorten(&String::from_utf8_lossy(&encoded[span.whole()]), MAX_CHARS)),
            _ => SampleValue::Encoded(head(&encoded[span.whole()])),
        },
        path: span.path,
    });
    Some(samples.collect())
}
