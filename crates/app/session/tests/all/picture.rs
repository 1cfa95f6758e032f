//! What the simple picture of Overview is told.

use crate::common::Page;
use protocol::query::picture::FieldValue::{Encrypted, Entries, NoKey};
use protocol::query::picture::Listing;
use protocol::query::{ListingQuery, PictureQuery};
use protocol::{Config, Fault, Profile};

const ENCRYPTION: &str = "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources: \
    [{resources: [secrets], providers: [{aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]}]";

fn list(page: &mut Page, at: Option<i64>) -> Listing {
    let prefix = "/registry/secrets/default/".into();
    page.query(ListingQuery { prefix, field: "data".into(), at, cache: "secrets".into() })
}

#[test]
fn a_listing_has_what_etcd_had_at_a_revision() {
    let page = &mut Page::new(Config::default(), 1);
    page.enter(1, "kubectl create secret generic a --from-literal=token=abc; sleep 1");
    assert_eq!(list(page, None).cached.unwrap(), ["a"]);
    assert_eq!(list(page, None).encryption_key, None);
    page.enter(1, "kubectl delete secret a");
    page.enter(1, "etcdctl put /registry/secrets/default/b k8s:enc:aescbc:v1:key1:x");
    let [created, deleted, put] = list(page, None).stops[..] else { panic!("three writes") };
    let mut read =
        |at| list(page, at).keys.into_iter().map(|key| (key.revision, key.value)).collect::<Vec<_>>();
    let token = Entries(vec![("token".into(), "abc".into())]);
    assert_eq!(read(Some(deleted - 1)), [(Some(created), token), (None, NoKey)]);
    assert_eq!(read(None), [(Some(deleted), NoKey), (Some(put), Encrypted(b"x".into()))]);
    let picture =
        page.query(PictureQuery { key: "/registry/secrets/default/b".into(), field: "data".into() });
    assert_eq!(picture.versions.unwrap(), [(put, Encrypted(b"x".into()))]);

    page.enter(1, &format!("etcdctl compact {put}; sleep 1"));
    let listing = list(page, Some(created));
    assert_eq!((listing.stops, listing.at, listing.compacted), (vec![put], put, put));
    assert_eq!(listing.keys.iter().map(|key| &*key.name).collect::<Vec<_>>(), ["b"]);
}

#[test]
fn a_listing_names_the_encryption_key_of_its_resource() {
    let page = &mut Page::new(Config { encryption: Some(ENCRYPTION.into()), ..Config::default() }, 1);
    assert_eq!(list(page, None).encryption_key.unwrap(), "key1");
    let query = ListingQuery {
        prefix: "/registry/pods/".into(),
        field: String::new(),
        at: None,
        cache: String::new(),
    };
    assert_eq!(page.query(query).encryption_key, None);
}

#[test]
fn each_member_has_its_own_copy() {
    let page =
        &mut Page::new(Config { kube: false, members: 3, profile: Profile::Kubeadm, ..Config::default() }, 1);
    let put = |color| {
        let object = format!(r#"{{"apiVersion":"v1","kind":"ConfigMap","data":{{"color":"{color}"}}}}"#);
        format!("etcdctl put /registry/configmaps/default/shop '{object}'; sleep 1")
    };
    assert_eq!(page.enter(1, &put("red")), "OK\n");
    page.fault(Fault::Pause { process: "m3".into() });
    page.pass(5);
    assert_eq!(page.enter(1, &put("blue")), "OK\n");
    let query =
        || PictureQuery { key: "/registry/configmaps/default/shop".into(), field: "data.color".into() };
    let [red, blue] = ["red", "blue"].map(|color| Entries(vec![("color".into(), color.into())]));
    let picture = page.query(query());
    let versions: Vec<_> = picture.versions.clone().unwrap().into_iter().map(|(_, value)| value).collect();
    assert_eq!(versions, [blue.clone(), red.clone()]);
    assert_eq!(picture.copies, [("m1".into(), blue.clone()), ("m2".into(), blue), ("m3".into(), red)]);
    page.fault(Fault::Crash { process: "m3".into() });
    assert_eq!(page.query(query()).copies, picture.copies, "a crashed member keeps its old value");
    page.enter(1, "etcdctl compact $(etcdctl get a -w json | jq .header.revision); sleep 1");
    assert_eq!(page.query(query()).copies, picture.copies[..2], "a compaction has removed that value");
    ["m1", "m2"].into_iter().for_each(|name| page.fault(Fault::Crash { process: name.into() }));
    assert_eq!(page.query(query()), Default::default(), "unknown is not an empty history");
}
