//! Matches requests against the rules and selectors of admission policies and webhooks.

use super::Attributes;
use crate::authorization::rbac::includes;
use crate::lister::Lister;
use apimachinery::selector::labels::Selector;
use apimachinery::types::List;
use apimachinery::types::admissionregistrationv1::{
    MatchResources, NamedRuleWithOperations, ValidatingWebhook,
};
use apimachinery::types::metav1::LabelSelector;
use cel::Value;
use collect::CollectTree;
use sim::Ctx;
use std::rc::Rc;
use storage::Object;

/// A request as policies and webhooks see it.
pub(super) struct AdmissionRequest<'a> {
    pub a: &'a Attributes,
    pub obj: Option<&'a Object>,
    pub old: Option<&'a Object>,
    pub namespace: Option<Rc<Object>>,
}

fn selects(selector: Option<&LabelSelector>, obj: &Object) -> bool {
    selector.is_none() || Selector::from_label_selector(selector).is_ok_and(|s| s.matches(&obj.labels()))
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

    /// Returns whether the constraints of a policy or binding match. Without rules, any resource does.
    pub fn matches(&self, constraints: &MatchResources) -> bool {
        let matches = |r: &NamedRuleWithOperations| {
            self.rule([r.api_groups(), r.operations(), r.resources()], r.scope())
                && (r.resource_names().is_empty() || r.resource_names().contains(&self.a.name))
        };
        (constraints.resource_rules().is_empty() || constraints.resource_rules().iter().any(matches))
            && !constraints.exclude_resource_rules().iter().any(matches)
            && self.selected(constraints.object_selector(), constraints.namespace_selector())
    }

    /// Returns whether a rule and the selectors of a webhook match.
    pub fn matches_webhook(&self, hook: &ValidatingWebhook) -> bool {
        hook.rules().iter().any(|r| self.rule([r.api_groups(), r.operations(), r.resources()], r.scope()))
            && self.selected(hook.object_selector(), hook.namespace_selector())
    }

    fn selected(&self, objects: Option<&LabelSelector>, namespaces: Option<&LabelSelector>) -> bool {
        let itself = self.obj.or(self.old).filter(|_| self.a.core("namespaces"));
        [self.obj, self.old].into_iter().flatten().any(|obj| selects(objects, obj))
            && self.namespace.as_deref().or(itself).is_none_or(|namespace| selects(namespaces, namespace))
    }

    fn rule(&self, [groups, operations, resources]: [List<'_, String>; 3], scope: Option<&str>) -> bool {
        let (name, sub) = (self.a.resource.as_str(), self.a.subresource.as_str());
        let resource = |r: &str| match r.split_once('/') {
            None => sub.is_empty() && (r == "*" || r == name),
            Some((n, s)) => (n == "*" || n == name) && (s == "*" || s == sub),
        };
        includes(groups, &self.a.group)
            && includes(operations, self.a.verb.name())
            && resources.iter().any(resource)
            && match scope {
                Some("Namespaced") => !self.a.namespace.is_empty(),
                Some("Cluster") => self.a.namespace.is_empty(),
                _ => true,
            }
    }

    /// Builds the CEL variable `request`, which has no empty name, namespace or subresource (`CreateAdmissionRequest`).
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

        let fields = [
            ("kind", map(kind)),
            ("requestKind", map(kind)),
            ("resource", map(resource)),
            ("requestResource", map(resource)),
            ("operation", a.verb.name().into()),
            ("userInfo", user),
            ("dryRun", Value::Bool(a.dry_run)),
        ];
        let names = [
            ("name", &a.name),
            // A Namespace counts as being in itself.
            ("namespace", if a.core("namespaces") { &a.name } else { &a.namespace }),
            ("subResource", &a.subresource),
            ("requestSubResource", &a.subresource),
        ];
        let names = names
            .into_iter()
            .filter(|(_, text)| !text.is_empty())
            .map(|(key, text)| (key, Value::from(text.as_str())));
        Value::Map(Rc::new(
            fields.into_iter().chain(names).map(|(key, value)| (key.into(), value)).collect_tree(),
        ))
    }
}
