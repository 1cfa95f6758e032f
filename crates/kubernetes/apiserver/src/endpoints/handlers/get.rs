//! GET of one object. Upstream: `GetResource` in `endpoints/handlers/get.go`.

use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use apimachinery::errors::ApiError;
use wire::http::Response;

pub async fn get(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    if call.query.flag("export") {
        return Err(ApiError::bad_request(
            "the export parameter, deprecated since v1.14, is no longer supported",
        ));
    }
    let version = call.query.text("resourceVersion");
    let object = scope.registry.get(call.ctx, &call.info.namespace, &call.info.name, version).await?;
    response::object(call, scope, output, 200, &object).await
}
