//! `kubectl config set` and `unset`: change a property by path. An entry name may contain dots; it ends at
//! the first known field name.

use crate::kubeconfig::base64;
use crate::kubeconfig::fields::{CONFIG, Field, Shape};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::{Json, Map};
use base64::Engine;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;

pub(crate) const SET: &[Flag] = &[("set-raw-bytes", ' ', FlagType::Bool)];

/// Resolves a property path to its steps and final shape.
fn steps(path: &str) -> Result<(Vec<String>, Option<Shape>), String> {
    let (mut parts, mut out): (Vec<&str>, Vec<String>) = (path.split('.').collect(), Vec::new());
    let (mut fields, mut ty): (&[Field], &str) = (CONFIG, "api.Config");
    loop {
        let name = parts.remove(0);
        let Some(f) = fields.iter().find(|f| f.name == name) else {
            return Err(format!("unable to parse {path} after [{}] at {ty}", out.join(" ")));
        };
        out.push(name.to_owned());
        match f.shape {
            shape if parts.is_empty() => return Ok((out, Some(shape))),
            Shape::Named(key, inner) => {
                let known = |p: &&str| inner.iter().any(|f| f.name == *p);
                let end = parts.iter().skip(1).position(known).map_or(parts.len(), |n| n + 1);
                out.push(parts.drain(..end).collect::<Vec<_>>().join("."));
                if parts.is_empty() {
                    return Ok((out, None));
                }
                fields = inner;
                ty = match key {
                    "cluster" => "*api.Cluster",
                    "user" => "*api.AuthInfo",
                    _ => "*api.Context",
                };
            }
            Shape::Struct(inner) if name == "preferences" => (fields, ty) = (inner, "api.Preferences"),
            _ => return Err(format!("unable to parse one or more field values of {path}")),
        }
    }
}

/// Parses a value for a field of this shape.
fn value(shape: Option<Shape>, text: &str, raw: bool) -> Result<Json, String> {
    match shape {
        Some(Shape::Text) => Ok(text.into()),
        Some(Shape::Bool) => gocompat::strconv::parse_bool(text).map(Json::from),
        Some(Shape::Bytes) if raw => Ok(base64(text.as_bytes()).into()),
        Some(Shape::Bytes) => {
            let engine = &base64::engine::general_purpose::STANDARD;
            let data = engine.decode(text).map_err(|e| {
                let at = match e {
                    base64::DecodeError::InvalidByte(at, _) => at,
                    _ => text.len() / 4 * 4,
                };
                format!("error decoding input value: illegal base64 data at input byte {at}")
            })?;
            Ok(base64(&data).into())
        }
        Some(Shape::Other) => Err("unrecognized slice type. string".into()),
        _ => Err("can't set a map to a value: map[]".into()),
    }
}

/// `kubectl config set`
pub(crate) async fn set(call: &Call) -> RunResult {
    let [name, text] = call.flags.args.as_slice() else { return Err(call.unexpected().await) };
    if text.is_empty() {
        return Err(ExitError::error("you cannot use set to unset a property"));
    }
    if name.is_empty() {
        return Err(ExitError::error("you must specify a property"));
    }
    let mut config = call.kubeconfig()?;
    let (steps, shape) = steps(name).map_err(ExitError::error)?;
    let value = value(shape, text, call.flags.on("set-raw-bytes")).map_err(ExitError::error)?;
    let mut at = &mut config.all;
    for s in &steps {
        if !matches!(at, Json::Obj(_)) {
            *at = Json::obj();
        }
        let Json::Obj(m) = at else { return Err(ExitError::error("unrecognized type")) };
        at = m.entry(s.clone()).or_default();
    }
    *at = value;
    config.save(&call.cmd, false)?;
    call.line(format!("Property {} set.", quote(name))).await?;
    Ok(0)
}

/// `kubectl config unset`
pub(crate) async fn unset(call: &Call) -> RunResult {
    let [name] = call.flags.args.as_slice() else { return Err(call.unexpected().await) };
    if name.is_empty() {
        return Err(ExitError::error("you must specify a property"));
    }
    let mut config = call.kubeconfig()?;
    let (steps, shape) = steps(name).map_err(ExitError::error)?;
    let Some((last, path)) = steps.split_last() else { return Ok(0) };
    let mut at = &mut config.all;
    for s in path {
        let Some(next) = at.get_mut(s) else {
            return Err(ExitError::error(format!("current map key `{s}` is invalid")));
        };
        at = next;
    }
    if let Some(m) = at.as_obj_mut() {
        match shape {
            Some(Shape::Named(..)) => drop(m.insert(last.clone(), Map::new().into())),
            Some(Shape::Text) if last == "current-context" => drop(m.insert(last.clone(), "".into())),
            _ => drop(m.remove(last)),
        }
    }
    config.save(&call.cmd, false)?;
    call.line(format!("Property {} unset.", quote(name))).await?;
    Ok(0)
}
