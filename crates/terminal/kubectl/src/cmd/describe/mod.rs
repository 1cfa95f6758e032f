//! `kubectl describe`.
//!
//! Each kind has a function from [`Describer`] to text. Other kinds use `generic.rs`.

mod common;
mod containers;
mod core;
mod csr;
mod events;
mod generic;
mod jobs;
mod networking;
mod node;
mod pod;
mod policy;
mod prefix_writer;
mod rbac;
mod service;
mod storage;
mod volumes;
mod workloads;

use crate::errors::{KubectlError, done};
use crate::http::Purpose;
use crate::resource::builder::{Builder, Info, with_query};
use crate::resource::target;
use crate::{Call, ExitError, RunResult};
use apimachinery::catalog::{self, Gvr};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use futures::future::LocalBoxFuture;
use gocompat::pflag::{Flag, FlagType};
use prefix_writer::PrefixWriter;
use wire::http::Request;

pub(crate) const FLAGS: &[Flag] = &[
    ("all-namespaces", 'A', FlagType::Bool),
    ("chunk-size", ' ', FlagType::Int),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("show-events", ' ', FlagType::Bool),
];

pub(crate) struct Describer<'a> {
    call: &'a Call,
    info: &'a Info,
    show_events: bool,
    /// Page size of list requests.
    chunk: i64,
}

type Text<'a> = LocalBoxFuture<'a, Result<String, KubectlError>>;

impl Describer<'_> {
    async fn text(&self) -> Result<String, KubectlError> {
        let text: Text<'_> = match (self.info.resource.group.as_str(), self.info.resource.kind.as_str()) {
            ("", "ConfigMap") => Box::pin(core::config_map(self)),
            ("", "Endpoints") => Box::pin(service::endpoints_object(self)),
            ("", "LimitRange") => Box::pin(core::limit_range(self)),
            ("", "Namespace") => Box::pin(core::namespace(self)),
            ("", "Node") => Box::pin(node::node(self)),
            ("", "PersistentVolume") => Box::pin(storage::persistent_volume(self)),
            ("", "PersistentVolumeClaim") => Box::pin(storage::persistent_volume_claim(self)),
            ("", "Pod") => Box::pin(pod::pod(self)),
            ("", "ReplicationController") => Box::pin(workloads::replication_controller(self)),
            ("", "ResourceQuota") => Box::pin(core::quota(self)),
            ("", "Secret") => Box::pin(core::secret(self)),
            ("", "Service") => Box::pin(service::service(self)),
            ("", "ServiceAccount") => Box::pin(core::service_account(self)),
            ("apps", "DaemonSet") => Box::pin(workloads::daemon_set(self)),
            ("apps", "Deployment") => Box::pin(workloads::deployment(self)),
            ("apps", "ReplicaSet") => Box::pin(workloads::replica_set(self)),
            ("apps", "StatefulSet") => Box::pin(workloads::stateful_set(self)),
            ("autoscaling", "HorizontalPodAutoscaler") => Box::pin(policy::autoscaler(self)),
            ("batch", "CronJob") => Box::pin(jobs::cron_job(self)),
            ("batch", "Job") => Box::pin(jobs::job(self)),
            ("certificates.k8s.io", "CertificateSigningRequest") => {
                Box::pin(csr::certificate_signing_request(self))
            }
            ("discovery.k8s.io", "EndpointSlice") => Box::pin(service::endpoint_slice(self)),
            ("networking.k8s.io", "IPAddress") => Box::pin(service::ip_address(self)),
            ("networking.k8s.io", "Ingress") => Box::pin(networking::ingress(self)),
            ("networking.k8s.io", "IngressClass") => Box::pin(networking::ingress_class(self)),
            ("networking.k8s.io", "NetworkPolicy") => Box::pin(networking::network_policy(self)),
            ("networking.k8s.io", "ServiceCIDR") => Box::pin(service::service_cidr(self)),
            ("policy", "PodDisruptionBudget") => Box::pin(policy::pod_disruption_budget(self)),
            ("rbac.authorization.k8s.io", "ClusterRole") => Box::pin(rbac::role(self)),
            ("rbac.authorization.k8s.io", "Role") => Box::pin(rbac::role(self)),
            ("rbac.authorization.k8s.io", "ClusterRoleBinding") => Box::pin(rbac::binding(self)),
            ("rbac.authorization.k8s.io", "RoleBinding") => Box::pin(rbac::binding(self)),
            ("scheduling.k8s.io", "PriorityClass") => Box::pin(policy::priority_class(self)),
            ("storage.k8s.io", "CSINode") => Box::pin(storage::csi_node(self)),
            ("storage.k8s.io", "StorageClass") => Box::pin(storage::storage_class(self)),
            ("storage.k8s.io", "VolumeAttributesClass") => Box::pin(storage::volume_attributes_class(self)),
            _ => Box::pin(generic::generic(self)),
        };
        text.await
    }

    /// Fetches the object again, as upstream's typed client does.
    async fn object(&self) -> Result<Json, KubectlError> {
        let i = self.info;
        self.get(
            &target(
                &i.resource,
                Some(&i.namespace).filter(|n| !n.is_empty()).map(String::as_str),
                Some(&i.name),
            ),
            Some(i),
        )
        .await
    }

    /// Sends a GET that prefers protobuf, like a typed client.
    async fn get(&self, to: &str, about: Option<&Info>) -> Result<Json, KubectlError> {
        let req = Request::new("GET", to)
            .with_header("Accept", "application/vnd.kubernetes.protobuf,application/json");
        self.call.http.call(req, "", about).await
    }

    /// Lists a resource (`apps/v1/replicasets`) in a namespace, with pagination.
    async fn list(
        &self,
        resource: &str,
        namespace: &str,
        query: &[(&str, String)],
    ) -> Result<Vec<Json>, KubectlError> {
        let mut parts = resource.rsplitn(3, '/');
        let (name, version, group) = (parts.next(), parts.next(), parts.next());
        let gvr = Gvr::new(group.unwrap_or(""), version.unwrap_or(""), name.unwrap_or(""));
        let Some(r) = catalog::by_gvr(&gvr) else { return Ok(Vec::new()) };
        let base = target(r, Some(namespace).filter(|n| !n.is_empty()), None);
        let limit = if self.chunk > 0 { self.chunk.to_string() } else { String::new() };
        let (mut out, mut next) = (Vec::new(), String::new());
        loop {
            let mut q: Vec<(&str, &str)> = query.iter().map(|(k, v)| (*k, v.as_str())).collect();
            q.extend([("limit", limit.as_str()), ("continue", next.as_str())]);
            let page = self.get(&with_query(base.clone(), &mut q), None).await?;
            out.extend(page.items_at("items").iter().cloned());
            next = page.str_at("metadata.continue").to_owned();
            if next.is_empty() {
                return Ok(out);
            }
        }
    }

    /// Fetches the object and its events and describes them with `write`.
    async fn simple(&self, write: impl Fn(&mut PrefixWriter, &Json)) -> Result<String, KubectlError> {
        let o = self.object().await?;
        let events = self.events(&o).await;
        let mut w = PrefixWriter::default();
        write(&mut w, &o);
        self.put_events(&mut w, events);
        Ok(w.finish())
    }
}

