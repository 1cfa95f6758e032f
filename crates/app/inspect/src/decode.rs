//! Decodes a stored value step by step, reporting the result of each step or the one that failed.

use crate::input_format::{self, ParsedInput};
use crate::layers::{self, Fields, ValueBytes};
use crate::object::require_bounded;
use crate::provenance::Provenance;
use crate::{CBOR_PREFIX, ENCRYPTED_PREFIX, PROTOBUF_PREFIX, followed, later, object_form, object_json};
use apimachinery::catalog::Gvk;
use apimachinery::codec;
use apimachinery::codec::proto::ProtoError;
use apimachinery::json::Json;
use apimachinery::types::metav1::ObjectMeta;
use bytes::Bytes;
use encryption::{EncryptionConfiguration, Layout, PartKind, Prefix, Transformer, TransformerMap};
use protocol::query::{DecodeStage, DecodeStep, DecryptHint, Form, Layer, Value};

fn step(stage: DecodeStage, found: impl Into<String>, after: usize) -> DecodeStep {
    DecodeStep { stage, found: found.into(), after: after as u32, ..DecodeStep::default() }
}

fn failed(stage: DecodeStage, found: impl Into<String>, error: impl Into<String>) -> DecodeStep {
    DecodeStep { error: Some(error.into()), ..step(stage, found, 0) }
}

/// Returns the encryption prefix of a value, or `identity` for plaintext.
fn encryption_prefix(stored: &[u8], plain_len: Option<usize>) -> String {
    Prefix::parse(stored, plain_len).map_or("identity".to_owned(), |prefix| prefix.to_string())
}

/// Returns the number of bytes after the last whole block of AES-CBC, ignoring a newline appended by etcdctl.
pub(crate) fn partial_block(stored: &[u8], layout: &Layout) -> Option<usize> {
    let name = layout.range_of(PartKind::KeyName).filter(|_| layout.provider == "aescbc")?;
    Some(stored[name.end..].as_chunks::<16>().1).filter(|rest| rest != b"\n").map(<[u8]>::len)
}

/// Returns what the form of a value says about a failure to decrypt it.
fn decrypt_hint(stored: &[u8]) -> DecryptHint {
    let layout = encryption::layout(stored, None);
    let has = |kind| layout.range_of(kind).is_some();
    match &*layout.provider {
        "identity" => DecryptHint::EncryptionKey,
        _ if has(PartKind::Opaque)
            || !has(PartKind::Ciphertext)
            || partial_block(stored, &layout) > Some(0) =>
        {
            DecryptHint::Malformed
        }
        "kms" if !has(PartKind::EncryptedDekSource) => DecryptHint::Malformed,
        "kms" | "aesgcm" => DecryptHint::BothKeys,
        _ => DecryptHint::EncryptionKey,
    }
}

