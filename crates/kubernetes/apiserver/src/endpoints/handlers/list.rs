//! GET of a collection.

use super::{Call, Scope, respond};
use crate::env::Note;
use crate::registry::ReadOptions;
use crate::request::ListQuery;
use apimachinery::errors::ApiError;
use sim::Stage;
use wire::http::Response;

pub async fn list(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let query = ListQuery::parse(&call.query, false)?;
    let selectors = call.selectors(scope, &query)?;
    let span = call.server.env.stage(call.ctx, Stage::Storage).await;
    span.note("operation", "GetList");
    let options = ReadOptions { query: &query, namespace: &call.info.namespace, selectors };
    let result = scope.registry.list(span.inside(call.ctx), options).await;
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
    respond::list(call, scope, output, &list).await
}
