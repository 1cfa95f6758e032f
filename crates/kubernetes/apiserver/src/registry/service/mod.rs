//! Defaulting and allocation for Services in an IPv4-only cluster (`pkg/registry/core/service/storage`).
//!
//! The order is upstream's: IP families, cluster IPs, node ports, then the health check port.

mod allocate;
mod allocator;
mod ip_families;
mod port_bitmap;

pub use allocator::Cidr;
pub(crate) use allocator::{Allocator, EtcdPool, IP_LABELS};
pub(crate) use port_bitmap::PortSnapshot;

use allocate::{allocate_health_check_port, allocate_ips, allocate_node_ports, update_node_ports};
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::types::corev1::{Service, ServicePort, ServiceSpec};
use gocompat::strconv::quote;
use ip_families::{init_families, unchanged_preference};

/// A failed allocation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AllocationError {
    /// The requested value is unavailable. The message becomes a field error.
    Field(String),
    /// The range is full, or storage failed.
    Other(ApiError),
}

/// A source of cluster IPs and node ports for one request.
pub trait Pool {
    /// Allocates `requested`, or any address if it is empty.
    fn allocate_ip(
        &mut self,
        requested: &str,
        namespace: &str,
        name: &str,
    ) -> impl Future<Output = Result<String, AllocationError>>;
    /// Allocates `requested`, or any node port if it is `None`.
    fn allocate_port(&mut self, requested: Option<i64>)
    -> impl Future<Output = Result<i64, AllocationError>>;
    /// Releases an address if the request succeeds.
    fn release_ip_later(&mut self, ip: &str);
    /// Releases a node port if the request succeeds.
    fn release_port_later(&mut self, port: i64);
}

fn needs_cluster_ip(spec: &ServiceSpec) -> bool {
    spec.r#type() != "ExternalName"
}

fn headless_without_selector(spec: &ServiceSpec) -> bool {
    spec.cluster_ip() == "None" && spec.selector().is_empty()
}

/// Returns whether node ports are allocated automatically.
fn allocates_node_ports(spec: &ServiceSpec) -> bool {
    match spec.r#type() {
        "NodePort" => true,
        "LoadBalancer" => spec.allocate_load_balancer_node_ports().unwrap_or(true),
        _ => false,
    }
}

fn has_node_ports(spec: &ServiceSpec) -> bool {
    ["NodePort", "LoadBalancer"].contains(&spec.r#type())
}

fn needs_health_check_port(spec: &ServiceSpec) -> bool {
    spec.r#type() == "LoadBalancer" && spec.external_traffic_policy() == "Local"
}

fn node_ports(spec: &ServiceSpec) -> Vec<i64> {
    spec.ports().iter().map(ServicePort::node_port).filter(|n| *n != 0).collect()
}

fn family_of(ip: &str) -> &'static str {
    if ip.contains(':') { "IPv6" } else { "IPv4" }
}

/// Defaults the fields that older servers did not store.
pub(super) fn default_on_read(spec: &mut ServiceSpec) {
    normalize(spec, None);
    if needs_cluster_ip(spec) && spec.ip_families().is_empty() {
        if spec.cluster_ip() == "None" {
            let dual = headless_without_selector(spec);
            spec.set_ip_family_policy(if dual { "RequireDualStack" } else { "SingleStack" });
            spec.set_ip_families(if dual { vec!["IPv4", "IPv6"] } else { vec!["IPv4"] });
        } else {
            let families: Vec<&str> = spec.cluster_ips().iter().map(family_of).collect();
            match families.len() {
                1 => spec.set_ip_family_policy("SingleStack"),
                2 => spec.set_ip_family_policy("RequireDualStack"),
                _ => {}
            }
            spec.set_ip_families(families);
        }
    }
    if !needs_cluster_ip(spec) {
        spec.set_internal_traffic_policy(None);
    }
}

/// Keeps `clusterIP` and `clusterIPs` consistent for clients that set only the former.
fn normalize(new: &mut ServiceSpec, old: Option<&ServiceSpec>) {
    let ip = new.cluster_ip().to_owned();
    let Some(old) = old else {
        if !ip.is_empty() && new.cluster_ips().is_empty() {
            new.set_cluster_ips(vec![ip]);
        }
        return;
    };
    let before = old.cluster_ip();
    if !old.cluster_ips().is_empty() && new.cluster_ips().is_empty() && before == ip {
        new.set_cluster_ips(old.cluster_ips());
    }
    if before != ip && old.cluster_ips() == new.cluster_ips() {
        if !before.is_empty() && ip.is_empty() {
            new.cluster_ips_mut().clear();
        } else {
            new.set_cluster_ips(vec![ip]);
        }
    }
}

/// Preserves allocated values that the client omitted.
fn keep_allocated(new: &mut ServiceSpec, old: &ServiceSpec) {
    if needs_cluster_ip(old) && needs_cluster_ip(new) {
        if new.cluster_ip().is_empty() {
            new.set_cluster_ip(old.cluster_ip());
        }
        if new.cluster_ips().is_empty() {
            new.set_cluster_ips(old.cluster_ips());
        }
    }
    if allocates_node_ports(old) && allocates_node_ports(new) {
        let used = node_ports(new);
        for port in new.ports_mut().iter_mut().filter(|port| port.node_port() == 0) {
            let previous = old.ports().iter().rfind(|p| p.name() == port.name()).map(ServicePort::node_port);
            port.set_node_port(previous.filter(|n| !used.contains(n)).unwrap_or(0));
        }
    }
    if needs_health_check_port(old) && needs_health_check_port(new) && new.health_check_node_port() == 0 {
        new.set_health_check_node_port(old.health_check_node_port());
    }
}

