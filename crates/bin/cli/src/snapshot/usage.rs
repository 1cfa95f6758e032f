//! `etcdscope snapshot usage`: which encryption keys and stored versions are in use, and what cannot be read.

use super::export::Failed;
use super::select::Select;
use super::status::text;
use super::{Input, Output, Printer, table};
use crate::snapshot_file::{Failure, now};
use backup::State;
use i18n::{Lang, T};
use protocol::backup::{Census, KeyUse, KeyVerdict, ResourceVersions};
use serde::Serialize;
use std::collections::BTreeMap;

const HELP: &str = "\
Examples:
  # Find out whether an encryption key, or a version of a custom resource, can be removed
  etcdscope snapshot usage backup.db --encryption-config enc.yaml

  # Name the objects that still need one
  etcdscope snapshot usage backup.db --encryption-config enc.yaml --objects
  etcdscope snapshot usage backup.db widgets -n shop

A key can be removed if its note is \"No current value needs it\" or \"No value uses it\". The counts and the notes are \
always those of the whole file. The exit status is 1 if a value has failed to decrypt or decode; it does not say whether a key is in use.";

#[derive(clap::Args)]
#[command(after_help = HELP)]
pub struct Options {
    #[command(flatten)]
    pub input: Input,
    /// Also list the objects that are Secrets, encrypted or in an older version. Selecting objects lists those
    #[arg(long)]
    pub objects: bool,
    #[command(flatten)]
    pub select: Select,
    #[command(flatten)]
    pub printer: Printer,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Values<'a> {
    encryption: &'a [KeyUse],
    other_values: u64,
    foreign_keys: u64,
    unaccounted: u64,
    versions: Vec<Versions<'a>>,
    failures: Vec<Failed>,
    #[serde(skip_serializing_if = "Option::is_none")]
    objects: Option<Vec<Object>>,
}

#[derive(Serialize, PartialEq, Eq, PartialOrd, Ord)]
#[serde(rename_all = "camelCase")]
struct Object {
    prefix: String,
    key_id: String,
    key: String,
    /// `None` if the value cannot be read.
    version: Option<String>,
}

#[derive(Serialize)]
struct Versions<'a> {
    resource: &'a str,
    counts: BTreeMap<&'a str, u64>,
    unknown: u64,
}

pub fn run(options: &Options) -> Result<Output, Failure> {
    let (file, decrypter) = options.input.open(false)?;
    let (state, select) = (file.state(None, &decrypter)?, &options.select);
    let census = now(backup::census(&file.backup, &decrypter));
    let objects =
        (options.objects || !select.is_empty()).then(|| objects(&state, select, &census)).transpose()?;
    let is_needed = census.encryption.iter().any(|used| used.verdict == KeyVerdict::Needed);
    let hint =
        (is_needed && objects.is_none()).then(|| "to name the objects that need a key, add --objects".into());
    let versions =
        census.versions.iter().map(|ResourceVersions { resource, counts, unknown, .. }| Versions {
            resource,
            counts: counts.iter().map(|(version, count)| (&version[..], *count)).collect(),
            unknown: *unknown,
        });
    let values = Values {
        encryption: &census.encryption,
        other_values: census.other_values,
        foreign_keys: census.foreign_keys,
        unaccounted: census.unaccounted,
        versions: versions.collect(),
        failures: census.failures.iter().map(Failed::from).collect(),
        objects,
    };
    let has_keys = options.input.encryption_config.is_some();
    let shortfall = match (census.failures.len(), census.unchecked()) {
        (0, unchecked @ 1..) if has_keys => {
            Some(format!("the check is incomplete: {unchecked} of the values need a KMS plugin"))
        }
        (0, _) => None,
        (failed, _) => Some(format!("{failed} of the values cannot be read")),
    };
    let text = options.printer.format(&values, |values| tables(&census, values));
    Ok(Output { text, shortfall, flaws: file.flaws, hint, ..Output::default() })
}

/// Returns the selected live objects or, without a selection, those that a removal of a key or a version can concern.
fn objects(state: &State, select: &Select, census: &Census) -> Result<Vec<Object>, Failure> {
    let selection = select.resolve(&[state])?;
    select.require(state, &selection, false)?;
    let mut objects = Vec::new();
    now(backup::stored_forms(state, &selection, &mut |form| {
        let resource = &form.object.resource;
        let versions = census.versions.iter().find(|own| own.resource == *resource);
        let is_older = versions.zip(form.version.as_ref()).is_some_and(|(all, own)| all.written != *own);
        if !select.is_empty() || is_older || census.encryption.iter().any(|used| used.resource == *resource) {
            let backup::StoredForm { object, prefix, key_id, version } = form;
            objects.push(Object { prefix, key_id, key: text(&object.key), version });
        }
    }));
    objects.sort();
    Ok(objects)
}

fn tables(census: &Census, Values { failures, objects, .. }: &Values) -> String {
    let t = T(Lang::En);
    let stored_as = |prefix: &str, key_id: &str| {
        let key_id = if key_id.is_empty() { String::new() } else { format!(" ({key_id})") };
        i18n::backup::stored_as(t, prefix) + &key_id
    };
    // With the objects, the table leaves out the many resources that have nothing to say.
    let is_listed = |resource: &&ResourceVersions| objects.is_none() || resource.older().next().is_some();
    let objects = objects.iter().flatten().map(|Object { prefix, key_id, key, version }| {
        [key.clone(), stored_as(prefix, key_id), version.clone().unwrap_or("<unknown>".to_owned())]
    });
    let uses = census.encryption.iter().map(|used| {
        [
            used.resource.clone(),
            stored_as(&used.prefix, &used.key_id),
            used.current.to_string(),
            used.old.to_string(),
            used.in_free_pages.map_or("-".to_owned(), |copies| copies.to_string()),
            i18n::backup::key_use(t, used).join(" ").trim().to_owned(),
        ]
    });
    let versions = census.versions.iter().filter(is_listed).map(|resource| {
        let counts = resource.counts.iter().map(|(version, count)| format!("{version}: {count}"));
        [
            resource.resource.clone(),
            counts.collect::<Vec<_>>().join(", "),
            i18n::backup::versions(t, resource),
        ]
    });
    let unchecked = |is_kms: bool, reason: &str| {
        let uses = census.encryption.iter().filter(|used| used.is_kms() == is_kms);
        match uses.map(|used| used.unchecked).sum::<u64>() {
            0 => String::new(),
            n => format!("Encrypted values that were not checked: {n}; {reason}.\n"),
        }
    };
    let unchecked = unchecked(false, "to decrypt them, add --encryption-config")
        + &unchecked(true, "only the cluster's KMS plugin can decrypt them");
    let parts = [
        table::section(
            ["RESOURCE", "STORED AS", "CURRENT", "OLD REVISIONS", "IN FREE PAGES", "NOTE"],
            uses,
            0,
        ),
        format!("Values of the other resources, all in plaintext: {}\n{unchecked}", census.other_values),
        i18n::backup::caveats(t, census).into_iter().map(|sentence| sentence + "\n").collect(),
        table::section(["RESOURCE", "STORED VERSIONS", "NOTE"], versions, 0),
        table::section(["UNREADABLE", "ERROR"], failures.iter().map(|f| [f.key.clone(), f.error.clone()]), 0),
        table::section(["OBJECT", "STORED AS", "VERSION"], objects, 0),
    ];
    parts.concat().trim_start().lines().map(|line| line.trim_end().to_owned() + "\n").collect()
}
