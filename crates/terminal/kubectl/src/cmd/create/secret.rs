//! `kubectl create` of namespaces, service accounts, config maps and secrets.

use super::super::errors::Problem;
use super::super::flags::{Spec, Takes};
use super::super::{Call, Done, Fail};
use super::{CREATE, finish, flags, object, value};
use crate::tools::openssl::{self, Key};
use apimachinery::codec::base64_encode;
use apimachinery::json::{Json, Map, go_quote};
use sha2::Digest;

pub(crate) const PLAIN: &[Spec] = flags!();
pub(crate) const CONFIGMAP: &[Spec] = flags!(
    ("append-hash", ' ', Takes::Switch),
    value("from-env-file"),
    value("from-file"),
    value("from-literal"),
);
pub(crate) const GENERIC: &[Spec] = flags!(
    ("append-hash", ' ', Takes::Switch),
    value("from-env-file"),
    value("from-file"),
    value("from-literal"),
    value("type"),
);
pub(crate) const TLS: &[Spec] = flags!(("append-hash", ' ', Takes::Switch), value("cert"), value("key"));
pub(crate) const REGISTRY: &[Spec] = flags!(
    ("append-hash", ' ', Takes::Switch),
    value("docker-email"),
    value("docker-password"),
    value("docker-server"),
    value("docker-username"),
    value("from-file"),
);

/// `kubectl create namespace`
pub(crate) async fn namespace(call: &Call) -> Done {
    let mut o = object("v1", "Namespace", call.name_argument()?);
    o.set_at("spec", Json::obj());
    o.set_at("status", Json::obj());
    finish(call, o, "").await
}

/// `kubectl create serviceaccount`
pub(crate) async fn serviceaccount(call: &Call) -> Done {
    let o = object("v1", "ServiceAccount", call.name_argument()?);
    finish(call, o, "failed to create serviceaccount: ").await
}

/// The entries of a config map or a secret.
#[derive(Default)]
struct Data {
    /// The config map's name; `None`: a secret.
    config_map: Option<String>,
    data: Map,
    binary: Map,
}

impl Data {
    fn add(&mut self, key: &str, content: &[u8]) -> Result<(), Problem> {
        let errors = apimachinery::meta::is_config_map_key(key);
        let Some(name) = &self.config_map else {
            if !errors.is_empty() {
                return Err(Problem::text(format!(
                    "{} is not valid key name for a Secret {}",
                    go_quote(key),
                    errors.join(";")
                )));
            }
            if self.data.contains_key(key) {
                return Err(Problem::text(format!(
                    "cannot add key {key}, another key by that name already exists"
                )));
            }
            self.data.insert(key.to_owned(), base64_encode(content).into());
            return Ok(());
        };
        if !errors.is_empty() {
            return Err(Problem::text(format!(
                "{} is not a valid key name for a ConfigMap: {}",
                go_quote(key),
                errors.join(",")
            )));
        }
        for (map, what) in [(&self.data, "Data"), (&self.binary, "BinaryData")] {
            if map.contains_key(key) {
                return Err(Problem::text(format!(
                    "cannot add key {}, another key by that name already exists in {what} for ConfigMap {}",
                    go_quote(key),
                    go_quote(name)
                )));
            }
        }
        match core::str::from_utf8(content) {
            Ok(text) => self.data.insert(key.to_owned(), text.into()),
            Err(_) => self.binary.insert(key.to_owned(), base64_encode(content).into()),
        };
        Ok(())
    }

    /// `--from-file`, `--from-literal` and `--from-env-file`
    async fn fill(&mut self, call: &Call) -> Result<(), Problem> {
        let (env, files, literals) =
            (call.comma_list("from-env-file"), call.comma_list("from-file"), call.flags.all("from-literal"));
        if !env.is_empty() && (!files.is_empty() || !literals.is_empty()) {
            return Err(Problem::text("from-env-file cannot be combined with from-file or from-literal"));
        }
        for l in literals {
            let (key, v) = l
                .split_once('=')
                .filter(|l| !l.0.is_empty())
                .ok_or_else(|| Problem::text(format!("invalid literal source {l}, expected key=value")))?;
            // Quotes around a value go, as the original takes them off.
            let quoted = |q: char| v.strip_prefix(q).and_then(|v| v.strip_suffix(q));
            let v = if v.len() >= 2 { quoted('"').or_else(|| quoted('\'')).unwrap_or(v) } else { v };
            self.add(key, v.as_bytes())?;
        }
        for f in files {
            self.file(call, &f).await?;
        }
        for f in env {
            let data = call.read_data(&f).await;
            let data = data.map_err(|e| Problem::text(format!("error reading {f}: {e}")))?;
            for (n, line) in String::from_utf8_lossy(&data).lines().enumerate() {
                let line = line.trim_start_matches([' ', '\t']);
                let line = if n == 0 { line.trim_start_matches('\u{feff}') } else { line };
                if line.is_empty() || line.starts_with('#') {
                    continue;
                }
                let (key, v) = match line.split_once('=') {
                    Some((k, v)) => (k, v.to_owned()),
                    None => (line, call.cmd.env.get(line).cloned().unwrap_or_default()),
                };
                let errors = apimachinery::meta::is_env_var_name(key);
                if !errors.is_empty() {
                    return Err(Problem::text(format!(
                        "{} is not a valid key name: {}",
                        go_quote(key),
                        errors.join(";")
                    )));
                }
                self.add(key, v.as_bytes())?;
            }
        }
        Ok(())
    }

