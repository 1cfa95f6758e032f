//! Names a request in a list.

use protocol::query::TracedRequest;

/// Names a request, such as `POST pods · replicaset-controller · 201`.
pub fn title(r: &TracedRequest) -> String {
    let status = r.outcome.as_ref().map(|o| if o.code == 0 { o.reason.clone() } else { o.code.to_string() });
    let status = status.filter(|status| !status.is_empty()).map(|status| format!(" · {status}"));
    format!("{} {} · {}{}", r.verb, resource_and_name(&r.target), r.sender, status.unwrap_or_default())
}

/// Removes the API group, the namespace and the query from a request target.
fn resource_and_name(target: &str) -> &str {
    let path = target.split('?').next().unwrap_or(target);
    let slashes: Vec<usize> = path.match_indices('/').map(|(i, _)| i).collect();
    let group = match path {
        p if p.starts_with("/api/") => 2,
        p if p.starts_with("/apis/") => 3,
        _ => return path,
    };
    let Some(&at) = slashes.get(group) else { return path };
    // These are subresources of a namespace, not resources in it.
    let own = ["/status", "/finalize"].iter().any(|part| path.ends_with(part)) && slashes.len() == group + 3;
    match slashes.get(group + 2) {
        Some(&inner) if path[at..].starts_with("/namespaces/") && !own => &path[inner + 1..],
        _ => &path[at + 1..],
    }
}

#[cfg(test)]
mod tests {
    use super::resource_and_name as name;

    #[test]
    fn a_target_is_shortened() {
        assert_eq!(name("/api/v1/namespaces/default/pods/dnsutils/status"), "pods/dnsutils/status");
        assert_eq!(name("/apis/apps/v1/namespaces/default/deployments?limit=1"), "deployments");
        assert_eq!(name("/api/v1/nodes/node-1"), "nodes/node-1");
        assert_eq!(name("/api/v1/namespaces/default"), "namespaces/default");
        assert_eq!(name("/api/v1/namespaces/default/status"), "namespaces/default/status");
        assert_eq!(name("/test/a b"), "/test/a b");
    }
}
