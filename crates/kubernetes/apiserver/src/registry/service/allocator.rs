//! Stores Service allocations: one IPAddress object per cluster IP, and a RangeAllocation bitmap of node
//! ports.
//!
//! As upstream, `/registry/ipaddresses/IP` is written first, then `/registry/ranges/servicenodeports`, then
//! the Service.

use super::port_bitmap::PortBitmap;
use super::{AllocationError, Pool};
use crate::lister::Lister;
use crate::options::Flags;
use crate::registry::{FieldManager, Registries, StorageFactory, meta};
use apimachinery::errors::ApiError;
use apimachinery::types::corev1::Service;
use apimachinery::types::metav1::{Condition, ObjectMeta};
use apimachinery::types::networkingv1::{IPAddress, ParentReference, ServiceCIDR};
use sim::Ctx;
use std::collections::BTreeSet;
use std::pin::pin;
use std::rc::Rc;
use storage::{Env, Object, Operation, Preconditions, StorageError};

/// The labels of the allocator's IPAddresses: their family and their manager.
pub(crate) const IP_LABELS: [(&str, &str); 2] = [
    ("ipaddress.kubernetes.io/ip-family", "IPv4"),
    ("ipaddress.kubernetes.io/managed-by", "ipallocator.k8s.io"),
];

/// An IPv4 range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cidr {
    base: u32,
    bits: u32,
}

impl Cidr {
    /// Parses a range such as `10.96.0.0/12`.
    pub fn parse(text: &str) -> Option<Cidr> {
        let (ip, bits) = text.split_once('/')?;
        let bits: u32 = bits.parse().ok().filter(|b| *b <= 32)?;
        let base = parse_ip(ip)?;
        let mask = u32::MAX.checked_shl(32 - bits).unwrap_or(0);
        Some(Cidr { base: base & mask, bits })
    }

    /// Returns the IPv4 range of `--service-cluster-ip-range`, or the flag's default if it has none.
    pub(crate) fn from_flags(flags: &Flags) -> Cidr {
        let range = flags.service_cluster_ip_range.split(',').find_map(Cidr::parse);
        range.unwrap_or(Cidr { base: 0x0a00_0000, bits: 24 })
    }

    /// Returns the IPv4 range of a ServiceCIDR.
    pub(crate) fn of(service_cidr: &ServiceCIDR) -> Option<Cidr> {
        service_cidr.spec().cidrs().iter().find_map(Cidr::parse)
    }

    /// Returns the number of addresses, excluding the network and broadcast addresses.
    pub fn size(&self) -> u64 {
        (1u64 << (32 - self.bits)).saturating_sub(2)
    }

    /// Returns the usable address at the zero-based `index`.
    pub fn address(&self, index: u64) -> String {
        let n = self.base.wrapping_add(1).wrapping_add(u32::try_from(index).unwrap_or(u32::MAX));
        format!("{}.{}.{}.{}", n >> 24, n >> 16 & 255, n >> 8 & 255, n & 255)
    }

    /// Returns whether `ip` is in the range.
    pub fn contains(&self, ip: &str) -> bool {
        let mask = u32::MAX.checked_shl(32 - self.bits).unwrap_or(0);
        parse_ip(ip).is_some_and(|n| n & mask == self.base)
    }

    /// Returns the size of the lower band, which dynamic allocation uses last.
    fn reserved(&self) -> u64 {
        let size = self.size();
        if size < 64 { 0 } else { (size / 16).clamp(16, 256) }
    }
}

impl std::fmt::Display for Cidr {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}/{}", std::net::Ipv4Addr::from(self.base), self.bits)
    }
}

fn parse_ip(text: &str) -> Option<u32> {
    let parts: Vec<u32> =
        text.split('.').map(|p| p.parse::<u8>().map(u32::from)).collect::<Result<_, _>>().ok()?;
    match parts.as_slice() {
        [a, b, c, d] => Some(a << 24 | b << 16 | c << 8 | d),
        _ => None,
    }
}

/// The allocations and pending releases of one request.
pub struct EtcdPool<'a> {
    allocator: &'a Allocator,
    ctx: Option<Ctx>,
    dry_run: bool,
    allocated_ips: Vec<String>,
    allocated_ports: Vec<i64>,
    released_ips: Vec<String>,
    released_ports: Vec<i64>,
}

