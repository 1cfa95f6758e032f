//! `openssl req`: prints a certificate signing request.

use super::keys::pem;
use super::{Line, RunResult, name, text};
use kube_client::keyutil::pem_blocks;
use x509_cert::der::{Decode, Encode};
use x509_cert::request::CertReq;

/// The first request in a file.
fn read(data: &[u8]) -> Option<CertReq> {
    let is = |label: &str| ["CERTIFICATE REQUEST", "NEW CERTIFICATE REQUEST"].contains(&label);
    let found = pem_blocks(data).into_iter().find(|b| is(&b.0))?;
    CertReq::from_der(&found.1).ok()
}

pub(super) async fn req(line: Line<'_>) -> RunResult {
    line.reject_generation(&["-new", "-newkey", "-x509"])?;
    let call = line.read("text noout subject pubkey modulus", "in out nameopt")?;
    let it = call.load("in", "certificate request", read).await?;
    let mut out = String::new();
    for (option, _) in &call.given {
        out += &match *option {
            "text" => text::request(&it)?,
            "subject" => {
                format!("subject={}\n", name::show(&it.info.subject, call.get("nameopt").unwrap_or("")))
            }
            "pubkey" => pem("PUBLIC KEY", &it.info.public_key.to_der()?),
            "modulus" => text::modulus(&it.info.public_key),
            _ => String::new(),
        };
    }
    if !call.has("noout") {
        out += &pem("CERTIFICATE REQUEST", &it.to_der()?);
    }
    call.output("out", out, false).await?;
    Ok(0)
}
