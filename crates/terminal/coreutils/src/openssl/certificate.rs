//! `openssl x509`: shows certificates and signs requests; `openssl verify`.

use super::config::Config;
use super::extension::{self, Issuer};
use super::keys::{self, Key, blocks, pem};
use super::{Call, Done, Line, Stop, THREAD, digest, name, request, text};
use core::time::Duration;
use x509_cert::der::asn1::{Any, BitString};
use x509_cert::der::{DateTime, Decode, Encode, Tag, TagNumber};
use x509_cert::ext::Extension;
use x509_cert::ext::pkix::SubjectKeyIdentifier;
use x509_cert::name::Name;
use x509_cert::serial_number::SerialNumber;
use x509_cert::spki::SubjectPublicKeyInfoOwned;
use x509_cert::time::Time;
use x509_cert::{Certificate, Version};

/// What a certificate says, besides when.
pub(super) struct Plan<'a> {
    pub serial: SerialNumber,
    pub issuer: &'a Name,
    pub subject: &'a Name,
    pub public: &'a SubjectPublicKeyInfoOwned,
    pub extensions: Vec<Extension>,
}

/// All certificates in a file.
fn read_all(data: &[u8]) -> Vec<Certificate> {
    let found = blocks(data).into_iter().filter(|b| b.0 == "CERTIFICATE");
    found.filter_map(|b| Certificate::from_der(&b.1).ok()).collect()
}

/// The key that the first certificate in a file speaks of.
pub fn public_key(data: &[u8]) -> Option<SubjectPublicKeyInfoOwned> {
    Some(read_all(data).first()?.tbs_certificate().subject_public_key_info().clone())
}

/// The serial number that `-set_serial` gives, or a random one.
pub(super) fn serial(call: &Call<'_>) -> Result<SerialNumber, Stop> {
    let bytes = match call.get("set_serial") {
        Some(text) => match text.strip_prefix("0x") {
            Some(digits) => from_hex(digits).ok_or_else(|| format!("{}: Bad serial {text}", call.name))?,
            None => call.parse(text)?.to_be_bytes().to_vec(),
        },
        None => {
            let mut bytes = vec![0; 20];
            call.cmd.sim().rng("openssl").fill(&mut bytes);
            bytes[0] &= 0x7f;
            bytes
        }
    };
    Ok(SerialNumber::new(&bytes)?)
}

fn from_hex(digits: &str) -> Option<Vec<u8>> {
    let digits = if digits.len().is_multiple_of(2) { digits.to_owned() } else { format!("0{digits}") };
    (0..digits.len()).step_by(2).map(|at| u8::from_str_radix(digits.get(at..at + 2)?, 16).ok()).collect()
}

/// Writes and signs a certificate that is good from now on.
pub(super) fn issue(call: &Call<'_>, plan: Plan<'_>, key: &Key) -> Result<Certificate, Stop> {
    let days = call.number("days")?.unwrap_or(30);
    let from = u64::try_from(call.now()).unwrap_or(0);
    let time = |secs: u64| DateTime::from_unix_duration(Duration::from_secs(secs)).map(Time::from);
    let until = time(from.saturating_add(days.saturating_mul(86_400)));
    let validity = [
        time(from)?.to_der()?,
        until.map_err(|_| "not modelled here: dates after the year 9999".to_owned())?.to_der()?,
    ]
    .concat();
    let part = |number: u8, content: Vec<u8>| {
        let tag = Tag::ContextSpecific { constructed: true, number: TagNumber(number.into()) };
        Any::new(tag, content)?.to_der()
    };
    // The bytes do not depend on what signs, only on the algorithm's name, which comes with a signature.
    let (algorithm, _) = key.sign(b"")?;
    let extended = !plan.extensions.is_empty();
    let mut body = if extended { part(0, Version::V3.to_der()?)? } else { Vec::new() };
    for field in [
        plan.serial.to_der()?,
        algorithm.to_der()?,
        plan.issuer.to_der()?,
        Any::new(Tag::Sequence, validity)?.to_der()?,
        plan.subject.to_der()?,
        plan.public.to_der()?,
    ] {
        body.extend(field);
    }
    if extended {
        body.extend(part(3, plan.extensions.to_der()?)?);
    }
    let body = Any::new(Tag::Sequence, body)?.to_der()?;
    let (_, signature) = key.sign(&body)?;
    let whole = [body, algorithm.to_der()?, BitString::from_bytes(&signature)?.to_der()?].concat();
    Ok(Certificate::from_der(&Any::new(Tag::Sequence, whole)?.to_der()?)?)
}