fn invalid(name: &str, errors: Vec<StatusCause>) -> Result<(), ApiError> {
    if errors.is_empty() { Ok(()) } else { Err(ApiError::invalid("", "Service", name, &errors)) }
}

fn list_text(list: &[String]) -> String {
    let quoted: Vec<String> = list.iter().map(|text| quote(text)).collect();
    format!("[{}]", quoted.join(","))
}

/// Allocates the addresses and ports of a new Service, before its strategy runs.
///
/// # Errors
/// 422 for inconsistent IP fields or unavailable values.
pub async fn begin_create(pool: &mut impl Pool, service: &mut Service) -> Result<(), ApiError> {
    let (metadata, spec) = (&service.metadata().clone(), service.spec_mut());
    normalize(spec, None);
    init_families(metadata.name(), spec, None)?;
    allocate_ips(pool, metadata, spec).await?;
    if has_node_ports(spec) {
        allocate_node_ports(pool, metadata.name(), spec).await?;
    }
    if needs_health_check_port(spec) {
        allocate_health_check_port(pool, spec).await?;
    }
    Ok(())
}

/// Adjusts the allocations of an updated Service. Fails like [`begin_create`].
pub async fn begin_update(
    pool: &mut impl Pool,
    service: &mut Service,
    old: &Service,
) -> Result<(), ApiError> {
    let (metadata, spec) = (&service.metadata().clone(), service.spec_mut());
    let mut old = old.spec().clone();
    default_on_read(&mut old);
    keep_allocated(spec, &old);
    normalize(spec, Some(&old));
    init_families(metadata.name(), spec, Some(&old))?;
    if !unchanged_preference(spec, &old) {
        let headless = old.cluster_ips().first() == Some("None");
        if !needs_cluster_ip(&old) && needs_cluster_ip(spec) {
            allocate_ips(pool, metadata, spec).await?;
        } else if !headless && needs_cluster_ip(&old) && !needs_cluster_ip(spec) {
            old.cluster_ips().iter().for_each(|ip| pool.release_ip_later(ip));
        }
    }
    let before = node_ports(&old);
    if has_node_ports(&old) && !has_node_ports(spec) {
        before.iter().for_each(|p| pool.release_port_later(*p));
    }
    if has_node_ports(spec) {
        update_node_ports(pool, metadata.name(), spec, &before).await?;
    }
    match (needs_health_check_port(&old), needs_health_check_port(spec)) {
        (false, true) => allocate_health_check_port(pool, spec).await?,
        (true, false) => pool.release_port_later(old.health_check_node_port()),
        _ => {}
    }
    Ok(())
}

/// Returns the Service's allocated addresses and ports.
pub fn allocations(service: &Service) -> (Vec<String>, Vec<i64>) {
    let mut spec = service.spec().clone();
    default_on_read(&mut spec);
    let ips = if needs_cluster_ip(&spec) { spec.cluster_ips().to_vec() } else { Vec::new() };
    let mut ports = node_ports(&spec);
    if needs_health_check_port(&spec) && spec.health_check_node_port() != 0 {
        ports.push(spec.health_check_node_port());
    }
    (ips.into_iter().filter(|ip| ip != "None").collect(), ports)
}

#[cfg(test)]
mod tests {
    use super::*;
    use apimachinery::json::Json;
    use futures::FutureExt;

    struct Fixed(i64);

    impl Pool for Fixed {
        async fn allocate_ip(
            &mut self,
            requested: &str,
            _: &str,
            _: &str,
        ) -> Result<String, AllocationError> {
            Ok(if requested.is_empty() { "10.96.7.7".to_owned() } else { requested.to_owned() })
        }
        async fn allocate_port(&mut self, requested: Option<i64>) -> Result<i64, AllocationError> {
            self.0 += 1;
            Ok(requested.unwrap_or(30006 + self.0))
        }
        fn release_ip_later(&mut self, _: &str) {}
        fn release_port_later(&mut self, _: i64) {}
    }

    fn created(spec: &str) -> Result<ServiceSpec, ApiError> {
        let mut s =
            Service::new().with_spec(ServiceSpec::from_json(&Json::parse(spec.as_bytes()).unwrap()).unwrap());
        begin_create(&mut Fixed(0), &mut s).now_or_never().unwrap().map(|()| s.spec().clone())
    }

    #[test]
    fn addresses_and_families() {
        let s = created(r#"{"type":"ClusterIP","selector":{"a":"b"}}"#).unwrap();
        assert_eq!(s.cluster_ip(), "10.96.7.7");
        assert_eq!(s.ip_family_policy(), Some("SingleStack"));
        let s = created(r#"{"type":"ClusterIP","clusterIP":"None"}"#).unwrap();
        assert_eq!(s.ip_family_policy(), Some("RequireDualStack"));
        assert_eq!(s.ip_families().iter().collect::<Vec<_>>(), ["IPv4", "IPv6"]);
        let e = created(r#"{"type":"ClusterIP","selector":{"a":"b"},"ipFamilyPolicy":"RequireDualStack"}"#);
        assert!(
            e.unwrap_err().message.ends_with("this cluster is not configured for dual-stack services"),
            "as on a cluster with one family"
        );
    }

    #[test]
    fn one_node_port_for_two_protocols() {
        let s = created(
            r#"{"type":"NodePort","ports":[{"name":"t","port":53,"protocol":"TCP"},{"name":"u","port":53,"protocol":"UDP"}]}"#,
        )
        .unwrap();
        assert_eq!(node_ports(&s), [30007, 30007]);
    }
}