impl EtcdPool<'_> {
    /// Commits, releasing what the Service no longer uses, or reverts, releasing the new allocations.
    pub async fn finish(self, commit: bool) {
        if self.dry_run {
            return;
        }
        let (ips, ports) = if commit {
            (&self.released_ips, &self.released_ports)
        } else {
            (&self.allocated_ips, &self.allocated_ports)
        };
        for ip in ips {
            self.allocator.release_ip(self.ctx, ip).await;
        }
        self.allocator.release_ports(self.ctx, ports).await;
    }

    /// Returns the ranges of the ServiceCIDRs that are ready (`ipallocator.MetaAllocator`).
    fn cidrs(&self) -> Vec<Cidr> {
        let not_ready = |c: &Condition| c.r#type() == "Ready" && c.status() != "True";
        let all = self.allocator.registries.list("networking.k8s.io", "servicecidrs", "");
        // Before 1.33 there were none, and a passive server does not create the default one.
        if all.is_empty() && self.allocator.flags.is_passive {
            return vec![Cidr::from_flags(&self.allocator.flags)];
        }
        all.iter()
            .filter_map(|cidr| cidr.downcast::<ServiceCIDR>())
            .filter(|cidr| !cidr.is_terminating() && !cidr.status().conditions().iter().any(not_ready))
            .filter_map(Cidr::of)
            .collect()
    }
}

impl Pool for EtcdPool<'_> {
    async fn allocate_ip(
        &mut self,
        requested: &str,
        namespace: &str,
        name: &str,
    ) -> Result<String, AllocationError> {
        let cidrs = self.cidrs();
        if requested.is_empty() {
            for cidr in cidrs {
                if self.dry_run {
                    return Ok(cidr.address(0));
                }
                let rng = self.allocator.env.rng("clusterips");
                let (size, low) = (cidr.size(), cidr.reserved());
                let upper = (size - low).max(1);
                let start = rng.below(upper);
                for k in 0..size {
                    let index = if k < upper { low + (start + k) % upper } else { k - upper };
                    let ip = cidr.address(index);
                    if self
                        .allocator
                        .store_ip(self.ctx, &ip, namespace, name)
                        .await
                        .map_err(AllocationError::Other)?
                    {
                        self.allocated_ips.push(ip.clone());
                        return Ok(ip);
                    }
                }
            }
            return Err(AllocationError::Other(ApiError::internal(&format!(
                "failed to allocate a serviceIP for Service {name:?}: range is full"
            ))));
        }
        if !cidrs.iter().any(|cidr| cidr.contains(requested)) {
            return Err(AllocationError::Field(
                "the provided network does not match the current range".to_owned(),
            ));
        }
        let free = if self.dry_run {
            let found = self.allocator.registries.get("networking.k8s.io", "ipaddresses");
            match found.as_ref().and_then(|r| Some((r, r.key("", requested).ok()?))) {
                Some((r, key)) => !matches!(r.storage.store.get(self.ctx, &key).await, Ok(Some(_))),
                None => true,
            }
        } else {
            self.allocator
                .store_ip(self.ctx, requested, namespace, name)
                .await
                .map_err(AllocationError::Other)?
        };
        if !free {
            return Err(AllocationError::Field("provided IP is already allocated".to_owned()));
        }
        self.allocated_ips.push(requested.to_owned());
        Ok(requested.to_owned())
    }

    async fn allocate_port(&mut self, requested: Option<i64>) -> Result<i64, AllocationError> {
        let (first, last) = self.allocator.flags.service_node_port_range;
        let in_range = |n: i64| u16::try_from(n).ok().filter(|p| (first..=last).contains(p));
        if self.dry_run {
            let port = match requested {
                Some(n) => n,
                None => self.allocated_ports.iter().copied().max().unwrap_or(32768) + 1,
            };
            let used = self.allocator.node_ports.get(self.ctx).await.map_err(AllocationError::Other)?.ports;
            if self.allocated_ports.contains(&port) || in_range(port).is_some_and(|p| used.contains(&p)) {
                return Err(AllocationError::Field("provided port is already allocated".to_owned()));
            }
            self.allocated_ports.push(port);
            return Ok(port);
        }
        if let Some(n) = requested {
            let Some(port) = in_range(n) else {
                return Err(AllocationError::Field(format!(
                    "provided port is not in the valid range. The range of valid ports is {first}-{last}"
                )));
            };
            let used = self.allocator.node_ports.set(self.ctx, port, true).await?;
            if used.contains(&port) {
                return Err(AllocationError::Field("provided port is already allocated".to_owned()));
            }
            self.allocated_ports.push(n);
            return Ok(n);
        }
        // Dynamic allocation uses the lower band last, leaving it for explicit requests.
        let size = u64::from(last - first) + 1;
        let low = if size < 32 { 0 } else { (size / 32).clamp(16, 128) };
        let upper = (size - low).max(1);
        let start = self.allocator.env.rng("nodeports").below(upper);
        let failed = |detail: &str| {
            AllocationError::Other(ApiError::internal(&format!("failed to allocate a nodePort: {detail}")))
        };
        let mut used = BTreeSet::new();
        for k in 0..size {
            let index = if k < upper { low + (start + k) % upper } else { k - upper };
            let port = first + index as u16;
            if used.contains(&port) {
                continue;
            }
            used = self.allocator.node_ports.set(self.ctx, port, true).await.map_err(|e| match e {
                AllocationError::Field(detail) => failed(&detail),
                other => other,
            })?;
            if !used.contains(&port) {
                self.allocated_ports.push(i64::from(port));
                return Ok(i64::from(port));
            }
        }
        Err(failed("range is full"))
    }

    fn release_ip_later(&mut self, ip: &str) {
        self.released_ips.push(ip.to_owned());
    }

    fn release_port_later(&mut self, port: i64) {
        self.released_ports.push(port);
    }
}

