//! `kubectl create namespace`.

use super::generator::{finish, object};
use crate::{Call, RunResult};
use apimachinery::json::Json;

pub(crate) async fn namespace(call: &Call) -> RunResult {
    let mut o = object("v1", "Namespace", call.name_argument()?);
    o.set_at("spec", Json::obj());
    o.set_at("status", Json::obj());
    finish(call, o, "").await
}
