//! GET of one object.

use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use apimachinery::errors::ApiError;
use sim::Stage;
use storage::Note;
use wire::http::Response;

pub async fn get(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let span = call.deps.env.stage(call.ctx, Stage::Storage).await;
    span.note("operation", "Get");
    let version = call.query.text("resourceVersion");
    let found =
        scope.registry.get(span.inside(call.ctx), &call.info.namespace, &call.info.name, version).await;
    let (object, by) = match found {
        Ok(f) => f,
        Err(e) => {
            span.note("error", e.message.as_str());
            return Err(e);
        }
    };
    span.note("served by", by);
    span.note("resourceVersion", object.str_at("metadata.resourceVersion"));
    span.went_as(&object);
    drop(span);
    response::object(call, scope, output, 200, &object).await
}
