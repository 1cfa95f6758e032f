//! Finds the Pods for `logs` and `exec`.

use crate::errors::done;
use crate::resource::builder::Builder;
use crate::{Call, ExitError};

/// Returns the URL paths of the Pod `name`, which may be `pod/NAME`, or else of those that `--selector` matches.
///
/// # Errors
/// The Pod does not exist or is not a mirror Pod.
pub(super) async fn mirror_pods(call: &Call, name: Option<&String>) -> Result<Vec<String>, ExitError> {
    let kind = name.is_none_or(|name| !name.contains('/')).then(|| "pods".to_owned());
    let args = kind.into_iter().chain(name.cloned()).collect();
    let selector = call.flags.get("selector").map(str::to_owned);
    let found = match (Builder { args, selector, ..Builder::default() }).find(call).await {
        Ok(found) => found.infos,
        Err(errors) => return done(errors).map(|_| Vec::new()),
    };
    let mut paths = Vec::new();
    for info in call.objects(found, true).await {
        let info = info?;
        if info
            .object
            .at("metadata.annotations")
            .and_then(|all| all.get("kubernetes.io/config.mirror"))
            .is_none()
        {
            let command = call.command.path();
            return Err(call
                .not_modelled(format!(
                    "{command} for {} (only the static Pods in kube-system run a program)",
                    info.name
                ))
                .into());
        }
        paths.push(format!("/api/v1/namespaces/{}/pods/{}", info.namespace, info.name));
    }
    Ok(paths)
}
