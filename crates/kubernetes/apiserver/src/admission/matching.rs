//! Matches requests against the rules and selectors of admission policies and webhooks.

use super::Attributes;
use crate::lister::Lister;
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use cel::Value;
use sim::Ctx;
use std::collections::BTreeMap;
use std::rc::Rc;
use storage::Object;

/// A request as policies and webhooks see it.
pub(super) struct AdmissionRequest<'a> {
    pub a: &'a Attributes,
    pub obj: Option<&'a Object>,
    pub old: Option<&'a Object>,
    pub namespace: Option<Rc<Object>>,
}

fn selects(selector: Option<&Json>, labels: &BTreeMap<String, String>) -> bool {
    selector.is_none_or(|s| Selector::from_json(Some(s)).is_ok_and(|s| s.matches(labels)))
}

impl<'a> AdmissionRequest<'a> {
    /// Builds the request, looking up its Namespace.
    pub async fn new(
        lister: &dyn Lister,
        ctx: Option<Ctx>,
        a: &'a Attributes,
        obj: Option<&'a Object>,
        old: Option<&'a Object>,
    ) -> AdmissionRequest<'a> {
        let namespace = match a.namespace.as_str() {
            "" => None,
            name => lister.find(ctx, "", "namespaces", "", name).await,
        };
        AdmissionRequest { a, obj, old, namespace }
    }

    /// Returns whether one of `rules` matches and `constraints` select the request.
    pub fn matches(&self, constraints: &Json, rules: &[Json]) -> bool {
        rules.iter().any(|r| self.rule(r)) && self.selected(constraints)
    }

    /// Returns whether the object and namespace selectors match and no exclusion rule does.
    pub fn selected(&self, constraints: &Json) -> bool {
        if constraints.items_at("excludeResourceRules").iter().any(|r| self.rule(r)) {
            return false;
        }
        let namespace_labels = match (&self.namespace, self.a.core("namespaces")) {
            (Some(n), _) => Some(n.labels()),
            (None, true) => self.obj.or(self.old).map(Object::labels),
            _ => None,
        };
        let object_matches = [self.obj, self.old]
            .into_iter()
            .flatten()
            .any(|o| selects(constraints.get("objectSelector"), &o.labels()));
        object_matches
            && namespace_labels.is_none_or(|labels| selects(constraints.get("namespaceSelector"), &labels))
    }

    fn rule(&self, rule: &Json) -> bool {
        let has = |list: &str, value: &str| {
            rule.items_at(list).iter().filter_map(Json::as_str).any(|v| v == "*" || v == value)
        };

        let (name, sub) = (self.a.resource.as_str(), self.a.subresource.as_str());
        let resource = |r: &str| match r.split_once('/') {
            None => sub.is_empty() && (r == "*" || r == name),
            Some((n, s)) => (n == "*" || n == name) && (s == "*" || s == sub),
        };
        let names = rule.items_at("resourceNames");
        has("apiGroups", &self.a.group)
            && has("operations", self.a.verb.name())
            && rule.items_at("resources").iter().filter_map(Json::as_str).any(resource)
            && (names.is_empty() || names.iter().any(|n| n.as_str() == Some(&self.a.name)))
            && match rule.str_at("scope") {
                "Namespaced" => !self.a.namespace.is_empty(),
                "Cluster" => self.a.namespace.is_empty(),
                _ => true,
            }
    }

    /// Builds the CEL variable `request`.
    pub fn request(&self) -> Value {
        let a = self.a;
        let gvk = self.obj.or(self.old).map(Object::gvk).unwrap_or_default();
        let kind = [("group", &gvk.group), ("version", &gvk.version), ("kind", &gvk.kind)];
        let resource = [("group", &a.group), ("version", &gvk.version), ("resource", &a.resource)];
        let map =
            |constraints: [(&str, &String); 3]| Value::map(constraints.map(|(k, v)| (k, v.as_str().into())));
        let user = Value::map([
            ("username", a.user.name.as_str().into()),
            ("uid", a.user.uid.as_str().into()),
            ("groups", Value::list(a.user.groups.iter().map(|g| g.as_str().into()))),
        ]);

        Value::map([
            ("kind", map(kind)),
            ("resource", map(resource)),
            ("subResource", a.subresource.as_str().into()),
            ("name", a.name.as_str().into()),
            ("namespace", a.namespace.as_str().into()),
            ("operation", a.verb.name().into()),
            ("userInfo", user),
            ("dryRun", Value::Bool(a.dry_run)),
        ])
    }
}
