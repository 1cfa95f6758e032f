//! HTTP/1.1 endpoints: health, version and metrics for clients, members and leases for the other members (etcd
//! `server/etcdserver/api/etcdhttp`, `server/lease/leasehttp`).

use super::{Credentials, Port, cluster, gateway, lease};
use crate::member::Member;
use crate::member::corrupt_check::HASH_KV;
use crate::membership::MemberInfo;
use crate::metrics::{BACKEND_COMMIT, DEFRAG, MetricsSample, SLOW_APPLIES, WAL_FSYNC};
use crate::transport;
use bytes::Bytes;
use prost::Message;
use sim::Conn;
use std::rc::Rc;
use upstream::ETCD;
use wire::etcdserverpb::*;
use wire::http::{Limits, Parser, Request, Response};
use wire::leasepb::{LeaseInternalRequest, LeaseInternalResponse};
use wire::rpc::{Code, Status, errors};

/// The peer endpoint to which followers forward learner promotions.
pub(super) const PROMOTE: &str = "/members/promote/";

/// Returns whether a connection starts with an HTTP/1.1 request line.
pub(super) fn looks_like_http(bytes: &[u8]) -> bool {
    ["GET ", "POST ", "PUT ", "HEAD ", "DELETE ", "PATCH ", "OPTIONS "]
        .iter()
        .any(|m| bytes.starts_with(m.as_bytes()))
}

/// Serves the requests of a connection whose `first` bytes have been read.
pub(super) async fn serve(m: Rc<Member>, conn: Conn, first: Bytes, port: Port) {
    let mut parser = Parser::requests(Limits::default());
    let mut partial = None;
    parser.push(&first);
    loop {
        match parser.next_request(&mut partial) {
            Ok(Some(req)) => {
                let resp = if port == Port::Peer {
                    handle_peer(&m, &req, &conn).await
                } else if port == Port::Metrics && req.path() == "/version" {
                    not_found()
                } else if port == Port::Client
                    && ["/v3/", "/v3beta/"].iter().any(|p| req.path().starts_with(p))
                    && m.config.flags.on("enable-grpc-gateway")
                {
                    match gateway::handle(&m, &req, &conn).await {
                        Some(r) => r,
                        None => continue,
                    }
                } else {
                    handle_client(&m, &req).await
                };
                if conn.send(resp.encode(), None).await.is_err() {
                    return;
                }
            }
            Ok(None) => match conn.recv().await {
                Some(f) => parser.push(&f.body),
                None => return conn.close(),
            },
            Err(_) => {
                let bad = text(400, "400 Bad Request");
                let _ = conn.send(bad.with_header("Connection", "close").encode(), None).await;
                return conn.close();
            }
        }
    }
}

pub(super) fn text(status: u16, body: impl Into<Bytes>) -> Response {
    Response::new(status).with_header("Content-Type", "text/plain; charset=utf-8").with_body(body)
}

fn json(status: u16, body: impl Into<Bytes>) -> Response {
    Response::new(status).with_header("Content-Type", "application/json").with_body(body)
}

fn not_found() -> Response {
    text(404, "404 page not found\n").with_header("X-Content-Type-Options", "nosniff")
}

fn query<'a>(req: &'a Request, name: &str) -> Option<&'a str> {
    req.query().split('&').find_map(|p| p.split_once('=').filter(|(n, _)| *n == name).map(|(_, v)| v))
}

