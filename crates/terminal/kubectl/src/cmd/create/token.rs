//! `kubectl create token`.

use crate::errors::KubectlError;
use crate::printers::ObjectPrinter;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use wire::http::Request;

pub(crate) const TOKEN: &[Flag] = &[
    ("audience", ' ', FlagType::String),
    ("bound-object-kind", ' ', FlagType::String),
    ("bound-object-name", ' ', FlagType::String),
    ("bound-object-uid", ' ', FlagType::String),
    ("duration", ' ', FlagType::Duration),
    ("output", 'o', FlagType::String),
];

pub(crate) async fn token(call: &Call) -> RunResult {
    let name = call.name_argument()?;
    let mut o = Json::obj();
    o.set_at("apiVersion", "authentication.k8s.io/v1");
    o.set_at("kind", "TokenRequest");
    o.set_at("metadata", Json::obj());
    let audiences: Vec<Json> = call.flags.all("audience").into_iter().map(Json::from).collect();
    if audiences.iter().any(|a| a.as_str() == Some("")) {
        return Err(ExitError::error("--audience must not be an empty string"));
    }
    o.set_at("spec.audiences", if audiences.is_empty() { Json::Null } else { audiences.into() });
    if let Some(d) = call.flags.duration("duration") {
        if d < 0 {
            return Err(ExitError::error("--duration must be greater than or equal to 0"));
        }
        if d % 1_000_000_000 != 0 {
            return Err(ExitError::error("--duration cannot be expressed in units less than seconds"));
        }
        if d > 0 {
            o.set_at("spec.expirationSeconds", d / 1_000_000_000);
        }
    }
    let bound = ["kind", "name", "uid"]
        .map(|part| call.flags.get(&format!("bound-object-{part}")).filter(|v| !v.is_empty()));
    match bound {
        [None, None, None] => {}
        [None, Some(_), _] => {
            return Err(ExitError::error(
                "--bound-object-name can only be set if --bound-object-kind is provided",
            ));
        }
        [None, None, Some(_)] => {
            return Err(ExitError::error(
                "--bound-object-uid can only be set if --bound-object-kind is provided",
            ));
        }
        [Some(kind), ..] if !["Node", "Pod", "Secret"].contains(&kind) => {
            return Err(ExitError::error("supported --bound-object-kind values are Node, Pod, Secret"));
        }
        [Some(_), None, _] => {
            return Err(ExitError::error(
                "--bound-object-name is required if --bound-object-kind is provided",
            ));
        }
        [Some(kind), Some(object), uid] => {
            o.set_at("spec.boundObjectRef.kind", kind);
            o.set_at("spec.boundObjectRef.apiVersion", "v1");
            o.set_at("spec.boundObjectRef.name", object);
            if let Some(uid) = uid {
                o.set_at("spec.boundObjectRef.uid", uid);
            }
        }
    }
    let ns = crate::resource::escape(&call.namespace);
    let name = crate::resource::escape(name);
    let to = format!("/api/v1/namespaces/{ns}/serviceaccounts/{name}/token");
    let req = Request::new("POST", to)
        .with_header("Accept", "application/json")
        .with_header("Content-Type", "application/json")
        .with_body(o.to_vec());
    match call.http.call(req, "", None).await {
        Ok(response) => {
            let token = response.str_at("status.token");
            if token.is_empty() {
                return Err(ExitError::error("failed to create token: no token in server response"));
            }
            match ObjectPrinter::parse(call, call.flags.get("output").unwrap_or(""))? {
                Some(form) => {
                    call.cmd.out(form.try_text(&response, &format!("tokenrequest/{name}"))?).await?
                }
                None => call.line(token).await?,
            }
            Ok(0)
        }
        Err(p @ KubectlError::Closed(_)) => Err(p.into()),
        Err(p) => Err(ExitError::error(format!("failed to create token: {}", p.message()))),
    }
}
