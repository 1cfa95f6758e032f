//! `etcdscope snapshot get`: prints objects in the versions in which they are stored.

use super::select::{Contents, Select};
use super::status::text;
use super::{Format, Input, Output, Reading, table};
use crate::output::report;
use crate::snapshot_file::{Failure, SnapshotFile, now};
use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::jsonpath::Template;
use clap::ValueEnum;
use inspect::database::IndexedRow;
use inspect::snapshot::{Decrypter, LookupError};
use protocol::backup::ValueError;

const EXAMPLES: &str = "\
Examples:
  etcdscope snapshot get backup.db deployment web -n shop
  etcdscope snapshot get backup.db /registry/configmaps/shop/app --revision 500

  # Print a Secret's password
  etcdscope snapshot get backup.db secret db -n shop --encryption-config enc.yaml \\
    -o jsonpath='{.data.password}' | base64 -d

To apply an object to a cluster again, use `snapshot export`, which removes its UID and its status.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[command(flatten)]
    pub input: Input,
    #[command(flatten)]
    pub select: Select,
    #[command(flatten)]
    pub reading: Reading,
    /// yaml, json, jsonpath=TEMPLATE, or table, which lists the revisions of each object before its YAML
    #[arg(short, long, value_name = "FORMAT", default_value = "yaml", value_parser = parse_format)]
    pub output: ObjectFormat,
}

#[derive(Clone)]
pub enum ObjectFormat {
    Plain(Format),
    /// A valid template.
    JsonPath(String),
}

fn parse_format(text: &str) -> Result<ObjectFormat, String> {
    match text.strip_prefix("jsonpath=") {
        Some(template) => Template::parse(template).map(|_| ObjectFormat::JsonPath(template.to_owned())),
        None => Format::from_str(text, false).map(ObjectFormat::Plain).map_err(|_| {
            "use yaml, json, jsonpath=TEMPLATE or table; `snapshot kubectl` has the others".into()
        }),
    }
}

pub fn run(options: &Options) -> Result<Output, Failure> {
    let Options { input, select, reading, output } = options;
    if select.is_empty() {
        return Err(Failure::Input(
            "name what to get, as in `secret db -n shop`; `snapshot list` shows all".into(),
        ));
    }
    let (file, decrypter) = input.open(reading.salvage)?;
    let (found, is_single) = find(options, &file, &decrypter)?;
    let (mut objects, mut tables, mut errors) = (Vec::new(), Vec::new(), Vec::new());
    let (snapshot, mut lacks_keys) = (&file.backup.snapshot, false);
    for (key, row) in found {
        let object = row.and_then(|row| {
            decode(&file, &decrypter, row).map_err(|error| {
                lacks_keys |= matches!(error, ValueError::NoConfiguration(_));
                error.to_string()
            })
        });
        if let (ObjectFormat::Plain(Format::Table), Some(history)) =
            (output, snapshot.model.index().history(key))
        {
            let name = if is_single { String::new() } else { format!("{}:\n", text(key)) };
            let yaml = object.as_ref().map(|object| format!("\n{}", apimachinery::yaml::from_json(object)));
            tables.push(name + &table::history(history) + &yaml.unwrap_or_default());
        }
        match object {
            Ok(object) => objects.push(object),
            Err(error) => errors.push(format!("{}: {error}", text(key))),
        }
    }
    let list = |objects| json!({"apiVersion": "v1", "items": (Json::Arr(objects)), "kind": "List"});
    let document = if is_single || objects.is_empty() { objects.pop() } else { Some(list(objects)) };
    let text = match (output, document) {
        (ObjectFormat::Plain(Format::Table), _) => tables.join("\n"),
        (_, None) => String::new(),
        (ObjectFormat::Plain(Format::Json), Some(document)) => document.pretty("    ") + "\n",
        (ObjectFormat::Plain(Format::Yaml), Some(document)) => apimachinery::yaml::from_json(&document),
        (ObjectFormat::JsonPath(template), Some(document)) => Template::parse(template)
            .and_then(|template| template.strict().execute(&document))
            .map_err(|error| Failure::Data(format!("jsonpath: {error}")))?,
    };
    Ok(Output {
        text,
        shortfall: (!errors.is_empty()).then(|| errors.join("\n")),
        flaws: file.flaws,
        hint: lacks_keys.then(|| "add --encryption-config FILE".to_owned()),
        ..Output::default()
    })
}

/// A key with the row to print, or why it has none.
type Found<'a> = (&'a [u8], Result<&'a IndexedRow, String>);

/// Returns the selected keys, and whether the user has named a single one.
fn find<'a>(
    Options { select, reading, .. }: &'a Options,
    file: &'a SnapshotFile,
    decrypter: &'a Decrypter,
) -> Result<(Vec<Found<'a>>, bool), Failure> {
    // A key's own rows can reach further back than the last compaction, and are listed even if it is deleted.
    if let [key] = Vec::from_iter(select.raw_keys())[..]
        && select.words.len() + select.keys.len() == 1
        && select.prefix.is_none()
        && select.namespaces.is_empty()
        && !reading.deleted
    {
        let snapshot = &file.backup.snapshot;
        let row = match snapshot.find(key.as_bytes(), reading.revision) {
            Ok((_, row)) => Ok(row),
            Err(LookupError::Absent) if snapshot.model.index().history(key.as_bytes()).is_none() => {
                return Err(Contents(&[&file.state(None, decrypter)?]).missing_key(key));
            }
            Err(error @ LookupError::Deleted(_)) if select.inspected.is_none() => {
                Err(format!("{error}; for its last value, add --deleted"))
            }
            Err(error) => Err(error.to_string()),
        };
        return Ok((vec![(key.as_bytes(), row)], true));
    }
    let state = file.state(reading.revision, decrypter)?;
    let selection = select.resolve(&[&state])?;
    select.require(&state, &selection, reading.deleted)?;
    let wanted = state.entries(&selection).filter(|entry| entry.deleted.is_some() == reading.deleted);
    let compacted = || "its last value has been compacted".to_owned();
    let found = Vec::from_iter(wanted.map(|entry| (entry.history.key, entry.put.ok_or_else(compacted))));
    let is_named = !selection.names.is_empty() || !selection.keys.is_empty();
    let is_single = is_named && found.len() == 1 && !select.all_namespaces;
    Ok((found, is_single))
}

/// Decodes a row, and warns of what the result lacks.
fn decode(file: &SnapshotFile, decrypter: &Decrypter, row: &IndexedRow) -> Result<Json, ValueError> {
    let (kv, snapshot) = (now(file.backup.read(row))?, &file.backup.snapshot);
    let object = decrypter.object(&kv)?;
    let history = snapshot.model.index().history_of(row);
    let is_uncertain =
        snapshot.salvage.as_ref().zip(history).is_some_and(|(all, own)| all.is_uncertain(own, row));
    let doubt = is_uncertain.then(|| "it may be stale, deleted or damaged".to_owned());
    for warning in decrypter.warning(&kv).into_iter().chain(doubt) {
        report(&format!("{}: warning: {warning}", text(&kv.key)));
    }
    Ok(object)
}
