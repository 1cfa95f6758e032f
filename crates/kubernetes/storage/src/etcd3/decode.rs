//! Turns stored values into objects: decryption, then deserialization.
//!
//! Each stage has one span for all values of a response. Its payload is a sample: the value that failed, or else
//! the first.
//!
//! Upstream: `getState` and `processListItem` in `storage/etcd3/store.go`, and `decoder.go`.

use super::encode::media_type;
use super::{ObjectState, Store};
use crate::env::OptionalSpan;
use crate::error::StorageError;
use crate::object::Object;
use bytes::Bytes;
use encryption::{ENCRYPTED_PREFIX, Operation, TransformError, Transformer};
use sim::Ctx;
use std::ops::ControlFlow;
use std::rc::Rc;
use trace::{Attribute, EnvelopeKeys, ProviderAttempt, ProviderResult, Stage};
use wire::mvccpb::KeyValue;

/// What a value is read for, which decides how a failure to decode it is reported.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reader {
    /// A get, list or write: the object is corrupt, and the failure is counted.
    Request,
    /// An unsafe deletion, which expects the failure and does not count it.
    UnsafeDeletion,
    /// A watch, which bypasses upstream's `Decoder`: it reports the codec's own error, and assumes no kind.
    Watch,
}

/// The result of decrypting one value.
struct Decrypted {
    /// The plaintext, and whether the value is stale.
    result: Result<(Bytes, bool), TransformError>,
    key_index: Option<usize>,
    operations: Vec<Operation>,
    envelope: Option<EnvelopeKeys>,
}

impl Store {
    /// Decrypts and decodes one stored value.
    pub(super) async fn read_value(
        &self,
        ctx: Option<Ctx>,
        reader: Reader,
        kv: &KeyValue,
    ) -> Result<ObjectState, StorageError> {
        let mut state = ObjectState::absent();
        let keep = |_: &KeyValue, read| {
            state = read;
            ControlFlow::Continue(())
        };
        self.read_values(ctx, reader, std::slice::from_ref(kv), keep).await.map_err(|(_, error)| error)?;
        Ok(state)
    }

