//! `openssl x509`: prints a certificate.

use super::keys::pem;
use super::{Call, Line, OpensslError, RunResult, digest, extension, name, text};
use kube_client::keyutil::pem_blocks;
use x509_cert::Certificate;
use x509_cert::der::{Decode, Encode};
use x509_cert::ext::Extension;

pub(super) async fn x509(line: Line<'_>) -> RunResult {
    line.reject_generation(&["-req", "-new", "-CA", "-signkey"])?;
    let flags = "noout text subject issuer dates startdate enddate serial fingerprint pubkey modulus md5 \
                 sha1 sha256 sha384 sha512";
    let values = "in out inform outform ext checkend nameopt";
    let call = line.read(flags, values)?;
    let binary = |option| call.get(option).is_some_and(|f| f.eq_ignore_ascii_case("der"));
    let read = |data: &[u8]| match binary("inform") {
        true => Certificate::from_der(data).ok(),
        false => pem_blocks(data)
            .iter()
            .filter(|b| b.0 == "CERTIFICATE")
            .find_map(|b| Certificate::from_der(&b.1).ok()),
    };
    let it = call.load("in", "certificate", read).await.map_err(|stop| match stop {
        OpensslError::Message(text) => OpensslError::Message(text + "\nUnable to load certificate"),
        closed => closed,
    })?;
    let mut out = String::new();
    for (option, value) in &call.given {
        out += &shown(&call, &it, option, value)?;
    }
    let mut status = 0;
    if let Some(seconds) = call.number("checkend")? {
        let end = it.tbs_certificate().validity().not_after.to_unix_duration().as_secs();
        let over = u64::try_from(call.now()).unwrap_or(0).saturating_add(seconds) > end;
        out += if over { "Certificate will expire\n" } else { "Certificate will not expire\n" };
        status = i32::from(over);
    }
    let mut out = out.into_bytes();
    if !call.has("noout") {
        let der = it.to_der()?;
        out.extend(if binary("outform") { der } else { pem("CERTIFICATE", &der).into_bytes() });
    }
    call.output("out", out, false).await?;
    Ok(status)
}

/// Returns the output of one option.
fn shown(call: &Call<'_>, it: &Certificate, option: &str, value: &str) -> Result<String, OpensslError> {
    let of = it.tbs_certificate();
    let style = call.get("nameopt").unwrap_or("");
    let from = || format!("notBefore={}\n", text::date(&of.validity().not_before));
    let until = || format!("notAfter={}\n", text::date(&of.validity().not_after));
    Ok(match option {
        "text" => text::certificate(it)?,
        "subject" => format!("subject={}\n", name::show(of.subject(), style)),
        "issuer" => format!("issuer={}\n", name::show(of.issuer(), style)),
        "dates" => from() + &until(),
        "startdate" => from(),
        "enddate" => until(),
        "serial" => {
            let digits = digest::hex(extension::number(of.serial_number()), "").to_uppercase();
            format!("serial={digits}\n")
        }
        "pubkey" => pem("PUBLIC KEY", &of.subject_public_key_info().to_der()?),
        "modulus" => text::modulus(of.subject_public_key_info()),
        "fingerprint" => {
            let chosen = call.given.iter().map(|g| g.0).find(|g| digest::is_digest(g));
            let (_, sum) = digest::digest(chosen.unwrap_or("sha1"), &it.to_der()?, None)
                .ok_or_else(|| "x509: not modelled here: this digest".to_owned())?;
            format!("{} Fingerprint={}\n", chosen.unwrap_or("SHA1"), digest::hex(&sum, ":").to_uppercase())
        }
        "ext" => {
            let wanted = |e: &&Extension| value.split(',').any(|name| extension::is_called(e, name));
            let found: String =
                of.extensions().into_iter().flatten().filter(wanted).map(|e| extension::show(e, 0)).collect();
            if found.is_empty() { "No extensions matching in certificate\n".to_owned() } else { found }
        }
        _ => String::new(),
    })
}
