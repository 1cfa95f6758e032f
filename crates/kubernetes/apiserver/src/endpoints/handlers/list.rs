//! GET of a collection. Upstream: `ListResource` in `endpoints/handlers/get.go`.

use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::request::ListQuery;
use apimachinery::errors::ApiError;
use wire::http::Response;

pub async fn list(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let query = ListQuery::parse_list(&call.query)?;
    let selectors = call.selectors(scope, &query)?;
    let list = scope.registry.list(call.ctx, &call.info.namespace, &query, selectors).await?;
    response::list(call, scope, output, &list).await
}
