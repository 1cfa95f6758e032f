//! `kubectl create cronjob`.

use super::generator::{finish, flags, object, value};
use super::job::{command, container};
use crate::errors::KubectlError;
use crate::{Call, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::Flag;

pub(crate) const CRONJOB: &[Flag] = flags!(value("image"), value("restart"), value("schedule"));

pub(crate) async fn cronjob(call: &Call) -> RunResult {
    call.required(&["image", "schedule"])?;
    let name = call.name_argument()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    if get("image").is_empty() {
        return Err(KubectlError::text("--image must be specified").into());
    }
    let mut c = container(name, get("image"));
    let command = command(call);
    if !command.is_empty() {
        c.set_at("command", command);
    }
    let restart = if get("restart").is_empty() { "OnFailure" } else { get("restart") };
    let job = "spec.jobTemplate";
    let mut o = object("batch/v1", "CronJob", name);
    o.set_at("spec.schedule", get("schedule"));
    o.set_at(&format!("{job}.metadata.name"), name);
    o.set_at(&format!("{job}.spec.template.metadata"), Json::obj());
    o.set_at(&format!("{job}.spec.template.spec.containers"), vec![c]);
    o.set_at(&format!("{job}.spec.template.spec.restartPolicy"), restart);
    o.set_at("status", Json::obj());
    finish(call, o, "failed to create cronjob: ").await
}