fn signed_by(it: &Certificate, public: &SubjectPublicKeyInfoOwned) -> bool {
    let message = it.tbs_certificate().to_der().unwrap_or_default();
    keys::verifies(public, &message, it.signature().raw_bytes())
}

/// `openssl x509`
pub(super) async fn x509(line: Line<'_>) -> Done {
    let flags = "noout text subject issuer dates startdate enddate serial fingerprint pubkey modulus req CAcreateserial md5 \
                 sha1 sha256 sha384 sha512";
    let values = "in out inform outform ext checkend CA CAkey CAserial set_serial days extfile extensions signkey key \
                  nameopt copy_extensions";
    let call = line.read(flags, values)?;
    let binary = |option| call.get(option).is_some_and(|f| f.eq_ignore_ascii_case("der"));
    let it = if call.has("req") {
        sign(&call).await?
    } else {
        let read = |data: &[u8]| match binary("inform") {
            true => Certificate::from_der(data).ok(),
            false => read_all(data).into_iter().next(),
        };
        call.load("in", "certificate", read).await.map_err(|stop| match stop {
            Stop::Told(text) => Stop::Told(text + "\nUnable to load certificate"),
            closed => closed,
        })?
    };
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

/// What one option shows of a certificate.
fn shown(call: &Call<'_>, it: &Certificate, option: &str, value: &str) -> Result<String, Stop> {
    let of = it.tbs_certificate();
    let manner = call.get("nameopt").unwrap_or("");
    let from = || format!("notBefore={}\n", text::date(&of.validity().not_before));
    let until = || format!("notAfter={}\n", text::date(&of.validity().not_after));
    Ok(match option {
        "text" => text::certificate(it)?,
        "subject" => format!("subject={}\n", name::show(of.subject(), manner)),
        "issuer" => format!("issuer={}\n", name::show(of.issuer(), manner)),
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

/// `openssl x509 -req`: a certificate for a request, signed by an authority or by its own key.
async fn sign(call: &Call<'_>) -> Result<Certificate, Stop> {
    let asked = call.load("in", "certificate request", request::read).await?;
    if !request::verifies(&asked) {
        return Err("Certificate request self-signature did not match the contents".to_owned().into());
    }
    let subject = &asked.info.subject;
    let shown = name::show(subject, call.get("nameopt").unwrap_or(""));
    call.cmd.err(format!("Certificate request self-signature ok\nsubject={shown}\n")).await?;
    let public = &asked.info.public_key;
    let config = match call.get("extfile") {
        Some(_) => Config::read(&String::from_utf8_lossy(&call.input("extfile").await?)),
        None => Config::read(""),
    };
    let (authority, key) = if call.get("CA").is_some() {
        let authority = call.load("CA", "CA certificate", |data| read_all(data).into_iter().next()).await?;
        let key = if call.get("CAkey").is_some() { "CAkey" } else { "CA" };
        let key = call.load(key, "CA private key", Key::read).await?;
        if key.public().as_ref() != Some(authority.tbs_certificate().subject_public_key_info()) {
            return Err(format!(
                "CA certificate and CA private key do not match\n\
                 {THREAD}:error:05800074:x509 certificate routines:X509_check_private_key:key values mismatch:../crypto/x509/x509_cmp.c:402:"
            )
            .into());
        }
        (Some(authority), key)
    } else {
        let option = if call.get("signkey").is_some() { "signkey" } else { "key" };
        if call.get(option).is_none() {
            return Err("We need a private key to sign with".to_owned().into());
        }
        (None, call.load(option, "private key", Key::read).await?)
    };
    let serial = next_serial(call).await?;
    let issuer = match &authority {
        Some(authority) => {
            let of = authority.tbs_certificate();
            let id = of.get_extension::<SubjectKeyIdentifier>().ok().flatten().map(|(_, id)| id.0);
            Issuer { key_id: id, issuer: of.issuer().clone(), serial: of.serial_number().clone() }
        }
        None => Issuer {
            key_id: Some(extension::key_id(public)?),
            issuer: subject.clone(),
            serial: serial.clone(),
        },
    };
    let section = call.get("extensions").or(config.get("", "extensions")).unwrap_or("");
    let mut extensions = extension::section(&config, section, public, Some(&issuer))?;
    if call.get("copy_extensions").is_some_and(|how| how != "none") {
        text::requested(&asked).into_iter().for_each(|e| extension::put(&mut extensions, e));
    }
    if !extensions.is_empty() {
        let mut defaults = vec![("subjectKeyIdentifier", "hash")];
        defaults.extend(authority.is_some().then_some(("authorityKeyIdentifier", "keyid, issuer")));
        for (name, value) in defaults {
            if !extensions.iter().any(|e| extension::is_called(e, name)) {
                extensions.push(extension::read(&config, name, value, public, Some(&issuer))?);
            }
        }
    }
    let by = authority.as_ref().map_or(subject, |a| a.tbs_certificate().subject());
    issue(call, Plan { serial, issuer: by, subject, public, extensions }, &key)
}

/// The serial number of a certificate that an authority signs: one more than the last, which a file remembers.
async fn next_serial(call: &Call<'_>) -> Result<SerialNumber, Stop> {
    let Some(authority) = call.get("CA").filter(|_| call.get("set_serial").is_none()) else {
        return serial(call);
    };
    let beside = format!("{}.srl", authority.rsplit_once('.').map_or(authority, |a| a.0));
    let file = call.get("CAserial").unwrap_or(&beside);
    let old = call.cmd.read_file(file).await.ok();
    let mut bytes = match &old {
        Some(text) => from_hex(String::from_utf8_lossy(text).trim())
            .ok_or_else(|| format!("{file}: unable to load number"))?,
        None => {
            let first = serial(call)?;
            if !call.has("CAcreateserial") {
                return Ok(first);
            }
            first.as_bytes().to_vec()
        }
    };
    if old.is_some() {
        for b in bytes.iter_mut().rev() {
            *b = b.wrapping_add(1);
            if *b != 0 {
                break;
            }
        }
    }
    let path = call.cmd.path(file);
    let digits = digest::hex(&bytes, "").to_uppercase();
    call.cmd.fs().write(&path, format!("{digits}\n").as_bytes()).map_err(|e| format!("{file}: {e}"))?;
    Ok(SerialNumber::new(&bytes)?)
}

/// `openssl verify`
pub(super) async fn verify(line: Line<'_>) -> Done {
    let call = line.read("", "CAfile untrusted trusted")?;
    let mut trusted = Vec::new();
    let mut others = Vec::new();
    for (option, file) in &call.given {
        let data = call.cmd.read_file(file).await.map_err(|_| format!("Error loading file {file}"))?;
        if *option == "untrusted" { &mut others } else { &mut trusted }.extend(read_all(&data));
    }
    let mut status = 0;
    for file in &call.operands {
        let leaf = Call { given: vec![("in", file)], operands: Vec::new(), ..call };
        let leaf = leaf.load("in", "certificate", |data| read_all(data).into_iter().next()).await?;
        match fault(&call, leaf, &trusted, &others) {
            None => call.cmd.out(format!("{file}: OK\n")).await?,
            Some((subject, text)) => {
                let subject = name::show(&subject, "");
                call.cmd.err(format!("{subject}\nerror {text}\nerror {file}: verification failed\n")).await?;
                status = 2;
            }
        }
    }
    Ok(status)
}

/// What is wrong with a chain, and with whose certificate in it.
fn fault(
    call: &Call<'_>,
    leaf: Certificate,
    trusted: &[Certificate],
    others: &[Certificate],
) -> Option<(Name, String)> {
    let now = u64::try_from(call.now()).unwrap_or(0);
    let mut at = leaf;
    for depth in 0..=others.len() + trusted.len() {
        let of = at.tbs_certificate();
        let wrong = |code: u8, text: &str| {
            Some((of.subject().clone(), format!("{code} at {depth} depth lookup: {text}")))
        };
        if of.validity().not_before.to_unix_duration().as_secs() > now {
            return wrong(9, "certificate is not yet valid");
        }
        if of.validity().not_after.to_unix_duration().as_secs() < now {
            return wrong(10, "certificate has expired");
        }
        if trusted.contains(&at) {
            return None;
        }
        let signs = |c: &&Certificate| {
            let c = c.tbs_certificate();
            c.subject() == of.issuer() && signed_by(&at, c.subject_public_key_info())
        };
        match trusted.iter().chain(others).find(signs) {
            Some(next) if *next != at => at = next.clone(),
            _ if of.issuer() == of.subject() && depth == 0 => return wrong(18, "self-signed certificate"),
            _ if of.issuer() == of.subject() => {
                return wrong(19, "self-signed certificate in certificate chain");
            }
            _ => return wrong(20, "unable to get local issuer certificate"),
        }
    }
    None
}
