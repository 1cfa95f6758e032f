//! Assigns cluster IPs and node ports from a pool to a Service's fields.

use super::{AllocationError, Pool, allocates_node_ports, list_text, needs_cluster_ip};
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::types::corev1::ServiceSpec;
use apimachinery::types::metav1::ObjectMeta;
use indexmap::IndexSet;

pub(super) async fn allocate_ips(
    pool: &mut impl Pool,
    metadata: &ObjectMeta,
    spec: &mut ServiceSpec,
) -> Result<(), ApiError> {
    let mut ips = spec.cluster_ips().to_vec();
    if !needs_cluster_ip(spec) || ips.first().is_some_and(|ip| ip == "None") {
        return Ok(());
    }
    let (namespace, name) = (metadata.namespace(), metadata.name());
    for i in 0..spec.ip_families().len() {
        if i >= ips.len() {
            ips.push(String::new());
        }
        let requested = ips[i].clone();
        ips[i] = pool.allocate_ip(&requested, namespace, name).await.map_err(|e| match e {
            AllocationError::Field(detail) => {
                let detail = if requested.is_empty() {
                    format!("failed to allocate IP: {detail}")
                } else {
                    format!("failed to allocate IP {requested}: {detail}")
                };
                let error = StatusCause::invalid("spec.clusterIPs", &list_text(&ips), &detail);
                ApiError::invalid("", "Service", name, &[error])
            }
            AllocationError::Other(e) => e,
        })?;
    }
    if let Some(first) = ips.first().filter(|ip| !ip.is_empty()) {
        spec.set_cluster_ip(first.as_str());
    }
    spec.set_cluster_ips(ips);
    Ok(())
}

fn port_error(name: &str, index: usize, port: i64, e: AllocationError) -> ApiError {
    match e {
        AllocationError::Field(detail) => {
            let field = format!("spec.ports[{index}].nodePort");
            ApiError::invalid(
                "",
                "Service",
                name,
                &[StatusCause::invalid(&field, &port.to_string(), &detail)],
            )
        }
        AllocationError::Other(e) => e,
    }
}

pub(super) async fn allocate_node_ports(
    pool: &mut impl Pool,
    name: &str,
    spec: &mut ServiceSpec,
) -> Result<(), ApiError> {
    let any = allocates_node_ports(spec);
    let mut ports: Vec<(i64, i64)> = spec.ports().iter().map(|p| (p.port(), p.node_port())).collect();
    let mut given: Vec<(i64, i64)> = Vec::new(); // port, node port
    for i in 0..ports.len() {
        let (port, node_port) = ports[i];
        if node_port == 0 && !any {
            continue;
        }
        match given.iter().find(|(p, _)| *p == port).map(|(_, n)| *n) {
            None => {
                let requested = ports.iter().find(|(p, n)| *p == port && *n != 0).map(|(_, n)| *n);
                let got = pool
                    .allocate_port(requested)
                    .await
                    .map_err(|e| port_error(name, i, requested.unwrap_or(0), e))?;
                ports[i].1 = got;
                given.push((port, got));
            }
            Some(n) if node_port == 0 => ports[i].1 = n,
            Some(n) if node_port != n => {
                pool.allocate_port(Some(node_port)).await.map_err(|e| port_error(name, i, node_port, e))?;
            }
            Some(_) => {}
        }
    }
    for (p, (_, n)) in spec.ports_mut().iter_mut().zip(ports) {
        p.set_node_port(n);
    }
    Ok(())
}

pub(super) async fn allocate_health_check_port(
    pool: &mut impl Pool,
    spec: &mut ServiceSpec,
) -> Result<(), ApiError> {
    let requested = Some(spec.health_check_node_port()).filter(|n| *n != 0);
    match pool.allocate_port(requested).await {
        Ok(n) => {
            spec.set_health_check_node_port(n);
            Ok(())
        }
        Err(AllocationError::Field(detail)) => Err(ApiError::internal(&match requested {
            Some(n) => format!("failed to allocate requested HealthCheck NodePort {n}: {detail}"),
            None => format!("failed to allocate a HealthCheck NodePort 0: {detail}"),
        })),
        Err(AllocationError::Other(e)) => Err(e),
    }
}

pub(super) async fn update_node_ports(
    pool: &mut impl Pool,
    name: &str,
    spec: &mut ServiceSpec,
    before: &[i64],
) -> Result<(), ApiError> {
    let any = allocates_node_ports(spec);
    let mut ports: Vec<(String, i64)> =
        spec.ports().iter().map(|p| (p.protocol().to_owned(), p.node_port())).collect();
    let mut allocated = IndexSet::new();
    for i in 0..ports.len() {
        let node_port = ports[i].1;
        if node_port == 0 {
            if any {
                ports[i].1 = pool.allocate_port(None).await.map_err(|e| port_error(name, i, 0, e))?;
            }
            continue;
        }
        if !before.contains(&node_port) && allocated.insert(node_port) {
            pool.allocate_port(Some(node_port)).await.map_err(|e| port_error(name, i, node_port, e))?;
        }
        if ports[..i].contains(&ports[i]) {
            return Err(ApiError::raw(format!("duplicate nodePort: {{{} {node_port}}}", ports[i].0)));
        }
    }
    for old in before {
        if !ports.iter().any(|(_, n)| n == old) {
            pool.release_port_later(*old);
        }
    }
    for (p, (_, n)) in spec.ports_mut().iter_mut().zip(ports) {
        p.set_node_port(n);
    }
    Ok(())
}
