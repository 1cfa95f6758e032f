//! Matches objects against label and field selectors, and defines each resource's selectable fields.

use crate::object::Object;
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use apimachinery::selector::{fields, labels};
use apimachinery::types::corev1::Event;
use gocompat::strconv::quote;
use std::borrow::Cow;

/// The selectors of a list or watch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SelectionPredicate {
    /// The label selector.
    pub labels: labels::Selector,
    /// The field selector.
    pub fields: fields::Selector,
}

/// The labels and selectable fields of an object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attributes {
    pub labels: Vec<(Box<str>, Box<str>)>,
    /// The non-empty fields other than name and namespace.
    pub fields: Vec<(Cow<'static, str>, Box<str>)>,
    pub name: Box<str>,
    pub namespace: Box<str>,
}

impl Attributes {
    /// Extracts the attributes of an object (upstream's `GetAttrs`).
    pub fn of(obj: &Object, group: &str, resource: &str) -> Attributes {
        let mut fields = Vec::new();
        for (name, path) in selectable(group, resource) {
            let value = match *path {
                "" => continue,
                p => text(obj, p),
            };
            if !value.is_empty() {
                fields.push(((*name).into(), value.into_boxed_str()));
            }
        }
        if let Some(event) = obj.downcast::<Event>() {
            let source = match event.source().component() {
                "" => event.reporting_component(),
                c => c,
            };
            if !source.is_empty() {
                fields.push(("source".into(), source.into()));
            }
        }
        if let Object::Custom(Json::Obj(members)) = obj {
            // A CustomResourceDefinition can make any scalar field selectable.
            let content =
                members.iter().filter(|(k, _)| !["apiVersion", "kind", "metadata"].contains(&k.as_str()));
            content.for_each(|(k, v)| scalars(k, v, &mut fields));
        }
        fields.shrink_to_fit();
        Attributes {
            labels: obj.iter_labels().map(|(k, v)| (k.into(), v.into())).collect(),
            fields,
            name: obj.name().into(),
            namespace: obj.namespace().into(),
        }
    }

    fn label(&self, name: &str) -> Option<&str> {
        self.labels.iter().find(|(l, _)| **l == *name).map(|(_, v)| &**v)
    }

    /// Returns the value of a selectable field; empty if it is unset.
    pub(crate) fn field(&self, name: &str) -> &str {
        match name {
            "metadata.name" => &self.name,
            "metadata.namespace" => &self.namespace,
            n => self.fields.iter().find(|(f, _)| *f == n).map_or("", |(_, v)| v),
        }
    }
}

