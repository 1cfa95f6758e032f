//! `kubectl create configmap`.

use super::data_sources::{Data, append_hash};
use super::generator::{finish, flags, object, value};
use crate::{Call, RunResult};
use gocompat::pflag::{Flag, FlagType};

pub(crate) const CONFIGMAP: &[Flag] = flags!(
    ("append-hash", ' ', FlagType::Bool),
    value("from-env-file"),
    value("from-file"),
    value("from-literal"),
);

pub(crate) async fn configmap(call: &Call) -> RunResult {
    let name = call.name_argument()?;
    let mut d = Data { config_map: Some(name.to_owned()), ..Data::default() };
    d.fill(call).await?;
    let mut o = object("v1", "ConfigMap", name);
    for (field, map) in [("data", d.data), ("binaryData", d.binary)] {
        if !map.is_empty() {
            o.set_at(field, map);
        }
    }
    append_hash(call, &mut o);
    finish(call, o, "failed to create configmap: ").await
}