pub(crate) async fn describe(call: &Call) -> RunResult {
    let flags = &call.flags;
    let files = flags.get("filename").is_some() || flags.get("kustomize").is_some();
    if flags.args.is_empty() && !files {
        return Err(ExitError::error(
            "You must specify the type of resource to describe. Use \"kubectl api-resources\" for a complete list of \
             supported resources.\n",
        ));
    }
    call.http.usable()?;
    let chunk = flags.int("chunk-size").unwrap_or(500);
    let mut builder = Builder::of(call);
    builder.allow_empty_selector = true;
    let found = match builder.clone().find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors),
    };
    let (mut infos, mut errors) = (Vec::new(), Vec::new());
    for i in call.objects(found, false).await {
        match i {
            Ok(i) => infos.push(i),
            Err(p) => errors.push(p),
        }
    }
    let show_events = if flags.get("show-events").is_some() {
        flags.on("show-events")
    } else {
        errors.is_empty() && infos.len() <= 1
    };
    if let [missing] = errors.as_slice()
        && missing.is(StatusReason::NotFound)
        && let [word, prefix] = flags.args.as_slice()
    {
        return by_prefix(call, word, prefix, missing.clone(), show_events, chunk).await;
    }
    let mut first = true;
    for info in &infos {
        match (Describer { call, info, show_events, chunk }).text().await {
            Ok(text) => {
                let between = if std::mem::take(&mut first) { "" } else { "\n\n" };
                call.cmd.out(format!("{between}{text}")).await?;
            }
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) if errors.iter().any(|e| e.message() == p.message()) => {}
            Err(p) => errors.push(p),
        }
    }
    if infos.is_empty() && errors.is_empty() {
        let here = format!("No resources found in {} namespace.", call.namespace);
        call.note(if flags.on("all-namespaces") { "No resources found" } else { &here }).await?;
    }
    done(errors)
}

/// Describes the objects whose names start with `prefix`, when no name matches exactly.
async fn by_prefix(
    call: &Call,
    word: &str,
    prefix: &str,
    missing: KubectlError,
    show_events: bool,
    chunk: i64,
) -> RunResult {
    let mut builder = Builder { args: vec![word.to_owned()], ..Builder::default() };
    builder.allow_empty_selector = true;
    builder.single_type = true;
    // The list is only a search for names, so it is auxiliary.
    let purpose = call.http.purpose.replace(Purpose::Write);
    let listed = match builder.find(call).await {
        Ok(found) => call.objects(found.infos, false).await,
        Err(errors) => return done(errors),
    };
    call.http.purpose.set(purpose);
    let mut any = false;
    for info in listed {
        let info = info?;
        if info.name.starts_with(prefix) {
            any = true;
            let text = Describer { call, info: &info, show_events, chunk }.text().await?;
            call.line(text).await?;
        }
    }
    if any { Ok(0) } else { Err(missing.into()) }
}

/// Describes a Pod template for `rollout`, leaving tabs unexpanded.
pub(crate) fn template_text(template: Option<&Json>) -> String {
    let mut sheet = prefix_writer::PrefixWriter::default();
    pod::template(&mut sheet, template);
    sheet.plain()
}
