//! The in-memory form of an API object (upstream's `runtime.Object`).

use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::time::Time;
use apimachinery::types::metav1::{ManagedFieldsEntry, ObjectMeta};
use apimachinery::types::{ApiKind, ApiType};
use collect::CollectTree;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// An object of any kind. The accessors of its metadata are those of `metav1.Object`: an empty or zero value clears a
/// field.
#[derive(Clone, Debug, PartialEq)]
pub enum Object {
    /// A built-in kind.
    Typed(Struct),
    /// A custom resource.
    Custom(Json),
}

impl<T: ApiKind> From<T> for Object {
    fn from(object: T) -> Object {
        Object::Typed(object.into())
    }
}

impl Object {
    /// Returns the object as a `T`, or `None` if it has another kind.
    pub fn downcast<T: ApiType>(&self) -> Option<&T> {
        self.typed()?.downcast()
    }

    /// Returns the object as a mutable `T`, or `None` if it has another kind.
    pub fn downcast_mut<T: ApiType>(&mut self) -> Option<&mut T> {
        self.typed_mut()?.downcast_mut()
    }

    /// Returns the group, version and kind.
    pub fn gvk(&self) -> Gvk {
        match self {
            Object::Typed(s) => s.gvk(),
            Object::Custom(j) => Gvk::of_json(j),
        }
    }

