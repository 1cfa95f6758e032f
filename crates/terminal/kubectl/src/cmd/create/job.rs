//! `kubectl create` of deployments, jobs and cron jobs.

use super::super::builder::Builder;
use super::super::errors::{Problem, done};
use super::super::flags::{Spec, Takes};
use super::super::{Call, Done, Fail};
use super::{CREATE, finish, flags, object, value};
use apimachinery::json::Json;

pub(crate) const DEPLOYMENT: &[Spec] =
    flags!(value("image"), ("port", ' ', Takes::Int), ("replicas", 'r', Takes::Int));
pub(crate) const JOB: &[Spec] = flags!(value("from"), value("image"));
pub(crate) const CRONJOB: &[Spec] = flags!(value("image"), value("restart"), value("schedule"));

/// The words after `--`, or all after the name.
fn command(call: &Call) -> Vec<Json> {
    call.flags.args.iter().skip(1).map(Json::from).collect()
}

fn container(name: &str, image: &str) -> Json {
    let mut c = Json::obj();
    c.set_at("name", name);
    c.set_at("image", image);
    c.set_at("resources", Json::obj());
    c
}

/// `kubectl create deployment`
pub(crate) async fn deployment(call: &Call) -> Done {
    call.required(&["image"])?;
    let name = call.name_argument()?;
    let (images, command) = (call.comma_list("image"), command(call));
    if images.len() > 1 && !command.is_empty() {
        return Err(Fail::error("cannot specify multiple --image options and command"));
    }
    let labels = || Json::from_iter([("app", Json::from(name))]);
    let mut containers = Vec::new();
    for (i, image) in images.iter().enumerate() {
        // The image's last part, without tag and digest.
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

/// `kubectl create job`
pub(crate) async fn job(call: &Call) -> Done {
    let name = call.name_argument()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    let (image, from) = (get("image"), get("from"));
    if image.is_empty() == from.is_empty() {
        return Err(Fail::error("either --image or --from must be specified"));
    }
    let command = command(call);
    if !command.is_empty() && !from.is_empty() {
        return Err(Fail::error("cannot specify --from and command"));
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
        return Err(Fail::error("from must be an existing cronjob"));
    };
    let cron = info?.object;
    if cron.str_at("kind") != "CronJob" {
        return Err(Fail::error(format!("unknown object type *v1.{}", cron.str_at("kind"))));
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

/// `kubectl create cronjob`
pub(crate) async fn cronjob(call: &Call) -> Done {
    call.required(&["image", "schedule"])?;
    let name = call.name_argument()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    if get("image").is_empty() {
        return Err(Problem::text("--image must be specified").into());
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
