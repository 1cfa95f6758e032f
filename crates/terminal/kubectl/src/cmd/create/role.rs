//! `kubectl create` of roles, their bindings, and tokens.

use super::super::errors::Problem;
use super::super::flags::{Spec, Takes};
use super::super::form::Form;
use super::super::{Call, Done, Fail};
use super::{CREATE, finish, flags, object, value};
use apimachinery::catalog;
use apimachinery::json::{Json, go_quote};
use wire::http::Request;

pub(crate) const ROLE: &[Spec] = flags!(value("resource"), value("resource-name"), value("verb"));
pub(crate) const CLUSTERROLE: &[Spec] = flags!(
    value("aggregation-rule"),
    value("non-resource-url"),
    value("resource"),
    value("resource-name"),
    value("verb"),
);
pub(crate) const ROLEBINDING: &[Spec] =
    flags!(value("clusterrole"), value("group"), value("role"), value("serviceaccount"), value("user"));
pub(crate) const CLUSTERROLEBINDING: &[Spec] =
    flags!(value("clusterrole"), value("group"), value("serviceaccount"), value("user"));
pub(crate) const TOKEN: &[Spec] = &[
    ("audience", ' ', Takes::Value),
    ("bound-object-kind", ' ', Takes::Value),
    ("bound-object-name", ' ', Takes::Value),
    ("bound-object-uid", ' ', Takes::Value),
    ("duration", ' ', Takes::Duration),
    ("output", 'o', Takes::Value),
];

const VERBS: [&str; 14] = [
    "*",
    "get",
    "delete",
    "list",
    "create",
    "update",
    "patch",
    "watch",
    "proxy",
    "deletecollection",
    "use",
    "bind",
    "escalate",
    "impersonate",
];

fn unique(list: Vec<String>) -> Vec<String> {
    let mut out = Vec::new();
    for l in list {
        if !out.contains(&l) {
            out.push(l);
        }
    }
    out
}

/// One rule for each API group that the resources belong to.
async fn rules(call: &Call, verbs: &[String]) -> Result<Vec<Json>, Problem> {
    let names = unique(call.flags.all("resource-name").into_iter().map(str::to_owned).collect());
    let list = |l: &[String]| l.iter().map(Json::from).collect::<Vec<_>>();
    let mut groups: std::collections::BTreeMap<String, Vec<String>> = std::collections::BTreeMap::new();
    for r in call.comma_list("resource") {
        let (head, sub) = r.split_once('/').map_or((r.as_str(), ""), |(h, s)| (h, s));
        let (resource, group) = head.split_once('.').unwrap_or((head, ""));
        if resource.is_empty() {
            return Err(Problem::text("resource must be specified if apiGroup/subresource specified"));
        }
        let (mut group, mut resource) = (group.to_owned(), resource.to_owned());
        if resource != "*" {
            let found = call.map_word(head).await;
            match found {
                Ok(r) => (group, resource) = (r.group, r.resource),
                Err(p @ (Problem::Closed(_) | Problem::Url { .. })) => return Err(p),
                Err(_) if catalog::lookup(head).is_none() => {
                    let tail = if group.is_empty() {
                        String::new()
                    } else {
                        format!(" in group {}", go_quote(&group))
                    };
                    return Err(Problem::Raw(format!(
                        "the server doesn't have a resource type {}{tail}",
                        go_quote(&resource)
                    )));
                }
                Err(p) => return Err(p),
            }
        }
        if !sub.is_empty() {
            resource = format!("{resource}/{sub}");
        }
        let g = groups.entry(group).or_default();
        if !g.contains(&resource) {
            g.push(resource);
        }
    }
    Ok(groups
        .into_iter()
        .map(|(group, resources)| {
            let mut rule = Json::obj();
            rule.set_at("apiGroups", vec![Json::from(group)]);
            if !names.is_empty() {
                rule.set_at("resourceNames", list(&names));
            }
            rule.set_at("resources", list(&resources));
            rule.set_at("verbs", list(verbs));
            rule
        })
        .collect())
}

