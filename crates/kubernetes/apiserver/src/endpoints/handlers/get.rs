//! GET of one object.

use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use apimachinery::errors::ApiError;
use storage::OptionalSpan;
use trace::{Attribute, Stage, StorageOp};
use wire::http::Response;

pub async fn get(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let span = call.deps.env.stage(call.ctx, Stage::Storage).await;
    span.record(|| Attribute::Storage(StorageOp::Get));
    let version = call.query.text("resourceVersion");
    let found =
        scope.registry.get(span.inside(call.ctx), &call.info.namespace, &call.info.name, version).await;
    let (object, by) = match found {
        Ok(f) => f,
        Err(e) => {
            span.record(|| Attribute::Failed(e.message.clone()));
            return Err(e);
        }
    };
    span.record(|| Attribute::Served {
        source: by,
        items: None,
        resource_version: Some(object.resource_version()),
    });
    span.record_output_object(&object);
    drop(span);
    response::object(call, scope, output, 200, &object).await
}
