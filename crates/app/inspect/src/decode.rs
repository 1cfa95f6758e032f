//! A stored value decoded stage by stage: what each stage found, or which one failed and why. For any key of the world and
//! for bytes that someone brings along.

use super::anatomy::Known;
use super::paste::{self, Pasted};
use super::provenance::Provenance;
use super::{Playground, value};
use bytes::Bytes;
use encryption::{EncryptionConfiguration, Transformer, TransformerMap};
use protocol::window::{Form, Step, Value, Window};

fn step(stage: &str, found: impl Into<String>, after: usize) -> Step {
    Step { stage: stage.to_owned(), found: found.into(), after: after as u32, ..Step::default() }
}

fn failed(stage: &str, found: impl Into<String>, why: impl Into<String>) -> Step {
    Step { error: Some(why.into()), ..step(stage, found, 0) }
}

/// Provider and key that a value's prefix names; `identity` for plaintext.
fn sealed_by(stored: &[u8]) -> String {
    if stored.starts_with(b"k8s:enc:") { super::keys::value_prefix(stored) } else { "identity".to_owned() }
}

/// The stages from the stored value up to the object. `opened` is what the transformer made of it.
pub(super) fn steps(stored: &[u8], opened: &Result<Bytes, String>) -> Vec<Step> {
    let mut out = Vec::new();
    let plain = match opened {
        Ok(plain) => plain,
        Err(why) => {
            out.push(failed("transformer", sealed_by(stored), why));
            return out;
        }
    };
    out.push(step("transformer", sealed_by(stored), plain.len()));
    if plain.starts_with(b"k8s\0") {
        match apimachinery::codec::proto::decode(plain) {
            Ok((gvk, object)) => {
                out.push(step("codec", "k8s\\0 runtime.Unknown", plain.len()));
                let text = apimachinery::codec::json::encode(&object).to_text();
                out.push(step("decode", format!("{} {}", gvk.api_version(), gvk.kind), text.len()));
            }
            Err(e) => out.push(failed("codec", "k8s\\0 runtime.Unknown", e.to_string())),
        }
        return out;
    }
    match apimachinery::json::Json::parse(plain) {
        Ok(json) if json.as_obj().is_some() => {
            out.push(step("codec", "JSON", plain.len()));
            let kind = format!("{} {}", json.str_at("apiVersion"), json.str_at("kind"));
            out.push(step("decode", kind, plain.len()));
        }
        // What somebody else put into etcd.
        _ if core::str::from_utf8(plain).is_ok_and(|t| !t.contains('\0')) => {
            out.push(step("codec", "text", plain.len()));
        }
        _ => out.push(failed("codec", "", "neither k8s\\0 nor JSON nor text")),
    }
    out
}

/// The transformer for a key: that of its resource, or without a key any that knows the value's prefix.
fn transformer(map: &TransformerMap, key: &[u8], stored: &[u8]) -> Transformer {
    let knows =
        |t: &Transformer| t.prefixes().iter().any(|p| !p.is_empty() && stored.starts_with(p.as_bytes()));
    let text = String::from_utf8_lossy(key);
    // `/registry/secrets/…`, or with the group in it.
    let mut words = text.split('/').skip(2);
    let (first, second) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let named = if first.contains('.') { map.lookup(first, second) } else { map.lookup("", first) };
    if named.is_chain() && !first.is_empty() {
        return named;
    }
    let any = map.entries().map(|(_, t)| t).find(|t| knows(t)).or(map.entries().map(|(_, t)| t).next());
    any.cloned().unwrap_or_else(Transformer::identity)
}

impl Playground {
    /// Bytes that someone brings along. `config` is an EncryptionConfiguration; empty: that of this world.
    pub(super) fn own_value(&self, data: &[u8], key: &str, config: &str, window: (u32, u32)) -> Window {
        let mut out = Value::default();
        let pasted = match paste::read(data, key) {
            Ok(p) => p,
            Err(why) if why.is_empty() => return Window::Gone { why },
            Err(why) => {
                out.steps.push(failed("input", "", why));
                return Window::Value(Box::new(out));
            }
        };
        let Pasted { form, of, key: found, mod_revision, value } = pasted;
        let form = of.map_or(form.to_owned(), |(at, all)| format!("{form}: kvs {at}/{all}"));
        out.steps.push(step("input", form, value.len()));
        let key = if key.is_empty() { found.unwrap_or_default() } else { key.as_bytes().to_vec() };
        out.title = String::from_utf8_lossy(&key).into_owned();
        out.revision = mod_revision;
        let map = if config.trim().is_empty() {
            self.world.plane().and_then(|p| p.with_server(|s| s.transformers().clone()))
        } else {
            let read = EncryptionConfiguration::load("encryption.yaml", Some(config.as_bytes()), false);
            match read.and_then(|c| TransformerMap::build(&c)) {
                Ok(map) => Some(map),
                Err(e) => {
                    out.steps.push(failed("transformer", "EncryptionConfiguration", e.to_string()));
                    return Window::Value(Box::new(out));
                }
            }
        };
        let map = map.unwrap_or_else(TransformerMap::none);
        let mut stored = Bytes::from(value);
        let open = |b: &Bytes| -> Result<Bytes, String> {
            if !b.starts_with(b"k8s:enc:") {
                return Ok(b.clone());
            }
            transformer(&map, &key, b).open(b, &key).result.map(|(p, _)| p.into()).map_err(|e| e.to_string())
        };
        let mut opened = open(&stored);
        // etcdctl ends what it prints with a newline, which is no part of the value.
        let readable = |o: &Result<Bytes, String>| o.as_ref().is_ok_and(|b| value::object_json(b).is_ok());
        if !readable(&opened) && stored.last() == Some(&b'\n') {
            let shorter = stored.slice(..stored.len() - 1);
            let again = open(&shorter);
            if readable(&again) {
                (stored, opened) = (shorter, again);
                if let Some(input) = out.steps.first_mut() {
                    input.after -= 1;
                }
            }
        }
        // The first lines of a dump: the object as far as it goes.
        let short = opened.as_ref().ok().and_then(|b| apimachinery::codec::cut::shortened(b));
        let missing = short.as_ref().map_or(0, |(short, whole)| whole - short.len());
        let pasted = opened.clone().unwrap_or_default();
        if let Some((short, _)) = short {
            opened = Ok(short.into());
        }
        out.steps.extend(steps(&stored, &opened));
        if let Some(last) = out.steps.last_mut().filter(|_| missing > 0) {
            last.missing = u32::try_from(missing).unwrap_or(u32::MAX);
            last.error
                .get_or_insert_with(|| apimachinery::codec::proto::ProtoError::UnexpectedEof.to_string());
        }
        out.error = out.steps.iter().find_map(|s| s.error.clone());
        // What nobody sealed is one form.
        let sealed = Some(stored).filter(|b| b.starts_with(b"k8s:enc:"));
        let known = Known { stored: sealed.or_else(|| opened.clone().ok()), plain: opened.ok() };
        let from: Option<Provenance> = None;
        self.layers(&mut out, &known, from, None, window);
        // Its lengths were shortened to read it; what is shown is what was given.
        for layer in out.layers.iter_mut().filter(|l| missing > 0 && l.form == Form::Protobuf) {
            let shown = pasted.get(layer.at as usize..).unwrap_or_default();
            layer.data.iter_mut().zip(shown).for_each(|(to, from)| *to = *from);
        }
        Window::Value(Box::new(out))
    }
}
