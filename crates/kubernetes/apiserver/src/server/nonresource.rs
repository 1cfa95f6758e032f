//! `/version`, `/healthz`, `/livez`, `/readyz`, `/metrics`, and the paths that are named as not modelled.

use super::Server;
use crate::handlers::{Call, raw_response};
use api::serviceaccount::ISSUER;
use apimachinery::errors::ApiError;
use sim::Duration;
use std::rc::Rc;
use wire::http::Response;

/// The version that is modelled, as `/version` prints it.
pub const VERSION: &str = "{\n  \"major\": \"1\",\n  \"minor\": \"36\",\n  \"emulationMajor\": \"1\",\n  \"emulationMinor\": \"36\",\n  \"minCompatibilityMajor\": \"1\",\n  \"minCompatibilityMinor\": \"35\",\n  \"gitVersion\": \"v1.36.2\",\n  \"gitCommit\": \"\",\n  \"gitTreeState\": \"clean\",\n  \"buildDate\": \"1970-01-01T00:00:00Z\",\n  \"goVersion\": \"\",\n  \"compiler\": \"gc\",\n  \"platform\": \"linux/amd64\"\n}";

/// Names of the checks that have not passed.
pub(super) fn failing(server: &Server) -> Vec<String> {
    checks(server, true).into_iter().filter(|(_, ok)| !ok).map(|(n, _)| n).collect()
}

/// The checks of the original in its order. `true`: a post-start hook. What a hook prepares may not be modelled here; it
/// then passes as soon as the watch caches are filled.
const CHECKS: [(&str, bool); 30] = [
    ("start-apiserver-admission-initializer", true),
    ("generic-apiserver-start-informers", true),
    ("priority-and-fairness-config-consumer", true),
    ("priority-and-fairness-filter", true),
    ("storage-object-count-tracker-hook", true),
    ("start-apiextensions-informers", true),
    ("start-apiextensions-controllers", true),
    ("crd-informer-synced", true),
    ("start-system-namespaces-controller", true),
    ("peer-endpoint-reconciler-controller", true),
    ("start-cluster-authentication-info-controller", true),
    ("start-kube-apiserver-identity-lease-controller", true),
    ("start-kube-apiserver-identity-lease-garbage-collector", true),
    ("storage-readiness", true),
    ("start-legacy-token-tracking-controller", true),
    ("start-service-ip-repair-controllers", true),
    ("rbac/bootstrap-roles", true),
    ("scheduling/bootstrap-system-priority-classes", true),
    ("priority-and-fairness-config-producer", true),
    ("bootstrap-controller", true),
    ("start-kubernetes-service-cidr-controller", true),
    ("start-kube-aggregator-informers", true),
    ("apiservice-status-local-available-controller", true),
    ("apiservice-status-remote-available-controller", true),
    ("apiservice-registration-controller", true),
    ("apiservice-discovery-controller", true),
    ("kube-apiserver-autoregistration", true),
    ("autoregister-completion", false),
    ("apiservice-openapi-controller", true),
    ("apiservice-openapiv3-controller", true),
];

fn checks(server: &Server, ready: bool) -> Vec<(String, bool)> {
    let mut out = vec![("ping".to_owned(), true), ("log".to_owned(), true)];
    if !ready {
        out.push(("loopback-serving-certificate".to_owned(), true));
    }
    let etcd = server.etcd_checked.get();
    out.push(("etcd".to_owned(), etcd));
    if ready {
        out.push(("etcd-readiness".to_owned(), etcd));
        out.push(("informer-sync".to_owned(), informers_synced(server)));
    }
    let (synced, filled) = (etcd && server.startable(), etcd && server.caches_ready());
    let hooks = server.hooks.borrow();
    for (name, hook) in &CHECKS {
        let usual = if *name == "storage-readiness" { filled || server.runs_for(STORAGE) } else { synced };
        let done = hooks.get(name).copied().unwrap_or(usual);
        out.push((if *hook { format!("poststarthook/{name}") } else { (*name).to_owned() }, done));
    }
    if ready {
        out.push(("shutdown".to_owned(), true));
    }
    out
}

/// So long the server waits for watch caches that cannot be filled.
const STORAGE: Duration = Duration::from_secs(60);