/// Returns the decoding steps for a stored value, given the result of decrypting it.
pub fn steps(stored: &[u8], decrypted: &Result<Bytes, String>) -> Vec<DecodeStep> {
    let mut out = Vec::new();
    let plain = match decrypted {
        Ok(plain) => plain,
        Err(error) => {
            let step = failed(DecodeStage::Transformer, encryption_prefix(stored, None), error);
            out.push(DecodeStep { hint: decrypt_hint(stored), ..step });
            return out;
        }
    };
    out.push(step(DecodeStage::Transformer, encryption_prefix(stored, Some(plain.len())), plain.len()));
    if let Err(error) = later::require_uncompressed(plain) {
        out.push(DecodeStep { is_compressed: true, ..failed(DecodeStage::Codec, "\\0k8s", error) });
        return out;
    }
    if let Err(error) = require_bounded(plain) {
        out.push(failed(DecodeStage::Codec, "", error));
        return out;
    }
    if plain.starts_with(PROTOBUF_PREFIX) {
        match codec::proto::decode(plain) {
            Ok((gvk, object)) => {
                out.push(step(DecodeStage::Codec, "k8s\\0 runtime.Unknown", plain.len()));
                let text = codec::json::encode(&object).to_text();
                out.push(step(
                    DecodeStage::Decode,
                    format!("{} {}", gvk.api_version(), gvk.kind),
                    text.len(),
                ));
            }
            Err(e) => out.push(failed(DecodeStage::Codec, "k8s\\0 runtime.Unknown", e.to_string())),
        }
        return out;
    }
    if plain.starts_with(CBOR_PREFIX) {
        match codec::cbor::decode(plain) {
            Ok(json) => {
                out.push(step(DecodeStage::Codec, "CBOR", plain.len()));
                let kind = format!("{} {}", json.str_at("apiVersion"), json.str_at("kind"));
                out.push(step(DecodeStage::Decode, kind, json.to_vec().len()));
            }
            Err(e) => out.push(failed(DecodeStage::Codec, "CBOR", e.to_string())),
        }
        return out;
    }
    match Json::parse(plain) {
        Ok(json) if json.as_obj().is_some() => {
            out.push(step(DecodeStage::Codec, "JSON", plain.len()));
            let kind = format!("{} {}", json.str_at("apiVersion"), json.str_at("kind"));
            out.push(step(DecodeStage::Decode, kind, plain.len()));
        }
        Err(e) if plain.starts_with(b"{") && plain.contains(&b'"') => {
            out.push(failed(DecodeStage::Codec, "JSON", e.message))
        }
        // Not written by Kubernetes.
        _ if core::str::from_utf8(plain).is_ok_and(|t| !t.contains('\0')) => {
            out.push(step(DecodeStage::Codec, "text", plain.len()));
        }
        _ => out.push(failed(DecodeStage::Codec, "", "neither k8s\\0 nor JSON, CBOR or text")),
    }
    out
}

/// Returns the transformer for the key's resource, or else one that reads the value or at least matches its prefix.
pub(crate) fn transformer(map: &TransformerMap, key: &[u8], stored: &[u8]) -> Transformer {
    let matches_prefix =
        |t: &&Transformer| t.prefixes().iter().any(|p| !p.is_empty() && stored.starts_with(p.as_bytes()));
    // Different resources can have different keys of the same name.
    let reads = |t: &&Transformer| {
        t.decrypt_locally(stored, key).result.is_ok_and(|(plain, _)| object_form(&plain).is_some())
    };
    let text = String::from_utf8_lossy(key);
    // The key is `/registry/RESOURCE/…` or `/registry/GROUP/RESOURCE/…`.
    let mut words = text.split('/').skip(2);
    let (first, second) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let named = if first.contains('.') { map.lookup(first, second) } else { map.lookup("", first) };
    if named.is_chain() && !first.is_empty() {
        return named;
    }
    let all = || map.entries().map(|(_, t)| t);
    let any = all().find(reads).or_else(|| all().find(matches_prefix)).or_else(|| all().next());
    any.cloned().unwrap_or_else(Transformer::identity)
}

/// Builds the transformers of an EncryptionConfiguration, given as text, for the same API server as `server`.
///
/// # Errors
/// kube-apiserver's message, if the configuration is invalid. Unlike upstream's, it hides what looks like a key.
pub fn load_transformers(config: &str, server: &TransformerMap) -> Result<TransformerMap, String> {
    let loaded = EncryptionConfiguration::load("encryption.yaml", Some(config.as_bytes()), false);
    loaded.and_then(|loaded| server.with_config(&loaded)).map_err(|e| redact_keys(e.to_string(), config))
}

/// Hides each word of a configuration that could be a key in base64, because errors end up in logs and bug reports.
fn redact_keys(message: String, config: &str) -> String {
    /// The length of a 128-bit key in base64, without padding.
    const SHORTEST_KEY: usize = 22;
    let words = config.split(|c: char| !c.is_ascii_alphanumeric() && !"+/=".contains(c));
    words
        .filter(|word| word.len() >= SHORTEST_KEY && *word != "EncryptionConfiguration")
        .fold(message, |text, key| text.replace(key, "REDACTED"))
}

/// Decrypts the value of an etcd key. Plaintext is returned unchanged.
///
/// # Errors
/// kube-apiserver's message, if no provider can decrypt the value.
pub fn decrypt(map: &TransformerMap, key: &[u8], stored: &Bytes) -> Result<Bytes, String> {
    if !stored.starts_with(ENCRYPTED_PREFIX) {
        return Ok(stored.clone());
    }
    let output = transformer(map, key, stored).decrypt_locally(stored, key);
    output.result.map(|(plain, _)| plain.into()).map_err(|e| e.to_string())
}