async fn handle_client(m: &Rc<Member>, req: &Request) -> Response {
    let path = req.path();
    let get_only = ["/health", "/version", "/livez", "/readyz"];
    if req.method != "GET"
        && (get_only.contains(&path) || path.starts_with("/livez/") || path.starts_with("/readyz/"))
    {
        return text(405, "Method Not Allowed\n")
            .with_header("Allow", "GET")
            .with_header("X-Content-Type-Options", "nosniff");
    }
    match path {
        "/health" => health(m, req).await,
        "/version" => {
            let cluster = m.membership.borrow().cluster_version.clone();
            let cluster = cluster.unwrap_or_else(|| "not_decided".into());
            let storage = m.storage_version().unwrap_or_else(|| "unknown".into());
            json(
                200,
                format!(
                    "{{\"etcdserver\":\"{ETCD}\",\"etcdcluster\":\"{cluster}\",\"storage\":\"{storage}\"}}"
                ),
            )
        }
        "/metrics" => Response::new(200)
            .with_header("Content-Type", "text/plain; version=0.0.4; charset=utf-8; escaping=underscores")
            .with_body(m.metrics_text()),
        "/livez" | "/livez/serializable_read" => probe(m, req, &["serializable_read"]).await,
        "/readyz" => {
            probe(m, req, &["data_corruption", "linearizable_read", "non_learner", "serializable_read"]).await
        }
        "/readyz/data_corruption" => probe(m, req, &["data_corruption"]).await,
        "/readyz/serializable_read" => probe(m, req, &["serializable_read"]).await,
        "/readyz/linearizable_read" => probe(m, req, &["linearizable_read"]).await,
        "/readyz/non_learner" => probe(m, req, &["non_learner"]).await,
        _ => not_found(),
    }
}

async fn read(m: &Rc<Member>, linearizable: bool) -> Result<(), Status> {
    if linearizable {
        m.linearizable_read().await?;
    }
    let r = RangeRequest { key: "/".into(), keys_only: true, limit: 1, ..Default::default() };
    m.store.borrow_mut().range(&r).map(|_| ())
}

/// Checks alarms, then the leader, then one read.
async fn health(m: &Rc<Member>, req: &Request) -> Response {
    let serializable = query(req, "serializable") == Some("true");
    let bad = |reason: String| {
        m.metrics.health_failures.inc();
        let body = format!("{{\"health\":\"false\",\"reason\":\"{reason}\"}}\n");
        text(503, body).with_header("X-Content-Type-Options", "nosniff")
    };
    let excluded: Vec<&str> = req.query().split('&').filter_map(|p| p.strip_prefix("exclude=")).collect();
    let alarms: Vec<i32> = m.alarms.borrow().iter().map(|(_, k)| *k).collect();
    for kind in alarms {
        let name = AlarmType::try_from(kind).map_or("UNKNOWN", AlarmType::as_str_name);
        if !excluded.contains(&name) {
            return bad(format!("ALARM {name}"));
        }
    }
    if !serializable && m.raft.lead.get() == raft::NONE {
        return bad("RAFT NO LEADER".into());
    }
    match read(m, !serializable).await {
        Ok(()) => {
            m.metrics.health_success.inc();
            text(200, "{\"health\":\"true\",\"reason\":\"\"}")
        }
        Err(s) => bad(format!("RANGE ERROR:{}", s.message)),
    }
}

async fn probe(m: &Rc<Member>, req: &Request, checks: &[&str]) -> Response {
    let verbose = req.query().split('&').any(|p| p == "verbose" || p.starts_with("verbose="));
    let (mut lines, mut failed) = (String::new(), false);
    for check in checks {
        if req.query().split('&').any(|p| p.strip_prefix("exclude=") == Some(check)) {
            continue;
        }
        let result = match *check {
            "serializable_read" => read(m, false).await,
            "linearizable_read" => read(m, true).await,
            "data_corruption" => {
                let corrupt = m.alarms.borrow().iter().any(|(_, k)| *k == AlarmType::Corrupt as i32);
                if corrupt { Err(Status::new(Code::Unknown, "alarm activated: CORRUPT")) } else { Ok(()) }
            }
            "non_learner" if m.is_learner() => Err(Status::new(Code::Unknown, "not supported for learner")),
            _ => Ok(()),
        };
        match result {
            Ok(()) => lines += &format!("[+]{check} ok\n"),
            Err(s) => {
                failed = true;
                lines += &format!("[-]{check} failed: {}\n", s.message);
            }
        }
    }
    match (failed, verbose) {
        (true, _) => text(503, lines + "\n").with_header("X-Content-Type-Options", "nosniff"),
        (false, true) => text(200, format!("{lines}ok\n")),
        (false, false) => text(200, "ok\n"),
    }
}

