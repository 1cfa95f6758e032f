//! Compares the API servers with each other.

use super::row;
use crate::views::encryption::effective_config;
use apimachinery::yaml;
use apiserver::ApiServer;
use cluster::{ApiServerSupervisor, World};
use etcd_client::Connection;
use protocol::query;
use protocol::query::watch_cache::CacheReplica;

/// Describes each server, and how it disagrees with the others.
pub(super) fn apiservers(world: &World) -> Vec<query::ApiServer> {
    let all = world.apiservers();
    let config = |server| effective_config(world, server).text;
    let describe = |(index, supervisor): (usize, _)| {
        let encryption_differs = index > 0 && !same_yaml(&config(supervisor), &config(&all[0]));
        let address = supervisor.with_server(|server| server.flags().listen_address().to_string());
        let mut out = query::ApiServer {
            process: row(supervisor.process(), supervisor.with_server(ApiServer::ready) == Some(true)),
            url: format!("https://{}", address.unwrap_or_else(|| supervisor.instance().address())),
            encryption_differs,
            ..Default::default()
        };
        supervisor.with_server(|server| {
            let peer = |connection| if let Connection::Open(peer) = connection { Some(peer) } else { None };
            out.members = server.etcd_connections().into_iter().filter_map(peer).collect();
            if server.is_shutting_down() && !out.process.paused {
                out.process.state = query::ProcessState::Stopping;
            }
            if all.len() > 1 {
                let lagging = server
                    .registries()
                    .into_iter()
                    .filter(|r| lags(all, server, &r.info.group, &r.info.resource));
                out.lagging_caches = lagging.map(|r| r.qualified()).collect();
            }
        });
        out
    };
    all.iter().enumerate().map(describe).collect()
}

fn same_yaml(a: &str, b: &str) -> bool {
    a == b || yaml::to_json(a.as_bytes()).ok() == yaml::to_json(b.as_bytes()).ok()
}

/// Reports whether another server's cache of a resource has applied an event that the cache of `server` has not seen.
fn lags(all: &[ApiServerSupervisor], server: &ApiServer, group: &str, resource: &str) -> bool {
    let cacher = |server: &ApiServer| server.registry(group, resource)?.storage.cacher.clone();
    let Some(seen) = cacher(server).filter(|c| c.ready()).map(|c| c.resource_version()) else { return false };
    all.iter().filter_map(|other| other.with_server(cacher)?).any(|other| other.latest_event() > seen)
}

/// Describes a resource's cache in each running server, if the cluster has several servers.
pub(crate) fn cache_replicas(world: &World, group: &str, resource: &str) -> Vec<CacheReplica> {
    let all @ [_, _, ..] = world.apiservers() else { return Vec::new() };
    let replica = |supervisor: &ApiServerSupervisor| {
        supervisor.with_server(|server| {
            let cache = server.watch_cache(group, resource, 0, 0)?;
            Some(CacheReplica {
                server: supervisor.instance().name(),
                objects: cache.objects as u32,
                revision: cache.resource_version,
                lags: lags(all, server, group, resource),
            })
        })?
    };
    all.iter().filter_map(replica).collect()
}
