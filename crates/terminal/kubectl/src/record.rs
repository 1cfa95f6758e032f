//! The deprecated `--record` flag, which stores the command line in the change-cause annotation.

use crate::Call;
use crate::errors::KubectlError;
use crate::resource::builder::Info;
use apimachinery::json::Json;

const CAUSE: &str = "kubernetes.io/change-cause";

/// pflag's deprecation warning.
pub(crate) const DEPRECATED: &str =
    "Flag --record has been deprecated, --record will be removed in the future\n";

impl Call {
    /// Annotates the object if `--record` is set, and reports whether it did.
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

    /// Annotates an already updated object with a separate patch.
    pub(crate) async fn record_by_patch(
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
