//! `kubectl create quota`.

use super::generator::{finish, flags, object, value};
use crate::errors::KubectlError;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::{Json, Map};
use apimachinery::quantity::Quantity;
use gocompat::pflag::Flag;

pub(crate) const QUOTA: &[Flag] = flags!(value("hard"), value("scopes"));

/// `kubectl create quota`
pub(crate) async fn quota(call: &Call) -> RunResult {
    let mut o = object("v1", "ResourceQuota", call.name_argument()?);
    o.set_at("spec", Json::obj());
    o.set_at("status", Json::obj());
    if let Some(hard) = call.flags.get("hard").filter(|h| !h.is_empty()) {
        let mut list = Map::new();
        for statement in hard.split(',') {
            let parts: Vec<&str> = statement.split('=').collect();
            let [k, v] = parts.as_slice() else {
                return Err(ExitError::error(format!(
                    "Invalid argument syntax {statement}, expected <resource>=<value>"
                )));
            };
            let q = Quantity::parse(v).map_err(|e| KubectlError::text(e.to_string()))?;
            list.insert((*k).to_owned(), q.as_str().into());
        }
        o.set_at("spec.hard", list);
    }
    if let Some(scopes) = call.flags.get("scopes").filter(|s| !s.is_empty()) {
        let list: Vec<Json> = scopes.split(',').map(Json::from).collect();
        if list.iter().any(|s| s.as_str() == Some("")) {
            return Err(ExitError::error("invalid resource quota scope \"\""));
        }
        o.set_at("spec.scopes", list);
    }
    finish(call, o, "failed to create quota: ").await
}