    /// Returns `metadata`. That of a custom resource is decoded, so the getters of single fields are faster.
    pub fn metadata(&self) -> Cow<'_, ObjectMeta> {
        match self {
            Object::Typed(s) => Cow::Borrowed(s.metadata()),
            Object::Custom(j) => Cow::Owned(
                j.get("metadata").and_then(|meta| ObjectMeta::from_json(meta).ok()).unwrap_or_default(),
            ),
        }
    }

    /// Returns a field of a custom resource's metadata.
    fn custom_field(&self, key: &str) -> Option<&Json> {
        let Object::Custom(json) = self else { return None };
        json.get("metadata")?.get(key)
    }

    fn read_str(&self, get: fn(&ObjectMeta) -> &str, key: &str) -> &str {
        match self {
            Object::Typed(s) => get(s.metadata()),
            Object::Custom(_) => self.custom_field(key).and_then(Json::as_str).unwrap_or(""),
        }
    }

    fn read_time(&self, get: fn(&ObjectMeta) -> Option<Time>, key: &str) -> Option<Time> {
        match self {
            Object::Typed(s) => get(s.metadata()),
            Object::Custom(_) => {
                Time::parse(self.custom_field(key)?.as_str()?).ok().filter(|time| !time.is_zero())
            }
        }
    }

    /// Calls `set` on the metadata of a built-in kind. In that of a custom resource, it sets or removes `key`.
    fn write(&mut self, set: &dyn Fn(&mut ObjectMeta), key: &str, value: &dyn Fn() -> Option<Json>) {
        match self {
            Object::Typed(s) => s.object_meta_mut().into_iter().for_each(set),
            Object::Custom(json) => set_or_remove(json, &format!("metadata.{key}"), value()),
        }
    }

    fn write_str(
        &mut self,
        get: fn(&ObjectMeta) -> &str,
        set: fn(&mut ObjectMeta, &str),
        key: &str,
        value: &str,
    ) {
        // Clearing an unset field must not copy a shared object.
        if self.typed().is_none_or(|s| get(s.metadata()) != value) {
            self.write(&|meta| set(meta, value), key, &|| (!value.is_empty()).then(|| value.into()));
        }
    }

    /// Returns `metadata.name`.
    pub fn name(&self) -> &str {
        self.read_str(ObjectMeta::name, "name")
    }

    /// Sets `metadata.name`.
    pub fn set_name(&mut self, value: &str) {
        self.write_str(ObjectMeta::name, |meta, value| meta.set_name(value), "name", value);
    }

    /// Returns `metadata.generateName`.
    pub fn generate_name(&self) -> &str {
        self.read_str(ObjectMeta::generate_name, "generateName")
    }

    /// Returns `metadata.namespace`.
    pub fn namespace(&self) -> &str {
        self.read_str(ObjectMeta::namespace, "namespace")
    }

    /// Sets `metadata.namespace`.
    pub fn set_namespace(&mut self, value: &str) {
        self.write_str(ObjectMeta::namespace, |meta, value| meta.set_namespace(value), "namespace", value);
    }

    /// Returns `metadata.uid`.
    pub fn uid(&self) -> &str {
        self.read_str(ObjectMeta::uid, "uid")
    }

    /// Sets `metadata.uid`.
    pub fn set_uid(&mut self, value: &str) {
        self.write_str(ObjectMeta::uid, |meta, value| meta.set_uid(value), "uid", value);
    }

    /// Clears `metadata.selfLink`.
    pub fn clear_self_link(&mut self) {
        self.write_str(ObjectMeta::self_link, |meta, value| meta.set_self_link(value), "selfLink", "");
    }

    /// Returns `metadata.resourceVersion`, which in a request may be any text.
    pub fn resource_version_text(&self) -> &str {
        self.read_str(ObjectMeta::resource_version, "resourceVersion")
    }

    /// Sets `metadata.resourceVersion`.
    pub fn set_resource_version_text(&mut self, value: &str) {
        self.write_str(
            ObjectMeta::resource_version,
            |meta, value| meta.set_resource_version(value),
            "resourceVersion",
            value,
        );
    }

    /// Returns `metadata.resourceVersion` as a number, or 0.
    pub fn resource_version(&self) -> u64 {
        self.resource_version_text().parse().unwrap_or(0)
    }

    /// Sets `metadata.resourceVersion`; 0 clears it.
    pub fn set_resource_version(&mut self, rv: i64) {
        self.set_resource_version_text(&if rv > 0 { rv.to_string() } else { String::new() });
    }

    /// Returns `metadata.generation`, or 0.
    pub fn generation(&self) -> i64 {
        match self {
            Object::Typed(s) => s.metadata().generation(),
            Object::Custom(_) => self.custom_field("generation").and_then(Json::as_int).unwrap_or(0),
        }
    }

    /// Sets `metadata.generation`.
    pub fn set_generation(&mut self, value: i64) {
        self.write(&|meta| meta.set_generation(value), "generation", &|| {
            (value != 0).then_some(Json::Int(value))
        });
    }

    /// Returns `metadata.creationTimestamp`.
    pub fn creation_timestamp(&self) -> Option<Time> {
        self.read_time(ObjectMeta::creation_timestamp, "creationTimestamp")
    }

    /// Sets `metadata.creationTimestamp`.
    pub fn set_creation_timestamp(&mut self, time: Option<Time>) {
        self.write(&|meta| meta.set_creation_timestamp(time), "creationTimestamp", &|| {
            Some(time?.to_rfc3339().into())
        });
    }

    /// Returns `metadata.deletionTimestamp`.
    pub fn deletion_timestamp(&self) -> Option<Time> {
        self.read_time(ObjectMeta::deletion_timestamp, "deletionTimestamp")
    }

    /// Sets `metadata.deletionTimestamp`.
    pub fn set_deletion_timestamp(&mut self, time: Option<Time>) {
        self.write(&|meta| meta.set_deletion_timestamp(time), "deletionTimestamp", &|| {
            Some(time?.to_rfc3339().into())
        });
    }

    /// Returns `metadata.deletionGracePeriodSeconds`.
    pub fn deletion_grace(&self) -> Option<i64> {
        match self {
            Object::Typed(s) => s.metadata().deletion_grace_period_seconds(),
            Object::Custom(_) => self.custom_field("deletionGracePeriodSeconds")?.as_int(),
        }
    }

    /// Sets `metadata.deletionGracePeriodSeconds`.
    pub fn set_deletion_grace(&mut self, seconds: Option<i64>) {
        let json = || seconds.map(Json::Int);
        self.write(
            &|meta| meta.set_deletion_grace_period_seconds(seconds),
            "deletionGracePeriodSeconds",
            &json,
        );
    }

    /// Returns `metadata.finalizers`.
    pub fn finalizers(&self) -> Vec<String> {
        match self.custom_field("finalizers") {
            Some(Json::Arr(list)) => list.iter().filter_map(Json::as_str).map(str::to_owned).collect(),
            _ => self.typed().map(|s| s.metadata().finalizers().to_vec()).unwrap_or_default(),
        }
    }

    /// Sets `metadata.finalizers`.
    pub fn set_finalizers(&mut self, list: Vec<String>) {
        let json = || (!list.is_empty()).then(|| list.iter().cloned().map(Json::Str).collect());
        self.write(&|meta| meta.set_finalizers(&list), "finalizers", &json);
    }

    /// Iterates over `metadata.labels`.
    pub(crate) fn iter_labels(&self) -> impl Iterator<Item = (&str, &str)> {
        let typed = self.typed().into_iter().flat_map(|s| s.metadata().labels());
        let custom = self.custom_field("labels").and_then(Json::as_obj).into_iter().flatten();
        typed.chain(custom.filter_map(|(key, value)| Some((key.as_str(), value.as_str()?))))
    }

    /// Returns a copy of `metadata.labels`.
    pub fn labels(&self) -> BTreeMap<String, String> {
        self.iter_labels().map(|(key, value)| (key.to_owned(), value.to_owned())).collect_tree()
    }

    /// Sets `metadata.managedFields`.
    pub fn set_managed_fields(&mut self, entries: &[ManagedFieldsEntry]) {
        let json =
            || (!entries.is_empty()).then(|| entries.iter().map(ManagedFieldsEntry::to_json).collect());
        self.write(&|meta| meta.set_managed_fields(entries), "managedFields", &json);
    }

    /// Replaces `metadata.managedFields` with that of an object of the same kind.
    pub fn copy_managed_fields(&mut self, from: &Object) {
        let json = || from.custom_field("managedFields").cloned();
        self.write(&|meta| meta.set_managed_fields(from.metadata().managed_fields()), "managedFields", &json);
    }

    /// Replaces `status` with that of an object of the same kind.
    pub fn copy_status(&mut self, from: &Object) {
        match (self, from) {
            (Object::Typed(to), Object::Typed(from)) => match from.get("status") {
                Some(status) => _ = to.set("status", status.clone()),
                None => _ = to.remove("status"),
            },
            (Object::Custom(to), Object::Custom(from)) => {
                set_or_remove(to, "status", from.get("status").cloned())
            }
            _ => {}
        }
    }

    /// Converts to JSON, including `apiVersion` and `kind`.
    pub fn to_json(&self) -> Json {
        match self {
            Object::Typed(s) => apimachinery::codec::json::encode(s),
            Object::Custom(j) => j.clone(),
        }
    }

    /// Serializes to JSON, in Go's field order for built-in kinds and with sorted keys otherwise.
    pub fn to_text(&self) -> Vec<u8> {
        match self {
            Object::Typed(s) => apimachinery::codec::json::to_text(s),
            Object::Custom(j) => j.to_vec(),
        }
    }

    /// Returns the struct of a built-in kind.
    pub fn typed(&self) -> Option<&Struct> {
        match self {
            Object::Typed(s) => Some(s),
            Object::Custom(_) => None,
        }
    }

    /// Returns the struct of a built-in kind for modification.
    pub fn typed_mut(&mut self) -> Option<&mut Struct> {
        match self {
            Object::Typed(s) => Some(s),
            Object::Custom(_) => None,
        }
    }
}

fn set_or_remove(json: &mut Json, path: &str, value: Option<Json>) {
    match value {
        Some(value) => _ = json.set_at(path, value),
        None => _ = json.remove_at(path),
    }
}