fn verbs(call: &Call) -> Vec<String> {
    let verbs = unique(call.comma_list("verb"));
    if verbs.iter().any(|v| v == "*") { vec!["*".into()] } else { verbs }
}

async fn warn(call: &Call, verbs: &[String]) -> Result<(), Fail> {
    for v in verbs.iter().filter(|v| !VERBS.contains(&v.as_str())) {
        call.note(format!("Warning: '{v}' is not a standard resource verb")).await?;
    }
    Ok(())
}

/// `kubectl create role`
pub(crate) async fn role(call: &Call) -> Done {
    let name = call.name_argument()?;
    let verbs = verbs(call);
    if verbs.is_empty() {
        return Err(Fail::error("at least one verb must be specified"));
    }
    warn(call, &verbs).await?;
    if call.comma_list("resource").is_empty() {
        return Err(Fail::error("at least one resource must be specified"));
    }
    let mut o = object("rbac.authorization.k8s.io/v1", "Role", name);
    o.set_at("rules", rules(call, &verbs).await?);
    finish(call, o, "").await
}

/// `kubectl create clusterrole`
pub(crate) async fn clusterrole(call: &Call) -> Done {
    let name = call.name_argument()?;
    let (verbs, urls) = (verbs(call), call.comma_list("non-resource-url"));
    let resources = call.comma_list("resource");
    let mut o = object("rbac.authorization.k8s.io/v1", "ClusterRole", name);
    if let Some(text) = call.flags.get("aggregation-rule").filter(|a| !a.is_empty()) {
        if !verbs.is_empty()
            || !urls.is_empty()
            || !resources.is_empty()
            || call.flags.get("resource-name").is_some()
        {
            return Err(Fail::error(
                "aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames",
            ));
        }
        let mut labels = Json::obj();
        for pair in text.split(',') {
            let Some((k, v)) = pair.split_once('=') else {
                return Err(Fail::error(format!("malformed pair, expect string=string: {pair}")));
            };
            if let Some(m) = labels.as_obj_mut() {
                m.insert(k.to_owned(), v.into());
            }
        }
        let mut selector = Json::obj();
        selector.set_at("matchLabels", labels);
        o.set_at("aggregationRule.clusterRoleSelectors", vec![selector]);
        o.set_at("rules", Json::Null);
        return finish(call, o, "").await;
    }
    if verbs.is_empty() {
        return Err(Fail::error("at least one verb must be specified"));
    }
    if resources.is_empty() && urls.is_empty() {
        return Err(Fail::error("one of resource or nonResourceURL must be specified"));
    }
    if !resources.is_empty() {
        warn(call, &verbs).await?;
    }
    for u in &urls {
        let known = ["*", "get", "post", "put", "delete", "patch", "head", "options"];
        if let Some(v) = verbs.iter().find(|v| !known.contains(&v.as_str())) {
            return Err(Fail::error(format!("invalid verb: '{v}' for nonResourceURL")));
        }
        if u != "*" && !u.starts_with('/') {
            return Err(Fail::error("nonResourceURL should start with /"));
        }
        if u != "*" && u[..u.len() - 1].contains('*') {
            return Err(Fail::error("nonResourceURL only supports wildcard matches when '*' is at the end"));
        }
    }
    let mut all = rules(call, &verbs).await?;
    if !urls.is_empty() {
        let mut rule = Json::obj();
        rule.set_at("nonResourceURLs", urls.iter().map(Json::from).collect::<Vec<_>>());
        rule.set_at("verbs", verbs.iter().map(Json::from).collect::<Vec<_>>());
        all.push(rule);
    }
    o.set_at("rules", all);
    finish(call, o, "").await
}

