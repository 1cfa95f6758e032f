//! `kubectl create rolebinding`.

use super::generator::{finish, flags, object, value};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::Flag;

pub(crate) const ROLEBINDING: &[Flag] =
    flags!(value("clusterrole"), value("group"), value("role"), value("serviceaccount"), value("user"));
pub(crate) const CLUSTERROLEBINDING: &[Flag] =
    flags!(value("clusterrole"), value("group"), value("serviceaccount"), value("user"));

async fn binding(call: &Call, kind: &str, failed: &str) -> RunResult {
    let name = call.name_argument()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    let (cluster, role) = (get("clusterrole"), get("role"));
    if kind == "RoleBinding" && cluster.is_empty() == role.is_empty() {
        return Err(ExitError::error("exactly one of clusterrole or role must be specified"));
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
            return Err(ExitError::error("serviceaccount must be <namespace>:<name>"));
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
pub(crate) async fn rolebinding(call: &Call) -> RunResult {
    binding(call, "RoleBinding", "failed to create rolebinding: ").await
}

/// `kubectl create clusterrolebinding`
pub(crate) async fn clusterrolebinding(call: &Call) -> RunResult {
    call.required(&["clusterrole"])?;
    binding(call, "ClusterRoleBinding", "failed to create clusterrolebinding: ").await
}
