//! `kubectl create job`.

use super::generator::{finish, flags, object, value};
use crate::errors::done;
use crate::resource::builder::Builder;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::Flag;

pub(crate) const JOB: &[Flag] = flags!(value("from"), value("image"));

/// Returns the container command: all arguments after the name.
pub(super) fn command(call: &Call) -> Vec<Json> {
    call.flags.args.iter().skip(1).map(Json::from).collect()
}

pub(super) fn container(name: &str, image: &str) -> Json {
    let mut c = Json::obj();
    c.set_at("name", name);
    c.set_at("image", image);
    c.set_at("resources", Json::obj());
    c
}

/// `kubectl create job`
pub(crate) async fn job(call: &Call) -> RunResult {
    let name = call.name_argument()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    let (image, from) = (get("image"), get("from"));
    if image.is_empty() == from.is_empty() {
        return Err(ExitError::error("either --image or --from must be specified"));
    }
    let command = command(call);
    if !command.is_empty() && !from.is_empty() {
        return Err(ExitError::error("cannot specify --from and command"));
    }
    let mut o = object("batch/v1", "Job", name);
    if from.is_empty() {
        let mut c = container(name, image);
        if !command.is_empty() {
            c.set_at("command", command);
        }
        o.set_at("spec.template.metadata", Json::obj());
        o.set_at("spec.template.spec.containers", vec![c]);
        o.set_at("spec.template.spec.restartPolicy", "Never");
        o.set_at("status", Json::obj());
        return finish(call, o, "failed to create job: ").await;
    }
    let builder = Builder { args: vec![from.to_owned()], ..Builder::default() };
    let found = match builder.find(call).await {
        Ok(f) => f,
        Err(errors) => return done(errors),
    };
    let Some(info) = call.objects(found.infos, true).await.into_iter().next() else {
        return Err(ExitError::error("from must be an existing cronjob"));
    };
    let cron = info?.object;
    if cron.str_at("kind") != "CronJob" {
        return Err(ExitError::error(format!("unknown object type *v1.{}", cron.str_at("kind"))));
    }
    let template = cron.at("spec.jobTemplate").cloned().unwrap_or_default();
    let mut annotations = template.at("metadata.annotations").cloned().unwrap_or_else(Json::obj);
    if let Some(a) = annotations.as_obj_mut() {
        a.entry("cronjob.kubernetes.io/instantiate".into()).or_insert_with(|| "manual".into());
    }
    o.set_at("metadata.annotations", annotations);
    if let Some(l) = template.at("metadata.labels") {
        o.set_at("metadata.labels", l.clone());
    }
    let mut owner = Json::obj();
    owner.set_at("apiVersion", "batch/v1");
    owner.set_at("kind", "CronJob");
    owner.set_at("name", cron.str_at("metadata.name"));
    owner.set_at("uid", cron.str_at("metadata.uid"));
    owner.set_at("controller", true);
    o.set_at("metadata.ownerReferences", vec![owner]);
    o.set_at("spec", template.get("spec").cloned().unwrap_or_else(Json::obj));
    o.set_at("status", Json::obj());
    finish(call, o, "failed to create job: ").await
}