/// Collects the scalars under `v` with their paths, except those in lists.
fn scalars(path: &str, v: &Json, out: &mut Vec<(Cow<'static, str>, Box<str>)>) {
    match v {
        Json::Str(s) => out.push((path.to_owned().into(), s.as_str().into())),
        Json::Int(_) | Json::Bool(_) => out.push((path.to_owned().into(), v.to_text().into())),
        Json::Obj(m) => m.iter().for_each(|(k, v)| scalars(&format!("{path}.{k}"), v, out)),
        _ => {}
    }
}

/// Formats a scalar field for comparison with a selector.
fn text(obj: &Object, path: &str) -> String {
    let found = match obj {
        Object::Typed(s) => match s.at(path) {
            Some(apimachinery::object::Value::Str(t)) => t.clone(),
            Some(apimachinery::object::Value::Int(i)) => i.to_string(),
            Some(apimachinery::object::Value::Bool(b)) => b.to_string(),
            _ => String::new(),
        },
        Object::Custom(j) => match j.at(path) {
            Some(Json::Str(t)) => t.clone(),
            Some(v @ (Json::Int(_) | Json::Bool(_))) => v.to_text(),
            _ => String::new(),
        },
    };
    if !found.is_empty() {
        return found;
    }
    match path {
        "spec.hostNetwork" | "spec.unschedulable" => "false".to_owned(),
        "status.successful" | "status.replicas" | "status.succeeded" => "0".to_owned(),
        _ => String::new(),
    }
}

/// Returns a resource's additional field labels, each with its path in the object if it has one.
fn selectable(group: &str, resource: &str) -> &'static [(&'static str, &'static str)] {
    match (group, resource) {
        ("", "pods") => &[
            ("spec.nodeName", "spec.nodeName"),
            ("spec.restartPolicy", "spec.restartPolicy"),
            ("spec.schedulerName", "spec.schedulerName"),
            ("spec.serviceAccountName", "spec.serviceAccountName"),
            ("spec.hostNetwork", "spec.hostNetwork"),
            ("status.phase", "status.phase"),
            ("status.podIP", "status.podIP"),
            ("status.podIPs", ""),
            ("status.nominatedNodeName", "status.nominatedNodeName"),
        ],
        ("", "nodes") => &[("spec.unschedulable", "spec.unschedulable")],
        ("", "replicationcontrollers") => &[("status.replicas", "status.replicas")],
        ("" | "events.k8s.io", "events") => &[
            ("involvedObject.kind", "involvedObject.kind"),
            ("involvedObject.namespace", "involvedObject.namespace"),
            ("involvedObject.name", "involvedObject.name"),
            ("involvedObject.uid", "involvedObject.uid"),
            ("involvedObject.apiVersion", "involvedObject.apiVersion"),
            ("involvedObject.resourceVersion", "involvedObject.resourceVersion"),
            ("involvedObject.fieldPath", "involvedObject.fieldPath"),
            ("reason", "reason"),
            ("reportingComponent", "reportingComponent"),
            ("source", ""),
            ("type", "type"),
        ],
        ("", "namespaces") => &[("status.phase", "status.phase")],
        ("", "secrets") => &[("type", "type")],
        ("", "services") => &[("spec.clusterIP", "spec.clusterIP"), ("spec.type", "spec.type")],
        ("batch", "jobs") => &[("status.successful", "status.succeeded")],
        ("certificates.k8s.io", "certificatesigningrequests" | "clustertrustbundles") => {
            &[("spec.signerName", "spec.signerName")]
        }
        ("certificates.k8s.io", "podcertificaterequests") => &[
            ("spec.signerName", "spec.signerName"),
            ("spec.podName", "spec.podName"),
            ("spec.nodeName", "spec.nodeName"),
        ],
        ("resource.k8s.io", "resourceslices") => &[
            ("spec.nodeName", "spec.nodeName"),
            ("spec.driver", "spec.driver"),
            ("spec.pool.name", "spec.pool.name"),
        ],
        _ => &[],
    }
}

impl SelectionPredicate {
    /// Parses the selectors of a request. Their field labels have yet to be checked for a resource.
    ///
    /// # Errors
    /// 400 for invalid syntax.
    pub fn parse(labels: &str, fields: &str) -> Result<SelectionPredicate, ApiError> {
        Ok(SelectionPredicate {
            labels: labels::Selector::parse(labels).map_err(ApiError::bad_request)?,
            fields: fields::Selector::parse(fields).map_err(ApiError::bad_request)?,
        })
    }

    /// Converts the field labels to those of a built-in resource's attributes (`Scheme.ConvertFieldLabel`).
    ///
    /// # Errors
    /// 400 for a label that the resource does not support.
    pub fn for_builtin(mut self, group: &str, resource: &str) -> Result<SelectionPredicate, ApiError> {
        for r in &mut self.fields.requirements {
            r.field = canonical_field(&r.field, group, resource)
                .ok_or_else(|| unsupported_field(&r.field, group, resource))?;
        }
        Ok(self)
    }

    /// Checks the field labels for a custom resource with these `selectableFields` (`crConverter.ConvertFieldLabel`).
    ///
    /// # Errors
    /// 400 for a label that the resource does not support.
    pub fn for_custom(self, namespaced: bool, selectable: &[String]) -> Result<SelectionPredicate, ApiError> {
        let is_supported = |label: &String| {
            label == "metadata.name"
                || namespaced && label == "metadata.namespace"
                || selectable.contains(label)
        };
        if let Some(r) = self.fields.requirements.iter().find(|r| !is_supported(&r.field)) {
            return Err(ApiError::bad_request(format!("field label not supported: {}", r.field)));
        }
        Ok(self)
    }

