//! Lists the served resources through aggregated discovery (`ServerPreferredResources`).

use crate::resource::Resource;
use crate::rest::{Client, RequestError};

const AGGREGATED: &str = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

/// A served resource in its preferred version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiResource {
    /// The resource's names and scope.
    pub resource: Resource,
    /// Supported verbs, such as `deletecollection`.
    pub verbs: Vec<String>,
}

impl ApiResource {
    /// Returns whether the resource supports all of `verbs`.
    pub fn supports(&self, verbs: &[&str]) -> bool {
        verbs.iter().all(|v| self.verbs.iter().any(|has| has == v))
    }
}

impl Client {
    /// Returns all resources in discovery order.
    pub async fn discover(&self) -> Result<Vec<ApiResource>, RequestError> {
        let mut found: Vec<ApiResource> = Vec::new();
        for root in ["/api", "/apis"] {
            let response = self.get_as(root, AGGREGATED).await?;
            for group in response.items_at("items") {
                let name = group.str_at("metadata.name");
                for version in group.items_at("versions") {
                    for r in version.items_at("resources") {
                        let resource = Resource {
                            group: name.to_owned(),
                            version: version.str_at("version").to_owned(),
                            plural: r.str_at("resource").to_owned(),
                            kind: r.str_at("responseKind.kind").to_owned(),
                            namespaced: r.str_at("scope") == "Namespaced",
                        };
                        let same = |d: &ApiResource| {
                            d.resource.group == resource.group && d.resource.plural == resource.plural
                        };
                        if !found.iter().any(same) {
                            let verbs = r.items_at("verbs").iter().filter_map(|v| v.as_str());
                            found.push(ApiResource { resource, verbs: verbs.map(str::to_owned).collect() });
                        }
                    }
                }
            }
        }
        Ok(found)
    }
}
