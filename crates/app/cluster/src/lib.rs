//! Composes the processes of a simulated cluster, supervises its static Pods, and saves what survives a restart.
//!
//! ```text
//!   Config ───────┐            ┌─ etcd members, each with a disk and, under kubeadm, a manifest
//!                 ├─▶ World ───┼─ kube-apiservers, each run from its static Pod manifest
//!   SavedCluster ─┘     │      ├─ scheduler, controllers, kubelets
//!        ▲              │      └─ terminals, which share one file system
//!        └──── save ────┘
//! ```

#![warn(missing_docs)]

mod apiserver_instance;
mod apiserver_manifest;
mod apiserver_supervisor;
mod commands;
mod control_plane;
pub mod etcd_launch;
mod guests;
mod hosts;
mod kubeadm;
mod pki;
mod releases;
mod restore;
mod roster;
mod save;
mod slot;
mod static_pod;
pub mod upgrade;
mod world;

pub use apiserver::UnmodelledSetting;
pub use apiserver_instance::ApiServerInstance;
pub use apiserver_supervisor::ApiServerSupervisor;
pub use commands::commands;
pub use hosts::UnknownHost;
pub use releases::Releases;
pub use roster::{Roster, RosterEntry};
pub use save::{LoadError, SavedCluster};
pub use slot::Slot;
pub use static_pod::StaticPod;
pub use world::{ScriptStatus, World, home_path};

#[cfg(test)]
mod tests;
