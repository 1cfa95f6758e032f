//! Shared by the `kubectl create TYPE` commands: common flags, and sending an object like a typed client.

use crate::errors::KubectlError;
use crate::options::{DryRun, LAST_APPLIED};
use crate::printers::ObjectPrinter;
use crate::resource::builder::Info;
use crate::{Call, RunResult};
use apimachinery::catalog::{self, Gvk};
use apimachinery::codec::json::FieldValidation;
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use trace::ObjectResult;
use wire::http::Request;

pub(crate) const PLAIN: &[Flag] = flags!();

/// Combines a generator's flags with the common `create` flags.
macro_rules! flags {
    ($($own:expr),* $(,)?) => {{
        const OWN: &[Flag] = &[$($own),*];
        const ALL: [Flag; OWN.len() + $crate::options::CREATE.len()] = {
            let mut all = [("", ' ', gocompat::pflag::FlagType::Bool); OWN.len() + $crate::options::CREATE.len()];
            let mut i = 0;
            while i < all.len() {
                all[i] = if i < OWN.len() { OWN[i] } else { $crate::options::CREATE[i - OWN.len()] };
                i += 1;
            }
            all
        };
        &ALL
    }};
}
pub(crate) use flags;

/// Declares a string flag without a shorthand.
pub(crate) const fn value(name: &'static str) -> Flag {
    (name, ' ', FlagType::String)
}

pub(crate) fn object(api_version: &str, kind: &str, name: &str) -> Json {
    let mut o = Json::obj();
    o.set_at("apiVersion", api_version);
    o.set_at("kind", kind);
    o.set_at("metadata.name", name);
    o
}

impl Call {
    /// Returns the single NAME argument before `--`.
    pub(crate) fn name_argument(&self) -> Result<&str, crate::ExitError> {
        let n = self.flags.dash.unwrap_or(self.flags.args.len());
        match self.flags.args.first() {
            Some(name) if n == 1 && name.is_empty() => Err(crate::ExitError::error("name must be specified")),
            Some(name) if n == 1 => Ok(name),
            _ => Err(self.usage(format!("exactly one NAME is required, got {n}"))),
        }
    }

    /// Returns the values of a repeated or comma-separated flag.
    pub(crate) fn comma_list(&self, flag: &str) -> Vec<String> {
        self.flags
            .all(flag)
            .iter()
            .filter(|v| !v.is_empty())
            .flat_map(|v| v.split(','))
            .map(str::to_owned)
            .collect()
    }

    /// Fails unless all of `flags` are set.
    pub(crate) fn required(&self, flags: &[&str]) -> Result<(), KubectlError> {
        let missing: Vec<String> =
            flags.iter().filter(|f| self.flags.get(f).is_none()).map(|f| format!("\"{f}\"")).collect();
        if missing.is_empty() {
            return Ok(());
        }
        Err(KubectlError::text(format!("required flag(s) {} not set", missing.join(", "))))
    }
}

/// Creates a generated object. `failed`, if not empty, prefixes the server's error.
pub(crate) async fn finish(call: &Call, mut object: Json, failed: &str) -> RunResult {
    let gvk = Gvk::from_api_version(object.str_at("apiVersion"), object.str_at("kind"));
    let Some(resource) = catalog::by_kind(&gvk).cloned() else {
        return Err(call.not_modelled(format!("create {}", gvk.kind)).into());
    };
    let (dry, validation) = (call.dry_run_mode().await?, call.validation()?);
    let mut form = ObjectPrinter::of_objects(call)?;
    if let Some(f) = &mut form {
        f.typed = true;
    }
    if resource.namespaced && call.flags.get("namespace").is_some_and(|n| !n.is_empty()) {
        object.set_at("metadata.namespace", call.namespace.as_str());
    }
    if call.flags.on("save-config") {
        // Typed clients serialize fields in struct order.
        let text = format!("{}\n", crate::printers::compact(&object).unwrap_or_else(|| object.to_text()));
        let mut own = object.at("metadata.annotations").and_then(Json::as_obj).cloned().unwrap_or_default();
        own.insert(LAST_APPLIED.to_owned(), text.into());
        object.set_at("metadata.annotations", own);
    }
    let info = Info {
        namespace: if resource.namespaced { call.namespace.clone() } else { String::new() },
        resource,
        name: object.str_at("metadata.name").to_owned(),
        list: false,
        query: Vec::new(),
        subresource: String::new(),
        object: Json::Null,
        source: String::new(),
        text: String::new(),
    };
    if dry != DryRun::Client {
        let to = info.collection(&call.write_query("kubectl-create", validation, dry));
        object = match send(call, Some(&info), &gvk, &object, &to).await {
            Ok(made) => made,
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) if failed.is_empty() => return Err(p.into()),
            Err(p) => return Err(KubectlError::text(format!("{failed}{}", p.message())).into()),
        };
    }
    call.report(form.as_ref(), &info.resource, &object, (ObjectResult::Created, "created"), dry).await?;
    Ok(0)
}

/// POSTs the object as protobuf, like a typed client.
pub(crate) async fn send(
    call: &Call,
    about: Option<&Info>,
    gvk: &Gvk,
    object: &Json,
    to: &str,
) -> Result<Json, KubectlError> {
    let (typed, _) = apimachinery::codec::json::decode(gvk, object, FieldValidation::Ignore)
        .map_err(|e| KubectlError::text(e.to_string()))?;
    let media = "application/vnd.kubernetes.protobuf";
    let req = Request::new("POST", to)
        .with_header("Accept", format!("{media},application/json"))
        .with_header("Content-Type", media)
        .with_body(apimachinery::codec::proto::encode(gvk, &typed));
    call.http.call(req, "", about).await
}
