//! Loads, merges and saves kubeconfig files.
//!
//! Clusters, users and contexts are merged by name. A changed entry is saved to the file it came from, and a
//! new one to the first file that exists.

pub(crate) mod fields;

use crate::ExitError;
use crate::cmd::config::bare;
use apimachinery::json::{Json, Map};
use base64::Engine;
use fields::{CONFIG, Shape, converted, mismatch};
use gocompat::pflag::Flags;
use shell::Cmd;

/// Internal key that records the file an entry came from.
pub(crate) const ORIGIN: &str = "-";

/// Sections and fields that contain file paths.
const PATHS: [(&str, &str); 4] = [
    ("clusters", "certificate-authority"),
    ("users", "client-certificate"),
    ("users", "client-key"),
    ("users", "tokenFile"),
];

pub(crate) struct KubeConfig {
    /// The merged configuration.
    pub(crate) all: Json,
    before: Json,
    files: Vec<String>,
}

pub(crate) fn base64(data: &[u8]) -> String {
    base64::engine::general_purpose::STANDARD.encode(data)
}

/// Returns the files in precedence order: `--kubeconfig`, else `$KUBECONFIG`, else `~/.kube/config`.
pub(crate) fn files(cmd: &Cmd, flags: &Flags) -> Vec<String> {
    if let Some(f) = flags.get("kubeconfig").filter(|f| !f.is_empty()) {
        return vec![f.to_owned()];
    }
    match cmd.env.get("KUBECONFIG").filter(|v| !v.is_empty()) {
        Some(v) => {
            let mut out: Vec<String> = Vec::new();
            for f in v.split(':').filter(|f| !f.is_empty()) {
                if !out.iter().any(|o| o == f) {
                    out.push(f.to_owned());
                }
            }
            out
        }
        None => {
            let home = cmd.env.get("HOME").map_or("/root", String::as_str);
            vec![format!("{}/.kube/config", home.trim_end_matches('/'))]
        }
    }
}

/// Returns a section's entry names, sorted.
pub(crate) fn names(all: &Json, section: &str) -> Vec<String> {
    all.get(section).and_then(Json::as_obj).map(|m| m.keys().cloned().collect()).unwrap_or_default()
}

fn folder(file: &str) -> &str {
    match file.rsplit_once('/') {
        Some(("", _)) => "/",
        Some((f, _)) => f,
        None => ".",
    }
}

/// Converts a parsed file to the internal format, with entries keyed by name.
fn from_file(file: &Json, origin: &str) -> Json {
    let mut out = converted(file, CONFIG, true);
    for f in CONFIG {
        let Shape::Named(key, inner) = f.shape else { continue };
        let mut all = Map::new();
        for e in file.items_at(f.file) {
            let mut entry = converted(e.get(key).unwrap_or(&Json::Null), inner, true);
            if let Some(m) = entry.as_obj_mut() {
                m.insert(ORIGIN.into(), origin.into());
            }
            all.insert(e.str_at("name").to_owned(), entry);
        }
        out.set_at(f.name, all);
    }
    out
}

/// Converts to the file format.
pub(crate) fn to_file(all: &Json) -> Json {
    let mut out = converted(all, CONFIG, false);
    out.set_at("apiVersion", "v1");
    out.set_at("kind", "Config");
    for f in CONFIG {
        let Shape::Named(key, inner) = f.shape else { continue };
        let Some(entries) = all.get(f.name).and_then(Json::as_obj) else { continue };
        let one = |(name, e): (&String, &Json)| {
            Json::from_iter([("name", Json::from(name.as_str())), (key, converted(e, inner, false))])
        };
        let list: Vec<Json> = entries.iter().map(one).collect();
        out.set_at(f.file, if list.is_empty() { Json::Null } else { list.into() });
    }
    out
}

fn read(cmd: &Cmd, file: &str) -> Result<Option<Json>, ExitError> {
    let Ok(text) = cmd.fs().read(&cmd.path(file)) else { return Ok(None) };
    let json = apimachinery::yaml::to_json(&text)
        .map_err(|e| ExitError::error(format!("error loading config file \"{file}\": {}", e.message)))?;
    if !matches!(json, Json::Null | Json::Obj(_)) {
        let error = apimachinery::codec::json::not_an_object(json.kind_name());
        return Err(ExitError::error(format!(
            "error loading config file \"{file}\": couldn't get version/kind; json parse error: {error}"
        )));
    }
    mismatch(&json, CONFIG, "Config", "")
        .map_err(|e| ExitError::error(format!("error loading config file \"{file}\": {e}")))?;
    Ok(Some(from_file(&json, file)))
}

/// Reads only the `--kubeconfig` file, without resolving its paths.
pub(crate) fn alone(cmd: &Cmd, flags: &Flags) -> Result<Json, ExitError> {
    let whole = KubeConfig::load(cmd, flags)?;
    Ok(read(cmd, &whole.files[0])?.unwrap_or(whole.all))
}

