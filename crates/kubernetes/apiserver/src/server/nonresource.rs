//! Non-resource paths: `/version`, `/healthz`, `/livez`, `/readyz`, `/metrics` and others.

use crate::apiextensions::Crd;
use crate::endpoints::response::raw_response;
use crate::endpoints::{Call, discovery};
use crate::healthz::{Endpoint, Health};
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use std::rc::Rc;
use upstream::{KUBERNETES, Release};
use wire::http::Response;

const NOT_MODELLED: [&str; 3] = ["/flagz", "/metrics/slis", "/statusz"];

/// Serves a non-resource path. Returns `None` for an unknown one.
pub(super) async fn handle(health: &Health, call: &Call) -> Result<Option<Response>, ApiError> {
    let path = call.info.path.as_str();
    let known = ["/version", "/metrics", "/openapi/v2", "/openapi/v3"];
    let head = call.req.method == "HEAD" && path != "/version";
    if call.req.method != "GET" && !head && known.contains(&path) {
        return Err(ApiError::method_not_allowed());
    }
    for (root, endpoint) in Endpoint::ALL {
        if path == root || path.strip_prefix(root).is_some_and(|r| r.starts_with('/')) {
            return Ok(Some(serve_health(health, call, root, endpoint).await));
        }
    }
    Ok(Some(match path {
        "/version" | "/version/" => raw_response(200, "application/json", version()),
        "/metrics" => {
            let body = super::metrics::scrape(&call.deps).await;
            raw_response(200, "text/plain; version=0.0.4; charset=utf-8; escaping=underscores", body)
        }
        "/openapi/v2" => call.deps.openapi.serve_v2(&call.deps.registries, &call.req),
        p if p == "/openapi/v3" || p.starts_with("/openapi/v3/") => {
            call.deps.openapi.serve_v3(&call.deps.registries, &call.req)?
        }
        "/.well-known/openid-configuration" => {
            let flags = &call.deps.flags;
            let issuer = Json::from(call.deps.authenticator.service_accounts.issuer()).to_text();
            let keys = format!("https://{}:{}/openid/v1/jwks", flags.advertise_address, flags.secure_port);
            let body = format!(
                "{{\"issuer\":{issuer},\"jwks_uri\":\"{keys}\",\"response_types_supported\":[\"id_token\"],\
                 \"subject_types_supported\":[\"public\"],\"id_token_signing_alg_values_supported\":[\"RS256\"]}}"
            );
            raw_response(200, "application/json", body)
        }
        "/openid/v1/jwks" => {
            raw_response(200, "application/jwk-set+json", call.deps.authenticator.service_accounts.key_set())
        }
        p if p.starts_with("/debug/") || p.starts_with("/logs") || NOT_MODELLED.contains(&p) => {
            return Err(ApiError::not_modelled(p));
        }
        "/" => raw_response(200, "application/json", paths(health, &call.deps.registries.crds())),
        _ => return Ok(None),
    }))
}

async fn serve_health(health: &Health, call: &Call, root: &str, endpoint: Endpoint) -> Response {
    let mut all = health.checks(endpoint);
    let text = |status: u16, body: String| {
        raw_response(status, "text/plain; charset=utf-8", body)
            .with_header("X-Content-Type-Options", "nosniff")
    };
    let one = call.info.path.strip_prefix(root).unwrap_or("").trim_matches('/');
    if !one.is_empty() {
        let Some((_, passed)) = all.iter().find(|(n, _)| n == one) else {
            return text(404, "404 page not found\n".into());
        };
        return match health
            .probe(one)
            .await
            .unwrap_or_else(|| passed.then_some(()).ok_or("not yet done".into()))
        {
            Ok(()) => text(200, "ok".into()),
            Err(error) => text(500, format!("internal server error: {error}\n")),
        };
    }
    let excluded: Vec<&str> = call.query.all("exclude").collect();
    for (name, passed) in all.iter_mut().filter(|(name, _)| !excluded.contains(&name.as_str())) {
        *passed = health.probe(name).await.map_or(*passed, |result| result.is_ok());
    }
    let failed = all.iter().any(|(n, ok)| !ok && !excluded.contains(&n.as_str()));
    let name = root.trim_start_matches('/');
    if !failed && call.query.get("verbose").is_none() {
        return text(200, "ok".into());
    }
    let mut body = String::new();
    for (n, ok) in &all {
        if excluded.contains(&n.as_str()) {
            body.push_str(&format!("[+]{n} excluded: ok\n"));
        } else if *ok {
            body.push_str(&format!("[+]{n} ok\n"));
        } else {
            body.push_str(&format!("[-]{n} failed: reason withheld\n"));
        }
    }
    body.push_str(&format!("{name} check {}\n", if failed { "failed" } else { "passed" }));
    text(if failed { 500 } else { 200 }, body)
}

fn paths(health: &Health, crds: &[Rc<Crd>]) -> Vec<u8> {
    let mut list: Vec<String> = [
        "/.well-known/openid-configuration",
        "/api",
        "/api/v1",
        "/apis",
        "/apis/",
        "/flagz",
        "/metrics",
        "/metrics/slis",
        "/openapi/v2",
        "/openapi/v3",
        "/openapi/v3/",
        "/openid/v1/jwks",
        "/statusz",
        "/version",
    ]
    .map(str::to_owned)
    .to_vec();
    for (root, endpoint) in Endpoint::ALL {
        list.push(root.to_owned());
        list.extend(health.checks(endpoint).into_iter().map(|(n, _)| format!("{root}/{n}")));
    }
    for g in discovery::groups(crds) {
        if !g.name.is_empty() {
            list.push(format!("/apis/{}", g.name));
            list.extend(g.versions.iter().map(|v| format!("/apis/{}/{v}", g.name)));
        }
    }
    list.sort();
    let quoted: Vec<String> = list.iter().map(|p| format!("    {p:?}")).collect();
    format!("{{\n  \"paths\": [\n{}\n  ]\n}}", quoted.join(",\n")).into_bytes()
}

/// Returns the body of `/version`.
fn version() -> String {
    let Release { major, minor, .. } = KUBERNETES;
    let previous = minor - 1;
    format!(
        r#"{{
  "major": "{major}",
  "minor": "{minor}",
  "emulationMajor": "{major}",
  "emulationMinor": "{minor}",
  "minCompatibilityMajor": "{major}",
  "minCompatibilityMinor": "{previous}",
  "gitVersion": "v{KUBERNETES}",
  "gitCommit": "",
  "gitTreeState": "clean",
  "buildDate": "1970-01-01T00:00:00Z",
  "goVersion": "",
  "compiler": "gc",
  "platform": "linux/amd64"
}}"#
    )
}
