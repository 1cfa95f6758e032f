//! `openssl rsa`, `ec` and `pkey`: print a key or convert it to another format.

use super::{Line, RunResult, text};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kube_client::keyutil::{PrivateKey, pem_blocks};
use x509_cert::der::{Decode, Encode};
use x509_cert::spki::SubjectPublicKeyInfoOwned;

pub(super) fn pem(label: &str, der: &[u8]) -> String {
    let text = STANDARD.encode(der);
    let lines: String = text.as_bytes().chunks(64).map(|l| String::from_utf8_lossy(l) + "\n").collect();
    format!("-----BEGIN {label}-----\n{lines}-----END {label}-----\n")
}

/// `openssl rsa`, `openssl ec`, `openssl pkey`
pub(super) async fn convert(line: Line<'_>) -> RunResult {
    let call = line.read("noout pubin pubout text modulus traditional", "in out")?;
    let kind = call.name.to_uppercase();
    let verbose = ["rsa", "ec"].contains(&call.name);
    if call.name == "ec" {
        call.cmd.err("read EC key\n").await?;
    }
    let (key, public) = if call.has("pubin") {
        (None, call.load("in", "Public Key", public_key).await?)
    } else {
        let key = call.load("in", "private key", PrivateKey::from_pem).await?;
        let public = SubjectPublicKeyInfoOwned::from_der(&key.public.to_der())?;
        (Some(key), public)
    };
    let mut out = String::new();
    if call.has("text") {
        out += &match &key {
            Some(key) => text::private_key(key, &public)?,
            None => text::public_key(&public, 0)?,
        };
    }
    if call.has("modulus") {
        out += &text::modulus(&public);
    }
    if !call.has("noout") {
        if verbose {
            call.cmd.err(format!("writing {kind} key\n")).await?;
        }
        out += &match &key {
            Some(key) if !call.has("pubout") => match (key.is_rsa(), call.has("traditional")) {
                (true, true) => pem("RSA PRIVATE KEY", &key.der),
                (false, traditional) if traditional || call.name == "ec" => pem("EC PRIVATE KEY", &key.der),
                _ => pem("PRIVATE KEY", &key.to_pkcs8()),
            },
            _ => pem("PUBLIC KEY", &public.to_der()?),
        };
    }
    call.output("out", out, !call.has("pubout")).await?;
    Ok(0)
}

/// The first public key in a file.
fn public_key(data: &[u8]) -> Option<SubjectPublicKeyInfoOwned> {
    let found = pem_blocks(data).into_iter().find(|b| b.0 == "PUBLIC KEY")?;
    SubjectPublicKeyInfoOwned::from_der(&found.1).ok()
}
