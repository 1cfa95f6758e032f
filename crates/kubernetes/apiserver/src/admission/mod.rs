//! Admission: the plugins that are on by default, in the original's order. Mutating ones change the object before the
//! strategy, validating ones look at it just before it is stored.

mod asked;
mod limits;
mod namespace;
mod pods;
mod podsecurity;
mod policy;
mod quota;
mod runtime;
mod serviceaccount;
mod storage;
mod webhook;

use crate::authn::User;
use crate::env::Note;
use crate::object::Object;
use crate::server::Server;
use apimachinery::errors::ApiError;
use sim::{Ctx, Stage};
use std::rc::Rc;

/// What is being done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    /// POST
    Create,
    /// PUT, PATCH
    Update,
    /// DELETE
    Delete,
}

/// What the plugins know of a request.
#[derive(Clone, Debug)]
pub struct Attributes {
    /// What is being done.
    pub verb: Verb,
    /// API group; empty: core.
    pub group: String,
    /// Plural: `pods`.
    pub resource: String,
    /// In the singular: `Pod`; of a subresource its parent's.
    pub kind: String,
    /// As `status`, or empty.
    pub subresource: String,
    /// Empty for cluster-scoped objects.
    pub namespace: String,
    /// Empty if it is not known yet.
    pub name: String,
    /// Who asks.
    pub user: User,
    /// `dryRun=All`: nothing will be stored, so plugins must not count it.
    pub dry_run: bool,
}

impl Attributes {
    /// Whether it is about this resource of the core group.
    fn core(&self, resource: &str) -> bool {
        self.group.is_empty() && self.resource == resource
    }
}

/// How a plugin stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Modelled {
    /// It does its work.
    Yes,
    /// It lets everything pass here.
    PassThrough,
}

/// Name, on by default, mutates, validates, modelled; in order of execution.
pub const PLUGINS: &[(&str, bool, bool, bool, Modelled)] = &[
    ("AlwaysAdmit", false, true, true, Modelled::PassThrough),
    ("NamespaceAutoProvision", false, true, false, Modelled::PassThrough),
    ("NamespaceLifecycle", true, true, false, Modelled::Yes),
    ("NamespaceExists", false, false, true, Modelled::PassThrough),
    ("LimitPodHardAntiAffinityTopology", false, false, true, Modelled::PassThrough),
    ("LimitRanger", true, true, true, Modelled::Yes),
    ("ServiceAccount", true, true, true, Modelled::Yes),
    ("NodeRestriction", false, true, false, Modelled::PassThrough),
    ("TaintNodesByCondition", true, true, false, Modelled::Yes),
    ("AlwaysPullImages", false, true, true, Modelled::PassThrough),
    ("ImagePolicyWebhook", false, false, true, Modelled::PassThrough),
    ("PodSecurity", true, false, true, Modelled::Yes),
    ("PodNodeSelector", false, true, true, Modelled::PassThrough),
    ("Priority", true, true, true, Modelled::Yes),
    ("DefaultTolerationSeconds", true, true, false, Modelled::Yes),
    ("PodTolerationRestriction", false, true, true, Modelled::PassThrough),
    ("EventRateLimit", false, false, true, Modelled::PassThrough),
    ("ExtendedResourceToleration", false, true, false, Modelled::PassThrough),
    ("DefaultStorageClass", true, true, false, Modelled::Yes),
    ("StorageObjectInUseProtection", true, true, false, Modelled::Yes),
    ("PodGroupProtection", true, true, false, Modelled::PassThrough),
    ("OwnerReferencesPermissionEnforcement", false, false, true, Modelled::PassThrough),
    ("PersistentVolumeClaimResize", true, false, true, Modelled::Yes),
    ("RuntimeClass", true, true, true, Modelled::Yes),
    ("CertificateApproval", true, false, true, Modelled::PassThrough),
    ("CertificateSigning", true, false, true, Modelled::PassThrough),
    ("ClusterTrustBundleAttest", true, false, true, Modelled::PassThrough),
    ("CertificateSubjectRestriction", true, false, true, Modelled::PassThrough),
    ("DefaultIngressClass", true, true, false, Modelled::Yes),
    ("DenyServiceExternalIPs", false, false, true, Modelled::PassThrough),
    ("PodTopologyLabels", true, true, false, Modelled::PassThrough),
    ("PodGroupWorkloadExists", true, false, true, Modelled::PassThrough),
    ("NodeDeclaredFeatureValidator", true, false, true, Modelled::PassThrough),
    ("JobValidation", true, false, true, Modelled::PassThrough),
    ("PodResizeValidator", true, false, true, Modelled::PassThrough),
    ("MutatingAdmissionPolicy", true, true, false, Modelled::PassThrough),
    ("MutatingAdmissionWebhook", true, true, false, Modelled::Yes),
    ("ValidatingAdmissionPolicy", true, false, true, Modelled::Yes),
    ("ValidatingAdmissionWebhook", true, false, true, Modelled::Yes),
    ("ResourceQuota", true, false, true, Modelled::Yes),
    ("AlwaysDeny", false, true, true, Modelled::PassThrough),
];

/// Whether someone who asks for this plugin would not get what they expect. NodeRestriction, which kubeadm turns on everywhere, forbids
/// nothing that the kubelets here do.
pub fn does_nothing(name: &str) -> bool {
    !["AlwaysAdmit", "NodeRestriction"].contains(&name)
        && PLUGINS.iter().any(|p| p.0 == name && !p.1 && p.4 == Modelled::PassThrough)
}