    /// Returns whether every object matches.
    pub fn is_empty(&self) -> bool {
        self.labels.is_empty() && self.fields.is_empty()
    }

    /// Returns whether an object with these attributes matches.
    pub fn matches(&self, a: &Attributes) -> bool {
        self.labels.matches_with(|key| a.label(key)) && self.fields.matches(|field| Some(a.field(field)))
    }

    /// Returns the value that the selector requires `field` to equal, if any.
    pub fn exact_match(&self, field: &str) -> Option<&str> {
        self.fields.requirements.iter().find(|r| r.field == field && !r.negated).map(|r| r.value.as_str())
    }
}

/// Returns the attribute that a field label stands for, if the resource supports the label.
fn canonical_field(label: &str, group: &str, resource: &str) -> Option<String> {
    let field: String = match (group, resource, label) {
        ("certificates.k8s.io", _, "metadata.namespace")
        | (_, "nodes" | "namespaces" | "resourceslices", "metadata.namespace") => return None,
        (_, _, "metadata.name" | "metadata.namespace") => return Some(label.to_owned()),
        ("", "pods", "spec.host") => "spec.nodeName".into(),
        ("events.k8s.io", _, "reason" | "type") => label.into(),
        ("events.k8s.io", _, "reportingController") => "reportingComponent".into(),
        ("events.k8s.io", _, _) => format!("involvedObject.{}", label.strip_prefix("regarding.")?),
        _ => label.into(),
    };
    selectable(group, resource).iter().any(|(name, _)| *name == field).then_some(field)
}

/// Returns the 400 for a field label, in the words of the resource's conversion function or of the default one.
fn unsupported_field(label: &str, group: &str, resource: &str) -> ApiError {
    ApiError::bad_request(match resource {
        "jobs" => format!("field label {} not supported for Job", quote(label)),
        "resourceslices" => {
            format!("field label not supported for resource.k8s.io/v1, Kind=ResourceSlice: {label}")
        }
        _ if selectable(group, resource).is_empty() => format!(
            "{} is not a known field selector: only \"metadata.name\", \"metadata.namespace\"",
            quote(label)
        ),
        _ => format!("field label not supported: {label}"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn matches(selector: &str, labels: &[(&str, &str)]) -> bool {
        let s = SelectionPredicate::parse(selector, "").expect(selector);
        let labels = labels.iter().map(|(k, v)| ((*k).into(), (*v).into())).collect();
        s.matches(&Attributes { labels, ..Attributes::default() })
    }

    #[test]
    fn label_selectors() {
        let l = [("app", "web"), ("tier", "front"), ("n", "5")];
        for (s, expected) in [
            ("", true),
            ("app=web", true),
            ("app==web,tier!=back", true),
            ("app in (web, db)", true),
            ("app notin (web)", false),
            ("missing notin (x)", true),
            ("app", true),
            ("!app", false),
            ("!zone", true),
            ("n>4,n<6", true),
            ("app=", false),
        ] {
            assert_eq!(matches(s, &l), expected, "{s}");
        }
    }

    #[test]
    fn field_selectors() {
        let parse = |fields: &str, resource: &str| {
            SelectionPredicate::parse("", fields).unwrap().for_builtin("", resource)
        };
        let s = parse("spec.host=n1,status.phase!=Running", "pods").unwrap();
        assert_eq!(s.exact_match("spec.nodeName"), Some("n1"));
        let e = parse("spec.foo=1", "pods").unwrap_err();
        assert_eq!(e.message, "field label not supported: spec.foo");
        let e = parse("spec.foo=1", "configmaps").unwrap_err();
        assert_eq!(
            e.message,
            "\"spec.foo\" is not a known field selector: only \"metadata.name\", \"metadata.namespace\""
        );
    }
}