async fn handle_peer(m: &Rc<Member>, req: &Request, conn: &Conn) -> Response {
    match (req.method.as_str(), req.path()) {
        ("GET", path) if path.starts_with(transport::STREAM) => match m.accept_stream(req, conn) {
            Ok(()) => text(200, ""),
            Err((status, reason)) => text(status, format!("{reason}\n")),
        },
        ("GET", "/members") => {
            let to_text = |info: &MemberInfo| String::from_utf8_lossy(&info.to_json()).into_owned();
            let list: Vec<String> = m.known_members().values().map(to_text).collect();
            json(200, format!("[{}]\n", list.join(",")))
                .with_header(transport::CLUSTER_ID, format!("{:x}", m.cluster_id))
        }
        ("GET", HASH_KV) => match m.serve_peer_hash(req) {
            Ok(hash) => json(200, hash),
            Err((status, reason)) => text(status, reason + "\n"),
        },
        ("GET", "/version") => handle_client(m, req).await,
        ("POST", "/leases" | "/leases/internal") if lease::wait_for_applied_index(m).await.is_err() => {
            text(408, "waiting for node to catch up its applied index has timed out\n")
        }
        ("POST", "/leases") => {
            let Ok(r) = LeaseKeepAliveRequest::decode(req.body.clone()) else {
                return text(400, "error unmarshalling request\n");
            };
            match lease::renew_local(m, r.id).await {
                Some(Ok(ttl)) => {
                    let resp = LeaseKeepAliveResponse { header: None, id: r.id, ttl };
                    Response::new(200)
                        .with_header("Content-Type", "application/protobuf")
                        .with_body(resp.encode_to_vec())
                }
                Some(Err(s)) if s.is(errors::LEASE_NOT_FOUND) => text(404, "lease not found\n"),
                Some(Err(s)) => text(400, s.message + "\n"),
                None => text(400, lease::not_primary().message + "\n"),
            }
        }
        ("POST", "/leases/internal") => {
            let Ok(LeaseInternalRequest { lease_time_to_live_request: Some(r) }) =
                LeaseInternalRequest::decode(req.body.clone())
            else {
                return text(400, "error unmarshalling request\n");
            };
            let Some(resp) = lease::time_to_live_local(m, &r) else {
                return text(500, lease::not_primary().message + "\n");
            };
            let resp = LeaseInternalResponse { lease_time_to_live_response: Some(resp) };
            Response::new(200)
                .with_header("Content-Type", "application/protobuf")
                .with_body(resp.encode_to_vec())
        }
        ("POST", path) if path.starts_with(PROMOTE) => {
            let id = path[PROMOTE.len()..].parse().unwrap_or(0);
            let token = req.header("authorization").filter(|token| !token.is_empty()).map(str::to_owned);
            let credentials = Credentials { token, common_name: None };
            let promotion =
                async { cluster::promote_local(m, &m.auth_info(&credentials).await?, None, id).await };
            match promotion.await {
                Ok(_) => json(200, "[]\n"),
                Err(s) if s.is(errors::MEMBER_NOT_FOUND) => text(404, "membership: ID not found\n"),
                Err(s) if s.is(errors::MEMBER_NOT_LEARNER) || s.is(errors::LEARNER_NOT_READY) => {
                    text(412, s.message + "\n")
                }
                Err(_) => json(500, "{\"message\":\"Internal Server Error\"}"),
            }
        }
        _ => not_found(),
    }
}

