//! Lists the served resources through aggregated discovery (`ServerPreferredResources`).

use crate::resource::Resource;
use crate::rest::{Client, RequestError};
use apimachinery::types::OrZero;
use apimachinery::types::apidiscoveryv2::APIGroupDiscoveryList;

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
            let response: APIGroupDiscoveryList = self.send_accepting("GET", root, None, AGGREGATED).await?;
            for group in response.items() {
                let name = group.name();
                for version in group.versions() {
                    for r in version.resources() {
                        let resource = Resource {
                            group: name.to_owned(),
                            version: version.version().to_owned(),
                            plural: r.resource().to_owned(),
                            kind: r.response_kind().or_zero().kind().to_owned(),
                            namespaced: r.scope() == "Namespaced",
                        };
                        let same = |d: &ApiResource| {
                            d.resource.group == resource.group && d.resource.plural == resource.plural
                        };
                        if !found.iter().any(same) {
                            found.push(ApiResource { resource, verbs: r.verbs().to_vec() });
                        }
                    }
                }
            }
        }
        Ok(found)
    }
}
