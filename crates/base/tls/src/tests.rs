use crate::handshake::handshake;
use crate::*;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use core::cell::RefCell;
use core::time::Duration;
use std::rc::Rc;

const EPOCH: Duration = Duration::from_nanos(sim::EPOCH_UNIX_NANOS.unsigned_abs());
const YEAR: Duration = Duration::from_secs(365 * 24 * 3600);

fn connect(client: &TlsInfo, host: &str, server: &TlsInfo, now: Duration) -> Result<Session, HandshakeError> {
    let read = fixtures::reader();
    handshake(&client.client_config(&read).unwrap(), host, &server.server_config(&read).unwrap(), now)
}

fn client() -> TlsInfo {
    fixtures::info("healthcheck-client")
}

#[test]
fn fixtures_name_every_member_for_decades() {
    for n in 1..=6 {
        let addresses =
            [format!("127.0.0.{n}"), format!("192.168.0.{}", 9 + n), format!("192.168.0.{}", 19 + n)];
        for host in [format!("m{n}"), format!("etcd{n}"), "localhost".into()].into_iter().chain(addresses) {
            for (name, now) in [("server", EPOCH), ("peer", EPOCH + 90 * YEAR)] {
                let session = connect(&fixtures::info("peer"), &host, &fixtures::info(name), now).unwrap();
                assert_eq!(session.client.unwrap().common_name, "etcd-peer");
            }
        }
    }
}

#[test]
fn validity_follows_the_given_time() {
    let error = |now| connect(&client(), "m1", &fixtures::info("server"), now).unwrap_err().to_string();
    let prefix =
        "tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time";
    assert_eq!(
        error(EPOCH - 2 * YEAR),
        format!("{prefix} 2024-01-02T00:00:00Z is before 2025-01-01T00:00:00Z")
    );
    assert_eq!(
        error(EPOCH + 100 * YEAR),
        format!("{prefix} 2125-12-08T00:00:00Z is after 2125-01-01T00:00:00Z")
    );
}

#[test]
fn the_server_decides_which_clients_it_accepts() {
    let server = fixtures::info("server");
    let outcome =
        |client: &TlsInfo, server: &TlsInfo| connect(client, "m1", server, EPOCH).map(|s| s.client.is_some());
    let anonymous = TlsInfo { trusted_ca_file: "ca.crt".into(), ..TlsInfo::default() };
    assert_eq!(outcome(&anonymous, &server), Err(HandshakeError::NoClientCertificate));
    assert_eq!(
        outcome(&fixtures::info("front-proxy-client"), &server),
        Err(HandshakeError::ClientCertificate(VerifyError::UnknownAuthority))
    );
    let open = TlsInfo { trusted_ca_file: String::new(), ..server.clone() };
    assert_eq!(outcome(&fixtures::info("front-proxy-client"), &open), Ok(false));
    for restricted in [
        TlsInfo { allowed_cns: vec!["etcd-peer".into()], ..server.clone() },
        TlsInfo { allowed_hostnames: vec!["etcd2".into()], ..server.clone() },
    ] {
        assert_eq!(outcome(&fixtures::info("peer"), &restricted), Ok(true));
        assert_eq!(outcome(&client(), &restricted), Err(HandshakeError::ClientNotAllowed));
    }
}

#[test]
fn the_client_checks_the_name_of_the_server() {
    let error = |host, server: &TlsInfo| connect(&client(), host, server, EPOCH).unwrap_err().to_string();
    assert!(error("etcd7", &fixtures::info("server")).ends_with("m5, etcd5, m6, etcd6, not etcd7"));
    assert!(error("m1", &client()).ends_with("not valid for any names, but wanted to match m1"));
    assert!(error("::1", &client()).ends_with("for ::1 because it doesn't contain any IP SANs"));
    let restricted = TlsInfo { allowed_cns: vec!["etcd-peer".into()], ..client() };
    assert_eq!(
        connect(&restricted, "m1", &fixtures::info("server"), EPOCH),
        Err(HandshakeError::ServerNotAllowed)
    );
}

#[test]
fn no_modified_certificate_is_accepted() {
    let key = fixtures::file("healthcheck-client.key").unwrap();
    let (_, der) = keyutil::pem_blocks(&fixtures::file("healthcheck-client.crt").unwrap()).remove(0);
    let roots = Certificate::bundle(&fixtures::file("ca.crt").unwrap()).unwrap();
    let accepts = |der: &[u8]| {
        let pem =
            format!("-----BEGIN CERTIFICATE-----\n{}\n-----END CERTIFICATE-----\n", STANDARD.encode(der));
        let pair = KeyPair::from_pem(pem.as_bytes(), &key);
        pair.is_ok_and(|pair| verify::verify(&pair, verify::Role::Client, &roots, EPOCH).is_ok())
    };
    assert!(accepts(&der));
    for offset in (0..der.len()).step_by(3) {
        let mut modified = der.clone();
        modified[offset] ^= 1;
        assert!(!accepts(&modified) && !accepts(&der[..offset]), "offset {offset}");
    }
}

#[test]
fn certificate_files_are_read_for_every_handshake() {
    let current = Rc::new(RefCell::new("server.crt"));
    let name = current.clone();
    let read: ReadFile =
        Rc::new(move |path| fixtures::file(if path == "server.crt" { *name.borrow() } else { path }));
    let server = fixtures::info("server").server_config(&read).unwrap();
    let outcome = || handshake(&fixtures::client_config(), "m1", &server, EPOCH).map(drop);
    assert_eq!(outcome(), Ok(()));
    current.replace("expired.crt");
    assert!(matches!(outcome(), Err(HandshakeError::ServerCertificate(VerifyError::Expired { .. }))));
    current.replace("peer.crt");
    assert_eq!(outcome(), Err(HandshakeError::ServerFiles(LoadError::KeyMismatch)));
}
