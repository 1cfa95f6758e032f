//! Collects ConfigMap and Secret data from `--from-file`, `--from-literal` and `--from-env-file`.

use crate::Call;
use crate::errors::KubectlError;
use apimachinery::codec::base64_encode;
use apimachinery::json::{Json, Map};
use gocompat::strconv::quote;
use sha2::Digest;

/// The entries of a config map or a secret.
#[derive(Default)]
pub(super) struct Data {
    /// The ConfigMap's name, or `None` for a Secret.
    pub(super) config_map: Option<String>,
    pub(super) data: Map,
    pub(super) binary: Map,
}

impl Data {
    pub(super) fn add(&mut self, key: &str, content: &[u8]) -> Result<(), KubectlError> {
        let errors = apimachinery::meta::is_config_map_key(key);
        let Some(name) = &self.config_map else {
            if !errors.is_empty() {
                return Err(KubectlError::text(format!(
                    "{} is not valid key name for a Secret {}",
                    quote(key),
                    errors.join(";")
                )));
            }
            if self.data.contains_key(key) {
                return Err(KubectlError::text(format!(
                    "cannot add key {key}, another key by that name already exists"
                )));
            }
            self.data.insert(key.to_owned(), base64_encode(content).into());
            return Ok(());
        };
        if !errors.is_empty() {
            return Err(KubectlError::text(format!(
                "{} is not a valid key name for a ConfigMap: {}",
                quote(key),
                errors.join(",")
            )));
        }
        for (map, what) in [(&self.data, "Data"), (&self.binary, "BinaryData")] {
            if map.contains_key(key) {
                return Err(KubectlError::text(format!(
                    "cannot add key {}, another key by that name already exists in {what} for ConfigMap {}",
                    quote(key),
                    quote(name)
                )));
            }
        }
        match core::str::from_utf8(content) {
            Ok(text) => self.data.insert(key.to_owned(), text.into()),
            Err(_) => self.binary.insert(key.to_owned(), base64_encode(content).into()),
        };
        Ok(())
    }

    /// Adds the entries of `--from-file`, `--from-literal` and `--from-env-file`.
    pub(super) async fn fill(&mut self, call: &Call) -> Result<(), KubectlError> {
        let (env, files, literals) =
            (call.comma_list("from-env-file"), call.comma_list("from-file"), call.flags.all("from-literal"));
        if !env.is_empty() && (!files.is_empty() || !literals.is_empty()) {
            return Err(KubectlError::text(
                "from-env-file cannot be combined with from-file or from-literal",
            ));
        }
        for l in literals {
            let (key, v) = l.split_once('=').filter(|l| !l.0.is_empty()).ok_or_else(|| {
                KubectlError::text(format!("invalid literal source {l}, expected key=value"))
            })?;
            // Strip quotes around the value, as upstream does.
            let quoted = |q: char| v.strip_prefix(q).and_then(|v| v.strip_suffix(q));
            let v = if v.len() >= 2 { quoted('"').or_else(|| quoted('\'')).unwrap_or(v) } else { v };
            self.add(key, v.as_bytes())?;
        }
        for f in files {
            self.file(call, &f).await?;
        }
        for f in env {
            let data = call.read_data(&f).await;
            let data = data.map_err(|e| KubectlError::text(format!("error reading {f}: {e}")))?;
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
                    return Err(KubectlError::text(format!(
                        "{} is not a valid key name: {}",
                        quote(key),
                        errors.join(";")
                    )));
                }
                self.add(key, v.as_bytes())?;
            }
        }
        Ok(())
    }

    pub(super) async fn file(&mut self, call: &Call, source: &str) -> Result<(), KubectlError> {
        let parts: Vec<&str> = source.split('=').collect();
        let (key, file) = match parts.as_slice() {
            [f] => (f.trim_end_matches('/').rsplit('/').next().unwrap_or(f), *f),
            ["", _] => {
                return Err(KubectlError::text(format!("key name for file path {} missing", parts[1])));
            }
            [k, ""] => return Err(KubectlError::text(format!("file path for key name {k} missing"))),
            [k, f] => (*k, *f),
            _ => return Err(KubectlError::text("key names or file paths cannot contain '='")),
        };
        let full = call.cmd.path(file);
        if call.cmd.fs().is_dir(&full) {
            if parts.len() > 1 {
                return Err(KubectlError::text("cannot give a key name for a directory path"));
            }
            let mut names = call.cmd.fs().list(&full).unwrap_or_default();
            names.sort();
            for n in names {
                let path = format!("{full}/{n}");
                // Only the regular files of a directory are included.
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
        self.add(key, &content.map_err(|e| KubectlError::text(format!("error reading {file}: {e}")))?)
    }
}

/// Appends a content hash to the name if `--append-hash` is set.
pub(super) fn append_hash(call: &Call, o: &mut Json) {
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

/// Returns a ten-character hash suffix, encoded so that it cannot form words.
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