/// Names of all plugins.
pub const NAMES: [&str; 41] = {
    let mut names = [""; 41];
    let mut i = 0;
    while i < 41 {
        names[i] = PLUGINS[i].0;
        i += 1;
    }
    names
};

fn enabled(server: &Server, name: &str, default: bool) -> bool {
    let flags = &server.env.flags;
    if flags.disable_admission_plugins.contains(name) {
        return false;
    }
    default || flags.enable_admission_plugins.contains(name)
}

/// The mutating phase: stage *mutate*.
pub async fn mutate(
    server: &Rc<Server>,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: &mut Object,
    old: Option<&Object>,
    attempt: u32,
) -> Result<(), ApiError> {
    let span = server.env.stage(ctx, Stage::Mutate).await;
    span.note("attempt", attempt.to_string());
    span.came_as(obj);
    let mut before = span.is_some().then(|| obj.clone());
    for (name, default, mutates, _, modelled) in PLUGINS {
        if !mutates || !enabled(server, name, *default) || *modelled == Modelled::PassThrough {
            continue;
        }
        let result = match *name {
            "NamespaceLifecycle" => namespace::lifecycle(server, ctx, a).await,
            "LimitRanger" => limits::mutate(server, a, obj),
            "ServiceAccount" => serviceaccount::mutate(server, ctx, a, obj).await,
            "TaintNodesByCondition" => pods::taint_node(a, obj),
            "Priority" => pods::priority(server, ctx, a, obj, old).await,
            "DefaultTolerationSeconds" => pods::tolerations(a, obj),
            "RuntimeClass" => runtime::mutate(server, ctx, a, obj).await,
            "DefaultStorageClass" => storage::default_class(server, a, obj),
            "DefaultIngressClass" => storage::default_ingress_class(server, a, obj),
            "StorageObjectInUseProtection" => storage::protect(a, obj),
            "MutatingAdmissionWebhook" => {
                webhook::ask(server, ctx, "mutatingwebhookconfigurations", a, Some(&*obj), old).await
            }
            _ => Ok(()),
        };
        if let Err(e) = result {
            span.note("refused by", format!("{name}: {}", e.message));
            return Err(e);
        }
        if before.as_ref().is_some_and(|b| b != obj) {
            before = Some(obj.clone());
            span.word("changed by", name);
        } else {
            span.word("passed", name);
        }
    }
    span.went_as(obj);
    Ok(())
}

/// The validating phase: stage *admit*. For a deletion only the old object is given. `warn` takes warnings for the client.
pub async fn validate(
    server: &Rc<Server>,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: Option<&Object>,
    old: Option<&Object>,
    warn: &dyn Fn(String),
) -> Result<(), ApiError> {
    let span = server.env.stage(ctx, Stage::Admit).await;
    if let Some(obj) = obj.or(old) {
        span.came_as(obj);
    }
    for (name, default, _, validates, modelled) in PLUGINS {
        if !validates || !enabled(server, name, *default) || *modelled == Modelled::PassThrough {
            continue;
        }
        let result = match (*name, obj) {
            ("LimitRanger", Some(obj)) => limits::validate(server, a, obj),
            ("ServiceAccount", Some(obj)) => serviceaccount::validate(server, ctx, a, obj).await,
            ("PodSecurity", Some(obj)) => podsecurity::validate(server, ctx, a, obj, old, warn).await,
            ("PersistentVolumeClaimResize", Some(obj)) => storage::resize(server, a, obj, old),
            ("RuntimeClass", Some(obj)) => runtime::validate(server, ctx, a, obj).await,
            ("Priority", Some(obj)) => pods::validate_priority(server, a, obj),
            ("ValidatingAdmissionPolicy", _) => policy::validate(server, ctx, a, obj, old, warn).await,
            ("ValidatingAdmissionWebhook", _) => {
                webhook::ask(server, ctx, "validatingwebhookconfigurations", a, obj, old).await
            }
            ("ResourceQuota", Some(obj)) => quota::validate(server, ctx, a, obj, old).await,
            _ => Ok(()),
        };
        if let Err(e) = result {
            span.note("refused by", format!("{name}: {}", e.message));
            return Err(e);
        }
        span.word("passed", name);
    }
    Ok(())
}

/// Whether an object of the core group exists, in the cache or in etcd.
pub(crate) async fn find(
    server: &Rc<Server>,
    ctx: Option<Ctx>,
    group: &str,
    resource: &str,
    namespace: &str,
    name: &str,
) -> Option<Rc<Object>> {
    let registry = server.registry(group, resource)?;
    let key = registry.key(namespace, name).ok()?;
    if let Some(found) = registry.cacher.as_ref().filter(|c| c.ready()).and_then(|c| c.peek(&key)) {
        return Some(found);
    }
    registry.store.get(ctx, &key).await.ok().flatten()
}

/// Everything of a resource in a namespace, as the cache has it.
pub(crate) fn all(server: &Rc<Server>, group: &str, resource: &str, namespace: &str) -> Vec<Rc<Object>> {
    let Some(registry) = server.registry(group, resource) else { return Vec::new() };
    let root = registry.root(namespace);
    registry.cacher.as_ref().map(|c| c.peek_all(&root)).unwrap_or_default()
}
