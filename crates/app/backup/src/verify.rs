//! Decides whether a backup is good, from what opening it and its [`census`](crate::census()) have found.

use crate::Backup;
use indexmap::IndexMap;
use protocol::backup::{Census, Failure, KeyUse, ValueError};
use protocol::query::storage::AlarmKind;
use protocol::snapshot::Checksum;
use protocol::verification::{Damage, Passed, Unchecked, Verification};

/// Judges a file. `census` is that of the same file.
pub fn verify(backup: &Backup, census: &Census) -> Verification {
    let snapshot = &backup.snapshot;
    let encrypted = || census.encryption.iter().filter(|used| !used.prefix.is_empty());
    // The numbers of live values that have failed and of all live values, by prefix.
    let mut totals = IndexMap::<&str, (u64, u64)>::new();
    for used in encrypted() {
        let (failed, current) = totals.entry(&used.prefix).or_default();
        (*failed, *current) = (*failed + used.failed, *current + used.current);
    }
    // Damage does not strike every value of one key and no other. With a single value, it could have.
    let is_wrong_key =
        |prefix: &str| totals.get(prefix).is_some_and(|(failed, all)| failed == all && *all > 1);
    let (mut invalid, mut not_modelled) = (Vec::new(), Vec::new());
    let (mut missing_keys, mut wrong_keys) = (IndexMap::new(), IndexMap::new());
    for failure @ Failure { error, .. } in &census.failures {
        match error {
            ValueError::MissingKey { prefix, .. } | ValueError::OtherResource { prefix } => {
                *missing_keys.entry(prefix.clone()).or_default() += 1;
            }
            ValueError::Ciphertext { prefix, .. } if is_wrong_key(prefix) => {
                *wrong_keys.entry(prefix.clone()).or_default() += 1;
            }
            ValueError::NotModelled(_) => not_modelled.push(failure.clone()),
            _ => invalid.push(failure.clone()),
        }
    }
    let damaged_rows = snapshot.model.index().damaged_rows();
    let damage = [
        (snapshot.info.checksum == Checksum::Mismatch).then_some(Damage::Checksum),
        (snapshot.stray_bytes > 0).then_some(Damage::StrayBytes(snapshot.stray_bytes)),
        snapshot.flaws.invalid_meta.map(Damage::MetaPage),
        snapshot.flaws.freelist.first().map(|error| Damage::Freelist(error.to_string())),
        (damaged_rows > 0).then_some(Damage::Rows(damaged_rows)),
        (!invalid.is_empty()).then_some(Damage::Values(invalid)),
    ];

    let unchecked_where = |is_kms: bool| {
        let total = encrypted().filter(|used| used.is_kms() == is_kms).map(|used| used.unchecked).sum();
        Some(total).filter(|total| *total > 0)
    };
    let zeroed = &snapshot.flaws.zeroed;
    let has_alarm = snapshot.summary.alarms.iter().any(|alarm| alarm.kind == AlarmKind::Corrupt);
    let unchecked = [
        (snapshot.info.checksum == Checksum::Absent && snapshot.stray_bytes == 0)
            .then_some(Unchecked::NoChecksum),
        zeroed.first().map(|&first| Unchecked::ZeroedPages { count: zeroed.len() as u64, first }),
        unchecked_where(false).map(Unchecked::NoConfiguration),
        unchecked_where(true).map(Unchecked::Kms),
        (!not_modelled.is_empty()).then_some(Unchecked::NotModelled(not_modelled)),
        (snapshot.summary.keys == 0).then_some(Unchecked::Empty),
        has_alarm.then_some(Unchecked::CorruptAlarm),
    ];
    let missing_keys =
        missing_keys.into_iter().map(|(prefix, count)| Unchecked::MissingKey { prefix, count });
    let wrong_keys = wrong_keys.into_iter().map(|(prefix, count)| Unchecked::WrongKey { prefix, count });

    let decrypted = |used: &KeyUse| used.current - used.failed - used.unchecked;
    let objects: u64 = census.versions.iter().flat_map(|resource| &resource.counts).map(|(_, n)| n).sum();
    let removed: u64 = census.removed.iter().map(|(_, objects)| objects.len() as u64).sum();
    Verification {
        damage: damage.into_iter().flatten().collect(),
        unchecked: unchecked.into_iter().flatten().chain(missing_keys).chain(wrong_keys).collect(),
        passed: Some(Passed {
            revision: snapshot.summary.revision,
            has_valid_checksum: snapshot.info.checksum == Checksum::Valid,
            objects: objects - removed,
            decrypted: encrypted().map(decrypted).sum(),
            foreign_keys: census.foreign_keys,
            removed: census.removed.clone(),
            release: census.release,
        }),
    }
}
