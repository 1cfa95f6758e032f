//! The IP addresses of nodes and Pods.
//!
//! Nodes count up from 172.18.0.2. Each has a /24 for its Pods: 10.244.0.0/24 for node-1, 10.244.1.0/24 for
//! node-2, and 10.247.231.0/24 for node-1000.

use core::net::Ipv4Addr;
use indexmap::IndexMap;

const NODE_NETWORK: Ipv4Addr = Ipv4Addr::new(172, 18, 0, 0);
const POD_NETWORK: Ipv4Addr = Ipv4Addr::new(10, 244, 0, 0);

/// Returns the address of the node with this `index`, which is 1 for node-1.
pub(super) fn node_address(index: u32) -> Ipv4Addr {
    Ipv4Addr::from_bits(NODE_NETWORK.to_bits() + index + 1)
}

/// Allocates the addresses .2 to .254 of one node in rotation, like the `host-local` CNI plugin.
pub(super) struct PodAddresses {
    network: u32,
    /// The last byte of the latest allocation.
    last: u32,
    /// The UID of the Pod that has each address.
    used: IndexMap<Ipv4Addr, String>,
}

impl PodAddresses {
    pub fn new(node_index: u32) -> PodAddresses {
        PodAddresses {
            network: POD_NETWORK.to_bits() + (node_index - 1) * 256,
            last: 1,
            used: IndexMap::new(),
        }
    }

    /// Returns the next free address, or `None` if all are in use.
    pub fn allocate(&mut self, uid: &str) -> Option<Ipv4Addr> {
        let address = |host| Ipv4Addr::from_bits(self.network + host);
        self.last = (self.last + 1..=254)
            .chain(2..=self.last)
            .find(|host| !self.used.contains_key(&address(*host)))?;
        self.used.insert(address(self.last), uid.to_owned());
        Some(address(self.last))
    }

    /// Records the `status.podIP`, if any, of a Pod that was running before the kubelet started.
    pub fn restore(&mut self, uid: &str, pod_ip: &str) {
        self.used.extend(pod_ip.parse().ok().map(|address| (address, uid.to_owned())));
    }

    /// Frees a Pod's address.
    pub fn release(&mut self, uid: &str) {
        self.used.retain(|_, owner| owner != uid);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_unique_on_1000_nodes() {
        let nodes = [1, 254, 255, 1000].map(|index| node_address(index).to_string());
        assert_eq!(nodes, ["172.18.0.2", "172.18.0.255", "172.18.1.0", "172.18.3.233"]);
        let first =
            [1, 256, 257, 1000].map(|index| PodAddresses::new(index).allocate("a").unwrap().to_string());
        assert_eq!(first, ["10.244.0.2", "10.244.255.2", "10.245.0.2", "10.247.231.2"]);
    }

    #[test]
    fn an_address_is_reused_only_after_its_release() {
        let mut addresses = PodAddresses::new(1);
        addresses.restore("old", "10.244.0.2");
        let hosts: Vec<u8> =
            (0..300).filter_map(|n| addresses.allocate(&n.to_string())).map(|a| a.octets()[3]).collect();
        assert_eq!(hosts, Vec::from_iter(3..=254));
        addresses.release("old");
        assert_eq!(addresses.allocate("new"), Some(Ipv4Addr::new(10, 244, 0, 2)));
    }
}
