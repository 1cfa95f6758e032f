//! Object hashes such as `pod-template-hash`: FNV-1a over a go-spew dump of the value (`pkg/util/hash`).
//!
//! Not modelled here: templates with timestamps or with quantities beyond 18 digits, whose hash differs from
//! upstream's.

use apimachinery::json::Json;
use apimachinery::quantity::{Format, Quantity};
use apimachinery::schema::{Field, Kind, Type, schema};
use std::fmt::Write;

/// The letters of generated names (`k8s.io/apimachinery/pkg/util/rand`).
pub const SAFE_LETTERS: &[u8; 27] = b"bcdfghjklmnpqrstvwxz2456789";

/// Maps each byte to one of [`SAFE_LETTERS`] (`rand.SafeEncodeString`).
pub fn safe_encode(s: &str) -> String {
    s.bytes().map(|b| char::from(SAFE_LETTERS[usize::from(b) % SAFE_LETTERS.len()])).collect()
}

/// Continues a 32-bit FNV-1a hash from `sum`.
pub(crate) fn fnv32a(sum: u32, data: &[u8]) -> u32 {
    data.iter().fold(sum, |h, b| (h ^ u32::from(*b)).wrapping_mul(0x0100_0193))
}

/// The 32-bit FNV offset basis.
pub const FNV32_BASIS: u32 = 0x811c_9dc5;

/// A value of a type of the schema (`core/v1.EndpointPort`) as spew prints it.
fn dump(type_name: &str, value: &Json) -> String {
    let mut text = String::with_capacity(4096);
    if let Some(ty) = schema().by_name(type_name) {
        let _ = write!(text, "({})", ty.go_type);
        structure(&mut text, ty, value);
    }
    text
}

/// Returns the 128-bit FNV-1a hash that orders the ports of Endpoints (`pkg/api/v1/endpoints`).
pub fn deep_hash(type_name: &str, value: &Json) -> u128 {
    let prime = (1 << 88) + 0x13b;
    let basis: u128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d;
    dump(type_name, value).bytes().fold(basis, |h, b| (h ^ u128::from(b)).wrapping_mul(prime))
}

/// Computes the `pod-template-hash` label (`controller.ComputeHash`).
pub fn pod_template_hash(template: &Json, collisions: Option<i64>) -> String {
    let mut sum = fnv32a(FNV32_BASIS, dump("core/v1.PodTemplateSpec", template).as_bytes());
    if let Some(n) = collisions {
        let low = u32::try_from(n).unwrap_or(0).to_le_bytes();
        sum = fnv32a(fnv32a(sum, &low), &[0; 4]);
    }
    safe_encode(&sum.to_string())
}

fn structure(out: &mut String, ty: &Type, value: &Json) {
    let fields: Vec<&Field> = ty.fields.iter().collect();
    out.push('{');
    members(out, &fields, 0, value);
    out.push('}');
}

/// Fields that share their first `depth` inlined structs.
fn members(out: &mut String, fields: &[&Field], depth: usize, value: &Json) {
    let mut i = 0;
    while i < fields.len() {
        if i > 0 {
            out.push(' ');
        }
        let f = fields[i];
        if let Some(w) = f.wrappers.get(depth) {
            let n = fields[i..].iter().take_while(|g| g.wrappers.get(depth) == Some(w)).count();
            let _ = write!(out, "{}:(v1.{}){{", w.1, w.1);
            members(out, &fields[i..i + n], depth + 1, value);
            out.push('}');
            i += n;
        } else {
            let _ = write!(out, "{}:({}{})", f.go_name(), if f.pointer { "*" } else { "" }, f.go_type);
            match value.get(f.name).filter(|v| !v.is_null()) {
                None if f.nilable() => out.push_str("<nil>"),
                v => print(out, &f.kind, v.unwrap_or(&Json::Null)),
            }
            i += 1;
        }
    }
}

