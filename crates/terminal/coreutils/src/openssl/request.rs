//! `openssl req`: requests for certificates, and certificates that sign themselves.

use super::config::Config;
use super::extension::{self, Issuer};
use super::keys::{self, Key, blocks, pem};
use super::{Call, Done, Line, Stop, certificate, name, text};
use x509_cert::attr::Attributes;
use x509_cert::der::asn1::BitString;
use x509_cert::der::{Decode, Encode};
use x509_cert::name::Name;
use x509_cert::request::{CertReq, CertReqInfo, ExtensionReq, Version};

/// What of the original's own configuration counts here.
const OWN: &str = "
[req]
x509_extensions = v3_ca
[v3_ca]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid:always,issuer
basicConstraints = critical,CA:true
";

/// The first request in a file.
pub(super) fn read(data: &[u8]) -> Option<CertReq> {
    let is = |label: &str| ["CERTIFICATE REQUEST", "NEW CERTIFICATE REQUEST"].contains(&label);
    let found = blocks(data).into_iter().find(|b| is(&b.0))?;
    CertReq::from_der(&found.1).ok()
}

/// Whether a request is signed with its own key.
pub(super) fn verifies(it: &CertReq) -> bool {
    let message = it.info.to_der().unwrap_or_default();
    keys::verifies(&it.info.public_key, &message, it.signature.raw_bytes())
}

/// `openssl req`
pub(super) async fn req(line: Line<'_>) -> Done {
    let call = line.read(
        "new x509 nodes noenc text noout subject pubkey verify modulus batch utf8 sha256 multivalue-rdn",
        "in out newkey keyout key subj days addext config extensions reqexts set_serial pkeyopt nameopt",
    )?;
    let config = match call.get("config") {
        Some(_) => Config::read(&String::from_utf8_lossy(&call.input("config").await?)),
        None => Config::read(OWN),
    };
    let makes = ["new", "x509", "newkey"].iter().any(|o| call.has(o));
    if !makes {
        let it = call.load("in", "certificate request", read).await?;
        return show(&call, &it, pem("CERTIFICATE REQUEST", &it.to_der()?)).await;
    }
    let key = match call.get("key").filter(|_| !call.has("newkey")) {
        Some(_) => call.load("key", "private key", Key::read).await?,
        None => new_key(&call, &config).await?,
    };
    let subject = subject(&call, &config).await?;
    let public = key.public().ok_or_else(|| "Could not read the public key".to_owned())?;
    let own = config.get("req", if call.has("x509") { "x509_extensions" } else { "req_extensions" });
    let section = call.get("extensions").or(call.get("reqexts")).or(own);
    let serial = certificate::serial(&call)?;
    let issuer =
        Issuer { key_id: Some(extension::key_id(&public)?), issuer: subject.clone(), serial: serial.clone() };
    let issuer = call.has("x509").then_some(&issuer);
    let mut extensions = match section {
        Some(section) => extension::section(&config, section, &public, issuer)?,
        None => Vec::new(),
    };
    for (_, text) in call.given.iter().filter(|g| g.0 == "addext") {
        let (name, value) = text.split_once('=').ok_or_else(|| format!("req: not an extension: {text}"))?;
        extension::put(&mut extensions, extension::read(&config, name.trim(), value, &public, issuer)?);
    }
    if call.has("x509") {
        let plan =
            certificate::Plan { serial, issuer: &subject, subject: &subject, public: &public, extensions };
        let it = certificate::issue(&call, plan, &key)?;
        let mut out = if call.has("text") { text::certificate(&it)? } else { String::new() };
        if !call.has("noout") {
            out += &pem("CERTIFICATE", &it.to_der()?);
        }
        call.output("out", out, false).await?;
        return Ok(0);
    }
    let mut attributes = Attributes::default();
    if !extensions.is_empty() {
        attributes.insert(ExtensionReq(extensions).try_into()?)?;
    }
    let info = CertReqInfo { version: Version::V1, subject, public_key: public, attributes };
    let (algorithm, signature) = key.sign(&info.to_der()?)?;
    let it = CertReq { info, algorithm, signature: BitString::from_bytes(&signature)? };
    show(&call, &it, pem("CERTIFICATE REQUEST", &it.to_der()?)).await
}

