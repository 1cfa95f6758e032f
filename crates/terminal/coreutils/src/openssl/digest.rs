//! `openssl rand`, `dgst` and digest commands such as `sha256`.

use super::{Line, OpensslError, RunResult, THREAD};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use hmac::{EagerHash, Hmac, KeyInit, Mac};
use sha2::Digest;

const DIGESTS: [&str; 6] = ["md5", "sha1", "sha224", "sha256", "sha384", "sha512"];

pub(super) fn is_digest(name: &str) -> bool {
    DIGESTS.contains(&name)
}

fn of<D: Digest + EagerHash>(data: &[u8], key: Option<&[u8]>) -> Vec<u8> {
    match key.and_then(|key| Hmac::<D>::new_from_slice(key).ok()) {
        Some(keyed) => keyed.chain_update(data).finalize().into_bytes().to_vec(),
        None => D::digest(data).to_vec(),
    }
}

/// Returns the algorithm's display name and the digest, or the HMAC if `key` is set.
pub(super) fn digest(name: &str, data: &[u8], key: Option<&[u8]>) -> Option<(&'static str, Vec<u8>)> {
    Some(match name {
        "md5" => ("MD5", of::<md5::Md5>(data, key)),
        "sha1" => ("SHA1", of::<sha1::Sha1>(data, key)),
        "sha224" => ("SHA2-224", of::<sha2::Sha224>(data, key)),
        "sha256" => ("SHA2-256", of::<sha2::Sha256>(data, key)),
        "sha384" => ("SHA2-384", of::<sha2::Sha384>(data, key)),
        "sha512" => ("SHA2-512", of::<sha2::Sha512>(data, key)),
        _ => return None,
    })
}

pub(super) fn hex(bytes: &[u8], between: &str) -> String {
    bytes.iter().map(|b| format!("{b:02x}")).collect::<Vec<_>>().join(between)
}

/// `openssl rand`
pub(super) async fn rand(line: Line<'_>) -> RunResult {
    let call = line.read("hex base64", "out")?;
    let count = call.operands.first().map_or(Ok(0), |n| call.parse(n))?;
    if count > 1 << 24 {
        return Err("rand: not modelled here: more than 16 MiB".to_owned().into());
    }
    let mut bytes = vec![0; count as usize];
    call.cmd.sim().rng("openssl").fill(&mut bytes);
    let out = if call.has("hex") {
        (hex(&bytes, "") + "\n").into_bytes()
    } else if call.has("base64") {
        lines(&bytes).into_bytes()
    } else {
        bytes
    };
    call.output("out", out, false).await?;
    Ok(0)
}

/// Base64 in lines of 64 characters.
pub(super) fn lines(bytes: &[u8]) -> String {
    let text = STANDARD.encode(bytes);
    text.as_bytes().chunks(64).map(|l| String::from_utf8_lossy(l) + "\n").collect()
}

/// `openssl dgst`, `openssl sha256` …
pub(super) async fn dgst(line: Line<'_>) -> RunResult {
    let own = Some(line.name).filter(|n| is_digest(n));
    let flags = format!("r c hex binary {}", DIGESTS.join(" "));
    let call = line.read(&flags, "out hmac")?;
    let given = call.given.iter().map(|g| g.0).find(|g| is_digest(g));
    let name = given.or(own).unwrap_or("sha256");
    let mut status = 0;
    let files = if call.operands.is_empty() { vec!["-"] } else { call.operands.clone() };
    let mut out = Vec::new();
    for file in files {
        let Ok(data) = call.cmd.read_file(file).await else {
            let why = "No such file or directory";
            let text = format!(
                "{file}: {why}\n\
                 {THREAD}:error:80000002:system library:file_ctrl:{why}:../crypto/bio/bss_file.c:297:calling fopen({file}, r)\n\
                 {THREAD}:error:10080002:BIO routines:file_ctrl:system lib:../crypto/bio/bss_file.c:300:\n"
            );
            call.cmd.err(text).await?;
            status = 1;
            continue;
        };
        let key = call.get("hmac").map(str::as_bytes);
        let Some((shown, sum)) = digest(name, &data, key) else {
            return Err(OpensslError::Message(format!("{}: not modelled here: {name}", call.name)));
        };
        if call.has("binary") {
            out.extend(sum);
            continue;
        }
        let digits = hex(&sum, if call.has("c") { ":" } else { "" });
        let shown = if given.or(own).is_none() { "SHA256" } else { shown };
        let keyed = if key.is_some() { "HMAC-" } else { "" };
        let of = if file == "-" { "stdin" } else { file };
        out.extend(match call.has("r") {
            true => format!("{digits} *{of}\n").into_bytes(),
            false => format!("{keyed}{shown}({of})= {digits}\n").into_bytes(),
        });
    }
    call.output("out", out, false).await?;
    Ok(status)
}
