//! `kubectl create deployment`.

use super::generator::{finish, flags, object, value};
use super::job::{command, container};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};

pub(crate) const DEPLOYMENT: &[Flag] =
    flags!(value("image"), ("port", ' ', FlagType::Int), ("replicas", 'r', FlagType::Int));

pub(crate) async fn deployment(call: &Call) -> RunResult {
    call.required(&["image"])?;
    let name = call.name_argument()?;
    let (images, command) = (call.comma_list("image"), command(call));
    if images.len() > 1 && !command.is_empty() {
        return Err(ExitError::error("cannot specify multiple --image options and command"));
    }
    let labels = || Json::from_iter([("app", Json::from(name))]);
    let mut containers = Vec::new();
    for (i, image) in images.iter().enumerate() {
        // Use the image's base name, without tag or digest.
        let base = image.rsplit('/').next().unwrap_or(image);
        let base = base.split(['@', ':']).next().unwrap_or(base);
        let mut c = container(&base.to_lowercase().replace('_', "-"), image);
        if i == 0 && !command.is_empty() {
            c.set_at("command", command.clone());
        }
        if let Some(port) = call.flags.int("port").filter(|p| *p >= 0 && i == 0) {
            let port = Json::from_iter([("containerPort", Json::from(port))]);
            c.set_at("ports", vec![port]);
        }
        containers.push(c);
    }
    let mut o = object("apps/v1", "Deployment", name);
    o.set_at("metadata.labels", labels());
    o.set_at("spec.replicas", call.flags.int("replicas").unwrap_or(1));
    o.set_at("spec.selector.matchLabels", labels());
    o.set_at("spec.template.metadata.labels", labels());
    o.set_at("spec.template.spec.containers", containers);
    o.set_at("spec.strategy", Json::obj());
    o.set_at("status", Json::obj());
    finish(call, o, "failed to create deployment: ").await
}
