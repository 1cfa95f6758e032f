//! The contract of each storage operation, on a simulated etcd. An empty etcd is at revision 1.

mod common;
mod reads;
mod routing;
mod watches;
mod writes;
