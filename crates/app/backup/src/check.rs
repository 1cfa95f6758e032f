//! Checks that the API server could serve a value, without starting one.

use crate::State;
use crate::past::{built_in, decode_as};
use apimachinery::catalog::Gvk;
use inspect::PROTOBUF_PREFIX;
use protocol::backup::ValueError;
use wire::mvccpb::KeyValue;

impl State<'_> {
    /// Checks that the value of a Kubernetes key can be decrypted, decoded, and converted to what the API serves for
    /// that key. Returns its stored type. A custom resource is not compared with its definition.
    ///
    /// # Errors
    /// Those of [`inspect::snapshot::Decrypter::check`], and [`ValueError::Invalid`] with the API server's message.
    pub fn check(&self, kv: &KeyValue) -> Result<Gvk, ValueError> {
        let stored = self.decrypter.check(kv)?;
        let Some(resource) = built_in(&self.group(&kv.key)) else { return Ok(stored) };
        let plain = self.decrypter.decrypt(kv)?;
        // Protobuf has already been checked against the schema of its own version.
        if !(plain.starts_with(PROTOBUF_PREFIX) && stored == resource.gvk()) {
            decode_as(resource, &plain)?;
        }
        Ok(stored)
    }
}
