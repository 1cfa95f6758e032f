//! Reads the Secrets from a store with every revision of the committed log.

use crate::findings::Findings;
use crate::secret::{Change, ChangeKind};
use crate::{Data, Secret, Violation};
use apiserver::ApiServer;
use mvcc::{Revision, Store};
use std::collections::BTreeMap;

const PREFIX: &str = "/registry/secrets/default/";

/// Returns every change of a Secret, in order. Reports the values that are plaintext or that `server` cannot read.
pub(crate) fn changes(reference: &Store, server: &ApiServer, findings: &Findings) -> Vec<Change> {
    let (mut changes, mut current) = (Vec::new(), BTreeMap::new());
    for (revision, row) in reference.rows_from(Revision::new(0, 0)) {
        let Some(name) = row.kv.key.strip_prefix(PREFIX.as_bytes()) else { continue };
        let (name, revision) = (String::from_utf8_lossy(name).into_owned(), revision.main);
        let (kind, data) = if row.tombstone {
            (ChangeKind::Deleted, current.remove(&name).unwrap_or_default())
        } else {
            let data = read(server, &name, revision, &row.kv.value);
            let data = data.map_err(|violation| findings.report(violation)).unwrap_or_default();
            let existed = current.insert(name.clone(), data.clone()).is_some();
            (if existed { ChangeKind::Modified } else { ChangeKind::Added }, data)
        };
        changes.push(Change { kind, name, secret: Secret { revision, data } });
    }
    changes
}

/// Checks that `server` can read the current value of every Secret.
pub(crate) fn check_current(reference: &Store, server: &ApiServer) -> Result<(), Violation> {
    for (key, kv) in etcd_soak::current_keys(reference) {
        if let Some(name) = key.strip_prefix(PREFIX.as_bytes()) {
            read(server, &String::from_utf8_lossy(name), kv.mod_revision, &kv.value)?;
        }
    }
    Ok(())
}

/// Decrypts and decodes a stored value, without affecting the server.
fn read(server: &ApiServer, name: &str, revision: i64, value: &[u8]) -> Result<Data, Violation> {
    let plaintext = || Violation::Plaintext { name: name.to_owned(), revision };
    let unreadable = |error| Violation::Unreadable { name: name.to_owned(), revision, error };
    if !value.starts_with(b"k8s:enc:") {
        return Err(plaintext());
    }
    let store = &server.registry("", "secrets").expect("Secrets are built in").storage.store;
    let decrypted = store.transformer().decrypt_locally(value, format!("{PREFIX}{name}").as_bytes()).result;
    let (encoded, _) = decrypted.map_err(|error| unreadable(error.to_string()))?;
    let data = Secret::from_json(&store.codec.decode(&encoded).map_err(unreadable)?.to_json()).data;
    let text = String::from_utf8_lossy(value);
    if data.values().any(|entry| text.contains(entry)) { Err(plaintext()) } else { Ok(data) }
}

/// Returns the Secrets that exist at `revision`.
pub(crate) fn secrets_at(changes: &[Change], revision: i64) -> BTreeMap<String, Secret> {
    let earlier = changes.iter().take_while(|change| change.secret.revision <= revision);
    let last: BTreeMap<&String, &Change> = earlier.map(|change| (&change.name, change)).collect();
    let existing = last.into_values().filter(|change| change.kind != ChangeKind::Deleted);
    existing.map(|change| (change.name.clone(), change.secret.clone())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Plan;
    use crate::servers::Servers;

    #[test]
    fn plaintext_and_a_missing_key_are_violations() {
        let plan = Plan::default();
        let servers = Servers::new(&sim::Sim::new(1), &plan, &plan.validate().unwrap());
        servers.start(0);
        let check = |value: &[u8]| read(&servers.get(0), "s", 7, value);
        assert_eq!(check(b"k8s\0"), Err(Violation::Plaintext { name: "s".to_owned(), revision: 7 }));
        assert!(matches!(check(b"k8s:enc:aesgcm:v1:key2:"), Err(Violation::Unreadable { revision: 7, .. })));
    }
}
