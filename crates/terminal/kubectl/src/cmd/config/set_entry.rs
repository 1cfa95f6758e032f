//! `kubectl config set-context`, `set-cluster` and `set-credentials`.

use crate::kubeconfig::{KubeConfig, base64};
use crate::options::{Pairs, pairs};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::{Json, Map};
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;

pub(crate) const CONTEXT: &[Flag] = &[
    ("cluster", ' ', FlagType::String),
    ("current", ' ', FlagType::Bool),
    ("namespace", 'n', FlagType::String),
    ("user", ' ', FlagType::String),
];
pub(crate) const CLUSTER: &[Flag] = &[
    ("certificate-authority", ' ', FlagType::String),
    ("embed-certs", ' ', FlagType::Bool),
    ("insecure-skip-tls-verify", ' ', FlagType::Bool),
    ("proxy-url", ' ', FlagType::String),
    ("server", ' ', FlagType::String),
    ("tls-server-name", ' ', FlagType::String),
];
pub(crate) const CREDENTIALS: &[Flag] = &[
    ("auth-provider", ' ', FlagType::String),
    ("auth-provider-arg", ' ', FlagType::String),
    ("client-certificate", ' ', FlagType::String),
    ("client-key", ' ', FlagType::String),
    ("embed-certs", ' ', FlagType::Bool),
    ("exec-api-version", ' ', FlagType::String),
    ("exec-arg", ' ', FlagType::String),
    ("exec-command", ' ', FlagType::String),
    ("exec-env", ' ', FlagType::String),
    ("exec-interactive-mode", ' ', FlagType::String),
    ("exec-provide-cluster-info", ' ', FlagType::Bool),
    ("password", ' ', FlagType::String),
    ("token", ' ', FlagType::String),
    ("username", ' ', FlagType::String),
];

struct Entry(Map);

impl Entry {
    fn of(config: &KubeConfig, section: &str, name: &str) -> (Entry, bool) {
        match config.entry(section, name).and_then(Json::as_obj) {
            Some(m) => (Entry(m.clone()), true),
            None => (Entry(Map::new()), false),
        }
    }

    /// Sets a field, or removes it if the value is empty, null or false.
    fn put(&mut self, field: &str, value: impl Into<Json>) {
        let value = value.into();
        if matches!(&value, Json::Str(s) if s.is_empty()) || matches!(value, Json::Null | Json::Bool(false)) {
            self.0.remove(field);
        } else {
            self.0.insert(field.to_owned(), value);
        }
    }

    /// Copies a flag's value to a field if the flag is set.
    fn flag(&mut self, call: &Call, field: &str, flag: &str) {
        if let Some(v) = call.flags.get(flag) {
            self.put(field, v);
        }
    }

    /// Stores a file flag as a path, or as the file's content with `--embed-certs`.
    fn file(&mut self, call: &Call, field: &str) {
        let Some(path) = call.flags.get(field) else { return };
        let data = format!("{field}-data");
        if call.flags.on("embed-certs") {
            let read = call.cmd.fs().read(&call.cmd.path(path)).unwrap_or_default();
            self.put(&data, base64(&read));
            self.put(field, "");
        } else {
            self.put(field, call.cmd.path(path));
            self.put(&data, "");
        }
    }

    fn save(self, call: &Call, mut config: KubeConfig, section: &str, name: &str) -> Result<(), ExitError> {
        if let Some(all) = config.all.get_mut(section).and_then(Json::as_obj_mut) {
            all.insert(name.to_owned(), self.0.into());
        }
        config.save(&call.cmd, true)
    }
}

/// `kubectl config set-context`
pub(crate) async fn context(call: &Call) -> RunResult {
    let name = match call.flags.args.as_slice() {
        [] => "",
        [one] => one.as_str(),
        _ => return Err(call.unexpected().await),
    };
    let current = call.flags.on("current");
    if name.is_empty() && !current {
        return Err(ExitError::error("you must specify a non-empty context name or --current"));
    }
    if !name.is_empty() && current {
        return Err(ExitError::error("you cannot specify both a context name and --current"));
    }
    let config = call.kubeconfig()?;
    let name = if current { config.all.str_at("current-context").to_owned() } else { name.to_owned() };
    if name.is_empty() {
        return Err(ExitError::error("no current context is set"));
    }
    let (mut entry, there) = Entry::of(&config, "contexts", &name);
    for f in ["cluster", "user", "namespace"] {
        entry.flag(call, f, f);
    }
    entry.save(call, config, "contexts", &name)?;
    call.line(format!("Context {} {}.", quote(&name), if there { "modified" } else { "created" })).await?;
    Ok(0)
}

/// Checks that the files to embed exist.
fn check_embedded(call: &Call, flags: &[&str]) -> Result<(), ExitError> {
    if !call.flags.on("embed-certs") {
        return Ok(());
    }
    let given: Vec<(&str, &str)> =
        flags.iter().filter_map(|f| Some((*f, call.flags.get(f).filter(|p| !p.is_empty())?))).collect();
    if given.is_empty() {
        let flags: Vec<String> = flags.iter().map(|f| format!("--{f}")).collect();
        return Err(ExitError::error(format!("you must specify a {} to embed", flags.join(" or "))));
    }
    for (flag, path) in given {
        if let Err(e) = call.cmd.fs().stat(&call.cmd.path(path)) {
            let why = format!("stat {path}: {}", e.to_string().to_lowercase());
            return Err(ExitError::error(format!("could not stat {flag} file {path}: {why}")));
        }
    }
    Ok(())
}

