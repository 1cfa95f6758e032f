//! `kubectl set image`.

use super::{NO_RESOURCE, Setting, containers, pod_spec, split_pairs};
use crate::errors::{KubectlError, done};
use crate::options::pairs;
use crate::{Call, RunResult};
use gocompat::strconv::quote;

pub(crate) async fn image(call: &Call) -> RunResult {
    let (resources, given) = split_pairs(&call.flags.args, "image")?;
    let (images, _) = pairs(&given, "image", false)?;
    let setting = Setting::of(call, &resources).await?;
    let mut errors = Vec::new();
    if call.flags.on("all") && call.flags.get("selector").is_some_and(|s| !s.is_empty()) {
        errors.push(KubectlError::text("cannot set --all and --selector at the same time"));
    }
    if resources.is_empty() && call.flags.get("filename").is_none() {
        errors.push(KubectlError::text(NO_RESOURCE));
    }
    if images.is_empty() {
        errors.push(KubectlError::text("at least one image update is required"));
    } else if images.len() > 1 && images.iter().any(|i| i.0 == "*") {
        errors.push(KubectlError::text(
            "all containers are already specified by *, but saw more than one container_name=container_image pairs",
        ));
    }
    if errors.is_empty() {
        setting.check()?;
    } else {
        return done(errors);
    }
    let failed = "failed to patch image update to pod template: ";
    setting
        .run("image updated", failed, Vec::new(), |o, errors| {
            let spec = pod_spec(o)?;
            for (name, image) in &images {
                let mut found = false;
                for c in containers(spec, "*") {
                    if name == "*" || c.str_at("name") == name {
                        c.set_at("image", image.as_str());
                        found = true;
                    }
                }
                if !found {
                    let text = format!("error: unable to find container named {}", quote(name));
                    errors.push(KubectlError::text(text));
                }
            }
            Ok(true)
        })
        .await
}
