//! Checks that the API server could serve a value, without starting one.

use crate::State;
use crate::past::{built_in, decode_as};
use apimachinery::catalog::Gvk;
use apimachinery::codec::proto;
use protocol::backup::ValueError;
use wire::mvccpb::KeyValue;

impl State<'_> {
    /// Checks that the value of a Kubernetes key can be decrypted, decoded, and converted to what the API serves for
    /// that key. Returns its stored type. A custom resource is not compared with its definition.
    ///
    /// # Errors
    /// Those of [`inspect::snapshot::Decrypter::check`], and the API server's message if it cannot convert the value.
    pub fn check(&self, kv: &KeyValue) -> Result<Gvk, ValueError> {
        let checked = self.decrypter.check(kv);
        let Some(resource) = built_in(&self.group(&kv.key)) else { return checked };
        let plain = self.decrypter.decrypt(kv).unwrap_or_default();
        let envelope = proto::envelope(&plain).ok().map(|envelope| envelope.gvk);
        // The key decides the kind, so only the version of a built-in resource can be unknown here.
        let is_own_kind = envelope.as_ref().map(|stored| stored.kind == resource.kind);
        match checked {
            Err(ValueError::NotModelled(message)) if is_own_kind == Some(false) => {
                Err(ValueError::Invalid(message))
            }
            // Protobuf has already been checked against the schema of its own version.
            Ok(stored) if envelope != Some(resource.gvk()) => match decode_as(resource, &plain) {
                Err(error) if is_own_kind == Some(true) => Err(ValueError::NotModelled(error.to_string())),
                converted => converted.map(|_| stored),
            },
            checked => checked,
        }
    }
}