/// Keeps the cluster IP and node port allocations in etcd.
pub struct Allocator {
    env: Env,
    flags: Rc<Flags>,
    /// Provides the stores of IPAddress and ServiceCIDR objects.
    registries: Rc<Registries>,
    pub(crate) node_ports: PortBitmap,
}

impl Allocator {
    pub(crate) fn new(factory: &StorageFactory, registries: Rc<Registries>) -> Allocator {
        let node_ports = PortBitmap::new(factory);
        Allocator { env: factory.env.clone(), flags: factory.flags.clone(), registries, node_ports }
    }

    /// Starts the allocations of one request. A dry run reserves nothing.
    pub fn begin(&self, ctx: Option<Ctx>, dry_run: bool) -> EtcdPool<'_> {
        EtcdPool {
            allocator: self,
            ctx,
            dry_run,
            allocated_ips: Vec::new(),
            allocated_ports: Vec::new(),
            released_ips: Vec::new(),
            released_ports: Vec::new(),
        }
    }

    /// Creates the IPAddress object. Returns false if it already exists.
    pub(crate) async fn store_ip(
        &self,
        ctx: Option<Ctx>,
        ip: &str,
        namespace: &str,
        name: &str,
    ) -> Result<bool, ApiError> {
        let Some(registry) = self.registries.get("networking.k8s.io", "ipaddresses") else {
            return Err(ApiError::internal("ipaddresses are not served"));
        };
        let mut address = IPAddress::new().with_metadata(ObjectMeta::named("", ip).with_labels(IP_LABELS));
        let parent =
            ParentReference::new().with_resource("services").with_namespace(namespace).with_name(name);
        address.spec_mut().set_parent_ref(parent);
        let mut obj = Object::from(address);
        meta::fill_system_fields(&self.env, &mut obj);
        FieldManager::new(&registry, "networking.k8s.io/v1", "").update(None, &mut obj, "kube-apiserver");
        let key = registry.key("", ip)?;
        match self.env.own_write(pin!(registry.storage.store.create(ctx, &key, &obj, 0))).await {
            Ok(_) => Ok(true),
            Err(StorageError::KeyExists { .. }) => Ok(false),
            Err(e) => Err(e.interpret(Operation::Create, "networking.k8s.io", "ipaddresses", ip)),
        }
    }

    async fn release_ip(&self, ctx: Option<Ctx>, ip: &str) {
        let Some(registry) = self.registries.get("networking.k8s.io", "ipaddresses") else { return };
        let Ok(key) = registry.key("", ip) else { return };
        // It may already be deleted.
        let none = Preconditions::default();
        let _ = self
            .env
            .own_write(pin!(registry.storage.store.delete(ctx, &key, &none, None, async |_| Ok(()))))
            .await;
    }

    /// Releases ports, with one write each.
    async fn release_ports(&self, ctx: Option<Ctx>, ports: &[i64]) {
        for p in ports.iter().filter_map(|p| u16::try_from(*p).ok()) {
            let _ = self.node_ports.set(ctx, p, false).await; // left to the repair loop
        }
    }

    /// Releases a deleted Service's addresses and ports.
    pub async fn release_service(&self, ctx: Option<Ctx>, deleted: &Service) {
        let (ips, ports) = super::allocations(deleted);
        for ip in &ips {
            self.release_ip(ctx, ip).await;
        }
        self.release_ports(ctx, &ports).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges() {
        let c = Cidr::parse("10.96.0.0/12").unwrap();
        assert_eq!(c.address(0), "10.96.0.1");
        assert_eq!(c.size(), (1 << 20) - 2);
        assert_eq!(c.reserved(), 256);
        assert!(c.contains("10.111.255.254") && !c.contains("10.112.0.0"));
        assert_eq!(Cidr::parse("10.0.0.0/24").unwrap().reserved(), 16);
        assert_eq!(Cidr::parse("x/24"), None);
    }
}