async fn binding(call: &Call, kind: &str, failed: &str) -> Done {
    let name = call.name_argument()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    let (cluster, role) = (get("clusterrole"), get("role"));
    if kind == "RoleBinding" && cluster.is_empty() == role.is_empty() {
        return Err(Fail::error("exactly one of clusterrole or role must be specified"));
    }
    let api = "rbac.authorization.k8s.io";
    let mut o = object(&format!("{api}/v1"), kind, name);
    o.set_at("roleRef.apiGroup", api);
    o.set_at("roleRef.kind", if role.is_empty() { "ClusterRole" } else { "Role" });
    o.set_at("roleRef.name", if role.is_empty() { cluster } else { role });
    let mut subjects = Vec::new();
    for (flag, kind) in [("user", "User"), ("group", "Group")] {
        for s in call.flags.all(flag) {
            let mut subject = Json::obj();
            subject.set_at("kind", kind);
            subject.set_at("apiGroup", api);
            subject.set_at("name", s);
            subjects.push(subject);
        }
    }
    for s in call.flags.all("serviceaccount") {
        let parts: Vec<&str> = s.split(':').collect();
        let [ns, n] = parts.as_slice() else {
            return Err(Fail::error("serviceaccount must be <namespace>:<name>"));
        };
        let mut subject = Json::obj();
        subject.set_at("kind", "ServiceAccount");
        subject.set_at("name", *n);
        subject.set_at("namespace", *ns);
        subjects.push(subject);
    }
    if !subjects.is_empty() {
        o.set_at("subjects", subjects);
    }
    finish(call, o, failed).await
}

/// `kubectl create rolebinding`
pub(crate) async fn rolebinding(call: &Call) -> Done {
    binding(call, "RoleBinding", "failed to create rolebinding: ").await
}

/// `kubectl create clusterrolebinding`
pub(crate) async fn clusterrolebinding(call: &Call) -> Done {
    call.required(&["clusterrole"])?;
    binding(call, "ClusterRoleBinding", "failed to create clusterrolebinding: ").await
}

/// `kubectl create token`
pub(crate) async fn token(call: &Call) -> Done {
    let name = call.name_argument()?;
    let mut o = Json::obj();
    o.set_at("apiVersion", "authentication.k8s.io/v1");
    o.set_at("kind", "TokenRequest");
    o.set_at("metadata", Json::obj());
    let audiences: Vec<Json> = call.flags.all("audience").into_iter().map(Json::from).collect();
    if audiences.iter().any(|a| a.as_str() == Some("")) {
        return Err(Fail::error("--audience must not be an empty string"));
    }
    o.set_at("spec.audiences", if audiences.is_empty() { Json::Null } else { audiences.into() });
    if let Some(d) = call.flags.get("duration").and_then(|d| apimachinery::time::parse_duration(d).ok()) {
        if d < 0 {
            return Err(Fail::error("--duration must be greater than or equal to 0"));
        }
        if d % 1_000_000_000 != 0 {
            return Err(Fail::error("--duration cannot be expressed in units less than seconds"));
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
            return Err(Fail::error(
                "--bound-object-name can only be set if --bound-object-kind is provided",
            ));
        }
        [None, None, Some(_)] => {
            return Err(Fail::error("--bound-object-uid can only be set if --bound-object-kind is provided"));
        }
        [Some(kind), ..] if !["Node", "Pod", "Secret"].contains(&kind) => {
            return Err(Fail::error("supported --bound-object-kind values are Node, Pod, Secret"));
        }
        [Some(_), None, _] => {
            return Err(Fail::error("--bound-object-name is required if --bound-object-kind is provided"));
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
    let ns = super::super::resources::escape(&call.namespace);
    let name = super::super::resources::escape(name);
    let to = format!("/api/v1/namespaces/{ns}/serviceaccounts/{name}/token");
    let req = Request::new("POST", to)
        .with_header("Accept", "application/json")
        .with_header("Content-Type", "application/json")
        .with_body(o.to_vec());
    match call.http.call(req, "", None).await {
        Ok(answer) => {
            let token = answer.str_at("status.token");
            if token.is_empty() {
                return Err(Fail::error("failed to create token: no token in server response"));
            }
            match Form::parse(call.flags.get("output").unwrap_or(""))? {
                Some(form) => call.cmd.out(form.try_text(&answer, &format!("tokenrequest/{name}"))?).await?,
                None => call.line(token).await?,
            }
            Ok(0)
        }
        Err(p @ Problem::Closed(_)) => Err(p.into()),
        Err(p) => Err(Fail::error(format!("failed to create token: {}", p.message()))),
    }
}