/// `kubectl config set-cluster`
pub(crate) async fn cluster(call: &Call) -> RunResult {
    let [name] = call.flags.args.as_slice() else { return Err(call.unexpected().await) };
    let (flags, authority) = (&call.flags, "certificate-authority");
    let insecure = flags.on("insecure-skip-tls-verify");
    if name.is_empty() {
        return Err(ExitError::error("you must specify a non-empty cluster name"));
    }
    if insecure && flags.get(authority).is_some_and(|a| !a.is_empty()) {
        return Err(ExitError::error(
            "you cannot specify a certificate authority and insecure mode at the same time",
        ));
    }
    check_embedded(call, &[authority])?;
    let config = call.kubeconfig()?;
    let (mut entry, _) = Entry::of(&config, "clusters", name);
    if flags.get("server").is_some() {
        entry.flag(call, "server", "server");
        entry.put("tls-server-name", "");
    }
    entry.flag(call, "tls-server-name", "tls-server-name");
    if flags.get("insecure-skip-tls-verify").is_some() {
        entry.put("insecure-skip-tls-verify", insecure);
        if insecure {
            entry.put(authority, "");
            entry.put("certificate-authority-data", "");
        }
    }
    if flags.get(authority).is_some() {
        entry.file(call, authority);
        entry.put("insecure-skip-tls-verify", false);
    }
    entry.flag(call, "proxy-url", "proxy-url");
    entry.save(call, config, "clusters", name)?;
    call.line(format!("Cluster {} set.", quote(name))).await?;
    Ok(0)
}

/// `kubectl config set-credentials`
pub(crate) async fn credentials(call: &Call) -> RunResult {
    let flags = &call.flags;
    let [name] = flags.args.as_slice() else {
        return Err(call.with_help(format!("unexpected args: [{}]", flags.args.join(" "))).await);
    };
    let set = |f: &str| flags.get(f).is_some_and(|v| !v.is_empty());
    let provider = pairs(&call.comma_list("auth-provider-arg"), "auth-provider-arg", true)?;
    let env: Vec<String> = flags.all("exec-env").into_iter().map(str::to_owned).collect();
    let env = pairs(&env, "exec-env", true)?;
    if name.is_empty() {
        return Err(ExitError::error("you must specify a non-empty user name"));
    }
    let basic = set("username") || set("password");
    if set("token") && basic {
        return Err(ExitError::error(
            "you cannot specify more than one authentication method at the same time: --token, --username/--password",
        ));
    }
    check_embedded(call, &["client-certificate", "client-key"])?;
    if flags.get("exec-interactive-mode").is_some_and(|m| !["IfAvailable", "Always", "Never"].contains(&m)) {
        return Err(ExitError::error(
            "invalid interactive mode type, can be only IfAvailable, Never, Always",
        ));
    }
    let config = call.kubeconfig()?;
    let (mut entry, _) = Entry::of(&config, "users", name);
    entry.file(call, "client-certificate");
    entry.file(call, "client-key");
    for f in ["token", "username", "password"] {
        entry.flag(call, f, f);
    }
    auth_provider(call, &mut entry, provider);
    exec(call, &mut entry, env);
    if basic {
        entry.put("token", "");
    }
    if set("token") {
        entry.put("username", "");
        entry.put("password", "");
    }
    entry.save(call, config, "users", name)?;
    call.line(format!("User {} set.", quote(name))).await?;
    Ok(0)
}

fn auth_provider(call: &Call, entry: &mut Entry, (set, remove): Pairs) {
    let mut p = entry.0.get("auth-provider").cloned().unwrap_or_default();
    if let Some(name) = call.flags.get("auth-provider").filter(|n| p.str_at("name") != *n) {
        p = Json::from_iter([("name", Json::from(name)), ("config", Json::Null)]);
    }
    if p.is_null() {
        return;
    }
    let mut all = p.get("config").and_then(Json::as_obj).cloned().unwrap_or_default();
    all.retain(|k, _| !remove.contains(k));
    all.extend(set.into_iter().map(|(k, v)| (k, v.into())));
    p.set_at("config", all);
    entry.put("auth-provider", p);
}

fn exec(call: &Call, entry: &mut Entry, (set, remove): Pairs) {
    let flags = &call.flags;
    let mut e = entry.0.get("exec").cloned().unwrap_or_default();
    if let Some(command) = flags.get("exec-command") {
        e.set_at("command", command);
        e.set_at("args", Json::Null);
    }
    if e.is_null() {
        return;
    }
    if let Some(v) = flags.get("exec-api-version") {
        e.set_at("apiVersion", v);
    }
    let args = call.comma_list("exec-arg");
    if !args.is_empty() {
        e.set_at("args", args.into_iter().map(Json::from).collect::<Vec<_>>());
    }
    if let Some(v) = flags.get("exec-interactive-mode") {
        e.set_at("interactiveMode", v);
    }
    if flags.get("exec-provide-cluster-info").is_some() {
        e.set_at("provideClusterInfo", flags.on("exec-provide-cluster-info"));
    }
    let mut env = e.items_at("env").to_vec();
    env.retain(|v| !remove.iter().any(|r| r == v.str_at("name")));
    for (name, value) in set {
        match env.iter_mut().find(|v| v.str_at("name") == name) {
            Some(v) => drop(v.set_at("value", value)),
            None => env.push(Json::from_iter([("name", Json::from(name)), ("value", value.into())])),
        }
    }
    if !env.is_empty() || e.get("env").is_some_and(|v| !v.is_null()) {
        e.set_at("env", env);
    }
    entry.put("exec", e);
}
