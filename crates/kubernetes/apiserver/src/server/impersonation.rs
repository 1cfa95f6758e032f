//! The impersonation filter (`kubectl --as`).

use crate::authentication::User;
use crate::authorization::{self, Action};
use crate::endpoints::Call;
use apimachinery::errors::ApiError;
use gocompat::strconv::quote;

/// Replaces the request's user with the one in the `Impersonate-*` headers, if that is authorized.
pub(super) async fn impersonate(call: &mut Call) -> Result<(), ApiError> {
    let groups: Vec<String> = call
        .req
        .headers
        .iter()
        .filter(|(n, _)| n.eq_ignore_ascii_case("impersonate-group"))
        .map(|(_, v)| v.clone())
        .collect();
    let uid = call.req.header("impersonate-uid").unwrap_or_default();
    let Some(name) = call.req.header("impersonate-user").map(str::to_owned) else {
        if groups.is_empty() && uid.is_empty() {
            return Ok(());
        }
        // Upstream prints its Go struct.
        let quoted: Vec<String> = groups.iter().map(|g| quote(g)).collect();
        let groups = if groups.is_empty() {
            "[]string(nil)".into()
        } else {
            format!("[]string{{{}}}", quoted.join(", "))
        };
        return Err(ApiError::bad_request(format!(
            "requested &user.DefaultInfo{{Name:\"\", UID:{}, Groups:{groups}, Extra:map[string][]string(nil)}} without \
             impersonating a user name",
            quote(uid)
        )));
    };
    let account = name.strip_prefix("system:serviceaccount:").and_then(|n| n.split_once(':'));
    let identity = match account {
        Some((namespace, account)) => ("serviceaccounts", namespace, account),
        None => ("users", "", name.as_str()),
    };
    for (resource, namespace, name) in
        std::iter::once(identity).chain(groups.iter().map(|g| ("groups", "", g.as_str())))
    {
        let action = Action {
            verb: "impersonate".into(),
            resource: resource.into(),
            namespace: namespace.into(),
            name: name.into(),
            ..Action::default()
        };
        let decision = call.deps.authorizer.authorize(&call.user, &action).await;
        if !decision.allowed {
            return Err(authorization::forbidden(&call.user, &action, &decision.reason));
        }
    }
    let groups = match account {
        Some((namespace, _)) if groups.is_empty() => {
            vec!["system:serviceaccounts".to_owned(), format!("system:serviceaccounts:{namespace}")]
        }
        _ => groups,
    };
    let mut user = User { name, groups, ..User::default() };
    if user.name != "system:anonymous" && !user.groups.iter().any(|g| g == "system:authenticated") {
        user.groups.push("system:authenticated".into());
    }
    call.user = user;
    Ok(())
}
