//! GET of a collection.

use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::request::ListQuery;
use apimachinery::errors::ApiError;
use storage::OptionalSpan;
use trace::{Attribute, Stage, StorageOp};
use wire::http::Response;

pub async fn list(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let query = ListQuery::parse(&call.query, false)?;
    let selectors = call.selectors(scope, &query)?;
    let span = call.deps.env.stage(call.ctx, Stage::Storage).await;
    span.record(|| Attribute::Storage(StorageOp::GetList));
    let result = scope.registry.list(span.inside(call.ctx), &call.info.namespace, &query, selectors).await;
    let (list, by) = match result {
        Ok(r) => r,
        Err(e) => {
            span.record(|| Attribute::Failed(e.message.clone()));
            return Err(e);
        }
    };
    span.record(|| Attribute::Served {
        source: by,
        items: Some(list.items.len()),
        resource_version: Some(list.revision.unsigned_abs()),
    });
    drop(span);
    response::list(call, scope, output, &list).await
}
