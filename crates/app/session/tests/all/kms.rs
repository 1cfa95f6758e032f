//! KMS v2 as the page shows it: turning it on, its keys in the trace, a rotation, and a reloaded page.

use crate::common::Page;
use protocol::query::encryption::{Encryption, KekState, Outdated, StoredState};
use protocol::query::{EncryptionQuery, NowQuery};
use protocol::{Config, Fault, Input};
use trace::{Attribute, EnvelopeKeys, find};

fn encryption(page: &mut Page) -> Encryption {
    page.query(EncryptionQuery { draft: None })
}

/// Starts a cluster, and turns on KMS as the page's button does.
fn cluster(apiserver_flags: &str) -> Page {
    let config = Config {
        nodes: 0,
        members: 1,
        controllers: false,
        apiserver_flags: apiserver_flags.into(),
        ..Config::default()
    };
    let mut page = Page::new(config, 1);
    let config = encryption(&mut page).kms.unwrap().enable;
    page.input(Input::Encryption { config, server: None });
    page.pass(5);
    page
}

/// Runs a command, and returns the keys of its first envelope operation.
fn keys_of(page: &mut Page, command: &str) -> EnvelopeKeys {
    page.enter(1, command);
    let now = page.query(NowQuery {});
    let path = page.path(now.typed);
    path.spans
        .iter()
        .find_map(|span| find!(span.attributes, Attribute::Envelope(keys) => (**keys).clone()))
        .unwrap()
}

#[test]
fn a_read_recovers_the_keys_of_the_write() {
    let mut page = cluster("--watch-cache=false");
    let written = keys_of(&mut page, "kubectl create secret generic a");
    assert_eq!((written.key_id.as_str(), written.plugin_calls), ("key-1", 0));
    assert_eq!(keys_of(&mut page, "kubectl get secret a"), written);
    page.fault(Fault::Crash { process: "kube-apiserver".into() });
    page.fault(Fault::Restart { process: "kube-apiserver".into() });
    page.pass(5);
    assert_eq!(keys_of(&mut page, "kubectl get secret a"), EnvelopeKeys { plugin_calls: 1, ..written });
}

#[test]
fn values_are_counted_by_their_key() {
    let mut page = cluster("");
    page.enter(
        1,
        "kubectl create secret generic a; kms-plugin rotate; sleep 60; kubectl create secret generic b",
    );
    page.enter(1, "kms-plugin rotate; kms-plugin destroy key-1");
    let e = encryption(&mut page);
    let states: Vec<_> = e
        .stored
        .iter()
        .flatten()
        .filter(|s| s.resource == "secrets")
        .map(|s| (&*s.key_id, s.state))
        .collect();
    assert_eq!(states, [("key-1", StoredState::Stale), ("key-2", StoredState::Current)]);
    let kms = e.kms.unwrap();
    let keys: Vec<_> = kms.keys.iter().map(|key| (key.state, key.values.unwrap())).collect();
    assert_eq!(keys, [(KekState::Destroyed, 1), (KekState::Old, 1), (KekState::Current, 0)]);
    assert_eq!((kms.enable, kms.providers[0].seed.as_ref().unwrap().0.as_str()), (None, "key-2"));
}

#[test]
fn a_saved_cluster_keeps_the_plugins_keys() {
    let mut page = cluster("");
    page.enter(1, "kms-plugin rotate; sleep 60; kubectl create secret generic a --from-literal=p=hi");
    let saved = page.session.world().save();
    let restored = cluster::World::start(saved.config.clone(), Some(saved)).unwrap();
    assert_eq!(restored.script_output("kubectl get secret a -o jsonpath={.data.p}").0, "aGk=");
}

#[test]
fn a_changed_file_that_is_not_in_force_is_reported() {
    let mut page = cluster("");
    assert_eq!(encryption(&mut page).outdated, None);
    page.enter(1, "F=/etc/kubernetes/enc/encryption.yaml; echo '# note' >> $F");
    assert_eq!(encryption(&mut page).outdated, Some(Outdated::NeedsRestart));
    page.enter(1, "sed -i '/--allow-privileged/a\\    - --encryption-provider-config-automatic-reload' /etc/kubernetes/manifests/*; sleep 5; echo 'x: 1' >> $F");
    assert_eq!(encryption(&mut page).outdated, Some(Outdated::ReloadPending));
    page.pass(60);
    let Some(Outdated::ReloadFailed(error)) = encryption(&mut page).outdated else { panic!("reloaded") };
    assert!(error.ends_with("unknown field \"x\""));
}
