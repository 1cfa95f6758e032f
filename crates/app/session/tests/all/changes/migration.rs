//! The writes of a storage version migration.

use super::*;
use page_state::components::api_server::SelectedServer;
use page_state::views::encryption::migration_command;
use protocol::Input;
use protocol::query::EncryptionQuery;
use protocol::query::encryption::Migration;

const ENCRYPTION: &str = "
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets, configmaps]
  providers:
  - aescbc: {keys: [{name: one, secret: YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWE=}]}
  - identity: {}
";

/// Creates a plaintext Secret and an encrypted one.
fn half_encrypted(config: Config) -> Page {
    let mut page = Page::new(Config { members: 1, nodes: 0, ..config }, 1);
    page.enter(1, "kubectl create secret generic old");
    page.input(Input::Encryption { config: Some(ENCRYPTION.into()), server: None });
    page.pass(10);
    page.enter(1, "kubectl create secret generic new");
    page
}

fn offer(page: &mut Page) -> Option<String> {
    migration_command(&SelectedServer::default(), &page.query(EncryptionQuery { draft: None }))
}

#[test]
fn the_guides_migration_is_the_cause_of_the_rewrite() {
    let mut page = half_encrypted(Config::default());
    let command = offer(&mut page).unwrap();
    let scope = page.cause(&command);
    page.pass(100);
    let mut secrets = page.writes_of(scope);
    secrets.retain(|write| write.target.kind == "Secret");
    let [write] = &secrets[..] else { panic!("{secrets:?}") };
    assert_eq!((&*write.target.short_name, &*write.writer), ("old", "storage-version-migrator-controller"));
    let causes = page.changes(Some(scope), Some(write.id)).detail.unwrap().causes;
    let writes = page.writes_of(scope);
    let cause = writes.iter().find(|write| write.revision == causes[0].revision).unwrap();
    assert_eq!(cause.target.kind, "StorageVersionMigration");
    assert_eq!(offer(&mut page), None);
}

#[test]
fn the_users_secret_stays_on_screen_when_the_migrator_rewrites_it() {
    let mut page = half_encrypted(Config::default());
    let command = offer(&mut page).unwrap();
    // Only the Secrets are migrated, so that plaintext ConfigMaps compete for the place.
    page.enter(1, command.split("; ").last().unwrap());
    page.pass(100);
    let encryption = page.query(EncryptionQuery { draft: None });
    assert_eq!(encryption.examples, [b"/registry/secrets/default/old", b"/registry/secrets/default/new"]);
    let left = offer(&mut page).unwrap();
    assert!(left.contains("configmaps") && !left.contains("secrets"), "{left}");
}

#[test]
fn no_migration_is_offered_that_would_never_end() {
    for config in [
        Config { controllers: false, ..Config::default() },
        Config { apiserver_flags: "--watch-cache-sizes=secrets#0".into(), ..Config::default() },
    ] {
        assert_eq!(offer(&mut half_encrypted(config)), None);
    }
}

#[test]
fn the_guide_reports_a_migration_until_it_has_succeeded() {
    let mut page = half_encrypted(Config::default());
    let secrets = |page: &mut Page| page.query(EncryptionQuery { draft: None }).migrations.pop().unwrap().1;
    assert_eq!(secrets(&mut page), Migration::Possible);
    page.enter(1, "kubectl delete clusterrolebinding system:controller:storage-version-migrator-controller");
    let command = offer(&mut page).unwrap().replace("generateName: secrets-", "name: mine");
    page.enter(1, &command);
    assert_eq!((secrets(&mut page), offer(&mut page)), (Migration::Unfinished("mine".into()), None));
    page.enter(
        1,
        "kubectl patch storageversionmigration mine --subresource=status --type=merge -p 'status: {conditions: \
         [{type: Failed, status: \"True\", reason: Test, message: denied, lastTransitionTime: \"2026-01-01T00:00:00Z\"}]}'",
    );
    assert_eq!(secrets(&mut page), Migration::Failed { name: "mine".into(), message: "denied".into() });
    assert!(offer(&mut page).is_some_and(|left| left.contains("secrets") && !left.contains("configmaps")));
}
