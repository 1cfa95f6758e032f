//! `kubectl auth`.

pub(crate) mod can_i;
pub(crate) mod reconcile;
pub(crate) mod whoami;

use super::create::generator::{object, send};
use crate::Call;
use crate::errors::KubectlError;
use apimachinery::catalog::{self, Gvk};
use apimachinery::json::Json;

/// Creates a review and returns the response.
async fn review(call: &Call, api: &str, kind: &str, spec: Option<Json>) -> Result<Json, KubectlError> {
    let mut o = object(api, kind, "");
    o.remove_at("metadata.name");
    if let Some(s) = spec {
        o.set_at("spec", s);
    }
    let gvk = Gvk::from_api_version(api, kind);
    let plural = format!("{}s", kind.to_lowercase());
    let resource = catalog::by_kind(&gvk).map_or(plural, |r| r.resource.clone());
    send(call, None, &gvk, &o, &format!("/apis/{api}/{resource}")).await
}
