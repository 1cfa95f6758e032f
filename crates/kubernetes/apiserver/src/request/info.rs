//! Parses the verb, group, version, namespace, resource, subresource and name from a request line.
//!
//! Upstream: `NewRequestInfo` in `endpoints/request/requestinfo.go`.

use super::query::unescape;
use super::{ListQuery, Query};
use apimachinery::meta::is_path_segment_name;

/// The attributes of a request (`request.RequestInfo`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestInfo {
    /// False for `/healthz`, `/api`, `/apis/apps/v1` and the like.
    pub is_resource: bool,
    /// Path without the query.
    pub path: String,
    /// The API verb, such as `list` or `deletecollection`; for non-resource paths, the lower-case method.
    pub verb: String,
    /// `api` or `apis`.
    pub prefix: String,
    /// Empty for the core group.
    pub group: String,
    pub version: String,
    /// Empty for cluster-scoped resources and all namespaces.
    pub namespace: String,
    pub resource: String,
    pub subresource: String,
    /// Empty for collections.
    pub name: String,
    /// The one name that the field selector of a list or watch requires. Only authorization uses it.
    pub selected_name: Option<String>,
    /// Whether the path continues after the subresource.
    pub has_subpath: bool,
}

/// After `/namespaces/NAME`, these are subresources instead of namespaced resources.
const NAMESPACE_SUBRESOURCES: [&str; 2] = ["status", "finalize"];

impl RequestInfo {
    pub fn parse(method: &str, path: &str, query: &Query) -> RequestInfo {
        let mut info =
            RequestInfo { path: path.to_owned(), verb: method.to_lowercase(), ..RequestInfo::default() };
        let decoded = unescape(path, false).unwrap_or_else(|| path.to_owned());
        let segments: Vec<String> = decoded.trim_matches('/').split('/').map(str::to_owned).collect();
        let mut parts = segments.as_slice();
        if parts.len() < 3 || !["api", "apis"].contains(&parts[0].as_str()) {
            return info;
        }
        info.prefix = parts[0].clone();
        parts = &parts[1..];
        if info.prefix == "apis" {
            if parts.len() < 3 {
                return info;
            }
            info.group = parts[0].clone();
            parts = &parts[1..];
        }
        info.is_resource = true;
        info.version = parts[0].clone();
        parts = &parts[1..];
        if ["proxy", "watch"].contains(&parts[0].as_str()) {
            if parts.len() < 2 {
                info.is_resource = false;
                return info;
            }
            info.verb = parts[0].clone();
            parts = &parts[1..];
        } else {
            info.verb = match method {
                "POST" => "create",
                "GET" | "HEAD" => "get",
                "PUT" => "update",
                "PATCH" => "patch",
                "DELETE" => "delete",
                _ => "",
            }
            .to_owned();
        }
        if parts[0] == "namespaces" && parts.len() > 1 {
            info.namespace = parts[1].clone();
            if parts.len() > 2 && !NAMESPACE_SUBRESOURCES.contains(&parts[2].as_str()) {
                parts = &parts[2..];
            }
        }
        info.resource = parts[0].clone();
        if let Some(name) = parts.get(1) {
            info.name = name.clone();
        }
        if let Some(sub) = parts.get(2) {
            info.subresource = sub.clone();
        }
        info.has_subpath = parts.len() > 3;
        if info.resource == "namespaces" {
            info.namespace.clone_from(&info.name);
        }
        if info.name.is_empty() && info.verb == "get" {
            info.verb = if query.flag("watch") { "watch" } else { "list" }.to_owned();
            info.selected_name = selected_name(query);
        }
        if info.name.is_empty() && info.verb == "delete" {
            info.verb = "deletecollection".to_owned();
        }
        info
    }

    /// Returns whether the request is exempt from the request timeout.
    pub fn long_running(&self) -> bool {
        ["watch", "proxy"].contains(&self.verb.as_str())
            || ["attach", "exec", "proxy", "log", "portforward"].contains(&self.subresource.as_str())
    }

    /// Returns the API version, such as `apps/v1` or `v1`.
    pub fn group_version(&self) -> String {
        if self.group.is_empty() { self.version.clone() } else { format!("{}/{}", self.group, self.version) }
    }
}

/// Returns the name that valid list options select, if an object could have it.
fn selected_name(query: &Query) -> Option<String> {
    let selectors = ListQuery::decode(query).ok()?.selectors;
    let name = selectors.exact_match("metadata.name")?;
    is_path_segment_name(name).is_empty().then(|| name.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(method: &str, target: &str) -> RequestInfo {
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        RequestInfo::parse(method, path, &Query::parse(query))
    }

    #[test]
    fn verbs() {
        for (method, target, verb, ns, resource, sub, name) in [
            ("GET", "/api/v1/pods", "list", "", "pods", "", ""),
            ("GET", "/api/v1/namespaces/demo/pods?watch=true", "watch", "demo", "pods", "", ""),
            ("GET", "/api/v1/namespaces/demo/pods?watch=0", "list", "demo", "pods", "", ""),
            ("GET", "/api/v1/namespaces/demo/pods/x?watch=1", "get", "demo", "pods", "", "x"),
            ("GET", "/api/v1/watch/namespaces/demo/pods", "watch", "demo", "pods", "", ""),
            ("GET", "/api/v1/namespaces/demo", "get", "demo", "namespaces", "", "demo"),
            ("PUT", "/api/v1/namespaces/demo/finalize", "update", "demo", "namespaces", "finalize", "demo"),
            ("GET", "/api/v1/namespaces", "list", "", "namespaces", "", ""),
            ("POST", "/apis/apps/v1/namespaces/demo/deployments", "create", "demo", "deployments", "", ""),
            (
                "PATCH",
                "/apis/apps/v1/namespaces/demo/deployments/x/scale",
                "patch",
                "demo",
                "deployments",
                "scale",
                "x",
            ),
            ("DELETE", "/api/v1/namespaces/demo/pods", "deletecollection", "demo", "pods", "", ""),
            ("DELETE", "/api/v1/nodes/n1", "delete", "", "nodes", "", "n1"),
        ] {
            let i = parse(method, target);
            assert!(i.is_resource, "{target}");
            assert_eq!(
                (
                    i.verb.as_str(),
                    i.namespace.as_str(),
                    i.resource.as_str(),
                    i.subresource.as_str(),
                    i.name.as_str()
                ),
                (verb, ns, resource, sub, name),
                "{method} {target}"
            );
        }
    }

    #[test]
    fn non_resource_paths() {
        for target in
            ["/", "/healthz", "/api", "/api/v1", "/apis", "/apis/apps", "/apis/apps/v1", "/openapi/v3"]
        {
            let i = parse("GET", target);
            assert!(!i.is_resource, "{target}");
            assert_eq!(i.verb, "get");
        }
    }
}
