//! The `kubernetes` Service and its endpoints (`pkg/controlplane/controller/kubernetesservice`).

use super::LoopbackClient;
use super::loopback::MANAGER;
use crate::options::Flags;
use crate::registry::service::Cidr;
use apimachinery::errors::ApiError;
use apimachinery::types::corev1::{
    EndpointAddress, EndpointPort, EndpointSubset, Endpoints, Service, ServicePort, ServiceSpec,
};
use apimachinery::types::discoveryv1::{self, Endpoint, EndpointConditions, EndpointSlice};
use apimachinery::types::metav1::ObjectMeta;
use apimachinery::types::{IntOrString, OrZero};

/// The name of the default ServiceCIDR, and of the Service and its endpoints.
pub const NAME: &str = "kubernetes";

const SKIP_MIRROR: &str = "endpointslice.kubernetes.io/skip-mirror";

/// Creates the Service if it is missing. That fails for as long as its previous IPAddress exists.
pub async fn ensure_service(client: &LoopbackClient, flags: &Flags) -> Result<(), ApiError> {
    if client.registries.cached_in("", "services", "default", NAME).is_some() {
        return Ok(());
    }
    let labels = [("component", "apiserver"), ("provider", "kubernetes")];
    let metadata = ObjectMeta::named("default", NAME).with_labels(labels);
    let port = ServicePort::new().with_name("https").with_protocol("TCP").with_port(443);
    let spec = ServiceSpec::new()
        .with_ports([port.with_target_port(IntOrString::Int(flags.secure_port.into()))])
        .with_cluster_ip(Cidr::from_flags(flags).address(0))
        .with_type("ClusterIP")
        .with_session_affinity("None")
        .with_ip_family_policy("SingleStack");
    client.ensure(Service::new().with_metadata(metadata).with_spec(spec).into()).await.map(drop)
}

/// Returns the port on which the server listens.
pub fn https_port(flags: &Flags) -> EndpointPort {
    EndpointPort::new().with_name("https").with_port(flags.secure_port.into()).with_protocol("TCP")
}

/// Creates the Service's Endpoints or restores their addresses, and copies them to its EndpointSlice
/// (`reconcilers.leaseEndpointReconciler`). As upstream, changed ports are kept.
pub async fn reconcile_endpoints(
    client: &LoopbackClient,
    flags: &Flags,
    ips: &[String],
) -> Result<(), ApiError> {
    let addresses = ips.iter().map(|ip| EndpointAddress::new().with_ip(ip.as_str()));
    let mut subset = EndpointSubset::new().with_addresses(addresses).with_ports([https_port(flags)]);
    let metadata = ObjectMeta::named("default", NAME).with_labels([(SKIP_MIRROR, "true")]);
    let stored =
        client.ensure(Endpoints::new().with_metadata(metadata).with_subsets([&subset]).into()).await?;
    let mut endpoints = stored.downcast::<Endpoints>().or_zero().clone();
    endpoints.metadata_mut().labels_mut().insert(SKIP_MIRROR, "true");
    if let Some(only) = endpoints.subsets().first().filter(|_| endpoints.subsets().len() == 1) {
        subset = only.clone().with_addresses(subset.addresses());
    }
    // A subset without addresses is dropped, with its ports.
    let subsets = (!ips.is_empty()).then_some(subset);
    client.update_if_changed(&stored, endpoints.with_subsets(&subsets).into(), MANAGER).await?;
    let subset = subsets.unwrap_or_else(EndpointSubset::new);

    let slice =
        EndpointSlice::new().with_metadata(ObjectMeta::named("default", NAME)).with_address_type("IPv4");
    let stored = client.ensure(mirror(&subset, slice).into()).await?;
    let slice = stored.downcast::<EndpointSlice>().or_zero().clone();
    client.update_if_changed(&stored, mirror(&subset, slice).into(), MANAGER).await
}

/// Replaces the labels, endpoints and ports of the Service's EndpointSlice.
fn mirror(subset: &EndpointSubset, mut slice: EndpointSlice) -> EndpointSlice {
    let ready = Endpoint::new().with_conditions(EndpointConditions::new().with_ready(true));
    slice.metadata_mut().set_labels([("kubernetes.io/service-name", NAME)]);
    slice
        .set_endpoints(subset.addresses().iter().map(|address| ready.clone().with_addresses([address.ip()])));
    slice.with_ports(subset.ports().iter().map(|p| {
        discoveryv1::EndpointPort::new().with_name(p.name()).with_port(p.port()).with_protocol(p.protocol())
    }))
}
