//! Turns an object into a stored value: conversion, serialization and encryption.

use super::Store;
use crate::env::OptionalSpan;
use crate::error::StorageError;
use crate::object::Object;
use bytes::Bytes;
use encryption::Operation as Transformation;
use sim::Ctx;
use trace::{Attribute, Stage};

impl Store {
    /// Converts `obj` to the storage version and encodes it.
    pub(super) async fn serialize(&self, ctx: Option<Ctx>, obj: &Object) -> Result<Bytes, StorageError> {
        let span = self.env.stage(ctx, Stage::Convert).await;
        span.record_input_object(obj);
        let stored = self.codec.to_storage_version(obj);
        span.record(|| Attribute::Convert {
            storage_version: self.codec.stored().api_version(),
            converted: obj.gvk() != *self.codec.stored(),
        });
        let stored = stored.inspect_err(|error| span.record(|| Attribute::Failed(error.to_string())))?;
        span.record_output_object(&stored);
        drop(span);
        let span = self.env.stage(ctx, Stage::Codec).await;
        span.record_input_object(&stored);
        let data: Bytes = self.codec.encode(&stored).into();
        span.record(|| Attribute::Codec { media_type: media_type(&data).into(), bytes: data.len() });
        span.record_output(|| data.clone());
        Ok(data)
    }

    /// Encrypts `data` with the resource's first provider. `key` is the additional authenticated data.
    pub(super) async fn encrypt(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        data: &Bytes,
    ) -> Result<Bytes, StorageError> {
        let span = self.env.stage(ctx, Stage::Transformer).await;
        span.record_input(|| data.clone());
        let transformer = self.transformer();
        let rng = self.env.rng("iv");
        let encrypted =
            transformer.transform_to_storage(data, key.as_bytes(), &mut |out| rng.fill(out)).await;
        self.record_transformations(&encrypted.operations);
        span.record(|| Attribute::Transformer { prefix: transformer.write_prefix(), key: key.to_owned() });
        if let Some(keys) = encrypted.envelope {
            span.record(|| Attribute::Envelope(Box::new(keys)));
        }
        let value =
            encrypted.result.inspect_err(|error| span.record(|| Attribute::Failed(error.to_string())));
        let value = value.inspect_err(|error| self.log_encryption(error)).map_err(StorageError::Transform)?;
        let out: Bytes = if value == *data { data.clone() } else { value.into() };
        span.record_output(|| out.clone());
        Ok(out)
    }

    pub(super) fn record_transformations(&self, operations: &[Transformation]) {
        let resource = apimachinery::errors::qualified(&self.group, &self.resource);
        for s in operations {
            self.env.metrics.inc(
                "apiserver_storage_transformation_operations_total",
                vec![
                    ("resource", resource.clone()),
                    ("status", s.status.to_owned()),
                    ("transformation_type", s.direction.label().to_owned()),
                    ("transformer_prefix", s.prefix.clone()),
                ],
            );
        }
    }
}

/// Detects the media type from the first bytes.
pub(super) fn media_type(data: &[u8]) -> &'static str {
    if data.starts_with(b"k8s\0") {
        "application/vnd.kubernetes.protobuf"
    } else if data.starts_with(&apimachinery::codec::cbor::MAGIC) {
        "application/cbor"
    } else if data.first() == Some(&b'{') {
        "application/json"
    } else {
        "application/yaml"
    }
}
