//! `--record`: the command line as an annotation of what it changes, which `rollout history` shows. Deprecated, and in many a
//! tutorial.

use crate::Call;
use crate::errors::KubectlError;
use crate::resource::builder::Info;
use apimachinery::json::Json;

const CAUSE: &str = "kubernetes.io/change-cause";

/// What pflag says when the flag is used.
pub(crate) const DEPRECATED: &str =
    "Flag --record has been deprecated, --record will be removed in the future\n";

impl Call {
    /// Notes the command line in an object, if that was asked for. Whether it was.
    pub(crate) fn record(&self, object: &mut Json) -> bool {
        if !self.flags.on("record") {
            return false;
        }
        let mut text = self.command.path();
        self.flags.args.iter().for_each(|a| text += &format!(" {a}"));
        self.flags.given().for_each(|(name, value)| text += &format!(" --{name}={value}"));
        if object.at("metadata.annotations").is_none_or(Json::is_null) {
            object.set_at("metadata.annotations", Json::obj());
        }
        if let Some(a) = object.at_mut("metadata.annotations").and_then(Json::as_obj_mut) {
            a.insert(CAUSE.to_owned(), text.into());
        }
        true
    }

    /// The same for an object that the server has changed already: a patch of its own.
    pub(crate) async fn record_there(
        &self,
        info: &Info,
        manager: &str,
        new: Json,
    ) -> Result<Json, KubectlError> {
        let mut patch = Json::obj();
        if !self.record(&mut patch) {
            return Ok(new);
        }
        let to = info.target(&self.write_query(manager, "", crate::options::DryRun::None));
        self.http.put("PATCH", &to, "application/merge-patch+json", &patch, "", info).await
    }
}
