//! Selects and fetches objects by file, `TYPE NAME`, `TYPE/NAME`, selector or `--all`.

use super::{escape, target};
use crate::http::status_text;
use crate::{Call, ExitError};
use apimachinery::catalog::Resource;
use apimachinery::json::Json;

/// An object with its resource, namespace and name.
#[derive(Clone, Debug)]
pub(crate) struct Info {
    pub(crate) r: Resource,
    /// Empty for cluster-scoped objects.
    pub(crate) namespace: String,
    pub(crate) name: String,
    /// The server's object, or the file's until it is fetched.
    pub(crate) object: Json,
}

impl Info {
    pub(crate) fn path(&self) -> String {
        target(&self.r, Some(&self.namespace), Some(&self.name))
    }
    /// `deployment.apps/web`
    pub(crate) fn shown(&self) -> String {
        format!("{}/{}", super::type_name(&self.r), self.name)
    }
}

/// A selection that has not been fetched yet.
pub(crate) enum Selection {
    One(Info),
    /// All objects of a type that match the flags.
    All(Resource),
}

/// Options for interpreting a command's arguments.
#[derive(Clone, Copy, Default)]
pub(crate) struct Select {
    /// Whether a type without names selects all its objects.
    pub(crate) types_alone: bool,
}

const MISSING: &str = "You must provide one or more resources by argument or filename.\nExample resource specifications \
    include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'";

/// Joins errors, one per line, without the prefix of a single error.
pub(crate) fn joined(mut errors: Vec<ExitError>) -> Result<(), ExitError> {
    if errors.len() <= 1 {
        return errors.pop().map_or(Ok(()), Err);
    }
    let status = errors[0].0;
    let lines: Vec<&str> = errors.iter().map(|f| f.1.strip_prefix("error: ").unwrap_or(&f.1)).collect();
    Err(ExitError(status, lines.join("\n")))
}

impl Call {
    /// Resolves `args` and the flags `-f`, `-l`, `--field-selector`, `--all` and `-A`.
    pub(crate) async fn wanted(&self, args: &[String], how: Select) -> Result<Vec<Selection>, ExitError> {
        if self.flags.get("filename").is_some() {
            if !args.is_empty() {
                return Err(ExitError::error(
                    "when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well",
                ));
            }
            let mut out = Vec::new();
            for item in self.items().await? {
                let r = self.mapping(&item).await?;
                let namespace = if r.namespaced { self.namespace_of(&item)? } else { String::new() };
                let name = item.object.str_at("metadata.name").to_owned();
                let mut object = item.object;
                if r.namespaced {
                    object.set_at("metadata.namespace", namespace.as_str());
                }
                out.push(Selection::One(Info { r, namespace, name, object }));
            }
            return Ok(out);
        }
        let arguments = self.arguments(args).await?;
        if arguments.is_empty() {
            return Err(ExitError::error(MISSING));
        }
        let selects = self.selector().is_some() || self.flags.get("field-selector").is_some();
        let all = how.types_alone || self.flags.on("all");
        let slashed = args.iter().any(|a| a.contains('/'));
        if slashed && (selects || self.flags.on("all")) {
            return Err(ExitError::error(
                "selectors and the all flag cannot be used when passing resource/name arguments",
            ));
        }
        let mut out = Vec::new();
        for (r, name) in arguments {
            match name {
                Some(_) if selects => {
                    return Err(ExitError::error("name cannot be provided when a selector is specified"));
                }
                Some(name) => {
                    let namespace = if r.namespaced { self.namespace.clone() } else { String::new() };
                    out.push(Selection::One(Info { r, namespace, name, object: Json::Null }));
                }
                None if selects || all => out.push(Selection::All(r)),
                None => return Err(ExitError::error("resource(s) were provided, but no name was specified")),
            }
        }
        Ok(out)
    }

    fn selector(&self) -> Option<&str> {
        self.flags.get("selector").filter(|s| !s.is_empty())
    }

    pub(crate) async fn fetch(&self, mut info: Info) -> Result<Info, ExitError> {
        info.object = self.http.get(&info.path()).await?.map_err(|s| ExitError(1, status_text(&s, "")))?;
        Ok(info)
    }

    /// Lists all objects of a type that match the flags.
    pub(crate) async fn list(&self, r: &Resource) -> Result<Vec<Info>, ExitError> {
        let namespace = (!self.flags.on("all-namespaces")).then_some(self.namespace.as_str());
        let mut query = Vec::new();
        query.extend(self.flags.get("field-selector").map(|f| format!("fieldSelector={}", escape(f))));
        query.extend(self.selector().map(|l| format!("labelSelector={}", escape(l))));
        query.push("limit=500".into());
        self.list_of(r, namespace, &query.join("&")).await
    }

    /// Lists the objects that match `query`, following continue tokens.
    pub(crate) async fn list_of(
        &self,
        r: &Resource,
        namespace: Option<&str>,
        query: &str,
    ) -> Result<Vec<Info>, ExitError> {
        let base = target(r, namespace, None);
        let (mut out, mut more) = (Vec::new(), String::new());
        loop {
            let next = if more.is_empty() { String::new() } else { format!("&continue={}", escape(&more)) };
            let list = self.http.get(&format!("{base}?{query}{next}")).await?;
            let list = list.map_err(|s| ExitError(1, status_text(&s, "")))?;
            for o in list.items_at("items") {
                let mut object = o.clone();
                object.set_at("apiVersion", r.api_version());
                object.set_at("kind", r.kind.as_str());
                out.push(Info {
                    r: r.clone(),
                    namespace: o.str_at("metadata.namespace").to_owned(),
                    name: o.str_at("metadata.name").to_owned(),
                    object,
                });
            }
            more = list.str_at("metadata.continue").to_owned();
            if more.is_empty() {
                return Ok(out);
            }
        }
    }

    /// Fetches the objects selected by arguments and flags, collecting errors separately.
    pub(crate) async fn infos(
        &self,
        args: &[String],
        how: Select,
    ) -> Result<(Vec<Info>, Vec<ExitError>), ExitError> {
        let (mut found, mut errors) = (Vec::new(), Vec::new());
        for w in self.wanted(args, how).await? {
            match w {
                Selection::One(i) => match self.fetch(i).await {
                    Ok(i) => found.push(i),
                    Err(e) => errors.push(e),
                },
                Selection::All(r) => match self.list(&r).await {
                    Ok(l) => found.extend(l),
                    Err(e) => errors.push(e),
                },
            }
        }
        Ok((found, errors))
    }
}