/// Decodes user-supplied `data` in any supported input format. Returns `None` if it is empty.
///
/// `key` is the etcd key, which may be empty. `config` is the text of an EncryptionConfiguration; if it is blank,
/// `fallback` is used. `window` is the offset and length of the bytes to include in each layer.
pub fn decode_input(
    data: &[u8],
    key: &str,
    config: &str,
    fallback: Option<TransformerMap>,
    window: (u32, u32),
) -> Option<Value> {
    if data.is_empty() {
        return None;
    }
    let mut out = Value::default();
    let pasted = match input_format::read(data, key) {
        Ok(p) => p,
        Err(error) => {
            out.steps.push(failed(DecodeStage::Input, "", error));
            return Some(out);
        }
    };
    let ParsedInput { form, position, key: found, mod_revision, value } = pasted;
    let form = position.map_or(form.to_owned(), |(at, all)| format!("{form}: kvs {at}/{all}"));
    out.steps.push(step(DecodeStage::Input, form, value.len()));
    let key = if key.is_empty() { found.unwrap_or_default() } else { key.as_bytes().to_vec() };
    out.title = String::from_utf8_lossy(&key).into_owned();
    out.revision = mod_revision;
    let map = if config.trim().is_empty() {
        fallback
    } else {
        match load_transformers(config, &fallback.unwrap_or_default()) {
            Ok(map) => Some(map),
            Err(e) => {
                out.steps.push(failed(DecodeStage::Transformer, "EncryptionConfiguration", e));
                return Some(out);
            }
        }
    };
    let map = map.unwrap_or_else(TransformerMap::none);
    let mut stored = Bytes::from(value);
    let mut decrypted = decrypt(&map, &key, &stored);
    // etcdctl appends a newline to the value.
    let readable = |o: &Result<Bytes, String>| o.as_ref().is_ok_and(|b| object_json(b).is_ok());
    if !readable(&decrypted) && stored.last() == Some(&b'\n') {
        let shorter = stored.slice(..stored.len() - 1);
        let again = decrypt(&map, &key, &shorter);
        let is_malformed = |value: &[u8]| decrypt_hint(value) == DecryptHint::Malformed;
        if readable(&again) || is_malformed(&stored) && !is_malformed(&shorter) {
            (stored, decrypted) = (shorter, again);
            if let Some(input) = out.steps.first_mut() {
                input.after -= 1;
            }
        }
    }
    // The input may be only the first lines of a dump: decode as much as is there.
    let short = decrypted.as_ref().ok().and_then(|b| codec::truncated::repair(b));
    let pasted = decrypted.clone().unwrap_or_default();
    let missing = short.as_ref().map_or(0, |(_, whole)| whole - pasted.len());
    if let Some((short, _)) = short {
        decrypted = Ok(short.into());
    }
    out.steps.extend(steps(&stored, &decrypted));
    if let Some(last) = out.steps.last_mut().filter(|_| missing > 0) {
        last.missing = u32::try_from(missing).unwrap_or(u32::MAX);
        last.error.get_or_insert_with(|| ProtoError::UnexpectedEof.to_string());
    }
    out.error = out.steps.iter().find_map(|s| s.error.clone());
    let encrypted = Some(stored).filter(|b| b.starts_with(ENCRYPTED_PREFIX));
    let known = ValueBytes { stored: encrypted.or_else(|| decrypted.clone().ok()), plain: decrypted.ok() };
    add_layers(&mut out, &known, None, None, window);
    // Length prefixes were adjusted for decoding. Show the bytes as supplied.
    for layer in out.layers.iter_mut().filter(|l| missing > 0 && l.form == Form::Protobuf) {
        layer.data = pasted.iter().skip(layer.at as usize).take(window.1 as usize).copied().collect();
        layer.total = pasted.len() as u32;
    }
    Some(out)
}