/// The server's own informers list their resources through the watch caches.
pub(super) fn informers_synced(server: &Server) -> bool {
    let needed = [
        ("", "namespaces"),
        ("", "secrets"),
        ("", "serviceaccounts"),
        ("rbac.authorization.k8s.io", "clusterroles"),
        ("rbac.authorization.k8s.io", "clusterrolebindings"),
        ("rbac.authorization.k8s.io", "roles"),
        ("rbac.authorization.k8s.io", "rolebindings"),
        ("apiextensions.k8s.io", "customresourcedefinitions"),
    ];
    needed
        .iter()
        .all(|(g, r)| server.registry(g, r).is_some_and(|r| r.cacher.as_ref().is_none_or(|c| c.ready())))
}

/// Paths of the original that have no answer here.
const MISSING: [&str; 5] = ["/flagz", "/metrics/slis", "/openapi/v2", "/openid/v1/jwks", "/statusz"];

/// Answers, if the path is one of these.
pub(super) async fn handle(call: &Call) -> Result<Option<Response>, ApiError> {
    let path = call.info.path.as_str();
    let known = ["/version", "/metrics", "/openapi/v2", "/openapi/v3"];
    let head = call.req.method == "HEAD" && path != "/version";
    if call.req.method != "GET" && !head && known.contains(&path) {
        return Err(ApiError::method_not_allowed());
    }
    for (root, ready) in [("/healthz", false), ("/livez", false), ("/readyz", true)] {
        if path == root || path.strip_prefix(root).is_some_and(|r| r.starts_with('/')) {
            return Ok(Some(health(&call.server, call, root, ready)));
        }
    }
    Ok(Some(match path {
        "/version" | "/version/" => raw_response(200, "application/json", VERSION),
        "/metrics" => {
            let body = call.server.env.metrics.render();
            raw_response(200, "text/plain; version=0.0.4; charset=utf-8; escaping=underscores", body)
        }
        p if p == "/openapi/v3" || p.starts_with("/openapi/v3/") => {
            raw_response(200, "application/json", super::openapi::serve(&call.server, p)?)
        }
        "/.well-known/openid-configuration" => {
            let flags = &call.server.env.flags;
            let keys = format!("https://{}:{}/openid/v1/jwks", flags.advertise_address, flags.secure_port);
            let body = format!(
                "{{\"issuer\":\"{ISSUER}\",\"jwks_uri\":\"{keys}\",\"response_types_supported\":[\"id_token\"],\
                 \"subject_types_supported\":[\"public\"],\"id_token_signing_alg_values_supported\":[\"RS256\"]}}"
            );
            raw_response(200, "application/json", body)
        }
        p if p.starts_with("/debug/") || p.starts_with("/logs") || MISSING.contains(&p) => {
            return Err(ApiError::new(501, "", format!("not modelled here: {p}")));
        }
        "/" => raw_response(200, "application/json", paths(&call.server)),
        _ => return Ok(None),
    }))
}

fn health(server: &Rc<Server>, call: &Call, root: &str, ready: bool) -> Response {
    let all = checks(server, ready);
    let text = |status: u16, body: String| {
        raw_response(status, "text/plain; charset=utf-8", body)
            .with_header("X-Content-Type-Options", "nosniff")
    };
    let one = call.info.path.strip_prefix(root).unwrap_or("").trim_matches('/');
    if !one.is_empty() {
        return match all.iter().find(|(n, _)| n == one) {
            Some((_, true)) => text(200, "ok".into()),
            Some((_, false)) => text(500, "internal server error: not yet done\n".into()),
            None => text(404, "404 page not found\n".into()),
        };
    }
    let excluded: Vec<&str> = call.query.all("exclude").collect();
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

fn paths(server: &Rc<Server>) -> Vec<u8> {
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
    for (root, ready) in [("/healthz", false), ("/livez", false), ("/readyz", true)] {
        list.push(root.to_owned());
        list.extend(checks(server, ready).into_iter().map(|(n, _)| format!("{root}/{n}")));
    }
    for g in super::discovery::groups(server) {
        if !g.name.is_empty() {
            list.push(format!("/apis/{}", g.name));
            list.extend(g.versions.iter().map(|v| format!("/apis/{}/{v}", g.name)));
        }
    }
    list.sort();
    let quoted: Vec<String> = list.iter().map(|p| format!("    {p:?}")).collect();
    format!("{{\n  \"paths\": [\n{}\n  ]\n}}", quoted.join(",\n")).into_bytes()
}