impl KubeConfig {
    /// Merges the files; the first definition wins. A missing file is an error only with `--kubeconfig`.
    pub(crate) fn read(cmd: &Cmd, flags: &Flags) -> Result<KubeConfig, ExitError> {
        let files = files(cmd, flags);
        if flags.get("kubeconfig").is_some_and(|f| !f.is_empty())
            && let Err(e) = cmd.fs().stat(&cmd.path(&files[0]))
        {
            return Err(ExitError::error(format!("stat {}: {}", files[0], e.to_string().to_lowercase())));
        }
        let mut all = from_file(&Json::Null, "");
        for file in &files {
            let Some(one) = read(cmd, file)? else { continue };
            for (key, value) in one.as_obj().into_iter().flatten() {
                match (all.get_mut(key), value) {
                    (Some(Json::Obj(have)), Json::Obj(new)) => {
                        for (k, v) in new {
                            have.entry(k.clone()).or_insert_with(|| v.clone());
                        }
                    }
                    (Some(Json::Str(s)), _) if !s.is_empty() => {}
                    _ => drop(all.as_obj_mut().and_then(|m| m.insert(key.clone(), value.clone()))),
                }
            }
        }
        each_path(&mut all, &|path, origin| {
            if path.starts_with('/') {
                path.to_owned()
            } else {
                shell::Fs::resolve(&cmd.path(folder(origin)), path)
            }
        });
        Ok(KubeConfig { before: all.clone(), all, files })
    }

    /// Loads the configuration for modification. A missing file counts as empty.
    pub(crate) fn load(cmd: &Cmd, flags: &Flags) -> Result<KubeConfig, ExitError> {
        let files = files(cmd, flags);
        if files.iter().any(|f| cmd.fs().stat(&cmd.path(f)).is_ok()) {
            return KubeConfig::read(cmd, flags);
        }
        let all = from_file(&Json::Null, "");
        Ok(KubeConfig { before: all.clone(), all, files })
    }

    /// Looks up a cluster, user or context.
    pub(crate) fn entry(&self, section: &str, name: &str) -> Option<&Json> {
        self.all.get(section)?.get(name)
    }

    /// Returns the file for new entries: the first that exists, or else the last.
    pub(crate) fn default_file(&self, cmd: &Cmd) -> String {
        let there = self.files.iter().find(|f| cmd.fs().stat(&cmd.path(f)).is_ok());
        there.or(self.files.last()).cloned().unwrap_or_default()
    }

    /// Saves each changed entry to its file. With `relative`, paths under the kubeconfig's directory are
    /// written relative to it.
    pub(crate) fn save(&self, cmd: &Cmd, relative: bool) -> Result<(), ExitError> {
        let current = self.all.str_at("current-context");
        if current != self.before.str_at("current-context") {
            let file = if current.is_empty() {
                let sets = |f: &&String| matches!(read(cmd, f), Ok(Some(c)) if !c.str_at("current-context").is_empty());
                self.files.iter().find(sets).cloned().unwrap_or_else(|| self.default_file(cmd))
            } else {
                self.default_file(cmd)
            };
            edit(cmd, &file, |c| c.set_at("current-context", current))?;
        }
        for key in ["preferences", "extensions"] {
            if self.all.get(key) != self.before.get(key) {
                let value = self.all.get(key).cloned().unwrap_or_default();
                edit(cmd, &self.default_file(cmd), |c| c.set_at(key, value))?;
            }
        }
        for section in ["clusters", "contexts", "users"] {
            let of = |all: &Json| all.get(section).and_then(Json::as_obj).cloned().unwrap_or_default();
            let (new, old) = (of(&self.all), of(&self.before));
            let file = |e: &Json| match e.get(ORIGIN).and_then(Json::as_str) {
                Some(f) if !f.is_empty() => f.to_owned(),
                _ => self.default_file(cmd),
            };
            for (name, entry) in new.iter().filter(|(n, e)| old.get(*n) != Some(*e)) {
                let file = file(entry);
                let mut one = Json::obj();
                let mut entry = entry.clone();
                if let Some(m) = entry.as_obj_mut() {
                    m.insert(ORIGIN.into(), file.as_str().into());
                }
                one.set_at(section, Json::from_iter([(name.as_str(), entry)]));
                if relative {
                    let base = format!("{}/", cmd.path(folder(&file)).trim_end_matches('/'));
                    each_path(&mut one, &|path, _| path.strip_prefix(&base).unwrap_or(path).to_owned());
                }
                let entry = one.get(section).and_then(|s| s.get(name)).map(bare).unwrap_or_default();
                edit(cmd, &file, |c| {
                    c.get_mut(section).and_then(Json::as_obj_mut).and_then(|m| m.insert(name.clone(), entry));
                    true
                })?;
            }
            for (name, entry) in old.iter().filter(|(n, _)| !new.contains_key(*n)) {
                edit(cmd, &file(entry), |c| {
                    c.get_mut(section).and_then(Json::as_obj_mut).and_then(|m| m.remove(name));
                    true
                })?;
            }
        }
        Ok(())
    }
}

/// Rewrites each file path with `change(path, origin)`.
fn each_path(all: &mut Json, change: &dyn Fn(&str, &str) -> String) {
    for (section, field) in PATHS {
        let Some(entries) = all.get_mut(section).and_then(Json::as_obj_mut) else { continue };
        for e in entries.values_mut() {
            let origin = e.get(ORIGIN).and_then(Json::as_str).unwrap_or_default().to_owned();
            if let Some(v) = e.get_mut(field)
                && let Some(path) = v.as_str().filter(|p| !p.is_empty())
            {
                *v = change(path, &origin).into();
            }
        }
    }
}

fn edit(cmd: &Cmd, file: &str, change: impl FnOnce(&mut Json) -> bool) -> Result<(), ExitError> {
    let mut config = read(cmd, file)?.unwrap_or_else(|| from_file(&Json::Null, file));
    change(&mut config);
    let path = cmd.path(file);
    let failed =
        |e: shell::FsError| ExitError::error(format!("open {file}: {}", e.to_string().to_lowercase()));
    cmd.fs().mkdir_all(folder(&path)).map_err(failed)?;
    cmd.fs().write(&path, apimachinery::yaml::from_json(&to_file(&config)).as_bytes()).map_err(failed)
}