/// Appends a layer for each representation of a value: YAML, serialized, encrypted and the enclosing message.
pub fn add_layers(
    value: &mut Value,
    known: &ValueBytes,
    from: Option<Provenance>,
    message: Option<(&Bytes, &str)>,
    window: (u32, u32),
) {
    let json =
        known.plain.as_ref().and_then(|b| object_json(b).map_err(|e| value.error = Some(e)).ok().flatten());
    let from = from.unwrap_or_else(|| json.as_ref().map(Provenance::of_object).unwrap_or_default());
    let lost = known.plain.as_deref().map(later::LostFields::of).unwrap_or_default();
    (value.removed_fields, value.unknown_fields) = (lost.removed, lost.unknown);
    let mut fields = Fields::default();
    let mut lower = Vec::new();
    if let Some(plain) = &known.plain {
        lower.push(layers::layer(plain, "", known, &mut fields, &from, window));
    }
    if let Some(stored) = known.stored.as_ref().filter(|s| known.plain.as_ref() != Some(s)) {
        lower.push(layers::layer(stored, "", known, &mut fields, &from, window));
    }
    if let Some((message, name)) = message {
        lower.push(layers::layer(message, name, known, &mut fields, &from, window));
    }
    if let Some(json) = json {
        value.followed = followed::field(&json, None, &from);
        value.layers.push(layers::yaml(&apimachinery::yaml::from_json(&json), &fields));
    }
    value.layers.extend(lower);
    value.fields = fields.into_list();
}

/// Returns a printable start of a value that identifies its format. `plain_len` is as for [`Prefix::parse`].
pub fn value_prefix(v: &[u8], plain_len: Option<usize>) -> String {
    if let Some(prefix) = Prefix::parse(v, plain_len) {
        return prefix.text;
    }
    let v = &v[..v.len().min(96)];
    if v.starts_with(PROTOBUF_PREFIX) {
        return "k8s\\0".to_owned();
    }
    if v.starts_with(CBOR_PREFIX) {
        return r"\xd9\xd9\xf7".to_owned();
    }
    String::from_utf8_lossy(v).chars().take_while(|c| !c.is_control()).take(24).collect()
}