    /// Decrypts and decodes values in order, and passes each to `consume` until it breaks.
    ///
    /// # Errors
    /// Returns the first value that is reached and cannot be read, with the reason.
    pub(super) async fn read_values<'a>(
        &self,
        ctx: Option<Ctx>,
        reader: Reader,
        kvs: &'a [KeyValue],
        mut consume: impl FnMut(&KeyValue, ObjectState) -> ControlFlow<()>,
    ) -> Result<(), (&'a KeyValue, StorageError)> {
        if kvs.is_empty() {
            return Ok(());
        }
        let decrypted = self.decrypt(ctx, kvs).await;
        // After a failure the trace stops at the decrypt stage, but an earlier value may still end the read first.
        let all_decrypted = decrypted.iter().all(|value| value.result.is_ok());
        let span = self.env.stage(ctx.filter(|_| all_decrypted), Stage::Deserialize).await;
        let (mut values, mut sample, mut result) = (0, None, Ok(()));
        for (kv, value) in kvs.iter().zip(decrypted) {
            self.record_transformations(&value.operations);
            let (data, stale) = value
                .result
                .inspect_err(|error| self.log_decryption(error))
                .map_err(|error| (kv, self.unreadable(StorageError::Transform(error), kv.mod_revision)))?;
            let object = match self.decode_for(reader, &data, kv.mod_revision) {
                Ok(object) => object,
                Err(error) => {
                    (sample, result) = (Some((kv, data, None)), Err((kv, error)));
                    break;
                }
            };
            values += 1;
            sample.get_or_insert_with(|| (kv, data.clone(), Some(object.clone())));
            if consume(kv, ObjectState { object: Some(object), revision: kv.mod_revision, data, stale })
                .is_break()
            {
                break;
            }
        }
        if let Some((kv, data, object)) = sample {
            span.record(|| Attribute::Deserialize {
                values,
                key: String::from_utf8_lossy(&kv.key).into_owned(),
                media_type: media_type(&data).into(),
                mod_revision: kv.mod_revision,
            });
            span.record_input(|| Bytes::copy_from_slice(&data));
            if let Some(object) = object {
                span.record_output_object(&object);
            }
        }
        result.inspect_err(|(_, error)| span.record(|| Attribute::Failed(error.to_string())))
    }

    /// Decrypts values up to and including the first that fails. `kvs` is not empty.
    async fn decrypt(&self, ctx: Option<Ctx>, kvs: &[KeyValue]) -> Vec<Decrypted> {
        let span = self.env.stage(ctx, Stage::Decrypt).await;
        let transformer = self.transformer();
        let mut all = Vec::with_capacity(kvs.len());
        for kv in kvs {
            all.push(decrypt_value(&transformer, kv).await);
            if all.last().is_some_and(|value| value.result.is_err()) {
                break;
            }
        }
        let at = all.iter().position(|value| value.result.is_err()).unwrap_or(0);
        let (kv, sample) = (&kvs[at], &all[at]);
        span.record(|| Attribute::Decrypt {
            values: all.iter().filter(|value| value.result.is_ok()).count(),
            stale: all.iter().filter(|value| matches!(value.result, Ok((_, true)))).count(),
            key: String::from_utf8_lossy(&kv.key).into_owned(),
            providers: attempts(&transformer, &kv.value, sample.key_index),
        });
        if let Some(keys) = &sample.envelope {
            let plugin_calls =
                all.iter().filter_map(|value| value.envelope.as_ref()).map(|keys| keys.plugin_calls);
            span.record(|| {
                Attribute::Envelope(Box::new(EnvelopeKeys {
                    plugin_calls: plugin_calls.sum(),
                    ..keys.clone()
                }))
            });
        }
        // Copy the sample, so that the trace does not keep a whole list response alive.
        span.record_input(|| Bytes::copy_from_slice(&kv.value));
        match &sample.result {
            Ok((data, _)) => span.record_output(|| Bytes::copy_from_slice(data)),
            Err(error) => span.record(|| Attribute::Failed(error.to_string())),
        }
        all
    }

    /// Decodes an object and sets its resourceVersion to `revision`.
    pub(crate) fn decode(&self, data: &[u8], revision: i64) -> Result<Rc<Object>, StorageError> {
        self.decode_for(Reader::Request, data, revision)
    }

    fn decode_for(&self, reader: Reader, data: &[u8], revision: i64) -> Result<Rc<Object>, StorageError> {
        if let Some(object) = self.recent.get(data, revision) {
            return Ok(object);
        }
        let versioned = |mut object: Object| {
            object.set_resource_version(revision);
            Rc::new(object)
        };
        // Only what every reader accepts is shared.
        match self.codec.decode_for_watch(data).map(versioned) {
            Ok(object) => {
                self.recent.insert(data, revision, object.clone());
                Ok(object)
            }
            Err(text) if reader == Reader::Watch => Err(StorageError::Decode(text)),
            Err(_) => self.codec.decode(data).map(versioned).map_err(|text| {
                if reader == Reader::Request {
                    self.env.metrics.inc("apiserver_storage_decode_errors_total", &self.metric_labels);
                }
                self.unreadable(StorageError::Decode(text), revision)
            }),
        }
    }
}

async fn decrypt_value(transformer: &Transformer, kv: &KeyValue) -> Decrypted {
    if !transformer.is_chain() && !kv.value.starts_with(ENCRYPTED_PREFIX) {
        return Decrypted {
            result: Ok((kv.value.clone(), false)),
            key_index: Some(0),
            operations: Vec::new(),
            envelope: None,
        };
    }
    let output = transformer.transform_from_storage(&kv.value, &kv.key).await;
    let result = output.result.map(|(plaintext, stale)| (plaintext.into(), stale));
    Decrypted {
        result,
        key_index: output.key_index,
        operations: output.operations,
        envelope: output.envelope,
    }
}

/// Describes what each provider and key did with `stored`. `used` is the position of the one that read it.
fn attempts(transformer: &Transformer, stored: &[u8], used: Option<usize>) -> Vec<ProviderAttempt> {
    let attempt = |(i, prefix): (usize, String)| {
        let matches = match prefix.as_bytes() {
            [] => !stored.starts_with(ENCRYPTED_PREFIX),
            prefix => stored.starts_with(prefix),
        };
        let result = match used {
            Some(used) if i == used => ProviderResult::Succeeded,
            Some(used) if i > used => ProviderResult::NotTried,
            _ if matches => ProviderResult::Failed,
            _ => ProviderResult::NoMatch,
        };
        ProviderAttempt { prefix, result }
    };
    transformer.prefixes().into_iter().enumerate().map(attempt).collect()
}
