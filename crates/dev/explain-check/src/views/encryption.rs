//! The counts equal a scan of the store, and advice is given only from the latest data.

use super::{Evidence, Screens, check_headline};
use crate::verdict::Verdict;
use apimachinery::json::Json;
use i18n::headline;
use protocol::query::encryption::{Rotation, StoredState, count};

pub fn check(evidence: &Evidence, screens: &Screens) -> Verdict {
    let (e, source) = (&screens.encryption, &screens.cluster.source);
    let advises = e.lost.is_some()
        || e.rotation.iter().any(|step| step.next || step.values.is_some())
        || e.kms.iter().flat_map(|kms| &kms.keys).any(|key| key.values.is_some());
    ensure!(source.is_current() || !advises, "advice from {source:?}");
    for step in e.rotation.iter().filter(|step| step.kind == Rotation::Rewrite && step.values == Some(0)) {
        let mut names =
            evidence.live.values().filter_map(|row| row.kv.value.strip_prefix(b"k8s:enc:aescbc:v1:"));
        ensure!(names.all(|name| name.starts_with(step.key.as_bytes())), "not all values have {}", step.key);
    }
    let registries =
        evidence.world.apiservers().first().and_then(|server| server.with_server(|s| s.registries()));
    ensure!(
        e.stored.is_some() == (registries.is_some() && evidence.source.is_some()),
        "counted: {}, from {source:?}",
        e.stored.is_some()
    );
    if let Some((groups, registries)) = e.stored.as_ref().zip(registries) {
        let values = || evidence.live.values().map(|row| &row.kv);
        let (shown, stored) = (
            count(groups, |group| group.is_encrypted()),
            values().filter(|kv| kv.value.starts_with(b"k8s:enc:")).count(),
        );
        ensure!(shown as usize == stored, "{shown} values are said to be encrypted, but {stored} are");
        for registry in registries.iter().filter(|registry| registry.storage.store.transformer().is_chain()) {
            let (prefix, transformer) =
                (registry.storage.store.etcd_prefix(), registry.storage.store.transformer());
            let own = || values().filter(|kv| kv.key.starts_with(prefix.as_bytes()));
            let failing = own()
                .filter(|kv| {
                    !transformer.decrypt_locally(&kv.value, &kv.key).result.is_ok_and(|(plain, _)| {
                        registry
                            .storage
                            .store
                            .codec
                            .decode(&plain)
                            .is_ok_and(|object| Json::parse(&object.to_text()).is_ok())
                    })
                })
                .count();
            let all = count(groups, |group| group.key_prefix == prefix.as_bytes());
            let unreadable = count(groups, |group| {
                group.key_prefix == prefix.as_bytes() && group.state == StoredState::Unreadable
            });
            ensure!(
                (unreadable as usize, all as usize) == (failing, own().count()),
                "{unreadable} of {all} values in {prefix} are said to be unreadable, but {failing} of {} are",
                own().count()
            );
        }
    }
    check_headline(Some(source), |t| Some(headline::encryption(t, source, e)))
}