/// Reports whether a [`value_prefix`] is that of an unencrypted Kubernetes object in protobuf or JSON.
pub fn is_object_prefix(prefix: &str) -> bool {
    [r"k8s\0", r#"{"kind":"#, r#"{"apiVersion":"#].iter().any(|start| prefix.starts_with(start))
}

/// Maps the fields of a manifest to its text. A script, which starts with `#!`, has no fields.
///
/// Of several documents, it maps the one whose kind and name are `object`, or else the first.
pub fn decode_manifest(text: &str, object: Option<&(String, String)>) -> Value {
    let (starts, objects): (Vec<_>, Vec<_>) = documents(text).into_iter().unzip();
    let start = objects.iter().position(|own| Some(own) == object).map_or(0, |index| starts[index]);
    // Blanking the earlier documents keeps the offsets of the fields.
    let blank = text[..start].bytes().map(|byte| if byte == b'\n' { byte } else { b' ' });
    let bytes: Bytes = blank.chain(text[start..].bytes()).collect();
    let (mut fields, mut from, mut followed) = (Fields::default(), Provenance::default(), None);
    let layer = if text.starts_with("#!") {
        let layer =
            layers::layer(&bytes, "", &ValueBytes::default(), &mut Fields::default(), &from, (0, u32::MAX));
        Layer { form: Form::Text, ..layer }
    } else {
        match apimachinery::yaml::to_json(&bytes) {
            Ok(json) => {
                from.mark_sent(&json, true);
                // The first line of a log is JSON too.
                followed = json.get("kind").and_then(|_| followed::field(&json, None, &from));
            }
            Err(e) => return Value { error: Some(e.converting()), ..Value::default() },
        }
        let mut layer = layers::text_layer(&bytes, &mut fields, &from);
        layer.data = text.as_bytes()[..layer.data.len()].to_vec();
        layer
    };
    Value { layers: vec![layer], fields: fields.into_list(), followed, objects, ..Value::default() }
}

/// Returns the offset of each document, with its kind and name; none if there is only one.
fn documents(text: &str) -> Vec<(usize, (String, String))> {
    let mut end = 0;
    let describe = |document: &str| {
        end += document.len();
        let object = apimachinery::yaml::to_json(document.as_bytes()).ok()?;
        let name = ObjectMeta::from_json(object.get("metadata")?).ok()?.name().to_owned();
        Some((end - document.len(), (Gvk::of_json(&object).kind, name)))
    };
    text.split_inclusive("\n---")
        .filter(|document| document.len() < text.len())
        .filter_map(describe)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::object::MAX_OBJECT;

    #[test]
    fn a_cut_value_is_not_blamed_on_a_key() {
        let hint = |data: &[u8]| steps(data, &Err(String::new()))[0].hint;
        let kms = [&b"k8s:enc:kms:v2:p:\x0a\x40"[..], &[7; 64], b"\x12\x01k\x1a\x01d"].concat();
        assert_eq!(hint(&kms), DecryptHint::BothKeys);
        assert!((8..kms.len()).all(|end| hint(&kms[..end]) == DecryptHint::Malformed));
        let printed = decode_input(&[&kms[..], b"\n"].concat(), "", "", None, (0, 0)).unwrap();
        assert_eq!(printed.steps[1].hint, DecryptHint::BothKeys);
        let cbc = |n| hint(&[&b"k8s:enc:aescbc:v1:k:"[..], &vec![7; n]].concat());
        assert_eq!([32, 33].map(cbc), [DecryptHint::EncryptionKey, DecryptHint::Malformed]);
        let json = Bytes::from(r#"{"kind":"#);
        assert_eq!(steps(&json, &Ok(json.clone()))[1].error.as_deref(), Some("unexpected end of JSON input"));
    }

    #[test]
    fn an_object_that_would_take_too_much_memory_is_refused() {
        let field = |number, content: &[u8]| {
            let mut out = Vec::new();
            prost::encoding::bytes::encode(number, &content.to_vec(), &mut out);
            out
        };
        let pod = |raw: &[u8]| [&b"k8s\0\x0a\x09\x0a\x02v1\x12\x03Pod"[..], &field(2, raw)].concat();
        let containers = |count| pod(&field(2, &b"\x12\0".repeat(count)));
        assert_eq!(
            object_json(&containers(40_000)).unwrap().unwrap().items_at("spec.containers").len(),
            40_000
        );

        let label = pod(&field(1, &field(11, &b"\x18\0".repeat(400_000))));
        let json = format!(r#"{{"a":[{}0]}}"#, "0,".repeat(400_000)).into_bytes();
        let cbor = codec::cbor::encode(&Json::parse(&json).unwrap());
        for value in [containers(700_000), label, json, cbor] {
            assert!(object_json(&value).unwrap_err().contains("more than 300,000 fields"));
            assert!(codec::spans::spans(&value).is_err());
        }
        assert!(object_json(&vec![b'{'; MAX_OBJECT + 1]).unwrap_err().contains("10 MiB"));
    }

    #[test]
    fn an_error_in_a_configuration_does_not_quote_its_key() {
        let key = "c2VjcmV0IGlzIHNlY3VyZQ";
        let head = "apiVersion: apiserver.config.k8s.io/v1\n";
        let rule = format!(
            "resources: [{{resources: [secrets], providers: [{{aescbc: {{keys: [{{name: a, secret: {key}}}]}}"
        );
        for config in [
            format!("{head}{rule}}}]}}]"),
            format!("{head}kind: EncryptionConfiguration\n{rule}, identity: {{}}}}]}}]"),
        ] {
            let error = load_transformers(&config, &TransformerMap::default()).err().unwrap();
            assert!(error.contains("REDACTED") && !error.contains(key), "{error}");
        }
    }

    #[test]
    fn only_an_unencrypted_object_has_an_object_prefix() {
        let values = ["k8s\0\n", r#"{"apiVersion":"v1"}"#, r#"{"a":1}"#, "k8s:enc:aescbc:v1:key1:x", ""];
        let found = values.map(|value| is_object_prefix(&value_prefix(value.as_bytes(), None)));
        assert_eq!(found, [true, true, false, false, false]);
    }
}
