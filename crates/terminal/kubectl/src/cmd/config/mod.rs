//! `kubectl config`: the commands that show and change kubeconfig files.

pub(crate) mod set;
pub(crate) mod set_entry;

use crate::kubeconfig::{self, KubeConfig, ORIGIN, fields, names};
use crate::printers::{ObjectPrinter, in_order};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use gocompat::tabwriter::TabWriter;

pub(crate) const VIEW: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("flatten", ' ', FlagType::Bool),
    ("merge", ' ', FlagType::Bool),
    ("minify", ' ', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("raw", ' ', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
];
pub(crate) const GET_CONTEXTS: &[Flag] =
    &[("no-headers", ' ', FlagType::Bool), ("output", 'o', FlagType::String)];
pub(crate) const NONE: &[Flag] = &[];

impl Call {
    fn kubeconfig(&self) -> Result<KubeConfig, ExitError> {
        KubeConfig::load(&self.cmd, &self.flags)
    }

    /// Prints the command's help and returns `text` as an error.
    async fn with_help(&self, text: String) -> ExitError {
        match self.cmd.out(super::help::text(self.command)).await {
            Ok(()) => ExitError::error(text),
            Err(e) => e.into(),
        }
    }

    /// Like [`Call::with_help`], for unexpected arguments.
    async fn unexpected(&self) -> ExitError {
        self.with_help(format!("Unexpected args: [{}]", self.flags.args.join(" "))).await
    }
}

/// `kubectl config view`
pub(crate) async fn view(call: &Call) -> RunResult {
    let flags = &call.flags;
    if !flags.args.is_empty() {
        return Err(call.usage(format!("unexpected arguments: [{}]", flags.args.join(" "))));
    }
    let output = flags.get("output").filter(|o| !o.is_empty());
    let form = ObjectPrinter::of_objects(call)?;
    let explicit = flags.get("kubeconfig").is_some_and(|f| !f.is_empty());
    if !flags.bool_or("merge", true) && !explicit {
        return Err(ExitError::error("if merge==false a precise file must be specified"));
    }
    // Without merging, relative paths are left unresolved.
    let mut config = match explicit && !flags.on("merge") {
        true => kubeconfig::alone(&call.cmd, flags)?,
        false => call.kubeconfig()?.all,
    };
    if flags.on("minify") {
        if let Some(c) = flags.get("context").filter(|c| !c.is_empty()) {
            config.set_at("current-context", c);
        }
        minify(&mut config).map_err(ExitError::error)?;
    }
    if flags.on("flatten") {
        flatten(call, &mut config)?;
    } else if !flags.on("raw") {
        redact(&mut config);
    }
    let shown = kubeconfig::to_file(&config);
    let text = match (output, form) {
        (Some("json"), _) => {
            let text = apimachinery::json::indent_text(in_order(&shown, fields::ORDER).as_bytes(), "    ");
            Ok(format!("{}\n", String::from_utf8_lossy(&text)))
        }
        (_, Some(form)) => form.try_text(&shown, "config/<unknown>"),
        (_, None) => Ok(apimachinery::yaml::from_json(&shown)),
    };
    call.show(text).await?;
    Ok(0)
}

/// Removes the entries that the current context does not use.
fn minify(config: &mut Json) -> Result<(), String> {
    let current = config.str_at("current-context").to_owned();
    if current.is_empty() {
        return Err("current-context must exist in order to minify".into());
    }
    let Some(context) = config.get("contexts").and_then(|c| c.get(&current)).cloned() else {
        return Err(format!("cannot locate context {current}"));
    };
    for (section, what, name) in [
        ("clusters", "cluster", context.str_at("cluster")),
        ("users", "user", context.str_at("user")),
        ("contexts", "context", &current),
    ] {
        let all = config.get_mut(section).and_then(Json::as_obj_mut);
        let Some(all) = all else { continue };
        if !name.is_empty() && !all.contains_key(name) {
            return Err(format!("cannot locate {what} {name}"));
        }
        all.retain(|k, _| k == name);
    }
    Ok(())
}

/// Inlines referenced certificate and key files.
fn flatten(call: &Call, config: &mut Json) -> Result<(), ExitError> {
    for (section, fields) in
        [("users", &["client-certificate", "client-key"][..]), ("clusters", &["certificate-authority"][..])]
    {
        let Some(all) = config.get_mut(section).and_then(Json::as_obj_mut) else { continue };
        for entry in all.values_mut() {
            for field in fields {
                let path = entry.get(field).and_then(Json::as_str).unwrap_or_default().to_owned();
                if path.is_empty() {
                    continue;
                }
                let data = format!("{field}-data");
                if entry.get(&data).is_some() {
                    return Err(ExitError::error("cannot have values for both path and contents"));
                }
                let read = call.cmd.fs().read(&call.cmd.path(&path)).map_err(|e| {
                    ExitError::error(format!("open {path}: {}", e.to_string().to_lowercase()))
                })?;
                if let Some(e) = entry.as_obj_mut() {
                    e.remove(*field);
                    e.insert(data, kubeconfig::base64(&read).into());
                }
            }
        }
    }
    Ok(())
}

/// Masks credentials and certificate data.
fn redact(config: &mut Json) {
    for (section, field, shown) in [
        ("users", "client-key-data", "DATA+OMITTED"),
        ("users", "client-certificate-data", "DATA+OMITTED"),
        ("users", "token", "REDACTED"),
        ("users", "password", "REDACTED"),
        ("clusters", "certificate-authority-data", "DATA+OMITTED"),
    ] {
        let Some(all) = config.get_mut(section).and_then(Json::as_obj_mut) else { continue };
        for v in all.values_mut().filter_map(|e| e.get_mut(field)) {
            if v.as_str().is_some_and(|s| !s.is_empty()) {
                *v = shown.into();
            }
        }
    }
}

/// `kubectl config current-context`
pub(crate) async fn current_context(call: &Call) -> RunResult {
    let config = call.kubeconfig()?;
    match config.all.str_at("current-context") {
        "" => Err(ExitError::error("current-context is not set")),
        c => {
            call.line(c).await?;
            Ok(0)
        }
    }
}

/// `kubectl config get-contexts`
pub(crate) async fn get_contexts(call: &Call) -> RunResult {
    let output = call.flags.get("output").unwrap_or("");
    if !matches!(output, "" | "name") {
        return Err(ExitError::error(format!(
            "--output {output} is not available in kubectl config get-contexts; resetting to default output format"
        )));
    }
    let config = call.kubeconfig()?;
    let current = config.all.str_at("current-context");
    let mut missing = Vec::new();
    let mut shown = names(&config.all, "contexts");
    if !call.flags.args.is_empty() {
        let (there, not): (Vec<_>, Vec<_>) = call.flags.args.iter().cloned().partition(|a| shown.contains(a));
        missing = not;
        shown = there;
        shown.sort();
    }
    let mut rows: Vec<Vec<String>> = Vec::new();
    if output.is_empty() && !call.flags.on("no-headers") {
        rows.push(["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"].map(str::to_owned).to_vec());
    }
    for name in shown {
        if output == "name" {
            rows.push(vec![name]);
            continue;
        }
        let context = config.entry("contexts", &name).cloned().unwrap_or_default();
        let mark = if name == current { "*" } else { " " };
        let at = |f: &str| context.str_at(f).to_owned();
        rows.push(vec![mark.into(), name, at("cluster"), at("user"), at("namespace")]);
    }
    call.cmd.out(TabWriter::table().format_rows(&rows)).await?;
    crate::errors::done(
        missing
            .into_iter()
            .map(|m| crate::errors::KubectlError::text(format!("context {m} not found")))
            .collect(),
    )
}

async fn list(call: &Call, section: &str) -> RunResult {
    let config = call.kubeconfig()?;
    call.line("NAME").await?;
    for name in names(&config.all, section) {
        call.line(name).await?;
    }
    Ok(0)
}

/// `kubectl config get-clusters`
pub(crate) async fn get_clusters(call: &Call) -> RunResult {
    list(call, "clusters").await
}

/// `kubectl config get-users`
pub(crate) async fn get_users(call: &Call) -> RunResult {
    list(call, "users").await
}

async fn delete(call: &Call, section: &str, what: &str) -> RunResult {
    let mut config = call.kubeconfig()?;
    let [name] = call.flags.args.as_slice() else {
        if section == "users" {
            return Err(call.usage("user to delete is required"));
        }
        call.cmd.out(super::help::text(call.command)).await?;
        return Ok(0);
    };
    let file = config.default_file(&call.cmd);
    if config.entry(section, name).is_none() {
        return Err(ExitError::error(format!("cannot delete {what} {name}, not in {file}")));
    }
    if section == "contexts" && config.all.str_at("current-context") == name {
        call.note(
            "warning: this removed your active context, use \"kubectl config use-context\" to select a different one",
        )
        .await?;
    }
    if let Some(all) = config.all.get_mut(section).and_then(Json::as_obj_mut) {
        all.remove(name);
    }
    config.save(&call.cmd, true)?;
    call.line(format!("deleted {what} {name} from {file}")).await?;
    Ok(0)
}

/// `kubectl config delete-cluster`
pub(crate) async fn delete_cluster(call: &Call) -> RunResult {
    delete(call, "clusters", "cluster").await
}

/// `kubectl config delete-context`
pub(crate) async fn delete_context(call: &Call) -> RunResult {
    delete(call, "contexts", "context").await
}

/// `kubectl config delete-user`
pub(crate) async fn delete_user(call: &Call) -> RunResult {
    delete(call, "users", "user").await
}

/// `kubectl config use-context`
pub(crate) async fn use_context(call: &Call) -> RunResult {
    let [name] = call.flags.args.as_slice() else { return Err(call.unexpected().await) };
    let mut config = call.kubeconfig()?;
    if name.is_empty() {
        return Err(ExitError::error("empty context names are not allowed"));
    }
    if config.entry("contexts", name).is_none() {
        return Err(ExitError::error(format!("no context exists with the name: {}", quote(name))));
    }
    config.all.set_at("current-context", name.as_str());
    config.save(&call.cmd, true)?;
    call.line(format!("Switched to context {}.", quote(name))).await?;
    Ok(0)
}

/// `kubectl config rename-context`
pub(crate) async fn rename_context(call: &Call) -> RunResult {
    let [old, new] = call.flags.args.as_slice() else { return Err(call.unexpected().await) };
    if new.is_empty() {
        return Err(ExitError::error("You must specify a new non-empty context name"));
    }
    let mut config = call.kubeconfig()?;
    let file = config.default_file(&call.cmd);
    let (o, n) = (quote(old), quote(new));
    if config.entry("contexts", old).is_none() {
        return Err(ExitError::error(format!("cannot rename the context {o}, it's not in {file}")));
    }
    if config.entry("contexts", new).is_some() {
        let text = format!("cannot rename the context {o}, the context {n} already exists in {file}");
        return Err(ExitError::error(text));
    }
    if let Some(all) = config.all.get_mut("contexts").and_then(Json::as_obj_mut)
        && let Some(c) = all.remove(old)
    {
        all.insert(new.clone(), c);
    }
    if config.all.str_at("current-context") == old {
        config.all.set_at("current-context", new.as_str());
    }
    config.save(&call.cmd, true)?;
    call.line(format!("Context {o} renamed to {n}.")).await?;
    Ok(0)
}

/// Returns the entry without the internal `ORIGIN` key.
pub(crate) fn bare(entry: &Json) -> Json {
    let mut e = entry.clone();
    if let Some(m) = e.as_obj_mut() {
        m.remove(ORIGIN);
    }
    e
}