/// Shows what is asked of a request, and the request itself unless that is not wanted.
async fn show(call: &Call<'_>, it: &CertReq, block: String) -> Done {
    let mut out = String::new();
    if call.has("verify") {
        let good = verifies(it);
        let verdict = if good { "verify OK" } else { "verify failure" };
        call.cmd.err(format!("Certificate request self-signature {verdict}\n")).await?;
    }
    for (option, _) in &call.given {
        out += &match *option {
            "text" => text::request(it)?,
            "subject" => {
                format!("subject={}\n", name::show(&it.info.subject, call.get("nameopt").unwrap_or("")))
            }
            "pubkey" => pem("PUBLIC KEY", &it.info.public_key.to_der()?),
            "modulus" => text::modulus(&it.info.public_key),
            _ => String::new(),
        };
    }
    if !call.has("noout") {
        out += &block;
    }
    call.output("out", out, false).await?;
    Ok(0)
}

/// Makes the key that `-newkey` wants, and writes it where `-keyout` says.
async fn new_key(call: &Call<'_>, config: &Config) -> Result<Key, Stop> {
    if !call.has("nodes") && !call.has("noenc") && config.get("req", "encrypt_key") != Some("no") {
        return Err("req: not modelled here: keys with a pass phrase (-nodes makes one without)"
            .to_owned()
            .into());
    }
    let (kind, bits) = call
        .get("newkey")
        .map_or(("rsa", None), |k| k.split_once(':').map_or((k, None), |(kind, bits)| (kind, Some(bits))));
    let bits = bits.or(config.get("req", "default_bits"));
    let key = match kind {
        "rsa" => Key::rsa(call.cmd, bits.map_or(Ok(2048), |bits| call.parse(bits))?)?,
        "ec" => {
            let curve = call.get("pkeyopt").and_then(|o| o.strip_prefix("ec_paramgen_curve:"));
            Key::p256(call.cmd, curve.unwrap_or("none"))?
        }
        other => return Err(format!("req: not modelled here: -newkey {other}").into()),
    };
    let file = call.get("keyout").or(config.get("req", "default_keyfile")).unwrap_or("privkey.pem");
    let call = Call { given: vec![("keyout", file)], operands: Vec::new(), ..*call };
    call.output("keyout", key.pkcs8()?, true).await?;
    call.cmd.err("-----\n").await?;
    Ok(key)
}

/// Whom the certificate is for: `-subj`, or a configuration that does not ask.
async fn subject(call: &Call<'_>, config: &Config) -> Result<Name, Stop> {
    let parts = match call.get("subj") {
        Some(text) => name::parts(text).ok_or_else(|| {
            format!(
                "req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be \
                 escaped by \\. This name is not in that format: '{text}'"
            )
        })?,
        None if config.get("req", "prompt") == Some("no") => {
            let section = config.get("req", "distinguished_name").unwrap_or("req_distinguished_name");
            // `0.organizationName`: a number tells entries of one kind apart.
            let plain = |n: &str| n.split_once('.').map_or(n, |n| n.1).to_owned();
            config.section(section).map(|(name, value)| (plain(name), value.to_owned())).collect()
        }
        None => return Err("req: not modelled here: asking for the subject's names (-subj gives them)".to_owned().into()),
    };
    let (subject, unknown) = name::build(parts.iter().map(|(ty, value)| (ty.as_str(), value.as_str())))?;
    for ty in unknown {
        let text = format!("req warning: Skipping unknown subject name attribute \"{ty}\"\n");
        call.cmd.err(text).await?;
    }
    Ok(subject)
}
