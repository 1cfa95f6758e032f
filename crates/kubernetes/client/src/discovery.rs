//! Which resources a server has (`discovery.ServerPreferredResources`): two requests for aggregated discovery.

use crate::resource::Resource;
use crate::rest::{Api, Fault};

const AGGREGATED: &str = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

/// A resource that the server has, in its preferred version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Discovered {
    /// Its names.
    pub resource: Resource,
    /// What can be done with it, as `deletecollection`.
    pub verbs: Vec<String>,
}

impl Discovered {
    /// Whether the server does all of that with it.
    pub fn can(&self, verbs: &[&str]) -> bool {
        verbs.iter().all(|v| self.verbs.iter().any(|has| has == v))
    }
}

impl Api {
    /// All resources, in the order of the server's groups.
    ///
    /// # Errors
    /// As [`Api::send`].
    pub async fn discover(&self) -> Result<Vec<Discovered>, Fault> {
        let mut found: Vec<Discovered> = Vec::new();
        for root in ["/api", "/apis"] {
            let answer = self.get_as(root, AGGREGATED).await?;
            for group in answer.items_at("items") {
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
                        let same = |d: &Discovered| {
                            d.resource.group == resource.group && d.resource.plural == resource.plural
                        };
                        if !found.iter().any(same) {
                            let verbs = r.items_at("verbs").iter().filter_map(|v| v.as_str());
                            found.push(Discovered { resource, verbs: verbs.map(str::to_owned).collect() });
                        }
                    }
                }
            }
        }
        Ok(found)
    }
}
