//! GET of a collection.

use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::request::ListQuery;
use apimachinery::errors::ApiError;
use sim::Stage;
use storage::Note;
use wire::http::Response;

pub async fn list(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let query = ListQuery::parse(&call.query, false)?;
    let selectors = call.selectors(scope, &query)?;
    let span = call.deps.env.stage(call.ctx, Stage::Storage).await;
    span.note("operation", "GetList");
    let result = scope.registry.list(span.inside(call.ctx), &call.info.namespace, &query, selectors).await;
    let (list, by) = match result {
        Ok(r) => r,
        Err(e) => {
            span.note("error", e.message.as_str());
            return Err(e);
        }
    };
    span.note("served by", by);
    span.note("items", list.items.len().to_string());
    span.note("resourceVersion", list.revision.to_string());
    drop(span);
    response::list(call, scope, output, &list).await
}
