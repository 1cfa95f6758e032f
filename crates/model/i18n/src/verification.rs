//! The sentences of the verdict on a backup.

use crate::backup::{self, stored_as};
use crate::headline::Tone;
use crate::{T, msg, num, say};
use protocol::backup::{ReleaseGuess, ValueError};
use protocol::verification::{Damage, Passed, Unchecked, Verdict, Verification};

/// Returns the verdict in one sentence, and how to draw it.
pub fn verdict(t: T, verdict: Verdict) -> (Tone, &'static str) {
    match verdict {
        Verdict::Good => (Tone::Plain, t.s(msg::VERIFY_GOOD)),
        Verdict::Damaged => (Tone::Failure, t.s(msg::VERIFY_DAMAGED)),
        Verdict::NotFullyChecked => (Tone::Warning, t.s(msg::VERIFY_PARTIAL)),
    }
}

/// Says what has failed. The objects of [`Damage::Values`] are only counted.
pub fn damage(t: T, damage: &Damage) -> String {
    match damage {
        Damage::Unreadable(error) => say!(t, msg::VERIFY_UNREADABLE, error),
        Damage::Checksum => t.s(msg::SNAPSHOT_CHECKSUM).into(),
        Damage::StrayBytes(count) => say!(t, msg::VERIFY_STRAY, n = num(*count)),
        Damage::MetaPage(page) => say!(t, msg::VERIFY_META, page),
        Damage::Freelist(error) => say!(t, msg::VERIFY_FREELIST, error),
        Damage::Rows(count) => say!(t, msg::VERIFY_ROWS, n = num(*count)),
        Damage::Values(failures) => say!(t, msg::BACKUP_FAILED, n = num(failures.len() as u64)),
    }
}

/// Says what was not checked, and why. The objects of [`Unchecked::NotModelled`] are only counted.
pub fn unchecked(t: T, unchecked: &Unchecked) -> String {
    match unchecked {
        Unchecked::NoChecksum => t.s(msg::VERIFY_NO_CHECKSUM).into(),
        Unchecked::ZeroedPages { count, first } => say!(t, msg::VERIFY_ZEROED, n = num(*count), page = first),
        Unchecked::NoConfiguration(count) => say!(t, msg::VERIFY_NO_KEYS, n = num(*count)),
        Unchecked::Empty => t.s(msg::VERIFY_EMPTY).into(),
        Unchecked::WrongKey { prefix, count } => {
            say!(t, msg::VERIFY_WRONG_KEY, n = num(*count), key = stored_as(t, prefix))
        }
        Unchecked::MissingKey { prefix, count } if prefix.is_empty() => {
            say!(t, msg::VERIFY_NO_IDENTITY, n = num(*count))
        }
        Unchecked::MissingKey { prefix, count } => {
            say!(t, msg::VERIFY_MISSING_KEY, n = num(*count), key = stored_as(t, prefix))
        }
        Unchecked::Kms(count) => say!(t, msg::VERIFY_KMS, n = num(*count)),
        Unchecked::NotModelled(failures) => say!(t, msg::VERIFY_NOT_MODELLED, n = num(failures.len() as u64)),
        Unchecked::CorruptAlarm => t.s(msg::VERIFY_ALARM).into(),
    }
}

/// Says how many values a configuration has decrypted, and then which still cannot be read.
pub fn decryption(t: T, verification: &Verification) -> (String, Vec<String>) {
    let failed = verification.damage.iter().filter(|d| matches!(d, Damage::Values(_)));
    let encrypted = verification.unchecked.iter().filter(|u| {
        matches!(u, Unchecked::MissingKey { .. } | Unchecked::WrongKey { .. } | Unchecked::Kms(_))
    });
    let lead = match verification.passed.as_ref().map_or(0, |passed| passed.decrypted) {
        0 => t.s(msg::SNAPSHOT_DECRYPTED_NOTHING).into(),
        count => say!(t, msg::VERIFY_DECRYPTED, n = num(count)),
    };
    (lead, failed.map(|d| damage(t, d)).chain(encrypted.map(|u| unchecked(t, u))).collect())
}

/// Says what has passed, and what no verdict covers. The first sentence is the main one.
pub fn passed(t: T, passed: &Passed) -> Vec<String> {
    let Passed { revision, objects, decrypted, foreign_keys, .. } = *passed;
    let sentences = [
        Some(match objects {
            0 => say!(t, msg::VERIFY_NO_OBJECTS, revision),
            _ => say!(t, msg::VERIFY_OBJECTS, n = num(objects), revision),
        }),
        Some(t.s(if passed.has_valid_checksum { msg::VERIFY_CHECKSUM } else { msg::VERIFY_PAGES }).into()),
        (decrypted > 0).then(|| say!(t, msg::VERIFY_DECRYPTED, n = num(decrypted))),
        (foreign_keys > 0).then(|| say!(t, msg::VERIFY_FOREIGN, n = num(foreign_keys))),
        passed.release.map(|guess| release(t, guess)),
    ];
    let removed = passed.removed.iter().map(|(kind, objects)| {
        let reason = backup::error(t, &ValueError::Removed(kind.clone()));
        say!(t, msg::VERIFY_REMOVED, reason, names = backup::objects(objects))
    });
    sentences.into_iter().flatten().chain(removed).chain([t.s(msg::VERIFY_SCOPE).into()]).collect()
}

fn release(t: T, ReleaseGuess { first, last }: ReleaseGuess) -> String {
    let first = first.to_string();
    match last.map(|last| last.to_string()) {
        Some(last) if last == first => say!(t, msg::VERIFY_RELEASE, first),
        Some(last) => say!(t, msg::VERIFY_RELEASE_RANGE, first, last),
        None => say!(t, msg::VERIFY_RELEASE_LATER, first),
    }
}