    async fn file(&mut self, call: &Call, source: &str) -> Result<(), Problem> {
        let parts: Vec<&str> = source.split('=').collect();
        let (key, file) = match parts.as_slice() {
            [f] => (f.trim_end_matches('/').rsplit('/').next().unwrap_or(f), *f),
            ["", _] => return Err(Problem::text(format!("key name for file path {} missing", parts[1]))),
            [k, ""] => return Err(Problem::text(format!("file path for key name {k} missing"))),
            [k, f] => (*k, *f),
            _ => return Err(Problem::text("key names or file paths cannot contain '='")),
        };
        let full = call.cmd.path(file);
        if call.cmd.fs().is_dir(&full) {
            if parts.len() > 1 {
                return Err(Problem::text("cannot give a key name for a directory path"));
            }
            let mut names = call.cmd.fs().list(&full).unwrap_or_default();
            names.sort();
            for n in names {
                let path = format!("{full}/{n}");
                // Of a folder only what is a file itself.
                if let Ok(content) = call.cmd.fs().read(&path)
                    && !call.cmd.fs().is_dir(&path)
                    && call.cmd.fs().read_link(&path).is_none()
                {
                    self.add(&n, &content)?;
                }
            }
            return Ok(());
        }
        let content = call.read_data(file).await;
        self.add(key, &content.map_err(|e| Problem::text(format!("error reading {file}: {e}")))?)
    }
}

/// `kubectl create configmap`
pub(crate) async fn configmap(call: &Call) -> Done {
    let name = call.name_argument()?;
    let mut d = Data { config_map: Some(name.to_owned()), ..Data::default() };
    d.fill(call).await?;
    let mut o = object("v1", "ConfigMap", name);
    for (field, map) in [("data", d.data), ("binaryData", d.binary)] {
        if !map.is_empty() {
            o.set_at(field, map);
        }
    }
    append_hash(call, &mut o);
    finish(call, o, "failed to create configmap: ").await
}

/// `--append-hash`: the name ends with a hash of what the object holds.
fn append_hash(call: &Call, o: &mut Json) {
    if !call.flags.on("append-hash") {
        return;
    }
    let (kind, name) = (o.str_at("kind").to_owned(), o.str_at("metadata.name").to_owned());
    let mut seen = Json::obj();
    seen.set_at("data", o.get("data").cloned().unwrap_or_else(Json::obj));
    seen.set_at("kind", kind.as_str());
    seen.set_at("name", name.as_str());
    if let Some(binary) = o.get("binaryData") {
        seen.set_at("binaryData", binary.clone());
    }
    if kind == "Secret" {
        seen.set_at("type", o.str_at("type"));
    }
    o.set_at("metadata.name", format!("{name}-{}", short_hash(&seen)));
}

/// Ten letters of a hash that spell nothing, for the end of a name.
pub(crate) fn short_hash(seen: &Json) -> String {
    let digest = sha2::Sha256::digest(seen.to_vec());
    let hex: String = digest.iter().map(|b| format!("{b:02x}")).collect();
    let letter = |c: char| match c {
        '0' => 'g',
        '1' => 'h',
        '3' => 'k',
        'a' => 'm',
        'e' => 't',
        c => c,
    };
    hex.chars().take(10).map(letter).collect()
}

/// Creates a secret of a type.
async fn secret(call: &Call, name: &str, ty: &str, data: Map) -> Done {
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
pub(crate) async fn generic(call: &Call) -> Done {
    let name = call.name_argument()?;
    let mut d = Data::default();
    d.fill(call).await?;
    secret(call, name, call.flags.get("type").unwrap_or(""), d.data).await
}

/// `kubectl create secret tls`
pub(crate) async fn tls(call: &Call) -> Done {
    let name = call.name_argument()?;
    let file = |f: &str| call.flags.get(f).unwrap_or("").to_owned();
    let (cert, key) = (file("cert"), file("key"));
    if cert.is_empty() || key.is_empty() {
        return Err(Fail::error("key and cert must be specified"));
    }
    let mut contents = Vec::new();
    for file in [cert, key] {
        let content = call.read_data(&file).await;
        contents
            .push(content.map_err(|e| Fail::error(format!("Cannot read file {file}, open {file}: {e}")))?);
    }
    key_pair(&contents[0], &contents[1]).map_err(Fail::error)?;
    let entries = ["tls.crt", "tls.key"].iter().zip(&contents);
    let data = entries.map(|(k, v)| ((*k).to_owned(), base64_encode(v).into())).collect();
    secret(call, name, "kubernetes.io/tls", data).await
}

/// What Go's `tls.X509KeyPair` refuses: PEM blocks of the wrong kind, and a key that is not the certificate's. Keys of kinds that
/// [`Key`] does not know pass.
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
    let private = Key::read(key).and_then(|key| key.public());
    match (openssl::public_key(certificate), private) {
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
pub(crate) async fn registry(call: &Call) -> Done {
    let name = call.name_argument()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    let (user, password, email) = (get("docker-username"), get("docker-password"), get("docker-email"));
    let server = call.flags.get("docker-server").unwrap_or("https://index.docker.io/v1/");
    let mut d = Data::default();
    let files = call.comma_list("from-file");
    if files.is_empty() {
        if user.is_empty() || password.is_empty() || server.is_empty() {
            return Err(Fail::error(
                "either --from-file or the combination of --docker-username, --docker-password and --docker-server is \
                 required",
            ));
        }
        // In the order of the original's fields.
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
        // A file without a key has the one that the type wants.
        let named = if f.contains('=') { f.clone() } else { format!(".dockerconfigjson={f}") };
        d.file(call, &named).await?;
    }
    secret(call, name, "kubernetes.io/dockerconfigjson", d.data).await
}
