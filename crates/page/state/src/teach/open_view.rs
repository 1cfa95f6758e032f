//! What is on screen, as the `stage` of a recorded step.

use protocol::ViewKind;
use serde::Serialize;

/// A view and what is selected in it, in the shape that it has in an exercise file.
///
/// It has no revision, because the same commands get other revisions at another pace.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct OpenView {
    /// The view.
    #[serde(serialize_with = "id")]
    pub view: ViewKind,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) tab: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) key: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) cache: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) phase: Option<&'static str>,
}

fn id<S: serde::Serializer>(view: &ViewKind, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(view.id())
}

impl OpenView {
    /// Returns it for a step that runs something. The selected phase was that of the request before.
    pub(super) fn before_action(&self) -> OpenView {
        OpenView { phase: None, ..self.clone() }
    }
}
