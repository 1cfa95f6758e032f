//! `kubectl set subject`.

use super::{Setting, flags};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};

pub(crate) const SUBJECT: &[Flag] = flags!(
    ("group", ' ', FlagType::String),
    ("serviceaccount", ' ', FlagType::String),
    ("user", ' ', FlagType::String),
);

pub(crate) async fn subject(call: &Call) -> RunResult {
    let setting = Setting::of(call, &call.flags.args).await?;
    setting.check()?;
    let sorted = |flag: &str| {
        let mut all: Vec<String> = call.flags.all(flag).into_iter().map(str::to_owned).collect();
        all.sort();
        all.dedup();
        all
    };
    let mut subjects = Vec::new();
    for (flag, kind) in [("user", "User"), ("group", "Group")] {
        for name in sorted(flag) {
            let mut s = Json::obj();
            s.set_at("kind", kind);
            s.set_at("apiGroup", "rbac.authorization.k8s.io");
            s.set_at("name", name);
            subjects.push(s);
        }
    }
    for account in sorted("serviceaccount") {
        let [ns, name] = account.split(':').collect::<Vec<_>>()[..] else {
            return Err(ExitError::error("serviceaccount must be <namespace>:<name>"));
        };
        if name.is_empty() {
            return Err(ExitError::error("serviceaccount must be <namespace>:<name>"));
        }
        if ns.is_empty() && setting.infos.iter().any(|i| i.object.str_at("kind") == "ClusterRoleBinding") {
            return Err(ExitError::error(
                "serviceaccount must be <namespace>:<name>, namespace must be specified",
            ));
        }
        let mut s = Json::obj();
        s.set_at("kind", "ServiceAccount");
        s.set_at("namespace", if ns.is_empty() { call.namespace.as_str() } else { ns });
        s.set_at("name", name);
        subjects.push(s);
    }
    if subjects.is_empty() {
        return Err(ExitError::error("you must specify at least one value of user, group or serviceaccount"));
    }
    setting
        .run("subjects updated", "failed to patch subjects to rolebinding: ", Vec::new(), |o, _| {
            if !matches!(o.str_at("kind"), "RoleBinding" | "ClusterRoleBinding") {
                return Err("setting subjects is only supported for RoleBinding/ClusterRoleBinding".into());
            }
            let mut all = o.items_at("subjects").to_vec();
            let before = all.len();
            all.extend(subjects.iter().filter(|s| !o.items_at("subjects").contains(s)).cloned());
            let changed = all.len() > before;
            o.set_at("subjects", all);
            Ok(changed)
        })
        .await
}