/// A value without its type; null is the type's zero.
fn print(out: &mut String, kind: &Kind, v: &Json) {
    let scalar = match kind {
        Kind::Struct(id) => return structure(out, schema().ty(*id), v),
        Kind::Quantity => return quantity(out, v),
        Kind::List(e) | Kind::WrappedList(e) => {
            for (i, item) in v.as_arr().into_iter().flatten().enumerate() {
                out.push(if i > 0 { ' ' } else { '[' });
                print(out, e, item);
            }
            if v.as_arr().is_none_or(Vec::is_empty) { "[]" } else { "]" }.to_owned()
        }
        Kind::Map(e) => {
            for (i, (k, item)) in v.as_obj().into_iter().flatten().enumerate() {
                let _ = write!(out, "{}{k}:", if i > 0 { " " } else { "map[" });
                print(out, e, item);
            }
            if v.as_obj().is_none_or(|o| o.is_empty()) { "map[]" } else { "]" }.to_owned()
        }
        Kind::Bool => v.as_bool().unwrap_or(false).to_string(),
        Kind::Int32 | Kind::Int64 | Kind::UInt32 | Kind::UInt64 => v.as_int().unwrap_or(0).to_string(),
        Kind::IntOrString => {
            let (kind, text) = v.as_str().map_or((0, ""), |s| (1, s));
            let number = v.as_int().unwrap_or(0);
            format!("{{Type:(intstr.Type){kind} IntVal:(int32){number} StrVal:(string){text}}}")
        }
        Kind::Time | Kind::MicroTime => {
            "{Time:(time.Time){wall:(uint64)0 ext:(int64)0 loc:(*time.Location)<nil>}}".to_owned()
        }
        _ => match v {
            Json::Str(s) => s.clone(),
            Json::Null => String::new(),
            v => v.to_string(),
        },
    };
    out.push_str(&scalar);
}

/// `resource.Quantity` after it was parsed from its canonical text: a decimal number keeps its scale, a binary one is
/// multiplied out; the text is remembered when the parser saw that it was canonical.
fn quantity(out: &mut String, v: &Json) {
    let text = match v {
        Json::Str(s) => s.clone(),
        v => v.to_string(),
    };
    let amount = Quantity::from_canonical(text.clone()).amount();
    let digits =
        text.trim_start_matches(['+', '-']).split(|c: char| !c.is_ascii_digit()).next().unwrap_or("");
    let number: i64 = digits.parse().unwrap_or(0);
    let (format, keep) = match amount.format {
        Format::BinarySI => ("BinarySI", number & 7 != 0),
        Format::DecimalSI => ("DecimalSI", !digits.ends_with("000") && !digits.starts_with('0')),
        Format::DecimalExponent => ("DecimalExponent", !digits.ends_with("000") && !digits.starts_with('0')),
    };
    let (value, scale) = match amount.format {
        Format::BinarySI => (amount.value, 0),
        _ => (amount.value, amount.scale),
    };
    let kept = if keep || text == "0" { text.as_str() } else { "" };
    let _ = write!(
        out,
        "{{i:(resource.int64Amount){{value:(int64){value} scale:(resource.Scale){scale}}} \
         d:(resource.infDecAmount){{Dec:(*inf.Dec)<nil>}} s:(string){kept} Format:(resource.Format){format}}}"
    );
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The names that a real controller manager gave to the ReplicaSets of `kubectl create deployment web --image=…`.
    #[test]
    fn template_hashes_match_upstream() {
        let template = |image: &str| {
            apimachinery::json!({
                "metadata": {"labels": {"app": "web"}},
                "spec": {
                    "containers": [{
                        "name": "nginx", "image": image, "resources": {}, "imagePullPolicy": "IfNotPresent",
                        "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"
                    }],
                    "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "dnsPolicy": "ClusterFirst",
                    "securityContext": {}, "schedulerName": "default-scheduler"
                }
            })
        };
        assert_eq!(pod_template_hash(&template("nginx:1.27"), None), "69c6f74b8b");
        let mut latest = template("nginx");
        latest.set_at("spec.containers[0].imagePullPolicy", "Always");
        assert_eq!(pod_template_hash(&latest, None), "5fc9f4bf66");
    }

    /// The expected order was recorded from a real cluster.
    #[test]
    fn port_order_matches_upstream() {
        let port = |name: &str, port: i64, protocol: &str| {
            deep_hash(
                "core/v1.EndpointPort",
                &apimachinery::json!({"name": name, "port": port, "protocol": protocol}),
            )
        };
        let ports = [
            port("metrics", 9091, "TCP"),
            port("http", 80, "TCP"),
            port("https", 443, "TCP"),
            port("dns", 53, "UDP"),
        ];
        assert!(ports.is_sorted(), "{ports:x?}");
    }
}
