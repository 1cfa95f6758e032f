//! `etcdscope inspect --check-values`: which encryption keys and stored versions are in use, and what cannot be read.

use super::export::Failed;
use super::{Options, Output, table};
use crate::snapshot_file::{SnapshotFile, now};
use i18n::{Lang, T};
use inspect::snapshot::Decrypter;
use protocol::backup::{Census, KeyUse, ResourceVersions};
use serde::Serialize;
use std::collections::BTreeMap;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Values<'a> {
    encryption: &'a [KeyUse],
    other_values: u64,
    foreign_keys: u64,
    unaccounted: u64,
    versions: Vec<Versions<'a>>,
    failures: Vec<Failed>,
}

#[derive(Serialize)]
struct Versions<'a> {
    resource: &'a str,
    counts: BTreeMap<&'a str, u64>,
    unknown: u64,
}

pub(super) fn run(options: &Options, file: &SnapshotFile, decrypter: &Decrypter) -> Output {
    let census = now(backup::census(&file.backup, decrypter));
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
    };
    let has_keys = options.encryption_config.is_some();
    let shortfall = match (census.failures.len(), census.unchecked()) {
        (0, unchecked @ 1..) if has_keys => {
            Some(format!("the check is incomplete: {unchecked} of the values need a KMS plugin"))
        }
        (0, _) => None,
        (failed, _) => Some(format!("{failed} of the values cannot be read")),
    };
    Output { text: options.format(&values, |values| tables(&census, &values.failures)), shortfall }
}

fn tables(census: &Census, failures: &[Failed]) -> String {
    let t = T(Lang::En);
    let uses = census.encryption.iter().map(|used| {
        let key_id = if used.key_id.is_empty() { String::new() } else { format!(" ({})", used.key_id) };
        [
            used.resource.clone(),
            i18n::backup::stored_as(t, &used.prefix) + &key_id,
            used.current.to_string(),
            used.old.to_string(),
            used.in_free_pages.map_or("-".to_owned(), |copies| copies.to_string()),
            i18n::backup::key_use(t, used).join(" ").trim().to_owned(),
        ]
    });
    let versions = census.versions.iter().map(|resource| {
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
    ];
    parts.concat().trim_start().lines().map(|line| line.trim_end().to_owned() + "\n").collect()
}
