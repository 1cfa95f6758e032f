//! `auger decode`: prints a stored value as YAML or JSON, with the decoder that the page uses.

use super::not_modelled;
use apimachinery::codec::{json, proto};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagSet, FlagType};
use inspect::{ENCRYPTED_PREFIX, PROTOBUF_PREFIX, decode};
use shell::{Cmd, CommandResult};

const FLAGS: &[Flag] = &[
    ("batch-process", ' ', FlagType::NotModelledBool),
    ("file", ' ', FlagType::String),
    ("help", 'h', FlagType::Bool),
    ("meta-only", ' ', FlagType::NotModelledBool),
    ("output", 'o', FlagType::String),
];
const USAGE: &str = "etcdctl get KEY --print-value-only | auger decode [-o yaml|json|proto]";

/// `auger`
pub(super) async fn auger(cmd: Cmd) -> CommandResult {
    if let Some(other) = cmd.args.first().filter(|word| *word != "decode" && !word.starts_with('-')) {
        return not_modelled(&cmd, &format!("auger {other} (use {USAGE})")).await;
    }
    let result = match (FlagSet { local: FLAGS, global: &[], normalize: false }).parse(&cmd.args) {
        Ok(flags) if flags.on("help") || flags.args.is_empty() => Ok(format!("Usage: {USAGE}\n").into()),
        Ok(flags) => {
            let input = cmd.read_file(flags.get("file").unwrap_or("-")).await;
            input.and_then(|input| convert(&input, flags.get("output").unwrap_or("yaml")))
        }
        Err(error) => Err(error.into()),
    };
    match result {
        Ok(output) => cmd.out(output).await.map(|()| 0),
        Err(error) => cmd.err(format!("Error: {error}\n")).await.map(|()| 1),
    }
}

/// Converts the output of `etcdctl get`, with or without the key's line, to `format`.
fn convert(input: &[u8], format: &str) -> Result<Vec<u8>, String> {
    let input = input.strip_suffix(b"\n").unwrap_or(input);
    let value =
        input.splitn(2, |byte| *byte == b'\n').nth(1).filter(|_| input.starts_with(b"/")).unwrap_or(input);
    if value.is_empty() {
        return Err("no input data".into());
    }
    let invalid = "error reading input, does not appear to contain valid JSON or binary data";
    if value.starts_with(ENCRYPTED_PREFIX) {
        return Err(format!("{invalid} (the value is encrypted: {})", decode::value_prefix(value, None)));
    }
    let text = if value.starts_with(PROTOBUF_PREFIX) {
        let (gvk, object) = proto::decode(value).map_err(|error| error.to_string())?;
        json::to_vec(&gvk, &object)
    } else {
        inspect::object_json(value)?.ok_or(invalid)?.to_vec()
    };
    match format {
        "json" => Ok([text.trim_ascii_end(), b"\n"].concat()),
        "yaml" => {
            Ok(apimachinery::yaml::from_json(&Json::parse(&text).map_err(|error| error.message)?).into())
        }
        "proto" => {
            proto::envelope(value).map(|envelope| envelope.raw.to_vec()).map_err(|error| error.to_string())
        }
        other => Err(format!("unrecognized 'out' flag value: {other}")),
    }
}
