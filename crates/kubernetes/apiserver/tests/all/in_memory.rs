//! Runs the registry's create and update steps without storage, admission or managed fields.

use apimachinery::catalog::{self, Gvk};
use apimachinery::codec::json::FieldValidation;
use apimachinery::errors::ApiError;
use apimachinery::time::Time;
use apimachinery::types::corev1::Service;
use apiserver::decode_typed;
use apiserver::registry::service::{self, AllocationError, Pool};
use apiserver::registry::{ResourceInfo, match_namespace, strategy, warnings, wipe_system_fields};
use futures::FutureExt;
use storage::{MediaType, Object, conversion};

/// Fixed replacements for random values and the clock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FixedValues {
    pub uid: String,
    /// `metadata.creationTimestamp`, seconds since 1970.
    pub unix_seconds: i64,
    /// The time of conditions, in Unix seconds.
    pub now: i64,
    /// The suffix of a generated name.
    pub suffix: String,
    pub cluster_ip: String,
    /// The node port of the first Service port; later ports count up from it.
    pub node_port: i64,
    pub health_check_node_port: i64,
}

/// Decodes and defaults a request body, and returns the object and warnings.
pub fn decode(
    gvk: &Gvk,
    body: &[u8],
    media: MediaType,
    validation: FieldValidation,
) -> Result<(Object, Vec<String>), ApiError> {
    let (mut s, warnings) = decode_typed(body, media, gvk, validation)?;
    api::defaults::apply(&mut s);
    let info = catalog::by_kind(gvk).map(ResourceInfo::builtin).ok_or_else(ApiError::no_such_resource)?;
    Ok((Object::Typed(conversion::to_version(s, &info.hub)?), warnings))
}

/// Returns the object that a create would store, and warnings.
pub fn create(
    gvk: &Gvk,
    namespace: &str,
    mut obj: Object,
    fixed: &FixedValues,
) -> Result<(Object, Vec<String>), ApiError> {
    let info = catalog::by_kind(gvk).map(ResourceInfo::builtin).ok_or_else(ApiError::no_such_resource)?;
    match_namespace(&info, namespace, &mut obj)?;
    wipe_system_fields(&mut obj);
    obj.set_creation_timestamp(Some(Time::from_unix(fixed.unix_seconds)));
    obj.set_uid(&fixed.uid);
    if obj.name().is_empty() && !obj.generate_name().is_empty() {
        obj.set_name(&format!("{}{}", obj.generate_name(), fixed.suffix));
    }
    if let Some(s) = obj.downcast_mut::<Service>() {
        let requested: Vec<bool> = s.spec().ports().iter().map(|p| p.node_port() == 0).collect();
        let health_check_requested = s.spec().health_check_node_port() == 0;
        let mut pool = FixedPool { fixed, allocated: Vec::new(), next: 0 };
        match service::begin_create(&mut pool, s).now_or_never() {
            Some(r) => r?,
            None => return Err(ApiError::internal("FixedPool must not block")),
        }
        for (i, p) in s.spec_mut().ports_mut().iter_mut().enumerate() {
            if requested.get(i) == Some(&true) && p.node_port() != 0 {
                p.set_node_port(fixed.node_port + i as i64);
            }
        }
        if health_check_requested && s.spec().health_check_node_port() != 0 {
            s.spec_mut().set_health_check_node_port(fixed.health_check_node_port);
        }
    }
    strategy::prepare_for_create(&info, &mut obj, fixed.now);
    strategy::reject_invalid(&info, obj.name(), &strategy::validate_create(&info, &gvk.group, &obj))?;
    let warnings = obj.typed().map(warnings::on_create).unwrap_or_default();
    strategy::canonicalize(&mut obj);
    Ok((obj, warnings))
}

/// Returns the object that an update would store, and warnings.
pub fn update(
    gvk: &Gvk,
    namespace: &str,
    mut obj: Object,
    old: &Object,
) -> Result<(Object, Vec<String>), ApiError> {
    let info = catalog::by_kind(gvk).map(ResourceInfo::builtin).ok_or_else(ApiError::no_such_resource)?;
    match_namespace(&info, namespace, &mut obj)?;
    strategy::before_update(&info, "", &mut obj, old);
    strategy::reject_invalid(
        &info,
        obj.name(),
        &strategy::validate_update(&info, &gvk.group, "", &obj, old),
    )?;
    let warnings = match (&obj, old) {
        (Object::Typed(new), Object::Typed(old)) => warnings::on_update(new, old, ""),
        _ => Vec::new(),
    };
    strategy::canonicalize(&mut obj);
    Ok((obj, warnings))
}

struct FixedPool<'a> {
    fixed: &'a FixedValues,
    allocated: Vec<i64>,
    next: i64,
}

impl Pool for FixedPool<'_> {
    async fn allocate_ip(&mut self, requested: &str, _: &str, _: &str) -> Result<String, AllocationError> {
        if requested.is_empty() {
            return Ok(self.fixed.cluster_ip.clone());
        }
        let range = service::Cidr::parse("10.96.0.0/12");
        if range.is_some_and(|c| c.contains(requested)) {
            return Ok(requested.to_owned());
        }
        Err(AllocationError::Field(format!(
            "the provided IP ({requested}) is not in the valid range. The range of valid IPs is 10.96.0.0/12"
        )))
    }

    async fn allocate_port(&mut self, requested: Option<i64>) -> Result<i64, AllocationError> {
        match requested {
            None => {
                // Outside the valid range, so that it cannot collide with a requested port.
                self.next += 1;
                Ok(100_000 + self.next)
            }
            Some(n) if !(30000..=32767).contains(&n) => Err(AllocationError::Field(
                "provided port is not in the valid range. The range of valid ports is 30000-32767".to_owned(),
            )),
            Some(n) if self.allocated.contains(&n) => {
                Err(AllocationError::Field("provided port is already allocated".to_owned()))
            }
            Some(n) => {
                self.allocated.push(n);
                Ok(n)
            }
        }
    }

    fn release_ip_later(&mut self, _: &str) {}
    fn release_port_later(&mut self, _: i64) {}
}