impl Member {
    pub(crate) fn sample_metrics(&self) -> MetricsSample {
        MetricsSample {
            committed: self.raft.committed.get(),
            wal_fsync: self.registry.total(WAL_FSYNC, None),
            backend_commit: self.registry.total(BACKEND_COMMIT, None),
            db_size: self.backend.borrow().rows().size(),
            db_size_in_use: self.backend.borrow().rows().size_in_use(),
            compacted_rows: self.store.borrow().counters().compacted,
            defragmentation: self.registry.total(DEFRAG, None),
            slow_applies: self.registry.total(SLOW_APPLIES, None).0,
            range_requests: self.metrics.handled_total("Range"),
            client_sent_bytes: self.metrics.client_sent.get(),
        }
    }

    /// Renders the member's metrics in the Prometheus text format.
    pub(crate) fn metrics_text(&self) -> String {
        self.collect_metrics().render()
    }

    /// Brings the registry up to date with the member's state, and returns it.
    pub(crate) fn collect_metrics(&self) -> &metrics::Registry {
        let store = self.store.borrow();
        let c = store.counters();
        let backend = self.backend.borrow();
        let registry = &self.registry;
        registry.set("etcd_server_id", vec![("server_id", format!("{:x}", self.id))], 1.0);
        registry.set("etcd_server_version", vec![("server_version", ETCD.to_string())], 1.0);
        registry.reset("etcd_cluster_version");
        if let Some(version) = &self.membership.borrow().cluster_version {
            let version = version.rsplit_once('.').map_or(version.as_str(), |v| v.0);
            registry.set("etcd_cluster_version", vec![("cluster_version", version.into())], 1.0);
        }
        registry.reset("etcd_debugging_server_alarms");
        for (member, kind) in self.alarms.borrow().iter() {
            let name = AlarmType::try_from(*kind).map_or("UNKNOWN", AlarmType::as_str_name);
            let labels = vec![("alarm_type", name.into()), ("server_id", format!("{member:x}"))];
            registry.set("etcd_debugging_server_alarms", labels, 1.0);
        }
        let plain = [
            ("etcd_server_has_leader", i64::from(self.raft.lead.get() != raft::NONE)),
            ("etcd_server_is_leader", i64::from(self.is_leader())),
            ("etcd_server_is_learner", i64::from(self.is_learner())),
            ("etcd_server_proposals_committed_total", self.raft.committed.get() as i64),
            ("etcd_server_proposals_applied_total", self.raft.applied.get() as i64),
            ("etcd_server_quota_backend_bytes", self.config.quota_backend_bytes as i64),
            ("etcd_mvcc_db_total_size_in_bytes", backend.rows().size() as i64),
            ("etcd_mvcc_db_total_size_in_use_in_bytes", backend.rows().size_in_use() as i64),
            ("etcd_mvcc_put_total", c.puts as i64),
            ("etcd_mvcc_delete_total", c.deletes as i64),
            ("etcd_mvcc_range_total", c.ranges as i64),
            ("etcd_mvcc_txn_total", c.txns as i64),
            ("etcd_debugging_mvcc_keys_total", c.keys),
            ("etcd_debugging_mvcc_current_revision", store.revision()),
            ("etcd_debugging_mvcc_compact_revision", store.compact_revision()),
            ("etcd_debugging_mvcc_events_total", c.events as i64),
            ("etcd_debugging_mvcc_total_put_size_in_bytes", c.put_bytes as i64),
            ("etcd_debugging_mvcc_db_compaction_keys_total", c.compacted as i64),
            ("etcd_debugging_mvcc_watch_stream_total", i64::from(store.watch_streams())),
            ("etcd_debugging_mvcc_watcher_total", store.watchers() as i64),
            ("etcd_debugging_mvcc_slow_watcher_total", i64::from(store.unsynced_watchers())),
        ];
        for (name, value) in plain {
            registry.set(name, vec![], value as f64);
        }
        self.metrics.collect(registry);
        registry
    }
}
