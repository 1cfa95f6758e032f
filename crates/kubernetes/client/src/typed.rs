//! The verbs of client-go's typed and metadata clients. Objects travel as protobuf, and patches as JSON.

use crate::resource::Resource;
use crate::rest::{Body, Client, Pending, RequestError};
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::types::ApiKind;
use apimachinery::types::metav1::{DeleteOptions, PartialObjectMetadata, PartialObjectMetadataList};

/// Requests only an object's metadata, which a custom resource also has as protobuf.
pub(crate) const ACCEPT_METADATA: &str = "application/vnd.kubernetes.protobuf;as=PartialObjectMetadata;\
    g=meta.k8s.io;v=v1,application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json";
pub(crate) const ACCEPT_METADATA_LIST: &str = "application/vnd.kubernetes.protobuf;as=PartialObjectMetadataList;\
    g=meta.k8s.io;v=v1,application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";

impl Client {
    /// Gets an object.
    pub fn get<T: ApiKind>(&self, namespace: &str, name: &str) -> Pending<T> {
        self.send("GET", &Resource::of::<T>().path(namespace, name, ""), None)
    }

    /// Lists a namespace, or all namespaces if `namespace` is empty.
    pub async fn list<T: ApiKind>(&self, namespace: &str) -> Result<Vec<T>, RequestError> {
        let list: Struct = self.send("GET", &Resource::of::<T>().collection(namespace), None).await?;
        Ok(items(&list).filter_map(|item| item.downcast().cloned()).collect())
    }

    /// Creates an object.
    pub fn create<T: ApiKind>(&self, namespace: &str, object: &T) -> Pending<T> {
        self.send("POST", &Resource::of::<T>().collection(namespace), Some(Body::protobuf(object)))
    }

    /// Replaces the object that `object`'s metadata names.
    pub fn update<T: ApiKind>(&self, object: &T) -> Pending<T> {
        self.update_subresource(object, "")
    }

    /// Replaces an object's status.
    pub fn update_status<T: ApiKind>(&self, object: &T) -> Pending<T> {
        self.update_subresource(object, "status")
    }

    /// Replaces a subresource that has the object's own kind.
    pub fn update_subresource<T: ApiKind>(&self, object: &T, subresource: &str) -> Pending<T> {
        let path = Resource::of::<T>().path(object.namespace(), object.name(), subresource);
        self.send("PUT", &path, Some(Body::protobuf(object)))
    }

    /// Applies a JSON merge patch to the object that `object`'s metadata names.
    pub fn merge<T: ApiKind>(&self, object: &T, patch: &Json) -> Pending<T> {
        let path = Resource::of::<T>().path(object.namespace(), object.name(), "");
        self.send("PATCH", &path, Some(Body::merge_patch(patch)))
    }

    /// Applies a strategic merge patch to the object that `object`'s metadata names, or to its subresource.
    pub fn patch<T: ApiKind>(&self, object: &T, subresource: &str, patch: &Json) -> Pending<T> {
        let path = Resource::of::<T>().path(object.namespace(), object.name(), subresource);
        self.send("PATCH", &path, Some(Body::strategic_merge_patch(patch)))
    }

    /// Deletes the object that `object`'s metadata names. The response is that object or a Status.
    pub fn delete<T: ApiKind>(&self, object: &T, options: &DeleteOptions) -> Pending<Struct> {
        let resource = Resource::of::<T>();
        let path = resource.path(object.namespace(), object.name(), "");
        self.send("DELETE", &path, Some(Body::delete_options(&resource, options)))
    }

    /// Returns a client for the objects of any resource in `namespace`, which may be empty.
    pub fn metadata<'a>(&'a self, resource: &'a Resource, namespace: &'a str) -> MetadataClient<'a> {
        MetadataClient { api: self, resource, namespace }
    }
}

/// Returns the items of a list of any kind, with the `apiVersion` and `kind` that a list leaves out.
pub(crate) fn items(list: &Struct) -> impl Iterator<Item = Struct> {
    let mut gvk = list.gvk();
    gvk.kind.truncate(gvk.kind.len().saturating_sub("List".len()));
    list.structs_at("items").cloned().map(move |mut item| {
        item.set_gvk(&gvk);
        item
    })
}

/// Reads only metadata, and so works for custom resources too (`k8s.io/client-go/metadata`).
pub struct MetadataClient<'a> {
    api: &'a Client,
    resource: &'a Resource,
    namespace: &'a str,
}

impl MetadataClient<'_> {
    /// Gets an object's metadata.
    pub fn get(&self, name: &str) -> Pending<PartialObjectMetadata> {
        self.api.send_accepting("GET", &self.resource.path(self.namespace, name, ""), None, ACCEPT_METADATA)
    }

    /// Lists the metadata of all objects.
    pub fn list(&self) -> Pending<PartialObjectMetadataList> {
        self.api.send_accepting("GET", &self.resource.collection(self.namespace), None, ACCEPT_METADATA_LIST)
    }

    /// Lists the metadata of at most one object, which is a cheap way to get the current resourceVersion.
    pub fn list_first(&self) -> Pending<PartialObjectMetadataList> {
        let target = format!("{}?limit=1", self.resource.collection(self.namespace));
        self.api.send_accepting("GET", &target, None, ACCEPT_METADATA_LIST)
    }

    /// Applies a patch.
    pub fn patch(&self, name: &str, patch: Body) -> Pending<PartialObjectMetadata> {
        let path = self.resource.path(self.namespace, name, "");
        self.api.send_accepting("PATCH", &path, Some(patch), ACCEPT_METADATA)
    }

    /// Deletes an object.
    pub async fn delete(&self, name: &str, options: &DeleteOptions) -> Result<(), RequestError> {
        self.send_delete(self.resource.path(self.namespace, name, ""), options).await
    }

    /// Deletes all objects.
    pub async fn delete_collection(&self, options: &DeleteOptions) -> Result<(), RequestError> {
        self.send_delete(self.resource.collection(self.namespace), options).await
    }

    /// Sends the options as JSON, because a custom resource accepts no protobuf.
    async fn send_delete(&self, path: String, options: &DeleteOptions) -> Result<(), RequestError> {
        let accept = "application/vnd.kubernetes.protobuf,application/json";
        self.api.exchange("DELETE", &path, Some(Body::json(options)), accept).await.map(drop)
    }
}
