//! `kubectl create secret`.

use super::data_sources::{Data, append_hash};
use super::generator::{finish, flags, object, value};
use crate::{Call, ExitError, RunResult};
use apimachinery::codec::base64_encode;
use apimachinery::json::{Json, Map};
use collect::CollectTree;
use gocompat::pflag::{Flag, FlagType};
use kube_client::keyutil::{PrivateKey, PublicKey};

pub(crate) const GENERIC: &[Flag] = flags!(
    ("append-hash", ' ', FlagType::Bool),
    value("from-env-file"),
    value("from-file"),
    value("from-literal"),
    value("type"),
);
pub(crate) const TLS: &[Flag] = flags!(("append-hash", ' ', FlagType::Bool), value("cert"), value("key"));
pub(crate) const REGISTRY: &[Flag] = flags!(
    ("append-hash", ' ', FlagType::Bool),
    value("docker-email"),
    value("docker-password"),
    value("docker-server"),
    value("docker-username"),
    value("from-file"),
);

async fn secret(call: &Call, name: &str, ty: &str, data: Map) -> RunResult {
    let mut o = object("v1", "Secret", name);
    if !ty.is_empty() {
        o.set_at("type", ty);
    }
    if !data.is_empty() {
        o.set_at("data", data);
    }
    append_hash(call, &mut o);
    finish(call, o, "failed to create secret ").await
}

/// `kubectl create secret generic`
pub(crate) async fn generic(call: &Call) -> RunResult {
    let name = call.name_argument()?;
    let mut d = Data::default();
    d.fill(call).await?;
    secret(call, name, call.flags.get("type").unwrap_or(""), d.data).await
}

/// `kubectl create secret tls`
pub(crate) async fn tls(call: &Call) -> RunResult {
    let name = call.name_argument()?;
    let file = |f: &str| call.flags.get(f).unwrap_or("").to_owned();
    let (cert, key) = (file("cert"), file("key"));
    if cert.is_empty() || key.is_empty() {
        return Err(ExitError::error("key and cert must be specified"));
    }
    let mut contents = Vec::new();
    for file in [cert, key] {
        let content = call.read_data(&file).await;
        contents.push(
            content.map_err(|e| ExitError::error(format!("Cannot read file {file}, open {file}: {e}")))?,
        );
    }
    key_pair(&contents[0], &contents[1]).map_err(ExitError::error)?;
    let entries = ["tls.crt", "tls.key"].iter().zip(&contents);
    let data = entries.map(|(k, v)| ((*k).to_owned(), base64_encode(v).into())).collect_tree();
    secret(call, name, "kubernetes.io/tls", data).await
}

/// Checks PEM block types and that the key matches the certificate, like Go's `tls.X509KeyPair`. Keys that
/// [`PrivateKey`] cannot read are accepted.
fn key_pair(certificate: &[u8], key: &[u8]) -> Result<(), String> {
    let kinds = |data: &[u8]| -> Vec<String> {
        let text = String::from_utf8_lossy(data).into_owned();
        let begins = text.lines().filter_map(|l| l.trim().strip_prefix("-----BEGIN ")?.strip_suffix("-----"));
        begins.map(str::to_owned).collect()
    };
    let is_key = |kind: &String| kind == "PRIVATE KEY" || kind.ends_with(" PRIVATE KEY");
    let found = kinds(certificate);
    if !found.iter().any(|k| k == "CERTIFICATE") {
        return Err(match found.as_slice() {
            [] => "tls: failed to find any PEM data in certificate input".to_owned(),
            [one] if is_key(one) => {
                "tls: failed to find certificate PEM data in certificate input, but did find a private \
                                     key; PEM inputs may have been switched"
                    .to_owned()
            }
            many => format!(
                "tls: failed to find \"CERTIFICATE\" PEM block in certificate input after skipping PEM blocks of the \
                 following types: [{}]",
                many.join(" ")
            ),
        });
    }
    let found = kinds(key);
    if !found.iter().any(is_key) {
        return Err(match found.as_slice() {
            [] => "tls: failed to find any PEM data in key input".to_owned(),
            [one] if one == "CERTIFICATE" => {
                "tls: found a certificate rather than a key in the PEM for the private key".to_owned()
            }
            many => format!(
                "tls: failed to find PEM block with type ending in \"PRIVATE KEY\" in key input after skipping PEM blocks \
                 of the following types: [{}]",
                many.join(" ")
            ),
        });
    }
    let private = PrivateKey::from_pem(key).map(|key| key.public);
    match (PublicKey::from_certificate(certificate), private) {
        (Some(public), Some(private)) if public.algorithm != private.algorithm => {
            Err("tls: private key type does not match public key type".to_owned())
        }
        (Some(public), Some(private)) if public != private => {
            Err("tls: private key does not match public key".to_owned())
        }
        _ => Ok(()),
    }
}

/// `kubectl create secret docker-registry`
pub(crate) async fn registry(call: &Call) -> RunResult {
    let name = call.name_argument()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    let (user, password, email) = (get("docker-username"), get("docker-password"), get("docker-email"));
    let server = call.flags.get("docker-server").unwrap_or("https://index.docker.io/v1/");
    let mut d = Data::default();
    let files = call.comma_list("from-file");
    if files.is_empty() {
        if user.is_empty() || password.is_empty() || server.is_empty() {
            return Err(ExitError::error(
                "either --from-file or the combination of --docker-username, --docker-password and --docker-server is \
                 required",
            ));
        }
        // Fields are in upstream's order.
        let mut text = format!("{{\"auths\":{{{}:{{", Json::from(server).to_text());
        text += &format!("\"username\":{},", Json::from(user).to_text());
        text += &format!("\"password\":{},", Json::from(password).to_text());
        if !email.is_empty() {
            text += &format!("\"email\":{},", Json::from(email).to_text());
        }
        let auth = base64_encode(format!("{user}:{password}").as_bytes());
        text += &format!("\"auth\":\"{auth}\"}}}}}}");
        d.add(".dockerconfigjson", text.as_bytes())?;
    }
    for f in &files {
        // The key defaults to the one that the Secret type requires.
        let named = if f.contains('=') { f.clone() } else { format!(".dockerconfigjson={f}") };
        d.file(call, &named).await?;
    }
    secret(call, name, "kubernetes.io/dockerconfigjson", d.data).await
}
