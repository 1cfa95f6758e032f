//! The ServiceAccount plugin: defaults a Pod's ServiceAccount and mounts its token.

use super::Attributes;
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::types::corev1::{
    ConfigMapProjection, Container, DownwardAPIProjection, DownwardAPIVolumeFile, KeyToPath,
    ObjectFieldSelector, Pod, PodSpec, ProjectedVolumeSource, ServiceAccount, ServiceAccountTokenProjection,
    Volume, VolumeMount, VolumeProjection,
};
use sim::Ctx;
use std::time::Duration;
use storage::{Env, Object};

const MOUNT_PATH: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
const MIRROR: &str = "kubernetes.io/config.mirror";

pub(super) async fn mutate(
    env: &Env,
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: &mut Object,
) -> Result<(), ApiError> {
    let Some(pod) = obj.downcast_mut::<Pod>().filter(|_| a.creates_object()) else { return Ok(()) };
    if pod.annotation(MIRROR).is_some() {
        return Ok(());
    }
    let spec = pod.spec_mut();
    if spec.service_account_name().is_empty() {
        spec.set_service_account_name("default");
    }
    let name = spec.service_account_name().to_owned();
    spec.set_service_account(&name);
    let account = account(env, lister, ctx, a, &name).await?;
    if spec.image_pull_secrets().is_empty() {
        spec.image_pull_secrets_mut().extend(account.image_pull_secrets());
    }
    if spec.automount_service_account_token().or(account.automount_service_account_token()).unwrap_or(true) {
        mount_token(env, spec);
    }
    Ok(())
}

async fn account(
    env: &Env,
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    a: &Attributes,
    name: &str,
) -> Result<ServiceAccount, ApiError> {
    // In a new namespace, the controller may not have created `default` yet.
    let attempts = if name == "default" { 10 } else { 1 };
    for attempt in 0..attempts {
        if attempt > 0 {
            env.sim.sleep(Duration::from_millis(150)).await;
        }
        if let Some(found) = lister.get(ctx, &a.namespace, name).await {
            return Ok(found);
        }
    }
    let detail =
        format!("error looking up service account {}/{name}: serviceaccount {name:?} not found", a.namespace);
    Err(ApiError::forbidden("", "pods", &a.name, &detail))
}

fn mount_token(env: &Env, spec: &mut PodSpec) {
    let existing = spec.volumes().iter().map(Volume::name).rfind(|name| name.starts_with("kube-api-access-"));
    let has_volume = existing.is_some();
    let name = existing.map_or_else(|| format!("kube-api-access-{}", env.name_suffix()), str::to_owned);
    let mount = VolumeMount::new().with_name(&name).with_read_only(true).with_mount_path(MOUNT_PATH);
    let mut needs_volume = false;
    let mut add_mount = |container: &mut Container| {
        if !container.volume_mounts().iter().any(|m| m.mount_path() == MOUNT_PATH) {
            container.volume_mounts_mut().push(&mount);
            needs_volume = true;
        }
    };
    spec.init_containers_mut().iter_mut().for_each(&mut add_mount);
    spec.containers_mut().iter_mut().for_each(add_mount);
    if needs_volume && !has_volume {
        spec.volumes_mut().push(Volume::new().with_name(name).with_projected(token_volume_source()));
    }
}

fn token_volume_source() -> ProjectedVolumeSource {
    let token = ServiceAccountTokenProjection::new().with_expiration_seconds(3607).with_path("token");
    let certificate = KeyToPath::new().with_key("ca.crt").with_path("ca.crt");
    let root_ca = ConfigMapProjection::new().with_name("kube-root-ca.crt").with_items([certificate]);
    let field = ObjectFieldSelector::new().with_api_version("v1").with_field_path("metadata.namespace");
    let namespace = DownwardAPIVolumeFile::new().with_path("namespace").with_field_ref(field);
    ProjectedVolumeSource::new().with_default_mode(0o644).with_sources([
        VolumeProjection::new().with_service_account_token(token),
        VolumeProjection::new().with_config_map(root_ca),
        VolumeProjection::new().with_downward_api(DownwardAPIProjection::new().with_items([namespace])),
    ])
}

pub(super) async fn validate(
    env: &Env,
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: &Object,
) -> Result<(), ApiError> {
    let Some(pod) = obj.downcast::<Pod>().filter(|_| a.creates_object()) else { return Ok(()) };
    match pod.spec().service_account_name() {
        name if pod.annotation(MIRROR).is_none() => account(env, lister, ctx, a, name).await.map(drop),
        "" => Ok(()),
        _ => Err(ApiError::forbidden("", "pods", &a.name, "a mirror pod may not reference service accounts")),
    }
}
