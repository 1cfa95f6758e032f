//! How each provider reacts to a changed or swapped value.

use crate::common::Page;
use protocol::query::{EncryptionQuery, Source, TamperEffect, Value, ValueQuery};
use protocol::{Command, Config, Event, Input, Tamper};

const KEYS: &str = "{keys: [{name: 'k:1', secret: MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=}]}";
const KMS: &str = "{apiVersion: v2, name: p, endpoint: 'unix:///var/run/kms-plugin/socket.sock'}";
const A: &[u8] = b"/registry/secrets/default/a";
const B: &[u8] = b"/registry/secrets/default/b";
const SHOW: &str = "kubectl get secret a -o jsonpath='{.metadata.name} {.data.p}'";
const AUTHENTICATION: &str = "cipher: message authentication failed";

/// Starts a cluster with the Secrets a and b.
fn cluster(provider: &str) -> Page {
    let settings = match provider {
        "identity" => "{}",
        "kms" => KMS,
        _ => KEYS,
    };
    let encryption = Some(format!(
        "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n\
         resources: [{{resources: [secrets], providers: [{{{provider}: {settings}}}]}}]"
    ));
    let mut page =
        Page::new(Config { nodes: 0, members: 1, controllers: false, encryption, ..Config::default() }, 1);
    page.enter(1, "for s in a b; do kubectl create secret generic $s --from-literal=p=$s$s$s; done");
    page
}

fn value(page: &mut Page) -> Value {
    page.query(ValueQuery {
        source: Source::Stored { key: A.into(), revision: None },
        outline: true,
        len: 4096,
    })
}

/// Tampers, reads Secret a, and checks that restoring repairs it. Returns the announced effect and the read's output.
fn try_out(page: &mut Page, tamper: Tamper) -> (TamperEffect, String) {
    let flipped = if let Tamper::Flip { offset, .. } = tamper { Some(offset) } else { None };
    page.input(Input::Tamper(tamper));
    page.pass(1);
    assert_eq!(value(page).flipped, flipped);
    let result = (value(page).tampered.expect("the value is tampered"), page.enter(1, SHOW));
    page.input(Input::Tamper(Tamper::Undo));
    page.pass(1);
    assert_eq!((value(page).tampered, page.enter(1, SHOW).trim()), (None, "a YWFh"));
    result
}

#[test]
fn a_flipped_bit_is_detected_only_by_authenticated_encryption() {
    use TamperEffect::*;
    for (provider, cases) in [
        (
            "aesgcm",
            &[("ciphertext", 0, Authenticated, AUTHENTICATION), ("key", 0, Prefix, "no matching key")][..],
        ),
        ("secretbox", &[("tag", 3, Authenticated, "output array was not large enough")]),
        (
            "kms",
            &[
                ("info", 0, Authenticated, AUTHENTICATION),
                ("keyID", 4, Envelope, "key \"key-0\" does not exist"),
            ],
        ),
        // Byte 12 of the plaintext is the S of the kind.
        (
            "aescbc",
            &[
                ("iv", 12, CbcIv, "no kind \"Recret\""),
                ("ciphertext", 48, CbcBlock, "a YWFh"),
                ("ciphertext", -1, CbcLastBlock, "invalid P"),
            ],
        ),
    ] {
        let mut page = cluster(provider);
        for &(name, within, effect, output) in cases {
            let stored = value(&mut page).layers.into_iter().nth_back(1).unwrap();
            let part = stored.parts.iter().find(|part| part.name == name).unwrap();
            let offset = if within < 0 { part.end } else { part.start }.checked_add_signed(within).unwrap();
            let result = try_out(&mut page, Tamper::Flip { key: A.into(), offset });
            assert!(
                result.0 == effect && result.1.to_lowercase().contains(&output.to_lowercase()),
                "{provider} {name}: {result:?}"
            );
        }
    }
}

#[test]
fn a_swap_is_detected_only_if_the_key_is_authenticated() {
    for (provider, bound) in
        [("identity", false), ("aescbc", false), ("secretbox", false), ("aesgcm", true), ("kms", true)]
    {
        let (effect, output) =
            try_out(&mut cluster(provider), Tamper::Swap { key: A.into(), other: B.into() });
        let expected = if bound {
            (TamperEffect::SwapBound, AUTHENTICATION)
        } else {
            (TamperEffect::SwapUnbound, "b YmJi")
        };
        assert!(effect == expected.0 && output.contains(expected.1), "{provider}: {output}");
    }
}

#[test]
fn bad_input_and_later_writes_are_left_alone() {
    let mut page = cluster("identity");
    let before = value(&mut page);
    assert_eq!(before.read_command.as_deref(), Some("kubectl get secrets a -o yaml"));
    for (tamper, expected) in [
        (Tamper::Flip { key: A.into(), offset: 9999 }, "the value has no byte at offset 9999"),
        (Tamper::Swap { key: A.into(), other: A.into() }, "a swap needs two different keys"),
        (Tamper::Swap { key: A.into(), other: b"/none".into() }, "key \"/none\" does not exist"),
    ] {
        page.session.handle(Command::Input(Input::Tamper(tamper)));
        let events = page.session.take_events();
        assert!(
            events.iter().any(|event| matches!(event, Event::Rejected { reason, .. } if reason == expected)),
            "{expected}"
        );
        page.pass(1);
    }
    assert_eq!(value(&mut page).revision, before.revision);
    page.input(Input::Tamper(Tamper::Flip { key: A.into(), offset: 0 }));
    page.pass(1);
    page.enter(1, "etcdctl put /registry/secrets/default/a newer");
    page.input(Input::Tamper(Tamper::Undo));
    page.pass(1);
    assert_eq!(page.enter(1, "etcdctl get /registry/secrets/default/a --print-value-only").trim(), "newer");
}

#[test]
fn the_views_show_the_whole_name_of_a_key() {
    let (mut page, prefix) = (cluster("aesgcm"), "k8s:enc:aesgcm:v1:k:1:");
    let groups = page.query(EncryptionQuery { draft: None }).stored.unwrap();
    assert_eq!((&groups[0].prefix[..], groups[0].count), (prefix, 2));
    let value = value(&mut page);
    let stored = value.layers.iter().find(|layer| layer.name == prefix).unwrap();
    let nonce = stored.parts.iter().find(|part| part.name == "nonce").unwrap();
    assert_eq!((&value.steps[0].found[..], nonce.start as usize), (prefix, prefix.len()));
}
