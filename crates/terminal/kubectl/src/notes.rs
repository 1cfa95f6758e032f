//! Records what only kubectl knows about its run, for the explanation of the command.

use crate::Call;
use crate::errors::KubectlError;
use crate::resource::files::is_url;
use apimachinery::catalog::Resource;
use apimachinery::json::Json;
use trace::{FileLine, InputFault, Note, ObjectRef, ObjectResult};

/// The number of characters of an error that a note keeps.
const MAX_MESSAGE: usize = 2000;

/// Returns the start of an error, which can quote a whole object.
pub(crate) fn excerpt(message: &str) -> String {
    message.trim_end().chars().take(MAX_MESSAGE).collect()
}

pub(crate) fn object_ref(resource: &Resource, namespace: &str, name: &str) -> ObjectRef {
    ObjectRef {
        group: resource.group.clone(),
        resource: resource.resource.clone(),
        kind: resource.kind.clone(),
        namespace: if resource.namespaced { namespace } else { "" }.to_owned(),
        name: name.to_owned(),
    }
}

impl Call {
    pub(crate) fn add_note(&self, note: Note) {
        self.cmd.sim().note(note);
    }

    /// Records that an upstream feature is not modelled, and returns the error.
    pub(crate) fn not_modelled(&self, feature: impl Into<String>) -> KubectlError {
        KubectlError::Raw(self.cmd.sim().not_modelled(feature))
    }

    /// Records what has become of an object.
    pub(crate) fn note_result(&self, resource: &Resource, object: &Json, result: ObjectResult) {
        let namespace = Some(object.str_at("metadata.namespace")).filter(|own| !own.is_empty());
        let object =
            object_ref(resource, namespace.unwrap_or(&self.namespace), object.str_at("metadata.name"));
        self.add_note(Note::Result(object, result));
    }

    /// Records that a document cannot be used, and returns the error. `object` is null if it was not parsed.
    pub(crate) fn note_invalid(&self, object: &Json, at: FileLine, error: KubectlError) -> KubectlError {
        let fault = if object.is_null() { InputFault::Syntax } else { InputFault::Object };
        let name = format!("{} {}", object.str_at("kind"), object.str_at("metadata.name")).trim().to_owned();
        self.add_note(Note::InvalidInput { fault, message: excerpt(&error.message()), name, at });
        error
    }

    /// Describes a line, counted from 1, of what `-f` names.
    pub(crate) fn file_line(&self, file: &str, line: u32) -> FileLine {
        FileLine { path: (file != "-" && !is_url(file)).then(|| self.cmd.path(file)), line }
    }
}
