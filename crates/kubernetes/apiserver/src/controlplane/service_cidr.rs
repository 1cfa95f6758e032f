//! Keeps the default ServiceCIDR (`pkg/controlplane/controller/defaultservicecidr`). `--service-cluster-ip-range`
//! applies only when the object is created.

use super::kubernetes_service::NAME;
use super::{ControlPlane, LoopbackClient};
use crate::registry::service::Cidr;
use apimachinery::errors::ApiError;
use apimachinery::time::Time;
use apimachinery::types::metav1::{Condition, ManagedFieldsEntry, ObjectMeta};
use apimachinery::types::networkingv1::{ServiceCIDR, ServiceCIDRSpec};
use apimachinery::types::{OrZero, RawJson};
use kube_client::{CoreRecorder, reference};
use std::rc::Rc;
use std::time::Duration;
use storage::{Object, Operation, UpdateOptions, UpdatedObject};

const GROUP: &str = "networking.k8s.io";
const RESOURCE: &str = "servicecidrs";
const CONTROLLER: &str = "kubernetes-service-cidr-controller";
const INTERVAL: Duration = Duration::from_secs(10);
const CONDITION_FIELDS: &str = r#"{"f:status":{"f:conditions":{"k:{\"type\":\"Ready\"}":{".":{},"f:lastTransitionTime":{},"f:message":{},"f:status":{},"f:type":{}}}}}"#;

/// Runs the first round and spawns the loop. A failure is retried in the next round.
pub(super) async fn start(plane: Rc<ControlPlane>) {
    let mut reported_mismatch = false;
    let _ = sync(&plane, &mut reported_mismatch).await;
    plane.factory.env.process.clone().spawn(async move {
        loop {
            plane.factory.env.sim.tick(INTERVAL).await;
            let _ = sync(&plane, &mut reported_mismatch).await;
        }
    });
}

async fn sync(plane: &ControlPlane, reported_mismatch: &mut bool) -> Result<(), ApiError> {
    let (client, range) = (&plane.loopback, Cidr::from_flags(&plane.factory.flags).to_string());
    let obj = match client.registries.cached(GROUP, RESOURCE, NAME) {
        Some(cached) => cached,
        None => {
            let wanted = ServiceCIDR::new().with_metadata(ObjectMeta::named("", NAME));
            Rc::new(
                client.ensure(wanted.with_spec(ServiceCIDRSpec::new().with_cidrs([&range])).into()).await?,
            )
        }
    };
    let cidr = obj.downcast::<ServiceCIDR>().or_zero();
    if cidr.is_terminating() {
        return Ok(());
    }
    let stored = cidr.spec().cidrs().to_vec().join(" ");
    if stored == range {
        return mark_ready(client, cidr).await;
    }
    if !std::mem::replace(reported_mismatch, true) {
        let message = format!(
            "The default ServiceCIDR [{stored}] does not match the controller flag configurations [{range}]"
        );
        let events = CoreRecorder::new(&plane.event_sink, CONTROLLER, "");
        events.event(reference(cidr), false, "KubernetesDefaultServiceCIDRInconsistent", &message);
    }
    Ok(())
}

/// Adds the Ready condition if there is no condition yet.
async fn mark_ready(client: &LoopbackClient, cidr: &ServiceCIDR) -> Result<(), ApiError> {
    if !cidr.status().conditions().is_empty() {
        return Ok(());
    }
    // Upstream sets the condition with server-side apply; write the resulting managedFields entry directly.
    let registry = client.registries.get(GROUP, RESOURCE).ok_or_else(ApiError::no_such_resource)?;
    let now = Time::from_unix(client.env.unix_seconds());
    let try_update = async |existing: Option<Rc<Object>>, _: u32| {
        let mut cidr = existing.as_deref().and_then(Object::downcast).unwrap_or(cidr).clone();
        // Another API server may have set it in the meantime.
        if cidr.status().conditions().is_empty() {
            let ready =
                Condition::new().with_type("Ready").with_status("True").with_last_transition_time(now);
            cidr.status_mut()
                .set_conditions([ready.with_message("Kubernetes default Service CIDR is ready")]);
            let entry = ManagedFieldsEntry::new()
                .with_manager(CONTROLLER)
                .with_operation("Apply")
                .with_api_version("networking.k8s.io/v1")
                .with_time(now)
                .with_fields_type("FieldsV1")
                .with_fields_v1(RawJson(CONDITION_FIELDS.into()))
                .with_subresource("status");
            let mut entries = cidr.metadata().managed_fields().to_vec();
            entries.insert(0, entry);
            cidr.metadata_mut().set_managed_fields(entries);
        }
        Ok(UpdatedObject { object: cidr.into(), ttl: 0 })
    };
    let key = registry.key("", NAME)?;
    let updated = registry.storage.store.guaranteed_update(None, &key, UpdateOptions::default(), try_update);
    updated.await.map(drop).map_err(|e| e.interpret(Operation::Update, GROUP, RESOURCE, NAME))
}
