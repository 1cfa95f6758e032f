//! The registry's part of a create or update as a function of the object alone: no storage, no admission, no managed
//! fields, and what a server would draw at random or read from the clock is given. The handlers go through the same steps,
//! one stage after the other.

use apimachinery::catalog::{self, Gvk};
use apimachinery::codec::json::FieldValidation;
use apimachinery::errors::ApiError;
use apiserver::decode_typed;
use apiserver::registry::service::{self, Pool, Refusal};
use apiserver::registry::{Info, match_namespace, strategy, warnings, wipe_system_fields};
use futures::FutureExt;
use storage::{MediaType, Object, conversion};

/// What a server would draw at random or read from the clock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drawn {
    /// `metadata.uid`
    pub uid: String,
    /// `metadata.creationTimestamp`, seconds since 1970.
    pub unix_seconds: i64,
    /// Times of conditions, seconds since 1970.
    pub now: i64,
    /// End of a generated name.
    pub suffix: String,
    /// Cluster IP of a Service that asks for any.
    pub cluster_ip: String,
    /// Node port of a Service's first port that asks for any; the following ones count on from it.
    pub node_port: i64,
    /// Health check's node port.
    pub health_check_node_port: i64,
}

/// A body as an object with its defaults, and warnings.
///
/// # Errors
/// 400 for what cannot be decoded.
pub fn decode(
    gvk: &Gvk,
    body: &[u8],
    media: MediaType,
    validation: FieldValidation,
) -> Result<(Object, Vec<String>), ApiError> {
    let (mut s, warned) = decode_typed(body, media, gvk, validation)?;
    api::defaults::apply(&mut s);
    let info = catalog::by_kind(gvk).map(Info::builtin).ok_or_else(ApiError::no_such_resource)?;
    Ok((Object::Typed(conversion::to_version(s, &info.hub)), warned))
}

/// A new object as it is stored, and warnings.
///
/// # Errors
/// 400 for a wrong namespace, 422 for what validation finds.
pub fn create(
    gvk: &Gvk,
    namespace: &str,
    mut obj: Object,
    drawn: &Drawn,
) -> Result<(Object, Vec<String>), ApiError> {
    let info = catalog::by_kind(gvk).map(Info::builtin).ok_or_else(ApiError::no_such_resource)?;
    match_namespace(&info, namespace, &mut obj)?;
    wipe_system_fields(&mut obj);
    obj.set_time("metadata.creationTimestamp", drawn.unix_seconds);
    obj.set_str("metadata.uid", &drawn.uid);
    if obj.name().is_empty() && !obj.str_at("metadata.generateName").is_empty() {
        let name = format!("{}{}", obj.str_at("metadata.generateName"), drawn.suffix);
        obj.set_str("metadata.name", &name);
    }
    if info.is_service()
        && let Object::Typed(s) = &mut obj
    {
        let asked: Vec<bool> =
            s.structs_at("spec.ports").map(|p| p.int_at("nodePort").unwrap_or(0) == 0).collect();
        let hc_asked = s.int_at("spec.healthCheckNodePort").unwrap_or(0) == 0;
        let mut pool = FixedPool { drawn, taken: Vec::new(), next: 0 };
        match service::begin_create(&mut pool, s).now_or_never() {
            Some(r) => r?,
            None => return Err(ApiError::internal("a fixed pool waits")),
        }
        for (i, p) in s.structs_at_mut("spec.ports").enumerate() {
            if asked.get(i) == Some(&true) && p.int_at("nodePort").unwrap_or(0) != 0 {
                p.set("nodePort", drawn.node_port + i as i64);
            }
        }
        if hc_asked && s.int_at("spec.healthCheckNodePort").unwrap_or(0) != 0 {
            s.set_at("spec.healthCheckNodePort", drawn.health_check_node_port);
        }
    }
    strategy::prepare_for_create(&info, &mut obj, drawn.now);
    strategy::refuse(&info, obj.name(), &strategy::validate_create(&info, &gvk.group, &obj))?;
    let warned = obj.typed().map(|s| warnings::on_create(&info, s)).unwrap_or_default();
    strategy::canonicalize(&info, &mut obj);
    Ok((obj, warned))
}

/// A changed object as it is stored, and warnings. The resourceVersion stays as it came.
///
/// # Errors
/// 400 for a wrong namespace, 422 for what validation finds.
pub fn update(
    gvk: &Gvk,
    namespace: &str,
    mut obj: Object,
    old: &Object,
) -> Result<(Object, Vec<String>), ApiError> {
    let info = catalog::by_kind(gvk).map(Info::builtin).ok_or_else(ApiError::no_such_resource)?;
    match_namespace(&info, namespace, &mut obj)?;
    strategy::before_update(&info, "", &mut obj, old);
    strategy::refuse(&info, obj.name(), &strategy::validate_update(&info, &gvk.group, "", &obj, old))?;
    let warned = match (&obj, old) {
        (Object::Typed(new), Object::Typed(old)) => warnings::on_update(&info, new, old, ""),
        _ => Vec::new(),
    };
    strategy::canonicalize(&info, &mut obj);
    Ok((obj, warned))
}

/// Gives the drawn values; remembers what it gave.
struct FixedPool<'a> {
    drawn: &'a Drawn,
    taken: Vec<i64>,
    next: i64,
}

impl Pool for FixedPool<'_> {
    async fn take_ip(&mut self, wanted: &str, _: &str, _: &str) -> Result<String, Refusal> {
        if wanted.is_empty() {
            return Ok(self.drawn.cluster_ip.clone());
        }
        let range = service::Cidr::parse("10.96.0.0/12");
        if range.is_some_and(|c| c.contains(wanted)) {
            return Ok(wanted.to_owned());
        }
        Err(Refusal::Field(format!(
            "the provided IP ({wanted}) is not in the valid range. The range of valid IPs is 10.96.0.0/12"
        )))
    }

    async fn take_port(&mut self, wanted: Option<i64>) -> Result<i64, Refusal> {
        match wanted {
            None => {
                // Far from the range, so that it never meets one that was asked for by number.
                self.next += 1;
                Ok(100_000 + self.next)
            }
            Some(n) if !(30000..=32767).contains(&n) => Err(Refusal::Field(
                "provided port is not in the valid range. The range of valid ports is 30000-32767".to_owned(),
            )),
            Some(n) if self.taken.contains(&n) => {
                Err(Refusal::Field("provided port is already allocated".to_owned()))
            }
            Some(n) => {
                self.taken.push(n);
                Ok(n)
            }
        }
    }

    fn release_ip_later(&mut self, _: &str) {}
    fn release_port_later(&mut self, _: i64) {}
}
